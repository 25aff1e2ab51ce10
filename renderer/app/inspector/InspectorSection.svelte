<script lang="ts">
  /** An inspector section with an optional heading. */
  import type { Snippet } from 'svelte';

  interface Props {
    readonly title?: string;
    /** Buttons beside the heading. */
    readonly tools?: Snippet;
    readonly children: Snippet;
  }

  const { title, tools, children }: Props = $props();
</script>

<section>
  {#if title}
    <div class="heading">
      <h3>{title}</h3>
      {@render tools?.()}
    </div>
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
  .heading {
    display: flex;
    align-items: center;
  }
  h3 {
    flex: 1;
    min-width: 0;
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-medium);
  }
</style>
