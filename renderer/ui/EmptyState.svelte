<script lang="ts">
  /** A placeholder for empty content, with an optional explanation and action. */
  import type { Snippet } from 'svelte';
  import Button from './controls/Button.svelte';
  import type { Icon } from './icon.ts';

  interface Props {
    readonly title: string;
    readonly text?: string | undefined;
    /** Monospaced text, such as a filter that matched nothing. */
    readonly code?: string | undefined;
    /** Defaults to an outline of the logo. */
    readonly icon?: Icon | undefined;
    readonly action?:
      | { readonly label: string; readonly icon?: Icon; readonly onSelect: () => void }
      | undefined;
    /** Controls, if one action is not enough. */
    readonly children?: Snippet;
  }

  const { title, text, code, icon: IconComponent, action, children }: Props = $props();
</script>

<div class="empty">
  {#if IconComponent}
    <IconComponent size={24} strokeWidth={1.5} aria-hidden="true" />
  {:else}
    <svg width="76" height="40" viewBox="0 0 76 40" aria-hidden="true">
      <path class="rail" d="M0 14h76M0 22h76" />
      {#each [10, 38, 66] as x (x)}
        <path class="marker" d="M{x - 6} 38V9l6-7 6 7v29z" />
      {/each}
    </svg>
  {/if}
  <b>{title}</b>
  {#if text}
    <p>{text}</p>
  {/if}
  {#if code}
    <p class="mono">{code}</p>
  {/if}
  {#if action}
    <Button icon={action.icon} onclick={action.onSelect}>{action.label}</Button>
  {/if}
  {@render children?.()}
</div>

<style>
  .empty {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 7px;
    padding: 16px 20px;
    color: var(--text-3);
    text-align: center;
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  p {
    max-width: 44ch;
    color: var(--text-2);
    text-wrap: pretty;
  }
  .rail {
    fill: none;
    stroke: var(--line-strong);
    stroke-width: 2;
    stroke-dasharray: 3 5;
  }
  .marker {
    fill: var(--bg-2);
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }
</style>
