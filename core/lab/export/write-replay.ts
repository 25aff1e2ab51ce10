/** Writes a source as a replay page: the prebuilt viewer (build/lib/replay-page.mjs) with a `Replay` as inert JSON. */

import { assert } from '#core/base/assert.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import { writeFile } from '#core/snapshot/save/write-file.ts';
import type { ResolvedSelection } from '#core/snapshot/source/resolve-selection.ts';
import type { LogSource } from '../sources/logs/log-source.ts';
import type { Source } from '../sources/source.ts';
import { readScene } from '../views/story/read-scene.ts';
import { readLogLane } from './replay-lanes.ts';

/** Limits the JSON of a page's figures, so that the file can be sent by email and opens on a phone. */
export const FIGURE_BYTES_MAX = 8_000_000;
/** Limits the partitions of a page without steps. */
export const LANES_MAX = 32;
const DATA_START_TAG = '<script type="application/json" id="replay">';

/** The contents of a replay page. */
export interface ReplayContents extends Pick<Replay, 'writtenBy' | 'createdAtMs' | 'isRedacted' | 'report'> {
  /** The viewer, from `Installation.readReplayPage`. */
  readonly page: string;
  /** Returns the source at a position, or by default in the present. */
  readonly getSource: (at?: Seq) => Promise<Source>;
  readonly story: Story | null;
  /** The number of notes that the author wrote, some of which `story` may already lack. */
  readonly noteCount: number;
  /** The logs to draw if the story has no steps. */
  readonly selected: ResolvedSelection;
}

/**
 * Writes a replay page atomically, and returns checks that report what it omits.
 * @throws {TaskCancelledError} Also throws the errors of the source and the disk.
 */
export async function writeReplay(
  { disk, path, task }: { readonly disk: Disk; readonly path: string; readonly task: Task },
  { page, getSource, story, noteCount, selected, ...origin }: ReplayContents,
): Promise<readonly SnapshotCheck[]> {
  task.beginPhase('read');
  const { title = '', description = '', notes = [], steps = [], isPartial = false } = story ?? {};
  const drawn = await takeWithinLimit(steps.toReversed(), task, async ({ seq, narration, figure }) => ({
    seq,
    narration,
    scene: await readScene((at = seq) => getSource(at), figure),
  }));
  const omittedSteps = steps.length - drawn.length;
  const lastOmittedSeq = steps[omittedSteps - 1]?.seq ?? -1;
  const logs = drawn.length > 0 ? null : await drawLogs((await getSource()).logs, selected, task);
  const omittedPartitions = logs?.omittedPartitions ?? 0;
  const replay: Replay = {
    ...origin,
    title,
    description,
    notes: notes.filter((note) =>
      'seq' in note ? note.seq > lastOmittedSeq : selected.partitionFilter(note),
    ),
    isPartial,
    omittedSteps,
    omittedPartitions,
    steps: logs === null ? drawn.toReversed() : [logs.step],
  };
  await writeFile(disk, path, { chunks: fillPage(page, replay), kind: 'html', task });
  const omittedNotes = noteCount - replay.notes.length;
  const checks: (SnapshotCheck | false)[] = [
    steps.length === 0 && { check: 'noSteps', outcome: 'note', params: {} },
    omittedSteps > 0 && { check: 'stepsOmitted', outcome: 'note', params: { count: omittedSteps } },
    omittedNotes > 0 && { check: 'notesOmitted', outcome: 'note', params: { count: omittedNotes } },
    omittedPartitions > 0 && {
      check: 'partitionsOmitted',
      outcome: 'note',
      params: { count: omittedPartitions },
    },
  ];
  return checks.filter((check) => check !== false);
}

/** Reads items in order until their JSON would exceed `FIGURE_BYTES_MAX`. */
async function takeWithinLimit<Item, View>(
  items: readonly Item[],
  task: Task,
  read: (item: Item) => Promise<View>,
): Promise<readonly View[]> {
  const views: View[] = [];
  let totalBytes = 0;
  for (const item of items) {
    const view = await read(item);
    const bytes = Buffer.byteLength(toInertJson(view));
    totalBytes += bytes;
    if (totalBytes > FIGURE_BYTES_MAX) break;
    views.push(view);
    await task.yieldIfDue(bytes);
  }
  return views;
}

/** Returns one step that draws the selected partitions, preferring those with records. */
async function drawLogs(logs: LogSource, { selection, partitionFilter }: ResolvedSelection, task: Task) {
  if (logs.loadDirectory) await task.race(logs.loadDirectory());
  const all = (await logs.listPartitions(task)).filter(
    (view) => isUserTopic(view.topic) && partitionFilter(view),
  );
  const readable = all.filter(({ isLsoKnown, isOffline }) => isLsoKnown && !isOffline);
  const wanted =
    readable.length > LANES_MAX
      ? readable.filter((view) => view.logEndOffset > view.logStartOffset)
      : readable;
  const lanes = await takeWithinLimit(wanted.slice(0, LANES_MAX), task, (view) =>
    readLogLane(logs, view, selection, task),
  );
  const step: ReplayStep = {
    seq: 0,
    narration: null,
    scene: { diagram: 'lanes', atMs: 0, panels: [{ view: lanes }] },
  };
  return { step, omittedPartitions: all.length - lanes.length };
}

/** Returns JSON without `<`, which is the only character that can end a script element or change how it is parsed. */
function toInertJson(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}

/** Yields the file step by step, so that the event loop can run in between. */
export function* fillPage(page: string, { steps, ...rest }: Replay): Generator<Buffer, void> {
  assert(page.includes(DATA_START_TAG), 'the replay page has an element for its data');
  const position = page.indexOf(DATA_START_TAG) + DATA_START_TAG.length;
  yield Buffer.from(`${page.slice(0, position)}${toInertJson(rest).slice(0, -1)},"steps":[`);
  for (const [index, step] of steps.entries())
    yield Buffer.from(`${index > 0 ? ',' : ''}${toInertJson(step)}`);
  yield Buffer.from(`]}${page.slice(position)}`);
}
