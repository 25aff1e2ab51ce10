import { parse } from 'valibot';
import { requireNonNull } from '#core/base/assert.ts';
import { Task } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import {
  findProducerSnapshotOffsets,
  type SegmentFileKind,
  segmentFileName,
} from '#core/format/file-names.ts';
import { readFileHexView } from '#core/inspect/pages/hex-view.ts';
import { readBatchRange } from '#core/inspect/pages/read-page.ts';
import type { ByteField } from '#core/inspect/views/byte-views.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import type { LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import { DISK_FIGURE } from '#core/lab-api/disk-schema.ts';
import type {
  DiskFigure,
  FileExcerpt,
  ObservedFetch,
  OffsetSpan,
  SegmentedLog,
} from '#core/lab-api/views/disk-views.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { consumeToEnd } from './log-contents.ts';

/** The last version of Fetch that names topics instead of topic IDs. */
const FETCH_VERSION = 12;
const FETCH_BYTES_MAX = 1 << 20;

/** Patterns for field names. By default, all fields are shown and none is marked. */
interface FieldSelection {
  readonly shown?: RegExp;
  readonly marked?: RegExp;
}

type StepDetails = Pick<DiskFigure, 'cleanup' | 'file' | 'fetch' | 'retry'> &
  Partial<Pick<SegmentedLog, 'spans'>>;

/**
 * The only partition of a lesson's topic. It reads the files with the code that Inspect uses. Files cannot be rewound, so it stores
 * them in each step's figure.
 */
export class LessonLog {
  readonly #context: LessonContext;
  readonly #partition: TopicPartition;
  readonly #task: Task;

  constructor(context: LessonContext, topic: string) {
    this.#context = context;
    this.#partition = { topic, partition: 0 };
    this.#task = new Task({ clock: context.lab.clock });
  }

  /** Starts a new segment, as the broker does before an append once `segment.ms` has passed. */
  roll(): void {
    requireCapability(this.#context.lab.cluster, 'control').rollSegment(this.#partition);
  }

  /** Applies the topic's cleanup policy now. */
  async clean(): Promise<void> {
    await requireCapability(this.#context.lab.cluster, 'control').cleanLog(this.#partition);
  }

  /** Returns the segments and all their batches. */
  async read(): Promise<SegmentedLog & { readonly batches: readonly BatchView[] }> {
    const { logs } = this.#context.lab.cluster;
    const { segments, logStartOffset, logEndOffset } = logs.describePartition(this.#partition);
    const range = { fromOffset: logStartOffset, untilOffset: logEndOffset - 1 };
    return {
      // The course does not explain the files of the whole partition.
      segments: segments.map((each) => ({
        ...each,
        files: each.files.filter(({ name }) => /^\d/.test(name)),
      })),
      batches: await readBatchRange(await logs.openPartition(this.#partition), range, this.#task),
      spans: [],
    };
  }

  /** Returns the span of the transaction that wrote an offset. While it is open, that reaches the log end. */
  async readTransaction(offset: number): Promise<OffsetSpan> {
    const { verdict, transactionFirstOffset, markerOffset } = await this.#readBatch(offset);
    return {
      kind: verdict === 'committed' || verdict === 'aborted' ? verdict : 'open',
      firstOffset: transactionFirstOffset ?? offset,
      lastOffset: markerOffset ?? this.#context.endOffset(this.#partition.topic) - 1,
    };
  }

  /** Returns fields of the batch at an offset. */
  async readBatchFields(batchOffset: number, selection: Required<FieldSelection>): Promise<FileExcerpt> {
    const { segment, position } = await this.#readBatch(batchOffset);
    return {
      ...requireNonNull(await this.readFields(segment, 'log', selection, position), 'a segment'),
      batchOffset,
    };
  }

  /** Returns fields of one of a segment's files from a byte position, or undefined if it has no such file. */
  async readFields(
    baseOffset: number,
    kind: SegmentFileKind,
    { shown, marked }: FieldSelection = {},
    position = 0,
  ): Promise<FileExcerpt | undefined> {
    const { disk, directory } = await this.#locate();
    const name = segmentFileName(baseOffset, kind);
    const path = `${directory}/${name}`;
    if (!disk.exists(path)) return undefined;
    const view = await readFileHexView(disk, { path, kind, baseOffset, position, topic: null }, this.#task);
    const fields = view.fields
      .filter((field) => shown?.test(field.name) ?? true)
      .map((field) => ({
        position: field.at,
        name: field.name,
        value: formatField(field),
        hex: view.hex.slice(2 * field.at, 2 * (field.at + field.size)),
        isMarked: marked?.test(field.name) ?? false,
      }));
    return { name, fields };
  }

  /** Returns the offsets of the producer snapshots. */
  async listSnapshots(): Promise<readonly number[]> {
    const { disk, directory } = await this.#locate();
    return findProducerSnapshotOffsets(disk.list(directory));
  }

  /** Deletes the producer snapshots. The broker must be down. */
  async deleteSnapshots(): Promise<void> {
    const { disk, directory } = await this.#locate();
    for (const offset of await this.listSnapshots())
      disk.remove(`${directory}/${segmentFileName(offset, 'snapshot')}`);
  }

  /** Consumes from an offset with read_committed. A consumer hides the list of aborted transactions, so this also repeats its first Fetch. */
  async fetch(offset: number): Promise<ObservedFetch> {
    const { topic, partition } = this.#partition;
    const { records } = await consumeToEnd(this.#context, topic, 'read_committed', offset);
    const { responses } = await this.#context.sendRequest(Fetch, FETCH_VERSION, {
      maxWaitMs: 0,
      minBytes: 0,
      isolationLevel: 1,
      topics: [
        { topic, partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: FETCH_BYTES_MAX }] },
      ],
    });
    const aborted = responses[0]?.partitions[0]?.abortedTransactions ?? [];
    return { offset, aborted, returned: records.map((record) => record.offset) };
  }

  /** Records a step with the files as they are now. */
  async show(id: string, { spans = [], ...details }: StepDetails = {}): Promise<void> {
    // Parsing drops the fields that are not drawn, as an export does.
    const disk = parse(DISK_FIGURE, {
      ...this.#partition,
      log: { ...(await this.read()), spans },
      ...details,
    });
    await this.#context.show(id, [{ topics: [disk.topic] }], { disk });
  }

  async #readBatch(offset: number): Promise<BatchView> {
    const batches: readonly BatchView[] = (await this.read()).batches;
    return requireNonNull(
      batches.find(({ baseOffset }) => baseOffset === offset),
      `a batch at offset ${offset}`,
    );
  }

  async #locate() {
    const { disk, findPartition } = requireNonNull(this.#context.lab.cluster.logs.files, 'log files');
    return { disk, directory: (await findPartition(this.#partition)).directory };
  }
}

/** Returns a field's value, with the marker type for which it stands, or the sum that turns a relative offset into an offset. */
function formatField({ value, description: { params } }: ByteField): string {
  const { offset } = params;
  if (offset !== undefined) return `${value} (${Number(offset) - Number(value)} + ${value} = ${offset})`;
  return 'name' in params ? `${value} → ${params['name']}` : value;
}
