<script lang="ts">
  /**
   * The trace's nodes and edges. It is a single tab stop: Up and Down move through time, Left to a cause and Right to
   * an effect. A double click opens the node's bytes.
   */
  import { tick, untrack } from 'svelte';
  import type { TraceNode, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { formatDateTime, formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { formatTraceNode, getNodeGlyph } from './trace-labels.ts';
  import { findRelatedNodes, layoutTrace } from './trace-layout.ts';

  interface Props {
    readonly view: TransactionTraceView;
  }

  const { view }: Props = $props();
  const labWindow = useLabWindow();
  const { selection } = labWindow;
  const text = useText();
  /** Total horizontal padding in pixels. */
  const PADDING = 24;
  let width = $state(0);
  let root: HTMLElement | undefined = $state();

  /** Allows long Kafka identifiers to wrap after an underscore. */
  const BREAKABLE_UNDERSCORE = '_\u200b';
  const layout = $derived(
    layoutTrace(view.nodes, width - PADDING, (node) =>
      `${formatRepeats(node)} ${formatTraceNode(node, text)}`.trim(),
    ),
  );
  const selected = $derived(selection.current?.kind === 'traceNode' ? selection.current.node : null);
  /** The selected node or, by default, the node of the record that the trace was opened from. */
  const highlighted = $derived(
    [selected, view.origin].find((id) => view.nodes.some((node) => node.id === id)) ?? null,
  );
  const related = $derived(findRelatedNodes(view.nodes, highlighted));
  const cursor = $derived(highlighted ?? view.nodes[0]?.id);
  const isHighlighted = (edge: { readonly from: string; readonly to: string }) =>
    related.has(edge.from) && related.has(edge.to);

  const isDrawn = $derived(width > 0);

  // When a trace loads, scroll to its starting node and focus it.
  $effect(() => {
    if (!isDrawn || view.nodes.length === 0) return;
    void untrack(async () => {
      await tick();
      const node = findCursorButton();
      node?.scrollIntoView({ block: 'nearest' });
      if (document.activeElement === null || document.activeElement === document.body) {
        node?.focus({ preventScroll: true });
      }
    });
  });

  function findCursorButton(): HTMLElement | null | undefined {
    return root?.querySelector<HTMLElement>('button[tabindex="0"]');
  }

  /** Formats a node's time relative to the run, or as a date for other sources and earlier events. */
  function formatTime({ atMs }: TraceNode): string {
    if (atMs === null) return '';
    const formatted = formatRelativeTime(atMs, labWindow.timestampOriginMs);
    return formatted.replace(' ', '\n');
  }

  function formatRepeats({ count }: TraceNode): string {
    return count > 1 ? text.t('traceView.times', { count }) : '';
  }

  function getColumnNote(column: string): string | null {
    const found = view.columns.find((item) => item.column === column);
    if (found === undefined || found.reason === null) return null;
    return text.t(`trace.${found.reason.key}`, found.reason.params);
  }

  function select(id: string): void {
    selection.select({ kind: 'traceNode', node: id });
  }

  function findNodeForKey(node: TraceNode, key: string): string | undefined {
    const index = view.nodes.indexOf(node);
    switch (key) {
      case 'ArrowDown':
        return view.nodes[index + 1]?.id;
      case 'ArrowUp':
        return view.nodes[index - 1]?.id;
      case 'ArrowLeft':
        return node.causes[0];
      case 'ArrowRight':
        return view.nodes.find((item) => item.causes.includes(node.id))?.id;
      case 'Home':
        return view.nodes[0]?.id;
      case 'End':
        return view.nodes.at(-1)?.id;
      default:
        return undefined;
    }
  }

  async function onKeyDown(event: KeyboardEvent, node: TraceNode): Promise<void> {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = findNodeForKey(node, event.key);
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    select(next);
    await tick();
    findCursorButton()?.focus();
  }
</script>

<div class="graph" bind:this={root} bind:clientWidth={width}>
  <div class="heads" style:width="{layout.width}px" style:--column="{layout.columns[0]?.width ?? 0}px">
    {#each layout.columns as { column } (column)}
      <div>
        <h3>{text.t(`traceView.column.${column}`)}</h3>
        {#if getColumnNote(column)}
          <p>{getColumnNote(column)}</p>
        {/if}
      </div>
    {/each}
  </div>
  <fieldset
    class="diagram"
    aria-label={text.t('traceView.events')}
    style:width="{layout.width}px"
    style:height="{layout.height}px"
  >
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {#each layout.columns as { column, x } (column)}
        <path class="pole" d="M{x + 10.5} 0V{layout.height}" />
      {/each}
      {#each layout.phases as { phase, y }, index (phase)}
        {#if index > 0}
          <path class="phase" d="M0 {y}.5H{layout.width}" />
        {/if}
        <text x={layout.width - 6} y={y + 14} text-anchor="end">
          {text.t(`traceView.phase.${phase}`)}
        </text>
      {/each}
      {#each layout.edges as edge (edge.id)}
        <path class={['line', { highlighted: isHighlighted(edge) }]} d={edge.d} />
      {/each}
    </svg>
    {#each layout.boxes as { node, x, y, width: boxWidth, height, lineCount } (node.id)}
      {@const description = formatTraceNode(node, text)}
      <time
        class="mono"
        title={node.atMs === null ? undefined : formatDateTime(node.atMs)}
        style:top="{y + 3}px"
        >{formatTime(node)}</time
      >
      <button
        type="button"
        class={[
          'node',
          {
            rejected: getNodeGlyph(node, view.outcome) === 'rejected',
            origin: node.id === highlighted,
            selected: node.id === selected,
            related: related.has(node.id),
          },
        ]}
        style:left="{x}px"
        style:top="{y}px"
        style:width="{boxWidth}px"
        style:height="{height}px"
        style:--lines={lineCount}
        tabindex={node.id === cursor ? 0 : -1}
        aria-label="{text.t(`traceView.column.${node.column}`)}: {description}"
        aria-pressed={node.id === selected}
        title={description}
        onclick={() => select(node.id)}
        ondblclick={() => void labWindow.openSelection()}
        onkeydown={(event) => void onKeyDown(event, node)}
      >
        <Glyph name={getNodeGlyph(node, view.outcome)} size={12} />
        <span class="message">
          <b>{formatRepeats(node)}</b>
          {description.replaceAll(/(?<=[a-z])_/g, BREAKABLE_UNDERSCORE)}
        </span>
      </button>
    {/each}
  </fieldset>
</div>

<style>
  .graph {
    min-width: 100%;
    padding: 0 12px 12px;
  }
  .heads {
    position: sticky;
    top: 0;
    z-index: 2;
    display: grid;
    grid-template-columns: repeat(5, var(--column));
    gap: 16px;
    align-items: start;
    justify-content: end;
    padding: 6px 16px 6px 0;
    border-bottom: 1px solid var(--line-strong);
    background: var(--bg-2);
  }
  h3 {
    font-size: var(--fs-base);
    font-weight: var(--fw-strong);
  }
  .heads p {
    color: var(--text-3);
    font-size: var(--fs-micro);
    line-height: var(--lh-base);
    overflow-wrap: anywhere;
  }
  .diagram {
    position: relative;
    margin: 0;
    padding: 0;
    border: 0;
  }
  svg {
    position: absolute;
    inset: 0;
  }
  path {
    fill: none;
  }
  .pole {
    stroke: var(--line);
  }
  .phase {
    stroke: var(--line-strong);
  }
  text {
    fill: var(--text-3);
    font-size: var(--fs-micro);
  }
  .line {
    stroke: var(--line-control);
  }
  .highlighted {
    stroke: var(--accent);
    stroke-width: 2;
  }
  time {
    position: absolute;
    left: 0;
    color: var(--text-3);
    font-size: var(--fs-micro);
    line-height: var(--lh-base);
    white-space: pre;
  }
  .node {
    position: absolute;
    display: flex;
    gap: 7px;
    padding: 3px 8px;
    overflow: hidden;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-3);
    text-align: left;
    /* Leave space for the sticky column headers. */
    scroll-margin: 96px 0 12px;
  }
  .node :global(svg) {
    margin-top: 2px;
  }
  .node:hover {
    background: var(--bg-4);
  }
  .rejected {
    border-color: var(--status-rejected);
    color: var(--status-rejected);
  }
  .related {
    border-color: var(--accent-line);
  }
  .origin {
    border-color: var(--accent);
  }
  .selected {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
  }
  .message {
    min-width: 0;
    font-size: var(--fs-micro);
    /* A smaller value clips descenders and underscores. */
    line-height: 1.32;
    display: -webkit-box;
    overflow: hidden;
    align-self: start;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines);
    line-clamp: var(--lines);
    overflow-wrap: anywhere;
  }
</style>
