<script lang="ts">
  /** The transaction of the selected batch or marker: its records by segment, its index entry and its coordinator's records. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { segmentFileName } from '#core/format/file-names.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import type { BatchTransactionView, SegmentRecords } from '#core/inspect/views/transaction-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { shortenFileName } from '../../../drawings/segments/segment-labels.ts';
  import { formatOffsets } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  interface Props {
    readonly partition: TopicPartition;
    readonly batch: BatchView;
  }

  const { partition, batch }: Props = $props();
  const labWindow = useLabWindow();
  const { inspected, transactions, logs, source } = labWindow;
  const { t } = useText();

  /** The number of segments listed at first, and added on each request. */
  const LISTED_SEGMENTS = { first: 3, more: 50 };
  const transaction = $derived(inspected.transaction.value);
  const segments = $derived(transaction?.segments ?? []);
  const count = $derived(segments.reduce((sum, { recordCount }) => sum + recordCount, 0));
  let listedCount = $state(LISTED_SEGMENTS.first);

  function createSegmentRow({ segment, firstOffset, lastOffset, recordCount }: SegmentRecords): KeyValueRow {
    return {
      label: segment < 0 ? t('batchTransaction.records') : shortenFileName(segmentFileName(segment, 'log')),
      value: t('batchTransaction.range', {
        count: recordCount,
        offsets: formatOffsets(firstOffset, lastOffset),
      }),
      onOpen: () => void labWindow.openOffset(partition, firstOffset),
    };
  }

  function createIndexRow({ indexEntry, status, completeness }: BatchTransactionView): KeyValueRow {
    const label = '.txnindex';
    if (indexEntry === 'unavailable') {
      const why = !source.hasFiles ? 'remote' : source.ref.at === undefined ? 'unreadable' : 'past';
      return { label, value: null, reason: t(`batchTransaction.index.${why}`) };
    }
    if (indexEntry === 'none') {
      const isEmpty = count === 0 && completeness === 'complete';
      const why = status === 'committed' ? status : isEmpty ? 'empty' : 'none';
      return { label, value: t(`batchTransaction.index.${why}`) };
    }
    const { segment, position, firstOffset, lastOffset, lastStableOffset } = indexEntry;
    return {
      label,
      value: t('batchTransaction.index', {
        offsets: formatOffsets(firstOffset, lastOffset),
        lso: lastStableOffset,
      }),
      onOpen: () =>
        void labWindow.attempt(async () => {
          await labWindow.openBatch(partition, lastOffset);
          await logs.showBytes({
            kind: 'file',
            segment,
            name: segmentFileName(segment, 'txnindex'),
            position,
          });
        }),
    };
  }

  function createCoordinatorRow({ coordinator: { match, records } }: BatchTransactionView): KeyValueRow {
    return {
      label: t('batchTransaction.coordinator'),
      value: [...new Set(records.flatMap(({ value }) => value?.state ?? []))].join(' → ') || null,
      reason: t(`transactions.match.${match}`),
      onOpen: () => void labWindow.openBatchTransaction(),
    };
  }
</script>

<InspectorSection title={t('inspector.transactionHeading')}>
  <KnownContent known={inspected.transaction.known}>
    {#if transaction === null}
      <p class="prose">{t('inspector.gone.body')}</p>
    {:else}
      {const { completeness, marker, status } = $derived(transaction)}
      {const id = $derived(batch.transactionalId)}
      {#if count === 0 || completeness !== 'complete'}
        <p class="prose">
          <TermText
            text={t(`batchTransaction.${completeness === 'complete' ? 'empty' : completeness}`, {
              count,
              status: String(status),
            })}
          />
        </p>
      {/if}
      <KeyValueList
        rows={[
          id !== null &&
            createMonoRow('transactional.id', id, {
              onOpen: transactions.find(id) ? () => labWindow.openTransaction(id) : undefined,
            }),
          segments.length > 1 && {
            label: t('batchTransaction.records'),
            value: t('batchTransaction.total', { count, segments: segments.length }),
          },
          ...segments.slice(0, listedCount).map(createSegmentRow),
          segments.length > listedCount && {
            label: '…',
            value: t('word.omitted', { count: segments.length - listedCount, side: 'more' }),
            onOpen: () => (listedCount += LISTED_SEGMENTS.more),
          },
          marker?.offset !== batch.baseOffset && {
            label: t('batchTransaction.marker'),
            value: marker && t('batchTransaction.offset', { offset: marker.offset }),
            reason: batch.verdict === 'open' ? t('inspector.noMarker') : undefined,
            onOpen: () => marker && void labWindow.openBatch(partition, marker.offset),
          },
          (status === 'aborted' || batch.marker !== null) && createIndexRow(transaction),
          createCoordinatorRow(transaction),
        ]}
      />
    {/if}
  </KnownContent>
</InspectorSection>
