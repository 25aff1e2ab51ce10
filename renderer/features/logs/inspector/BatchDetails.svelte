<script lang="ts">
  /** Inspector panel for a batch or marker: its status, file position, transaction and records. */

  import Binary from '@lucide/svelte/icons/binary';
  import Merge from '@lucide/svelte/icons/merge';
  import Play from '@lucide/svelte/icons/play';
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { segmentFileName } from '#core/format/file-names.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { createMarkerCauseRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { SelectedItem } from '../../../app/selection/selection-store.svelte.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { COLUMNS, Labels } from '../../../drawings/labels/labels.ts';
  import { isTombstone } from '../../../drawings/record-facts.ts';
  import { explainRemoval, formatRecordPart, formatTimestamp } from '../../../i18n/format-record.ts';
  import { formatBytes, formatOffsets } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import OpenTransactionTimer from '../../transactions/inspector/OpenTransactionTimer.svelte';
  import { formatPartitionLabel } from '../partition-labels.ts';
  import BatchTransaction from './BatchTransaction.svelte';
  import RecordContents from './RecordContents.svelte';
  import RecordStatus from './RecordStatus.svelte';
  import TombstoneDetails from './TombstoneDetails.svelte';

  interface Props {
    readonly selected: Extract<SelectedItem, { kind: 'batch' }>;
  }

  const { selected }: Props = $props();
  const labWindow = useLabWindow();
  const { inspected, transactions, labStore } = labWindow;
  const text = useText();

  const { draft } = labWindow.snapshots;
  const pin = $derived({ topic: selected.topic, partition: selected.partition, offset: selected.offset });
  const note = $derived(draft.findNote(pin));
  const batch = $derived(inspected.batch?.batch ?? null);
  const partition = $derived(formatPartitionLabel(selected));
  const transaction = $derived(
    batch?.transactionalId != null ? transactions.find(batch.transactionalId) : null,
  );
  const isOpen = $derived(batch?.verdict === 'open');
  const producerProcess = $derived(batch?.processId == null ? null : labStore.findProcess(batch.processId));
  /** Maximum number of records listed around the selected one. */
  const LISTED_RECORDS_MAX = 60;
  const listedRecords = $derived.by(() => {
    const records = batch?.records ?? [];
    const selectedIndex = records.findIndex(({ offset }) => offset === selected.offset);
    const from = Math.max(
      0,
      Math.min(selectedIndex - LISTED_RECORDS_MAX / 2, records.length - LISTED_RECORDS_MAX),
    );
    return records.slice(from, from + LISTED_RECORDS_MAX);
  });
  const KEY_COLUMNS_MAX = 12;
  const comparePart = (part: 'key' | 'value') =>
    new Labels(
      listedRecords.map((record) => formatRecordPart(record, part, text)),
      'content',
    );
  const keyLabels = $derived(comparePart('key'));
  const valueLabels = $derived(comparePart('value'));
  const selectedRecord = $derived.by(() => {
    if (batch === null || batch.marker !== null) return undefined;
    // The base offset stands for the batch, whose first record may be compacted away. A large batch's slice may still be loading.
    const isWholeBatch = batch.slice === undefined && selected.offset === batch.baseOffset;
    return isWholeBatch ? batch.records[0] : batch.records.find(({ offset }) => offset === selected.offset);
  });
  const removal = $derived(batch && explainRemoval(batch, selectedRecord, text));
  const sequences = $derived.by(() => {
    if (batch === null || batch.baseSequence < 0) return '-1';
    // Derive the last sequence from the offset range, not the record count, because compaction removes records but
    // keeps the sequence range.
    const last = batch.baseSequence + batch.lastOffset - batch.baseOffset;
    return last > batch.baseSequence ? `${batch.baseSequence}..${last}` : String(batch.baseSequence);
  });
</script>

{#if batch === null}
  {#if inspected.isMissing}
    <MissingDetails title="{partition} @{selected.baseOffset}" />
  {/if}
{:else if batch.removedBy && batch.verdict === 'gap'}
  <InspectorHeader
    glyph="gap"
    title={partition}
    shorten={labWindow.logs.topicLabels.fitPartition}
    end="@{formatOffsets(batch.baseOffset, batch.lastOffset)}"
    isMono
  />
  <InspectorSection><p class="prose">{removal}</p></InspectorSection>
{:else}
  <InspectorHeader
    glyph={batch.verdict}
    title={partition}
    shorten={labWindow.logs.topicLabels.fitPartition}
    end="@{formatOffsets(batch.baseOffset, batch.lastOffset)}"
    isMono
  />
  <InspectorSection>
    <div><Chip glyph={batch.verdict} /></div>
    <p class="prose">
      <RecordStatus source={selected} {batch} offset={selected.offset} />
    </p>
    {#if removal}
      <p class="prose">{removal}</p>
    {/if}
    <div class="button-row">
      <Button
        size="small"
        icon={Binary}
        keyHint={labWindow.isHexKeyFree ? 'B' : undefined}
        onclick={() => void labWindow.openBytes(selected)}
      >
        {text.t('inspector.openBytes')}
      </Button>
      {#if transaction}
        <Button size="small" icon={Merge} keyHint="X" onclick={() => void labWindow.openBatchTransaction()}>
          {text.t('inspector.openTransaction')}
        </Button>
      {/if}
      <Button
        size="small"
        icon={StickyNote}
        disabled={!draft.canAddNote && note === undefined}
        onclick={() => (draft.editedPin = pin)}
      >
        {text.t(note === undefined ? 'notes.add' : 'notes.edit')}
      </Button>
      {#if producerProcess?.availableCommands.includes('resume')}
        <Button
          size="small"
          icon={Play}
          onclick={() => void labWindow.runProcessAction(producerProcess.id, 'resume')}
        >
          {text.t('inspector.resume', { process: toProcessLabel(producerProcess.id) })}
        </Button>
      {/if}
    </div>
  </InspectorSection>
  {#if selectedRecord && isTombstone(selectedRecord)}
    {#key `${partition} ${selectedRecord.offset}`}
      <TombstoneDetails partition={selected} {batch} offset={selectedRecord.offset} />
    {/key}
  {/if}
  {#if note}
    <InspectorSection title={text.t('notes.title')}><p class="prose note">{note}</p></InspectorSection>
  {/if}
  {#if isOpen && transaction?.state === 'Ongoing'}
    <InspectorSection><OpenTransactionTimer {transaction} /></InspectorSection>
  {/if}
  {#if batch.isTransactional && batch.marker !== null}
    <BatchTransaction partition={selected} {batch} />
  {/if}
  {#if selectedRecord && !selectedRecord.removedBy}
    <RecordContents partition={selected} {batch} offset={selectedRecord.offset} />
  {/if}
  <InspectorSection title={text.t(batch.marker ? 'inspector.marker' : 'inspector.batch')}>
    <KeyValueList
      rows={[
        ...(batch.marker
          ? [
              createMonoRow(text.t('inspector.time'), formatTimestamp(batch.maxTimestampMs, text)),
              createMarkerCauseRow(
                batch.marker.cause,
                text,
                labWindow.transactions.findFencing(batch.producerId, batch.producerEpoch),
              ),
              createMonoRow(text.t('inspector.coordinatorEpoch'), batch.marker.coordinatorEpoch),
            ]
          : []),
        createMonoRow(
          text.t('inspector.producer'),
          batch.producerId < 0
            ? '-1'
            : text.t('inspector.pidEpoch', { pid: batch.producerId, epoch: batch.producerEpoch }),
        ),
        batch.marker === null && createMonoRow(text.t('inspector.sequence'), sequences),
        batch.segment >= 0 && createMonoRow(text.t('inspector.file'), segmentFileName(batch.segment, 'log')),
        batch.position >= 0 &&
          createMonoRow(
            text.t('inspector.bytes'),
            text.t('inspector.byteRange', { range: `${batch.position}..${batch.position + batch.size - 1}` }),
          ),
        createMonoRow(text.t('inspector.size'), formatBytes(batch.size)),
        batch.marker === null && createMonoRow(text.t('inspector.codec'), batch.codec),
      ]}
    />
  </InspectorSection>
  {#if batch.isTransactional && batch.marker === null}
    <BatchTransaction partition={selected} {batch} />
  {/if}
  {#if (batch.records.length > 1 || batch.removedBy) && batch.marker === null}
    <InspectorSection title={text.t('inspector.records')}>
      <ol class="records mono">
        <!-- Unkeyed, so that selecting another batch reuses the DOM nodes. -->
        {#each listedRecords as record}
          <li class={{ current: record.offset === selected.offset }}>
            <span class="faint">{record.offset}</span>
            <span>{keyLabels.fit(formatRecordPart(record, 'key', text), KEY_COLUMNS_MAX, COLUMNS)}</span>
            <span class="value"
              ><Label text={formatRecordPart(record, 'value', text)} shorten={valueLabels.fit} /></span
            >
          </li>
        {/each}
      </ol>
      <Omitted count={batch.recordCount - listedRecords.length} />
    </InspectorSection>
  {/if}
  {#if isOpen && !transaction?.state.startsWith('Prepare')}
    <InspectorSection><p class="prose">{text.t('inspector.abortHint')}</p></InspectorSection>
  {/if}
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: max-content max-content minmax(0, 1fr);
    gap: 10px;
    padding: 0 4px;
    font-size: var(--fs-dense);
    line-height: 1.75;
    /* Skip rendering the rows that are off screen. */
    content-visibility: auto;
    contain-intrinsic-block-size: auto 21px;
  }
  .note {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .current {
    background: var(--accent-tint);
  }
  .value {
    color: var(--text-2);
  }
</style>
