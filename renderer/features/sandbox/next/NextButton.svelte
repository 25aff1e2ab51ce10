<script lang="ts">
  /** The button of the Next key. While it has nothing to do, it keeps its place and the keyboard focus. */
  import type { Snippet } from 'svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { useNext } from './next-store.svelte.ts';

  interface Props {
    readonly name: 'recipeStep' | 'deliverNext';
    readonly size?: 'normal' | 'small';
    readonly children: Snippet;
  }

  const { name, size = 'normal', children }: Props = $props();
  const next = useNext();
  const isChosen = $derived(next.choice.primary === name);
</script>

<Button
  {name}
  {size}
  keyHint="→"
  isBusy={isChosen && !next.hasAction}
  aria-busy={isChosen && next.isBusy}
  aria-disabled={!isChosen || next.isBusy}
  onclick={() => next.press()}
  >{@render children()}</Button
>
