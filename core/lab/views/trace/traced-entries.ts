/** Selects the part of a history that belongs to a traced transaction or record. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { findErrorCode } from '#core/history/request.ts';
import { countBy, PRESENT, type Seq } from '#core/history/timeline.ts';
import type { TracePhase } from '#core/lab-api/views/trace-views.ts';
import { toStateNodeId } from './log-nodes.ts';

/** The time after a transaction's end in which its EndTxn response and its producer's output still belong to it. */
const TRAILING_WINDOW_MS = 5_000;

/** The identity of a transaction or record, and where the trace found it in the logs. */
export interface TracedWrite {
  readonly transactionalId: string | null;
  readonly producerId: number;
  /** The epoch of the data batches. */
  readonly epoch: number;
  /** The offset range of the batches and marker, by partition. */
  readonly batches: ReadonlyMap<string, { readonly from: number; readonly to: number }>;
  /** The node IDs of the state records. */
  readonly states: ReadonlySet<string>;
}

/** The entries of a history that a trace draws from, in order. */
export interface TracedEntries {
  /** The appends and state changes that the trace found in the logs. */
  readonly stored: readonly Entry<'appended' | 'transactionChanged'>[];
  /**
   * Everything from the assignment of the epoch to the effects of the transaction's end. Outside that period: the starts of
   * processes and, as long as a zombie used the epoch, its rejections and the changes of processes.
   */
  readonly entries: readonly Entry[];
  /** False if the data was written before the recording, for example in an earlier session. */
  readonly isWriteRecorded: boolean;
  getPhase(seq: Seq): TracePhase;
}

/** Returns the entries of a trace, or undefined if the history has none of its appends and state changes. */
export function selectTracedEntries(history: History, write: TracedWrite): TracedEntries | undefined {
  const all = history.listEntries();
  const stored = all.filter((entry) => isStored(entry, write, history)) as TracedEntries['stored'];
  const [first, last] = [stored[0], stored.at(-1)];
  if (first === undefined || last === undefined) return undefined;

  const later = all.slice(countBy(all, last.seq));
  const next = later.find((entry) => entry.atMs > last.atMs + TRAILING_WINDOW_MS || beginsNext(entry, write));
  const untilSeq = next?.seq ?? PRESENT;
  // Under transaction.version 1, the next transaction can have the same epoch.
  const isEpochReused = later.some((entry) => isData(entry) && hasEpoch(entry.copy.append, write));
  const lastZombieSeq = isEpochReused ? 0 : (later.findLast((entry) => isRejection(entry, write))?.seq ?? 0);
  const entries = all.filter((entry) => {
    if (entry.seq < first.seq) return entry.kind === 'processChanged' && entry.state === 'starting';
    if (entry.seq < untilSeq) return true;
    return entry.seq <= lastZombieSeq && (entry.kind === 'processChanged' || isRejection(entry, write));
  });

  const firstWrite = stored.find(isData);
  const end = stored.find((entry) =>
    entry.kind === 'appended' ? entry.copy.append.marker !== '' : entry.change.to.startsWith('Prepare'),
  );
  return {
    stored,
    entries,
    isWriteRecorded: firstWrite !== undefined || stored.some(isBeginning),
    getPhase: (seq) =>
      seq < (firstWrite ?? first).seq ? 'start' : seq < (end?.seq ?? PRESENT) ? 'write' : 'end',
  };
}

function isStored(entry: Entry, { producerId, batches, states }: TracedWrite, history: History): boolean {
  if (entry.kind === 'transactionChanged')
    return states.has(toStateNodeId(entry.change.logPartition, entry.change.logOffset));
  if (entry.kind !== 'appended' || entry.copy.append.producerId !== producerId) return false;
  const { append, partition } = entry.copy;
  const range = batches.get(partitionName(partition));
  if (range === undefined || append.baseOffset < range.from || append.baseOffset > range.to) return false;
  // A lost batch, or one of a deleted topic, can have had the same offset.
  return partition === history.partitions.find(partition) && partition.isOnLeader(entry.copy, PRESENT);
}

function isData(entry: Entry): entry is Entry<'appended'> {
  return entry.kind === 'appended' && entry.copy.append.marker === '';
}

/** Ignores state loaded at startup, which does not indicate when the transaction began. */
function isBeginning(entry: Entry): entry is Entry<'transactionChanged'> {
  return (
    entry.kind === 'transactionChanged' && entry.change.to === 'Ongoing' && entry.change.cause !== 'loaded'
  );
}

function beginsNext(entry: Entry, { transactionalId, producerId }: TracedWrite): boolean {
  if (isBeginning(entry)) return entry.change.transactionalId === transactionalId;
  return isData(entry) && entry.copy.append.producerId === producerId;
}

/** Returns true for the rejection of a request that used the traced epoch. */
function isRejection(entry: Entry, write: TracedWrite): boolean {
  if (entry.kind === 'rejected') return hasEpoch(entry.write, write);
  if (entry.kind === 'coordinatorRejected') return hasEpoch(entry.rejection, write);
  return (
    entry.kind === 'requestCompleted' &&
    hasEpoch(entry.completion, write) &&
    findErrorCode(entry.completion) !== 0
  );
}

function hasEpoch(
  used: { readonly producerId: number; readonly producerEpoch: number },
  write: TracedWrite,
): boolean {
  return used.producerId >= 0 && used.producerId === write.producerId && used.producerEpoch === write.epoch;
}
