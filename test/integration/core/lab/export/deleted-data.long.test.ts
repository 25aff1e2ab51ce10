/** No export has a deleted record or the data of an unticked topic. `DELETION_SEEDS=1-100` runs more seeds. */
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { listActors } from '#core/lab-api/experiment/experiment-clients.ts';
import type { ExportTopicView, SavedRunKind } from '#core/lab-api/views/snapshot-views.ts';
import { selectTopics } from '../../../../../renderer/features/snapshots/export/select-topics.ts';
import { findMarkers } from '../../../../support/lab/find-markers.ts';
import {
  isOfDeletedRecord,
  MarkedLab,
  type Marker,
  TOPIC_NAMES,
} from '../../../../support/lab/marked-lab.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { sample } from '../../../../support/sample.ts';
import { toNativePath } from '../../../../support/system/files.ts';

const [FIRST_SEED, LAST_SEED = FIRST_SEED] = process.env['DELETION_SEEDS']?.split('-').map(Number) ?? [];
/**
 * The default seeds cover a card's template after deleted records (5) and a deleted topic (12), a marker in a topic's successor (13), and a
 * deleted topic that only a card's list names (34).
 */
const SEEDS =
  FIRST_SEED && LAST_SEED
    ? Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index)
    : [5, 12, 13, 34];
const ACTION_COUNT = 24;
/** Every export simulates its kept question, which makes a seed several times as slow. */
const ASKING_SEEDS = sample(SEEDS.toReversed(), { long: 1 });

/** A source, and what it has of the model. */
interface Origin {
  readonly name: string;
  readonly source?: string;
  readonly place: SavedRunKind | undefined | null;
  /** The visit that it recorded; none for a directory. */
  readonly visit?: number;
}

function findRow(rows: readonly ExportTopicView[], { topic }: Marker): ExportTopicView | undefined {
  const keys =
    topic.deletedInVisit === undefined
      ? [topic.name]
      : [`${topic.name}@${topic.id}`, `${topic.name}@earlier`];
  return keys.flatMap((key) => rows.filter((row) => row.key === key))[0];
}

/** Returns true if a file with a marker's topic must have the marker. */
function isRequired(marker: Marker, format: 'fence' | 'html', { visit }: Origin): boolean {
  const { kind, topic } = marker;
  const isRecorded = marker.visit === visit;
  const hasLog = topic.deletedInVisit === undefined;
  if (isOfDeletedRecord(marker) || kind === 'unsent' || kind === 'question') return false;
  if (kind === 'stepnote') return isRecorded;
  if (kind === 'note') return visit !== undefined && (hasLog || isRecorded);
  if (format === 'html') return (kind === 'key' || kind === 'value') && hasLog;
  if (kind === 'id' || kind === 'group') return true;
  // The timeline has no headers, and a request that also has deleted records is omitted.
  return kind === 'client' ? isRecorded : hasLog || (isRecorded && kind !== 'header');
}

/** Checks that an experiment is valid, names only ticked topics, and uses only the clients that it starts. */
function expectSteps(
  view: ExperimentView,
  { markers }: MarkedLab,
  isTicked: (marker: Marker) => boolean,
): void {
  if ('missing' in view) {
    expect(['empty', 'unexported']).toContain(view.missing);
    return;
  }
  const ticked = markers.filter(isTicked).map(({ topic }) => topic);
  const started = new Set<string>();
  for (const step of view.experiment.steps) {
    for (const topic of step.topics)
      expect(ticked).toContainEqual(
        expect.objectContaining({ name: topic.name, createdAtMs: topic.createdAtMs }),
      );
    for (const name of TOPIC_NAMES.filter((each) => JSON.stringify(step).includes(`"topic":"${each}"`)))
      expect(ticked.map((topic) => topic.name)).toContain(name);
    for (const letter of step.started) started.add(letter);
    const { records, errors, fenced } = step.outcome;
    const named = [...records, ...errors, ...step.waiting].map(({ process }) => process);
    expect([...listActors(step), ...named, ...fenced].filter((letter) => !started.has(letter))).toEqual([]);
  }
}

async function expectExports(driver: ReplayLab, model: MarkedLab, origin: Origin): Promise<void> {
  const { source, place } = origin;
  const rows = await driver.calls['snapshots.listTopics']({ source });
  const story = source === undefined && { story: await model.readText() };
  const existing = rows.filter(({ isDeleted }) => !isDeleted);
  const expectFile = async (
    path: string,
    isAllowed: (marker: Marker) => boolean,
    isNeeded: typeof isAllowed,
  ) => {
    const found = await findMarkers(path);
    const list = (matches: typeof isAllowed) => model.markers.filter(matches).map(({ text }) => text);
    const has = ({ text }: Marker) => found.has(text.slice(0, 'MK0000'.length));
    const leaked = list((marker) => has(marker) && (!isAllowed(marker) || isOfDeletedRecord(marker)));
    const missing = list((marker) => !has(marker) && isAllowed(marker) && isNeeded(marker));
    expect({ leaked, missing }, `${path} of ${origin.name} after ${model.actions.join(', ')}`).toEqual({
      leaked: [],
      missing: [],
    });
  };
  for (const ticked of [undefined, existing, rows.filter(() => model.pick([true, false])), rows]) {
    // Without ticks, the export gets the selection that the command line passes by default.
    const selection = ticked
      ? selectTopics(rows, new Set(ticked.map(({ key }) => key)), place)
      : { includesDeleted: false };
    const isTicked = (marker: Marker) => (ticked ?? existing).some((row) => row === findRow(rows, marker));
    for (const format of selection ? (['fence', 'html'] as const) : []) {
      const path = await driver.export({ source, ...selection, ...story, format });
      await expectFile(path, isTicked, (marker) => isRequired(marker, format, origin));
      if (format === 'html') continue;
      const opened = await driver.calls['snapshots.open']({ path: toNativePath(path), upload: null });
      expect(opened.checks.filter(({ outcome }) => outcome === 'bad')).toEqual([]);
      expectSteps(await driver.calls['experiments.read']({ source: opened.archiveId }), model, isTicked);
      await driver.calls['opened.close']({ id: opened.archiveId });
    }
  }
  const hasNoContents = ({ kind }: Marker) =>
    !['key', 'value', 'header', 'unsent', 'question'].includes(kind);
  await expectFile(await driver.export({ source, redact: true }), hasNoContents, () => false);
  for (const { name: topic } of existing)
    for (const format of ['zip', 'csv', 'json'] as const) {
      const path = join(driver.folder, `${origin.name} ${topic} ${model.actions.length}.${format}`);
      const part =
        format === 'zip'
          ? ({ kind: 'partition' } as const)
          : ({ kind: 'records', format, fromOffset: 0, toOffset: null } as const);
      await driver.calls['snapshots.save']({ source, topic, partition: 0, part, path: toNativePath(path) });
      const isStored = (marker: Marker) =>
        findRow(rows, marker)?.key === topic && marker.kind !== 'note' && marker.place?.partition === 0;
      await expectFile(path, isStored, (marker) => !isOfDeletedRecord(marker));
    }
}

test.each(SEEDS)(
  'exports what is ticked and nothing that was deleted (seed %i)',
  async (seed) => {
    const driver = new ReplayLab(await SimLab.start(seed % 3 === 0 ? 3 : 1));
    const model = new MarkedLab(driver, seed, ASKING_SEEDS.includes(seed));
    while (model.actions.length < ACTION_COUNT || model.actions.at(-1)?.startsWith('restart'))
      await model.act();
    const { visit } = model;
    await expectExports(driver, model, { name: 'the sandbox', place: 'sandbox', visit });
    const story = await model.readText();
    const whole = await driver.export({ story });
    await expectExports(driver, model, {
      name: 'a snapshot',
      ...(await driver.open(whole)),
      place: null,
      visit,
    });

    await model.restart();
    await expectExports(driver, model, { name: 'the next launch', place: 'sandbox', visit: model.visit });
    const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
    const saved = await driver.open(requireNonNull(lastVisit, 'a saved run').path);
    await expectExports(driver, model, { name: 'the saved run', ...saved, place: null, visit });
  },
  600_000,
);
