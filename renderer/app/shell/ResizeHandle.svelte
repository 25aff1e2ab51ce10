<script lang="ts">
  /** Resizes a panel by dragging, or by 16 px per arrow key. A double click restores the default size. */
  interface Props {
    readonly label: string;
    /** The side of the container that the handle is on. */
    readonly side: 'left' | 'bottom';
    /** Current size in pixels. */
    readonly size: number;
    readonly onResize: (size: number) => void;
    readonly onReset: () => void;
  }

  const { label, side, size, onResize, onReset }: Props = $props();
  const KEY_STEP_PX = 16;
  let start: { readonly position: number; readonly size: number } | null = $state.raw(null);

  const getPosition = (event: PointerEvent) => (side === 'left' ? event.clientX : event.clientY);

  function onPointerDown(event: PointerEvent & { currentTarget: HTMLElement }): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    start = { position: getPosition(event), size };
  }

  function onPointerMove(event: PointerEvent): void {
    if (start !== null) onResize(start.size + start.position - getPosition(event));
  }

  function onKeyDown(event: KeyboardEvent): void {
    const growKey = side === 'left' ? 'ArrowLeft' : 'ArrowUp';
    const shrinkKey = side === 'left' ? 'ArrowRight' : 'ArrowDown';
    if (event.key === growKey) onResize(size + KEY_STEP_PX);
    else if (event.key === shrinkKey) onResize(size - KEY_STEP_PX);
    else if (event.key === 'Home') onReset();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- A focusable separator, following the WAI-ARIA window splitter pattern. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<hr
  class={['edge', side, { dragging: start !== null }]}
  tabindex="0"
  aria-label={label}
  aria-orientation={side === 'left' ? 'vertical' : 'horizontal'}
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
  }
  .left {
    top: 0;
    bottom: 0;
    left: -4px;
    width: 8px;
    cursor: col-resize;
  }
  .bottom {
    right: 0;
    bottom: -4px;
    left: 0;
    height: 8px;
    cursor: row-resize;
  }
  .edge::after {
    position: absolute;
    background: transparent;
    content: "";
    transition: background var(--ms-1);
  }
  .left::after {
    inset: 0 3px;
  }
  .bottom::after {
    inset: 3px 0;
  }
  .edge:hover::after {
    background: var(--line-control);
  }
  .dragging::after,
  .edge:focus-visible::after {
    background: var(--accent);
  }
</style>
