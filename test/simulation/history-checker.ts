/** Compares the verdicts of `core/history`, which knows only the brokers' events, with what the clients and the logs show. */

import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import type { StoredRecord } from '#core/checks/stored-records.ts';
import { findDuplicate, getFate } from '#core/history/batch.ts';
import type { Batch, Copy } from '#core/history/entities.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { Send } from './client-history.ts';

/** What really happened in a run. */
interface GroundTruth {
  readonly sends: readonly Send[];
  /** The records of all application topics, in offset order per partition. */
  readonly records: readonly StoredRecord[];
}

/**
 * Yields a description of each wrong verdict.
 * @param onVerdict Receives the name of each verdict that was checked.
 */
export function* checkHistory(
  history: History,
  truth: GroundTruth,
  onVerdict: (name: string) => void,
): Iterable<string> {
  const stored = Map.groupBy(truth.records, ({ value }) => value);
  for (const all of Map.groupBy(truth.records, partitionName).values()) {
    const partition = history.partitions.find(all[0] as StoredRecord);
    const copies = partition?.read(PRESENT).filter(({ append }) => append.marker === '') ?? [];
    const offsets = copies.flatMap(({ append }) =>
      Array.from({ length: append.recordCount }, (_, i) => append.baseOffset + i),
    );
    // The history need not have a copy of a record if it says that some appends have no events.
    const isComplete = partition?.skippedSeq.latest === undefined;
    const records = all.filter(({ offset }) => isComplete || offsets.includes(offset));
    if (offsets.join() !== records.map(({ offset }) => offset).join()) {
      yield `${partitionName(all[0] as StoredRecord)} has records at ${records.map(({ offset }) => offset)}, not at ${offsets}`;
      continue;
    }
    for (const copy of copies) {
      const record = records[offsets.indexOf(copy.append.baseOffset)] as StoredRecord;
      const first = stored.get(record.value)?.[0] as StoredRecord;
      const isFirstUnknown = copy.attempt?.batch.unrecorded !== undefined && !records.includes(first);
      const expected = describeRecord(
        record,
        first !== record && !isFirstUnknown,
        copy.append.isTransactional,
      );
      const actual = describeCopy(copy, record);
      onVerdict(actual.slice(actual.indexOf(' ') + 1));
      if (actual !== expected)
        yield `${partitionName(record)} offset ${record.offset} is "${expected}", not "${actual}"`;
    }
  }
  yield* checkLosses(history, truth, onVerdict);
}

function describeRecord(
  { value, isCommitted }: StoredRecord,
  isDuplicate: boolean,
  isTransactional: boolean,
): string {
  const status = isCommitted ? 'committed' : 'aborted';
  return `${value} ${isTransactional ? `${status}, transaction ${status}` : 'plain'}${isDuplicate ? ', duplicate' : ''}`;
}

function describeCopy(copy: Copy, first: StoredRecord): string {
  const { attempt, append, partition, transaction } = copy;
  // A batch that is too expensive to decompress has no previews, so only its number of records can be compared.
  const isOpaque =
    append.codec !== 0 &&
    attempt?.sent.records.length === 0 &&
    attempt.sent.recordCount === append.recordCount;
  return [
    `${isOpaque ? first.value : attempt?.sent.records[0]?.value} ${partition.getStatus(copy, PRESENT)}`,
    ...(transaction?.decision
      ? [`transaction ${transaction.decision.isCommit ? 'committed' : 'aborted'}`]
      : []),
    ...(findDuplicate(copy, PRESENT) ? ['duplicate'] : []),
  ].join(', ');
}

/**
 * A batch that no log has is lost if its client received an ACK. The history may also call it lost if the ACK was sent but did not
 * arrive, which a broker cannot observe.
 */
function* checkLosses(
  history: History,
  { sends, records }: GroundTruth,
  onVerdict: (name: string) => void,
): Iterable<string> {
  const batches = new Set<Batch>(
    history
      .listEntries()
      .flatMap((entry) =>
        entry.kind === 'requestReceived' ? entry.request.attempts.map(({ batch }) => batch) : [],
      ),
  );
  for (const batch of batches) {
    const sent = batch.attempts[0]?.sent;
    // Without a preview, nothing links a batch to a send. The check of the copies covers it if it is stored.
    if (sent?.records.length === 0) {
      onVerdict('too large for a preview');
      continue;
    }
    const send = sends.find(({ value }) => value === sent?.records[0]?.value);
    if (send === undefined) yield `a batch for ${sent && partitionName(sent)} was never sent`;
    if (send === undefined) continue;
    const { outcome } = getFate(batch, PRESENT);
    if (outcome === 'unknown') {
      onVerdict(`unknown (${batch.unrecorded?.reason})`);
      continue;
    }
    const isStored = records.some((record) => record.value === send.value && isSamePartition(record, send));
    const allowed = send.ack ? ['lost'] : ['absent', 'lost'];
    if (isStored ? ['absent', 'lost'].includes(outcome) : !allowed.includes(outcome))
      yield `${send.value} is ${isStored ? 'stored' : 'not stored'} and ${send.ack ? 'has an' : 'has no'} ACK, but is called ${outcome}`;
    if (!isStored) onVerdict(outcome === 'lost' && !send.ack ? 'lost, ACK not delivered' : outcome);
  }
}
