<script lang="ts">
  /** One epoch: what raised it, and who still believes in it. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import type { Selected } from '../../state/selection.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import { producerRow, timeRow } from './fact-rows.ts';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';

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
  const isTop = $derived(transaction?.producerEpoch === selected.epoch);
  const isZombie = $derived(rung !== null && !isTop && rung.standing.length > 0);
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
    {#if isZombie}
      <p class="zombie">{text.t('inspector.differ')}</p>
    {/if}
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
  .zombie {
    color: var(--v-refused);
  }
</style>
