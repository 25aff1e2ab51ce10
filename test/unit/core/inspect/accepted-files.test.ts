import fs from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { findCorruptAuxiliaryFiles } from '#core/inspect/auxiliary/auxiliary-file.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const SEGMENT = 'logbook-0/00000000000000000000.log';
let archives: ArchiveHarness;

beforeEach(() => {
  archives = new ArchiveHarness();
  copyRecursively(fixturePath('kafka-directories/crlf'), archives.folder);
});
afterEach(() => archives.close());

/** Returns every problem that inspection, the offset summary and an export report. */
async function findProblems(): Promise<unknown[]> {
  const { disk, clock, codecs, folder: directory } = archives;
  const problems: unknown[] = [...findCorruptAuxiliaryFiles(disk, directory)];
  for await (const { damage, sideFiles } of inspect(disk, directory))
    problems.push(damage ?? [], sideFiles ?? []);
  const summary = await computeOffsetSummary(
    archives,
    { path: directory, topic: null, partition: 0, depth: 'records' },
    new Task({ clock }),
  );
  const { checks } = await snapshotDirectory({
    disk,
    codecs,
    directory,
    partitionFilter: () => true,
    nowMs: 0,
    task: archives.createTask(),
  });
  return [
    ...problems.flat(),
    ...summary.partitions.flatMap(({ corruptions }) => corruptions),
    ...checks.filter(({ check, outcome }) => outcome === 'bad' || check === 'cutTail'),
  ];
}

test('accepts Windows line endings, desktop files and renamed partition directories', async () => {
  for (const suffix of ['delete', 'stray', 'future']) {
    copyRecursively(archives.path('berths-0'), archives.path(`berths-0.${'a'.repeat(32)}-${suffix}`));
  }
  for (const name of ['desktop.ini', 'berths-0/Thumbs.db', 'berths-0/.DS_Store'])
    fs.writeFileSync(archives.path(name), 'x');
  expect(await findProblems()).toEqual([]);
});

test('accepts a missing producer snapshot in a log without producer IDs', async () => {
  const offsets = archives.path('__transaction_state-0');
  for (const name of fs.readdirSync(offsets))
    if (name.endsWith('.snapshot')) removeRecursively(`${offsets}/${name}`);
  expect(await findProblems()).toEqual([]);
});

test('accepts the zeros of a preallocated segment unless data or a clean shutdown follows', async () => {
  const zerosAtLogEnd = [
    expect.stringContaining('byte 103: batch length 0'),
    { kind: 'zeros', position: 103 },
  ];
  fs.truncateSync(archives.path(SEGMENT), 1 << 20);
  expect(await findProblems()).toMatchObject([...zerosAtLogEnd, { check: 'damage' }]);
  removeRecursively(archives.path('.kafka_cleanshutdown'));
  expect(await findProblems()).toEqual([]);
  fs.appendFileSync(archives.path(SEGMENT), Buffer.alloc(1024, 9));
  expect(await findProblems()).toMatchObject([...zerosAtLogEnd, { check: 'cutTail' }]);
});
