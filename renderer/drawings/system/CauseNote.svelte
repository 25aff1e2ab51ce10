<script lang="ts">
  /** The state from which a node decided, and the result, in the picture of a step. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { SystemNode, SystemView } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { describeCauses } from './cause-labels.ts';

  interface Props {
    readonly view: SystemView;
    readonly node: SystemNode;
    /** The log above the note. */
    readonly lane?: LaneView;
  }

  const { view, node, lane }: Props = $props();
  const { t } = useText();
  const lines = $derived(describeCauses(view, node, t, lane));
</script>

{#if lines.length > 0}
  <div class={{ ruled: lane, sender: node.startsWith('client:') }}>
    {#each lines as [style, text]}
      <p class={style}>{text}</p>
    {/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-column: 1 / -1;
    gap: 2px;
    /* A sentence wraps instead of widening its card. */
    contain: inline-size;
  }
  /* Leaves room for the arrows of a batch's first attempt and of its retry, which both start at this card. */
  .sender {
    align-content: start;
    min-height: 76px;
  }
  .ruled {
    margin-top: 4px;
    padding-top: 4px;
    border-top: 1px solid var(--line);
  }
  p {
    font-weight: var(--fw-strong);
  }
  .caption {
    color: var(--text-2);
    font-weight: normal;
  }
  .success,
  .failure {
    margin-bottom: 3px;
    padding: 3px 8px;
    border-radius: var(--r-1);
    background: var(--status-committed);
    color: var(--status-on);
  }
  .failure {
    background: var(--status-aborted);
  }
</style>
