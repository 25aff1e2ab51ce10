import { existsSync, readFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { type StartLabOptions, startLab } from '#core/host/start-lab.ts';
import { readRunText } from '#core/lab/notes/drafts.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { fillBeyondLimit } from '../../../support/lab/fill-beyond-limit.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import {
  type Entries,
  getLines,
  readEntries,
  setLines,
  writeEntries,
} from '../../../support/snapshot/edit-archive.ts';
import { copyRecursively, createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const YEAR_MS = 365 * 24 * 3600 * 1000;
const WAIT = { timeout: 60_000 };
const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null, scenario: null };
const PRODUCER = {
  name: 'till',
  topic: 'orders',
  transactionalId: 'till-1',
  recordsPerTransaction: 1,
  transactionsPerSecond: 0,
  transactionTimeoutMs: 600_000,
  config: { 'linger.ms': '7' },
};
const folder = createTestDirectory();
const exercise = join(folder, 'exercise.fence');
const withoutLogs = join(folder, 'without-logs.fence');

async function connect(options: StartLabOptions = {}) {
  const running = await startLab({ port: 0, ...options });
  const [windowEnd, labEnd] = createTransportPair();
  running.serveWindow(labEnd);
  const client = new LabClient(windowEnd);
  const open = async (path: string) => ({
    source: (await client.call('snapshots.open', { path, upload: null })).archiveId,
  });
  const listStatuses = async () => {
    const { value } = await client.call('lanes.list', { topics: ['orders'], recordsMax: 100 });
    return value[0]?.batches.map(({ marker, verdict }) => marker?.type ?? verdict);
  };
  const waitForCommand = (command: string) =>
    vi.waitFor(async () => {
      const { value } = await client.call('producers.list', {});
      expect(value[0]?.availableCommands).toContain(command);
    }, WAIT);
  return { running, client, open, listStatuses, waitForCommand };
}

async function start(options?: StartLabOptions) {
  const connected = await connect(options);
  onTestFinished(connected.running.stop);
  return connected;
}

async function forge(edit: (entries: Entries) => void): Promise<string> {
  const entries = await readEntries(exercise);
  edit(entries);
  const path = join(folder, 'forged.fence');
  writeEntries(path, entries);
  return path;
}

function editClusterFile(entries: Entries, edit: (state: { topics: object[] }) => object): void {
  const name = 'logs/fencepost.json';
  entries.set(name, Buffer.from(JSON.stringify(edit(JSON.parse(String(entries.get(name)))))));
}

/** Exports three brokers with an aborted and an open transaction. */
beforeAll(async () => {
  const { running, client, listStatuses, waitForCommand } = await connect({
    brokerCount: 3,
    transactionVersion: 1,
  });
  const replication = { replicationFactor: 3, minIsr: 2 };
  await client.call('topics.create', { topic: 'orders', partitions: 1, replication });
  const { id: processId } = await client.call('producers.start', PRODUCER);
  for (const aborts of [true, false]) {
    await waitForCommand('begin');
    await client.call('producers.begin', { process: processId });
    await sendRecords(client.call.bind(client), { process: processId, count: 1 });
    await client.call('producers.flush', { process: processId });
    if (aborts) await client.call('producers.abort', { process: processId });
  }
  expect(await listStatuses()).toEqual(['aborted', 'ABORT', 'open']);
  await client.call('snapshots.export', { ...EVERYTHING, path: exercise });
  await client.call('snapshots.export', { ...EVERYTHING, path: withoutLogs, parts: ['timeline'] });
  await running.stop();
}, 120_000);

afterAll(() => removeRecursively(folder));

test('starts afresh on a copy only after a confirmation', async () => {
  const { running, client, open } = await start();
  await client.call('snapshots.startCopy', await open(exercise));
  expect(await client.call('story.headline', {})).toMatchObject({ isRestored: true });
  const confirmed = await client.call('lab.startAfresh', { confirmed: [] });
  expect(confirmed).toMatchObject([{ kind: 'topic', name: 'orders' }, { kind: 'temporaryRun' }]);
  expect(await client.call('lab.startAfresh', { confirmed })).toEqual([]);
  expect(running.lab.topicNames()).toEqual([]);
});

test.each(['quitting', 'returning', 'starting afresh'])('saves the work on a copy when %s', async (way) => {
  const data = join(folder, way);
  const { running, client, open, waitForCommand } = await start({ data });
  // A copy that was only looked at is not saved.
  for (const _ of [1, 2]) await client.call('snapshots.startCopy', await open(exercise));
  await client.call('producers.restart', { process: 'A' });
  await waitForCommand('begin');
  if (way === 'returning') await client.call('snapshots.discardCopy', {});
  if (way === 'starting afresh') {
    expect(await client.call('lab.startAfresh', { confirmed: [] })).toEqual([]);
    await client.call('lab.reset', { includeProgress: false });
  }
  await running.stop();
  const next = await start({ data });
  expect(await next.client.call('snapshots.listSavedRuns', null)).toMatchObject({
    runs: [{ topics: { names: ['orders'] }, name: { moment: { values: { client: 'A' } } } }],
    lastVisit: null,
    notices: [],
  });
  expect(next.running.lab.processes.all()).toEqual([]);
});

test('leaves a copy whose changed logs do not fit into a saved run only after a confirmation', async () => {
  const { running, client, open } = await start({ data: join(folder, 'oversized') });
  await client.call('snapshots.startCopy', await open(exercise));
  await fillBeyondLimit(running.lab.platform, running.lab.cluster.bootstrap, 'load');
  const question = { failure: { code: 'NOT_SAVED', message: expect.stringContaining('load') } };
  await expect(client.call('snapshots.discardCopy', {})).rejects.toMatchObject(question);
  await expect(client.call('snapshots.startCopy', await open(exercise))).rejects.toMatchObject(question);
  expect(running.lab.topicNames()).toContain('load');
  await client.call('snapshots.discardCopy', { discardsRun: true });
  expect(await client.call('snapshots.listSavedRuns', null)).toMatchObject({
    runs: [{ omittedLogs: { names: ['load'] } }],
    notices: [{ kind: 'logsOmitted', topics: { names: ['load'] } }],
  });
});

test('continues on a copy with stopped clients, and returns to the unchanged lab', async () => {
  const bytes = readFileSync(exercise);
  const { running, client, open, listStatuses, waitForCommand } = await start({ brokerCount: 3 });
  await client.call('topics.create', { topic: 'orders', partitions: 1 });
  await running.lab.writeSeedRecords('orders', [{ partition: 0, key: 'mine', value: 'v' }]);
  const source = await open(exercise);
  expect(await client.call('snapshots.planCopy', source)).toEqual({
    topics: ['orders'],
    clients: ['till'],
    omittedClients: 0,
  });

  await client.call('snapshots.startCopy', source);
  const { snapshotCopy, brokers, transactionVersion, logDirectory } = await client.call('lab.describe', null);
  expect([snapshotCopy?.name, brokers.length, transactionVersion]).toEqual(['exercise.fence', 1, 1]);
  expect(await listStatuses()).toEqual(['aborted', 'ABORT', 'open']);
  const { value: clients } = await client.call('producers.list', {});
  expect(clients).toMatchObject([{ state: 'dead', osPid: null, settings: PRODUCER }]);
  await expect(client.call('lab.setBrokerCount', { brokerCount: 3 })).rejects.toThrow('in a temporary lab');

  await client.call('broker.crash', null);
  await client.call('broker.start', null);
  const processId = clients[0]?.id ?? '';
  await client.call('producers.restart', { process: processId });
  await waitForCommand('begin');
  await client.call('producers.begin', { process: processId });
  await sendRecords(client.call.bind(client), { process: processId, count: 1 });
  await client.call('producers.commit', { process: processId });
  await expect
    .poll(listStatuses, WAIT)
    .toEqual(['aborted', 'ABORT', 'aborted', 'ABORT', 'committed', 'COMMIT']);

  await client.call('snapshots.discardCopy', {});
  expect(await client.call('lab.describe', null)).toMatchObject({
    snapshotCopy: null,
    brokers: { length: 3 },
  });
  await expect.poll(listStatuses, WAIT).toEqual(['plain']);
  expect([typeof logDirectory, existsSync(logDirectory ?? '')]).toEqual(['string', false]);
  expect(readFileSync(exercise)).toEqual(bytes);
}, 120_000);

test('keeps a note on a record of a copy in that copy and its saved run', async () => {
  const { running, client, open } = await start({ data: join(folder, 'notes') });
  const listNotes = () => readRunText(running.lab, 'sandbox', running.lab.demo).notes.map(({ text }) => text);
  const addNote = async (text: string) => {
    const topics = await client.call('snapshots.listNoteTopics', null);
    const { key = '' } = topics.find(({ topic }) => topic === 'orders') ?? {};
    const notes = [{ topic: 'orders', partition: 0, offset: 0, text }];
    const draft = { key, title: '', description: '', notes, editedAtMs: 0, isExported: false };
    await client.call('snapshots.saveDraft', draft);
  };
  await client.call('topics.create', { topic: 'orders', partitions: 1 });
  await addNote('own');
  const path = join(folder, 'notes.fence');
  await client.call('snapshots.export', { ...EVERYTHING, path });
  for (const text of ['first copy', 'second copy']) {
    await client.call('snapshots.startCopy', await open(path));
    expect(listNotes()).toEqual([]);
    await addNote(text);
    await client.call('snapshots.discardCopy', {});
    expect(listNotes()).toEqual(['own']);
    const { runs } = await client.call('snapshots.listSavedRuns', null);
    const story = await client.call('story.read', await open(runs[0]?.path ?? ''));
    expect(story?.notes).toMatchObject([{ text }]);
  }
}, 120_000);

test('gives each copy the notes of its sender, and saves no run for them alone', async () => {
  const { running, client, open } = await start({ data: join(folder, 'sent-notes') });
  const readText = () => readRunText(running.lab, 'sandbox', running.lab.demo);
  const source = await open(exercise);
  const onRecord = { topic: 'orders', partition: 0, offset: 2, text: 'Why is this one still open?' };
  const seq = (await client.call('story.read', source))?.steps[0]?.seq ?? 0;
  const notes = [onRecord, { seq, text: 'The till starts here' }];
  const path = join(folder, 'sent.fence');
  const story = { title: 'Week 3', description: 'Finish the sale.', notes };
  await client.call('snapshots.export', { ...EVERYTHING, ...source, path, story });
  for (const _ of [1, 2]) {
    await client.call('snapshots.startCopy', await open(path));
    expect(readText()).toMatchObject({ description: 'The till starts here', notes: [onRecord] });
    expect((await client.call('lab.describe', null)).snapshotCopy?.description).toBe(
      'Finish the sale.\n\nThe till starts here',
    );
  }
  await client.call('snapshots.discardCopy', {});
  expect(readText()).toMatchObject({ description: '', notes: [] });
  expect((await client.call('snapshots.listSavedRuns', null)).runs).toEqual([]);
});

test('replays the work on a killed copy with its logs, which were temporary', async () => {
  const data = join(folder, 'killed');
  const { running, client, open, waitForCommand } = await start({ data });
  await client.call('snapshots.startCopy', await open(exercise));
  await client.call('producers.restart', { process: 'A' });
  await waitForCommand('begin');
  await running.lab.savedRuns?.saveInBackground(new AbortController().signal);
  const key = toVisitDraftKey('lab', running.lab.startedAtMs);
  const draft = { key, title: 'Hand-in', description: '', notes: [], editedAtMs: 1, isExported: false };
  await client.call('snapshots.saveDraft', draft);
  copyRecursively(data, `${data}-left`, (name) => !name.includes('.lock'));
  const next = await start({ data: `${data}-left` });
  const { runs } = await next.client.call('snapshots.listSavedRuns', null);
  expect(runs).toMatchObject([{ name: { title: 'Hand-in', moment: { values: { client: 'A' } } } }]);
  const { partitions } = await next.client.call('snapshots.open', {
    path: runs[0]?.path ?? '',
    upload: null,
  });
  expect(partitions).toContainEqual(expect.objectContaining({ topic: 'orders', logEndOffset: 4 }));
});

test('keeps all logs of an oversized copy when it is terminated, and reports where', async () => {
  const data = join(folder, 'terminated');
  const { running, client, open } = await start({ data });
  await client.call('snapshots.startCopy', await open(exercise));
  await fillBeyondLimit(running.lab.platform, running.lab.cluster.bootstrap, 'load');
  const { logEndOffset } = running.lab.cluster.metadata.partition({ topic: 'load', partition: 0 }) ?? {};
  const print = vi.fn();
  await running.terminate(print);
  const next = await start({ data });
  const { notices } = await next.client.call('snapshots.listSavedRuns', null);
  expect(notices).toEqual([{ kind: 'keptCopy', path: expect.stringMatching(/fencepost-kept-copy\.fence$/) }]);
  const [path = ''] = notices.flatMap((notice) => ('path' in notice ? notice.path : []));
  expect(print.mock.calls).toEqual([[expect.stringContaining(path)]]);
  const { partitions } = await next.client.call('snapshots.open', { path, upload: null });
  expect(partitions).toContainEqual(expect.objectContaining({ topic: 'load', partition: 0, logEndOffset }));
});

test('keeps the records and the open transaction of a year-old snapshot', async () => {
  const platform = createNodePlatform();
  const nowMs = () => Date.now() + YEAR_MS;
  vi.spyOn(platform.clock, 'nowMs').mockImplementation(nowMs);
  const { running, client, open, listStatuses } = await start({ platform });
  const startedAtMs = nowMs();
  await client.call('snapshots.startCopy', await open(exercise));
  const transaction = running.lab.cluster.metadata.transaction('till-1');
  expect(transaction?.state).toBe('Ongoing');
  expect(transaction?.startedAtMs).toBeGreaterThanOrEqual(startedAtMs);
  expect(await listStatuses()).toEqual(['aborted', 'ABORT', 'open']);
  const directory = running.lab.copy?.path ?? '';
  await running.stop();
  expect(existsSync(directory)).toBe(false);
});

test('restores no setting that names a file or a host, and no invalid client', async () => {
  const hostile = { 'bootstrap.servers': 'evil:9092', 'ssl.keystore.location': '/etc/passwd' };
  const path = await forge((entries) => {
    editClusterFile(entries, (state) => ({
      ...state,
      brokerConfigs: hostile,
      brokerDefaultConfigs: hostile,
    }));
    const events = getLines(entries, 'timeline.ndjson').map((line) => JSON.parse(line));
    const configured = events.find(({ type }) => type === 'process.configured');
    const forged = [
      { config: { ...hostile, acks: 'all' } },
      { topic: '__transaction_state' },
      { transactionsPerSecond: 1e9 },
    ].map((changes, i) => ({
      ...configured,
      seq: events.at(-1).seq + i + 1,
      data: { ...configured.data, process: `X${i}`, ...changes },
    }));
    setLines(
      entries,
      'timeline.ndjson',
      [...events, ...forged].map((event) => JSON.stringify(event)),
    );
  });
  const { running, client, open } = await start();
  const source = await open(path);
  expect(await client.call('snapshots.planCopy', source)).toMatchObject({ omittedClients: 2 });
  await client.call('snapshots.startCopy', source);
  const { value: clients } = await client.call('producers.list', {});
  expect(clients.map(({ settings }) => settings.config)).toEqual([PRODUCER.config, { acks: 'all' }]);
  expect(readFileSync(`${running.lab.copy?.path}/fencepost.json`, 'utf8')).not.toMatch(/evil|passwd/);
});

test('gives the reason why it cannot continue, and leaves the lab running after that or a cancel', async () => {
  const { running, client, open } = await start();
  const { lab } = running;
  const editTopics = (changes: object) => (entries: Entries) =>
    editClusterFile(entries, (state) => ({
      ...state,
      topics: state.topics.map((topic, i) => ({ ...topic, ...(i === 0 && changes) })),
    }));
  const cases = [
    [(entries: Entries) => void entries.delete('logs/fencepost.json'), 'Fencepost’s own brokers'],
    [editTopics({ name: '../orders' }), 'corrupt or incomplete'],
    [editTopics({ leaderEpochs: Array(2001).fill(0) }), 'more than 2000 partitions'],
    [editTopics({ configs: { 'segment.bytes': 'many' } }), 'could not start on the copy'],
  ] as const;
  for (const [edit, reason] of cases)
    await expect(client.call('snapshots.startCopy', await open(await forge(edit)))).rejects.toThrow(reason);
  await expect(client.call('snapshots.planCopy', await open(withoutLogs))).rejects.toThrow('no logs');

  const abort = new AbortController();
  const control = { signal: abort.signal, onProgress: () => abort.abort() };
  await expect(client.call('snapshots.startCopy', await open(exercise), control)).rejects.toThrow(/cancel/i);
  await lab.snapshots?.jobs.close();
  expect([running.lab === lab, lab.isStopped]).toEqual([true, false]);
});
