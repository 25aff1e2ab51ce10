<script lang="ts">
  /** Lists each field's position, name, type and value. Fields marked `isHighlighted` are emphasised. */
  import type { ByteField } from '#core/inspect/views/byte-views.ts';
  import { VirtualRows } from '../../ui/table/virtual-rows.svelte.ts';
  import { findFieldForKey, formatFieldRange, getPathEnd, splitName } from './hex-view-layout.ts';

  interface Props {
    readonly fields: readonly ByteField[];
    readonly tints: Uint8Array;
    readonly highlighted: number | null;
    readonly selectedIndex: number | null;
    /** Added to every position. */
    readonly base: number;
    readonly label: string;
    readonly onHover: (field: number | null) => void;
    readonly onChoose: (field: number | null) => void;
    /** Called on Enter to open a compressed block or focus the selected field's bytes. */
    readonly onOpen: () => void;
    /** Called on Escape to go up a level. Returns false at the top level. */
    readonly onLeave: () => boolean;
    /** Handles the copy and go-to keys shared with the hex pane. Returns whether the key was handled. */
    readonly onSharedKey: (event: KeyboardEvent) => boolean;
  }

  const {
    fields,
    tints,
    highlighted,
    selectedIndex,
    base,
    label,
    onHover,
    onChoose,
    onOpen,
    onLeave,
    onSharedKey,
  }: Props = $props();
  const id = $props.id();
  const ROW_HEIGHT = 22;
  let container: HTMLElement | undefined = $state();
  const rows = new VirtualRows(
    () => fields.length,
    () => ROW_HEIGHT,
  );

  /** Renders the rows around a field before `reveal` is called. See `VirtualRows.prepareReveal`. */
  export function prepareReveal(index: number): void {
    rows.prepareReveal(index);
  }

  /** Scrolls a field into view. */
  export function reveal(index: number): void {
    if (container) rows.reveal(container, index);
  }

  /** Focuses the list and selects the first field if none is selected. */
  export function focus(): void {
    container?.focus();
    if (selectedIndex === null && fields.length > 0) onChoose(0);
  }

  /** Width of the position column in characters. */
  const positionWidth = $derived.by(() => {
    const last = fields.at(-1);
    return 2 * String(base + Math.max(0, (last?.at ?? 0) + (last?.size ?? 0) - 1)).length + 1;
  });

  /** Maximum width of the name column in the narrow layout, in characters. */
  const nameWidth = $derived(
    fields.reduce((widest, { depth }, index) => {
      const { path, leaf } = getName(index);
      const end = hasNewPath(index) ? getPathEnd(path).length : 0;
      return Math.max(widest, leaf.length + end + Math.min(6, depth));
    }, 0) + 1,
  );

  function onKeyDown(event: KeyboardEvent): void {
    if (!handleKey(event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  function handleKey(event: KeyboardEvent): boolean {
    if (onSharedKey(event)) return true;
    if (event.ctrlKey || event.metaKey || event.altKey) return false;
    if (event.key === 'Escape') return onLeave();
    if (fields.length === 0) return false;
    const page = Math.max(1, Math.floor(rows.viewHeight / ROW_HEIGHT) - 1);
    const next = findFieldForKey(fields, event.key, { current: selectedIndex ?? -1, page });
    if (next !== undefined) onChoose(next);
    else if (event.key === 'Enter' && selectedIndex !== null) onOpen();
    else return false;
    return true;
  }

  /** Selects a row but focuses the list, because rows are removed when they scroll out of view. */
  function onRowClick(index: number): void {
    container?.focus({ preventScroll: true });
    onChoose(index);
  }

  const names = $derived(fields.map(({ name }) => splitName(name)));
  const getName = (index: number) => names[index] ?? { path: '', leaf: '' };

  /** Returns whether a row shows its path. It does not if the path is a prefix of the previous row's path. */
  function hasNewPath(index: number): boolean {
    return index === 0 || !getName(index - 1).path.startsWith(getName(index).path);
  }
</script>

<div
  bind:this={container}
  bind:clientHeight={rows.viewHeight}
  class="fields"
  style:--positions="{positionWidth}ch"
  style:--names="{nameWidth}ch"
  role="listbox"
  tabindex="0"
  aria-label={label}
  aria-activedescendant={selectedIndex === null ? undefined : `${id}-${selectedIndex}`}
  onscroll={(event) => (rows.scrollTop = event.currentTarget.scrollTop)}
  onpointerleave={() => onHover(null)}
  onkeydown={onKeyDown}
>
  <div role="presentation" style:height="{rows.spaceBefore}px"></div>
  <!-- Keyed, so that an option that is scrolled into view still represents the same field. -->
  {#each rows.rows as index (index)}
    {const field = $derived(fields[index])}
    {#if field}
      {const name = $derived(getName(index))}
      <!-- svelte-ignore a11y_click_events_have_key_events (keys are handled by the list, which has the focus) -->
      <!-- biome-ignore lint/a11y/useKeyWithClickEvents: keys are handled by the list, which has the focus -->
      <div
        id="{id}-{index}"
        class={['field', { highlighted: index === highlighted, important: field.isHighlighted }]}
        role="option"
        tabindex="-1"
        aria-selected={index === selectedIndex}
        aria-setsize={fields.length}
        aria-posinset={index + 1}
        style:--tint={tints[index] ? `var(--byte-${tints[index]})` : undefined}
        onclick={() => onRowClick(index)}
        onpointermove={() => onHover(index)}
      >
        <span class="position faint truncate">{formatFieldRange(field, base)}</span>
        <!-- A narrow list shortens the name and omits the type. -->
        <span class="sr-only">{field.name} {field.type}</span>
        <span
          class="name truncate"
          aria-hidden="true"
          style:--depth={Math.min(6, field.depth)}
          title={field.name}
        >
          <span class={['path', { repeated: !hasNewPath(index) }]}>{name.path}</span
          ><span class={['path', 'end', { repeated: !hasNewPath(index) }]}>{getPathEnd(name.path)}</span
          ><span class="truncate">{name.leaf}</span>
        </span>
        <span class="type faint truncate" aria-hidden="true">{field.type}</span>
        <span class="value truncate" title={field.value}>{field.value}</span>
      </div>
    {/if}
  {/each}
  <div role="presentation" style:height="{rows.spaceAfter}px"></div>
</div>

<style>
  .fields {
    min-height: 0;
    overflow: auto;
    /* Rows are recycled, so scroll anchoring does not apply. */
    overflow-anchor: none;
    padding: 4px 0;
    font: var(--fs-dense) / 1.4 var(--font-mono);
    container-type: inline-size;
  }
  .fields:focus-visible {
    outline-offset: -2px;
  }
  .field {
    position: relative;
    display: grid;
    grid-template-columns: var(--positions) minmax(96px, 1.1fr) 92px minmax(14ch, 1.4fr);
    gap: 8px;
    align-items: center;
    height: 22px;
    padding: 0 12px 0 9px;
    border-left: 3px solid var(--tint, transparent);
    white-space: nowrap;
    cursor: pointer;
  }
  .position {
    text-align: right;
  }
  .name {
    display: flex;
    padding-left: calc(var(--depth) * 14px);
    color: var(--text-2);
  }
  .path {
    /* Reserve space for the ellipsis, so that a path truncated to one letter does not look complete. */
    flex: 0 1000 auto;
    min-width: 2ch;
    overflow: hidden;
    color: var(--text-3);
    text-overflow: ellipsis;
  }
  .path:empty,
  .end {
    display: none;
  }
  .value {
    color: var(--text-1);
  }
  .important .name {
    color: var(--text-1);
    font-weight: var(--fw-medium);
  }
  .highlighted {
    border-left-color: var(--accent);
    background: var(--accent-tint);
  }
  .highlighted .name {
    color: var(--accent);
  }
  .field[aria-selected="true"] .name {
    font-weight: var(--fw-strong);
  }
  /* Show only the last part of a path, on the first row that has it. */
  @container (max-width: 560px) {
    .name {
      padding-left: calc(var(--depth) * 5px);
    }
    .path {
      display: none;
    }
    .end:not(.repeated, :empty) {
      display: block;
    }
  }
  @container (max-width: 430px) {
    .type {
      display: none;
    }
    .field {
      grid-template-columns: var(--positions) minmax(6ch, min(var(--names), 55%)) minmax(8ch, 1fr);
    }
  }
</style>
