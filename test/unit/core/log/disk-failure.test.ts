import { statSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../support/log-harness.ts';

let harness: LogHarness;
let disk: FailingDisk;
let manager: LogManager;
let log: PartitionLog;

beforeEach(async () => {
  harness = new LogHarness();
  disk = new FailingDisk(new NodeDisk());
  harness.disk = disk;
  manager = await harness.open();
  log = createOrders(manager, { 'segment.bytes': '2000' });
});
afterEach(async () => {
  disk.fails = () => undefined;
  await manager.close();
  harness.remove();
});

function path(name: string): string {
  return join(harness.directory, 'orders-0', name);
}

function isLog(name: string): boolean {
  return name.endsWith('.log');
}

async function restart(): Promise<void> {
  await manager.close();
  manager = await harness.open();
  const found = manager.get({ topic: 'orders', partition: 0 });
  if (found === undefined) throw new Error('the partition is gone');
  log = found;
  log.becomeLeader(0);
}

describe('a log on a failing disk', () => {
  test('rejects the append with KAFKA_STORAGE_ERROR and is unchanged', () => {
    append(log, buildTestBatch({ producerId: 1, sequence: 0 }));
    const size = statSync(path('00000000000000000000.log')).size;
    disk.tornBytes = 30;
    disk.fails = (operation, name) => (operation === 'write' && isLog(name) ? 'ENOSPC' : undefined);
    const rejected = append(log, buildTestBatch({ producerId: 1, sequence: 1 }));
    expect(rejected).toMatchObject({ error: 'KAFKA_STORAGE_ERROR', baseOffset: -1, logStartOffset: -1 });
    expect(log.logEndOffset).toBe(1);
    expect(log.activeProducers()).toMatchObject([{ lastSequence: 0 }]);
    expect(statSync(path('00000000000000000000.log')).size).toBe(size);
    expect(harness.listEvents('log.refused')).toMatchObject([{ errorCode: 56 }]);
  });

  test('appends correctly after a torn write that could not be truncated immediately', async () => {
    append(log, buildTestBatch());
    disk.tornBytes = 30;
    disk.fails = (operation, name) => (operation !== 'open' && isLog(name) ? 'EIO' : undefined);
    expect(append(log, buildTestBatch()).error).toBe('KAFKA_STORAGE_ERROR');
    expect(append(log, buildTestBatch()).error).toBe('KAFKA_STORAGE_ERROR');
    disk.fails = () => undefined;
    expect(append(log, buildTestBatch())).toMatchObject({ error: 'NONE', baseOffset: 1 });
    await restart();
    expect(log.logEndOffset).toBe(2);
    expect(harness.listEvents('log.recovered')).toEqual([]);
  });

  test('keeps the transaction open if the abort cannot be indexed', async () => {
    appendVerified(log, { producerId: 1 });
    disk.fails = (_, name) => (name.endsWith('.txnindex') ? 'ENOSPC' : undefined);
    expect(appendMarker(log, 'ABORT', { producerId: 1 }).error).toBe('KAFKA_STORAGE_ERROR');
    expect([log.logEndOffset, log.lastStableOffset]).toEqual([1, 0]);
    disk.fails = () => undefined;
    expect(appendMarker(log, 'ABORT', { producerId: 1 }).error).toBe('NONE');
    await restart();
    const fetched = log.read({ offset: 0, maxBytes: 1e6, isolation: 'committed', minOneBatch: true });
    expect(fetched.abortedTransactions).toEqual([{ producerId: 1, firstOffset: 0 }]);
  });

  test('leaves no transaction index entry if the ABORT marker cannot be written', async () => {
    appendVerified(log, { producerId: 1 });
    disk.fails = (operation, name) => (operation === 'write' && isLog(name) ? 'ENOSPC' : undefined);
    expect(appendMarker(log, 'ABORT', { producerId: 1 }).error).toBe('KAFKA_STORAGE_ERROR');
    disk.fails = () => undefined;
    expect(appendMarker(log, 'COMMIT', { producerId: 1 }).error).toBe('NONE');
    await restart();
    const fetched = log.read({ offset: 0, maxBytes: 1e6, isolation: 'committed', minOneBatch: true });
    expect(fetched.abortedTransactions).toEqual([]);
  });

  test('rejects the append if the segment roll fails, and rolls on the next one', async () => {
    append(log, buildTestBatch({ valueSize: 1800 }));
    disk.fails = (operation, name) => (operation === 'open' && name.includes('0001.') ? 'ENOSPC' : undefined);
    expect(append(log, buildTestBatch({ valueSize: 1800 })).error).toBe('KAFKA_STORAGE_ERROR');
    expect(log.segments()).toHaveLength(1);
    disk.fails = () => undefined;
    expect(append(log, buildTestBatch({ valueSize: 1800 }))).toMatchObject({ error: 'NONE', baseOffset: 1 });
    await restart();
    expect(log.segments().map((segment) => segment.baseOffset)).toEqual([0, 1]);
    expect(log.logEndOffset).toBe(2);
  });

  test('does not advance the recovery point after a failed flush', async () => {
    disk.fails = (operation) => (operation === 'sync' ? 'EIO' : undefined);
    append(log, buildTestBatch({ valueSize: 1800 }));
    append(log, buildTestBatch({ valueSize: 1800 }));
    await harness.clock.advance(10);
    expect(log.recoveryPoint).toBe(0);
    disk.fails = () => undefined;
    append(log, buildTestBatch({ valueSize: 1800 }));
    await expect.poll(() => log.recoveryPoint).toBe(2);
  });

  test('does not record a clean shutdown if closing fails', async () => {
    append(log, buildTestBatch());
    disk.fails = (operation) => (operation === 'sync' ? 'EIO' : undefined);
    await expect(manager.close()).rejects.toMatchObject({ code: 'EIO' });
    disk.fails = () => undefined;
    manager = await harness.open();
    expect(manager.wasCleanlyShutDown).toBe(false);
    expect(manager.get({ topic: 'orders', partition: 0 })?.logEndOffset).toBe(1);
  });

  test('removes the directory of a partition that could not be created', () => {
    disk.fails = (operation, name) =>
      operation === 'open' && name.endsWith('.timeindex') ? 'ENOSPC' : undefined;
    expect(() => createOrders(manager, {}, 1)).toThrow(KafkaError);
    expect(manager.get({ topic: 'orders', partition: 1 })).toBeUndefined();
    expect(() => statSync(join(harness.directory, 'orders-1'))).toThrow();
  });
});
