/** The moments at the end of a transaction: the coordinator's decision, each marker, and its completion. */

import { segmentFileName } from '#core/format/file-names.ts';
import type { Copy, Decision, Transaction } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { hasSteppedMarkers, isInScope } from '#core/history/stepping.ts';
import { countBy, isBy, sliceBy } from '#core/history/timeline.ts';
import { isEndedLate } from '#core/history/transaction.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import {
  type Change,
  type Context,
  findFirstPartition,
  isAlive,
  locate,
  nameTopics,
  type Position,
} from './change.ts';

/**
 * Narrates a state of a transaction. The first row that applies decides.
 *
 * | The state | The transaction                             | Moment                |
 * | --------- | ------------------------------------------- | --------------------- |
 * | Ongoing   | has lost its decision in a failover         | decisionLost          |
 * | Prepare…  |                                             | see `narrateDecision` |
 * | Complete… | was ended by the EndTxn of an earlier one   | lateApplied           |
 * | Complete… | is stepped, so its markers had their moment | completed             |
 * | Complete… | is aborted                                  | aborted               |
 * | Complete… | committed the input of a live lab processor | processed             |
 * | Complete… | is committed                                | committed             |
 */
export function narrateState(entry: Entry<'transactionChanged'>, context: Context): Change | undefined {
  const { transaction, change, seq, decision = entry.lostDecision } = entry;
  if (transaction === undefined || decision === undefined || isCleanup(transaction, context))
    return undefined;
  const { completed, processId } = transaction;
  const base = describeTransaction(transaction, context, decision);
  if (change.to === 'Ongoing')
    return {
      ...base,
      name: 'decisionLost',
      weight: 'fault',
      isRoutine: false,
      isTimed: false,
      key: undefined,
    };
  if (change.to.startsWith('Prepare') && (decision.seq === seq || decision.replicated?.seq === seq))
    return narrateDecision({ transaction, decision }, context);
  if (completed?.seq !== seq || !change.to.startsWith('Complete')) return undefined;
  const values = { ...base.values, ...describeBump(transaction, change.producerEpoch) };
  const isOwnerAlive = isAlive(context, processId, transaction.epochSeq);
  const result = { ...values, ...describeResult(transaction, context), isAlive: String(isOwnerAlive) };
  if (values['cause'] === 'late') return { ...base, name: 'lateApplied', values: result };
  if (isInScope(context.history, change, seq)) return { ...base, name: 'completed' };
  if (!decision.isCommit) return { ...base, name: 'aborted', values: result };
  const reads = context.inputs.findCommitted(transaction);
  // Streams and Spring often follow a commit with one that has only offsets.
  if (reads === undefined || !isOwnerAlive)
    return { ...base, name: 'committed', values: result, isProgress: base.partition === undefined };
  const repeated = reads.readCount > 1 && ({ weight: 'action', isRoutine: false } as const);
  return { ...base, name: 'processed', values: { ...values, ...reads }, ...repeated };
}

/** Narrates PrepareCommit or PrepareAbort, which is a decision only once it is replicated. */
export function narrateDecision(
  { transaction, decision }: Pick<Entry<'decisionReplicated'>, 'transaction' | 'decision'>,
  context: Context,
): Change | undefined {
  if (isCleanup(transaction, context)) return undefined;
  const base = {
    ...describeTransaction(transaction, context, decision),
    key: decision.request ?? decision,
    isProgress: true,
  };
  if (!isBy(decision.replicated, context.at)) return { ...base, name: 'prepared' };
  return {
    ...base,
    name: 'decided',
    values: { ...base.values, ...describeBump(transaction, decision.epoch) },
  };
}

/** Returns true if the lab aborted a transaction because it had removed the producer, as it does when the next recipe starts. */
function isCleanup({ decision, processId }: Transaction, { history, at }: Position): boolean {
  return (
    decision?.cause === 'admin' &&
    isBy(decision, at) &&
    processId !== null &&
    !history.processes.find(processId, at)
  );
}

function describeBump({ epoch }: Transaction, newEpoch: number): NarrationValues {
  return newEpoch > epoch ? { newEpoch } : {};
}

/** Narrates a marker. The next marker or the completion of its transaction replaces it. */
export function narrateMarker({ copy }: Entry<'appended'>, context: Context): Change | undefined {
  const { append, transaction } = copy;
  if (transaction && isCleanup(transaction, context)) return undefined;
  if (hasSteppedMarkers(context.history, append.producerId, context.at))
    return narrateSteppedMarker(copy, context);
  if (isInternalTopic(append.topic)) return undefined;
  const values = describeMarker(copy);
  // Without a decision, an administrator wrote it (KIP-664).
  const base = transaction?.decision
    ? describeTransaction(transaction, context)
    : ({ weight: 'action' } as const);
  return {
    ...base,
    name: 'marker',
    processId: transaction?.processId ?? null,
    partition: append,
    values,
    isProgress: true,
  };
}

function describeMarker({ append, transaction }: Copy): NarrationValues {
  return {
    ...locate(append),
    marker: append.marker,
    ...(transaction && { transactionalId: transaction.transactionalId }),
  };
}

/** Narrates how many of a transaction's partitions have their marker, or a marker that its transaction did not need. */
function narrateSteppedMarker(copy: Copy, context: Context): Change {
  const { history, at } = context;
  const { append, transaction } = copy;
  const values = { ...describeMarker(copy), epoch: append.producerEpoch };
  const markers = transaction ? listMarkers(transaction, at) : [];
  const isRepeated = markers.some((each) => each !== copy && each.partition === copy.partition);
  if (!transaction || !isBy(transaction.decision, at) || isRepeated)
    return narrateExtraMarker(copy, values, { history, at });
  const total = history.transactions.findState(transaction.transactionalId, at)?.partitions.length ?? 0;
  const count = markers.length;
  return {
    ...describeTransaction(transaction, context),
    name: 'markersWritten',
    weight: 'action',
    values: { ...values, count, total, missing: total - count },
  };
}

/** Returns the marker that ended a transaction in each partition. A retry or a new coordinator can write further ones. */
function listMarkers({ copies }: Transaction, at: Position['at']): Copy[] {
  const first = new Map<Copy['partition'], Copy>();
  for (const copy of copies) {
    const { append, partition } = copy;
    if (append.marker !== '' && !first.has(partition) && partition.isOnLeader(copy, at))
      first.set(partition, copy);
  }
  return [...first.values()];
}

/** Narrates a marker that no decision required, and whether it ended an open transaction. */
function narrateExtraMarker(copy: Copy, values: NarrationValues, { history, at }: Position): Change {
  const { append, transaction } = copy;
  const previous = copy.partition.copies.findLast(
    (each) => each.seq < copy.seq && each.append.producerId === append.producerId,
  );
  const hasEnded = String(previous?.append.marker === '');
  const processId = history.producerIds.findOwner(
    append.producerId,
    previous?.append.producerEpoch ?? -1,
    at,
  );
  const partition = isInternalTopic(append.topic) ? undefined : append;
  return {
    name: 'markerRepeated',
    processId: transaction?.processId ?? processId,
    partition,
    key: transaction ?? append.producerId,
    weight: 'action',
    values: { ...values, hasEnded },
  };
}

/** Narrates a timeout on a remote cluster. */
export function narratePolledTimeout({ processId, epoch }: Entry<'timeoutPolled'>): Change {
  return {
    name: 'endReported',
    processId,
    weight: 'fault',
    isTimed: true,
    values: { cause: 'timeout', newEpoch: epoch },
  };
}

function describeTransaction(
  transaction: Transaction,
  { history, at, skipped }: Context,
  decision = transaction.decision,
): Omit<Change, 'name'> & { values: NarrationValues } {
  const { seq, processId, transactionalId, epochSeq } = transaction;
  const cause = findCause(transaction, decision);
  const isSkipped = skipped?.transactionalId === transactionalId && skipped.seq > seq;
  const isRequested = cause === 'commit' || cause === 'abort';
  return {
    processId,
    actedSeq: epochSeq,
    partition: findFirstPartition(transaction, at),
    key: transaction,
    isRoutine: cause === 'commit',
    isTimed: cause === 'timeout' && !isSkipped && !isInScope(history, { transactionalId }, at),
    weight: isRequested ? undefined : 'fault',
    values: {
      cause,
      transactionalId,
      marker: decision?.isCommit ? 'COMMIT' : 'ABORT',
      ...(cause === 'fence' && { by: toProcessLabel(decision?.request?.processId ?? null) ?? '?' }),
    },
  };
}

/** Returns the recorded cause of a decision, refined by the request that made it. */
function findCause(transaction: Transaction, decision: Decision | undefined): string {
  const { cause, request } = decision ?? {};
  if (decision && isEndedLate(transaction, decision)) return 'late';
  // InitProducerId with an epoch comes from the transaction's own producer (KIP-360).
  if (cause === 'fence' && (request?.arrival?.producerEpoch ?? -1) >= 0) return 'renewal';
  return cause ?? 'unknown';
}

/** Describes the markers of a completed transaction in the user's topics. */
function describeResult(transaction: Transaction, { history, at }: Context): NarrationValues {
  const copies = sliceBy(transaction.copies, at).filter(({ append }) => !isInternalTopic(append.topic));
  const markers = listMarkers(transaction, at).filter(({ append }) => !isInternalTopic(append.topic));
  const batches = copies.filter((copy) => copy.append.marker === '' && copy.partition.isOnLeader(copy, at));
  const indexed = markers.find(
    ({ append, partition }) =>
      append.marker === 'ABORT' &&
      batches.some((batch) => batch.partition === partition && batch.append.segment < append.segment),
  );
  const shown = indexed ?? markers[0];
  return {
    ...nameTopics({ history, at }, transaction),
    markers: markers.length,
    unblocks: markers.some((marker) => releasesRecords(marker, batches, { history, at }))
      ? 'records'
      : 'nothing',
    ...(shown && locate(shown.append)),
    ...(indexed && { indexFile: segmentFileName(indexed.append.segment, 'txnindex') }),
  };
}

/** Returns true if a marker lets the LSO pass another producer's committed or non-transactional batch, which waited for its transaction. */
function releasesRecords(
  { seq, append, partition }: Copy,
  batches: readonly Copy[],
  { history, at }: Position,
): boolean {
  const first = batches.find((batch) => batch.partition === partition);
  if (first === undefined) return false;
  const { openTransactions = [] } = history.cluster.findPartition(append, at) ?? {};
  const { copies } = partition;
  return copies
    .slice(countBy(copies, first.seq), countBy(copies, seq))
    .some(
      (copy) =>
        copy.append.producerId !== append.producerId &&
        openTransactions.every(({ firstOffset }) => firstOffset > copy.append.baseOffset) &&
        partition.isOnLeader(copy, at) &&
        ['committed', 'plain'].includes(partition.getStatus(copy, seq)),
    );
}
