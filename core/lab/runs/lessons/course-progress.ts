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

/** Earlier versions stored the outcomes of each run here, under keys such as `linger 4.x 2`. */
const FORMER_KEY = 'scenarios.progress';
const FORMER_PROGRESS = v.record(v.string(), v.array(v.object({ ok: v.boolean() })));
/** The lesson that replaces each scenario of those versions. */
const SUCCESSORS = new Map<string | undefined, LessonId>([
  ['one-record-one-partition', 'partitions-and-offsets'],
  ['same-key-same-partition', 'record-keys'],
  ['more-partitions', 'adding-partitions'],
  ['keyless-in-turn', 'keyless-records'],
  ['batch-size-bound', 'batch-size'],
  ['linger', 'linger-time'],
  ['buffer-memory', 'full-buffer'],
  ['codecs', 'compression'],
  ['at-most-once', 'lost-records'],
  ['at-least-once', 'duplicates'],
  ['known-retry', 'idempotence'],
  ['order-kept', 'ordering'],
  ['idempotence-default', 'idempotence-settings'],
  ['once-and-again', 'producer-restart'],
  ['markers-take-offsets', 'atomic-writes'],
  ['prepare-and-complete', 'transaction-protocol'],
  ['readers-side-by-side', 'read-committed'],
  ['consume-process-produce', 'exactly-once'],
  ['killed-mid-transaction', 'crashed-producer'],
  ['zombie-is-fenced', 'zombie-producer'],
  ['acks-and-leader-failure', 'leader-failure'],
  ['below-min-isr', 'min-insync-replicas'],
]);

/** Returns the saved progress. Until there is any, the scenarios that an earlier version completed count as finished lessons. */
export function readProgress(state: StateStore): CourseProgress {
  return (
    state.read(KEY, PROGRESS) ??
    Object.fromEntries(
      Object.entries(state.read(FORMER_KEY, FORMER_PROGRESS) ?? {}).flatMap(([key, outcomes]) => {
        const lesson = SUCCESSORS.get(key.split(' ')[0]);
        return lesson && outcomes.some(({ ok }) => ok) ? [[lesson, { isFinished: true }]] : [];
      }),
    )
  );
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
