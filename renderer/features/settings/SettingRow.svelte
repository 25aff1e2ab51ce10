<script lang="ts">
  /** A setting's name and explanation beside its control. */
  import type { Snippet } from 'svelte';
  import TermText from '../../ui/terms/TermText.svelte';

  interface Props {
    readonly name: string;
    readonly help: string;
    /** Element ID of a control that has no label of its own. */
    readonly controlId?: string;
    readonly children: Snippet;
  }

  const { name, help, controlId, children }: Props = $props();
</script>

<div class="row">
  <div>
    <label for={controlId}>{name}</label>
    <p><TermText text={help} /></p>
  </div>
  <div>{@render children()}</div>
</div>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 24px;
    align-items: center;
    padding: 8px var(--pad-panel);
  }
  .row:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
