<script lang="ts">
  /** Shows content that depends on a value, which may still be loading, out of date or unknown. */
  import CircleHelp from '@lucide/svelte/icons/circle-question-mark';
  import type { Snippet } from 'svelte';
  import type { Known } from '#core/base/known.ts';
  import { formatDateTime } from '../i18n/format-units.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import EmptyState from './EmptyState.svelte';

  interface Props {
    /** Null while the value loads. Undefined if the content depends on no value. */
    readonly known: Known<unknown> | null | undefined;
    readonly children?: Snippet;
  }

  const { known, children }: Props = $props();
  const { t } = useText();
</script>

{#if known === null}
  <div class="loading" role="status" aria-label={t('ui.loading')}>
    {#each [72, 54, 63, 40] as width (width)}
      <i style:width="{width}%"></i>
    {/each}
  </div>
{:else if known?.is === 'unknown'}
  <EmptyState icon={CircleHelp} title={t('known.unknown')} text={t(`known.${known.why}`)} />
{:else}
  {#if known?.is === 'stale'}
    <p>{t('known.stale', { time: formatDateTime(known.asOfMs) })}</p>
  {/if}
  {@render children?.()}
{/if}

<style>
  .loading {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 16px;
  }
  i {
    height: 10px;
    border-radius: 3px;
    background: var(--bg-4);
  }
  p {
    padding: 4px var(--pad-panel);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
