<script lang="ts">
  /** Resizes a panel by dragging its left edge, or by 16 px per arrow key. A double click restores the default size. */
  interface Props {
    readonly label: string;
    /** Current size in pixels. */
    readonly size: number;
    readonly onResize: (size: number) => void;
    readonly onReset: () => void;
  }

  const { label, size, onResize, onReset }: Props = $props();
  const KEY_STEP_PX = 16;
  let start: { readonly position: number; readonly size: number } | null = $state.raw(null);

  function onPointerDown(event: PointerEvent & { currentTarget: HTMLElement }): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    start = { position: event.clientX, size };
  }

  function onPointerMove(event: PointerEvent): void {
    if (start !== null) onResize(start.size + start.position - event.clientX);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'ArrowLeft') onResize(size + KEY_STEP_PX);
    else if (event.key === 'ArrowRight') onResize(size - KEY_STEP_PX);
    else if (event.key === 'Home') onReset();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- A focusable separator, following the WAI-ARIA window splitter pattern. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<hr
  class={['edge', { dragging: start !== null }]}
  tabindex="0"
  aria-label={label}
  aria-orientation="vertical"
  aria-valuenow={Math.round(size)}
  onpointerdown={onPointerDown}
  onpointermove={onPointerMove}
  onpointerup={() => (start = null)}
  onpointercancel={() => (start = null)}
  ondblclick={onReset}
  onkeydown={onKeyDown}
>

<style>
  .edge {
    position: absolute;
    margin: 0;
    border: 0;
    z-index: var(--z-sticky);
    touch-action: none;
    top: 0;
    bottom: 0;
    left: -4px;
    width: 8px;
    cursor: col-resize;
  }
  .edge::after {
    position: absolute;
    inset: 0 3px;
    background: transparent;
    content: "";
    transition: background var(--ms-1);
  }
  .edge:hover::after {
    background: var(--line-control);
  }
  .dragging::after,
  .edge:focus-visible::after {
    background: var(--accent);
  }
</style>
