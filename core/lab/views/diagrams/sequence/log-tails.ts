import {
  comparePartitions,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import { findDuplicate, getFate, isCertainRetry, isOvertaken } from '#core/history/batch.ts';
import type { Attempt, Copy } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import type { Partition } from '#core/history/partition.ts';
import { isDiscarded } from '#core/history/request.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { DeliveryOutcome, LogCell, PartitionLogTail } from '#core/lab-api/views/sequence-views.ts';
import { findOriginal } from '#core/lab-api/views/sequence-views.ts';
import { describeSequenceLosses, splitIntoCells, toDuplicateView } from '../../write-views.ts';
import { findClient } from '../participants.ts';
import { findRequest, isDrawn, type SequenceScope } from './message-items.ts';

const LOGS_MAX = 3;
const CELLS_MAX = 12;

/** Returns the ends of the participants' logs. Prefers those in which a batch was lost, rejected or resent, then those with records. */
export function listLogTails(history: History, scope: SequenceScope): readonly PartitionLogTail[] {
  const { participants, at } = scope;
  const outcomes = findOutcomes(history, scope);
  const rank = ({ outcome, cells }: PartitionLogTail) => (outcome === null ? Math.sign(cells.length) : 2);
  return [...participants.partitions]
    .flatMap((name) => parsePartitionName(name) ?? [])
    .map((partition) => ({
      ...partition,
      ...readTail(history.partitions.find(partition, at), at),
      outcome: findSequenceLoss(history, partition, scope) ?? outcomes.get(partitionName(partition)) ?? null,
    }))
    .sort((a, b) => rank(b) - rank(a) || comparePartitions(a, b))
    .slice(0, LOGS_MAX)
    .sort(comparePartitions);
}

function readTail(partition: Partition | undefined, at: Seq) {
  const cells = listCells(partition, at);
  const unrecorded = findUnrecorded(partition, at);
  const offsets = partition?.getOffsets(at);
  const firstOffset = cells[0]?.offset ?? unrecorded?.offset ?? offsets?.logEndOffset ?? 0;
  return { cells, unrecorded, earlierCount: Math.max(0, firstOffset - (offsets?.logStartOffset ?? 0)) };
}

function listCells(partition: Partition | undefined, at: Seq): readonly LogCell[] {
  const cells = partition
    ?.read(at)
    .slice(-CELLS_MAX)
    .flatMap((copy) => {
      const { baseOffset, producerId, producerEpoch, frame: produceFrame } = copy.append;
      const status = partition.getStatus(copy, at);
      const duplicate = toDuplicateView(copy, at);
      const { confidence = null, count = 0 } = duplicate ?? {};
      return splitIntoCells(copy, count)
        .filter((cell) => partition.retains(cell, at))
        .map((cell) => ({
          ...cell,
          baseOffset,
          producerId,
          producerEpoch,
          produceFrame,
          status,
          duplicate: cell.offset < baseOffset + count ? confidence : null,
          original: findOriginal(duplicate, cell.offset - baseOffset),
        }));
    });
  return cells?.slice(-CELLS_MAX) ?? [];
}

function findUnrecorded(partition: Partition | undefined, at: Seq): PartitionLogTail['unrecorded'] {
  if (partition?.skippedSeq.at(at) === undefined) return null;
  const { logStartOffset, logEndOffset } = partition.getOffsets(at);
  const offset = Math.max((partition.read(at).at(-1)?.append.lastOffset ?? -1) + 1, logStartOffset ?? 0);
  return logEndOffset !== null && offset < logEndOffset ? { offset, lastOffset: logEndOffset - 1 } : null;
}

function findSequenceLoss(
  history: History,
  partition: TopicPartition,
  scope: SequenceScope,
): DeliveryOutcome | undefined {
  const lost = describeSequenceLosses(history, partition, scope.at, (request) => isDrawn(request, scope));
  return lost && { kind: 'sequenceReused', ...lost };
}

/** Returns what became of each partition's latest lost, rejected or resent batch, by partition name. */
function findOutcomes(history: History, scope: SequenceScope): ReadonlyMap<string, DeliveryOutcome | null> {
  const { partitions } = history;
  const outcomes = new Map<string, DeliveryOutcome | null>();
  for (const entry of history.listEntries(scope.at)) {
    const update = (
      partition: TopicPartition,
      next: (previous: DeliveryOutcome | null) => DeliveryOutcome | null,
    ) => {
      const name = partitionName(partition);
      const isSameTopic =
        partitions.findCreation(partition.topic, entry.seq) ===
        partitions.findCreation(partition.topic, scope.at);
      if (isSameTopic) outcomes.set(name, next(outcomes.get(name) ?? null));
    };
    const request = findRequest(entry);
    if (entry.kind === 'copiesRemoved') {
      const isRemoved = (outcome: DeliveryOutcome | null) =>
        outcome !== null && 'offset' in outcome && outcome.offset >= entry.missingFromOffset;
      update(entry.partition, (previous) => (isRemoved(previous) ? null : previous));
    } else if (entry.kind === 'requestsSkipped' && findClient(scope.participants, entry.gap.clientId) >= 0) {
      // A lost or rejected batch may have been stored since.
      for (const [name, outcome] of outcomes)
        if (outcome !== null && 'batch' in outcome && entry.gap.topics.includes(outcome.batch.topic))
          outcomes.set(name, null);
    } else if (isDrawn(request, scope)) {
      for (const attempt of request.attempts)
        update(attempt.sent, (previous) => toOutcome(entry, attempt, previous));
    }
  }
  return outcomes;
}

function toOutcome(entry: Entry, attempt: Attempt, previous: DeliveryOutcome | null): DeliveryOutcome | null {
  const { request, batch, sent } = attempt;
  const isStored = () => getFate(batch, entry.seq).copies.length > 0;
  switch (entry.kind) {
    case 'faultApplied':
    case 'faultReleased':
      return isDiscarded(request, 'request', entry.seq) && !isStored()
        ? { kind: 'lost', batch: sent }
        : previous;
    case 'deduplicated':
      return entry.attempt === attempt ? toDeduplicationOutcome(entry, attempt, previous) : previous;
    case 'rejected':
      if (entry.attempt !== attempt) return previous;
      // The retry of a late request may already be stored, and without idempotence the two are not linked.
      if (!isStored() && !request.isLate) return { kind: 'rejected', batch: sent };
      // An earlier retry's outcome would appear to describe this one.
      return previous?.kind === 'deduplicated' ? null : previous;
    case 'appended':
      return entry.copy === attempt.copy ? toAppendOutcome(entry.copy, attempt, previous) : previous;
    default:
      return previous;
  }
}

/** The leader compares only sequence numbers, so the batch at the offset that it returns need not be this one. */
function toDeduplicationOutcome(
  { seq, duplicate }: Entry<'deduplicated'>,
  { batch, request, original }: Attempt,
  previous: DeliveryOutcome | null,
): DeliveryOutcome | null {
  const [copy, second] = getFate(batch, seq).copies;
  if (second !== undefined) return previous;
  const isStored = copy !== undefined || original?.attempt === undefined || request.report?.isRetry;
  return isStored ? { kind: 'deduplicated', offset: (copy?.append ?? duplicate).baseOffset } : null;
}

function toAppendOutcome(
  copy: Copy,
  attempt: Attempt,
  previous: DeliveryOutcome | null,
): DeliveryOutcome | null {
  const offset = copy.append.baseOffset;
  const duplicate = findDuplicate(copy, copy.seq);
  if (duplicate !== null) {
    const { evidence, count, original } = duplicate;
    const { copies } = getFate(attempt.batch, copy.seq);
    const kind = evidence === 'sameContent' ? 'likelyDuplicated' : 'duplicated';
    const first = {
      originalOffset: original.append.baseOffset,
      originalPartition: partitionName(original.append),
    };
    return { kind, offset, count, copies: copies.length, ...first };
  }
  if (isCertainRetry(attempt)) return { kind: isOvertaken(copy) ? 'reordered' : 'retried', offset };
  // An earlier retry's outcome would appear to describe this batch.
  return previous?.kind === 'retried' || previous?.kind === 'deduplicated' ? null : previous;
}
