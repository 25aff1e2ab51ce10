/** The room that a scene needs, in CSS pixels before it is enlarged. */

import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { measureStageLane } from '../../../drawings/lane/lane-layout.ts';

/** On a stage of 1280×720, these widths enlarge the smallest text of a lane or of a diagram to 18 px. */
const LANES_WIDTH = 700;
const DIAGRAM_WIDTH = 880;
const DIAGRAM_HEIGHT = 340;
const FENCING_HEIGHT = 260;
const EPOCHS_HEIGHT = 132;
const TITLE_HEIGHT = 18;
const PRODUCERS_HEIGHT = 24;
/** Fits the labels and seven cells. */
const HALF_LANES_WIDTH = 500;
const PANEL_GAP = 2;
/** The narrowest panels that do not scroll sideways. */
const PANEL_WIDTHS = { producer: 530, buffer: 530, replicas: 700 } as const;

/**
 * Returns the size at which a scene is drawn without scrolling, except through the earlier rows of a sequence diagram.
 * @param isHalfWidth Whether the scene shares its row with another. Its lanes then leave less room after the log.
 */
export function measureScene(
  scene: Scene,
  isHalfWidth = false,
): { readonly width: number; readonly height: number } {
  if (scene.diagram === 'fencing') return { width: LANES_WIDTH, height: FENCING_HEIGHT };
  if (scene.diagram === 'lanes') {
    const heights = scene.panels.flatMap(({ title, view }) => [
      title && !hasInsetTitles(scene) ? TITLE_HEIGHT : 0,
      ...view.map(measureStageLane),
    ]);
    return {
      width: isHalfWidth ? HALF_LANES_WIDTH : LANES_WIDTH,
      height: sum(heights) + (scene.epochs ? EPOCHS_HEIGHT : 0) + (scene.producers ? PRODUCERS_HEIGHT : 0),
    };
  }
  return { width: Math.max(DIAGRAM_WIDTH, measurePanels(scene)), height: DIAGRAM_HEIGHT };
}

/** Returns true if a panel's title fits in its lane, which has no flags or transaction labels when consumers are omitted. */
export function hasInsetTitles({ diagram, omits }: Scene): boolean {
  return diagram === 'lanes' && omits?.includes('consumers') === true;
}

/** Returns the width that a scene's panels need side by side. Lanes are stacked and scroll, so they need none. */
export function measurePanels(scene: Scene): number {
  if (scene.diagram === 'fencing' || scene.diagram === 'lanes') return 0;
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
