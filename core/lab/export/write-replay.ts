/** Writes a source as a replay page: the prebuilt viewer (build/lib/replay-page.mjs) with a `Replay` as inert JSON. */

import { assert } from '#core/base/assert.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import { findStepRecipe, nameExportedRun } from '#core/lab-api/run-name.ts';
import { LANE_RECORDS, type LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { Story, StoryStep } from '#core/lab-api/views/story-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import { writeFile } from '#core/snapshot/save/write-file.ts';
import type { ResolvedSelection } from '#core/snapshot/source/resolve-selection.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';
import type { Source } from '../sources/source.ts';
import { readMotion } from '../views/story/read-motion.ts';
import { readScene } from '../views/story/read-scene.ts';
import { readLogLane } from './replay-lanes.ts';

/** Limits the JSON of a page's figures, so that the file can be sent by email and opens on a phone. */
export const FIGURE_BYTES_MAX = 8_000_000;
/** Limits the partitions of a page without steps. */
export const LANES_MAX = 32;
/** A keyframe passes too quickly to be scrolled, so it needs only the records that fit on screen. */
const KEYFRAME_RECORDS = 24;
const NO_SCENE: ReplayStep['scene'] = { diagram: 'lanes', atMs: 0, panels: [] };
const DATA_START_TAG = '<script type="application/json" id="replay">';

/** The contents of a replay page. */
export interface ReplayContents
  extends Pick<Replay, 'writtenBy' | 'createdAtMs' | 'isRedacted' | 'isFromBuiltInBroker' | 'report'> {
  /** The viewer, from `Installation.readReplayPage`. */
  readonly page: string;
  /** Returns the source at a position, or by default in the present. */
  readonly getSource: (at?: Seq) => Promise<Source>;
  readonly story: Story | null;
  /** The answers to its kept questions. */
  readonly slides?: readonly Omit<ReplayStep, 'seq'>[];
  /** The number of notes that the author wrote, some of which `story` may already lack. */
  readonly noteCount: number;
  /** The logs to draw, if no step draws them. */
  readonly selected: ResolvedSelection;
}

/**
 * Writes a replay page atomically, and returns checks that report what it omits.
 * @throws {TaskCancelledError} Also throws the errors of the source and the disk.
 */
export async function writeReplay(
  { disk, path, task }: { readonly disk: Disk; readonly path: string; readonly task: Task },
  { page, getSource, story, slides = [], noteCount, selected, ...origin }: ReplayContents,
): Promise<readonly SnapshotCheck[]> {
  task.beginPhase('read');
  const { title = '', description = '', notes = [], steps = [], isPartial = false } = story ?? {};
  const drawn = await drawSteps(story ?? { steps }, getSource, task);
  const source = await getSource();
  const partitions = await listSelected(source.logs, selected, task);
  const undrawn = drawn.length > 0 ? listUndrawn(partitions, steps) : partitions;
  // A lesson, the demo and a report choose their own pictures.
  const addsLogs =
    drawn.length === 0 || (undrawn.length > 0 && story?.subject === 'sandbox' && !origin.report);
  const logs = addsLogs ? await drawLogs(source.logs, undrawn, selected, task) : null;
  const omittedPartitions = logs?.omittedPartitions ?? undrawn.length;
  const replay: Replay = {
    ...origin,
    // Without steps there are only logs, which Apache Kafka may have written before the broker started on them.
    isFromBuiltInBroker: origin.isFromBuiltInBroker && steps.length > 0,
    title,
    name: nameExportedRun(story),
    description,
    notes,
    isPartial,
    omittedPartitions,
    steps: [
      ...drawn,
      ...[...(logs ? [logs.step] : []), ...slides].map((step, index) => ({
        ...step,
        seq: (drawn.at(-1)?.seq ?? -1) + 1 + index,
      })),
    ],
  };
  await writeFile(disk, path, { chunks: fillPage(page, replay), kind: 'html', task });
  const omittedNotes = noteCount - replay.notes.length;
  const checks: (SnapshotCheck | false)[] = [
    steps.length === 0 && { check: 'noSteps', outcome: 'note', params: {} },
    omittedNotes > 0 && { check: 'notesOmitted', outcome: 'note', params: { count: omittedNotes } },
    omittedPartitions > 0 && {
      check: 'partitionsOmitted',
      outcome: 'note',
      params: { count: omittedPartitions },
    },
  ];
  return checks.filter((check) => check !== false);
}

/** Draws every step. One that exceeds its share of the remaining `FIGURE_BYTES_MAX` loses its motion, then records, then its figure. */
async function drawSteps(
  { steps, recipes }: Pick<Story, 'steps' | 'recipes'>,
  getSource: ReplayContents['getSource'],
  task: Task,
): Promise<readonly ReplayStep[]> {
  const drawn: ReplayStep[] = [];
  let bytesLeft = FIGURE_BYTES_MAX;
  for (const told of steps) {
    const { seq, narration, figure } = told;
    const bytesMax = bytesLeft / (steps.length - drawn.length);
    const seek = (at = seq) => getSource(at);
    const fitted = await readFitting(bytesMax, task, (recordsMax) => readScene(seek, figure, recordsMax));
    const previous = steps[drawn.length - 1] ?? null;
    const motion = fitted && (await readMotion(seek, figure, previous, KEYFRAME_RECORDS));
    // A scene is large, so it is serialised only once to be measured.
    const motionBytes = motion ? measureJson({ motion }) - '}'.length : 0;
    const isMoving = fitted !== undefined && fitted.bytes + motionBytes <= bytesMax;
    const { view: scene, bytes } = fitted ?? { view: NO_SCENE, bytes: measureJson(NO_SCENE) };
    const step = { seq, narration, recipe: findStepRecipe(told, recipes) };
    drawn.push({ ...step, scene: isMoving ? { ...scene, motion } : scene });
    bytesLeft -= measureJson({ ...step, scene: {} }) - '{}'.length + bytes + (isMoving ? motionBytes : 0);
  }
  return drawn;
}

/** Reads a view with ever fewer records until its JSON fits. Returns undefined if it never does. */
async function readFitting<View>(
  bytesMax: number,
  task: Task,
  read: (recordsMax: number) => Promise<View>,
): Promise<{ readonly view: View; readonly bytes: number } | undefined> {
  for (let recordsMax = LANE_RECORDS; recordsMax > 0; recordsMax = Math.floor(recordsMax / 4)) {
    const view = await read(recordsMax);
    const bytes = measureJson(view);
    await task.yieldIfDue(bytes);
    if (bytes <= bytesMax) return { view, bytes };
  }
  return undefined;
}

function measureJson(value: unknown): number {
  return Buffer.byteLength(toInertJson(value));
}

async function listSelected(logs: LogSource, { partitionFilter }: ResolvedSelection, task: Task) {
  if (logs.loadDirectory) await task.race(logs.loadDirectory());
  return (await logs.listPartitions(task)).filter((view) => isUserTopic(view.topic) && partitionFilter(view));
}

/** Returns the partitions that have records, but whose topic is in no step's figure. */
function listUndrawn(partitions: readonly SourcePartitionView[], steps: Story['steps']) {
  // An authored panel without topics has them all, whereas a moment without a topic draws no log.
  const draws = ({ narration, figure }: StoryStep, topic: string) =>
    figure.panels.some(
      ({ topics }) => topics.includes(topic) || (topics.length === 0 && narration.kind !== 'moment'),
    );
  return partitions.filter(
    ({ topic, logStartOffset, logEndOffset }) =>
      logEndOffset > logStartOffset && !steps.some((step) => draws(step, topic)),
  );
}

/** Returns one step that draws the selected partitions, beginning with those that have records. */
async function drawLogs(
  logs: LogSource,
  all: readonly SourcePartitionView[],
  { selection }: ResolvedSelection,
  task: Task,
) {
  const readable = all.filter(({ isLsoKnown, isOffline }) => isLsoKnown && !isOffline);
  const filled = readable.filter((view) => view.logEndOffset > view.logStartOffset);
  const empty = readable.length > LANES_MAX ? [] : readable.filter((view) => !filled.includes(view));
  const wanted = [...filled, ...empty].slice(0, LANES_MAX);
  const lanes: LaneView[] = [];
  for (const view of wanted) {
    const lane = await readFitting(FIGURE_BYTES_MAX / wanted.length, task, (recordsMax) =>
      readLogLane(logs, view, { ...selection, recordsMax }, task),
    );
    if (lane !== undefined) lanes.push(lane.view);
  }
  const step: Omit<ReplayStep, 'seq'> = {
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
