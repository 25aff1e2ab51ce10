/** Draws a row for each of the user's consumers: the records it received, its group's committed offset and its lag. */

import type { LaneMemberView } from '#core/lab-api/views/client-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { Labels } from '../labels/labels.ts';
import { drawLine, drawRect, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, measureText } from '../marks/text-width.ts';
import { type LaneGeometry, TRACK_START } from './lane-geometry.ts';
import { drawConsumerRow } from './lane-rows.ts';
import type { LaneContext, LanePointer, MarkGroup } from './lane-scene.ts';

/** Height of a consumer group's line below a lane of size `card`. */
export const POINTER_HEIGHT = 19;
const LAG_LINE_HEIGHT = 24;
/** Keeps the label of a long lag arrow near the log end, where the lane is scrolled to. */
const LAG_LABEL_DISTANCE_MAX_PX = 160;
const NAME_STYLE = { size: 12, weight: 600, font: 'ui' } as const;
const NOTE_STYLE = { size: 11.5, font: 'ui' } as const;

/** Returns the top of a member's row, or the bottom of all rows if `row` is their count. */
export function getMemberY({ consumerY, consumerHeight }: LaneGeometry, row: number): number {
  return consumerY[0] + row * (consumerHeight + LAG_LINE_HEIGHT);
}

/** Returns the accessible name of a member's row. */
export function formatMemberName(
  partition: string,
  member: LaneMemberView,
  highWatermark: number,
  t: Translate,
): string {
  const waiting = member.blockingLso === null ? [] : [t('lane.waitsAt', { offset: member.blockingLso })];
  return [
    partition,
    ...formatLabels(member, t),
    ...formatProgress(member, highWatermark, t),
    ...waiting,
  ].join(', ');
}

function formatLabels(
  { role, name, isolation, groupId, isAssigned }: LaneMemberView,
  t: Translate,
): [string, string] {
  const detail = isolation ?? t('lane.group', { groupId });
  return [t('lane.member', { role: role ?? 'external', name }), isAssigned ? detail : t('lane.notAssigned')];
}

function formatProgress(
  { committedOffset, lag }: LaneMemberView,
  highWatermark: number,
  t: Translate,
): string[] {
  if (committedOffset === null) return [t('lane.noCommit')];
  const committed = t('lane.committed', { offset: committedOffset });
  if (committedOffset > highWatermark) return [committed, t('lane.beyondEnd')];
  return lag === null ? [committed] : [committed, t('lane.lag', { lag })];
}

/** Returns a pointer per consumer group: to the LSO while its assigned member waits there, or else to its committed offset. */
export function layoutPointers({ lane, columns, geometry, draws, t }: LaneContext): LanePointer[] {
  const groups = new Map<string, LaneMemberView>();
  for (const member of lane.members ?? [])
    if (!groups.get(member.groupId)?.isAssigned) groups.set(member.groupId, member);
  const groupIds = new Labels([...groups.keys()], 'name');
  return [...groups.values()].map((member) => {
    const { name, groupId, blockingLso, committedOffset } = member;
    const isWaiting = blockingLso !== null;
    const progress = formatProgress(member, lane.highWatermark, t).slice(0, draws('lag') ? 2 : 1);
    const text = isWaiting ? t('lane.memberWaits', { name }) : `${groupId}: ${progress.join(', ')}`;
    const offset = blockingLso ?? committedOffset;
    const x = offset === null ? null : offset < lane.fromOffset ? -1 : columns.getX(offset);
    const shortText = isWaiting || groups.size > 1 ? text : progress.join(', ');
    return { x, text, shortText, shorten: groupIds.within(groupId), size: geometry.keySize, isWaiting };
  });
}

/** Draws a pointer relative to the visible range of the track. It stays in view, and turns towards a position outside the range. */
export function drawPointer(
  pointer: LanePointer,
  { from, to }: { readonly from: number; readonly to: number },
): Mark[] {
  const fill = pointer.isWaiting ? 'accent' : 'text-2';
  const style = { ...NAME_STYLE, size: pointer.size, weight: pointer.isWaiting ? 600 : 400, fill };
  const width = to - from;
  const fitLabel = (room: number) =>
    findFittingLabel([pointer.text], room, style) ?? pointer.shorten(pointer.shortText, room, style);
  if (pointer.x === null) return [drawText(fitLabel(width - TRACK_START), [TRACK_START, 14], style)];
  const x = Math.max(5, Math.min(width - 5, pointer.x - from - 1));
  const shape = pointer.x < from ? 'm-5 5l9-5v10z' : pointer.x > to ? 'm5 5l-9-5v10z' : 'l5 9h-10z';
  const isAfter = x < width / 2 || x + 10 + measureText(pointer.text, style) <= width;
  const text = fitLabel((isAfter ? width - x : x) - 10);
  return [
    { kind: 'path', d: `M${x} 5${shape}`, fill },
    drawText(text, [isAfter ? x + 10 : x - 10, 14], { ...style, anchor: isAfter ? 'start' : 'end' }),
  ];
}

/** Draws the members' names in a label column of `width` pixels. */
export function drawMemberLabels({ lane, geometry, t }: LaneContext, width: number): Mark[] {
  const rows = (lane.members ?? []).map((member) => formatLabels(member, t));
  const labels = new Labels(rows.flat(), 'name');
  return rows.flatMap(([name, detail], row) => {
    const y = getMemberY(geometry, row);
    return [
      drawText(labels.fit(name, width, NAME_STYLE), [0, y + 12], { ...NAME_STYLE, fill: 'text-1' }),
      drawText(labels.fit(detail, width, { size: 10.5 }), [0, y + 27], { size: 10.5, fill: 'text-2' }),
    ];
  });
}

/** Draws the members' rows on the track. */
export function drawMemberRows(context: LaneContext): MarkGroup[] {
  const { lane, geometry, trackWidth } = context;
  return (lane.members ?? []).flatMap((member, row) => {
    const y = getMemberY(geometry, row);
    // The records that an external consumer received are unknown, so its row shows only the lag.
    const isExternal = member.role === null;
    const marks = drawLag(context, member, y + (isExternal ? 0 : geometry.consumerHeight) + 11);
    const cells = isExternal ? [] : drawConsumerRow(context, member, y);
    return [...cells, { key: `lag${row}`, x: 0, width: trackWidth, marks }];
  });
}

/** Draws an arrow from the committed offset to the high watermark, and labels both. */
function drawLag({ lane, columns, t }: LaneContext, member: LaneMemberView, y: number): Mark[] {
  const end = columns.getX(lane.highWatermark) - 3;
  const start = Math.min(end, columns.getX(member.committedOffset ?? lane.highWatermark));
  const measure = (text: string): number => measureText(text, NOTE_STYLE) + 8;
  const drawNote = (text: string, x: number): Mark[] => [
    drawRect([x, y - 8], [measure(text), 16], { fill: 'bg-2' }),
    drawText(text, [x + 4, y + 4], { ...NOTE_STYLE, fill: 'text-1' }),
  ];
  const label = formatProgress(member, lane.highWatermark, t).join(', ');
  const leftX = start - measure(label) - 4;
  const outerLabel = drawNote(label, leftX >= 0 ? leftX : Math.max(TRACK_START, end + 6));
  if (start === end) return outerLabel;
  const arrow: Mark[] = [
    drawLine([start, y], [end, y], { stroke: 'text-2' }),
    { kind: 'path', d: `M${start} ${y}l7-4v8zM${end} ${y}l-7-4v8z`, fill: 'text-2' },
  ];
  if (measure(label) + 16 > end - start) return [...arrow, ...outerLabel];
  const centre = Math.max((start + end) / 2, end - LAG_LABEL_DISTANCE_MAX_PX);
  return [...arrow, ...drawNote(label, centre - measure(label) / 2)];
}
