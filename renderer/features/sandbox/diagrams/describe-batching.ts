import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

/** Describes what the latest record did to the batches, if the built-in sticky partitioner chose its partition. */
export function describeBatching(
  { records, stickyRuns, accumulator }: ProducerDiagramView,
  t: Translate,
): string {
  const [latest, previous] = records.toReversed();
  const [run, previousRun] = stickyRuns.toReversed();
  if (
    latest?.record.rule !== 'stickyBytes' ||
    run === undefined ||
    ['lost', 'failed'].includes(latest.batch.state)
  )
    return '';
  const subject = t('story.subject', { role: 'producer', client: toProcessLabel(accumulator.process) });
  const limits = { subject, batchSize: accumulator.batchSize, maxBytes: 2 * accumulator.batchSize };
  if (previousRun !== undefined && previous?.record.partition !== run.partition)
    return t('batches.stickySwitched', { ...limits, ...previousRun, next: run.partition });
  const isSent = latest.batch.sentBytes !== null;
  const isAfterFullBatch =
    !isSent && latest.record.recordIndex === 0 && previous?.batch.closed?.reason === 'noRoom';
  const { recordCount: count } = isAfterFullBatch ? previous.batch : latest.batch;
  const event = isSent ? 'sent' : isAfterFullBatch ? 'closed' : 'appended';
  return t('batches.stickyFilling', { ...limits, ...run, count, event });
}
