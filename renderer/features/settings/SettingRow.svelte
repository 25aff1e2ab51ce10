<script lang="ts">
  /** A setting's name and explanation beside its control. */
  import type { Snippet } from 'svelte';
  import TermText from '../../ui/terms/TermText.svelte';

  interface Props {
    readonly name: string;
    readonly help: string;
    readonly children: Snippet;
  }

  const { name, help, children }: Props = $props();
</script>

<div class="row">
  <div>
    {name}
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
