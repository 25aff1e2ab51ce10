import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { PreparedTransactionView } from '#core/lab-api/views/snapshot-views.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
} from '../../../support/log-harness.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively } from '../../../support/system/files.ts';

describe('log snapshot of a running broker (INV-18)', () => {
  let logs: LogHarness;
  let archives: ArchiveHarness;
  let manager: LogManager;
  let log: PartitionLog;
  /** Stands in for the coordinator's list of prepared transactions. */
  let listPreparedTransactions: () => readonly PreparedTransactionView[];

  beforeEach(async () => {
    listPreparedTransactions = () => [];
    logs = new LogHarness();
    archives = new ArchiveHarness();
    manager = await logs.open();
    log = createOrders(manager, { 'segment.bytes': '1000', 'index.interval.bytes': '200' });
  });
  afterEach(async () => {
    await manager.close();
    logs.remove();
    archives.close();
  });

  function takeSnapshot() {
    return snapshotLiveLogs({
      disk: logs.disk,
      clock: logs.clock,
      logs: manager,
      partitionFilter: () => true,
      listPreparedTransactions,
    });
  }

  /**
   * Writes committed, aborted and non-transactional records across several segments, and leaves one transaction open.
   */
  function writeTransactions(from = 0): void {
    for (let i = from; i < from + 12; i++) {
      appendVerified(log, { producerId: 7, sequence: i * 2, count: 2, timestamp: START_MS + i });
      append(log, buildTestBatch({ count: 3, timestamp: START_MS + i }));
      appendMarker(log, i % 2 === 0 ? 'COMMIT' : 'ABORT', { producerId: 7 });
    }
    appendVerified(log, { producerId: 8 + from, count: 2, timestamp: START_MS + 50 });
  }

  async function writeAndExtract(
    snapshot: Awaited<ReturnType<typeof takeSnapshot>>,
  ): Promise<ReadonlyMap<string, Buffer>> {
    await archives.write('live.fence', { snapshot });
    snapshot.release();
    await archives.extract('live.fence');
    return archives.readFiles('out/logs');
  }

  /** Shuts down cleanly and returns the names of the files that differ from the snapshot. */
  async function diffAgainstShutdown(extracted: ReadonlyMap<string, Buffer>): Promise<readonly string[]> {
    await manager.close();
    copyRecursively(logs.directory, archives.path('left'));
    const afterShutdown = archives.readFiles('left');
    const names = new Set([...afterShutdown.keys(), ...extracted.keys()]);
    return [...names]
      .filter((name) => name !== '.lock' && name !== 'cleaner-offset-checkpoint')
      .filter(
        (name) => afterShutdown.get(name)?.equals(extracted.get(name) ?? Buffer.from('missing')) !== true,
      );
  }

  it('matches a clean shutdown byte for byte when the broker is idle', async () => {
    writeTransactions();
    const extracted = await writeAndExtract(await takeSnapshot());
    expect([...extracted.keys()].filter((name) => name.endsWith('.log')).length).toBeGreaterThan(2);
    expect(await diffAgainstShutdown(extracted)).toEqual([]);
  });

  it('excludes records, segments and markers written after the snapshot point', async () => {
    writeTransactions();
    const snapshot = await takeSnapshot();
    const [partition] = snapshot.partitions;
    appendMarker(log, 'ABORT', { producerId: 8 });
    writeTransactions(12);
    await writeAndExtract(snapshot);
    const opened = new LogHarness();
    copyRecursively(archives.path('out/logs'), opened.directory);
    const reopened = await opened.open();
    const copy = reopened.get({ topic: 'orders', partition: 0 });
    expect(copy).toMatchObject({
      logEndOffset: partition?.logEndOffset,
      lastStableOffset: partition?.lastStableOffset,
    });
    expect(partition?.lastStableOffset).toBeLessThan(partition?.logEndOffset ?? 0);
    expect(copy?.activeProducers().map(({ producerId }) => producerId)).toEqual([7, 8]);
    expect(opened.listEvents('log.recovered')).toEqual([]);
    await reopened.close();
    opened.remove();
  });

  it('defers retention until the snapshot is released', async () => {
    writeTransactions();
    const before = log.segments().length;
    const snapshot = await takeSnapshot();
    expect(log.deleteRecordsBefore(-1)).toBe('NONE');
    log.applyRetention();
    expect(log.segments()).toHaveLength(before);
    await writeAndExtract(snapshot);
    log.applyRetention();
    expect(log.segments().length).toBeLessThan(before);
  });

  it('fails if a topic is deleted before it is read', async () => {
    writeTransactions();
    const snapshot = await takeSnapshot();
    await manager.delete({ topic: 'orders', partition: 0 });
    await expect(archives.write('live.fence', { snapshot })).rejects.toThrow(
      'was deleted while it was being read',
    );
    snapshot.release();
    expect(archives.readFiles('.').size).toBe(0);
  });

  it('omits empty partitions of internal topics', async () => {
    manager.create(
      { topic: '__transaction_state', partition: 3 },
      { topicId: 'k5T05MNcR3q2hykuMyem9B', config: log.config },
    );
    const snapshot = await takeSnapshot();
    expect(snapshot.partitions.map(({ topic }) => topic)).toEqual(['orders']);
    snapshot.release();
  });
});
