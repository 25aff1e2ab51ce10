import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import type { ProduceReport, ProduceReports } from './produce-reports.ts';

/**
 * Moves each Produce response below the requests that its producer sent before receiving it. The broker reads one
 * request of a connection at a time, so its events alone make pipelined requests look sequential.
 */
export function orderPipelinedResponses(
  items: readonly SequenceItem[],
  reports: ProduceReports,
): readonly SequenceItem[] {
  const requests = items.filter((item) => item.kind === 'request');
  return items
    .map((item, index) => {
      if (item.kind !== 'response') return { item, index };
      const concurrent = requests.filter(({ frame }) =>
        overlaps(reports.get(frame), reports.get(item.frame)),
      );
      if (concurrent.length < 2) return { item, index };
      const inReplyTo = concurrent.find(({ frame }) => frame === item.frame)?.details?.batches[0]?.records[0];
      const lastIndex = items.findLastIndex(
        (other) => other.kind !== 'response' && 'frame' in other && other.frame === concurrent.at(-1)?.frame,
      );
      return { item: { ...item, inReplyTo }, index: Math.max(index, lastIndex + 0.5) };
    })
    .sort((a, b) => a.index - b.index)
    .map(({ item }) => item);
}

function overlaps(a: ProduceReport | undefined, b: ProduceReport | undefined): boolean {
  return a !== undefined && a.clientId === b?.clientId && a.sentSeq < b.endedSeq && b.sentSeq < a.endedSeq;
}
