<script lang="ts">
  /** The current epoch or generation of one ID, its state, and the reasons for its latest changes. */

  import type { Snippet } from 'svelte';
  import type { SystemNode } from '#core/lab-api/views/system-views.ts';
  import Label from '../labels/Label.svelte';
  import type { Labels } from '../labels/labels.ts';

  interface Props {
    readonly title: string;
    readonly node?: SystemNode;
    /** The ID, and details such as its PID and broker. */
    readonly identity: readonly string[];
    /** The labels of the IDs that are shown with this one. */
    readonly labels?: Labels;
    /** The epoch or generation, with its label. Empty if none is recorded. */
    readonly counter: string;
    readonly changes?: readonly string[];
    /** Draws the counter at the size of text, for a card that is not the main one. */
    readonly isMinor?: boolean;
    /** The state, after the counter. */
    readonly children?: Snippet;
    readonly footer?: Snippet;
  }

  const {
    title,
    node,
    identity,
    labels,
    counter,
    changes = [],
    isMinor = false,
    children,
    footer,
  }: Props = $props();
</script>

<section class={{ minor: isMinor }} aria-label={node ? `${title}, ${identity[0]}` : title} data-node={node}>
  <p class="title">
    <b>{title}</b>
    <span class="mono truncate"
      ><Label text={identity.join(' · ')} shorten={labels?.within(identity[0] ?? '')} /></span
    >
  </p>
  <div class="state">
    {#if counter}
      <b>{counter}</b>
    {/if}
    {@render children?.()}
    {#if changes.length > 0}
      <ul>
        {#each changes as change}
          <li>{change}</li>
        {/each}
      </ul>
    {/if}
  </div>
  {@render footer?.()}
</section>

<style>
  section {
    min-width: 0;
    padding: var(--card-gap, 6px) 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
    overflow-wrap: anywhere;
  }
  .title,
  .state {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 14px;
  }
  .title {
    align-content: start;
    min-height: var(--card-row, 26px);
  }
  .state {
    min-height: var(--card-row, 34px);
  }
  span,
  ul {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  ul {
    margin-left: auto;
    color: var(--text-1);
  }
  .state > :global(button) {
    margin-block: var(--control-margin, 0);
  }
  .state > b {
    font-size: var(--epoch-size, 1.5rem);
    line-height: 1.15;
  }
  .minor :is(.title, .state) {
    --epoch-size: 1em;
    min-height: 0;
  }
  /* A list in the footer needs the height. */
  section:has(> :global(ul)) > :is(.title, .state) {
    min-height: 0;
  }
</style>
