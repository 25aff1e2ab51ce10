import type { YieldingTask } from '#core/base/task.ts';
import { formatContent } from '#core/format/record-content.ts';
import { readRecordViews } from '#core/inspect/record-views.ts';
import type { FieldNode } from '#core/lab-api/views/request-views.ts';
import { errorName } from '#core/protocol/errors.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { Field, Shape } from '#core/protocol/schema/field.ts';

/** Array elements, batches and records shown per message. */
const ELEMENTS_MAX = 300;
const BATCH_RECORDS_MAX = 10;
const BATCH_FIELDS = [
  'baseOffset',
  'producerId',
  'producerEpoch',
  'baseSequence',
  'isTransactional',
  'isControl',
] as const;

/** Converts one decoded message to a bounded tree of the fields that its version has, including record batches. */
export class FieldTreeBuilder {
  readonly #version: number;
  readonly #topics: TopicNameResolver;
  readonly #task: YieldingTask;
  #elementsLeft = ELEMENTS_MAX;

  constructor(version: number, topics: TopicNameResolver, task: YieldingTask) {
    this.#version = version;
    this.#topics = topics;
    this.#task = task;
  }

  async build(shape: Shape, message: Record<string, unknown>): Promise<FieldNode[]> {
    const nodes: FieldNode[] = [];
    for (const [name, field] of Object.entries(shape)) {
      const { since = 0, until = this.#version } = field.options;
      if (this.#version >= since && this.#version <= until)
        nodes.push(await this.#buildField(name, field, message[name]));
    }
    return nodes;
  }

  async #buildField(name: string, { type }: Field, value: unknown): Promise<FieldNode> {
    if (value === null) return { name, value: 'null' };
    switch (type.kind) {
      case 'struct':
        return { name, children: await this.build(type.shape, value as Record<string, unknown>) };
      case 'array':
        return this.#buildList(name, value as unknown[], (label, item) =>
          this.#buildField(label, type.of, item),
        );
      case 'bytes':
      case 'records': {
        const bytes = value as Buffer;
        const batches = type.kind === 'records' ? listBatches(bytes) : [];
        if (batches.length === 0) return { name, value: `${bytes.length} B` };
        return this.#buildList(name, batches, (label, batch) => this.#buildBatch(label, batch));
      }
      case 'string':
        return { name, value: `"${value}"` };
      case 'uuid': {
        const topic = this.#topics.findName(String(value));
        return { name, value: topic === undefined ? String(value) : `${value} (${topic})` };
      }
      default:
        if (!/errorCode$/i.test(name)) return { name, value: String(value) };
        return { name, value: `${value} ${errorName(Number(value))}`, isError: value !== 0 };
    }
  }

  async #buildList<T>(
    name: string,
    items: readonly T[],
    buildItem: (name: string, item: T) => FieldNode | Promise<FieldNode>,
    count = items.length,
  ): Promise<FieldNode> {
    if (count === 0) return { name, value: '[]' };
    const children: FieldNode[] = [];
    for (const [index, item] of items.entries()) {
      if (this.#elementsLeft-- <= 0) break;
      children.push(await buildItem(`${name}[${index}]`, item));
    }
    // Show a single-element array as that element, to avoid an extra level in the tree.
    return (count === 1 && children[0]) || { name, children, omitted: count - children.length };
  }

  async #buildBatch(name: string, batch: RecordBatch): Promise<FieldNode> {
    const children: FieldNode[] = BATCH_FIELDS.map((field) => ({ name: field, value: String(batch[field]) }));
    if (batch.isControl) return { name, children };
    const { records } = await readRecordViews(
      batch,
      {
        fromOffset: batch.baseOffset,
        untilOffset: batch.lastOffset,
        recordsMax: BATCH_RECORDS_MAX,
        takesFromEnd: false,
      },
      { topic: null, yieldIfDue: this.#task.yieldIfDue },
    );
    const contents = await this.#buildList(
      'record',
      records.slice(0, BATCH_RECORDS_MAX),
      (label, { key, value }) => ({
        name: label,
        value: `key=${formatContent(key)} value=${formatContent(value)}`,
      }),
      batch.recordCount,
    );
    return { name, children: [...children, contents] };
  }
}

/** Returns the complete batches, or none if any is malformed or has a legacy format. */
function listBatches(bytes: Buffer): readonly RecordBatch[] {
  try {
    const batches = [...iterateBatches(bytes)];
    return batches.every(({ magic }) => magic === 2) ? batches : [];
  } catch (error) {
    if (error instanceof RangeError) return [];
    throw error;
  }
}
