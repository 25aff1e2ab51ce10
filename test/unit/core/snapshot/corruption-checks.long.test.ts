import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { formatSnapshotCheck } from '#core/cli/format-snapshot-check.ts';
import type { LogSnapshot } from '#core/snapshot/source/log-snapshot.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const LOG = '00000000000000000000.log';

describe('corruption checks during export', () => {
  let harness: ArchiveHarness;
  let directory: string;

  beforeEach(() => {
    harness = new ArchiveHarness();
    directory = harness.path('data');
  });
  afterEach(() => harness.close());

  function copy(): void {
    copyRecursively(join(fixturePath('log-dirs/txn-basic'), 'data'), directory);
  }

  /** Copies a corrupt partition fixture and adds a clean shutdown marker. */
  function copyCorruptFixture(name: string): void {
    copyRecursively(join(fixturePath(`corrupt/${name}`), 'data'), directory);
    writeFileSync(join(directory, '.kafka_cleanshutdown'), '{"version":0,"brokerEpoch":-1}');
  }

  function read(): Promise<LogSnapshot> {
    const { disk, codecs } = harness;
    return snapshotDirectory({
      disk,
      codecs,
      directory,
      partitionFilter: () => true,
      nowMs: 0,
      task: harness.createTask(),
    });
  }

  function listCorruptions({ checks }: LogSnapshot) {
    return checks
      .filter(({ check }) => check === 'damage')
      .map(({ outcome, params: { file, clean, unclean } }) => [file, outcome, clean, unclean]);
  }

  it('reports nothing for an intact directory', async () => {
    copy();
    expect(listCorruptions(await read())).toEqual([]);
  });

  it('reports that a missing transaction index exposes aborted records', async () => {
    copy();
    removeRecursively(join(directory, 'orders-0/00000000000000000000.txnindex'));
    const snapshot = await read();
    expect(listCorruptions(snapshot)).toEqual([
      ['orders-0/00000000000000000000.txnindex', 'bad', 'aborted-delivered', 'rebuilt'],
    ]);
    const { manifest } = await harness.write('pack.fence', { snapshot });
    const reported = manifest.checks.find(({ check }) => check === 'damage');
    expect(reported === undefined ? '' : formatSnapshotCheck(reported)).toMatch(
      /^corruption, included unchanged: orders-0\/0{20}\.txnindex: the file is missing, but the log has an ABORT marker for producer ID \d+ at offset \d+\. On startup after a clean shutdown, Kafka delivers aborted records to read_committed consumers; after a crash, it rebuilds the file$/,
    );
    await harness.extract('pack.fence');
    const readme = harness.readFiles('out').get('README.md')?.toString() ?? '';
    expect(readme).toContain('## Corruption\n');
    expect(readme).toContain('delivers aborted records to read');
  });

  it('reports a CRC mismatch and exports the segment unchanged', async () => {
    copy();
    const path = join(directory, 'orders-0', LOG);
    const bytes = readFileSync(path);
    bytes.writeUInt8(bytes.readUInt8(17) ^ 1, 17);
    writeFileSync(path, bytes);
    const snapshot = await read();
    expect(listCorruptions(snapshot)).toEqual([[`orders-0/${LOG}`, 'bad', 'readers-fail', 'truncates']]);
    await harness.write('pack.fence', { snapshot });
    await harness.extract('pack.fence');
    expect(harness.readFiles('out').get(`logs/orders-0/${LOG}`)).toEqual(bytes);
  });

  it('reports that all producer snapshots are missing', async () => {
    copy();
    const folder = join(directory, 'orders-0');
    for (const name of readdirSync(folder))
      if (name.endsWith('.snapshot')) removeRecursively(join(folder, name));
    expect(listCorruptions(await read())).toEqual([
      ['orders-0/*.snapshot', 'bad', 'producers-forgotten', 'rebuilt'],
    ]);
  });

  it.each([
    ['zero-tail', 'does-not-start', 'truncates'],
    ['bit-in-crc', 'readers-fail', 'truncates'],
    ['magic-3', 'readers-fail', 'readers-fail'],
    ['index-past-end', 'end-falls', 'rebuilt'],
  ])('reports the effect of %s on Kafka as %s', async (name, clean, unclean) => {
    copyCorruptFixture(name);
    expect(listCorruptions(await read())).toContainEqual([expect.any(String), 'bad', clean, unclean]);
  });

  it('reports the files that Kafka rebuilds as one note', async () => {
    copy();
    for (const folder of ['orders-0', 'orders-1'].map((name) => join(directory, name)))
      for (const name of readdirSync(folder))
        if (/(?:index|snapshot)$/.test(name)) removeRecursively(join(folder, name));
    const snapshot = await read();
    expect(listCorruptions(snapshot)).toEqual([]);
    expect(snapshot.checks.filter(({ check }) => check === 'indexesMissing')).toMatchObject([
      { outcome: 'note' },
    ]);
  });

  it('lists at most 50 problems and counts the rest', async () => {
    copy();
    const original = readFileSync(join(directory, 'orders-0', LOG));
    mkdirSync(join(directory, 'many-0'));
    for (let i = 0; i < 60; i++) {
      const base = join(directory, 'many-0', String(i * 24).padStart(20, '0'));
      writeFileSync(`${base}.log`, original);
      writeFileSync(`${base}.index`, 'odd');
    }
    const { checks } = await read();
    const listed = checks.filter(
      ({ check, params }) => check === 'damage' && String(params['file']).startsWith('many-0'),
    );
    expect(listed).toHaveLength(50);
    const rest = checks.find(({ check }) => check === 'damageNotListed');
    expect(rest?.params).toMatchObject({ partition: 'many-0', count: expect.any(Number) });
  });

  it('after an unclean shutdown, reports only corruption that recovery would miss', async () => {
    copy();
    removeRecursively(join(directory, '.kafka_cleanshutdown'));
    removeRecursively(join(directory, 'orders-0/00000000000000000000.txnindex'));
    expect(listCorruptions(await read())).toEqual([]);
    const path = join(directory, 'orders-0', LOG);
    const original = readFileSync(path);
    writeFileSync(path, Buffer.concat([original, original.subarray(0, 12 + original.readUInt32BE(8))]));
    expect(listCorruptions(await read())).toEqual([[`orders-0/${LOG}`, 'bad', 'unnoticed', 'unnoticed']]);
  });
});
