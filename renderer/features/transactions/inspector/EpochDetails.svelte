<script lang="ts">
  /** One epoch: its cause and the processes that last used it. */

  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { createProducerRow, createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { SelectedItem } from '../../../app/selection/selection-store.svelte.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import ProcessStatus from '../../processes/inspector/ProcessStatus.svelte';

  interface Props {
    readonly selected: Extract<SelectedItem, { kind: 'epochEntry' }>;
  }

  const { selected }: Props = $props();
  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const transaction = $derived(transactions.find(selected.transactionalId));
  const entry = $derived(
    transaction?.epochHistory.find(
      (candidate) => candidate.epoch === selected.epoch && candidate.producerId === selected.producerId,
    ) ?? null,
  );
  const holders = $derived(entry?.holders.flatMap((id) => labWindow.labStore.findProcess(id) ?? []) ?? []);
</script>

{#if entry === null}
  <MissingDetails
    known={transactions.list.known}
    title={text.t('inspector.epoch', { epoch: selected.epoch })}
  />
{:else}
  <InspectorHeader
    glyph={entry.cause === 'fence' || entry.cause === 'timeout' ? 'fenced' : 'holds'}
    title={text.t('inspector.epoch', { epoch: entry.epoch })}
  />
  <InspectorSection>
    <FencingNote fencing={entry.fencing} />
    <p class="prose">
      <TermText
        text={text.t(`inspector.epoch.${entry.cause}`, {
          process: toProcessLabel(entry.processId) ?? text.t('epochHistory.unknownClient'),
        })}
      />
    </p>
    {#each holders as process}
      <ProcessStatus {process} />
    {/each}
  </InspectorSection>
  <InspectorSection>
    <KeyValueList
      rows={[
        createMonoRow('transactional.id', selected.transactionalId, {
          onOpen: () => selection.select({ kind: 'transaction', transactionalId: selected.transactionalId }),
        }),
        createProducerRow(entry.producerId, entry.epoch, text),
        createTimeRow(entry.atMs, labWindow.timestampOriginMs, text),
        createMonoRow(
          text.t('inspector.epoch.heldBy'),
          entry.holders.map(toProcessLabel).join(', ') || text.t('word.none'),
        ),
      ]}
    />
  </InspectorSection>
{/if}
