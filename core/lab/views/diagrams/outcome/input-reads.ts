import { isSamePartition } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { getCallerOutcome } from '#core/history/request.ts';
import type { Seq } from '#core/history/timeline.ts';
import { findRequest } from '../sequence/message-items.ts';

/** How often a processor received the oldest input record that it had not committed. */
export interface InputReads {
  readonly topic: string;
  readonly readCount: number;
  /** True if it had written output between the first read and the last. */
  readonly hasEarlierOutput: boolean;
}

/**
 * Counts the reads between a processor's last commit and a write. Returns undefined if it read nothing.
 * @param clientIds The instances of the processor.
 */
export function findInputReads(
  history: History,
  entries: readonly Entry[],
  clientIds: ReadonlySet<string | null | undefined>,
  writeSeq: Seq,
): InputReads | undefined {
  const own = entries.filter((entry) => entry.seq < writeSeq && clientIds.has(findRequest(entry)?.clientId));
  const uncommitted = own.slice(own.findLastIndex(isCommit) + 1);
  const ranges = uncommitted
    .flatMap((entry) =>
      entry.kind === 'requestCompleted' && getCallerOutcome(entry.request, writeSeq) === 'ok'
        ? (entry.completion.fetched?.ranges.map((range) => ({ ...range, seq: entry.seq })) ?? [])
        : [],
    )
    // A processor does not commit after reading only a marker, so it reads that marker again after a restart.
    .filter(({ fromOffset, toOffset, seq, ...partition }) => {
      const first = history.partitions.find(partition, seq)?.findCopy(fromOffset, seq);
      return toOffset > fromOffset + 1 || !first?.append.marker;
    });
  const [first] = ranges;
  if (first === undefined) return undefined;
  const reads = ranges.filter((range) => isSamePartition(range, first) && range.fromOffset < first.toOffset);
  const lastSeq = reads.at(-1)?.seq ?? first.seq;
  return {
    topic: first.topic,
    readCount: reads.length,
    hasEarlierOutput: uncommitted.some(
      ({ kind, seq }) => kind === 'appended' && first.seq < seq && seq < lastSeq,
    ),
  };
}

function isCommit(entry: Entry): boolean {
  if (entry.kind === 'offsetCommitted') return !entry.isPending;
  return entry.kind === 'transactionChanged' && entry.change.to === 'PrepareCommit';
}
