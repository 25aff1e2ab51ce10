<script lang="ts" generics="T">
  /** A fixed-height hex view that loads its bytes. */
  import { untrack } from 'svelte';
  import type { ByteView } from '#core/inspect/views/byte-views.ts';
  import HexView from '../../drawings/hex-view/HexView.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';

  interface Props {
    /** The bytes are cleared and read again whenever this changes. */
    readonly target: T;
    readonly read: (target: T) => Promise<ByteView>;
  }

  const { target, read }: Props = $props();
  const labWindow = useLabWindow();
  let bytes = $state.raw<ByteView | null>(null);

  $effect(() => {
    const requested = target;
    let isCurrent = true;
    bytes = null;
    const load = async () => {
      const view = await read(requested);
      if (isCurrent) bytes = view;
    };
    untrack(() => void labWindow.attempt(load));
    return () => (isCurrent = false);
  });
</script>

{#if bytes}
  <div><HexView {bytes} /></div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    height: 420px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
  }
</style>
