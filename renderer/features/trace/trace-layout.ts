/** Layout of a transaction trace: five columns, one row per node in time order, and edges from cause to effect. */
import type { TraceColumn, TraceNode, TracePhase } from '#core/lab-api/views/trace-views.ts';
import { measureText } from '../../drawings/marks/text-width.ts';

export const TRACE_COLUMNS: readonly TraceColumn[] = [
  'process',
  'requests',
  'coordinator',
  'partition',
  'consumer',
];
export const TRACE_TIME_WIDTH = 88;
/** Height of a node with one description line. */
const NODE_HEIGHT = 23;
const LINE_HEIGHT = 14.6;
/** Leaves room for a date and time beside the node. */
const LINES_MIN = 2;
/** Longer descriptions, such as a process's output, are truncated. */
const LINES_MAX = 12;
/** Width of a node's border, padding and glyph. */
const NODE_INSET = 37;
/** Slightly larger than the drawn text, because the measurement is an estimate. */
const TEXT_STYLE = { size: 11.6, font: 'ui' } as const;
const ROW_GAP = 6;
const COLUMN_GAP = 16;
const NODE_WIDTH_MIN = 124;
const VERTICAL_PADDING = 6;
const PHASE_LABEL_HEIGHT = 20;

export interface TraceBox {
  readonly node: TraceNode;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Number of description lines. */
  readonly lineCount: number;
}

export interface TraceEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** SVG path. */
  readonly d: string;
}

export interface TraceLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly TraceBox[];
  readonly edges: readonly TraceEdge[];
  /** Position of the separator above each phase's first node. */
  readonly phases: readonly { readonly phase: TracePhase; readonly y: number }[];
  readonly columns: readonly { readonly column: TraceColumn; readonly x: number; readonly width: number }[];
}

/** Lays out nodes from top to bottom, each as high as its description. `width` is the available width in pixels. */
export function layoutTrace(
  nodes: readonly TraceNode[],
  width: number,
  getText: (node: TraceNode) => string,
): TraceLayout {
  const count = TRACE_COLUMNS.length;
  const space = width - TRACE_TIME_WIDTH - COLUMN_GAP * count;
  const nodeWidth = Math.max(NODE_WIDTH_MIN, Math.floor(space / count));
  const columns = TRACE_COLUMNS.map((column, index) => ({
    column,
    x: TRACE_TIME_WIDTH + index * (nodeWidth + COLUMN_GAP),
    width: nodeWidth,
  }));
  const boxes: TraceBox[] = [];
  const phases: { phase: TracePhase; y: number }[] = [];
  const seen = new Set<TracePhase>();
  let y = VERTICAL_PADDING;
  for (const node of nodes) {
    if (!seen.has(node.phase)) {
      phases.push({ phase: node.phase, y });
      seen.add(node.phase);
      y += PHASE_LABEL_HEIGHT;
    }
    const x = columns[TRACE_COLUMNS.indexOf(node.column)]?.x ?? 0;
    const lineCount = Math.max(
      LINES_MIN,
      Math.min(LINES_MAX, countLines(getText(node), nodeWidth - NODE_INSET)),
    );
    const height = Math.ceil(NODE_HEIGHT + (lineCount - 1) * LINE_HEIGHT);
    boxes.push({ node, x, y, width: nodeWidth, height, lineCount });
    y += height + ROW_GAP;
  }
  return {
    width: TRACE_TIME_WIDTH + count * (nodeWidth + COLUMN_GAP),
    height: y + VERTICAL_PADDING,
    boxes,
    edges: layoutEdges(boxes),
    phases,
    columns,
  };
}

/** Estimates the lines of a text that wraps at spaces, and inside words that are wider than a line. */
function countLines(text: string, width: number): number {
  const space = measureText(' ', TEXT_STYLE);
  let lines = 0;
  let used = width;
  for (const word of text.split(' ')) {
    const wordWidth = measureText(word, TEXT_STYLE);
    used += space + wordWidth;
    if (used <= width) continue;
    lines += Math.floor(wordWidth / width) + 1;
    used = wordWidth % width;
  }
  return lines;
}

function layoutEdges(boxes: readonly TraceBox[]): readonly TraceEdge[] {
  const byId = new Map(boxes.map((box) => [box.node.id, box]));
  return boxes.flatMap((to) =>
    to.node.causes.flatMap((cause) => {
      const from = byId.get(cause);
      if (from === undefined) return [];
      return [{ id: `${cause} ${to.node.id}`, from: cause, to: to.node.id, d: routeEdge(from, to) }];
    }),
  );
}

/** Returns the right-angled SVG path from a cause to its effect. */
function routeEdge(from: TraceBox, to: TraceBox): string {
  const fromY = from.y + from.height / 2;
  const toY = to.y + to.height / 2;
  if (to.x === from.x) {
    const x = from.x + 10.5;
    return `M${x} ${from.y + from.height}V${to.y}`;
  }
  if (to.x > from.x) {
    const x = to.x - COLUMN_GAP / 2 - 0.5;
    return `M${from.x + from.width} ${fromY}H${x}V${toY}H${to.x}`;
  }
  const x = to.x + to.width + COLUMN_GAP / 2 - 0.5;
  return `M${from.x} ${fromY}H${x}V${toY}H${to.x + to.width}`;
}

/** Returns the IDs of a node and of all its transitive causes and effects. */
export function findRelatedNodes(nodes: readonly TraceNode[], id: string | null): ReadonlySet<string> {
  const related = new Set<string>();
  if (id === null) return related;
  const effects = new Map<string, string[]>();
  const causes = new Map(nodes.map((node) => [node.id, node.causes]));
  for (const node of nodes) {
    for (const cause of node.causes) effects.set(cause, [...(effects.get(cause) ?? []), node.id]);
  }
  const follow = (links: ReadonlyMap<string, readonly string[]>): void => {
    const stack = [id];
    const reached = new Set<string>();
    for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
      if (reached.has(next)) continue;
      reached.add(next);
      stack.push(...(links.get(next) ?? []));
    }
    for (const nodeId of reached) related.add(nodeId);
  };
  follow(causes);
  follow(effects);
  return related;
}
