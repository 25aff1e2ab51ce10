/** The room that a scene needs, in CSS pixels before it is enlarged. */

import { countColumns, measureCell } from '#core/lab-api/experiment/result-figure.ts';
import { PRODUCERS_MAX } from '#core/lab-api/views/delivery-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Bilingual } from '#core/lab-api/views/scenario-text.ts';
import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { CELL_WIDTH_MIN } from '../../../drawings/lane/lane-geometry.ts';
import { countLaneCells, measureStageLane } from '../../../drawings/lane/lane-layout.ts';
import { findRejectionAtEnd } from '../../../drawings/lane/lane-rejected-writes.ts';
import { layoutSlide } from '../../../drawings/system/slide-layout.ts';

/** On a stage of 1280×720, these widths enlarge the smallest text of a lane or of a diagram to 18 px. */
const LANES_WIDTH = 700;
const FENCING = { width: 712, height: 260 };
const DIAGRAM_WIDTH = 880;
const DISK_WIDTH = 820;
const DISK_HEIGHT = 304;
const SEGMENT_MAP_HEIGHT = 120;
const DIAGRAM_HEIGHT = 340;
/** A demo that was saved by version 0.6.0 or earlier has two partitions and a longer log. */
const TWO_LANE_FENCING = { width: 800, height: 388 };
const DELIVERY = { width: 696, row: 118, heading: 22, cellsMin: 5 };
/** A longer log in a delivery row needs the consumer's column too, so the received records go below it. */
export const CELLS_BESIDE_CONSUMER_MAX = 9;
/** The demo's logs fit `DELIVERY.width`. Those of an earlier version's demo are longer. */
const LONG_DELIVERY = { row: 146, widthMax: 880 };
/** A row with more cells than this takes `LONG_DELIVERY.widthMax`. */
const WIDE_CELLS_MIN = 11;
/** The parts of a result. `margin` is the width beside a row's cells, and `column` that of a monospace character. */
const RESULT = { margin: 400, column: 6.3, heading: 40, row: 24, groupRow: 31, producer: 54, line: 15 };
/** `margin` is the height of a kill table's header and footnote. */
const KILLS = { width: 800, margin: 100, row: 56 };
const EPOCHS_HEIGHT = 132;
const TITLE_HEIGHT = 18;
const TABLES_HEIGHT = 130;
/** The labels of a lane and the padding of its track. */
const LANE_MARGIN = 126;
const COMPARED_LANES_WIDTH = 500;
const PANEL_GAP = 2;
/** Two figures up to this height, such as single logs, are larger one above the other than side by side. */
const FLAT_HEIGHT = 160;
/** Every system view of a lesson has this height, so that its size does not change from page to page. */
const LESSON_HEIGHT = 358;
const TWO_COLUMNS_WIDTH = 700;
/** The narrowest panels that do not scroll sideways. */
const PANEL_WIDTHS = { producer: 530, buffer: 530, replicas: 700 } as const;

/**
 * Returns the size at which a scene is drawn without scrolling, except through the earlier rows of a sequence diagram.
 * @param isCompared Whether the scene shares the page with another. Its lanes then take only the room that their logs need.
 */
export function measureScene(
  scene: Scene,
  isCompared = false,
): { readonly width: number; readonly height: number } {
  if (scene.diagram === 'fencing') return scene.lanes.length > 1 ? TWO_LANE_FENCING : FENCING;
  if (scene.diagram === 'delivery') {
    const cells = countDeliveryCells(scene);
    if (cells > CELLS_BESIDE_CONSUMER_MAX)
      return {
        width: cells > WIDE_CELLS_MIN ? LONG_DELIVERY.widthMax : DELIVERY.width,
        height: scene.panels.length * LONG_DELIVERY.row,
      };
    const hasHeadings = !scene.omits?.includes('outcome') || scene.panels.some(({ title }) => title);
    return {
      width: DELIVERY.width,
      height: scene.panels.length * (DELIVERY.row + (hasHeadings ? DELIVERY.heading : 0)),
    };
  }
  if (scene.diagram === 'results') return measureResults(scene);
  if (scene.diagram === 'kills')
    return { width: KILLS.width, height: KILLS.margin + scene.table.rows.length * KILLS.row };
  if (scene.diagram === 'disk')
    return { width: DISK_WIDTH, height: isCompared ? SEGMENT_MAP_HEIGHT : DISK_HEIGHT };
  if (scene.diagram === 'system') {
    if (scene.script)
      return {
        width: isWide(scene) || scene.system.protocol ? DIAGRAM_WIDTH : TWO_COLUMNS_WIDTH,
        height: LESSON_HEIGHT,
      };
    return layoutSlide(scene.system, scene.lanes).size;
  }
  if (scene.diagram === 'lanes') {
    const heights = scene.panels.flatMap(({ title, view }) => [
      title && !hasInsetTitles(scene) ? TITLE_HEIGHT : 0,
      ...view.map(measureStageLane),
    ]);
    const extras = [scene.epochs ? EPOCHS_HEIGHT : 0, scene.database ? TABLES_HEIGHT : 0];
    const logWidth = LANE_MARGIN + countSceneCells(scene) * CELL_WIDTH_MIN;
    return {
      width: isCompared ? Math.max(COMPARED_LANES_WIDTH, logWidth) : LANES_WIDTH,
      height: sum([...heights, ...extras]),
    };
  }
  return { width: Math.max(DIAGRAM_WIDTH, measurePanels(scene)), height: DIAGRAM_HEIGHT };
}

function measureResults({ panels, footnote }: Extract<Scene, { diagram: 'results' }>) {
  const columns = panels.flatMap(({ rows }) => rows.map(({ cells }) => sum(cells.map(measureCell))));
  const width = Math.max(DELIVERY.width, Math.ceil(RESULT.margin + RESULT.column * Math.max(0, ...columns)));
  const countLines = (scale: number, ...texts: (Bilingual<string> | undefined)[]) => {
    const lengths = (['en', 'ko'] as const).map((language) =>
      sum(texts.map((each) => countColumns(each?.[language] ?? ''))),
    );
    return Math.ceil((Math.max(...lengths) * RESULT.column * scale) / width);
  };
  const heights = panels.map(({ title, verdict, producers, rows, omittedPartitions, omittedGroups }) => {
    const cards =
      Math.min(PRODUCERS_MAX, producers.length) * RESULT.producer +
      (producers.length > PRODUCERS_MAX ? RESULT.line : 0);
    const logs = sum(rows.map(({ isolation }) => (isolation ? RESULT.groupRow : RESULT.row)));
    const heading = RESULT.heading + (countLines(1.25, title, verdict?.text) - 1) * TITLE_HEIGHT;
    return heading + Math.max(cards, logs + (omittedPartitions + omittedGroups > 0 ? RESULT.line : 0));
  });
  return { width, height: sum(heights) + countLines(0.9, footnote) * RESULT.line };
}

/** Returns true if a scene is larger above another than beside it. */
export function isFlat(scene: Scene): boolean {
  return scene.diagram === 'system' ? isWide(scene) : measureScene(scene, true).height <= FLAT_HEIGHT;
}

/** Returns true if a system view has clients on both sides, or none because it is about a whole log. */
function isWide({ system, script }: Extract<Scene, { diagram: 'system' }>): boolean {
  const columns = new Set([
    ...system.clients.map(({ role }) => (role === 'consumer' ? 'consumers' : 'producers')),
    ...(script?.databases.map(({ column }) => column) ?? []),
  ]);
  return columns.size > 1 || system.clients.length === 0;
}

/** Returns the number of cells in the longest lane, so that all lanes of a scene share one scale. */
export function countSceneCells({ panels, omits }: Extract<Scene, { diagram: 'lanes' }>): number {
  // Without a flag or a rejected write, the cell after the log end is blank.
  const count = (lane: LaneView) =>
    countLaneCells(lane) - (omits?.includes('logEnd') && !findRejectionAtEnd(lane) ? 1 : 0);
  return Math.max(1, ...panels.flatMap(({ view }) => view.map(count)));
}

/** Returns the number of cells in the longest row. Short logs get the same count, so that two compared scenes share one scale. */
export function countDeliveryCells({ panels }: Extract<Scene, { diagram: 'delivery' }>): number {
  return Math.max(DELIVERY.cellsMin, ...panels.map(({ view }) => (view ? countLaneCells(view.lane) - 1 : 0)));
}

/** Returns true if a panel's title fits in its lane, which has no flags or transaction labels when consumers are omitted. */
export function hasInsetTitles({ diagram, omits }: Scene): boolean {
  return diagram === 'lanes' && omits?.includes('consumers') === true;
}

/** Returns the width that a scene's panels need side by side. Lanes are stacked and scroll, so they need none. */
export function measurePanels(scene: Scene): number {
  if (
    !('panels' in scene) ||
    scene.diagram === 'lanes' ||
    scene.diagram === 'delivery' ||
    scene.diagram === 'results'
  )
    return 0;
  const width =
    scene.diagram === 'sequence'
      ? Math.max(0, ...scene.panels.map(({ view }) => measureSequence(view)))
      : PANEL_WIDTHS[scene.diagram];
  return scene.panels.length * (width + PANEL_GAP);
}

/** Adds up the minimum widths of the columns of `SequenceGrid`. */
function measureSequence({ clients, roles }: SequenceView): number {
  return 72 + 96 * Math.max(0, clients.length - 1) + 128 * (roles.length + 1);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
