/** Reads `scenario.json` and `verdicts.ndjson`. `core/lab-api/stored-run.ts` validates the fields that are displayed. */
import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { Json } from '#core/events/events.ts';
import type { SnapshotCheck, SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
import { ARCHIVE_FILES, readExtracted } from './entries.ts';
import { checkSkipped } from './stored-checks.ts';
import { readLines, tryParseJson } from './text-entry.ts';

const SCENARIO = v.object({
  id: v.pipe(v.string(), v.maxLength(200)),
  definition: v.optional(v.unknown(), null),
});
/** Each line is the result of one claim. */
const RESULT_LIMITS = { name: ARCHIVE_FILES.scenarioResults, linesMax: 1_000, lineBytesMax: 256 * 1024 };

/**
 * Returns the scenario of the snapshot extracted to `folder`, or null if it has no valid one, and checks that report what was
 * skipped.
 * @throws {InvalidSnapshotError} If there are too many results.
 */
export async function readScenario(
  disk: Disk,
  folder: string,
  task: YieldingTask,
): Promise<{ readonly scenario: SnapshotScenario | null; readonly checks: readonly SnapshotCheck[] }> {
  const path = `${folder}/${ARCHIVE_FILES.scenario}`;
  if (!disk.stat(path)?.isFile) return { scenario: null, checks: [] };
  const parsed = v.safeParse(SCENARIO, tryParseJson(disk.readFile(path)));
  if (!parsed.success) return { scenario: null, checks: checkSkipped(ARCHIVE_FILES.scenario, 1) };
  const verdicts: Json[] = [];
  let skipped = 0;
  for await (const line of readLines(readExtracted(disk, folder, RESULT_LIMITS.name), RESULT_LIMITS, task)) {
    const verdict = line && tryParseJson(line);
    if (typeof verdict === 'object' && verdict !== null) verdicts.push(verdict as Json);
    else skipped++;
  }
  const { id, definition } = parsed.output;
  return {
    scenario: { id, definition: definition as Json, verdicts },
    checks: checkSkipped(RESULT_LIMITS.name, skipped),
  };
}
