import type { Request } from '#core/history/entities.ts';
import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';

/**
 * Moves each Produce response below the requests that its producer sent before receiving it. The broker reads one
 * request of a connection at a time, so its events alone make pipelined requests look sequential.
 */
export function orderPipelinedResponses(
  items: readonly SequenceItem[],
  recorded: readonly Request[],
): readonly SequenceItem[] {
  const byFrame = new Map(recorded.map((request) => [request.frame, request]));
  const requests = items.filter((item) => item.kind === 'request');
  return items
    .map((item, index) => {
      if (item.kind !== 'response') return { item, index };
      const concurrent = requests.filter(({ frame }) =>
        overlaps(byFrame.get(frame), byFrame.get(item.frame)),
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

/** Returns true if one producer reported two requests as in flight at the same time. */
function overlaps(a: Request | undefined, b: Request | undefined): boolean {
  const isSentBeforeEnd = (sent?: Request, ended?: Request) =>
    (sent?.report?.sentSeq ?? Number.POSITIVE_INFINITY) < (ended?.report?.endedSeq ?? 0);
  return a?.clientId === b?.clientId && isSentBeforeEnd(a, b) && isSentBeforeEnd(b, a);
}
