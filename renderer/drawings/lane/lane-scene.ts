/** Input and output types of the lane layout. They do not depend on the DOM or Svelte. */

import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import type { Layer } from '../figure-layers.ts';
import type { FitLabel, Labels } from '../labels/labels.ts';
import type { RecordLabels } from '../labels/record-labels.ts';
import type { Mark } from '../marks/mark.ts';
import type { LaneColumns } from './lane-columns.ts';
import { COVERED_WIDTH, type LaneGeometry, TRACK_START } from './lane-geometry.ts';

/** A batch that the broker has not received yet. */
export interface IncomingBatch {
  readonly writer: string;
  readonly epoch: number;
  readonly keys: readonly (string | null)[];
}

/** Inputs shared by all lane layout functions. */
export interface LaneContext {
  readonly lane: LaneView;
  /** Partition name, such as `orders-0`. */
  readonly name: string;
  readonly labels: RecordLabels;
  readonly topicLabels: Labels;
  readonly columns: LaneColumns;
  readonly geometry: LaneGeometry;
  readonly cellWidth: number;
  readonly trackWidth: number;
  /** Whether a rejected write at the log end has room for its caption. */
  readonly hasCaption: boolean;
  readonly incoming: IncomingBatch | null;
  readonly blocking: LaneBlocking | undefined;
  /** Whether cells show values and non-transactional batches name their producer, as in the sandbox. */
  readonly showsValues: boolean;
  /** Whether cells on a slide show a value beside a transaction status, because different records have one key. */
  readonly needsValues: boolean;
  /** Whether the lane's size is `stage`. */
  readonly isStage: boolean;
  /** Whether the lane's size is `card` or `lesson`. */
  readonly isCard: boolean;
  readonly isSelected: (target: LaneTarget) => boolean;
  /** Whether a batch belongs to the same transaction as the selection. */
  readonly isLinked: (batch: BatchView) => boolean;
  /** Returns false for a layer that the enclosing figure omits. */
  readonly draws: (layer: Layer) => boolean;
  readonly t: Translate;
}

/** The batches that another producer's transaction holds back from read_committed consumers. */
export interface LaneBlocking {
  readonly batches: readonly BatchView[];
  /** The label of that producer. */
  readonly owner: string;
  /** Whether the transaction has just ended. */
  readonly isReleased: boolean;
}

/** Marks that are rendered and updated as a unit. */
export interface MarkGroup {
  readonly key: string;
  readonly marks: readonly Mark[];
  /** Left edge on the track, used with `width` for viewport culling. */
  readonly x: number;
  readonly width: number;
}

export interface LaneBlock extends MarkGroup {
  readonly kind: 'batch' | 'marker';
  readonly batch: BatchView;
}

export interface LaneFlag {
  readonly key: string;
  /** The x position of the flag's vertical line. The flag's marks are relative to it. */
  readonly x: number;
  readonly marks: readonly Mark[];
  /** The area of the label, in track coordinates, and the definitions shown when it is hovered. */
  readonly hint: { readonly x: number; readonly width: number; readonly text: string };
}

/** A consumer group's position below a lane of size `card`. */
export interface LanePointer {
  /** Position on the track. Negative before the first column, and null if the group has no position. */
  readonly x: number | null;
  readonly text: string;
  /** The text without the group's ID, unless the lane has several groups. */
  readonly shortText: string;
  readonly shorten: FitLabel;
  readonly size: number;
  readonly isWaiting: boolean;
}

/** A selectable item in a lane. */
export type LaneTarget =
  | { readonly kind: 'batch'; readonly batch: BatchView; readonly offset: number }
  | { readonly kind: 'rejected'; readonly write: RejectedWriteView };

/** A cell that can be clicked or focused. */
export interface LaneCell {
  readonly key: string;
  /** Its first offset. A rejected write has none. */
  readonly offset?: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Accessible name. Computed lazily, because most cells are off screen. */
  readonly name: string;
  /** The values of `data-names` and `data-colour`. See `object-names.ts`. */
  readonly names: string;
  readonly colour: string | undefined;
  readonly target: LaneTarget | null;
  readonly isMarker: boolean;
  /** Whether the cell represents a collapsed range of offsets. Selecting it opens the record table. */
  readonly isFold?: boolean | undefined;
}

export interface LaneScene {
  readonly height: number;
  readonly labelWidth: number;
  /** At least the visible width; more when the lane scrolls. */
  readonly trackWidth: number;
  readonly cellWidth: number;
  /** The label column, drawn separately so that it does not scroll. */
  readonly label: readonly Mark[];
  /** The baseline and the offset gaps. */
  readonly background: readonly Mark[];
  readonly spans: readonly MarkGroup[];
  readonly blocks: readonly LaneBlock[];
  readonly offsets: readonly MarkGroup[];
  /** Producer labels, consumer rows and segment brackets, grouped by column or row for viewport culling. */
  readonly rows: readonly MarkGroup[];
  readonly flags: readonly LaneFlag[];
  readonly pointers: readonly LanePointer[];
  readonly rejections: readonly MarkGroup[];
  readonly incoming: readonly Mark[];
  readonly cells: readonly LaneCell[];
}

/** Creates a group whose marks are computed on first access, because most of a long lane is never shown. */
export function createLazyGroup(
  bounds: { readonly key: string; readonly x: number; readonly width: number },
  draw: () => readonly Mark[],
): MarkGroup {
  let marks: readonly Mark[] | undefined;
  return {
    ...bounds,
    get marks() {
      marks ??= draw();
      return marks;
    },
  };
}

/** The groups of a lane that intersect the viewport. */
export interface VisiblePart {
  readonly scene: LaneScene;
  readonly spans: readonly MarkGroup[];
  readonly blocks: readonly LaneBlock[];
  readonly rows: readonly MarkGroup[];
  readonly markCount: number;
}

/** Distance beyond each edge of the viewport that is rendered ahead of scrolling. */
export const OVERSCAN_PX = 120;

/** Returns the groups in or near the pixel range `from`..`to` of the track. A clipped offset is omitted, because 13 would read as 3. */
export function getVisiblePart(
  scene: LaneScene,
  view: { readonly from: number; readonly to: number },
  omitted = { earlier: 0, later: 0 },
): VisiblePart {
  const isVisible = (group: MarkGroup) =>
    group.x <= view.to + OVERSCAN_PX && group.x + group.width >= view.from - OVERSCAN_PX;
  const spans = scene.spans.filter(isVisible);
  const blocks = scene.blocks.filter(isVisible);
  const left = view.from + Math.sign(omitted.earlier) * COVERED_WIDTH;
  const right = view.to - Math.sign(omitted.later) * COVERED_WIDTH;
  const offsets = scene.offsets.filter(({ x, width }) => x >= left && x + width <= right);
  const rows = [...offsets, ...scene.rows.filter(isVisible)];
  const lists = [...spans, ...blocks, ...rows, ...scene.flags, ...scene.rejections];
  const markCount = lists.reduce(
    (sum, group) => sum + group.marks.length,
    scene.background.length + scene.incoming.length,
  );
  return { scene, spans, blocks, rows, markCount };
}

/**
 * Returns the number of offsets on each side of a pixel range of the track, whether they are scrolled out or not loaded. A cell
 * is in the range if its centre is, and no count covers it.
 */
export function countOmittedOffsets(
  { logStartOffset, logEndOffset }: LaneView,
  scene: LaneScene,
  view: { readonly from: number; readonly to: number },
): { readonly earlier: number; readonly later: number } {
  const cells = scene.cells.filter(({ offset }) => offset !== undefined);
  const findOffset = (left: number) =>
    cells.find(({ x, width }) => x + width / 2 > left)?.offset ?? logEndOffset;
  const from = findOffset(view.from > TRACK_START ? view.from + COVERED_WIDTH : 0);
  const until = cells.some(({ x, width }) => x + width > view.to)
    ? findOffset(view.to - COVERED_WIDTH)
    : logEndOffset;
  return { earlier: from - logStartOffset, later: logEndOffset - Math.max(from, until) };
}

/** Returns all visible marks in paint order and in track coordinates. */
export function flattenMarks(part: VisiblePart): Mark[] {
  const { scene } = part;
  return [
    ...scene.background,
    ...part.spans.flatMap((group) => group.marks),
    ...part.blocks.flatMap((block) => block.marks),
    ...part.rows.flatMap((group) => group.marks),
    ...scene.flags.flatMap(translateFlag),
    ...scene.rejections.flatMap((group) => group.marks),
    ...scene.incoming,
  ];
}

/** Translates a flag's marks to track coordinates. A flag has no paths. */
function translateFlag(flag: LaneFlag): Mark[] {
  return flag.marks.map((mark): Mark => {
    if (mark.kind === 'line') return { ...mark, x1: mark.x1 + flag.x, x2: mark.x2 + flag.x };
    return mark.kind === 'path' ? mark : { ...mark, x: mark.x + flag.x };
  });
}
