import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { RecordBudget } from '#core/log/record-budget.ts';
import { readRecordBytes } from '#core/protocol/records/batch-reader.ts';
import { advanceUntilSettled } from '../../../support/fakes/simulated-time.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
} from '../../../support/log-harness.ts';

const CONFIG = { 'segment.bytes': '400', 'index.interval.bytes': '1' };

let harness: LogHarness;
let manager: LogManager;
let leader: PartitionLog;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
  leader = createOrders(manager, CONFIG);
  appendVerified(leader, { producerId: 7, count: 2 });
  append(leader, buildTestBatch({ producerId: 8, timestamp: START_MS + 50 }));
  append(leader, buildTestBatch({ producerId: 8, sequence: 1 }));
  leader.becomeLeader(1);
  appendMarker(leader, 'ABORT', { producerId: 7 });
  for (let sequence = 2; sequence < 9; sequence++)
    append(leader, buildTestBatch({ producerId: 8, sequence, timestamp: START_MS + 100 * sequence }));
});

afterEach(async () => {
  await manager.close();
  harness.remove();
});

/** Creates a follower with the leader's batches below `endOffset`. */
function createFollower(partition: number, endOffset = leader.logEndOffset): PartitionLog {
  const follower = createOrders(manager, CONFIG, partition);
  follower.becomeFollower(1);
  replicate(follower, endOffset);
  return follower;
}

function replicate(follower: PartitionLog, endOffset = leader.logEndOffset): void {
  for (const batch of leader.batchesFrom(follower.logEndOffset))
    if (batch.lastOffset < endOffset) follower.appendAsFollower(batch.batchBytes);
}

function truncate(log: PartitionLog, offset: number): Promise<boolean> {
  return advanceUntilSettled(harness.clock, manager.truncateTo(log, offset), 1);
}

/** Returns everything that the log's later behaviour depends on. */
async function describeLog(log: PartitionLog) {
  log.storeQuietly();
  const names = readdirSync(log.directory).filter((name) => /\.(log|index|txnindex)$/.test(name));
  const files = names.map((name) => [name, readFileSync(join(log.directory, name), 'hex')]);
  return {
    files: files.filter(([, contents]) => contents !== ''),
    ends: [log.logEndOffset, log.latestEpoch, log.endOffsetForEpoch(0)],
    producers: log.activeProducers().toSorted((a, b) => a.producerId - b.producerId),
    maxTimestamp: await log.maxTimestampOffset('log-end'),
  };
}

test("a follower's log equals the leader's, and exposes only the records below its high watermark", async () => {
  const follower = createFollower(1);
  expect(await describeLog(follower)).toEqual(await describeLog(leader));
  follower.advanceHighWatermark(4);
  expect([follower.highWatermark, follower.lastStableOffset]).toEqual([4, 0]);
  follower.advanceHighWatermark(5);
  expect(follower.lastStableOffset).toBe(5);
});

test.each([0, 1, 3, 4, 5, 6, 9])(
  'truncation to offset %i equals a log that never had the later records',
  async (offset) => {
    const follower = createFollower(1);
    await truncate(follower, offset);
    expect(await describeLog(follower)).toEqual(await describeLog(createFollower(2, offset)));
    expect(follower.recoveryPoint).toBeLessThanOrEqual(offset);
    replicate(follower);
    expect(await describeLog(follower)).toEqual(await describeLog(leader));
  },
);

test('a follower that restarts inside a batch stores the whole batch', async () => {
  const follower = createFollower(1, 0);
  await truncate(follower, 1);
  expect([follower.logStartOffset, follower.logEndOffset]).toEqual([1, 1]);
  replicate(follower);
  expect(await describeLog(follower)).toEqual(await describeLog(leader));
});

test('a follower that restarts above its log keeps no producer state', async () => {
  const follower = createFollower(1, 4);
  // A truncation leaves a producer snapshot that belongs to no segment.
  await truncate(follower, 3);
  expect(readdirSync(follower.directory)).toContain('00000000000000000003.snapshot');
  await truncate(follower, 100);
  expect([follower.activeProducers(), follower.lastStableOffset]).toEqual([[], 100]);
  expect(readdirSync(follower.directory)).not.toContain('00000000000000000003.snapshot');
});

test('a follower rejects a batch with a CRC mismatch', () => {
  const follower = createFollower(1, 0);
  expect(() => follower.appendAsFollower(buildTestBatch().fill(0xff, 70, 71))).toThrow('CRC mismatch');
  expect(follower.logEndOffset).toBe(0);
});

test('truncation stops rebuilding the producer state if the log closes while it yields', async () => {
  const follower = createFollower(1);
  let nowMs = harness.clock.monotonicMs();
  // Every batch appears to take a second, so the rebuild yields after the first.
  vi.spyOn(harness.clock, 'monotonicMs').mockImplementation(() => {
    nowMs += 1000;
    return nowMs;
  });
  harness.bus.subscribe(({ type }) => {
    if (type === 'log.truncated') queueMicrotask(() => follower.closeWithoutFlush());
  });
  await truncate(follower, 3);
  expect(follower.activeProducers().map(({ producerId }) => producerId)).toEqual([7]);
});

test('truncation waits while an export holds the files', async () => {
  const follower = createFollower(1);
  const release = await manager.hold();
  expect([await truncate(follower, 3), follower.logEndOffset]).toEqual([false, leader.logEndOffset]);
  release();
});

test('an append that is still decompressing fails if the leader epoch ends', async () => {
  const log = createOrders(manager, {}, 1);
  const batch = buildTestBatch();
  const budget: RecordBudget = {
    recordErrorsLeft: 0,
    withRecordBytes: (pending, use) => Promise.resolve(readRecordBytes(pending)).then(use),
  };
  const pending = log.append(batch, { origin: 'client', leaderEpoch: 0, budget });
  log.becomeFollower(1);
  expect([(await pending).error, log.logEndOffset]).toEqual(['NOT_LEADER_OR_FOLLOWER', 0]);
});
