import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createTransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import { encodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import type { PreparedTransactionView } from '#core/lab-api/views/snapshot-views.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { LogSnapshot } from '#core/snapshot/source/log-snapshot.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import {
  append,
  appendMarker,
  appendVerified,
  createOrders,
  LogHarness,
  START_MS,
  topicConfig,
} from '../../../support/log-harness.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, removeRecursively } from '../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const CLEAN_SHUTDOWN = '.kafka_cleanshutdown';

describe('prepared transactions in a log snapshot', () => {
  let logs: LogHarness;
  let archives: ArchiveHarness;
  let manager: LogManager;
  let orders: PartitionLog;
  let other: PartitionLog;
  let states: PartitionLog;

  beforeEach(async () => {
    logs = new LogHarness();
    archives = new ArchiveHarness();
    manager = await logs.open();
    orders = createOrders(manager);
    other = createOrders(manager, {}, 1);
    states = manager.create(
      { topic: '__transaction_state', partition: 3 },
      { topicId: 'k5T05MNcR3q2hykuMyem9B', config: topicConfig({ 'cleanup.policy': 'compact' }) },
    );
    states.becomeLeader(0);
  });
  afterEach(async () => {
    await manager.close();
    logs.remove();
    archives.close();
  });

  function storeState(
    transactionalId: string,
    producerId: number,
    state: 'PrepareCommit' | 'PrepareAbort' | 'Ongoing',
  ) {
    const fresh = createTransactionMetadata({
      transactionalId,
      producerId,
      timeoutMs: 60_000,
      nowMs: START_MS,
    });
    const partitions = [ORDERS, { topic: 'orders', partition: 1 }];
    const metadata = { ...fresh, producerEpoch: 4, state, partitions, startedAtMs: START_MS };
    const { key, value } = encodeTransactionRecord({ transactionalId, metadata, version: 1 });
    const records = [{ timestamp: START_MS, key, value, headers: [] }];
    append(states, buildBatch({ records }));
  }

  /**
   * Writes a PrepareCommit transaction whose marker is missing in orders-0, and one that is open on both partitions.
   */
  function writeTransactions(): void {
    for (const log of [orders, other]) {
      appendVerified(log, { producerId: 7, epoch: 4, count: 2 });
      appendVerified(log, { producerId: 8, epoch: 4, count: 1 });
    }
    storeState('paying|"x"', 7, 'PrepareCommit');
    storeState('still open', 8, 'Ongoing');
    appendMarker(other, 'COMMIT', { producerId: 7, epoch: 4 });
  }

  function snapshotCopy(): Promise<LogSnapshot> {
    return snapshotDirectory({
      disk: archives.disk,
      codecs: archives.codecs,
      directory: archives.path('data'),
      partitionFilter: () => true,
      nowMs: 0,
      task: archives.createTask(),
    });
  }

  const PREPARED = {
    transactionalId: 'paying|"x"',
    producerId: 7,
    epoch: 4,
    outcome: 'committed',
    partitions: ['orders-0'],
  };

  it.each(['closed', 'crashed'] as const)(
    'reports a prepared transaction in a %s directory',
    async (point) => {
      writeTransactions();
      await manager.close();
      copyRecursively(logs.directory, archives.path('data'));
      if (point === 'crashed') removeRecursively(join(archives.path('data'), CLEAN_SHUTDOWN));
      const snapshot = await snapshotCopy();
      expect(snapshot.point).toBe(point);
      expect(snapshot.decided).toEqual([PREPARED]);
      expect(snapshot.checks).toContainEqual({
        check: 'decidedTransactions',
        outcome: 'note',
        params: { count: 1, ids: 'paying|"x"' },
      });
    },
  );

  it('counts each open transaction once and excludes prepared ones', async () => {
    writeTransactions();
    await manager.close();
    copyRecursively(logs.directory, archives.path('data'));
    const { checks } = await snapshotCopy();
    expect(checks.find(({ check }) => check === 'openTransactions')?.params).toEqual({ count: 1 });
  });

  it('lists a prepared transaction in the manifest and the README', async () => {
    writeTransactions();
    await manager.close();
    copyRecursively(logs.directory, archives.path('data'));
    await archives.write('pack.fence', { snapshot: await snapshotCopy() });
    const manifest = await archives.extract('pack.fence');
    expect(manifest.decided).toEqual([PREPARED]);
    const readme = archives.readFiles('out').get('README.md')?.toString() ?? '';
    expect(readme).toContain('1 transaction was prepared');
    expect(readme).toContain('| paying\\|"x" | 7 | 4 | committed | orders-0 |');
  });

  it('reports a transaction that lacks only its CompleteCommit record', async () => {
    writeTransactions();
    appendMarker(orders, 'COMMIT', { producerId: 7, epoch: 4 });
    await manager.close();
    copyRecursively(logs.directory, archives.path('data'));
    expect((await snapshotCopy()).decided).toEqual([{ ...PREPARED, partitions: [] }]);
  });

  describe('in a running broker', () => {
    function takeSnapshot(
      listPreparedTransactions: () => readonly PreparedTransactionView[],
    ): Promise<LogSnapshot> {
      const { disk, clock } = logs;
      const partitionFilter = ({ partition }: { readonly partition: number }) => partition !== 1;
      return snapshotLiveLogs({ disk, clock, logs: manager, partitionFilter, listPreparedTransactions });
    }

    it('waits for prepared transactions to complete before taking the snapshot', async () => {
      writeTransactions();
      let isPrepared = true;
      const pending = takeSnapshot(() =>
        isPrepared ? [{ ...PREPARED, outcome: 'committed' as const }] : [],
      );
      await logs.clock.advance(20);
      appendMarker(orders, 'COMMIT', { producerId: 7, epoch: 4 });
      isPrepared = false;
      await logs.clock.advance(1);
      const snapshot = await pending;
      expect(snapshot.decided).toEqual([]);
      expect(snapshot.partitions.find(({ topic }) => topic === 'orders')?.logEndOffset).toBe(4);
      snapshot.release();
    });

    it('reports a transaction that is still prepared after 500 ms', async () => {
      writeTransactions();
      const partitions = ['orders-0', 'orders-1'];
      const pending = takeSnapshot(() => [{ ...PREPARED, outcome: 'committed' as const, partitions }]);
      await logs.clock.advance(600);
      const snapshot = await pending;
      expect(snapshot.decided).toEqual([PREPARED]);
      expect(snapshot.checks.map(({ check }) => check)).toEqual([
        'oneTurn',
        'openTransactions',
        'decidedTransactions',
      ]);
      snapshot.release();
    });
  });
});
