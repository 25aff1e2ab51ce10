/** The topics, records and cluster that every trial of a search shares. */

import * as v from 'valibot';
import { requireNonNull } from '#core/base/assert.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { TOPIC_NAME } from '#core/base/topic-partition.ts';
import { integerBetween } from '#core/lab-api/common-schemas.ts';
import { recordData } from '#core/lab-api/records/record-list.ts';
import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';
import type { UserCommands } from './trial/user-commands.ts';
import { fillPlaceholders } from './verify-host.ts';

/** These limits keep a whole trial within the recorded history. `records` counts all input topics together. */
export const WORKLOAD_LIMITS = { records: 500, partitions: 32, topics: 8 } as const;
/** The most records in the backlogs of all input topics together. */
const BACKLOG_MAX = 120;
/** A partition needs a record before the faults, one during them and one after them. */
export const RECORDS_MIN = 3;
/** Matches the IDs of inputs 1 to 9999, as words or as UUIDs. A database may print a UUID without its hyphens. */
const ID_PATTERN = /rec\d{3,4}x|0000(\d{4})-?fe9c-?4e05-?8000-?00000000\1/gi;

/** The schema of a topic's name and partition count. */
export const TOPIC = v.object({
  name: v.pipe(v.string(), v.regex(TOPIC_NAME), v.regex(/^(?!\.\.?$|__)/)),
  partitions: integerBetween(1, WORKLOAD_LIMITS.partitions),
});
const TOPICS = v.pipe(v.array(TOPIC), v.maxLength(WORKLOAD_LIMITS.topics));

/** The schema of a record template. Text may contain `{id}`, `{uuid}` and `{n}`. With a `topic`, it is used only for that input topic. */
const RECORD_TEMPLATE = v.strictObject({
  topic: v.optional(v.string()),
  key: v.optional(recordData, null),
  value: recordData,
  headers: v.optional(v.record(v.string(), recordData), {}),
});

/** The schema of `Workload`, which is also read from log snapshots. */
export const WORKLOAD = v.object({
  /** Empty if a command submits the input. */
  inputs: TOPICS,
  /** Can be empty if a command reads the output. */
  outputs: TOPICS,
  deadLetters: v.optional(TOPICS, []),
  guarantee: v.picklist(GUARANTEES),
  /** Used in turn until there are `count` records in each input topic. */
  templates: v.pipe(v.array(RECORD_TEMPLATE), v.minLength(1), v.maxLength(WORKLOAD_LIMITS.records)),
  count: integerBetween(RECORDS_MIN, WORKLOAD_LIMITS.records),
  brokerCount: v.picklist([1, 3]),
  transactionVersion: v.picklist([0, 1, 2]),
});
export type Workload = v.InferOutput<typeof WORKLOAD>;

/** A record to write to an input topic. */
export interface InputRecord extends TopicPartition {
  readonly id: string;
  readonly step: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
  /** True for an additional record that is written only by a fault, in a transaction that aborts. */
  readonly isAborted: boolean;
  /** Its number in the backlog, from 1: the additional records that keep the application busy. 0 for any other record. */
  readonly backlogNumber: number;
}

/**
 * Returns the number of the last step. The input is released in steps: the first starts the application, each input topic then has
 * one for the faults, and the last has no faults, so that its output shows that the application is past the others.
 */
export function getLastStep({ inputs }: Pick<Workload, 'inputs'>): number {
  return 2 + Math.max(inputs.length, 1);
}

/** Returns the most inputs that one step's backlog can have. */
export function getBacklogMax({ inputs }: Pick<Workload, 'inputs'>): number {
  return Math.floor(BACKLOG_MAX / Math.max(inputs.length, 1));
}

/** Returns the ID of the nth input, from 1. It is short enough to be shown in full in a diagram's record. */
export function formatInputId(n: number): string {
  return `rec${String(n).padStart(3, '0')}x`;
}

/** Returns an input ID in the form of a version 4 UUID. Its number is at both ends, because logs and diagrams abbreviate UUIDs. */
export function toInputUuid(id: string): string {
  const digits = id.replaceAll(/\D/g, '');
  return `${digits.padStart(8, '0')}-fe9c-4e05-8000-${digits.padStart(12, '0')}`;
}

/** Returns an input ID for a message. If the input contains `{uuid}`, the UUID follows, so that the user can search for it. */
export function describeInputId(
  id: string,
  { workload, commands }: { readonly workload: Workload; readonly commands: UserCommands },
): string {
  const hasUuid = (commands.send ?? JSON.stringify(workload.templates)).includes('{uuid}');
  return hasUuid ? `${id} (${toInputUuid(id)})` : id;
}

/** Returns the templates that apply to an input topic. */
export function listTemplates(
  { templates }: Pick<Workload, 'templates'>,
  name: string,
): Workload['templates'] {
  return templates.filter(({ topic = name }) => topic === name);
}

/** Returns the records of the input topics. Each partition's first record is in step 1 and its last in the last step. */
export function createInput(workload: Workload): InputRecord[] {
  const { inputs, count } = workload;
  const countOwn = (topics: typeof inputs) =>
    topics.reduce((sum, topic) => sum + count + countUsedPartitions(workload, topic), 0);
  return inputs.flatMap((topic, index) =>
    createTopicInput(workload, topic, {
      step: 2 + index,
      firstNumber: countOwn(inputs.slice(0, index)) + 1,
      backlogBase: countOwn(inputs) + index * getBacklogMax(workload),
    }),
  );
}

/** With few records, fewer partitions are used, so that each has a record in every step. */
function countUsedPartitions({ count }: Workload, { partitions }: Workload['inputs'][number]): number {
  return Math.min(partitions, Math.floor(count / RECORDS_MIN));
}

/** Equal keys share a partition. */
function createTopicInput(
  workload: Workload,
  topic: Workload['inputs'][number],
  { step, firstNumber, backlogBase }: Readonly<Record<'step' | 'firstNumber' | 'backlogBase', number>>,
): InputRecord[] {
  const { count } = workload;
  const templates = listTemplates(workload, topic.name);
  const partitionCount = countUsedPartitions(workload, topic);
  const partitions = new Map<string, number>();
  const records = Array.from({ length: count + partitionCount + getBacklogMax(workload) }, (_, index) => {
    const template = requireNonNull(templates[index % templates.length], 'template');
    const backlogNumber = Math.max(0, index + 1 - count - partitionCount);
    const isAborted = index >= count && backlogNumber === 0;
    const n = backlogNumber > 0 ? backlogBase + backlogNumber : firstNumber + index;
    const id = formatInputId(n);
    const fill = (data: typeof template.value) =>
      typeof data === 'string'
        ? Buffer.from(fillPlaceholders(data, { id, uuid: toInputUuid(id), n: String(n) }))
        : data && Buffer.from(data.base64, 'base64');
    const key = fill(template.key);
    const route = key?.toString('latin1') ?? id;
    const partition = partitions.getOrInsertComputed(route, () => partitions.size % partitionCount);
    const headers = Object.entries(template.headers).map(([name, data]) => ({
      key: name,
      value: fill(data),
    }));
    const value = fill(template.value);
    return { id, step, topic: topic.name, partition, key, value, headers, isAborted, backlogNumber };
  });
  for (const group of Map.groupBy(records.slice(0, count), ({ partition }) => partition).values()) {
    requireNonNull(group[0], 'first record').step = 1;
    requireNonNull(group.at(-1), 'last record').step = getLastStep(workload);
  }
  return records;
}

/** Returns the distinct input IDs in a record's key and value, in any letter case. A UUID is returned as its word. */
export function findInputIds({
  key,
  value,
}: {
  readonly key: string | null;
  readonly value: string;
}): string[] {
  const ids = Array.from(`${key} ${value}`.matchAll(ID_PATTERN), ([match, uuidNumber]) =>
    uuidNumber === undefined ? match.toLowerCase() : formatInputId(Number(uuidNumber)),
  );
  return [...new Set(ids)];
}
