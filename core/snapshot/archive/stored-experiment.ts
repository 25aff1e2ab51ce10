/** Writes and reads `experiment.json`. It is parsed only on request, so a file whose experiment is unusable still opens. */
import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { NewerRevisionError, StoredFormat } from '#core/base/stored-format.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { isWithinLimits } from '#core/lab-api/experiment/check-limits.ts';
import {
  EXPERIMENT,
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentView,
  type MissingExperiment,
} from '#core/lab-api/experiment/experiment.ts';
import { findStepList } from '#core/lab-api/experiment/experiment-clients.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { type ListSetting, listRecordTopics } from '#core/lab-api/records/list-setting.ts';
import { countRecordBytes, LIST_BYTES_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';
import { findUnsentTopics } from '../scope/sent-records.ts';
import { ARCHIVE_FILES, toListEntry } from './entries.ts';
import { type ExportedList, readListFile } from './list-file.ts';
import type { SnapshotManifest } from './manifest.ts';
import { countJsonValues, tryParseJson } from './text-entry.ts';

const FORMAT = new StoredFormat();
const FILE_BYTES_MAX = 8 * 1024 * 1024;
/** The limit of all lists of an experiment, and of those of its base, which the player keeps in memory. */
const LISTS_BYTES_MAX = 4 * LIST_BYTES_MAX;

/** An experiment with its lists by ID, or why there is none. */
export type LoadedExperiment =
  | {
      readonly experiment: Experiment;
      readonly lists: ReadonlyMap<string, ExportedList['records']>;
    }
  | MissingExperiment;

/** Returns the contents of the entry. */
export function formatExperiment(experiment: Experiment): string {
  return `${JSON.stringify({ revision: FORMAT.revision, ...experiment })}\n`;
}

/** Returns the experiment of the snapshot extracted to `folder` with its lists. */
export async function readExperimentFile(
  disk: Disk,
  folder: string,
  manifest: Pick<SnapshotManifest, 'missingExperiment' | 'unsentTopics'>,
  task: YieldingTask,
): Promise<LoadedExperiment> {
  const path = `${folder}/${ARCHIVE_FILES.experiment}`;
  const stat = disk.stat(path);
  if (!stat?.isFile)
    return { missing: manifest.missingExperiment ?? 'older', unsentTopics: manifest.unsentTopics };
  if (stat.size > FILE_BYTES_MAX) return { missing: 'tooLarge' };
  const loaded = await loadLists(parseExperiment(disk.readFile(path)), ({ id }) =>
    readListFile(disk, `${folder}/${toListEntry(id)}`, task).catch((error: unknown) => {
      if (error instanceof LabError) return [];
      throw error;
    }),
  );
  if ('missing' in loaded) return loaded;
  const { experiment, lists } = loaded;
  if (!experiment.base || experiment.unsentTopics) return loaded;
  // Version 0.11.0 did not store them with a changed run.
  const unsentTopics = [...new Set(findUnsentTopics({ ...experiment.base, lists }, loaded))];
  return { experiment: { ...experiment, unsentTopics }, lists };
}

/** Validates the contents of the entry, beginning with the cheapest checks. */
export function parseExperiment(bytes: Buffer): ExperimentView {
  if (bytes.length > FILE_BYTES_MAX || countJsonValues(bytes) === Infinity) return { missing: 'tooLarge' };
  try {
    const stored = FORMAT.upgrade(ARCHIVE_FILES.experiment, tryParseJson(bytes));
    const steps = stored?.['steps'];
    if (Array.isArray(steps) && steps.length > EXPERIMENT_LIMITS.steps) return { missing: 'tooLarge' };
    const { success, output } = v.safeParse(EXPERIMENT, stored, { abortEarly: true });
    if (!success) return { missing: 'invalid' };
    if (output.steps.length === 0) return { missing: 'empty' };
    return isWithinLimits(output) ? { experiment: output } : { missing: 'tooLarge' };
  } catch (error) {
    if (error instanceof NewerRevisionError) return { missing: 'invalid' };
    throw error;
  }
}

/** Adds the lists that an experiment's steps use. Each may lack only its end, and may name only the topics that its step declares. */
export async function loadLists(
  view: ExperimentView,
  readList: (list: ListSetting) => Promise<readonly (ListRecord | null)[]>,
): Promise<LoadedExperiment> {
  if ('missing' in view) return view;
  const lists = new Map<string, ExportedList['records']>();
  const { steps, base } = view.experiment;
  let bytes = 0;
  for (const list of [...steps, ...(base?.experiment.steps ?? [])].flatMap(
    (step) => findStepList(step) ?? [],
  )) {
    const known = lists.get(list.id);
    const lines = known ?? (await readList(list));
    const records = lines.filter((record) => record !== null);
    const hasStart = lines.length === list.count && !lines.slice(0, records.length).includes(null);
    const isDeclared = listRecordTopics(records).every((topic) => list.topics.includes(topic));
    if (!hasStart || !isDeclared) return { missing: 'invalid' };
    for (const record of known ? [] : records) bytes += countRecordBytes(record);
    if (bytes > LISTS_BYTES_MAX * (base ? 2 : 1)) return { missing: 'tooLarge' };
    lists.set(list.id, lines);
  }
  return { ...view, lists };
}
