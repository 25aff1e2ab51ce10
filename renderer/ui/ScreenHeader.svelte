<script lang="ts">
  /** A screen's title, subtitle and toolbar. */
  import type { Snippet } from 'svelte';
  import Label from '../drawings/labels/Label.svelte';
  import type { FitLabel } from '../drawings/labels/labels.ts';

  interface Props {
    readonly title: string;
    /** Truncated if it does not fit. */
    readonly subtitle?: string | undefined;
    /** Makes the subtitle a name, which is monospaced and shortened by this function. */
    readonly shorten?: FitLabel;
    /** Tooltip of the subtitle. */
    readonly hint?: string | undefined;
    /** Toolbar content, aligned right. */
    readonly children?: Snippet | undefined;
  }

  const { title, subtitle, shorten, hint, children }: Props = $props();
</script>

<div class="head">
  <h1>{title}</h1>
  {#if subtitle && shorten}
    <p class="mono" title={hint}><Label text={subtitle} {shorten} /></p>
  {:else if subtitle}
    <p title={hint}>{subtitle}</p>
  {/if}
  <span class="space"></span>
  {@render children?.()}
</div>

<style>
  .head {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    min-height: 32px;
  }
  h1 {
    font-size: var(--fs-title);
    font-weight: var(--fw-strong);
    letter-spacing: -0.01em;
    white-space: nowrap;
  }
  p {
    min-width: 0;
    overflow: hidden;
    color: var(--text-2);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 1099px) {
    .head {
      flex-wrap: wrap;
      gap: 4px 8px;
    }
  }
</style>
