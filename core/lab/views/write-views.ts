/** The views of what became of writes, which lanes and diagrams share. */

import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import { findDuplicate } from '#core/history/batch.ts';
import type { Attempt, Copy, Evidence, Request } from '#core/history/entities.ts';
import type { RejectedWrite } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import type { Partition } from '#core/history/partition.ts';
import type { Seq } from '#core/history/timeline.ts';
import { isEndedLate } from '#core/history/transaction.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type {
  DuplicateView,
  LogCell,
  ResendConfidence,
  Truncation,
} from '#core/lab-api/views/sequence-views.ts';

/** Returns a rejected write without the checks that the broker ran. */
export function toRejectedWriteView({ seq, checks: _checks, ...write }: RejectedWrite): RejectedWriteView {
  return { ...write, id: seq };
}

/** Reduces the evidence that a batch was sent before to the two levels that the window distinguishes. */
export function toConfidence(evidence: Evidence | null): ResendConfidence | null {
  return evidence && (evidence === 'sameContent' ? 'likely' : 'certain');
}

/** Returns the duplicate records of a copy at a position, or null if it has none. */
export function toDuplicateView(copy: Copy, at: Seq): DuplicateView | null {
  const duplicate = findDuplicate(copy, at);
  const confidence = toConfidence(duplicate?.evidence ?? null);
  if (duplicate === null || confidence === null) return null;
  const { partition, baseOffset: offset } = duplicate.original.append;
  return { confidence, count: duplicate.count, original: { partition, offset } };
}

/** Returns the duplicates that a partition had at a position, by base offset, from `fromOffset` on. */
export function listDuplicates(
  partition: Partition | undefined,
  fromOffset: number,
  at: Seq,
): Record<number, DuplicateView> {
  return Object.fromEntries(
    (partition?.copies ?? []).flatMap((copy) => {
      const duplicate = copy.append.lastOffset >= fromOffset && toDuplicateView(copy, at);
      return duplicate ? [[copy.append.baseOffset, duplicate]] : [];
    }),
  );
}

/** Returns the offsets of a partition's COMMIT markers that the delayed EndTxn of an earlier transaction caused. */
export function listWrongCommits(partition: Partition | undefined, at: Seq): number[] {
  return (partition?.copies ?? [])
    .filter(
      ({ append, transaction }) => append.marker === 'COMMIT' && transaction && isEndedLate(transaction),
    )
    .flatMap((copy) => (copy.partition.isOnLeader(copy, at) ? copy.append.baseOffset : []));
}

/** Returns every loss of appended offsets in a history, oldest first. */
export function listTruncations(history: History): readonly Truncation[] {
  return history.listEntries().flatMap((entry) => {
    if (entry.kind !== 'copiesRemoved') return [];
    const { topic, partition } = entry.partition;
    return { seq: entry.seq, topic, partition, missingFromOffset: entry.missingFromOffset };
  });
}

/** Returns the first and the number of the records that a partition's current topic has lost to reused sequence numbers, if there are any. */
export function describeSequenceLosses(
  { partitions }: History,
  partition: TopicPartition,
  at: Seq,
  includes: (request: Request) => boolean,
) {
  const createdSeq = partitions.findCreation(partition.topic, at) ?? 0;
  const lost = partitions
    .listSequenceLosses(at)
    .filter(
      ({ sent, request }) =>
        isSamePartition(sent, partition) && request.seq > createdSeq && includes(request),
    );
  return lost[0] && { record: lost[0].sent.records[0], count: countRecords(lost) };
}

/** Returns the number of records that attempts carried. */
export function countRecords(attempts: readonly Attempt[]): number {
  return attempts.reduce((sum, { sent }) => sum + sent.recordCount, 0);
}

/**
 * Returns a cell per record of a copy if all of them have previews, and otherwise one cell for the batch.
 * @param headCount The number of its first records that must not share a cell with the others.
 */
export function splitIntoCells(
  { append, attempt }: Copy,
  headCount = 0,
): Pick<LogCell, 'offset' | 'lastOffset' | 'record'>[] {
  const { baseOffset, lastOffset, recordCount } = append;
  const records = attempt?.sent.records ?? [];
  if (records.length < recordCount)
    return [
      { offset: baseOffset, lastOffset: baseOffset + headCount - 1, record: records[0] ?? null },
      { offset: baseOffset + headCount, lastOffset, record: records[headCount] ?? null },
    ].filter((cell) => cell.offset <= cell.lastOffset);
  return records.map((record, i) => ({ offset: baseOffset + i, lastOffset: baseOffset + i, record }));
}

/**
 * Returns the non-transactional batches of a lesson that only repeat earlier records, by base offset. A lesson gives each record a
 * different key or value, so equal contents prove a duplicate, also one that an application sent again after its ACK.
 */
export function listRepeatedContents(batches: readonly BatchView[]): Record<number, DuplicateView> {
  const seen = new Set<string>();
  const duplicates: Record<number, DuplicateView> = {};
  for (const { baseOffset, recordCount, records } of batches.filter(({ verdict }) => verdict === 'plain')) {
    const contents = records.map(({ key, value }) => JSON.stringify([key, value]));
    if (contents.every((content) => seen.has(content)))
      duplicates[baseOffset] = { confidence: 'certain', count: recordCount };
    for (const content of contents) seen.add(content);
  }
  return duplicates;
}
