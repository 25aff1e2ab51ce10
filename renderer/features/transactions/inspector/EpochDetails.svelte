<script lang="ts">
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { createProducerRow, createTimeRow } from '../../../app/inspector/common-rows.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { SelectedItem } from '../../../app/selection/selection-store.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  /** One epoch: its cause and the processes that last used it. */
  import ProcessStatus from '../../lab/inspector/ProcessStatus.svelte';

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
  <MissingDetails title={text.t('inspector.epoch', { epoch: selected.epoch })} />
{:else}
  <InspectorHeader
    glyph={entry.cause === 'fence' || entry.cause === 'timeout' ? 'fenced' : 'holds'}
    title={text.t('inspector.epoch', { epoch: entry.epoch })}
  />
  <InspectorSection>
    <p>
      {text.t(`inspector.epoch.${entry.cause}`, {
        process: toProcessLabel(entry.process) ?? text.t('epochHistory.unknownClient'),
      })}
    </p>
    {#each holders as process (process.id)}
      <ProcessStatus {process} transactions={transactions.list.value} />
    {/each}
  </InspectorSection>
  <InspectorSection>
    <KeyValueList
      rows={[
        {
          key: 'id',
          label: 'transactional.id',
          value: selected.transactionalId,
          isMono: true,
          onOpen: () => selection.select({ kind: 'transaction', transactionalId: selected.transactionalId }),
        },
        createProducerRow(entry.producerId, entry.epoch, text),
        createTimeRow(entry.atMs, labWindow.runStartMs, text),
        {
          key: 'holders',
          label: text.t('inspector.epoch.heldBy'),
          value: entry.holders.map(toProcessLabel).join(', ') || text.t('word.none'),
          isMono: true,
        },
      ]}
    />
  </InspectorSection>
{/if}

<style>
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
</style>
