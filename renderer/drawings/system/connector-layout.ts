/** Places the connectors of a system view between measured boxes. All lengths are CSS pixels from the diagram's top left corner. */
import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { SystemNode } from '#core/lab-api/views/system-views.ts';
import type { MessageCard } from './message-cards.ts';

/** The visible part of a node. It has no height if the node is scrolled out of view. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

type DrawnNode = SystemNode | MessageCard['node'];
/** The boxes of the nodes that are drawn. */
export type Boxes = { readonly [node: DrawnNode]: Box };
export type Point = { x: number; y: number };
/** The four control points of a cubic Bézier curve. */
export type Curve = readonly [Point, Point, Point, Point];
type Route = { readonly from: DrawnNode; readonly to: DrawnNode };

/** Connectors meet a tall card near its epoch or its records, not among its buttons. */
const ANCHOR_DEPTH_MAX = 56;
const ANCHOR_SPACING = 22;
const VISIBLE_HEIGHT_MIN = 14;
/** The distance by which a connector between two cards of the broker swings out. */
const ARC_WIDTH = 56;
const LABEL_GAP = 3;

/** Returns the node that stands for another: itself if it is drawn, or else a partition's topic or group coordinator. */
export function resolveNode(node: DrawnNode, boxes: Boxes): DrawnNode {
  if (boxes[node] || !node.startsWith('partition:')) return node;
  const topic = parsePartitionName(node.slice('partition:'.length))?.topic;
  const group =
    topic === '__consumer_offsets' &&
    Object.keys(boxes).find((each): each is DrawnNode => each.startsWith('group:'));
  return group || `topic:${topic}`;
}

/** Returns a curve for each route whose ends are both visible. Ends on the same edge of a box are spread out so that they do not cross. */
export function layoutCurves<T extends Route>(
  routes: readonly T[],
  boxes: Boxes,
): { route: T; curve: Curve }[] {
  const placed = routes.flatMap((route) => {
    const [from, to] = [route.from, route.to].map((node) => boxes[resolveNode(node, boxes)]);
    if (!isVisible(from) || !isVisible(to)) return [];
    const createEnd = (box: Box, other: Box) => ({
      box,
      x: other.right < box.left ? box.left : box.right,
      y: box.top + Math.min(ANCHOR_DEPTH_MAX, (box.bottom - box.top) / 2),
      otherY: other.top,
    });
    return { route, start: createEnd(from, to), end: createEnd(to, from) };
  });
  const ends = placed.flatMap(({ start, end }) => [start, end]).sort((a, b) => a.otherY - b.otherY);
  for (const edge of Map.groupBy(ends, ({ x, y }) => `${x} ${y}`).values())
    for (const [index, end] of edge.entries()) {
      const spacing = Math.min(ANCHOR_SPACING, (2 * (end.y - end.box.top)) / (edge.length + 1));
      end.y += (index - (edge.length - 1) / 2) * spacing;
    }
  return placed.map(({ route, start, end }) => {
    const isArc = start.x === start.box.right && end.x === end.box.right;
    const x = isArc ? start.x + ARC_WIDTH : (start.x + end.x) / 2;
    return { route, curve: [start, { x, y: start.y }, { x, y: end.y }, end] };
  });
}

function isVisible(box: Box | undefined): box is Box {
  return box !== undefined && box.bottom - box.top >= VISIBLE_HEIGHT_MIN;
}

/** Returns the part of a curve up to a share of it, from 0 to 1, by de Casteljau's algorithm. */
export function cutCurve([a, b, c, d]: Curve, share: number): Curve {
  const mix = (p: Point, q: Point): Point => ({ x: p.x + (q.x - p.x) * share, y: p.y + (q.y - p.y) * share });
  const control = mix(mix(a, b), mix(b, c));
  return [a, mix(a, b), control, mix(control, mix(mix(b, c), mix(c, d)))];
}

/** Returns a curve in the opposite direction, moved down by `offset`. */
export function reverseCurve([a, b, c, d]: Curve, offset: number): Curve {
  const move = ({ x, y }: Point): Point => ({ x, y: y + offset });
  return [move(d), move(c), move(b), move(a)];
}

/** Returns a curve with its ends at other heights. */
export function moveCurve([a, b, c, d]: Curve, startY: number, endY: number): Curve {
  return [
    { x: a.x, y: startY },
    { x: b.x, y: startY },
    { x: c.x, y: endY },
    { x: d.x, y: endY },
  ];
}

/** Returns the SVG path of a curve. */
export function toPath([start, ...rest]: Curve): string {
  return `M${start.x} ${start.y}C${rest.map(({ x, y }) => `${x} ${y}`).join(' ')}`;
}

/** Moves labels down until those on the same side of `middleX` no longer overlap. Their `y` is that of their top. */
export function stackLabels<T extends Point & { readonly height: number }>(
  labels: readonly T[],
  middleX: number,
): T[] {
  const bottoms = new Map<boolean, number>();
  return labels
    .toSorted((a, b) => a.y - b.y)
    .map((label) => {
      const y = Math.max(label.y, bottoms.get(label.x < middleX) ?? 0);
      bottoms.set(label.x < middleX, y + label.height + LABEL_GAP);
      return { ...label, y };
    });
}
