<script lang="ts">
  /** The sign between a producer and its coordinator: = or ≠ for their epochs, or nothing if there is none to compare. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { classifyEpoch } from '../../../drawings/system/client-labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  const { process }: { readonly process: ProcessView | undefined } = $props();
  const { t } = useText();
  const comparison = $derived(process ? classifyEpoch(process) : 'unknown');
</script>

<div class={comparison}>
  {#if comparison !== 'unknown'}
    <svg viewBox="0 0 20 20" role="img" aria-label={t(`process.epoch.${comparison}`)}>
      <path d="M3 7h14M3 13h14{comparison === 'stale' ? 'M14 1L6 19' : ''}" />
    </svg>
  {/if}
</div>

<style>
  div {
    display: grid;
    place-items: center;
    color: var(--status-committed);
  }
  .stale {
    color: var(--status-rejected);
  }
  svg {
    width: min(28px, 80%);
    stroke: currentColor;
    stroke-width: 2.4;
  }
</style>
