/** The topics, records and cluster that every trial of a search shares. */
import * as v from 'valibot';
import { requireNonNull } from '#core/base/assert.ts';
import { groupBy } from '#core/base/group-by.ts';
import { integerBetween } from '#core/lab-api/common-schemas.ts';
import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';

/** These limits keep a whole trial within the recorded history. */
export const WORKLOAD_LIMITS = { records: 500, partitions: 32, outputs: 8 } as const;
/** The input is released in three steps. The last has no faults, and its output shows that the application is past the others. */
export const LAST_STEP = 3;
/** An ID is short enough to be shown in full in a diagram's record. */
const ID_PATTERN = /rec\d{3}x/gi;

const TOPIC = v.object({
  name: v.pipe(v.string(), v.regex(/^(?!\.\.?$|__)[\w.-]{1,249}$/)),
  partitions: integerBetween(1, WORKLOAD_LIMITS.partitions),
});
const DATA = v.nullable(v.union([v.string(), v.strictObject({ base64: v.pipe(v.string(), v.base64()) })]));

/** The schema of a record template. Text may contain `{id}` and `{n}`. */
export const RECORD_TEMPLATE = v.strictObject({
  key: v.optional(DATA, null),
  value: DATA,
  headers: v.optional(v.record(v.string(), DATA), {}),
});

/** The schema of `Workload`, which is also read from log snapshots. */
export const WORKLOAD = v.object({
  input: TOPIC,
  outputs: v.pipe(v.array(TOPIC), v.minLength(1), v.maxLength(WORKLOAD_LIMITS.outputs)),
  guarantee: v.picklist(GUARANTEES),
  /** Used in turn until there are `count` records. */
  templates: v.pipe(v.array(RECORD_TEMPLATE), v.minLength(1), v.maxLength(WORKLOAD_LIMITS.records)),
  count: integerBetween(LAST_STEP, WORKLOAD_LIMITS.records),
  brokerCount: v.picklist([1, 3]),
  transactionVersion: v.picklist([0, 1, 2]),
});
export type Workload = v.InferOutput<typeof WORKLOAD>;

/** A record to write to the input topic. */
export interface InputRecord {
  readonly id: string;
  readonly step: number;
  readonly partition: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
  /** True for an additional record that is written only by a fault, in a transaction that aborts. */
  readonly isAborted: boolean;
}

/** Returns the input. Each partition's first record is in step 1 and its last in the last step. Equal keys share a partition. */
export function createInput({ input, templates, count }: Workload): InputRecord[] {
  // With few records, fewer partitions are used, so that each has a record in every step.
  const partitionCount = Math.min(input.partitions, Math.floor(count / LAST_STEP));
  const partitions = new Map<string, number>();
  const records = Array.from({ length: count + partitionCount }, (_, index) => {
    const template = requireNonNull(templates[index % templates.length], 'template');
    const n = String(index + 1);
    const id = `rec${n.padStart(3, '0')}x`;
    const fill = (data: typeof template.value) =>
      typeof data === 'string'
        ? Buffer.from(data.replaceAll('{id}', id).replaceAll('{n}', n))
        : data && Buffer.from(data.base64, 'base64');
    const key = fill(template.key);
    const route = key?.toString('latin1') ?? id;
    const partition = partitions.get(route) ?? partitions.size % partitionCount;
    partitions.set(route, partition);
    const headers = Object.entries(template.headers).map(([name, data]) => ({
      key: name,
      value: fill(data),
    }));
    return { id, step: 2, partition, key, value: fill(template.value), headers, isAborted: index >= count };
  });
  for (const group of groupBy(records.slice(0, count), ({ partition }) => partition).values()) {
    requireNonNull(group[0], 'first record').step = 1;
    requireNonNull(group.at(-1), 'last record').step = LAST_STEP;
  }
  return records;
}

/** Returns the distinct input IDs in a record's key and value, in any letter case. */
export function findInputIds({
  key,
  value,
}: {
  readonly key: string | null;
  readonly value: string;
}): string[] {
  return [...new Set(`${key} ${value}`.match(ID_PATTERN)?.map((id) => id.toLowerCase()))];
}
