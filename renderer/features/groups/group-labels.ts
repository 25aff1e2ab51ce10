import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupPartitionView } from '#core/lab-api/views/group-views.ts';
import { formatCount } from '../../i18n/format.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';

/** Formats the sum of the known lags, and how many partitions it covers unless it covers all. */
export function formatTotalLag(partitions: readonly GroupPartitionView[], t: Translate): string {
  const lags = partitions.flatMap(({ lag }) => (lag === null || lag < 0 ? [] : lag));
  if (lags.length === 0) return t('ui.notKnown');
  const lag = lags.reduce((sum, each) => sum + each);
  if (lags.length === partitions.length) return formatCount(lag);
  return t('groups.partialLag', { lag, known: lags.length, count: partitions.length });
}

/** Formats a member's partitions; null means unknown. */
export function formatAssignment(partitions: readonly TopicPartition[] | null, t: Translate): string {
  if (partitions === null) return t('ui.notKnown');
  return partitions.map(partitionName).join(', ') || t('word.none');
}
