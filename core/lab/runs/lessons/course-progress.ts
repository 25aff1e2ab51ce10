/** Stores which lessons and challenges the learner has finished, the solutions, and which predictions were wrong. */

import * as v from 'valibot';
import { solutionSchema } from '#core/lab-api/challenge-contract.ts';
import type { ChallengeId, LessonId } from '#core/lab-api/course-outline.ts';
import type { CourseProgress, LessonProgress } from '#core/lab-api/views/lesson-views.ts';
import type { StateStore } from '../../state-store.ts';

const KEY = 'course.progress';
const PROGRESS = v.record(
  v.string(),
  v.object({
    isFinished: v.optional(v.boolean()),
    isMissed: v.optional(v.boolean()),
    // A solution with a move that no longer exists must not invalidate all progress.
    solution: v.fallback(v.optional(solutionSchema), undefined),
  }),
);

/** Returns the saved progress. */
export function readProgress(state: StateStore): CourseProgress {
  return state.read(KEY, PROGRESS) ?? {};
}

/** Saves a change to the progress of a lesson or challenge. @throws {DiskError} */
export function updateProgress(
  state: StateStore,
  lesson: LessonId | ChallengeId,
  change: LessonProgress,
): void {
  const { [lesson]: previous, ...others } = readProgress(state);
  state.write(KEY, { ...others, [lesson]: { ...previous, ...change } });
}

/** Deletes all progress. @throws {DiskError} */
export function clearProgress(state: StateStore): void {
  state.write(KEY, {});
}
