<script lang="ts">
  /** A Kafka term that shows its definition on hover and keyboard focus. Do not put it inside a button or link. */
  import type { Snippet } from 'svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Tooltip from '../overlays/Tooltip.svelte';
  import type { TermId } from './terms.ts';

  const { id, children }: { readonly id: TermId; readonly children: Snippet } = $props();
  const text = useText();
</script>

<Tooltip text={text.t(`term.${id}`)}>
  {#snippet trigger(props)}
    <span {...props} data-term={id}>{@render children()}</span>
  {/snippet}
</Tooltip>

<style>
  span {
    text-decoration: underline dotted;
    text-decoration-color: var(--text-3);
    text-decoration-thickness: 1px;
    text-underline-offset: 0.2em;
    cursor: help;
  }
</style>
