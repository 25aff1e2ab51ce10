<script lang="ts">
  /** An inspector section with an optional heading. */
  import type { Snippet } from 'svelte';

  interface Props {
    readonly title?: string;
    readonly isMono?: boolean;
    readonly children: Snippet;
  }

  const { title, isMono = false, children }: Props = $props();
</script>

<section>
  {#if title}
    <h3 class={{ mono: isMono }}>{title}</h3>
  {/if}
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 9px;
    padding: 12px;
    border-bottom: 1px solid var(--line);
  }
  section:last-child {
    border-bottom: 0;
  }
  h3 {
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-medium);
  }
</style>
