import { existsSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import { type VerifiedLogs, verifyExtractedLogs } from '#core/snapshot/archive/verify-logs.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { sample } from '../../../support/sample.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const LOG = 'logs/orders-0/00000000000000000000.log';

/** The intact and corrupt log directory fixtures. */
const SETS = ['log-dirs', 'corrupt'].flatMap((kind) =>
  readdirSync(fixturePath(kind))
    .map((name) => `${kind}/${name}`)
    .filter((name) => existsSync(join(fixturePath(name), 'data'))),
);

describe('verification of the logs in a snapshot archive', () => {
  let harness: ArchiveHarness;

  beforeEach(() => {
    harness = new ArchiveHarness();
  });
  afterEach(() => harness.close());

  /** Exports a directory and extracts the archive. */
  async function exportAndExtract(directory: string): Promise<SnapshotManifest> {
    const { disk, codecs } = harness;
    const source = {
      disk,
      codecs,
      directory,
      partitionFilter: () => true,
      nowMs: 0,
      task: harness.createTask(),
    };
    await harness.write('pack.fence', { snapshot: await snapshotDirectory(source) });
    return harness.extract('pack.fence');
  }

  function verify(manifest: SnapshotManifest): Promise<VerifiedLogs> {
    return verifyExtractedLogs(harness.disk, harness.path('out'), {
      manifest,
      task: harness.createTask(),
    });
  }

  const copyFixture = (set: string): string => {
    copyRecursively(join(fixturePath(set), 'data'), harness.path('data'));
    return harness.path('data');
  };

  const exportOrdersPartition = (): Promise<SnapshotManifest> => {
    const data = copyFixture('log-dirs/txn-basic');
    for (const name of readdirSync(data)) {
      if (/-[0-9]+$/.test(name) && name !== 'orders-0') removeRecursively(join(data, name));
    }
    return exportAndExtract(data);
  };

  it.each(
    sample(SETS, { long: 8 }).flatMap((set) => [true, false].map((isClean) => [set, isClean] as const)),
  )('finds no undeclared corruption in an export of %s (clean shutdown: %s)', async (set, isClean) => {
    const data = copyFixture(set);
    const markerFile = join(data, '.kafka_cleanshutdown');
    if (isClean) writeFileSync(markerFile, '{"version":0,"brokerEpoch":-1}');
    else removeRecursively(markerFile);
    const manifest = await exportAndExtract(data);
    const { statusCounts, corruptions } = await verify(manifest);
    expect(corruptions).toEqual([]);
    expect(statusCounts.size).toBe(manifest.partitions.length);
  });

  it('accepts an archive without logs', async () => {
    harness.forge('pack.fence', []);
    const { statusCounts, corruptions } = await verify(await harness.extract('pack.fence'));
    expect([statusCounts.size, corruptions]).toEqual([0, []]);
  });

  it.each([
    ['logStartOffset', 'log start offset of orders-0 is 0, but the manifest declares 3'],
    ['logEndOffset', 'log end offset of orders-0 is 24, but the manifest declares 3'],
    ['lastStableOffset', 'the last stable offset of orders-0 is 24, but the manifest declares 3'],
    ['highWatermark', 'the high watermark of orders-0 is 24, but the manifest declares 3'],
    ['sizeBytes', 'orders-0 has 1961 bytes, but the manifest declares 3'],
  ] as const)('rejects a manifest with a wrong %s', async (key, message) => {
    const manifest = await exportOrdersPartition();
    const partitions = manifest.partitions.map((entry) => ({ ...entry, [key]: 3 }));
    await expect(verify({ ...manifest, partitions })).rejects.toThrow(message);
  });

  it('rejects a manifest that omits a partition or lists a missing one', async () => {
    const manifest = await exportOrdersPartition();
    await expect(verify({ ...manifest, partitions: [] })).rejects.toThrow(
      'the log of orders-0 is not listed in the manifest',
    );
    const more = manifest.partitions.map((entry) => ({ ...entry, partition: 77 }));
    await expect(verify({ ...manifest, partitions: [...manifest.partitions, ...more] })).rejects.toThrow(
      'the manifest lists orders-77, but its log is missing',
    );
  });

  it('rejects a truncated or deleted segment', async () => {
    const manifest = await exportOrdersPartition();
    const log = harness.path(`out/${LOG}`);
    truncateSync(log, (harness.disk.stat(log)?.size ?? 0) - 30);
    await expect(verify(manifest)).rejects.toThrow(
      'log end offset of orders-0 is 23, but the manifest declares 24',
    );
    removeRecursively(log);
    await expect(verify(manifest)).rejects.toThrow(
      'log end offset of orders-0 is 0, but the manifest declares 24',
    );
  });

  it('reports corruption unless the manifest already lists it', async () => {
    const manifest = await exportOrdersPartition();
    const log = harness.path(`out/${LOG}`);
    const file = harness.disk.open(log, 'write');
    file.write(17, Buffer.from([0xff]));
    file.close();
    const { corruptions } = await verify(manifest);
    expect(corruptions).toMatchObject([
      { check: 'damage', outcome: 'bad', params: { file: 'orders-0/00000000000000000000.log', position: 0 } },
    ]);
    const stored = corruptions.map(({ messages, ...check }) => check);
    expect(await verify({ ...manifest, checks: stored })).toMatchObject({
      checks: corruptions,
      corruptions: [],
    });
  });
});
