<script lang="ts">
  /** The selected record, marker or rejected write, as far as its lane describes it. */

  import { joinFirst } from '#core/base/join-first.ts';
  import { findLsoBlocker } from '#core/base/lso-blocker.ts';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { formatContent, formatRecordPart, listNumberReadings } from '#core/format/record-content.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
  import { createMarkerCauseRow, createProducerRow } from '../app/inspector/common-rows.ts';
  import { formatErrorLabel } from '../drawings/error-labels.ts';
  import FencingNote from '../drawings/FencingNote.svelte';
  import type { LaneTarget } from '../drawings/lane/lane-scene.ts';
  import { isTombstone } from '../drawings/record-facts.ts';
  import { determineVisibility } from '../drawings/record-visibility.ts';
  import { explainRemoval } from '../i18n/format-record.ts';
  import { formatDateTime } from '../i18n/format-units.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import Chip from '../ui/Chip.svelte';
  import { createMonoRow, type KeyValueRow } from '../ui/key-value-row.ts';

  const { lane, target }: { readonly lane: LaneView; readonly target: LaneTarget } = $props();
  const text = useText();
  const { t } = text;
  const partition = $derived(partitionName(lane));
  const rows = $derived(
    target.kind === 'batch' ? describeBatch(target.batch, target.offset) : describeWrite(target.write),
  );

  function describeWriter({ processId, producerId, producerEpoch }: BatchView | RejectedWriteView) {
    return [
      processId !== null && createMonoRow(t('inspector.from'), toProcessLabel(processId)),
      producerId >= 0 && createProducerRow(producerId, producerEpoch, text),
    ];
  }

  function describeBatch(batch: BatchView, offset: number): readonly (KeyValueRow | false)[] {
    const record = batch.marker ? undefined : batch.records.find((each) => each.offset === offset);
    const readings = listNumberReadings(/^0x(\w+)$/.exec(formatContent(record?.value ?? null))?.[1] ?? '');
    const contents = record && [
      createMonoRow(t('page.key'), formatRecordPart(record, 'key')),
      createMonoRow(
        t('page.value'),
        isTombstone(record) ? `null (${t('lane.tombstone')})` : formatRecordPart(record, 'value'),
      ),
      (record.key ?? record.value) === null && { label: '?', value: t('page.noContents') },
      readings.length > 0 && createMonoRow(t('inspector.content.readings'), readings.join(', ')),
      ...record.headers.map(([name, value]) =>
        createMonoRow(t('inspector.content.header', { name }), formatContent(value)),
      ),
      record.omittedHeaders !== undefined && {
        label: t('inspector.content.header', { name: '…' }),
        value: t('word.omitted', { count: record.omittedHeaders, side: 'more' }),
      },
      record.timestampMs >= 0 && createMonoRow(t('inspector.time'), formatDateTime(record.timestampMs)),
      record.sequence >= 0 && createMonoRow(t('inspector.sequence'), record.sequence),
    ];
    return [
      ...(contents ?? []),
      batch.marker !== null && createMarkerCauseRow(batch.marker.cause, text),
      // A marker is sent by the coordinator.
      ...describeWriter(batch.marker ? { ...batch, processId: null } : batch),
      batch.transactionalId !== null && createMonoRow('transactional.id', batch.transactionalId),
    ];
  }

  function describeWrite(write: RejectedWriteView): readonly (KeyValueRow | false)[] {
    return [
      createMonoRow(t('page.error'), formatErrorLabel(write.errorCode)),
      ...describeWriter(write),
      write.currentEpoch !== null &&
        createMonoRow(t('page.currentEpoch', { checker: write.checker }), write.currentEpoch),
      write.keys.length > 0 &&
        createMonoRow(
          t('page.key'),
          joinFirst(write.keys.map(formatContent), Infinity, write.recordCount ?? 0),
        ),
    ];
  }

  function explainBatch(batch: BatchView, offset: number): string {
    const record = batch.records.find((each) => each.offset === offset);
    const removal = explainRemoval(batch, record, text);
    if (removal && batch.verdict === 'gap') return removal;
    const { logStartOffset: start, lastStableOffset: lso, highWatermark: hw } = lane;
    const open = findLsoBlocker(lane);
    const holder = open ? t('lane.writer', { pid: open.producerId }) : t('ui.notKnown');
    const status = t(`inspector.why.${batch.isAbortUnindexed ? 'aborted-unindexed' : batch.verdict}`, {
      marker: batch.markerOffset ?? 'unknown',
      pid: batch.producerId,
    });
    const visibility = determineVisibility(batch, offset, lane);
    return `${status} ${t(`inspector.visibility.${visibility}`, { offset, holder, start, lso, hw })} ${removal}`;
  }
</script>

{#if target.kind === 'batch'}
  <h3>{t('page.record', { partition, offset: target.offset })} <Chip glyph={target.batch.verdict} /></h3>
  <p>{explainBatch(target.batch, target.offset)}</p>
{:else}
  <h3>{t('page.rejectedWrite', { partition })}</h3>
  <div class="cause"><FencingNote fencing={target.write.fencing} /></div>
  <p>{t(target.write.isInjected ? 'rejection.injected' : 'inspector.why.rejected')}</p>
{/if}
<dl>
  {#each rows.filter((row) => row !== false) as { label, value, isMono }}
    <div>
      <dt>{label}</dt>
      <dd class={{ mono: isMono }}>{value}</dd>
    </div>
  {/each}
</dl>

<style>
  h3,
  p,
  dt,
  dd {
    display: inline;
  }
  h3 {
    margin-right: 8px;
    font-size: inherit;
  }
  .cause {
    display: inline-block;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    font-size: var(--fs-base);
  }
  dt {
    margin-right: 3px;
    color: var(--text-3);
  }
</style>
