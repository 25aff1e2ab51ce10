import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { iterateBatches, readRecords } from '#core/protocol/records/batch-reader.ts';
import { SimDisk } from '#core/sim/sim-disk.ts';
import { FailingDisk } from '../../../../support/fakes/failing-disk.ts';
import { advanceUntilSettled, runUntilIdle } from '../../../../support/fakes/simulated-time.ts';
import {
  append,
  appendMarker,
  appendVerified,
  brokerConfig,
  createOrders,
  LogHarness,
  START_MS,
  topicConfig,
} from '../../../../support/log-harness.ts';

const COMPACT = { 'cleanup.policy': 'compact', 'segment.bytes': '200', 'min.cleanable.dirty.ratio': '0.01' };
const BACKOFF_MS = 15_000;

let harness: LogHarness;
let manager: LogManager;
beforeEach(async () => {
  harness = new LogHarness();
  harness.topicConfig = () => topicConfig(COMPACT);
  manager = await harness.open();
});
afterEach(async () => {
  await manager.close();
  harness.remove();
});

function put(log: PartitionLog, key: string, value: string | null, timestamp = START_MS): void {
  const content = value === null ? null : Buffer.from(value);
  append(log, buildBatch({ records: [{ timestamp, key: Buffer.from(key), value: content }] }));
}

/** Returns `offset key=value` for every record. */
function readContents(log: PartitionLog): string[] {
  return [...log.batchesFrom(0)].flatMap((batch) =>
    [...readRecords(batch)].map(
      ({ offsetDelta, key, value }) => `${batch.baseOffset + offsetDelta} ${key}=${value}`,
    ),
  );
}

/** Runs one round of the cleaner to completion. */
async function clean(): Promise<void> {
  await harness.clock.advance(BACKOFF_MS);
  await runUntilIdle(harness.clock);
}

function fill(log: PartitionLog): void {
  for (const [key, value] of [
    ['a', '1'],
    ['b', '1'],
    ['a', '2'],
    ['b', '2'],
    ['c', '1'],
  ] as const)
    put(log, key, value);
}

function listFiles(pattern: RegExp): string[] {
  return readdirSync(join(harness.directory, 'orders-0')).filter((name) => pattern.test(name));
}

function readCheckpoint(): string {
  return readFileSync(join(harness.directory, 'cleaner-offset-checkpoint'), 'utf8');
}

describe('the log cleaner', () => {
  test('keeps the newest record of every key, at its offset, and everything in the active segment', async () => {
    const log = createOrders(manager, COMPACT);
    fill(log);
    await clean();
    expect(readContents(log)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
    expect([log.logStartOffset, log.logEndOffset]).toEqual([0, 5]);
    expect(readCheckpoint()).toBe('0\n1\norders 0 4\n');
    expect(harness.listEvents('log.cleaned')).toMatchObject([
      { topic: 'orders', partition: 0, firstDirtyOffset: 0, endOffset: 4, recordsBefore: 4, recordsAfter: 2 },
    ]);
  });

  test('skips logs that are not compacted or are below the dirty ratio', async () => {
    const deleted = createOrders(manager, { ...COMPACT, 'cleanup.policy': 'delete' });
    const clean1 = createOrders(manager, { ...COMPACT, 'min.cleanable.dirty.ratio': '1' }, 1);
    fill(deleted);
    fill(clean1);
    await clean();
    expect([readContents(deleted).length, readContents(clean1).length]).toEqual([5, 5]);
    expect(harness.listEvents('log.cleaned')).toEqual([]);
  });

  test('resumes from its checkpoint after a restart', async () => {
    fill(createOrders(manager, COMPACT));
    await clean();
    await manager.close();
    manager = await harness.open();
    const log = manager.get({ topic: 'orders', partition: 0 }) as PartitionLog;
    log.becomeLeader(1);
    for (const value of ['3', '4', '5']) put(log, 'a', value);
    await clean();
    expect(harness.listEvents('log.cleaned').map((event) => event.firstDirtyOffset)).toEqual([0, 4]);
    expect(readContents(log)).toEqual(['3 b=2', '4 c=1', '5 a=3', '6 a=4', '7 a=5']);
  });

  test('cleans a recreated topic from offset 0', async () => {
    fill(createOrders(manager, COMPACT));
    await clean();
    await manager.delete({ topic: 'orders', partition: 0 });
    expect(readCheckpoint()).toBe('0\n0\n');
    const log = createOrders(manager, COMPACT);
    fill(log);
    await clean();
    expect(readContents(log)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
  });

  test('stops at the last stable offset', async () => {
    const log = createOrders(manager, COMPACT);
    fill(log);
    appendVerified(log, { producerId: 1 });
    fill(log);
    expect(log.lastStableOffset).toBe(5);
    await clean();
    expect(readContents(log).slice(0, 3)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
    expect(readContents(log)).toHaveLength(9);
    appendMarker(log, 'COMMIT', { producerId: 1 });
    await clean();
    // Ignore the transactional record and its marker.
    expect(readContents(log).filter((line) => /[abc]=/.test(line))).toEqual([
      '4 c=1',
      '8 a=2',
      '9 b=2',
      '10 c=1',
    ]);
  });

  test('respects min.compaction.lag.ms and max.compaction.lag.ms', async () => {
    const lagging = createOrders(manager, { ...COMPACT, 'min.compaction.lag.ms': '60000' });
    const overdue = createOrders(
      manager,
      { ...COMPACT, 'min.cleanable.dirty.ratio': '1', 'max.compaction.lag.ms': '60000' },
      1,
    );
    fill(lagging);
    fill(overdue);
    await clean();
    expect([readContents(lagging).length, readContents(overdue).length]).toEqual([5, 5]);
    await harness.clock.advance(60_000);
    await clean();
    expect([readContents(lagging).length, readContents(overdue).length]).toEqual([3, 3]);
  });

  test('removes a tombstone delete.retention.ms after first cleaning it', async () => {
    const log = createOrders(manager, { ...COMPACT, 'delete.retention.ms': '100000' });
    put(log, 'a', '1');
    put(log, 'a', null);
    appendFiller(log, 'x');
    await clean();
    expect(readContents(log)[0]).toBe('1 a=null');
    const [batch] = [...log.batchesFrom(0)];
    expect(batch?.hasDeleteHorizon).toBe(true);
    expect(batch?.maxTimestamp).toBe(START_MS);
    await harness.clock.advance(100_000);
    appendFiller(log, 'y');
    await clean();
    expect(readContents(log).some((line) => line.includes('a='))).toBe(false);
  });

  test('also applies retention with cleanup.policy=compact,delete', async () => {
    const log = createOrders(manager, {
      ...COMPACT,
      'cleanup.policy': 'compact,delete',
      'retention.ms': '1000',
    });
    put(log, 'first', '1');
    fill(log);
    await clean();
    expect([log.logStartOffset, log.logEndOffset]).toEqual([6, 6]);
  });

  test('preserves a log start offset in the middle of a segment', async () => {
    const log = createOrders(manager, COMPACT);
    fill(log);
    log.deleteRecordsBefore(3);
    await clean();
    expect(log.read({ offset: 3, maxBytes: 1e6, isolation: 'log-end', minOneBatch: true }).error).toBe(
      'NONE',
    );
    expect(log.logStartOffset).toBe(3);
    expect(readContents(log).at(-1)).toBe('4 c=1');
  });

  test('does nothing with log.cleaner.enable=false', async () => {
    await manager.close();
    manager = await harness.open({ 'log.cleaner.enable': 'false' });
    const log = createOrders(manager, COMPACT);
    fill(log);
    await clean();
    expect(readContents(log)).toHaveLength(5);
  });
});

function appendFiller(log: PartitionLog, prefix: string): void {
  for (let i = 0; i < 4; i++) put(log, `${prefix}${i}`, 'z');
}

describe('producer state', () => {
  test("survives compaction of the producer's records followed by a crash", async () => {
    const log = createOrders(manager, COMPACT);
    const send = (to: PartitionLog, sequence: number, key: string): string =>
      append(
        to,
        buildBatch({
          records: [{ timestamp: START_MS, key: Buffer.from(key), value: Buffer.from(`v${sequence}`) }],
          producerState: { producerId: 9, producerEpoch: 0, baseSequence: sequence, isTransactional: false },
        }),
      ).error;
    send(log, 0, 'a');
    send(log, 1, 'a');
    put(log, 'a', 'newer');
    appendFiller(log, 'x');
    await clean();
    expect(readContents(log)[0]).toBe('2 a=newer');
    await manager.close();
    for (const name of readdirSync(join(harness.directory, 'orders-0'))) {
      if (name.endsWith('.snapshot')) harness.disk.remove(join(harness.directory, 'orders-0', name));
    }
    harness.disk.remove(join(harness.directory, '.kafka_cleanshutdown'));
    harness.disk.remove(join(harness.directory, 'recovery-point-offset-checkpoint'));
    manager = await harness.open();
    const again = manager.get({ topic: 'orders', partition: 0 }) as PartitionLog;
    again.becomeLeader(1);
    expect(again.activeProducers()).toMatchObject([{ producerId: 9, lastSequence: 1 }]);
    expect([send(again, 3, 'b'), send(again, 2, 'b')]).toEqual(['OUT_OF_ORDER_SEQUENCE_NUMBER', 'NONE']);
  });
});

describe('log cleaner failures', () => {
  test('leaves the log unchanged after a disk error and retries', async () => {
    await manager.close();
    const disk = new FailingDisk(new NodeDisk());
    harness.disk = disk;
    manager = await harness.open();
    const log = createOrders(manager, COMPACT);
    fill(log);
    disk.fails = (operation, path) =>
      operation === 'open' && path.endsWith('.log.cleaned') ? 'ENOSPC' : undefined;
    await clean();
    expect(readContents(log)).toHaveLength(5);
    expect(listFiles(/cleaned|swap/)).toEqual([]);
    disk.fails = () => undefined;
    await clean();
    expect(readContents(log)).toHaveLength(3);
  });

  test('marks a log with a corrupt batch as uncleanable', async () => {
    const log = createOrders(manager, COMPACT);
    fill(log);
    const path = join(harness.directory, 'orders-0', `${'0'.repeat(20)}.log`);
    const bytes = readFileSync(path);
    // Corrupt the length of the first record.
    bytes.writeUInt8(0x7e, 61);
    writeFileSync(path, bytes);
    await clean();
    await clean();
    expect(harness.listEvents('log.cleanFailed')).toMatchObject([{ topic: 'orders', partition: 0 }]);
    expect(log.logEndOffset).toBe(5);
    expect(listFiles(/cleaned|swap/)).toEqual([]);
  });

  test('completes an interrupted segment swap on the next start', async () => {
    await manager.close();
    const disk = new FailingDisk(new NodeDisk());
    harness.disk = disk;
    manager = await harness.open();
    const log = createOrders(manager, COMPACT);
    fill(log);
    disk.fails = (operation, path) =>
      operation === 'rename' && path.endsWith('.log.swap') ? 'EIO' : undefined;
    await clean();
    expect(harness.listEvents('log.cleanFailed')).toMatchObject([
      { reason: 'segment 0 could not be replaced' },
    ]);
    expect(listFiles(/\.log\.swap$/)).toHaveLength(1);
    disk.fails = () => undefined;
    for (const name of ['.lock']) harness.disk.remove(join(harness.directory, name));
    const after = await harness.open();
    const recovered = after.get({ topic: 'orders', partition: 0 }) as PartitionLog;
    expect(readContents(recovered)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
    expect(listFiles(/cleaned|swap|deleted/)).toEqual([]);
    await after.close();
  });

  test('aborts a round when its topic is deleted', async () => {
    const log = createOrders(manager, COMPACT);
    fill(log);
    const round = log.clean({ range: log.cleanableRange(undefined) });
    await manager.delete({ topic: 'orders', partition: 0 });
    expect(await round).toBeUndefined();
    expect(existsSync(join(harness.directory, 'orders-0'))).toBe(false);
  });
});

test('ends a round when the offset map is full and continues in the next', async () => {
  const log = createOrders(manager, COMPACT);
  fill(log);
  const first = await log.clean({
    range: log.cleanableRange(undefined),
    keysMax: 1,
  });
  expect(first?.endOffset).toBe(1);
  expect(readContents(log)).toHaveLength(5);
  const range = log.cleanableRange(first?.endOffset);
  expect((await log.clean({ range }))?.endOffset).toBe(4);
  expect(readContents(log)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
});

test('merges cleaned segments up to segment.bytes', async () => {
  const log = createOrders(manager, COMPACT);
  fill(log);
  expect(log.segments()).toHaveLength(3);
  const [before] = [
    ...iterateBatches(log.read({ offset: 0, maxBytes: 1, isolation: 'log-end', minOneBatch: true }).records),
  ];
  expect(before?.baseOffset).toBe(0);
  log.reconfigure(topicConfig({ ...COMPACT, 'segment.bytes': '400' }));
  await clean();
  expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 4]);
});

test('applies a change to log.cleaner.backoff.ms immediately', async () => {
  const log = createOrders(manager, COMPACT);
  fill(log);
  manager.reconfigureAll(brokerConfig({ 'log.cleaner.backoff.ms': '100000' }));
  await clean();
  expect(readContents(log)).toHaveLength(5);
  manager.reconfigureAll(brokerConfig({ 'log.cleaner.backoff.ms': String(BACKOFF_MS) }));
  await clean();
  expect(readContents(log)).toEqual(['2 a=2', '3 b=2', '4 c=1']);
});

describe('a follower that truncates during a cleaning round', () => {
  const RECORDS = ['a=1', 'b=1', 'a=2', 'c=1', 'b=2', 'c=2', 'd=1'];
  /** The new leader's records, which replace the truncated ones. */
  const REPLACEMENTS = ['x=1', 'x=2', 'x=3', 'y=1', 'y=2', 'z=1', 'z=2', 'end=1'];

  // Closing a manager on a `SimDisk` completes only while the clock advances.
  afterEach(() => advanceUntilSettled(harness.clock, manager.close(), 1));

  function replicate(log: PartitionLog, records: readonly string[]): void {
    for (const record of records) {
      const [key = '', value = ''] = record.split('=');
      const batch = buildBatch({
        records: [{ timestamp: START_MS, key: Buffer.from(key), value: Buffer.from(value) }],
      });
      batch.writeBigInt64BE(BigInt(log.logEndOffset));
      log.appendAsFollower(batch);
    }
    log.advanceHighWatermark(log.logEndOffset);
  }

  /** Truncates after the cleaner has yielded `yieldCount` times. Resolves to false if the round had ended by then. */
  async function truncateAfter(yieldCount: number, offset: number): Promise<boolean> {
    await manager.close();
    const { clock } = harness;
    harness.events.length = 0;
    harness.disk = new SimDisk(clock, () => 1);
    manager = await advanceUntilSettled(clock, harness.open(), 1);
    const log = createOrders(manager, COMPACT);
    log.becomeFollower(1);
    replicate(log, RECORDS);
    await clock.advance(BACKOFF_MS - 1);
    // Every time slice expires at once, so the round yields after each batch.
    let elapsedMs = 0;
    const slowClock = vi.spyOn(clock, 'monotonicMs').mockImplementation(() => (elapsedMs += 10));
    for (let i = 0; i < yieldCount; i++) {
      clock.runNext(Infinity);
      await setImmediate();
    }
    slowClock.mockRestore();
    const isCleaning = harness.listEvents('log.cleaned').length === 0;
    await advanceUntilSettled(clock, manager.truncateTo(log, offset), 1);
    const kept = readContents(log);
    expect(RECORDS.slice(0, offset).map((record, i) => `${i} ${record}`)).toEqual(
      expect.arrayContaining(kept),
    );
    expect(log.logEndOffset).toBe(offset);

    replicate(log, REPLACEMENTS);
    await clock.advance(3 * BACKOFF_MS);
    const contents = readContents(log);
    expect(harness.listEvents('log.cleanFailed')).toEqual([]);
    expect(contents).toEqual(expect.arrayContaining([`${offset + 2} x=3`, `${offset + 4} y=2`]));
    expect(contents.filter((record) => /x=[12]|y=1/.test(record))).toEqual([]);
    expect(harness.disk.list(log.directory).filter(({ name }) => /cleaned|swap/.test(name))).toEqual([]);

    manager.abandon();
    manager = await advanceUntilSettled(clock, harness.open(), 1);
    expect([...manager.partitions()].map(readContents)).toEqual([contents]);
    manager.abandon();
    return isCleaning;
  }

  test.each([0, 1, 3, 6])(
    'to offset %i restores no removed record, and compacts the new ones',
    async (offset) => {
      let yieldCount = 1;
      while (await truncateAfter(yieldCount, offset)) yieldCount++;
      expect(yieldCount).toBeGreaterThan(2 * RECORDS.length);
    },
  );
});
