/** States a result as findings, and compares those of two results. */
import { crc32c } from '#core/protocol/records/checksum.ts';
import {
  isDeliverable,
  type ResultCopy,
  type ResultGroup,
  type ResultRecord,
  type ResultTopic,
  type RunResult,
} from './run-result.ts';

/** The findings that break a guarantee, the most telling first. */
const FAULTS = [
  'lost',
  'endedLate',
  'receivedTwice',
  'storedTwice',
  'abortedReceived',
  'outOfOrder',
  'keySplit',
] as const;
/** The findings about records that have not reached a consumer, although nothing is broken. */
const DELAYS = ['waiting', 'notReceived', 'notStored'] as const;
/**
 * All that is compared, the most telling first. Offsets, epochs, batches, times and the partitions of records without a key are not
 * among them.
 */
const KINDS = [
  ...FAULTS,
  ...DELAYS,
  ...(['fenced', 'received', 'committed', 'stored', 'aborted', 'open', 'placed', 'error'] as const),
];
/** The kind of a finding. */
export type FindingKind = (typeof KINDS)[number];

/** A record of a finding, with its number of copies, its partition for `placed`, or its status for `endedLate`. */
export interface Item {
  readonly record?: ResultRecord | undefined;
  readonly value: number | string;
}

/** One statement about some records of a topic, or about a client. */
export interface Finding {
  readonly kind: FindingKind;
  readonly topic?: ResultTopic;
  readonly group?: ResultGroup;
  readonly process?: string;
  readonly error?: string;
  /** By record ID or, for `keySplit`, by key. A finding about a client has one item without a record. */
  readonly items: Map<string, Item>;
}

/** The findings of a result by an ID that is the same in every run, the most telling first. */
export type Findings = ReadonlyMap<string, Finding>;

/** A finding in which the changed run differs from the control. */
export interface Difference {
  readonly id: string;
  /** The changed run's finding, with the items that the control lacks. Or else the control's, with those that the changed run lacks. */
  readonly finding: Finding;
  readonly isGone: boolean;
  /** True if the changed run has other items of the finding. */
  readonly hasOthers: boolean;
}

/** Returns true for a finding that breaks a guarantee. */
export const isFault = ({ kind }: Finding): boolean => FAULTS.some((each) => each === kind);
/** Returns true unless a finding is compatible with every record being delivered once. */
export const isNotable = ({ kind }: Finding): boolean => KINDS.indexOf(kind) < FAULTS.length + DELAYS.length;
const compareKinds = (a: Finding, b: Finding) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind);

type Subject = Omit<Finding, 'items'>;
type Add = (subject: Subject, record?: ResultRecord, value?: Item['value'], id?: string) => void;

/** Returns everything that a result is compared by. */
export function listFindings({ topics, errors, fenced }: RunResult): Findings {
  const findings = new Map<string, Finding>();
  const add: Add = (subject, record, value = 1, itemId = record?.id ?? '') => {
    const { kind, topic, group, process, error } = subject;
    const id = `${kind} ${topic?.id} ${group?.id ?? process} ${error}`;
    const finding = findings.getOrInsertComputed(id, () => ({ ...subject, items: new Map() }));
    finding.items.set(itemId, { record, value });
  };
  for (const topic of topics) {
    for (const record of topic.records) addFate(topic, record, add);
    for (const group of topic.groups) addDeliveries(topic, group, add);
    for (const { record } of [...topic.logs.values()].flatMap(listLate))
      add({ kind: 'outOfOrder', topic }, record);
    for (const { record } of listSplit(topic)) add({ kind: 'keySplit', topic }, record, 1, toKeyId(record));
  }
  for (const process of fenced) add({ kind: 'fenced', process });
  for (const { process, name } of errors) add({ kind: 'error', process, error: name });
  return new Map([...findings].sort(([, a], [, b]) => compareKinds(a, b)));
}

function addFate(topic: ResultTopic, record: ResultRecord, add: Add): void {
  const { copies, isAcknowledged, key } = record;
  if (copies[0] === undefined) add({ kind: isAcknowledged ? 'lost' : 'notStored', topic }, record);
  else if (key !== null) add({ kind: 'placed', topic }, record, String(copies[0].partition));
  const endedLate = copies.find(({ isEndedLate }) => isEndedLate);
  if (endedLate) add({ kind: 'endedLate', topic }, record, endedLate.status);
  const deliverable = copies.filter(isDeliverable);
  if (deliverable.length > 1) add({ kind: 'storedTwice', topic }, record, deliverable.length);
  if (deliverable[0]?.isWaiting) add({ kind: 'waiting', topic }, record);
  for (const { status } of copies)
    if (status === 'plain') add({ kind: 'stored', topic }, record);
    else if (status === 'open' || status === 'committed' || status === 'aborted')
      add({ kind: status, topic }, record);
}

function addDeliveries(topic: ResultTopic, group: ResultGroup, add: Add): void {
  const counts = new Map<ResultRecord | undefined, number>();
  for (const { record, status } of group.received) {
    counts.set(record, (counts.get(record) ?? 0) + 1);
    if (status === 'aborted') add({ kind: 'abortedReceived', topic, group }, record);
  }
  for (const record of topic.records) {
    const count = counts.get(record) ?? 0;
    if (count > 0) add({ kind: 'received', topic, group }, record);
    if (count > 1 && !group.isProcessor) add({ kind: 'receivedTwice', topic, group }, record, count);
    if (count === 0 && record.copies.some((copy) => isDeliverable(copy) && !copy.isWaiting))
      add({ kind: 'notReceived', topic, group }, record);
  }
}

/** Returns true for the first deliverable copy of a record. */
export function isOriginal(copy: ResultCopy): boolean {
  return copy.record?.copies.find(isDeliverable) === copy;
}

/** Returns the records of a log that follow one which the same OS process sent later. Kafka promises no other order. */
export function listLate(log: readonly ResultCopy[]): readonly ResultCopy[] {
  const latest = new Map<object | undefined, number>();
  return log.filter(isOriginal).filter(({ sender: { launch, index = 0 } = {} }) => {
    latest.set(launch, Math.max(index, latest.get(launch) ?? 0));
    return index < (latest.get(launch) ?? 0);
  });
}

/** Returns the deliverable copies that are in another partition than the first one with their key. */
export function listSplit({ records }: ResultTopic): readonly ResultCopy[] {
  const partitions = new Map<string, number>();
  return records
    .flatMap(({ key, copies }) => (key === null ? [] : copies.filter(isDeliverable)))
    .filter(({ record, partition }) => {
      if (!partitions.has(toKeyId(record))) partitions.set(toKeyId(record), partition);
      return partitions.get(toKeyId(record)) !== partition;
    });
}

/** Returns a text that only the records with the same key have. */
export function toKeyId(record: ResultRecord | undefined): string {
  return `${record?.keyCrc} ${record?.key}`;
}

/** Returns a checksum that two results share if they have the same findings. */
export function digestFindings(findings: Findings): number {
  let sum = 0;
  for (const [id, { items }] of findings)
    for (const [itemId, { value }] of items) sum += crc32c(Buffer.from(`${id} ${itemId} ${value}`));
  return sum;
}

/** Returns the topics to which an auto-send sent other records in the two runs. That is a matter of pace, and renumbers all later ones. */
export function listUnequalAutoSends(control: RunResult, changed: RunResult): readonly string[] {
  const listIds = ({ topics }: RunResult, id: string) =>
    new Set(topics.find((each) => each.id === id)?.records.map((record) => record.id));
  const automatic = [...control.topics, ...changed.topics].flatMap((each) =>
    each.isAutomatic ? each.id : [],
  );
  return [...new Set(automatic)].filter(
    (id) => listIds(control, id).symmetricDifference(listIds(changed, id)).size > 0,
  );
}

/**
 * Returns the findings that differ, the most telling first.
 * @param looseTopics The IDs of the topics of which only the kinds of findings are compared.
 */
export function listDifferences(
  control: Findings,
  changed: Findings,
  looseTopics: readonly string[],
): readonly Difference[] {
  const differences = [...new Map([...control, ...changed])].flatMap(
    ([id, { kind, topic }]): Difference[] => {
      const [before, after] = [control.get(id), changed.get(id)];
      if (before && after && looseTopics.includes(topic?.id ?? '')) return [];
      const select = (finding: Finding | undefined, matches: (itemId: string, item: Item) => boolean) => {
        const items = new Map([...(finding?.items ?? [])].filter(([itemId, item]) => matches(itemId, item)));
        return finding && items.size > 0 ? { ...finding, items } : undefined;
      };
      // A record that only one run has stored is in no other partition.
      const added = select(after, (itemId, { value }) => {
        const was = before?.items.get(itemId);
        return was ? was.value !== value : kind !== 'placed';
      });
      const finding = added ?? select(before, (itemId) => kind !== 'placed' && !after?.items.has(itemId));
      return finding ? [{ id, finding, isGone: !added, hasOthers: after !== undefined }] : [];
    },
  );
  // That a record is no longer lost must not read as a fix if it is now not stored.
  const isWorse = ({ finding, isGone }: Difference) => Number(isNotable(finding) && !isGone);
  return differences.sort((a, b) => isWorse(b) - isWorse(a) || compareKinds(a.finding, b.finding));
}
