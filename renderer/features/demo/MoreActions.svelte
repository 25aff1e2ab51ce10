<script lang="ts">
  /** The demo's actions that are not part of its script. */
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import type { Snippet } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Popover from '../../ui/overlays/Popover.svelte';
  import ProcessActions from '../processes/process/ProcessActions.svelte';
  import TimeoutCountdown from '../transactions/TimeoutCountdown.svelte';

  interface Props {
    readonly size?: 'normal' | 'small';
    /** Further buttons, shown last. */
    readonly children?: Snippet;
  }

  const { size = 'normal', children }: Props = $props();
  const labWindow = useLabWindow();
  const { demo, labStore, ticker } = labWindow;
  const { t } = useText();
  let isOpen = $state(false);
  const producers = $derived(
    Object.values(demo.view?.processIds ?? {}).flatMap((id) => labStore.findProcess(id ?? '') ?? []),
  );
  const openTransaction = $derived(producers.find((process) => process.openTransaction)?.openTransaction);
</script>

<Popover label={t('demo.more')} bind:isOpen>
  {#snippet trigger(props)}
    <Button {...props} kind="quiet" {size} icon={Ellipsis}>{t('demo.more')}</Button>
  {/snippet}
  <!-- biome-ignore lint/a11y/noStaticElementInteractions: the panel covers the log, so a click on any of its buttons closes it -->
  <div class="actions" role="presentation" onclick={() => (isOpen = false)}>
    {#each producers as process (process.id)}
      {const name = $derived(t('figure.producerName', { id: toProcessLabel(process.id) }))}
      <section class="button-row" aria-label={name}>
        <b class="space">{name}</b>
        <ProcessActions {process} />
      </section>
    {/each}
    {#if openTransaction}
      <TimeoutCountdown
        transaction={openTransaction}
        nowMs={ticker.nowMs}
        onSkip={() => void labWindow.attempt(() => labStore.skipToTimeout(demo.transactionalId))}
      />
    {/if}
    {@render children?.()}
  </div>
</Popover>

<style>
  .actions {
    display: grid;
    gap: 8px;
  }
  section {
    align-items: center;
  }
</style>
