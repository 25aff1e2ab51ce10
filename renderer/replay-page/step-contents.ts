/** Finds the lanes, notes and terms that belong to a step of a replay. */
import { isSamePartition } from '#core/base/topic-partition.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Replay } from '#core/lab-api/views/replay-views.ts';
import { findStepIndex, type Note, type Scene } from '#core/lab-api/views/story-views.ts';
import { splitTerms, type TermId } from '../ui/terms/terms.ts';

/** The terms that each diagram draws as labels. */
const FIGURE_TERMS: { readonly [Diagram in Scene['diagram']]: readonly TermId[] } = {
  fencing: ['epoch', 'coordinator', 'pid', 'marker', 'readCommitted', 'lso', 'hw', 'leo'],
  lanes: ['lso', 'hw', 'leo'],
  sequence: ['ack', 'sequence'],
  producer: ['partitioner', 'batchSize', 'lingerMs'],
  replicas: ['isr', 'hw', 'leo'],
};

/** Returns the lanes that a scene draws. */
export function listLanes(scene: Scene): readonly LaneView[] {
  if (scene.diagram === 'fencing') return scene.lanes;
  return scene.diagram === 'lanes' ? scene.panels.flatMap(({ view }) => view) : [];
}

/** Returns the offset after the last one that a lane draws. */
export function getLaneEnd({ untilOffset, logEndOffset }: LaneView): number {
  return untilOffset ?? logEndOffset;
}

/** Returns the notes of a step. A note on a record belongs to each step that draws the record, or else to the last. */
export function listNotes(replay: Replay, index: number): readonly Note[] {
  return replay.notes.filter((note) => {
    if ('seq' in note) return findStepIndex(replay, note.seq) === index;
    const isDrawn = replay.steps.map(({ scene }) =>
      listLanes(scene).some(
        (lane) =>
          isSamePartition(lane, note) && note.offset >= lane.fromOffset && note.offset < getLaneEnd(lane),
      ),
    );
    return isDrawn.includes(true) ? isDrawn[index] : index === replay.steps.length - 1;
  });
}

/** Returns the terms in a step's text, and then those in its figure. */
export function listTerms(text: string, scene: Scene): readonly TermId[] {
  return [
    ...new Set([...splitTerms(text).flatMap(({ term }) => term ?? []), ...FIGURE_TERMS[scene.diagram]]),
  ];
}
