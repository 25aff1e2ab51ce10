/** Tests that inspection reports each unreadable or misnamed file by name and still reads the rest of the directory. */

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { diskMessage } from '#core/base/disk-messages.ts';
import { Task } from '#core/base/task.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { type ListedPartition, listPath } from '#core/inspect/pages/listing.ts';
import { readLogEnd, readPartitionState, toPreliminaryView } from '#core/inspect/pages/partition-state.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import { renderPartitionSummary } from '#core/inspect/render-offset-summary.ts';
import { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { BufferFile } from '../../../support/fakes/buffer-file.ts';
import { type DiskOperation, FailingDisk } from '../../../support/fakes/failing-disk.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const LOG_DIRS = fixturePath('log-dirs');
const { clock, disk: nodeDisk } = createNodePlatform();
const DENIED = 'it cannot be read: permission denied; check the owner and permissions';
const DANGLING_LINK =
  'it cannot be read: it is a broken symbolic link; restore its target or remove the link';
const LINK = `it cannot be read: ${diskMessage('disk.link').text}`;

let parent: string;
/** A log directory with `rolled-0` and two more partitions. */
let directory: string;
let disk: FailingDisk;
/** File names of the segments of `rolled-0`, and of the middle segment. */
let logs: readonly string[];
let middle: string;
beforeEach(() => {
  parent = createTestDirectory({ prefersMemory: true });
  directory = `${parent}/data`;
  copyRecursively(`${LOG_DIRS}/rolled/data`, directory);
  disk = new FailingDisk(nodeDisk);
  logs = fs.readdirSync(`${directory}/rolled-0`).filter((name) => name.endsWith('.log'));
  middle = logs[Math.floor(logs.length / 2)] as string;
});
afterEach(() => fs.promises.rm(parent, { recursive: true, force: true }));

function injectError(code: string, operation: DiskOperation, end: string): void {
  const before = disk.fails;
  disk.fails = (attempted, path) =>
    attempted === operation && path.endsWith(end) ? code : before(attempted, path);
}

async function inspectAll(path = directory): Promise<readonly PartitionReport[]> {
  const all: PartitionReport[] = [];
  for await (const report of inspect(createSourceDisk(disk, path), path)) all.push(report);
  return all;
}

async function inspectTopic(topic: string): Promise<PartitionReport> {
  return (await inspectAll()).find((report) => report.topic === topic) as PartitionReport;
}

async function readSummaryCorruptions(): Promise<readonly CorruptionView[]> {
  const options = { path: directory, topic: 'rolled', partition: 0, depth: 'records' } as const;
  const { partitions } = await computeOffsetSummary({ disk, clock }, options, new Task({ clock }));
  return partitions[0]?.corruptions ?? [];
}

async function listRolledPartition(path = directory): Promise<ListedPartition> {
  const { partitions } = await listPath(createSourceDisk(disk, path), path, new Task({ clock }));
  return partitions.find(({ files }) => files.topic === 'rolled') as ListedPartition;
}

async function readRolledState(): Promise<SourcePartitionView> {
  const entry = await listRolledPartition();
  const end = await readLogEnd(disk, entry, new Task({ clock }));
  return readPartitionState(disk, { files: entry.files, end }, new Task({ clock }));
}

const toPartitionNames = (all: readonly PartitionReport[]): readonly string[] =>
  all.map(({ topic, partition }) => `${topic}-${partition}`);

describe('a segment without read permission', () => {
  beforeEach(() => injectError('EACCES', 'open', `rolled-0/${middle}`));

  test('is reported by name, and the earlier and later segments are read', async () => {
    const intact = await (async () => {
      const all: PartitionReport[] = [];
      for await (const report of inspect(nodeDisk, `${directory}/rolled-0`)) all.push(report);
      return all[0] as PartitionReport;
    })();
    const report = await inspectTopic('rolled');
    expect(report.damage).toBe(`${directory}/rolled-0/${middle}: byte 0: ${DENIED}`);
    const offsets = [...report.records, ...(report.behindDamage?.records ?? [])].map(({ offset }) => offset);
    const base = Number(middle.slice(0, 20));
    const next = Number((logs[logs.indexOf(middle) + 1] ?? '').slice(0, 20));
    const expected = intact.records.map(({ offset }) => offset);
    expect(offsets).toEqual(expected.filter((offset) => offset < base || offset >= next));
    expect((await inspectAll()).length).toBeGreaterThan(1);
  });

  test('counts as corrupt offsets, not missing offsets, in the offset summary', async () => {
    const options = { path: directory, topic: 'rolled', partition: 0, depth: 'records' } as const;
    const { partitions } = await computeOffsetSummary({ disk, clock }, options, new Task({ clock }));
    const [summary] = partitions;
    expect(summary?.corruptions[0]).toMatchObject({
      file: middle,
      kind: 'unreadable',
      reason: DENIED,
      cleanStart: 'does-not-start',
      messages: { expected: null, found: { key: 'lab.side.cannotRead' } },
    });
    const base = Number(middle.slice(0, 20));
    expect(summary?.holes).toContainEqual(expect.objectContaining({ fromOffset: base, cause: 'corrupt' }));
    expect(summary?.counts.missing).toBe(0);
  });

  test('is reported in the listing, and the other segments can be paged', async () => {
    const entry = await listRolledPartition();
    expect(toPreliminaryView(entry).corruptions).toEqual([
      expect.objectContaining({ file: middle, kind: 'unreadable', reason: DENIED }),
    ]);
    expect((await readRolledState()).corruptions).toHaveLength(1);
    const partition = { disk, files: entry.files, logStartOffset: 0, openTransactions: async () => [] };
    const request = { fromOffset: 0, direction: 'up', recordsMax: 1000 } as const;
    const batches = await readBatchPage(createFileReader(partition), request, new Task({ clock }));
    expect(batches[0]?.baseOffset).toBe(0);
    expect(batches.map(({ segment }) => segment)).toContain(Number(logs.at(-1)?.slice(0, 20)));
  });

  test('does not hide a later unreadable segment', async () => {
    injectError('EACCES', 'open', `rolled-0/${logs.at(-1)}`);
    const { sideFiles } = await inspectTopic('rolled');
    expect(sideFiles).toContainEqual({ file: logs.at(-1), damage: DENIED });
    expect((await readRolledState()).corruptions.map(({ file }) => file)).toEqual([middle, logs.at(-1)]);
  });
});

test('reports an I/O error in one segment and continues with the rest of the partition', async () => {
  injectError('EIO', 'read', `rolled-0/${middle}`);
  const reason = 'it cannot be read: the device reported an I/O error; check the disk';
  const report = await inspectTopic('rolled');
  expect(report.damage).toBe(`${directory}/rolled-0/${middle}: byte 0: ${reason}`);
  expect(report.behindDamage).toBeDefined();
  expect(await readSummaryCorruptions()).toContainEqual(
    expect.objectContaining({ file: middle, kind: 'unreadable', reason }),
  );
});

test('reports a partition directory that cannot be listed and reads the other partitions', async () => {
  injectError('EACCES', 'list', '/rolled-0');
  const all = await inspectAll();
  expect(toPartitionNames(all)).toContain('rolled-0');
  expect(all.length).toBeGreaterThan(1);
  const report = all.find(({ topic }) => topic === 'rolled');
  expect(report).toMatchObject({ damage: `${directory}/rolled-0: ${DENIED}`, segments: [], records: [] });
  expect(await readSummaryCorruptions()).toEqual([
    expect.objectContaining({ file: 'rolled-0', kind: 'unreadable', reason: DENIED }),
  ]);
  expect((await readRolledState()).corruptions).toEqual([
    expect.objectContaining({ file: 'rolled-0', kind: 'unreadable', reason: DENIED }),
  ]);
});

test('reports every segment of a directory that can be listed but not entered', async () => {
  const inside = (path: string): boolean => path.includes('/rolled-0/');
  disk.fails = (operation, path) => (operation !== 'list' && inside(path) ? 'EACCES' : undefined);
  const report = await inspectTopic('rolled');
  expect(report.damage).toBe(`${directory}/rolled-0/${logs[0]}: byte 0: ${DENIED}`);
  const reported = new Set((await readRolledState()).corruptions.map(({ file }) => file));
  for (const log of logs) expect(reported).toContain(log);
});

describe('directory entries that are not regular files', () => {
  const SPECIAL = 'it cannot be read: it is a pipe, socket or device, not a regular file; move it elsewhere';
  test.for<[string, (path: string) => void, string]>([
    ['a dangling link', (path) => fs.symlinkSync('/nowhere/at/all', path), LINK],
    ['a circular link', (path) => fs.symlinkSync(path, path), LINK],
    [
      'a folder',
      (path) => fs.mkdirSync(path),
      'it cannot be read: it is a directory, not a regular file; move it elsewhere',
    ],
    ['a pipe', (path) => execFileSync('mkfifo', [path]), SPECIAL],
    ['a link to a device', (path) => fs.symlinkSync('/dev/zero', path), LINK],
  ])('reports %s and skips it', async ([, make, corruption], context) => {
    requireFeature(context, 'specialFiles');
    const index = middle.replace('.log', '.timeindex');
    for (const name of [middle, index]) {
      removeRecursively(`${directory}/rolled-0/${name}`);
      make(`${directory}/rolled-0/${name}`);
    }
    const report = await inspectTopic('rolled');
    // Kafka follows a link, so its segment exists. It ignores the other entries.
    const isLink = corruption === LINK;
    expect(report.damage).toBe(isLink ? `${directory}/rolled-0/${middle}: byte 0: ${LINK}` : null);
    expect(report.segments.includes(Number(middle.slice(0, 20)))).toBe(isLink);
    if (!isLink) expect(report.sideFiles).toContainEqual({ file: middle, damage: corruption });
    expect(report.sideFiles).toContainEqual({ file: index, damage: corruption });
    for (const corruptions of [await readSummaryCorruptions(), (await readRolledState()).corruptions])
      expect(corruptions).toContainEqual(
        expect.objectContaining({
          file: middle,
          kind: isLink ? 'unreadable' : 'side-file',
          reason: corruption,
          cleanStart: isLink ? 'follows-link' : 'passed-over',
        }),
      );
  });

  test('reports no other file as corrupt because of a linked segment', async (context) => {
    requireFeature(context, 'symlinks');
    for (const name of [middle, ...logs.filter((log) => log !== middle).slice(-1)]) {
      fs.renameSync(`${directory}/rolled-0/${name}`, `${parent}/${name}`);
      fs.symlinkSync(`${parent}/${name}`, `${directory}/rolled-0/${name}`);
    }
    for (const corruptions of [await readSummaryCorruptions(), (await readRolledState()).corruptions])
      expect(corruptions?.map(({ file }) => file)).toEqual([middle, logs.at(-1)]);
  });

  test('follows a link to a partition only if the link is the opened path', async (context) => {
    requireFeature(context, 'symlinks');
    fs.renameSync(`${directory}/rolled-0`, `${parent}/moved`);
    fs.symlinkSync(`${parent}/moved`, `${directory}/rolled-0`);
    expect(await inspectTopic('rolled')).toMatchObject({
      damage: expect.stringContaining(LINK),
      segments: [],
    });
    expect(await inspectAll(`${directory}/rolled-0`)).toMatchObject([
      { damage: null, segments: logs.map((name) => Number(name.slice(0, 20))) },
    ]);
  });
});

describe('invalid segment file names', () => {
  const STARTUP_FAILURE =
    'the file name does not begin with an offset: Kafka throws a NumberFormatException and does not start';
  test.each([
    ['99999999999999999999.log', STARTUP_FAILURE],
    ['foo.log', STARTUP_FAILURE],
    ['foo.index', STARTUP_FAILURE],
    ['foo.snapshot', STARTUP_FAILURE],
    ['99999999999999999999.snapshot', STARTUP_FAILURE],
    ['foo.log.cleaned', STARTUP_FAILURE],
    ['foo.log.swap', STARTUP_FAILURE],
    [
      '5.log',
      'Kafka parses the name as offset 5, ignores the file and creates an empty 00000000000000000005.log',
    ],
    [
      '-1.log',
      'Kafka parses the name as offset -1, ignores the file and creates an empty -00000000000000000001.log',
    ],
    ['-00000000000000000001.log', 'Kafka loads the file as a segment with the negative base offset -1'],
    ['5.timeindex', 'the file name does not have 20 digits: Kafka ignores the file'],
  ])("reports %s with its effect on Kafka's startup", async (file, corruption) => {
    fs.writeFileSync(`${directory}/rolled-0/${file}`, '');
    const report = await inspectTopic('rolled');
    expect(report).toMatchObject({ damage: null, segments: logs.map((name) => Number(name.slice(0, 20))) });
    expect(report.sideFiles).toContainEqual({ file, damage: corruption });
    const start = corruption === STARTUP_FAILURE ? 'does-not-start' : 'passed-over';
    for (const corruptions of [await readSummaryCorruptions(), (await readRolledState()).corruptions])
      expect(corruptions).toContainEqual(
        expect.objectContaining({ file, reason: corruption, cleanStart: start, uncleanStart: start }),
      );
  });

  test.each([
    '00000000000000000005.log.deleted',
    '00000000000000000005.log.cleaned',
    'foo.log.bak',
    'foo.txt',
  ])('does not report %s, which is harmless to Kafka', async (file) => {
    fs.writeFileSync(`${directory}/rolled-0/${file}`, '');
    expect((await inspectTopic('rolled')).sideFiles).toBeUndefined();
  });

  test('rejects the path of a segment whose name exceeds the maximum offset', async () => {
    const path = `${directory}/rolled-0/99999999999999999999.log`;
    fs.writeFileSync(path, '');
    await expect(inspectAll(path)).rejects.toThrow(
      '99999999999999999999.log is not a Kafka log file: its name exceeds the largest offset, 9223372036854775807.',
    );
  });
});

test('does not report an index as corrupt when its log file is unreadable', async () => {
  injectError('EACCES', 'open', `rolled-0/${middle}`);
  expect((await inspectTopic('rolled')).sideFiles).toBeUndefined();
});

test('finds a batch of any message format after a run of zeros of any length', () => {
  for (const name of ['old-formats', 'rolled']) {
    const folder = `${LOG_DIRS}/${name}/data`;
    const topic = fs.readdirSync(folder).find((entry) => /^(old|rolled|magic|v)[^.]*-0$/.test(entry)) ?? '';
    const log = fs.readFileSync(`${folder}/${topic}/00000000000000000000.log`);
    for (const zeros of [1, 17, 4095, 4096, 4113, 8192, 70_000, 600_000]) {
      const file = new BufferFile(Buffer.concat([Buffer.alloc(zeros), log]));
      const scanner = new SegmentScanner(file, { segment: 0, depth: 'contents' });
      let step = scanner.next();
      while (step === 'corrupt' || step === 'searching') step = scanner.next();
      expect([name, zeros, step, scanner.resumed?.position]).toEqual([name, zeros, 'found', zeros]);
    }
  }
});

test("describes the effect of corruption on Kafka's startup in the offset summary", async () => {
  injectError('EACCES', 'open', `rolled-0/${middle}`);
  fs.truncateSync(`${directory}/rolled-0/${logs.at(-1)}`, 100);
  const options = { path: directory, topic: 'rolled', partition: 0, depth: 'records' } as const;
  const { partitions } = await computeOffsetSummary({ disk, clock }, options, new Task({ clock }));
  const lines = renderPartitionSummary(partitions[0] as (typeof partitions)[number]).split('\n');
  expect(lines).toContain(`  skipped: ${middle}: ${DENIED}. On startup, Kafka fails to start`);
  expect(lines.find((line) => line.includes(logs.at(-1) ?? ''))).toMatch(
    /On startup after a clean shutdown, Kafka moves the log end offset back to the last valid batch, or .*; after a crash, it truncates the log here and deletes later segments$/,
  );
});

test('reports a directory whose name is not UTF-8, and ignores one that is deleted during the scan', async () => {
  const name = Buffer.concat([Buffer.from(`${directory}/caf`), Buffer.from([0xe9]), Buffer.from('-0')]);
  let isMade = true;
  try {
    fs.mkdirSync(name);
  } catch {
    // Some file systems reject names that are not UTF-8.
    isMade = false;
  }
  injectError('ENOENT', 'list', '/by-time-0');
  const all = await inspectAll();
  expect(toPartitionNames(all)).not.toContain('by-time-0');
  const reported = all.filter(
    ({ damage: corruption }) => corruption?.endsWith('its name is not UTF-8; rename it') === true,
  );
  expect(reported).toHaveLength(isMade ? 1 : 0);
});

test('continues when a segment is deleted between listing and reading', async () => {
  let opens = 0;
  disk.fails = (operation, path) =>
    operation === 'open' && path.endsWith(`rolled-0/${middle}`) && ++opens > 1 ? 'ENOENT' : undefined;
  const report = await inspectTopic('rolled');
  expect(report.damage).toBeNull();
  expect(report.records.at(-1)?.offset).toBeGreaterThan(Number(middle.slice(0, 20)));
  opens = 0;
  expect(await readSummaryCorruptions()).toEqual([]);
});

describe('a partition directory without a .log file', () => {
  const NO_LOG =
    'the directory has no .log file: on startup, Kafka deletes the indexes and creates an empty log';
  beforeEach(() => {
    for (const log of logs) removeRecursively(`${directory}/rolled-0/${log}`);
  });

  test('is reported whether it is opened directly or through the log directory', async () => {
    const expected = { segments: [], damage: `${directory}/rolled-0: ${NO_LOG}` };
    expect(await inspectTopic('rolled')).toMatchObject(expected);
    const [alone] = await inspectAll(`${directory}/rolled-0`);
    expect(alone).toMatchObject(expected);
    expect((await readSummaryCorruptions())[0]).toMatchObject({
      file: 'rolled-0',
      kind: 'no-log',
      cleanStart: 'starts-empty',
      reason: NO_LOG,
    });
    expect((await readRolledState()).corruptions[0]).toMatchObject({
      file: 'rolled-0',
      kind: 'no-log',
      reason: NO_LOG,
    });
  });

  test('is ignored if it contains no Kafka files', async () => {
    fs.mkdirSync(`${directory}/backup-2024`);
    expect(toPartitionNames(await inspectAll())).not.toContain('backup-2024');
  });
});

describe('a path supplied by the user', () => {
  test.for<[string, (path: string) => void, string]>([
    ['leads nowhere', (path) => fs.symlinkSync('/nowhere', path), DANGLING_LINK.replace('it ', '')],
    [
      'is a pipe',
      (path) => execFileSync('mkfifo', [path]),
      'cannot be read: it is a pipe, socket or device, not a regular file; move it elsewhere',
    ],
  ])('is rejected with the reason if it %s', async ([, make, reason], context) => {
    requireFeature(context, 'specialFiles');
    const path = `${parent}/00000000000000000000.log`;
    make(path);
    await expect(inspectAll(path)).rejects.toThrow(`${path} ${reason}`);
    await expect(listRolledPartition(path)).rejects.toThrow(`${path} ${reason}`);
  });

  test.each<[DiskOperation, string]>([
    ['stat', '/data'],
    ['list', '/data'],
  ])('is rejected with the reason if permission to %s it is denied', async (operation, end) => {
    injectError('EACCES', operation, end);
    await expect(inspectAll()).rejects.toThrow(`${directory} ${DENIED.replace('it ', '')}`);
  });
});
