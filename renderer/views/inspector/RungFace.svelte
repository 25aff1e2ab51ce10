<script lang="ts">
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import type { Selected } from '../../state/selection.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import { producerRow, timeRow } from './fact-rows.ts';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';
  /** One epoch: its cause and the processes that last used it. */
  import ProcessStatus from './ProcessStatus.svelte';

  interface Props {
    readonly selected: Extract<Selected, { kind: 'rung' }>;
  }

  const { selected }: Props = $props();
  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const transaction = $derived(transactions.find(selected.transactionalId));
  const rung = $derived(
    transaction?.ladder.find(
      (one) => one.epoch === selected.epoch && one.producerId === selected.producerId,
    ) ?? null,
  );
  const holders = $derived(rung?.standing.flatMap((id) => labWindow.theatre.find(id) ?? []) ?? []);
</script>

{#if rung === null}
  <GoneFace title={text.t('inspector.rung', { epoch: selected.epoch })} />
{:else}
  <InspectorHead
    glyph={rung.cause === 'fence' || rung.cause === 'timeout' ? 'fenced' : 'holds'}
    title={text.t('inspector.rung', { epoch: rung.epoch })}
  />
  <InspectorSection>
    <p>
      {text.t(`inspector.rung.${rung.cause}`, {
        process: toProcessLabel(rung.process) ?? text.t('ladder.someone'),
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
        producerRow(rung.producerId, rung.epoch, text),
        timeRow(rung.atMs, labWindow.runStartMs, text),
        {
          key: 'standing',
          label: text.t('inspector.rung.standing'),
          value: rung.standing.map(toProcessLabel).join(', ') || text.t('word.none'),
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
