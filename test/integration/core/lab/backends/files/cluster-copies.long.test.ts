/** Opens the log directories of several brokers as one source. */
import fs from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { formatPartitionMetadata } from '#core/format/partition-metadata.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { findSourcePartitions } from '#core/inspect/cluster-copies.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { startLabWithClient } from '../../../../../support/lab/running-lab.ts';
import { ArchiveHarness } from '../../../../../support/snapshot/archive-harness.ts';
import { buildTar } from '../../../../../support/snapshot/build-tar.ts';
import { buildZip } from '../../../../../support/snapshot/build-zip.ts';
import { runCli } from '../../../../../support/system/cli.ts';
import { copyRecursively, fixturePath } from '../../../../../support/system/files.ts';
import { requireFeature } from '../../../../../support/system/system-features.ts';

const META = 'version=1\nnode.id=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAAQ\n';
const BLOCKED = { code: 'lso-blocked', topic: 'orders', partition: 2, transactionalId: 'tx-open' };

let running: RunningLab;
let client: LabClient;
let harness: ArchiveHarness;

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());
beforeEach(() => {
  harness = new ArchiveHarness();
});
afterEach(() => harness.close());

/** Writes `copies` and its archives. One broker has an open transaction, and the other has its coordinator. */
async function writeCopies(): Promise<void> {
  for (const [node, topic] of [
    ['node-1', 'orders-2'],
    ['node-2', '__transaction_state'],
  ] as const) {
    const filter = (from: string): boolean => !/-\d+$/.test(from) || from.includes(topic);
    copyRecursively(fixturePath('log-dirs/txn-basic/data'), harness.path(`copies/${node}/data`), filter);
    const meta = harness.path(`copies/${node}/data/meta.properties`);
    fs.writeFileSync(meta, fs.readFileSync(meta, 'utf8').replace('node.id=1', node.replace('-', '.id=')));
  }
  const entries = [...harness.readFiles('copies')].map(([name, data]) => ({ name: `copies/${name}`, data }));
  fs.writeFileSync(harness.path('copies.zip'), buildZip(entries));
  fs.writeFileSync(harness.path('copies.tar.gz'), gzipSync(await buildTar(entries)));
}

/** Writes a broker's copy of `t-0` with one record per leader epoch. */
function writeReplica(node: string, epochs: readonly number[], clusterId = 'one'): void {
  fs.mkdirSync(harness.path(`${node}/t-0`), { recursive: true });
  fs.writeFileSync(harness.path(`${node}/meta.properties`), `cluster.id=${clusterId}\n`);
  const batches = epochs.map((epoch, offset) => {
    const batch = new RecordBatch(buildBatch({ records: [{ timestamp: 1, key: null, value: null }] }));
    batch.baseOffset = offset;
    batch.partitionLeaderEpoch = epoch;
    return batch.batchBytes;
  });
  fs.writeFileSync(harness.path(`${node}/t-0/00000000000000000000.log`), Buffer.concat(batches));
}

const findCopies = async () =>
  (await findSourcePartitions(harness.disk, harness.path(''), harness.createTask())).map(({ copy }) => copy);

it('reads the copy with the highest leader epoch, then the highest log end offset', async () => {
  writeReplica('a', [0, 0]);
  writeReplica('b', [0, 0]);
  expect(await findCopies()).toEqual([{ directory: 'a', count: 2 }]);
  writeReplica('b', [0, 0, 0]);
  expect(await findCopies()).toEqual([{ directory: 'b', count: 2 }]);
  writeReplica('c', [0, 1]);
  expect(await findCopies()).toEqual([{ directory: 'c', count: 3 }]);
  // A new leader that has not appended yet.
  writeReplica('d', [0]);
  fs.writeFileSync(harness.path('d/t-0/leader-epoch-checkpoint'), '0\n2\n0 0\n2 1\n');
  expect(await findCopies()).toEqual([{ directory: 'd', count: 4 }]);
});

const OLD_ID = 'AAAAAAAAAAAAAAAAAAAAAg';
const NEW_ID = 'AAAAAAAAAAAAAAAAAAAAAw';
const writeTopicId = (node: string, id: string) =>
  fs.writeFileSync(harness.path(`${node}/t-0/partition.metadata`), formatPartitionMetadata(id));

async function diagnose(source: string) {
  const { findings } = await client.call('doctor.diagnose', { source, verifiesFiles: true });
  return findings.filter(({ code }) => code !== 'missing-indexes');
}

it('matches copies by topic ID, also across partitions', async () => {
  for (const node of ['a', 'b', 'c']) writeReplica(node, [0]);
  writeTopicId('a', OLD_ID);
  writeTopicId('b', OLD_ID);
  expect(await findCopies()).toEqual([{ directory: 'a', count: 3 }]);
  writeReplica('d', [0]);
  writeTopicId('d', NEW_ID);
  fs.renameSync(harness.path('d/t-0'), harness.path('d/t-1'));
  expect(await findCopies()).toMatchObject([
    { directory: 'a', count: 2, storedTopic: 't' },
    { directory: 'd', count: 1, storedTopic: 't' },
    { directory: 'c', count: 1, storedTopic: 't' },
  ]);
});

it('shows both a deleted topic and its shorter successor in the window, Doctor, inspect and search', async () => {
  const path = fixturePath('stale-topic-copy');
  const { id: source } = await client.call('opened.open', { path });
  const { value: partitions } = await client.call('logs.partitions', { source });
  const stale = partitions.find(({ copy }) => copy?.directory === 'node-1');
  const current = partitions.find(({ copy }) => copy?.directory === 'node-2');
  expect([stale?.logEndOffset, current?.logEndOffset]).toEqual([3, 1]);
  const note = 'node-1 and node-2 have different topics named payments';
  expect(await diagnose(source)).toMatchObject([
    { code: 'topic-id-conflict', severity: 'warning', observation: { text: expect.stringContaining(note) } },
  ]);
  await client.call('opened.close', { id: source });
  const [inspect, search] = await Promise.all([
    runCli('inspect', path, '--topic', 'payments'),
    runCli('inspect', path, '--search', 'current'),
  ]);
  for (const part of [note, `${stale?.topic}-0`, `${current?.topic}-0`]) expect(inspect.out).toContain(part);
  for (const part of [note, `${current?.topic}-0 offset 0`]) expect(search.out).toContain(part);
});

it('leaves topics of one name out of an export, and reports it', async () => {
  for (const node of ['a', 'b']) writeReplica(node, [0]);
  copyRecursively(harness.path('a/t-0'), harness.path('a/other-0'));
  writeTopicId('a', OLD_ID);
  writeTopicId('b', NEW_ID);
  const { id: source } = await client.call('opened.open', { path: harness.path('') });
  const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
  const { checks } = await client.call('snapshots.export', {
    ...selection,
    source,
    path: null,
    scenario: null,
  });
  expect(checks.filter(({ check }) => check === 'leftOut').map(({ params }) => params['file'])).toEqual([
    'a/t-0',
    'b/t-0',
  ]);
  await client.call('opened.close', { id: source });
});

it.each([
  ['version=0\nbroker.id=0\n', 'version=0\nbroker.id=1\n', 'cluster-assumed'],
  ['version=0\nbroker.id=0\n', 'version=0\nbroker.id=1\ncluster.id=one\n', 'cluster-assumed'],
  [META, META, 'duplicate-node-id'],
])('opens directories with %j and %j as one cluster, and reports %s', async (first, second, code) => {
  for (const [node, meta] of Object.entries({ a: first, b: second })) {
    writeReplica(node, [0]);
    writeTopicId(node, OLD_ID);
    fs.writeFileSync(harness.path(`${node}/meta.properties`), meta);
  }
  const { id: source } = await client.call('opened.open', { path: harness.path('') });
  const findings = await diagnose(source);
  expect(findings).toMatchObject([{ code }]);
  expect(await findCopies()).toEqual([{ directory: 'a', count: 2, notes: [findings[0]?.observation] }]);
  await client.call('opened.close', { id: source });
});

it('rejects directories of different clusters', async () => {
  writeReplica('a', [0]);
  writeReplica('b', [0], 'two');
  await expect(client.call('opened.open', { path: harness.path('') })).rejects.toThrow(
    'a (cluster one) and b (cluster two) belong to different clusters',
  );
});

it.each(['copies', 'copies.zip', 'copies.tar.gz'])(
  'diagnoses and exports %s as one cluster',
  async (name) => {
    await writeCopies();
    const opened = await client.call('opened.open', { path: harness.path(name) });
    const source = opened.id;
    expect(opened.name).toBe(name);
    const { value: partitions } = await client.call('logs.partitions', { source });
    expect(partitions.find(({ topic }) => topic === 'orders')?.copy?.directory).toMatch(/node-1\/data$/);
    const file = opened.files.at(-1)?.name ?? '';
    await client.call('logs.fileBytes', { source, topic: null, partition: 0, file, position: 0 });
    const diagnosis = await client.call('doctor.diagnose', { source, verifiesFiles: true });
    expect(diagnosis.findings[0]).toMatchObject(BLOCKED);

    const path = harness.path('export.fence');
    const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
    await client.call('snapshots.export', { ...selection, source, path, scenario: null });
    const { archiveId } = await client.call('snapshots.open', { path, upload: null });
    const { findings } = await client.call('doctor.diagnose', { source: archiveId, verifiesFiles: true });
    expect(findings[0]).toMatchObject(BLOCKED);

    await client.call('opened.close', { id: source });
    expect(fs.existsSync(opened.path)).toBe(name === 'copies');
  },
);

it('reads an archive in doctor, inspect and export', async () => {
  await writeCopies();
  const archive = harness.path('copies.tar.gz');
  const [doctor, inspect, exported] = await Promise.all([
    runCli('doctor', archive, '--json'),
    runCli('inspect', archive, '--summary', '--topic', 'orders'),
    runCli('export', archive, '--out', harness.path('export.fence')),
  ]);
  expect(JSON.parse(doctor.out).findings[0]).toMatchObject(BLOCKED);
  expect(inspect.out).toContain(
    'read from copies/node-1/data: the only copy\n  the LSO is blocked by tx-open',
  );
  expect(exported).toMatchObject({ status: 0, out: expect.stringContaining('checksums match') });
});

it.for([['a'], ['a', 'b']])(
  'reports a linked broker directory beside %s in an export',
  async (nodes, context) => {
    requireFeature(context, 'directoryLinks');
    for (const node of nodes) writeReplica(`brokers/${node}`, [0]);
    writeReplica('elsewhere', [0, 0]);
    fs.symlinkSync(harness.path('elsewhere'), harness.path('brokers/linked'), 'junction');
    const { id: source } = await client.call('opened.open', { path: harness.path('brokers') });
    const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
    const { checks } = await client.call('snapshots.export', {
      ...selection,
      source,
      path: null,
      scenario: null,
    });
    expect(checks.filter(({ check }) => check === 'leftOut')).toMatchObject([{ params: { file: 'linked' } }]);
    await client.call('opened.close', { id: source });
  },
);

it('names an archive without logs, not the folder to which it was extracted', async () => {
  const path = harness.path('notes.tar.gz');
  fs.writeFileSync(path, gzipSync(await buildTar([{ name: 'notes.txt' }])));
  const reason = 'notes.tar.gz contains no partitions';
  await expect(client.call('opened.open', { path })).rejects.toThrow(reason);
  expect((await runCli('inspect', path)).err).toContain(reason);
});

const SUFFIX_ID = '0123456789abcdef'.repeat(2);

it.each([`${SUFFIX_ID}-stray`, `${SUFFIX_ID}-delete`, `${SUFFIX_ID}-future`, 'bak'])(
  'lists the folder t-0.%s in the window, Doctor and an export, and opens it by its path',
  async (suffix) => {
    const folder = `a/t-0.${suffix}`;
    writeReplica('a', [0, 0, 0]);
    writeReplica('b', [0]);
    fs.renameSync(harness.path('a/t-0'), harness.path(folder));
    fs.mkdirSync(harness.path('a/lost+found'));
    // This entry describes the partition that took the folder's name.
    fs.writeFileSync(harness.path('a/log-start-offset-checkpoint'), '0\n1\nt 0 2\n');
    const { id: source, skippedFolders } = await client.call('opened.open', { path: harness.path('') });
    expect(skippedFolders).toEqual([folder]);
    expect(await diagnose(source)).toContainEqual(
      expect.objectContaining({
        code: 'skipped-folders',
        observation: expect.objectContaining({ text: expect.stringContaining(folder) }),
      }),
    );
    const selection = {
      topics: [],
      transactionalIds: [],
      fromMs: null,
      toMs: null,
      path: null,
      scenario: null,
    };
    const { checks } = await client.call('snapshots.export', { ...selection, source });
    expect(checks).toContainEqual({ check: 'foldersOmitted', outcome: 'note', params: { count: 1 } });

    const { id } = await client.call('opened.open', { path: harness.path(folder) });
    await expect
      .poll(async () => (await client.call('logs.partitions', { source: id })).value)
      .toMatchObject([{ topic: 't', partition: 0, logStartOffset: 0, logEndOffset: 3 }]);
    for (const each of [source, id]) await client.call('opened.close', { id: each });
  },
);

it('names a stray folder on the command line, also if there is no other partition', async () => {
  const folder = `t-0.${SUFFIX_ID}-stray`;
  writeReplica('a', [0, 0, 0]);
  fs.renameSync(harness.path('a/t-0'), harness.path(`a/${folder}`));
  expect((await runCli('inspect', harness.path('a'))).err).toContain(folder);
  writeReplica('a', [0]);
  for (const options of [['--summary'], ['--summary', '--json'], ['--json'], ['--search', 'x', '--json']])
    expect((await runCli('inspect', harness.path('a'), ...options)).out).toContain(folder);
  expect((await runCli('inspect', harness.path(`a/${folder}`), '--summary')).out).toContain('LEO 3');
});
