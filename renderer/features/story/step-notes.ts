/** Finds the notes that belong to a step, for the window and the replay page alike. */
import { isSamePartition } from '#core/base/topic-partition.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import {
  findStepIndex,
  isInSpan,
  type Note,
  type Scene,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';

/** A note that is pinned to a record. */
export type RecordNote = Exclude<Note, { seq: number }>;

/** Returns the lanes that a scene draws from logs. */
export function listLanes(scene: Scene | undefined): readonly LaneView[] {
  if (scene?.diagram === 'fencing' || scene?.diagram === 'system') return scene.lanes;
  if (scene?.diagram === 'delivery') return scene.panels.flatMap(({ view }) => view?.lane ?? []);
  return scene?.diagram === 'lanes' ? scene.panels.flatMap(({ view }) => view) : [];
}

/** Returns the batch with a note's record, if the scene draws it. */
export function findBatch(scene: Scene | undefined, note: RecordNote) {
  return listLanes(scene)
    .flatMap((lane) => (isSamePartition(lane, note) ? lane.batches : []))
    .find(({ baseOffset, lastOffset }) => baseOffset <= note.offset && note.offset <= lastOffset);
}

/**
 * Returns the notes on a step's positions and on the records that it draws. A record's note is also on the last step at which its topic has its name.
 * @param index −1 if there are no steps, which returns all notes.
 */
export function listNotes(
  { notes, steps }: { readonly notes: readonly Note[]; readonly steps: readonly Pick<StoryStep, 'seq'>[] },
  index: number,
  scene: Scene | undefined,
): readonly Note[] {
  const position = steps[index]?.seq;
  return notes.filter((note) => {
    if ('seq' in note) return steps[findStepIndex({ steps }, note.seq)]?.seq === position;
    const last = steps.findLast(({ seq }) => isInSpan(note, seq)) ?? steps.at(-1);
    return last === steps[index] || (isInSpan(note, position) && findBatch(scene, note));
  });
}
