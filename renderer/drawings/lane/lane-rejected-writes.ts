/**
 * Draws each rejected write as a thin mark at the log end of its time. The mark has a caption while it is selected, and otherwise until
 * the log grows or the records need the room.
 */

import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { getErrorName } from '../error-labels.ts';
import { drawLine, drawRect, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, measureText } from '../marks/text-width.ts';
import { labelRecord } from '../record-facts.ts';
import { drawCell } from './lane-blocks.ts';
import {
  BATCH_GAP,
  type LaneGeometry,
  MARKER_TIP,
  REJECTION_GAP,
  STAGE_TEXT_SIZE,
  toLegible,
} from './lane-geometry.ts';
import { formatRejection, formatRejectionNotes } from './lane-labels.ts';
import type { LaneContext, MarkGroup } from './lane-scene.ts';

const BATCH_CELLS_MAX = 3;
const LINE_HEIGHT = 16;
const COLOUR = 'status-rejected';
const ERROR_STYLE = { size: STAGE_TEXT_SIZE, fill: COLOUR } as const;
const CAPTION_STYLE = { size: 12, weight: 600, font: 'ui', fill: COLOUR } as const;

/** Returns the latest rejected write, unless a record has been appended since. */
export function findRejectionAtEnd({
  rejectedWrites,
  logEndOffset,
}: LaneView): RejectedWriteView | undefined {
  const newest = rejectedWrites.at(-1);
  return newest && newest.logEndOffset >= logEndOffset ? newest : undefined;
}

function formatError({ errorCode: code }: RejectedWriteView, t: Translate): string {
  return getErrorName(code) || t('lane.rejectedShort', { code });
}

/** Returns the least width of the rejected write at the log end and its caption, or 0 if there is none. */
export function measureRejectionAtEnd(
  context: Pick<LaneContext, 'lane' | 'geometry' | 'labels' | 't'>,
): number {
  const { lane, geometry, t } = context;
  const write = findRejectionAtEnd(lane);
  if (write === undefined) return 0;
  const widths = formatRejection(context, write).map((line) =>
    measureText(line, { ...CAPTION_STYLE, size: geometry.captionSize }),
  );
  return (
    REJECTION_GAP +
    Math.ceil(Math.max(...widths, measureText(formatError(write, t), toLegible(geometry, ERROR_STYLE))))
  );
}

/** Returns the rejected writes that are drawn, with their bounds on the track. */
export function placeRejections(
  context: LaneContext,
): { write: RejectedWriteView; x: number; width: number }[] {
  const { lane, columns, hasCaption } = context;
  const placed = columns.columns.flatMap(({ x, rejectedBefore: write }) =>
    write ? { write, x: x - REJECTION_GAP - 1, width: REJECTION_GAP } : [],
  );
  const write = findRejectionAtEnd(lane);
  const width = hasCaption ? measureRejectionAtEnd(context) : REJECTION_GAP;
  return write ? [...placed, { write, x: columns.endX, width }] : placed;
}

function isCaptioned({ lane, hasCaption }: LaneContext, write: RejectedWriteView): boolean {
  return hasCaption && write === findRejectionAtEnd(lane);
}

/** Returns the lower edge of a rejected write, including every line of its caption. */
export function getRejectionBottom(context: LaneContext, write: RejectedWriteView): number {
  const { geometry } = context;
  const hasNote = isCaptioned(context, write) && formatRejectionNotes(context, write).length > 0;
  return hasNote ? getErrorY(geometry) + LINE_HEIGHT + 6 : geometry.blockY + geometry.blockHeight + 6;
}

function getErrorY({ blockY, blockHeight }: LaneGeometry): number {
  return blockY + blockHeight / 2 + 14;
}

/** Draws the rejected writes of a lane. */
export function drawRejections(context: LaneContext): MarkGroup[] {
  const { blockY, blockHeight } = context.geometry;
  const middle = blockY + blockHeight / 2;
  const style = { stroke: COLOUR, width: 2, dash: '3 2' };
  return placeRejections(context).map(({ write, ...bounds }) => {
    const x = bounds.x + 8;
    const marks: Mark[] = [
      drawLine([x, middle - 8], [x, blockY - MARKER_TIP], style),
      drawLine([x, middle + 8], [x, blockY + blockHeight + 4], style),
      { kind: 'glyph', name: 'rejected', x: x - 7, y: middle - 7, size: 14 },
    ];
    if (isCaptioned(context, write)) marks.push(...drawCaption(context, write));
    else if (context.isSelected({ kind: 'rejected', write })) marks.push(...drawCallout(context, write, x));
    return { key: `r${write.id}`, marks, ...bounds };
  });
}

/** Draws the caption after the log end. */
function drawCaption(context: LaneContext, write: RejectedWriteView): Mark[] {
  const { columns, geometry, trackWidth, t } = context;
  const x = columns.endX + REJECTION_GAP;
  const y = getErrorY(geometry);
  const style = { ...CAPTION_STYLE, size: geometry.captionSize };
  const parts = formatRejection(context, write);
  const lines = measureText(parts.join(' '), style) <= trackWidth - x ? [parts.join(' ')] : parts;
  const notes = formatRejectionNotes(context, write);
  const noteStyle = toLegible(geometry, { size: 11.5, font: 'ui', fill: 'text-2' } as const);
  const note = findFittingLabel([notes.join(', '), ...notes], trackWidth - x, noteStyle);
  return [
    ...lines.map((line, index) => drawText(line, [x, y - LINE_HEIGHT * (lines.length - index)], style)),
    drawText(formatError(write, t), [x, y], toLegible(geometry, ERROR_STYLE)),
    ...(note ? [drawText(note, [x, y + LINE_HEIGHT], noteStyle)] : []),
  ];
}

/** Draws the caption of a selected write over the labels, so that selecting the write moves nothing. */
function drawCallout(context: LaneContext, write: RejectedWriteView, centre: number): Mark[] {
  const { trackWidth, t } = context;
  const [text, error] = [formatRejection(context, write).join(' '), formatError(write, t)];
  const width = Math.max(measureText(text, CAPTION_STYLE), measureText(error, ERROR_STYLE)) + 16;
  const x = Math.max(0, Math.min(centre - width / 2, trackWidth - width));
  return [
    drawRect([x, 1], [width, 29], { radius: 3, fill: 'bg-2', stroke: COLOUR }),
    drawText(text, [x + 6, 14], CAPTION_STYLE),
    drawText(error, [x + 6, 26], ERROR_STYLE),
  ];
}

/** Draws a batch that the broker has not received yet. */
export function drawIncomingBatch(context: LaneContext): Mark[] {
  const { incoming, cellWidth, geometry, columns, trackWidth, t } = context;
  if (incoming === null) return [];
  const count = Math.min(BATCH_CELLS_MAX, Math.max(1, incoming.keys.length));
  const end = columns.getX(context.lane.logEndOffset);
  const x = Math.min(end + cellWidth * 1.1, trackWidth - count * cellWidth - 6);
  const middle = geometry.blockY + geometry.blockHeight / 2;
  const marks: Mark[] = [];
  for (let index = 0; index < count; index++) {
    const isLast = index === count - 1;
    marks.push(
      ...drawCell(context, {
        x: x + index * cellWidth,
        width: cellWidth - (isLast ? BATCH_GAP : 0),
        status: 'gap',
        isFirst: index === 0,
        isLast,
        text: labelRecord({ key: incoming.keys[index] ?? null, value: null }) || null,
      }),
    );
  }
  const arrowLength = Math.max(8, Math.min(cellWidth * 0.62, x - end - 16));
  marks.push(
    {
      kind: 'path',
      d: `M${x - 8} ${middle}h${-arrowLength}m6-4.5-6 4.5 6 4.5`,
      stroke: 'text-2',
      width: 1.5,
    },
    drawText(
      t('lane.writerEpoch', { writer: incoming.writer, epoch: incoming.epoch }),
      [x, geometry.labelY],
      { size: 11.5, font: 'ui', fill: 'text-2' },
    ),
  );
  return marks;
}
