import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Disk } from '#core/base/disk.ts';
import { Task } from '#core/base/task.ts';
import { verifyExtractedLogs } from '#core/snapshot/archive/verify-logs.ts';
import { writeFile } from '#core/snapshot/save/write-file.ts';
import type { LogSnapshot } from '#core/snapshot/source/log-snapshot.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import {
  copyRecursively,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const RECOVERY_POINTS = 'recovery-point-offset-checkpoint';
const CLEAN_SHUTDOWN = '.kafka_cleanshutdown';

describe('log snapshot of a directory', () => {
  let harness: ArchiveHarness;

  beforeEach(() => {
    harness = new ArchiveHarness();
  });
  afterEach(() => harness.close());

  function copy(set: string): string {
    copyRecursively(join(fixturePath(set), 'data'), harness.path('data'));
    return harness.path('data');
  }

  function read(
    directory: string,
    topics?: readonly string[],
    disk: Disk = harness.disk,
  ): Promise<LogSnapshot> {
    const { codecs } = harness;
    return snapshotDirectory({
      disk,
      codecs,
      directory,
      partitionFilter: ({ topic }) => topics === undefined || topics.includes(topic),
      nowMs: 0,
      task: harness.createTask(),
    });
  }

  it('copies partition files byte for byte after a clean shutdown', async () => {
    const directory = copy('log-dirs/rolled');
    await harness.write('pack.fence', { snapshot: await read(directory) });
    await harness.extract('pack.fence');
    const [original, extracted] = [harness.readFiles('data'), harness.readFiles('out/logs')];
    const partitionFiles = [...original.keys()].filter((name) => name.includes('/'));
    expect(
      partitionFiles.filter((name) => !original.get(name)?.equals(extracted.get(name) ?? Buffer.alloc(0))),
    ).toEqual([]);
    expect(extracted.get(CLEAN_SHUTDOWN)).toEqual(original.get(CLEAN_SHUTDOWN));
  });

  it('writes a README that mentions only the logs', async () => {
    await harness.write('pack.fence', { snapshot: await read(copy('log-dirs/rolled')) });
    await harness.extract('pack.fence');
    const readme = harness.readFiles('out').get('README.md')?.toString() ?? '';
    expect(readme).not.toMatch(/timeline|frames|tshark|Wireshark|pcap/);
    expect(readme).toContain('| `logs/` |');
  });

  it('does not modify the source directory (INV-16)', async () => {
    const directory = copy('log-dirs/rolled');
    const before = listFileStats(directory);
    await harness.write('pack.fence', { snapshot: await read(directory) });
    expect(listFileStats(directory)).toEqual(before);
  });

  it('filters partitions and checkpoint entries by topic', async () => {
    const directory = copy('log-dirs/rolled');
    const topic = readdirSync(directory).find((name) => /-0$/.test(name) && !name.startsWith('__')) ?? '';
    const snapshot = await read(directory, [topic.slice(0, -2)]);
    const folders = new Set(snapshot.files.map(({ path }) => path.split('/')[0]));
    expect([...folders].filter((name) => /-[0-9]+$/.test(name ?? ''))).toEqual([topic]);
    const points = snapshot.files.find(({ path }) => path === 'recovery-point-offset-checkpoint');
    expect(Buffer.concat([...(points?.contents() ?? [])]).toString()).toMatch(/^0\n1\n/);
  });

  /** Copies the fixture as a crash before the first flush would leave it. */
  function copyAsCrashed(): string {
    const directory = copy('log-dirs/rolled');
    removeRecursively(join(directory, CLEAN_SHUTDOWN));
    removeRecursively(join(directory, RECOVERY_POINTS));
    return directory;
  }

  it('omits the clean shutdown marker, indexes and torn tail after an unclean shutdown', async () => {
    const directory = copyAsCrashed();
    const [log] = [...harness.readFiles('data').keys()].filter((name) => name.endsWith('.log')).slice(-1);
    const path = join(directory, log ?? '');
    const original = readFileSync(path);
    writeFileSync(path, Buffer.concat([original, Buffer.alloc(300, 7)]));
    const snapshot = await read(directory);
    expect(snapshot.point).toBe('crashed');
    expect(snapshot.checks.filter(({ check }) => check === 'cutTail').map(({ params }) => params)).toEqual([
      { file: log, bytes: 300, reason: expect.any(String) },
    ]);
    await harness.write('pack.fence', { snapshot });
    await harness.extract('pack.fence');
    const extracted = harness.readFiles('out/logs');
    expect(extracted.get(log ?? '')).toEqual(original);
    expect([...extracted.keys()].filter((name) => /index$|cleanshutdown|recovery-point/.test(name))).toEqual(
      [],
    );
  });

  it('omits the segments after a corrupt one following an unclean shutdown', async () => {
    const directory = copyAsCrashed();
    const logs = [...harness.readFiles('data').keys()].filter((name) => name.endsWith('.log')).sort();
    const first = logs.find(
      (name) => logs.filter((other) => other.split('/')[0] === name.split('/')[0]).length > 2,
    );
    truncateSync(join(directory, first ?? ''), 20);
    const snapshot = await read(directory);
    const folder = (first ?? '').split('/')[0];
    const kept = snapshot.files.filter(({ path }) => path.startsWith(`${folder}/`) && path.endsWith('.log'));
    expect(kept.map(({ path, sizeBytes }) => [path, sizeBytes])).toEqual([[first, 0]]);
    expect(snapshot.checks.some(({ check }) => check === 'segmentsLeftOut')).toBe(true);
  });

  it('keeps segments below the recovery point unchanged, even if they are corrupt', async () => {
    const directory = copyAsCrashed();
    writeFileSync(join(directory, RECOVERY_POINTS), '0\n1\nrolled 0 20\n');
    const old = join(directory, 'rolled-0/00000000000000000007.log');
    const bytes = readFileSync(old);
    bytes.writeUInt8(bytes.readUInt8(50) ^ 1, 50);
    writeFileSync(old, bytes);
    const torn = join(directory, 'rolled-0/00000000000000000038.log');
    writeFileSync(torn, Buffer.concat([readFileSync(torn), Buffer.alloc(300, 7)]));
    const snapshot = await read(directory);
    const rolled = snapshot.partitions.find(({ topic }) => topic === 'rolled');
    expect(rolled).toMatchObject({ logEndOffset: 39, lastStableOffset: 34 });
    const reported = snapshot.checks.map(({ check, params: { file, clean, unclean } }) => [
      check,
      file,
      clean,
      unclean,
    ]);
    expect(reported).toContainEqual([
      'damage',
      'rolled-0/00000000000000000007.log',
      'readers-fail',
      'readers-fail',
    ]);
    expect(reported).toContainEqual(['cutTail', 'rolled-0/00000000000000000038.log', undefined, undefined]);
    await harness.write('pack.fence', { snapshot });
    const manifest = await harness.extract('pack.fence');
    const extracted = harness.readFiles('out/logs');
    expect(extracted.get('rolled-0/00000000000000000007.log')).toEqual(bytes);
    expect(extracted.get(RECOVERY_POINTS)?.toString()).toBe('0\n1\nrolled 0 20\n');
    const indexes = [...extracted.keys()].filter((name) => /rolled-0.*\.index$/.test(name));
    // Recovery starts at the segment that contains the recovery point (offsets 18 to 21).
    expect(indexes.map((name) => Number(name.slice(9, -6))).sort((a, b) => a - b)).toEqual([0, 4, 7, 11, 14]);
    const logs = await verifyExtractedLogs(harness.disk, harness.path('out'), {
      manifest,
      task: harness.createTask(),
    });
    expect(logs.corruptions).toEqual([]);
  });

  it('takes the log end offset from the newest segment, despite a corrupt offset in an older one', async () => {
    const directory = copy('log-dirs/rolled');
    const path = join(directory, 'rolled-0/00000000000000000007.log');
    const bytes = readFileSync(path);
    // Corrupt the base offset, which the CRC does not cover.
    bytes.writeUInt8(1, 2);
    writeFileSync(path, bytes);
    const { partitions } = await read(directory);
    expect(partitions.find(({ topic }) => topic === 'rolled')).toMatchObject({ logEndOffset: 39 });
  });

  it('takes the LSO from the producer snapshot if a batch has a corrupt producer ID', async () => {
    const directory = copy('log-dirs/rolled');
    const path = join(directory, 'rolled-0/00000000000000000007.log');
    const bytes = readFileSync(path);
    bytes.writeUInt8(bytes.readUInt8(50) ^ 4, 50);
    writeFileSync(path, bytes);
    const { partitions } = await read(directory);
    expect(partitions.find(({ topic }) => topic === 'rolled')).toMatchObject({ lastStableOffset: 34 });
  });

  it('includes an unfinished .swap file', async () => {
    const directory = copyAsCrashed();
    const name = 'rolled-0/00000000000000000007.log';
    copyRecursively(join(directory, name), join(directory, `${name}.swap`));
    expect((await read(directory)).files.map(({ path }) => path)).toContain(`${name}.swap`);
  });

  it('omits and reports a malformed leader epoch checkpoint after a crash', async () => {
    const directory = copyAsCrashed();
    writeFileSync(join(directory, 'rolled-0/leader-epoch-checkpoint'), '0\n1\nx 0\n');
    const snapshot = await read(directory);
    expect(snapshot.files.map(({ path }) => path)).not.toContain('rolled-0/leader-epoch-checkpoint');
    expect(snapshot.checks).toContainEqual({
      check: 'leftOut',
      outcome: 'bad',
      params: {
        file: 'rolled-0/leader-epoch-checkpoint',
        reason: 'the file is malformed and prevents Kafka from starting; Kafka recreates it if it is absent',
      },
      messages: { reason: expect.objectContaining({ key: 'lab.side.endsStart' }) },
    });
  });

  it("reports the broker's offsets after a clean shutdown, despite a truncated older segment", async () => {
    const directory = copy('log-dirs/rolled');
    truncateSync(join(directory, 'rolled-0/00000000000000000007.log'), 100);
    const snapshot = await read(directory);
    expect(snapshot.partitions.find(({ topic }) => topic === 'rolled')).toMatchObject({
      logEndOffset: 39,
      lastStableOffset: 34,
      highWatermark: 39,
    });
    const points = snapshot.files.find(({ path }) => path === RECOVERY_POINTS);
    expect(Buffer.concat([...(points?.contents() ?? [])]).toString()).toContain('\nrolled 0 39\n');
  });

  const DENIED = 'cannot be read: permission denied; check the owner and permissions';

  it.each(['00000000000000000007.log', '00000000000000000007.index', 'leader-epoch-checkpoint'])(
    'reports an unreadable %s only if its topic is selected',
    async (name) => {
      const directory = copy('log-dirs/rolled');
      const disk = new FailingDisk(harness.disk);
      disk.fails = (operation, path) =>
        operation === 'open' && path.endsWith(`rolled-0/${name}`) ? 'EACCES' : undefined;
      await expect(read(directory, undefined, disk)).rejects.toThrow(
        `${directory}/rolled-0/${name} ${DENIED}`,
      );
      const { partitions } = await read(directory, ['by-time'], disk);
      expect(partitions.map(({ topic }) => topic)).toContain('by-time');
    },
  );

  it('fails if a partition directory or a checkpoint is unreadable', async () => {
    const directory = copy('log-dirs/rolled');
    for (const end of ['/rolled-0', '/log-start-offset-checkpoint']) {
      const disk = new FailingDisk(harness.disk);
      disk.fails = (operation, path) =>
        (operation === 'open' || operation === 'list') && path.endsWith(end) ? 'EACCES' : undefined;
      await expect(read(directory, undefined, disk)).rejects.toThrow(`${directory}${end} ${DENIED}`);
    }
  });

  it('fails if a segment is a dangling symbolic link', async (context) => {
    requireFeature(context, 'specialFiles');
    const directory = copy('log-dirs/rolled');
    const path = join(directory, 'rolled-0/00000000000000000007.log');
    removeRecursively(path);
    symlinkSync('/nowhere', path);
    await expect(read(directory)).rejects.toThrow(`${path} cannot be read: it is a broken symbolic link`);
  });

  it('omits files that a broker would not read and lists them in the README', async () => {
    const directory = copy('log-dirs/rolled');
    writeFileSync(join(directory, 'rolled-0/foo.log'), 'notes');
    for (const name of readdirSync(join(directory, 'by-time-0')))
      if (name.endsWith('.log')) removeRecursively(join(directory, 'by-time-0', name));
    const snapshot = await read(directory);
    const leftOut = snapshot.checks.filter(({ check }) => check === 'leftOut');
    expect(leftOut.map(({ params }) => params['file'])).toEqual(['by-time-0', 'rolled-0/foo.log']);
    expect(snapshot.partitions.map(({ topic }) => topic)).not.toContain('by-time');
    await harness.write('pack.fence', { snapshot });
    await harness.extract('pack.fence');
    const readme = harness.readFiles('out').get('README.md')?.toString() ?? '';
    expect(readme).toContain('Excluded from this snapshot:\n\n- by-time-0: the directory has no .log');
  });

  it('rejects a directory or named pipe as the output path', async (context) => {
    requireFeature(context, 'specialFiles');
    const snapshot = await read(copy('log-dirs/rolled'));
    mkdirSync(harness.path('folder.fence'));
    await expect(harness.write('folder.fence', { snapshot })).rejects.toThrow('is a folder');
    execFileSync('mkfifo', [harness.path('pipe.fence')]);
    await expect(harness.write('pipe.fence', { snapshot })).rejects.toThrow(
      'is a pipe, a socket or a device',
    );
    const chunks = [Buffer.from('x')];
    const options = { chunks, kind: 'csv', task: harness.createTask() } as const;
    const csv = writeFile(harness.disk, harness.path('pipe.fence'), options);
    await expect(csv).rejects.toThrow('is a pipe, a socket or a device');
    expect(statSync(harness.path('pipe.fence')).isFIFO()).toBe(true);
  });

  it('fails if another process has locked the directory', async () => {
    const directory = copy('log-dirs/rolled');
    const lock = harness.disk.lock(`${directory}/.lock`);
    try {
      await expect(read(directory)).rejects.toThrow(
        `is in use by process ${process.pid}; stop it or export a copy of the directory`,
      );
    } finally {
      lock.release();
    }
  });

  it('fails if a segment or partition is removed during the read', async () => {
    const directory = copy('log-dirs/rolled');
    const logs = [...harness.readFiles('data').keys()].filter((name) => name.endsWith('.log')).sort();
    const { disk, codecs } = harness;
    for (const removed of [logs.at(-1) ?? '', (logs.at(-1) ?? '').split('/')[0] ?? '']) {
      const task = new Task({
        clock: harness.clock,
        onProgress: () => {
          removeRecursively(join(directory, removed));
        },
      });
      const source = { disk, codecs, directory, partitionFilter: () => true, nowMs: 0, task };
      await expect(snapshotDirectory(source).then(() => undefined)).rejects.toMatchObject({
        name: 'SnapshotChangedError',
        message: expect.stringContaining('was deleted while it was being read; try again'),
      });
    }
  });

  it('writes no archive if the directory changed after it was scanned', async () => {
    const directory = copy('log-dirs/rolled');
    const snapshot = await read(directory);
    removeRecursively(join(directory, CLEAN_SHUTDOWN));
    await expect(harness.write('pack.fence', { snapshot })).rejects.toThrow('again');
    expect(readdirSync(harness.folder)).toEqual(['data']);
  });
});

function listFileStats(directory: string): readonly string[] {
  return listRecursively(directory)
    .map(
      (name) => `${name} ${statSync(join(directory, name)).mtimeMs} ${statSync(join(directory, name)).size}`,
    )
    .sort();
}
