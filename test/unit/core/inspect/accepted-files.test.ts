import fs from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readDirectory } from '#core/evidence/source/directory-source.ts';
import { takeCensus } from '#core/inspect/census/census.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { ScanControl } from '#core/inspect/scan/scan-control.ts';
import { sideFileDamage } from '#core/inspect/side/side-file.ts';
import { fixture } from '../../../support/log-world.ts';
import { PackWorld } from '../../../support/pack-world.ts';

const SEGMENT = 'logbook-0/00000000000000000000.log';
let packs: PackWorld;

beforeEach(() => {
  packs = new PackWorld();
  fs.cpSync(fixture('kafka-directories/crlf'), packs.folder, { recursive: true });
});
afterEach(() => packs.close());

/** Returns every problem that inspection, the offset summary and an export report. */
async function findProblems(): Promise<unknown[]> {
  const { disk, clock, packing, folder: directory } = packs;
  const problems: unknown[] = [...sideFileDamage(disk, directory)];
  for await (const { damage, sideFiles } of inspect(disk, directory))
    problems.push(damage ?? [], sideFiles ?? []);
  const summary = await takeCensus(
    packs,
    { path: directory, topic: null, partition: 0, depth: 'records' },
    new ScanControl({ clock }),
  );
  const { checks } = await readDirectory({
    disk,
    packing,
    directory,
    selects: () => true,
    nowMs: 0,
    work: packs.work(),
  });
  return [
    ...problems.flat(),
    ...summary.partitions.flatMap(({ damages }) => damages),
    ...checks.filter(({ check, outcome }) => outcome === 'bad' || check === 'cutTail'),
  ];
}

test('accepts Windows line endings, desktop files and renamed partition directories', async () => {
  for (const suffix of ['delete', 'stray', 'future']) {
    fs.cpSync(packs.path('berths-0'), packs.path(`berths-0.${'a'.repeat(32)}-${suffix}`), {
      recursive: true,
    });
  }
  for (const name of ['desktop.ini', 'berths-0/Thumbs.db', 'berths-0/.DS_Store'])
    fs.writeFileSync(packs.path(name), 'x');
  expect(await findProblems()).toEqual([]);
});

test('accepts a missing producer snapshot in a log without producer IDs', async () => {
  const offsets = packs.path('__transaction_state-0');
  for (const name of fs.readdirSync(offsets)) if (name.endsWith('.snapshot')) fs.rmSync(`${offsets}/${name}`);
  expect(await findProblems()).toEqual([]);
});

test('accepts the zeros of a preallocated segment unless data or a clean shutdown follows', async () => {
  fs.truncateSync(packs.path(SEGMENT), 1 << 20);
  expect(await findProblems()).toHaveLength(3);
  fs.rmSync(packs.path('.kafka_cleanshutdown'));
  expect(await findProblems()).toEqual([]);
  fs.appendFileSync(packs.path(SEGMENT), Buffer.alloc(1024, 9));
  expect(await findProblems()).toHaveLength(3);
});
