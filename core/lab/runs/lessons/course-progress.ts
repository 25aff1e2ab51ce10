/** Stores which lessons and challenges the learner has finished, the work on challenges, and which predictions were wrong. */

import * as v from 'valibot';
import { solutionSchema, workSchema } from '#core/lab-api/challenge-contract.ts';
import type { ChallengeId, LessonId } from '#core/lab-api/course-outline.ts';
import type { CourseProgress, LessonProgress } from '#core/lab-api/views/lesson-views.ts';
import type { StateStore } from '../../storage/state-store.ts';

const KEY = 'course.progress';
const PROGRESS = v.record(
  v.string(),
  v.object({
    isFinished: v.optional(v.boolean()),
    isMissed: v.optional(v.boolean()),
    // A solution with a move that no longer exists must not invalidate all progress.
    solution: v.fallback(v.optional(solutionSchema), undefined),
    work: v.fallback(v.optional(workSchema), undefined),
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
  const progress = readProgress(state);
  const { [lesson]: previous, ...others } = progress;
  // The course continues from the last entry, and reviewing a solved challenge must not change that.
  const isReview = previous?.isFinished && change.work;
  state.write(KEY, { ...(isReview ? progress : others), [lesson]: { ...previous, ...change } });
}

/** Deletes all progress. @throws {DiskError} */
export function clearProgress(state: StateStore): void {
  state.write(KEY, {});
}
