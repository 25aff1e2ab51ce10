import type { BatchCloseReason } from '#core/events/batching.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type {
  PartitionQueueView,
  ProducerBatchView,
  ProducerDiagramView,
} from '#core/lab-api/views/producer-diagram-views.ts';
import { AccumulatorReplay, isIncomplete } from './accumulator-replay.ts';
import type { RecordedEvents } from './recorded-events.ts';

const RECORDS_MAX = 5;
const PARTITIONS_MAX = 12;
/** The number of sent batches that fit in the diagram, one per line. With more, only the latest request is shown. */
const REQUEST_LINES_MAX = 3;
const BATCHES_MAX = 100;
const NO_TOTALS = { reservedBytes: 0, appendedRecords: 0, waitingRecords: 0, sentRecords: 0 };

/**
 * Returns the diagram of the producer in `scope` that appended a record last, or null if no record was recorded. At a
 * position before the first record, the diagram has that producer's limits and empty partitions.
 */
export function buildProducerDiagram(
  { events }: Pick<RecordedEvents, 'events'>,
  scope: DiagramScope,
): ProducerDiagramView | null {
  const isAtOrBeforePosition = ({ seq }: AnyEvent) => scope.untilSeq === null || seq <= scope.untilSeq;
  const appends = events
    .filter((event) => event.type === 'producer.recordAppended')
    .filter(
      ({ data }) => matchesScope(scope.clientIds, data.clientId) && matchesScope(scope.topics, data.topic),
    );
  const anchor = appends.findLast(isAtOrBeforePosition) ?? appends[0];
  if (anchor === undefined) return null;
  const own = listInstanceEvents(events, anchor);
  const limits = own.find((event) => event.type === 'producer.accumulatorChanged');
  if (limits === undefined) return null;

  const replay = new AccumulatorReplay(own.filter(isAtOrBeforePosition));
  const batches = [...replay.batches.values()];
  const requests = [...replay.requests.values()];
  const { topic, partitionCount } = anchor.data;
  const positionMs = scope.untilSeq === null ? null : (events.findLast(isAtOrBeforePosition) ?? anchor).atMs;
  return {
    topic,
    accumulator: replay.accumulator ?? { ...limits.data, ...NO_TOTALS },
    stoppedAtMs: replay.endedAtMs ?? positionMs,
    records: replay.records.slice(-RECORDS_MAX),
    queues: listQueues(replay, partitionCount),
    partitionCount,
    requests:
      requests.flatMap((request) => request.batches).length > REQUEST_LINES_MAX
        ? requests.slice(-1)
        : requests,
    requestCount: requests.length,
    reasons: countReasons(batches),
    batches: batches.slice(-BATCHES_MAX).map((batch) => ({ ...batch, records: [] })),
    blockedSend: replay.blockedSend,
    isPartial:
      batches.length <
      Math.max(isAtOrBeforePosition(anchor) ? anchor.data.batch : 0, batches.at(-1)?.batch ?? 0),
  };
}

function matchesScope(names: readonly string[], name: string): boolean {
  return names.length === 0 || names.includes(name);
}

/**
 * Returns the events of the OS process that reported `anchor`. Events from before or after a restart are excluded,
 * because a new process reuses batch numbers and correlation IDs.
 */
function listInstanceEvents(
  events: readonly AnyEvent[],
  anchor: LabEvent<'producer.recordAppended'>,
): readonly AnyEvent[] {
  const { process, clientId } = anchor.data;
  const own = events.filter(({ type, data }) =>
    type === 'frame.exchanged'
      ? data.clientId === clientId && data.api === 'Produce'
      : 'process' in data && data.process === process,
  );
  const start = own.findLastIndex(({ type, seq }) => type === 'process.started' && seq < anchor.seq);
  const end = own.findIndex(({ type, seq }) => type === 'process.started' && seq > anchor.seq);
  return own.slice(start + 1, end < 0 ? undefined : end);
}

function listQueues(replay: AccumulatorReplay, partitionCount: number): readonly PartitionQueueView[] {
  const used = replay.records.map(({ record }) => record.partition).reverse();
  const first = Array.from({ length: Math.min(partitionCount, PARTITIONS_MAX) }, (_, partition) => partition);
  // With too many partitions, the last column shows the number of hidden ones.
  const shown = [...new Set([...used, ...first])].slice(
    0,
    partitionCount > PARTITIONS_MAX ? PARTITIONS_MAX - 1 : PARTITIONS_MAX,
  );
  const batches = [...replay.batches.values()];
  return shown
    .sort((a, b) => a - b)
    .map((partition) => {
      const queue = batches.filter((batch) => batch.partition === partition);
      return { partition, batch: queue.pop() ?? null, waitingCount: queue.filter(isIncomplete).length };
    });
}

function countReasons(batches: readonly ProducerBatchView[]): ProducerDiagramView['reasons'] {
  const counts = new Map<BatchCloseReason, number>();
  for (const { closed, sentBytes } of batches) {
    if (closed !== null && sentBytes !== null)
      counts.set(closed.reason, (counts.get(closed.reason) ?? 0) + 1);
  }
  return [...counts].map(([reason, count]) => ({ reason, count })).sort((a, b) => b.count - a.count);
}
