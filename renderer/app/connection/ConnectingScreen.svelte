<script lang="ts">
  /** Shown while the lab is starting or if it cannot be reached. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { session } = useLabWindow();
  const text = useText();
</script>

<div class="connecting">
  {#if session.connectionState === 'noKey'}
    <ErrorBlock title={text.t('connection.noKey.title')} text={text.t('connection.noKey')} />
  {:else if session.connectionState === 'rejected'}
    <ErrorBlock title={text.t('connection.rejected.title')} text={text.t('connection.rejected')} />
  {:else}
    <Progress label={text.t('connection.connecting')} value={null} />
  {/if}
</div>

<style>
  .connecting {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 12px;
    color: var(--text-2);
  }
</style>
