/** Combines and shrinks fault schedules, whatever a fault is and however a trial runs. */
import type { Random } from '#core/base/random.ts';

/** Yields every ordered pair of faults once, in random order. A fault is also paired with itself. */
export function* drawPairs<Fault>(
  faults: readonly Fault[],
  random: Random,
): Generator<readonly [Fault, Fault], void> {
  const pairs = faults.flatMap((first) => faults.map((second) => [first, second] as const));
  while (pairs.length > 0) yield* pairs.splice(random.nextInt(pairs.length), 1);
}

/**
 * Removes faults from a failed trial's schedule until each remaining one is needed, and returns the last trial that failed.
 * @param reproduce Runs a schedule, and returns its trial if that fails in the same way.
 */
export async function shrinkSchedule<Trial extends { readonly schedule: readonly unknown[] }>(
  failed: Trial,
  reproduce: (schedule: Trial['schedule'][number][]) => Promise<Trial | undefined>,
): Promise<Trial> {
  if (failed.schedule.length <= 1) return failed;
  for (const index of failed.schedule.keys()) {
    const smaller = await reproduce(failed.schedule.toSpliced(index, 1));
    if (smaller !== undefined) return shrinkSchedule(smaller, reproduce);
  }
  return failed;
}
