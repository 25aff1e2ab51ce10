import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { append, buildTestBatch, createOrders, LogHarness, START_MS } from '../../../support/log-harness.ts';
import { removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const ORDERS = { topic: 'orders', partition: 0 };
let harness: LogHarness;
beforeEach(() => {
  harness = new LogHarness();
});
afterEach(() => harness.remove());

function readText(name: string): string {
  return readFileSync(join(harness.directory, name), 'utf8');
}

describe('a new log directory', () => {
  test('is initialised with IDs and empty checkpoints', async () => {
    removeRecursively(harness.directory);
    const manager = await harness.open({ 'node.id': '7' });
    expect(manager.nodeId).toBe(7);
    expect(readText('meta.properties')).toContain(`cluster.id=${manager.clusterId}\n`);
    expect(readText('meta.properties')).toContain(`directory.id=${manager.directoryId}\n`);
    expect(readText('replication-offset-checkpoint')).toBe('');
    expect(readText('cleaner-offset-checkpoint')).toBe('');
    expect(manager.wasCleanlyShutDown).toBe(false);
    await manager.close();
    const again = await harness.open({ 'node.id': '8' });
    // The node ID in meta.properties overrides the config.
    expect([again.nodeId, again.clusterId]).toEqual([7, manager.clusterId]);
    await again.close();
  });

  test('may contain .DS_Store and lost+found', async () => {
    writeFileSync(join(harness.directory, '.DS_Store'), '');
    mkdirSync(join(harness.directory, 'lost+found'));
    const manager = await harness.open();
    await manager.close();
  });
});

describe('opening an unusable log directory', () => {
  async function expectOpenError(): Promise<LogDirectoryError> {
    const before = readdirSync(harness.directory).filter((name) => !name.startsWith('.lock'));
    const error = await harness.open().catch((reason: unknown) => reason);
    if (!(error instanceof LogDirectoryError))
      throw new Error(`expected a LogDirectoryError, got ${String(error)}`);
    expect(readdirSync(harness.directory).filter((name) => !name.startsWith('.lock'))).toEqual(before);
    return error;
  }

  test('rejects a directory of unrelated files without modifying it', async () => {
    writeFileSync(join(harness.directory, 'thesis.txt'), 'x');
    const error = await expectOpenError();
    expect(error.problem).toBe('notALogDirectory');
    expect(error.message).toContain('is not a Kafka log directory');
    expect(readdirSync(harness.directory)).toEqual(['thesis.txt']);
  });

  test('reports the process that holds the lock', async () => {
    const holder = await harness.open();
    const error = await expectOpenError();
    expect(error.problem).toBe('locked');
    expect(error.message).toContain(`in use by process ${process.pid}`);
    await holder.close();
    await (await harness.open()).close();
  });

  test('rejects an unknown meta.properties version', async () => {
    writeFileSync(join(harness.directory, 'meta.properties'), 'version=2\nbroker.id=1\ncluster.id=x\n');
    expect((await expectOpenError()).message).toContain('version 2');
  });

  test('rejects a malformed checkpoint and keeps the clean shutdown file', async () => {
    const manager = await harness.open();
    createOrders(manager);
    await manager.close();
    writeFileSync(join(harness.directory, 'recovery-point-offset-checkpoint'), '0\n2\norders 0 1\n');
    const error = await expectOpenError();
    expect(error.problem).toBe('unreadable');
    expect(existsSync(join(harness.directory, '.kafka_cleanshutdown'))).toBe(true);
  });

  test('names the partition of a malformed leader-epoch-checkpoint', async () => {
    const manager = await harness.open();
    createOrders(manager);
    await manager.close();
    writeFileSync(join(harness.directory, 'orders-0', 'leader-epoch-checkpoint'), '0\n1\nnonsense\n');
    expect((await expectOpenError()).message).toContain('orders-0');
    expect(existsSync(join(harness.directory, '.kafka_cleanshutdown'))).toBe(true);
    writeFileSync(join(harness.directory, 'orders-0', 'leader-epoch-checkpoint'), '');
    const repaired = await harness.open();
    expect(repaired.wasCleanlyShutDown).toBe(true);
    await repaired.close();
  });
});

describe('partitions', () => {
  test('reload with their topic ID, offsets and epochs', async () => {
    const manager = await harness.open();
    const log = createOrders(manager);
    append(log, buildTestBatch({ count: 3, producerId: 5 }));
    log.becomeLeader(2);
    await manager.close();
    expect(readText('orders-0/partition.metadata')).toBe('version: 0\ntopic_id: k5T05MNcR3q2hykuMyem9A');
    expect(readText('orders-0/leader-epoch-checkpoint')).toBe('0\n2\n0 0\n2 3\n');
    expect(readText('recovery-point-offset-checkpoint')).toBe('0\n1\norders 0 3\n');
    expect(readText('replication-offset-checkpoint')).toBe('0\n1\norders 0 3\n');
    expect(readText('log-start-offset-checkpoint')).toBe('0\n0\n');
    expect(readdirSync(join(harness.directory, 'orders-0'))).toContain('00000000000000000003.snapshot');

    const again = await harness.open();
    expect(again.wasCleanlyShutDown).toBe(true);
    expect(again.findTopicId('orders')).toBe('k5T05MNcR3q2hykuMyem9A');
    const found = again.get(ORDERS);
    // As in Kafka, the entry for an epoch without batches is dropped. The current epoch, which Kafka's controller would
    // store, is kept.
    expect([found?.logEndOffset, found?.highWatermark, found?.leaderEpoch]).toEqual([3, 3, 2]);
    expect(found?.activeProducers()).toMatchObject([{ producerId: 5, lastSequence: 2 }]);
    await again.close();
  });

  test('keep a raised log start offset across a restart', async () => {
    const manager = await harness.open();
    const log = createOrders(manager);
    append(log, buildTestBatch({ count: 3 }));
    log.deleteRecordsBefore(2);
    await manager.close();
    expect(readText('log-start-offset-checkpoint')).toBe('0\n1\norders 0 2\n');
    const again = await harness.open();
    expect(again.get(ORDERS)?.logStartOffset).toBe(2);
    await again.close();
  });

  test('are unlisted immediately on deletion and removed from disk after a delay', async () => {
    const manager = await harness.open();
    createOrders(manager);
    createOrders(manager, {}, 1);
    await manager.delete(ORDERS);
    expect([...manager.partitions()].map((log) => log.topicPartition.partition)).toEqual([1]);
    const renamed = readdirSync(harness.directory).filter((name) =>
      /^orders-0\.[0-9a-f]{32}-delete$/.test(name),
    );
    expect(renamed).toHaveLength(1);
    await harness.clock.advance(60_000);
    await expect
      .poll(() => readdirSync(harness.directory).filter((name) => name.endsWith('-delete')))
      .toEqual([]);
    await manager.delete({ topic: 'orders', partition: 1 });
    expect(manager.findTopicId('orders')).toBeUndefined();
    await manager.close();
    // A clean shutdown completes the pending deletions.
    expect(readdirSync(harness.directory).filter((name) => name.endsWith('-delete'))).toEqual([]);
  });

  test.each([false, true])(
    'do not inherit the checkpoints of a deleted one (crash after deletion: %s)',
    async (crashes) => {
      let manager = await harness.open();
      for (const partition of [0, 1, 2]) {
        const log = createOrders(manager, {}, partition);
        append(log, buildTestBatch({ count: 3 }));
        log.deleteRecordsBefore(2);
      }
      await manager.close();
      manager = await harness.open();
      const replace = vi.spyOn(harness.disk, 'replace');
      for (const partition of [0, 1, 2]) await manager.delete({ topic: 'orders', partition });
      if (crashes) {
        manager.abandon();
        manager = await harness.open();
      }
      for (const partition of [0, 1, 2]) append(createOrders(manager, {}, partition), buildTestBatch());
      manager.abandon();
      expect(readText('recovery-point-offset-checkpoint')).toBe('0\n0\n');
      expect(readText('log-start-offset-checkpoint')).toBe('0\n0\n');
      expect(replace.mock.calls.filter(([path]) => path.includes('recovery-point'))).toHaveLength(1);
    },
  );

  test.each(['shutdown', 'crash'])('finish a running removal before a %s completes', async (mode) => {
    const manager = await harness.open();
    let finishRemoval: () => void = () => undefined;
    harness.disk.removeAsync = () =>
      new Promise((resolve) => {
        finishRemoval = resolve;
      });
    createOrders(manager);
    await manager.delete(ORDERS);
    await harness.clock.advance(60_000);
    if (mode === 'crash') manager.abandon();
    const onClosed = vi.fn();
    const closing = manager.close().then(onClosed);
    await new Promise(setImmediate);
    expect(onClosed).not.toHaveBeenCalled();
    finishRemoval();
    await closing;
  });

  test('get a topic ID if partition.metadata is missing, and exclude the cluster metadata log', async () => {
    const manager = await harness.open();
    createOrders(manager);
    await manager.close();
    removeRecursively(join(harness.directory, 'orders-0', 'partition.metadata'));
    mkdirSync(join(harness.directory, '__cluster_metadata-0'));
    const again = await harness.open();
    expect(again.topics().size).toBe(1);
    expect(readText('orders-0/partition.metadata')).toBe(
      `version: 0\ntopic_id: ${again.findTopicId('orders')}`,
    );
    await again.close();
  });

  test('use fewer than 400 file descriptors when there are 600 of them', async (context) => {
    requireFeature(context, 'procfs');
    const manager = await harness.open();
    for (let partition = 0; partition < 600; partition++) {
      append(createOrders(manager, {}, partition), buildTestBatch());
    }
    expect(readdirSync('/proc/self/fd').length).toBeLessThan(400);
    await manager.close();
  });
});

describe('log manager background tasks', () => {
  test('high watermarks are written every five seconds, recovery points every minute', async () => {
    const manager = await harness.open();
    const log = createOrders(manager, { 'segment.bytes': '1000' });
    append(log, buildTestBatch({ valueSize: 800 }));
    append(log, buildTestBatch({ valueSize: 800 }));
    await harness.clock.advance(5_000);
    await expect.poll(() => readText('replication-offset-checkpoint')).toBe('0\n1\norders 0 2\n');
    // The flush of the rolled segment takes real time.
    await expect.poll(() => log.recoveryPoint).toBe(1);
    await harness.clock.advance(55_000);
    await expect.poll(() => readText('recovery-point-offset-checkpoint')).toBe('0\n1\norders 0 1\n');
    await manager.close();
  });

  test('retention deletes old segments, then their files', async () => {
    const manager = await harness.open();
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.ms': '600000' });
    append(log, buildTestBatch({ valueSize: 800, timestamp: START_MS }));
    append(log, buildTestBatch({ valueSize: 800, timestamp: START_MS + 300_000 }));
    await harness.clock.advance(900_000);
    expect(log.logStartOffset).toBe(1);
    const names = readdirSync(log.directory);
    expect(names).toContain('00000000000000000000.log.deleted');
    await harness.clock.advance(60_000);
    await expect
      .poll(() => readdirSync(log.directory).filter((name) => name.endsWith('.deleted')))
      .toEqual([]);
    await manager.close();
  });
});
