import type { Disk } from '#core/base/disk.ts';
import type { Json } from '#core/events/events.ts';
import type { SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
import { ARCHIVE_FILES } from './manifest.ts';

/**
 * Reads the scenario and its results from an extracted snapshot. Returns null if there is none or its files are not
 * valid JSON.
 */
export function readScenario(disk: Disk, folder: string): SnapshotScenario | null {
  const path = `${folder}/${ARCHIVE_FILES.scenario}`;
  if (!disk.exists(path)) return null;
  try {
    const { id, definition } = JSON.parse(disk.readFile(path).toString('utf8')) as {
      readonly id: string;
      readonly definition: Json;
    };
    const lines = disk.readFile(`${folder}/${ARCHIVE_FILES.verdicts}`).toString('utf8').split('\n');
    const verdicts = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Json);
    return { id: String(id), definition: definition ?? null, verdicts };
  } catch {
    return null;
  }
}
