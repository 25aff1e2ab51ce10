import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import type { Status } from './status.ts';

/** Describes what the latest record did to the batches, if the built-in sticky partitioner chose its partition. */
export function describeBatching({
  records,
  stickyRuns,
  accumulator,
}: ProducerDiagramView): Status | undefined {
  const [latest, previous] = records.toReversed();
  const [run, previousRun] = stickyRuns.toReversed();
  if (latest?.record.rule !== 'stickyBytes' || run === undefined) return undefined;
  const limits = { batchSize: accumulator.batchSize, maxBytes: 2 * accumulator.batchSize };
  if (previousRun !== undefined && previous?.record.partition !== run.partition)
    return { name: 'stickySwitched', params: { ...limits, ...previousRun, next: run.partition } };
  const isAfterFullBatch = latest.record.recordIndex === 0 && previous?.batch.closed?.reason === 'noRoom';
  const { recordCount: count } = isAfterFullBatch ? previous.batch : latest.batch;
  const event = isAfterFullBatch ? 'closed' : 'appended';
  return { name: 'stickyFilling', params: { ...limits, ...run, count, event } };
}
