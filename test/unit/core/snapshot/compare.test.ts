import { cpSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ComparisonView } from '#core/lab-api/views/snapshot-views.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { compareSnapshots } from '#core/snapshot/compare/compare-snapshots.ts';
import { captureDirectory, captureLiveLogs } from '#core/snapshot/source/captured-logs.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../support/log-harness.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';

describe('compareSnapshots', () => {
  let logs: LogHarness;
  let archives: ArchiveHarness;
  let manager: LogManager;
  let log: PartitionLog;

  beforeEach(async () => {
    logs = new LogHarness();
    archives = new ArchiveHarness();
    manager = await logs.open();
    log = createOrders(manager, { 'segment.bytes': '600' });
    append(log, buildTestBatch({ count: 3 }));
    appendVerified(log, { producerId: 7, count: 2 });
    appendVerified(log, { producerId: 8, count: 1 });
    log.storeQuietly();
    cpSync(logs.directory, archives.path('before'), { recursive: true });
  });
  afterEach(async () => {
    await manager.close();
    logs.remove();
    archives.close();
  });

  async function compare(): Promise<ComparisonView> {
    const a = await captureDirectory(logs.disk, { directory: archives.path('before'), label: 'before' });
    const b = await captureLiveLogs(manager);
    try {
      return await compareSnapshots(logs.disk, { a, b }, archives.createTask());
    } finally {
      b.release();
    }
  }

  it('reports no differences for an unchanged log', async () => {
    const view = await compare();
    expect(view.partitions.map(({ change }) => change)).toEqual(['same']);
    expect(view.cluster).toBe('same');
    expect(view.totals).toEqual({
      partitionsChanged: 0,
      recordsAdded: 0,
      recordsRemoved: 0,
      recordsAltered: 0,
      verdictsChanged: 0,
      epochsRaised: 0,
      segmentsRemoved: 0,
    });
  });

  it('fails if a topic is deleted during the comparison', async () => {
    const a = await captureDirectory(logs.disk, { directory: archives.path('before'), label: 'before' });
    const b = await captureLiveLogs(manager);
    await manager.delete({ topic: 'orders', partition: 0 });
    await expect(compareSnapshots(logs.disk, { a, b }, archives.createTask())).rejects.toThrow(
      'was deleted while',
    );
    b.release();
  });

  it('reports added records, completed transactions and epoch bumps', async () => {
    appendMarker(log, 'COMMIT', { producerId: 7, epoch: 1 });
    appendMarker(log, 'ABORT', { producerId: 8 });
    append(log, buildTestBatch({ count: 4 }));
    const { partitions, totals } = await compare();
    expect(partitions[0]).toMatchObject({
      change: 'changed',
      recordsAdded: 6,
      recordsRemoved: 0,
      a: { logEndOffset: 6, lastStableOffset: 3 },
      b: { logEndOffset: 12, lastStableOffset: 12 },
      epochs: [{ producerId: 7, from: 0, to: 1 }],
      verdicts: [
        {
          producerId: 7,
          firstOffset: 3,
          lastOffset: 4,
          records: 2,
          from: 'open',
          to: 'committed',
          markerOffset: 6,
        },
        {
          producerId: 8,
          firstOffset: 5,
          lastOffset: 5,
          records: 1,
          from: 'open',
          to: 'aborted',
          markerOffset: 7,
        },
      ],
    });
    expect(totals).toMatchObject({ recordsAdded: 6, verdictsChanged: 3, epochsRaised: 1 });
  });

  it('reports deleted segments and records', async () => {
    appendMarker(log, 'COMMIT', { producerId: 7 });
    appendMarker(log, 'COMMIT', { producerId: 8 });
    for (let i = 0; i < 8; i++) append(log, buildTestBatch({ count: 2 }));
    expect(log.deleteRecordsBefore(10)).toBe('NONE');
    log.applyRetention();
    const { partitions, totals } = await compare();
    const [partition] = partitions;
    expect(partition?.segmentsRemoved).toEqual([0]);
    expect(partition?.b?.segments[0]).toBeGreaterThan(0);
    expect(partition).toMatchObject({
      recordsRemoved: 6,
      a: { logStartOffset: 0 },
      b: { logStartOffset: 10 },
    });
    expect(totals.segmentsRemoved).toBe(1);
  });

  it('reports added and removed topics', async () => {
    manager.create({ topic: 'new', partition: 0 }, { topicId: 'k5T05MNcR3q2hykuMyem9B', config: log.config });
    await manager.delete({ topic: 'orders', partition: 0 });
    const { partitions } = await compare();
    expect(partitions.map(({ topic, change, recordsRemoved }) => [topic, change, recordsRemoved])).toEqual([
      ['new', 'added', 0],
      ['orders', 'removed', 6],
    ]);
  });

  it('ignores empty partitions of internal topics', async () => {
    const { config } = log;
    const topicId = 'k5T05MNcR3q2hykuMyem9B';
    const used = manager.create({ topic: '__transaction_state', partition: 0 }, { topicId, config });
    manager.create({ topic: '__transaction_state', partition: 1 }, { topicId, config });
    manager.create({ topic: '__consumer_offsets', partition: 0 }, { topicId, config });
    append(used, buildTestBatch({ count: 1 }));
    const { partitions, totals } = await compare();
    expect(partitions.map(({ topic, partition, change }) => [topic, partition, change])).toEqual([
      ['__transaction_state', 0, 'added'],
      ['orders', 0, 'same'],
    ]);
    expect(totals.partitionsChanged).toBe(1);
  });

  it('detects different records at the same offsets', async () => {
    const other = new LogHarness();
    const otherManager = await other.open();
    const otherLog = createOrders(otherManager);
    append(otherLog, buildTestBatch({ count: 3, valueSize: 9 }));
    const a = await captureDirectory(logs.disk, { directory: archives.path('before'), label: 'before' });
    const b = await captureLiveLogs(otherManager);
    const { partitions, cluster } = await compareSnapshots(logs.disk, { a, b }, archives.createTask());
    b.release();
    expect(cluster).toBe('same');
    expect(partitions[0]).toMatchObject({ recordsAltered: 3, recordsRemoved: 3 });
    await otherManager.close();
    other.remove();
  });
});
