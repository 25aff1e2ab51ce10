/** Opens the data folders and log snapshots that earlier releases wrote, and those of a later one. See the README in `test/fixtures/releases`. */
import fs from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { join } from 'pathe';
import { extract } from 'tar-stream';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import type { Written } from '../../../support/lab/record-release.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import { getLines, readEntries, writeEntries } from '../../../support/snapshot/edit-archive.ts';
import {
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';

const RELEASES = fs.readdirSync(fixturePath('releases')).filter((name) => name !== 'README.md');

let root: string;
let running: RunningLab | undefined;

beforeEach(() => {
  root = createTestDirectory({ prefersMemory: true });
});
afterEach(async () => {
  await running?.stop();
  vi.useRealTimers();
  removeRecursively(root);
});

async function launch(): Promise<LabClient> {
  await running?.stop();
  running = await startLab({ port: 0, data: join(root, 'data') });
  const [windowEnd, labEnd] = createTransportPair();
  running.serveWindow(labEnd);
  return new LabClient(windowEnd);
}

async function unpack(path: string): Promise<void> {
  const entries = extract();
  entries.end(gunzipSync(fs.readFileSync(path)));
  for await (const entry of entries) {
    const { name, type, mtime = new Date() } = entry.header;
    const contents = await buffer(entry);
    if (type === 'directory') fs.mkdirSync(join(root, name));
    else fs.writeFileSync(join(root, name), contents);
    fs.utimesSync(join(root, name), mtime, mtime);
  }
}

async function readRecords(client: LabClient, topic: string, source?: string): Promise<readonly string[]> {
  const page = { topic, partition: 0, fromOffset: 0, direction: 'up', recordsMax: 100 } as const;
  const { value } = await client.call('logs.batches', { ...page, source });
  return value.flatMap(({ marker, records, verdict }) =>
    marker ? [] : records.map(({ offset, key, value }) => `${offset} ${key} ${value} ${verdict}`),
  );
}

async function expectLogs(client: LabClient, written: Written, source?: string): Promise<void> {
  expect(await readRecords(client, 'payments', source)).toEqual(written.records);
  expect(await client.call('groups.lag', { source, groupId: 'billing' })).toMatchObject([
    { topic: 'payments', committedOffset: written.committedOffset },
  ]);
  expect((await client.call('transactions.list', { source })).value).toContainEqual(
    expect.objectContaining({ transactionalId: 'checkout-1', state: 'Ongoing' }),
  );
}

/** Opens a log snapshot, checks that nothing in it is skipped or corrupt, and draws every step. Returns its source ID and its story. */
async function openWhole(client: LabClient, path: string) {
  const { archiveId: source, checks, timeline } = await client.call('snapshots.open', { path, upload: null });
  const entries = await readEntries(path);
  const manifest = JSON.parse(String(entries.get('pack.json')));
  // A skipped check would be missing, and any other skipped item would add a check.
  expect(checks.map(({ check }) => check)).toEqual(
    manifest.checks.map(({ check }: { check: string }) => check),
  );
  expect(checks.filter(({ outcome }) => outcome === 'bad')).toEqual([]);
  expect(timeline.events).toBe(getLines(entries, 'timeline.ndjson').length);
  const story = await client.call('story.read', { source });
  if (entries.has('story.json')) {
    const { title, description, notes, steps, isPartial } = JSON.parse(String(entries.get('story.json')));
    expect(story).toMatchObject({ title, description, notes, isPartial });
    // The steps of the sandbox are derived again if their text is outdated, so their number can differ.
    if (story?.subject === 'demo') expect(story.steps).toHaveLength(steps.length);
    else expect(story?.steps.length).toBeGreaterThan(0);
  }
  for (const { seq, figure } of story?.steps ?? [])
    await client.call('story.scene', { source, at: seq, figure });
  return { source, story };
}

async function expectState(client: LabClient, written: Written): Promise<void> {
  const { windowSettings = {}, progress = {}, drafts = [], clients = [], connection } = written;
  expect(await client.call('lab.describe', null)).toMatchObject({
    corruptSettings: null,
    brokerFallback: null,
    windowSettings,
  });
  expect(Object.entries(await client.call('lessons.progress', null))).toEqual(Object.entries(progress));
  expect(await client.call('connections.list', null)).toEqual(connection ? [connection] : []);
  expect((await client.call('verify.readForm', null))?.application.command).toBe(written.verifyCommand);
  const cards = (await client.call('producers.list', {})).value;
  // The lab adds the identity of a card's topics when it restores the card.
  const omitTopics = (settings: object) => ({ ...settings, launchTopics: undefined });
  expect(cards.map(({ settings }) => omitTopics(settings))).toEqual(clients.map(omitTopics));
  if (written.list) {
    const page = { id: cards[0]?.settings.list?.id ?? '', from: 0, count: 100 };
    expect(await client.call('producers.readList', page)).toEqual(written.list);
  }
  // No screen has the title of the draft `sandbox` any more, but the Export dialog lists every note that was never exported.
  const shown = drafts.map(({ key, title, description, notes }) =>
    key === 'sandbox'
      ? { notes: [{ text: title }, { text: description }] }
      : { key, title, description, notes },
  );
  expect(await client.call('snapshots.listDrafts', null)).toMatchObject(shown.toReversed());
  const topicKeys = (await client.call('snapshots.listNoteTopics', null)).map(({ key }) => key);
  for (const { key } of drafts) if (key.startsWith('topic ')) expect(topicKeys).toContain(key);
}

describe.each(RELEASES)('what %s wrote', (release) => {
  const written: Written = JSON.parse(
    fs.readFileSync(fixturePath(`releases/${release}/written.json`), 'utf8'),
  );
  // Today, the open transaction would time out and the group's offsets would expire.
  beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: written.atMs, shouldAdvanceTime: true }));

  it('opens whole as a data folder, and again after this release has written to it', async () => {
    await unpack(fixturePath(`releases/${release}/data.tar.gz`));
    // The first format had only a broker. The lab accepts a folder of that age only with its settings file.
    if (release === 'first-format') fs.writeFileSync(join(root, 'data/fencepost-lab.json'), '{}');
    let client = await launch();
    await expectLogs(client, written);
    await expectState(client, written);
    const { runs, notices } = await client.call('snapshots.listSavedRuns', null);
    expect(notices).toEqual([]);
    expect(runs.map(({ path }) => path.split('/').at(-1)).sort()).toEqual(
      written.savedRuns?.toSorted() ?? [],
    );
    const stories = [];
    for (const { path } of runs) stories.push((await openWhole(client, path)).story);
    if (written.savedRuns && written.text) {
      const { notes, ...titles } = written.text;
      const visit = stories.find((story) => story?.notes.length);
      expect(new Set(visit?.notes)).toEqual(new Set(notes));
      const leftovers = (await client.call('snapshots.listLeftovers', null)).flatMap((draft) => draft.notes);
      for (const note of notes) expect(leftovers).not.toContainEqual(note);
      // These releases kept the title only in a draft.
      if (!['0.4.0', '0.5.0'].includes(release)) expect(visit).toMatchObject(titles);
    }

    await client.call('lab.updateWindowSettings', {});
    if (written.replicated) {
      await client.call('lab.setBrokerCount', { brokerCount: 3 });
      expect(await readRecords(client, 'replicated')).toEqual(
        written.replicated.map((value) => expect.stringContaining(value)),
      );
      await client.call('lab.setBrokerCount', { brokerCount: 1 });
    } else client = await launch();
    await expectLogs(client, written);
    await expectState(client, written);
    expect(listRecursively(root).filter((name) => name.includes('corrupt'))).toEqual([]);
  });

  it('opens whole as a log snapshot', async () => {
    const client = await launch();
    const { source, story } = await openWhole(client, fixturePath(`releases/${release}/snapshot.fence`));
    await expectLogs(client, written, source);
    if (written.text) expect(story).toMatchObject(written.text);
    if (written.steps) {
      const steps = written.steps.map((call) => ({ call }));
      expect(await client.call('experiments.read', { source })).toMatchObject({ experiment: { steps } });
    }
  });
});

describe('a file of a newer revision', () => {
  const NEWER = /written by a newer release of Fencepost/;
  const raise = (json: unknown) => JSON.stringify({ ...JSON.parse(String(json)), revision: 1000 });
  const listFiles = () => listRecursively(root).map((name) => [name, fs.statSync(join(root, name)).mtimeMs]);
  beforeEach(() => unpack(fixturePath('releases/0.9.0/data.tar.gz')));

  it('keeps the lab from starting on its data folder, which stays unchanged', async () => {
    for (const name of fs.readdirSync(join(root, 'data')).filter((each) => each.endsWith('.json'))) {
      const path = join(root, 'data', name);
      const original = fs.readFileSync(path);
      fs.writeFileSync(path, raise(original));
      const before = listFiles();
      await expect(launch(), name).rejects.toThrow(NEWER);
      expect(listFiles(), name).toEqual(before);
      fs.writeFileSync(path, original);
    }
  });

  it('is listed among the saved runs, is not called corrupt, and asks for an update when it is opened', async () => {
    const path = join(root, 'data/fencepost-demo-1.fence');
    const entries = await readEntries(path);
    writeEntries(path, entries.set('pack.json', Buffer.from(raise(entries.get('pack.json')))));
    const client = await launch();
    for (const _ of ['read', 'cached']) {
      const { runs, notices } = await client.call('snapshots.listSavedRuns', null);
      expect(notices).toEqual([]);
      expect(runs.find((run) => run.path === path)).toMatchObject({ isCorrupt: false, hasText: true });
    }
    await expect(client.call('snapshots.open', { path, upload: null })).rejects.toThrow(NEWER);
  });
});
