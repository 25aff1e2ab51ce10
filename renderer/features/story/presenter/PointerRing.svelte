<script lang="ts">
  /** Highlights the pointer in the presenter view. */
  let position = $state.raw<{ readonly x: number; readonly y: number } | null>(null);
</script>

<svelte:window onpointermove={(event) => (position = { x: event.clientX, y: event.clientY })} />
<svelte:body onpointerleave={() => (position = null)} />

{#if position}
  <div class="ring" data-pointer-ring style:left="{position.x}px" style:top="{position.y}px"></div>
{/if}

<style>
  .ring {
    position: fixed;
    z-index: var(--z-toast);
    width: 36px;
    height: 36px;
    margin: -18px 0 0 -18px;
    border: 2px solid var(--accent);
    border-radius: 50%;
    background: var(--accent-tint);
    pointer-events: none;
  }
</style>
