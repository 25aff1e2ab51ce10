/** Opens hostile log directories and makes every call on them. `DIRECTORY_SEEDS=1-1000` selects the generated cases. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { gzipSync } from 'node:zlib';
import path from 'pathe';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type { CallName } from '#core/lab-api/contract.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { BatchBuilder, NO_PRODUCER } from '#core/protocol/records/batch-builder.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { type ExerciseResult, exerciseSource } from '../../../../../support/lab/exercise-source.ts';
import { createMutatedDirectory } from '../../../../../support/lab/mutate-directory.ts';
import { startLabWithClient } from '../../../../../support/lab/running-lab.ts';
import { sample } from '../../../../../support/sample.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../../../support/system/files.ts';
import { hasFeature, requireFeature } from '../../../../../support/system/system-features.ts';

const TEMPLATE = fixturePath('log-dirs/txn-basic/data');
const SEGMENT = '00000000000000000000';
const SECRET = 'a private file';
const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['DIRECTORY_SEEDS'] ?? '1-8')
  .split('-')
  .map(Number);
/** Cases overlap, because each waits for its background check to start. */
const SEEDS_PER_TEST = 4;

let running: RunningLab;
let client: LabClient;
let parent: string;
let directory: string;
let privateDirectory: string;
/** The private files that the lab's process has opened. */
let privateReads: string[];

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());

beforeEach(() => {
  parent = createTestDirectory({ prefersMemory: true });
  directory = path.join(parent, 'logs');
  privateDirectory = path.join(parent, 'private');
  fs.mkdirSync(privateDirectory);
  const builder = new BatchBuilder();
  builder.append({ timestamp: 1, key: null, value: Buffer.from(SECRET), headers: [] });
  fs.writeFileSync(path.join(privateDirectory, `${SEGMENT}.log`), builder.close(NO_PRODUCER));
  privateReads = [];
  const { open } = NodeDisk.prototype;
  vi.spyOn(NodeDisk.prototype, 'open').mockImplementation(function (this: NodeDisk, file, ...rest) {
    const opened = open.call(this, file, ...rest);
    if (fs.realpathSync(file).startsWith(privateDirectory)) privateReads.push(file);
    return opened;
  });
});
afterEach(() => {
  vi.mocked(NodeDisk.prototype.open).mockClear().mockRestore();
  removeRecursively(parent);
});

/** Copies one partition and the top-level files of a cleanly shut down directory. */
function copyTemplate(): void {
  const filter = (from: string): boolean => !/-\d+$/.test(from) || from.endsWith('orders-0');
  copyRecursively(TEMPLATE, directory, filter);
  fs.writeFileSync(path.join(directory, '.kafka_cleanshutdown'), '');
}

/** Removes an entry of the directory and returns its path. */
function vacate(name: string): string {
  const file = path.join(directory, name);
  removeRecursively(file);
  return file;
}

async function exerciseWithoutLeak(source: string): Promise<ExerciseResult> {
  const result = await exerciseSource(client, source);
  expect(privateReads).toEqual([]);
  // The scan process reads files too, so its results are checked as well.
  const text = JSON.stringify([result.responses, result.failures]);
  for (const encoding of ['utf8', 'hex'] as const)
    expect(text.includes(Buffer.from(SECRET).toString(encoding))).toBe(false);
  return result;
}

/** Returns the responses and failures of one call as text. */
function formatOutcomes({ responses, failures }: ExerciseResult, name: CallName): string {
  return JSON.stringify([...responses, ...failures].filter(({ call }) => call === name));
}

/** Returns the failures other than those of queries for a lab's recorded state, which a directory does not have. */
function listUnexpected(failures: ExerciseResult['failures']): ExerciseResult['failures'] {
  return failures.filter(({ failure }) => !['NO_HISTORY', 'CANNOT_CONTINUE'].includes(failure.code));
}

it('responds to every call on an intact directory', async () => {
  copyTemplate();
  const { openFailure, failures, exports } = await exerciseSource(client, directory);
  expect(openFailure).toBeNull();
  expect(listUnexpected(failures)).toEqual([]);
  expect(new Set(exports.map(({ name }) => name.split('.')[1]))).toEqual(
    new Set(['fence', 'zip', 'log', 'csv', 'json']),
  );
});

it.each(['orders-0', `orders-0/${SEGMENT}.log`])("puts only Kafka's files into a ZIP of %s", async (name) => {
  copyTemplate();
  for (const other of ['notes.txt', `${SEGMENT}.log.deleted`])
    fs.writeFileSync(vacate(`orders-0/${other}`), SECRET);
  const { exports } = await exerciseSource(client, path.join(directory, name));
  const zip = String(exports.find((file) => file.name.endsWith('.zip'))?.bytes);
  expect(new Set(zip.match(/(?<=orders-0\/)(notes\.txt|0+\.log(\.deleted)?)/g))).toEqual(
    new Set([`${SEGMENT}.log`]),
  );
});

describe('links and special files', () => {
  beforeEach((context) => {
    requireFeature(context, 'specialFiles');
    copyTemplate();
  });

  it('reads no linked file of a partition, and reports each', async () => {
    const names = ['index', 'timeindex', 'txnindex', 'snapshot'].map((kind) => `${SEGMENT}.${kind}`);
    names.push('00000000000000009999.log', 'leader-epoch-checkpoint', 'partition.metadata');
    for (const name of [...names, 'notes.txt'])
      fs.symlinkSync(path.join(privateDirectory, `${SEGMENT}.log`), vacate(`orders-0/${name}`));
    const result = await exerciseWithoutLeak(directory);
    for (const call of ['logs.partitions', 'doctor.diagnose', 'snapshots.export', 'snapshots.save'] as const)
      expect(formatOutcomes(result, call)).toContain('it is a symbolic link');
    for (const name of names) expect(formatOutcomes(result, 'logs.summary')).toContain(`"file":"${name}"`);
    expect(formatOutcomes(result, 'snapshots.save')).toContain('orders-0/notes.txt');
  });

  it('reads no linked top-level file, and reports it', async () => {
    for (const name of ['meta.properties', 'replication-offset-checkpoint', '.lock'])
      fs.symlinkSync(path.join(privateDirectory, `${SEGMENT}.log`), vacate(name));
    const result = await exerciseWithoutLeak(directory);
    for (const call of ['opened.list', 'doctor.diagnose', 'snapshots.export'] as const)
      expect(formatOutcomes(result, call)).toMatch(/meta\.properties.*it is a symbolic link/);
  });

  it('omits a linked partition directory, and reads it when the link itself is opened', async () => {
    fs.symlinkSync(privateDirectory, vacate('linked-0'));
    const result = await exerciseWithoutLeak(directory);
    expect(formatOutcomes(result, 'logs.partitions')).toContain('"cleanStart":"follows-link"');
    expect(formatOutcomes(result, 'snapshots.export')).toMatch(
      /"leftOut".*linked-0.*open the link by its own path/,
    );
    const chosen = await exerciseSource(client, path.join(directory, 'linked-0'));
    expect(formatOutcomes(chosen, 'logs.batches')).toContain(SECRET);
  });

  it.each([
    ['orders-0', true],
    [`orders-0/${SEGMENT}.log`, true],
    [`orders-0/${SEGMENT}.timeindex`, false],
    ['meta.properties', false],
  ])('diagnoses a linked %s as unchecked, not as corrupt', async (name, holdsRecords) => {
    fs.renameSync(path.join(directory, name), path.join(parent, 'moved'));
    fs.symlinkSync(path.join(parent, 'moved'), path.join(directory, name));
    const { id: source } = await client.call('opened.open', { path: directory });
    const { findings, skipped } = await client.call('doctor.diagnose', { source, verifiesFiles: true });
    await client.call('opened.close', { id: source });
    expect(findings).toEqual([]);
    const codes = skipped.flatMap((each) => (each.reason.text.includes(name) ? each.codes : []));
    expect(codes).toContain('corrupt-file');
    expect(codes.includes('lso-blocked')).toBe(holdsRecords);
  });

  it('exports a directory whose lock file is a named pipe', async () => {
    execFileSync('mkfifo', [vacate('.lock')]);
    expect(listUnexpected((await exerciseSource(client, directory)).failures)).toEqual([]);
  });
});

it('reports oversized files without reading them', async () => {
  copyTemplate();
  fs.writeFileSync(vacate('replication-offset-checkpoint'), '\n'.repeat(1_000_000));
  const index = vacate(`orders-0/${SEGMENT}.txnindex`);
  fs.writeFileSync(index, '');
  fs.truncateSync(index, 17 * 1024 * 1024);
  const result = await exerciseSource(client, directory);
  for (const call of ['opened.list', 'logs.partitions', 'snapshots.export'] as const)
    expect(formatOutcomes(result, call)).toContain('it is far larger than Kafka would make it');
});

function buildWithHeaders(recordCount: number, headerCount: number, key = ''): Buffer {
  const builder = new BatchBuilder();
  const headers = Array.from({ length: headerCount }, () => ({ key, value: null }));
  for (let i = 0; i < recordCount; i++) builder.append({ timestamp: 1, key: null, value: null, headers });
  return builder.close(NO_PRODUCER);
}

function buildLegacyMessage(codec: number, value: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(26), value]);
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes.writeInt8(codec, 17);
  bytes.writeInt32BE(-1, 18);
  bytes.writeInt32BE(value.length, 22);
  bytes.writeUInt32BE(crc32(bytes.subarray(16)), 12);
  return bytes;
}

function exerciseBatch(batch: Buffer): Promise<ExerciseResult> {
  fs.mkdirSync(path.join(directory, 'orders-0'), { recursive: true });
  fs.writeFileSync(vacate(`orders-0/${SEGMENT}.log`), batch);
  return exerciseSource(client, directory);
}

it.each([
  ['a record with too many headers', () => buildWithHeaders(1, 10_001)],
  ['a batch with too many headers', () => buildWithHeaders(101, 10_000)],
  ['a huge header', () => buildWithHeaders(1, 1, 'a'.repeat(3 << 20))],
  [
    'a huge legacy wrapper',
    () => buildLegacyMessage(1, gzipSync(buildLegacyMessage(0, Buffer.alloc(9 << 20)))),
  ],
])('reports %s as too large, not as corrupt', async (_, build) => {
  const summary = formatOutcomes(await exerciseBatch(build()), 'logs.summary');
  expect(summary).toContain('"kind":"too-large"');
  expect(summary).not.toContain('"kind":"records"');
});

it('finds no record in a legacy message whose key exceeds it', async () => {
  const message = buildLegacyMessage(0, Buffer.from('value'));
  message.writeInt32BE(1 << 30, 18);
  message.writeUInt32BE(crc32(message.subarray(16)), 12);
  expect(formatOutcomes(await exerciseBatch(message), 'logs.record')).toContain('NO_SUCH_RECORD');
});

it('limits the fields of a hex view', async () => {
  const { responses } = await exerciseBatch(buildWithHeaders(3, 10_000));
  const view = responses.find(({ call }) => call === 'logs.batchBytes')?.value as ByteView;
  expect([view.fields.length, view.error]).toEqual([30_000, null]);
});

describe('generated directories', () => {
  const count = LAST_SEED - FIRST_SEED + 1;
  const groups = Array.from({ length: Math.ceil(count / SEEDS_PER_TEST) }, (_, i) => {
    const first = FIRST_SEED + i * SEEDS_PER_TEST;
    return Array.from({ length: Math.min(SEEDS_PER_TEST, LAST_SEED - first + 1) }, (_, j) => first + j);
  });

  it.for(sample(groups, { long: 1 }))('survives the seeds from %i', async (seeds) => {
    const hasSpecialFiles = hasFeature('specialFiles');
    const failures = await Promise.all(
      seeds.map((seed) =>
        exerciseWithoutLeak(
          createMutatedDirectory({
            seed,
            directory: `${directory}${seed}`,
            privateDirectory,
            hasSpecialFiles,
          }),
        ).then(
          () => [],
          (error: Error) => [`seed ${seed}: ${error.message}`],
        ),
      ),
    );
    expect(failures.flat()).toEqual([]);
  });
});
