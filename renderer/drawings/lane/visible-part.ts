/** The groups of a lane that intersect the viewport. */
import type { Mark } from '../marks/mark.ts';
import type { LaneBlock, LaneFlag, LaneScene, MarkGroup } from './lane-scene.ts';

export interface VisiblePart {
  readonly scene: LaneScene;
  readonly spans: readonly MarkGroup[];
  readonly blocks: readonly LaneBlock[];
  readonly rows: readonly MarkGroup[];
  readonly markCount: number;
}

/** Returns the groups that overlap the pixel range `from`..`to` of the track. */
export function getVisiblePart(
  scene: LaneScene,
  view: { readonly from: number; readonly to: number },
): VisiblePart {
  const isVisible = (group: MarkGroup) => group.x <= view.to && group.x + group.width >= view.from;
  const spans = scene.spans.filter(isVisible);
  const blocks = scene.blocks.filter(isVisible);
  const rows = scene.rows.filter(isVisible);
  const lists = [...spans, ...blocks, ...rows, ...scene.flags, ...scene.rejections];
  const markCount = lists.reduce(
    (sum, group) => sum + group.marks.length,
    scene.background.length + scene.barrier.length + scene.incoming.length,
  );
  return { scene, spans, blocks, rows, markCount };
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
    ...scene.barrier,
    ...scene.rejections.flatMap((group) => group.marks),
    ...scene.incoming,
  ];
}

/** Translates a flag's marks to track coordinates. Requires flag paths to start with `M0`. */
function translateFlag(flag: LaneFlag): Mark[] {
  return flag.marks.map((mark): Mark => {
    if (mark.kind === 'line') return { ...mark, x1: mark.x1 + flag.x, x2: mark.x2 + flag.x };
    if (mark.kind === 'path') return { ...mark, d: mark.d.replace('M0 ', `M${flag.x} `) };
    return { ...mark, x: mark.x + flag.x };
  });
}
