<script lang="ts">
  /** Shown while the lab is starting or if it cannot be reached. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { session } = useLabWindow();
  const text = useText();
  const SLOW_START_MS = 5000;
  let isSlow = $state(false);
  const isStarting = $derived(session.lab?.broker.state === 'starting');

  $effect(() => {
    const timer = setTimeout(() => {
      isSlow = true;
    }, SLOW_START_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class="start">
  {#if session.connectionState === 'noKey'}
    <ErrorBlock title={text.t('connection.noKey.title')} text={text.t('connection.noKey')} />
  {:else if session.connectionState === 'rejected'}
    <ErrorBlock title={text.t('connection.rejected.title')} text={text.t('connection.rejected')} />
  {:else}
    <Progress label={text.t(isStarting ? 'start.broker' : 'connection.connecting')} value={null} />
    {#if isSlow && isStarting}
      <p>{text.t('start.long')}</p>
    {/if}
  {/if}
</div>

<style>
  .start {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 12px;
    color: var(--text-2);
  }
</style>
