import { join } from 'pathe';
import { afterAll, assert, beforeAll, describe, expect, it } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import { type ExerciseResult, exerciseSource } from '../../../../support/lab/exercise-source.ts';
import { pressAtRandom } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { sample } from '../../../../support/sample.ts';
import { createCrowdedEntries } from '../../../../support/snapshot/crowd-archive.ts';
import {
  type Entries,
  getLines,
  readEntries,
  setLines,
  writeEntries,
} from '../../../../support/snapshot/edit-archive.ts';
import { exaggerateArchive } from '../../../../support/snapshot/exaggerate-archive.ts';
import { createFuzzedEntries, listSeeds, ORIGINALS } from '../../../../support/snapshot/fuzzed-snapshots.ts';
import { mutateArchive, mutateDocument } from '../../../../support/snapshot/mutate-archive.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

const SEEDS = sample(listSeeds('1-6'), { long: 1 });
const TIMELINE = 'timeline.ndjson';
const MIB = 1024 * 1024;
const DEEP_JSON = '['.repeat(50_000) + ']'.repeat(50_000);

const folder = createTestDirectory();
let running: RunningLab;
let client: LabClient;
let original: Entries;

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
  original = await readEntries(ORIGINALS[0] ?? '');
});
afterAll(async () => {
  await running.stop();
  removeRecursively(folder);
});

function exerciseEntries(entries: Entries): Promise<ExerciseResult> {
  const path = join(folder, 'crafted.fence');
  writeEntries(path, entries);
  return exerciseSource(client, path);
}

function exerciseEdited(edit: (entries: Entries) => void): Promise<ExerciseResult> {
  const entries = new Map(original);
  edit(entries);
  return exerciseEntries(entries);
}

function editManifest(entries: Entries, changes: object): void {
  const manifest: object = JSON.parse(String(entries.get('pack.json')));
  entries.set('pack.json', Buffer.from(JSON.stringify({ ...manifest, ...changes })));
}

/** Returns the parameters of the checks that report skipped items. */
function listSkipped({ openFailure, responses }: ExerciseResult): readonly object[] {
  expect(openFailure).toBeNull();
  const archive = responses[0]?.value as SnapshotArchiveView;
  return archive.checks.filter(({ check }) => check === 'itemsSkipped').map(({ params }) => params);
}

it.each(ORIGINALS)('reads everything in the older snapshot %s', async (path) => {
  const result = await exerciseSource(client, path);
  expect(listSkipped(result)).toEqual([]);
  expect(result.responses.map(({ call }) => call)).toEqual(
    expect.arrayContaining(['diagrams.system', 'requests.read', 'logs.record', 'snapshots.export']),
  );
});

describe('an oversized snapshot', () => {
  it.each([
    ['pack.json', 16],
    [TIMELINE, 32],
    ['Timeline.ndjson', 32],
    ['baseline.ndjson', 8],
    ['story.json', 8],
    ['frames.pcap', 64],
    ['scenario.json', 1],
    ['verdicts.ndjson', 4],
  ])('is rejected if %s exceeds %i MiB', async (name, mib) => {
    const { openFailure } = await exerciseEdited((entries) => {
      entries.delete(name.toLowerCase());
      entries.set(name, Buffer.alloc(mib * MIB + 1, '\n'));
    });
    expect(openFailure?.message).toContain(`${name} is too large: ${mib * MIB + 1} bytes`);
  });

  it.each([
    [TIMELINE, '\n', 'more than 30000 lines'],
    ['verdicts.ndjson', '{}\n', 'more than 1000 lines'],
    ['frames.pcap', '\0', 'more than 200000 packets'],
    ['pack.json', '[', 'has too many values or levels'],
  ])('is rejected if %s has too many items', async (name, fill, message) => {
    const { openFailure } = await exerciseEdited((entries) => entries.set(name, Buffer.alloc(4 * MIB, fill)));
    expect(openFailure?.message).toContain(message);
  });
});

describe('a snapshot with invalid contents', () => {
  it('skips and reports invalid, deep, long and repeated events', async () => {
    const result = await exerciseEdited((entries) => {
      const lines = getLines(entries, TIMELINE);
      const empty = JSON.stringify({ seq: 1e9, atMs: 0, type: 'frame.exchanged', data: {} });
      setLines(entries, TIMELINE, [...lines, empty, 'null', DEEP_JSON, 'x'.repeat(2 * MIB), lines[0] ?? '']);
    });
    expect(listSkipped(result)).toEqual([{ file: TIMELINE, count: 5 }]);
  });

  it('skips and reports an append that ends after its log', async () => {
    const result = await exerciseEdited((entries) => {
      const timeline = String(entries.get(TIMELINE)).replace(
        /"lastOffset":\d+/,
        `"lastOffset":${2 ** 31 - 1}`,
      );
      entries.set(TIMELINE, Buffer.from(timeline));
    });
    expect(listSkipped(result)).toEqual([{ file: TIMELINE, count: 1 }]);
  });

  it('skips and reports the events beyond the limit on values', async () => {
    const result = await exerciseEdited((entries) => {
      const data = {
        transactionalId: 'a',
        partitions: Array(9_990).fill(''),
        isVerifyOnly: true,
        errorCode: 0,
      };
      const toLine = (_: unknown, i: number) =>
        JSON.stringify({ seq: i + 1, atMs: 0, type: 'txn.verified', data });
      setLines(entries, TIMELINE, Array.from({ length: 160 }, toLine));
    });
    expect(listSkipped(result)).toEqual([{ file: TIMELINE, count: 10 }]);
  });

  it('skips and reports unknown and incomplete checks', async () => {
    const checks = ['<b>', 'constructor', 'cutTail'].map((check) => ({ check, outcome: 'bad', params: {} }));
    const result = await exerciseEdited((entries) => editManifest(entries, { checks }));
    expect(listSkipped(result)).toEqual([{ file: 'pack.json', count: 3 }]);
  });

  it('skips and reports a deeply nested scenario', async () => {
    const scenario = Buffer.from(`{"id":"a","definition":${DEEP_JSON}}`);
    const result = await exerciseEdited((entries) => entries.set('scenario.json', scenario));
    expect(listSkipped(result)).toEqual([{ file: 'scenario.json', count: 1 }]);
  });

  it('skips and reports a directory in place of an index', async () => {
    const { responses } = await exerciseEdited((entries) => {
      const index = [...entries.keys()].find((name) => /__transaction_state.+\.index$/.test(name)) ?? '';
      entries.delete(index);
      entries.set(`${index}/entry`, Buffer.alloc(0));
    });
    const archive = responses[0]?.value as SnapshotArchiveView;
    expect(archive.checks.map(({ check }) => check)).toContain('entriesSkipped');
    expect(responses.map(({ call }) => call)).toContain('snapshots.plan');
  });

  it('reads transactions whose causes are the name of an object property', async () => {
    const { responses } = await exerciseEdited((entries) => {
      const rename = (line: string) => line.replace(/"cause":"\w+"/, '"cause":"constructor"');
      setLines(entries, TIMELINE, getLines(entries, TIMELINE).map(rename));
    });
    expect(responses.map(({ call }) => call)).toContain('transactions.list');
  });

  it('is rejected with the name of an invalid manifest field', async () => {
    const { openFailure } = await exerciseEdited((entries) => editManifest(entries, { createdAtMs: 1e300 }));
    expect(openFailure?.message).toContain('(createdAtMs)');
  });
});

it('bounds the system view of a snapshot with thousands of partitions, groups and transactions', async () => {
  const path = join(folder, 'crowded.fence');
  writeEntries(path, await createCrowdedEntries());
  const { archiveId: source, checks } = await client.call('snapshots.open', { path, upload: null });
  expect(checks.filter(({ check }) => check === 'itemsSkipped')).toEqual([]);
  const scene = await client.call('story.scene', {
    source,
    figure: { diagram: 'system', panels: [{ clientIds: [], topics: [] }] },
  });
  await client.call('opened.close', { id: source });
  assert(scene.diagram === 'system');
  const { clients, topics, transactions, links } = scene.system;
  expect(clients).toHaveLength(100);
  expect(links.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['read', 'write']));
  for (const { length } of [topics, transactions, links]) expect.soft(length).toBeLessThan(600);
});

it.each(SEEDS)('handles every call on the mutated snapshot of seed %i', async (seed) => {
  const { openFailure } = await exerciseEntries(await createFuzzedEntries(seed, mutateArchive));
  expect(openFailure?.message ?? '').not.toContain('checksum');
});

it.each(SEEDS)('handles every call on the exaggerated snapshot of seed %i', async (seed) => {
  const { openFailure } = await exerciseEntries(await createFuzzedEntries(seed, exaggerateArchive));
  expect(openFailure).toBeNull();
});

it.each(SEEDS)('reads and exports the mutated experiments of seed %i', async (seed) => {
  const driver = await ReplayLab.start();
  await pressAtRandom(driver.sim.lab, seed, 12, () => new StepLab(driver.sim).think(500));
  const exported = await readEntries(await driver.export());
  expect(exported.has('experiment.json')).toBe(true);
  const [{ name: topic = '' } = {}] = await driver.call('snapshots.listTopics', {});
  const random = new SeededRandom(Math.imul(seed, 0x9e3779b1));
  const path = join(driver.folder, 'mutated.fence');
  for (let round = 0; round < 10; round++) {
    const entries = new Map(exported);
    mutateDocument(random, entries, 'experiment.json');
    writeEntries(path, entries);
    const whole = await driver.open(path);
    const narrowed = await driver.open(
      await driver.export({ ...whole, topics: round % 2 === 0 ? [] : [topic] }),
    );
    const [before, after] = [
      await driver.call('experiments.read', whole),
      await driver.call('experiments.read', narrowed),
    ];
    if ('missing' in before) expect(after).toEqual(before);
    else expect(after).not.toEqual({ missing: 'invalid' });
    for (const { source } of [whole, narrowed]) await driver.call('opened.close', { id: source });
  }
});
