<script lang="ts">
  /** A list of labelled values, with optional links and copy buttons. */

  import Check from '@lucide/svelte/icons/check';
  import Copy from '@lucide/svelte/icons/copy';
  import { useText } from '../i18n/use-text.svelte.ts';
  import { Copier } from './copier.svelte.ts';
  import type { KeyValueRow } from './key-value-row.ts';
  import TermText from './terms/TermText.svelte';

  interface Props {
    /** `false` entries are skipped, so that a row can be conditional. */
    readonly rows: readonly (KeyValueRow | false)[];
    readonly isDense?: boolean;
  }

  const { rows, isDense = false }: Props = $props();
  const text = useText();
  const copier = new Copier();
</script>

<dl class={{ dense: isDense }}>
  {#each rows.filter((row) => row !== false) as row}
    <dt><TermText text={row.label} /></dt>
    <dd class={{ mono: row.isMono }}>
      {#if row.value === null}
        <span class="faint">{row.reason ?? text.t('ui.notKnown')}</span>
      {:else if row.onOpen}
        <button type="button" class="link" onclick={row.onOpen}>{row.value}</button>
      {:else}
        <span>{row.value}</span>
        {#if row.isCopyable}
          {const value = $derived(row.value)}
          <button
            type="button"
            class="copy"
            aria-label="{text.t(copier.isCopied(row.label) ? 'ui.copied' : 'ui.copy')}: {row.label}"
            onclick={() => copier.copy(value, row.label)}
          >
            {#if copier.isCopied(row.label)}
              <Check size={12} strokeWidth={1.5} aria-hidden="true" />
            {:else}
              <Copy size={12} strokeWidth={1.5} aria-hidden="true" />
            {/if}
          </button>
        {/if}
      {/if}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(92px, max-content) minmax(96px, 1fr);
    gap: 5px 12px;
    font-size: var(--fs-base);
  }
  /* The percentages keep the columns inside a consumer's narrow card. */
  .dense {
    grid-template-columns: minmax(min(92px, 40%), max-content) minmax(min(96px, 50%), 1fr);
    gap: 2px 12px;
    font-size: var(--fs-dense);
  }
  dt {
    color: var(--text-3);
    overflow-wrap: anywhere;
  }
  dd {
    position: relative;
    min-width: 0;
    color: var(--text-1);
    overflow-wrap: anywhere;
  }
  .mono {
    font-family: var(--font-mono);
    font-size: var(--fs-dense);
    line-height: 1.55;
  }
  /* With the row gap, links in consecutive rows are 24 px apart (WCAG 2.5.8). */
  .link {
    min-height: 20px;
  }
  .copy {
    display: inline-grid;
    place-items: center;
    width: 24px;
    height: 20px;
    margin: -2px 0;
    padding: 0;
    border-radius: var(--r-1);
    color: var(--text-3);
    vertical-align: middle;
    opacity: 0;
  }
  dd:hover .copy,
  .copy:focus-visible {
    opacity: 1;
  }
  .copy:hover {
    color: var(--text-1);
  }
</style>
