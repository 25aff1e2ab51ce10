/** The labels and colours of producer batches. */
import { partitionName } from '#core/base/topic-partition.ts';
import type {
  AppendedRecordView,
  ProducerBatchView,
  ProducerDiagramView,
} from '#core/lab-api/views/producer-diagram-views.ts';
import { formatOffsets, formatSeconds } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { cacheLabels } from '../labels/record-labels.ts';

/** Returns the colour class of a batch that awaits its result or has failed. An ordinary batch has none. */
export function getTone({ state }: ProducerBatchView): 'open' | 'failed' | undefined {
  if (state === 'failed' || state === 'lost' || state === 'abandoned') return 'failed';
  return state === 'inFlight' || state === 'retrying' ? 'open' : undefined;
}

/** Formats a duration in ms or, from one second, in seconds. */
export function formatWait(t: Translate, ms: number): string {
  return ms < 1000
    ? t('batches.ms', { ms: Math.round(ms) })
    : t('batches.seconds', { seconds: formatSeconds(ms) });
}

/** Returns true until a batch completes and its memory is freed. */
export function holdsMemory({ state }: ProducerBatchView): boolean {
  return state === 'open' || state === 'closed' || state === 'inFlight' || state === 'retrying';
}

/** Describes a send() that waits for memory or has timed out. Returns undefined if there is none. */
export function formatBlockedSend(
  t: Translate,
  { accumulator, blockedSend }: ProducerDiagramView,
  nowMs: number,
): string | undefined {
  if (blockedSend === null) return undefined;
  const ms = Math.max(0, accumulator.maxBlockMs - Math.max(0, nowMs - blockedSend.sinceMs));
  return blockedSend.hasFailed ? t('batches.exhausted') : t('batches.blocked', { ms });
}

const toDrawn = (record: AppendedRecordView) => ({ ...record, number: record.record });

const getLabels = cacheLabels(({ queues }: ProducerDiagramView) =>
  queues
    .flatMap(({ waiting, sent }) => [waiting, ...sent])
    .flatMap((batch) => batch?.records.map(toDrawn) ?? []),
);

/** Returns the name of a record in a batch, in at most `columns` monospace characters. */
export function formatAppendedRecord(
  record: AppendedRecordView,
  view: ProducerDiagramView,
  columns = Infinity,
): string {
  return getLabels(view).format(toDrawn(record), columns);
}

/** Compares the sticky partitioner's count with its limit or, at the first record after a choice, the count that caused the choice. */
export function describeStickyCount(
  t: Translate,
  { stickyRuns, topic, accumulator }: ProducerDiagramView,
): string {
  const [run, previous] = stickyRuns.toReversed();
  if (run === undefined) return '';
  const ended = run.bytes === run.lastBytes ? previous : undefined;
  const { partition, bytes, lastBytes } = ended ?? run;
  const { batchSize } = accumulator;
  const limit = 2 * batchSize;
  const count = t(`batches.sticky.${bytes >= limit ? 'limit' : ended ? 'complete' : 'below'}`, {
    partition: partitionName({ topic, partition }),
    earlierBytes: bytes - lastBytes,
    lastBytes,
    bytes,
    batchSize,
    limit,
  });
  if (ended === undefined) return count;
  const next = partitionName({ topic, partition: run.partition });
  return t('batches.sticky.picked', { count, next, isSame: String(run.partition === partition) });
}

/** Formats the offsets of an acknowledged batch, and otherwise its state and exception. */
export function formatBatchResult(
  t: Translate,
  { state, exception, baseOffset, recordCount }: ProducerBatchView,
): string {
  if (baseOffset !== null)
    return t('batches.offsets', {
      count: recordCount,
      offsets: formatOffsets(baseOffset, baseOffset + recordCount - 1),
    });
  return t(`batches.state.${state}`) + (exception === null ? '' : `: ${exception}`);
}

/** Compares a batch's size with its size before compression or, if it has not been compressed, with `batch.size`. */
export function compareSize(
  t: Translate,
  { sentBytes, filledBytes, uncompressedBytes }: ProducerBatchView,
  { batchSize, compressionType: codec = 'none' }: ProducerDiagramView['accumulator'],
): { readonly bytes: number; readonly baseBytes: number; readonly label: string } {
  const bytes = sentBytes ?? filledBytes;
  if (codec !== 'none' && sentBytes !== null && uncompressedBytes !== undefined) {
    const key = bytes > uncompressedBytes ? 'batches.enlarged' : 'batches.compressed';
    return { bytes, baseBytes: uncompressedBytes, label: t(key, { uncompressedBytes, bytes, codec }) };
  }
  const percent = Math.floor((bytes / Math.max(1, batchSize)) * 100) || '<1';
  const key =
    codec !== 'none' ? 'batches.estimated' : bytes > batchSize ? 'batches.oversized' : 'batches.fill';
  return { bytes, baseBytes: batchSize, label: t(key, { bytes, percent }) };
}
