/** Compares the clients' history with the logs, after the faults have stopped and all transactions have ended. */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { StoredRecord } from '#core/checks/stored-records.ts';
import type { ClientHistory, Send } from './client-history.ts';

/** The result of a run. */
export interface FinalState {
  readonly history: ClientHistory;
  /** The records of all application topics, in offset order per partition. */
  readonly records: readonly StoredRecord[];
  /** The processors' committed offsets, by partition name. */
  readonly offsets: ReadonlyMap<string, number>;
  /** The times at which a replica reloaded its producer state, after a restart or a truncation. */
  readonly reloadTimesMs: readonly number[];
  /** The topics that are written without guarantees, written with idempotence but no transactions, and read by the processors. */
  readonly topics: { readonly unsafe: string; readonly idempotent: string; readonly input: string };
}

/** Yields a description of each violation. `copies` holds the stored records by value. */
type Checker = (state: FinalState, copies: ReadonlyMap<string, readonly StoredRecord[]>) => Iterable<string>;

const CHECKERS = {
  durability: checkDurability,
  idempotence: checkIdempotence,
  atomicity: checkAtomicity,
  isolation: checkIsolation,
  offsets: checkOffsets,
} satisfies Record<string, Checker>;

/** The name of a checker of the final state. */
export type ClientCheckerName = keyof typeof CHECKERS;

/** Returns the first violation that each checker finds. */
export function checkFinalState(state: FinalState): { checker: ClientCheckerName; message: string }[] {
  const copies = Map.groupBy(state.records, ({ value }) => value);
  return Object.entries(CHECKERS).flatMap(([name, check]) => {
    const [first] = check(state, copies);
    return first === undefined ? [] : [{ checker: name as ClientCheckerName, message: first }];
  });
}

/**
 * Every acknowledged record is stored at its acknowledged offset (INV-02, INV-03). Kafka does not promise this after an unclean
 * election, or if `min.insync.replicas` replicas lose unsynced data, so the faults cause neither.
 */
function* checkDurability(...[{ history, topics }, copies]: Parameters<Checker>): Iterable<string> {
  for (const { ack, ...send } of history.sends) {
    if (ack === undefined || send.topic === topics.unsafe) continue;
    const isStored = copies
      .get(send.value)
      ?.some(
        ({ partition, offset }) => partition === send.partition && (ack.offset < 0 || offset === ack.offset),
      );
    if (!isStored) yield `${formatRecord({ ...send, ...ack })} was acknowledged but is not stored there`;
  }
}

/**
 * Each record is stored at most once, and each producer's records are stored in the order of its sends (INV-04).
 *
 * Kafka has one exception. A producer snapshot holds only a producer's last batch, so after reloading one, a replica rejects the
 * retry of an earlier batch with OUT_OF_ORDER_SEQUENCE_NUMBER. A non-transactional producer then resends its batches with a new epoch.
 */
function* checkIdempotence(
  ...[{ history, records, reloadTimesMs, topics }, copies]: Parameters<Checker>
): Iterable<string> {
  const indexes = new Map(history.sends.map(({ value }, index) => [value, index]));
  const lastIndexes = new Map<string, number>();
  const spansReload = ({ sentAtMs, ack }: Send): boolean =>
    reloadTimesMs.some((atMs) => sentAtMs <= atMs && atMs <= (ack?.atMs ?? atMs));
  for (const record of records) {
    const index = indexes.get(record.value) ?? -1;
    const send = history.sends[index];
    const earlier = copies.get(record.value)?.findLast(({ offset }) => offset < record.offset);
    if (send === undefined) {
      yield `${formatRecord(record)} was never sent`;
    } else if (earlier === undefined) {
      const stream = `${send.client} ${partitionName(record)}`;
      if (index < (lastIndexes.get(stream) ?? 0))
        yield `${formatRecord(record)} follows a record that was sent later`;
      lastIndexes.set(stream, index);
    } else if (
      !(
        record.topic === topics.idempotent &&
        record.producerEpoch > earlier.producerEpoch &&
        spansReload(send)
      )
    ) {
      yield `${formatRecord(record)} duplicates offset ${earlier.offset}`;
    }
  }
}

/**
 * A transaction commits all of its records or none, and agrees with the outcome that its producer received (INV-06 to INV-08).
 * Under TV1, Kafka does not promise this if a request arrives during the producer's next transaction; see `dropLateRequests`.
 */
function* checkAtomicity(...[{ history }, copies]: Parameters<Checker>): Iterable<string> {
  for (const { sends, outcome } of history.transactions) {
    const count = sends.filter(({ value }) =>
      copies.get(value)?.some(({ isCommitted }) => isCommitted),
    ).length;
    const allowed = { aborted: [0], unknown: [0, sends.length], committed: [sends.length] }[outcome];
    if (!allowed.includes(count))
      yield `${count} of ${sends.map(({ value }) => value).join(', ')} are committed, but the producer's outcome is ${outcome}`;
  }
}

/** Each `read_committed` consumer receives a prefix of a partition's committed records: none aborted, skipped or repeated (INV-09). */
function* checkIsolation(...[{ history, records }]: Parameters<Checker>): Iterable<string> {
  const committed = Map.groupBy(
    records.filter(({ isCommitted }) => isCommitted),
    partitionName,
  );
  for (const reads of Map.groupBy(
    history.reads,
    (read) => `${read.client} ${partitionName(read)}`,
  ).values()) {
    for (const [index, read] of reads.entries()) {
      const expected = committed.get(partitionName(read))?.[index];
      if (expected?.offset !== read.offset || expected.value !== read.value)
        yield `${read.client} received ${formatRecord(read)} instead of ${expected ? formatRecord(expected) : 'nothing'}`;
    }
  }
}

/** Each committed input below the group's committed offset has exactly one committed output. No other input has one (INV-10). */
function* checkOffsets(
  ...[{ history, records, offsets, topics }, copies]: Parameters<Checker>
): Iterable<string> {
  const outputs = Map.groupBy(
    history.sends.filter(({ value }) => copies.get(value)?.some(({ isCommitted }) => isCommitted)),
    ({ input }) => input,
  );
  for (const input of records.filter(({ topic }) => topic === topics.input)) {
    const offset = offsets.get(partitionName(input)) ?? 0;
    const expected = input.isCommitted && input.offset < offset ? 1 : 0;
    const count = outputs.get(input.value)?.length ?? 0;
    if (count !== expected)
      yield `${formatRecord(input)} has ${count} committed outputs instead of ${expected}; the committed offset is ${offset}`;
  }
}

function formatRecord(record: TopicPartition & { readonly offset: number; readonly value: string }): string {
  return `${record.value} (${partitionName(record)} offset ${record.offset})`;
}
