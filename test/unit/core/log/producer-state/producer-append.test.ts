import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { CheckRecorder } from '#core/events/check-recorder.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import {
  append,
  appendMarker,
  appendVerified,
  brokerConfig,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
} from '../../../../support/log-harness.ts';

const PRODUCER_ID = 1000;
let harness: LogHarness;
let manager: LogManager;
let log: PartitionLog;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
  log = createOrders(manager);
});
afterEach(async () => {
  await manager.close();
  harness.remove();
});

function send(sequence: number, options: { epoch?: number; count?: number; producerId?: number } = {}) {
  return append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence, ...options }));
}

describe('duplicate detection', () => {
  test('returns the original offset for a retried batch without appending it', () => {
    send(0, { count: 3 });
    send(3, { count: 2 });
    const again = send(0, { count: 3 });
    expect(again).toMatchObject({ error: 'NONE', baseOffset: 0, lastOffset: 2, isDuplicate: true });
    expect(log.logEndOffset).toBe(5);
    expect(harness.listEvents('log.duplicate')).toEqual([
      {
        topic: 'orders',
        partition: 0,
        producerId: PRODUCER_ID,
        producerEpoch: 0,
        baseSequence: 0,
        baseOffset: 0,
      },
    ]);
  });

  test("returns the stored max timestamp as a retry's log append time, even under CreateTime", () => {
    expect(send(0, { count: 3 }).logAppendTimeMs).toBe(-1);
    expect(send(0, { count: 3 }).logAppendTimeMs).toBe(START_MS + 2);
  });

  test('covers the last five batches and rejects older retries as out of order', () => {
    for (let sequence = 0; sequence < 6; sequence++) send(sequence);
    expect(send(1)).toMatchObject({ error: 'NONE', baseOffset: 1, isDuplicate: true });
    expect(send(0).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('compares sequence ranges, not contents', () => {
    append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence: 0, valueSize: 3 }));
    expect(append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence: 0, valueSize: 4 }))).toMatchObject(
      {
        isDuplicate: true,
      },
    );
  });

  test('rejects a partially overlapping sequence range', () => {
    send(0, { count: 3 });
    expect(send(1, { count: 3 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('covers only the last batch after a clean restart', async () => {
    for (let sequence = 0; sequence < 3; sequence++) send(sequence);
    await manager.close();
    manager = await harness.open();
    const reopened = manager.get(log.topicPartition);
    if (reopened === undefined) throw new Error('the partition is gone');
    log = reopened;
    expect(send(2)).toMatchObject({ isDuplicate: true, baseOffset: 2 });
    expect(send(1).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });
});

describe('producer epochs (INV-04)', () => {
  test('rejects a stale epoch with INVALID_PRODUCER_EPOCH, not PRODUCER_FENCED', () => {
    send(0, { epoch: 3 });
    expect(send(1, { epoch: 2 }).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(harness.listEvents('log.refused')).toMatchObject([
      { errorCode: 47, producerId: PRODUCER_ID, producerEpoch: 2 },
    ]);
    expect(log.logEndOffset).toBe(1);
  });

  test('requires a new epoch to start at sequence 0', () => {
    send(0, { epoch: 0 });
    expect(send(1, { epoch: 1 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(send(0, { epoch: 1 }).error).toBe('NONE');
  });

  test('clears the cached batches on a new epoch', () => {
    send(0, { epoch: 0 });
    send(0, { epoch: 1 });
    expect(log.activeProducers()).toMatchObject([{ producerEpoch: 1, lastSequence: 0 }]);
    expect(send(0, { epoch: 0 }).error).toBe('INVALID_PRODUCER_EPOCH');
  });
});

describe('sequence validation', () => {
  test('rejects a sequence gap', () => {
    send(0);
    expect(send(2).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('accepts any first sequence from an unknown producer ID', () => {
    expect(send(42).error).toBe('NONE');
    expect(send(43).error).toBe('NONE');
  });

  test('wraps from 2147483647 to 0 within a batch', () => {
    send(2147483646, { count: 3 });
    expect(log.activeProducers()).toMatchObject([{ lastSequence: 0 }]);
    expect(send(0).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(send(1).error).toBe('NONE');
  });

  test('wraps from 2147483647 to 0 between batches', () => {
    send(2147483647);
    expect(send(0).error).toBe('NONE');
  });

  test('requires sequence 0 from a producer ID known only from a marker', () => {
    appendMarker(log, 'ABORT', { producerId: PRODUCER_ID });
    expect(send(5).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(send(0).error).toBe('NONE');
  });

  test('accepts epoch -1 with sequence 0', () => {
    expect(send(0, { epoch: -1 }).error).toBe('NONE');
  });

  test('checks the epoch but not the sequence of coordinator appends', () => {
    const guard = log.startVerification({
      producerId: PRODUCER_ID,
      producerEpoch: 1,
      baseSequence: 0,
      supportsEpochBump: false,
    });
    const offsets = () =>
      append(log, buildTestBatch({ producerId: PRODUCER_ID, epoch: 1, sequence: 0, isTransactional: true }), {
        origin: 'coordinator',
        verificationGuard: guard,
      });
    expect(offsets().error).toBe('NONE');
    expect(offsets()).toMatchObject({ error: 'NONE', isDuplicate: false });
    const stale = append(
      log,
      buildTestBatch({ producerId: PRODUCER_ID, epoch: 0, sequence: 0, isTransactional: true }),
      {
        origin: 'coordinator',
      },
    );
    expect(stale.error).toBe('INVALID_PRODUCER_EPOCH');
  });
});

describe('transaction verification', () => {
  test('rejects an unverified transactional batch with INVALID_TXN_STATE', () => {
    const batch = buildTestBatch({ producerId: PRODUCER_ID, isTransactional: true });
    expect(append(log, batch).error).toBe('INVALID_TXN_STATE');
  });

  test('accepts an unverified batch when verification is disabled', () => {
    manager.reconfigureAll(brokerConfig({ 'transaction.partition.verification.enable': 'false' }));
    expect(append(log, buildTestBatch({ producerId: PRODUCER_ID, isTransactional: true })).error).toBe(
      'NONE',
    );
  });

  test('needs no guard for later batches of an open transaction', () => {
    appendVerified(log, { producerId: PRODUCER_ID, sequence: 0 });
    expect(log.lastStableOffset).toBeLessThan(log.logEndOffset);
    expect(
      append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence: 1, isTransactional: true })).error,
    ).toBe('NONE');
  });

  test('is skipped when the transaction is open at the same epoch', () => {
    appendVerified(log, { producerId: PRODUCER_ID, sequence: 0 });
    const request = { producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 1, supportsEpochBump: false };
    expect(log.startVerification(request)).toBeUndefined();
    expect(log.startVerification({ ...request, producerEpoch: 1 })).toBeDefined();
  });

  test('rejects a stale epoch on append even with a valid guard', () => {
    send(0, { epoch: 2 });
    const request = { producerId: PRODUCER_ID, producerEpoch: 1, baseSequence: 0, supportsEpochBump: false };
    const verificationGuard = log.startVerification(request);
    expect(verificationGuard).toBeDefined();
    const stale = append(log, buildTestBatch({ producerId: PRODUCER_ID, epoch: 1, isTransactional: true }), {
      verificationGuard,
    });
    expect(stale.error).toBe('INVALID_PRODUCER_EPOCH');
  });

  test('rejects a non-transactional batch during an open transaction', () => {
    appendVerified(log, { producerId: PRODUCER_ID, sequence: 0 });
    expect(send(1).error).toBe('INVALID_TXN_STATE');
  });

  test('invalidates the guard when a marker arrives during verification', () => {
    const request = { producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 0, supportsEpochBump: false };
    const verificationGuard = log.startVerification(request);
    appendMarker(log, 'ABORT', { producerId: PRODUCER_ID });
    const late = append(log, buildTestBatch({ producerId: PRODUCER_ID, isTransactional: true }), {
      verificationGuard,
    });
    expect(late.error).toBe('INVALID_TXN_STATE');
  });

  test("keeps a TV2 guard when the previous transaction's marker arrives with the same epoch", () => {
    const request = { producerId: PRODUCER_ID, producerEpoch: 1, baseSequence: 0, supportsEpochBump: true };
    const verificationGuard = log.startVerification(request);
    appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, epoch: 1 }, 2);
    const batch = buildTestBatch({ producerId: PRODUCER_ID, epoch: 1, isTransactional: true });
    expect(append(log, batch, { verificationGuard }).error).toBe('NONE');
  });

  test('rejects a guard that the log did not issue', () => {
    log.startVerification({
      producerId: PRODUCER_ID,
      producerEpoch: 0,
      baseSequence: 0,
      supportsEpochBump: false,
    });
    const forged = append(log, buildTestBatch({ producerId: PRODUCER_ID, isTransactional: true }), {
      verificationGuard: {},
    });
    expect(forged.error).toBe('INVALID_TXN_STATE');
  });

  test('shares a guard between concurrent requests and requires the lowest sequence first', () => {
    const requestGuard = (baseSequence: number) =>
      log.startVerification({
        producerId: PRODUCER_ID,
        producerEpoch: 0,
        baseSequence,
        supportsEpochBump: false,
      });
    const second = requestGuard(1);
    const first = requestGuard(0);
    expect(second).toBe(first);
    const overtaking = append(
      log,
      buildTestBatch({ producerId: PRODUCER_ID, sequence: 1, isTransactional: true }),
      {
        verificationGuard: second,
      },
    );
    expect(overtaking.error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    const inOrder = append(
      log,
      buildTestBatch({ producerId: PRODUCER_ID, sequence: 0, isTransactional: true }),
      {
        verificationGuard: first,
      },
    );
    expect(inOrder.error).toBe('NONE');
  });

  test('requires sequence 0 from an unknown TV2 producer', () => {
    const request = { producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 3, supportsEpochBump: true };
    const verificationGuard = log.startVerification(request);
    const batch = buildTestBatch({ producerId: PRODUCER_ID, sequence: 3, isTransactional: true });
    expect(append(log, batch, { verificationGuard }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('detects a retry in an open transaction as a duplicate without a guard', () => {
    appendVerified(log, { producerId: PRODUCER_ID, sequence: 0 });
    const again = append(
      log,
      buildTestBatch({ producerId: PRODUCER_ID, sequence: 0, isTransactional: true }),
    );
    expect(again).toMatchObject({ error: 'NONE', isDuplicate: true, baseOffset: 0 });
  });
});

describe('appending markers', () => {
  test('resets the sequence only if the marker bumps the epoch', () => {
    appendVerified(log, { producerId: PRODUCER_ID, sequence: 0 });
    appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID });
    expect(appendVerified(log, { producerId: PRODUCER_ID, sequence: 1 }).error).toBe('NONE');
    appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, epoch: 1 });
    expect(appendVerified(log, { producerId: PRODUCER_ID, epoch: 1, sequence: 2 }).error).toBe(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    );
    expect(appendVerified(log, { producerId: PRODUCER_ID, epoch: 1, sequence: 0 }).error).toBe('NONE');
  });

  test('rejects a stale epoch with INVALID_PRODUCER_EPOCH', () => {
    appendVerified(log, { producerId: PRODUCER_ID, epoch: 3 });
    expect(appendMarker(log, 'ABORT', { producerId: PRODUCER_ID, epoch: 2 }).error).toBe(
      'INVALID_PRODUCER_EPOCH',
    );
    expect(log.lastStableOffset).toBe(0);
  });

  test('requires a bumped epoch under TV2', () => {
    appendVerified(log, { producerId: PRODUCER_ID });
    expect(appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, epoch: 0 }, 2).error).toBe(
      'INVALID_PRODUCER_EPOCH',
    );
    expect(appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, epoch: 1 }, 2).error).toBe('NONE');
  });

  test('appends a repeated TV2 marker unless its coordinator epoch is stale', () => {
    appendVerified(log, { producerId: PRODUCER_ID });
    appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, epoch: 1 }, 2);
    const again = { producerId: PRODUCER_ID, epoch: 1, coordinatorEpoch: 5 };
    expect(appendMarker(log, 'ABORT', again, 2)).toMatchObject({ error: 'NONE', baseOffset: 2 });
    expect(log.logEndOffset).toBe(3);
    expect(log.lastStableOffset).toBe(3);
    expect(log.segments()[0]?.files.map((file) => file.kind)).not.toContain('txnindex');
    expect(appendMarker(log, 'ABORT', { ...again, coordinatorEpoch: 3 }, 2).error).toBe(
      'TRANSACTION_COORDINATOR_FENCED',
    );
  });

  test('holds the last stable offset at the oldest transaction that is open or not replicated', () => {
    log.becomeLeader(1, true);
    for (const producerId of [1, 2, 3]) appendVerified(log, { producerId });
    for (const producerId of [1, 3]) appendMarker(log, 'COMMIT', { producerId });
    const stableOffsets = [3, 4, 5].map((highWatermark) => {
      log.advanceHighWatermark(highWatermark);
      return log.lastStableOffset;
    });
    expect([stableOffsets, log.capture().openProducers]).toEqual([[0, 1, 1], [2]]);
  });

  test('fences a stale coordinator epoch', () => {
    appendMarker(log, 'COMMIT', { producerId: PRODUCER_ID, coordinatorEpoch: 5 });
    const zombie = appendMarker(log, 'ABORT', { producerId: PRODUCER_ID, coordinatorEpoch: 4 });
    expect(zombie.error).toBe('TRANSACTION_COORDINATOR_FENCED');
  });

  test('writes a marker without data and adds no transaction index entry', () => {
    appendMarker(log, 'ABORT', { producerId: PRODUCER_ID });
    expect(log.logEndOffset).toBe(1);
    expect(log.lastStableOffset).toBe(1);
    expect(log.segments()[0]?.files.map((file) => file.kind)).not.toContain('txnindex');
  });

  test('enforces max.message.bytes', () => {
    const strict = createOrders(manager, { 'max.message.bytes': '77' }, 1);
    expect(appendMarker(strict, 'COMMIT', { producerId: PRODUCER_ID }).error).toBe('MESSAGE_TOO_LARGE');
  });
});

describe('producer ID expiration', () => {
  test('applies a lowered producer.id.expiration.ms at the next check', async () => {
    send(0);
    await harness.clock.advance(600_000);
    expect(log.activeProducers()).toHaveLength(1);
    manager.reconfigureAll(brokerConfig({ 'producer.id.expiration.ms': '1000' }));
    await harness.clock.advance(600_000);
    expect(log.activeProducers()).toEqual([]);
  });

  test('removes idle producers unless they have an open transaction', async () => {
    send(0);
    appendVerified(log, { producerId: PRODUCER_ID + 1 });
    await harness.clock.advance(86_400_000 + 600_000);
    expect(log.activeProducers().map((producer) => producer.producerId)).toEqual([PRODUCER_ID + 1]);
  });

  test('discards a verification guard after producer.id.expiration.ms', () => {
    const request = { producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 0, supportsEpochBump: false };
    const guard = log.startVerification(request);
    const isKept = [brokerConfig()['producer.id.expiration.ms'] - 1, 1].map((ms) => {
      harness.clock.stall(ms);
      log.expireProducers();
      return log.startVerification(request) === guard;
    });
    expect(isKept).toEqual([true, false]);
  });

  test('keeps producer state when all records are deleted', () => {
    send(0);
    log.deleteRecordsBefore(-1);
    expect(send(0)).toMatchObject({ isDuplicate: true, baseOffset: 0 });
  });
});

describe('the recorded checks of an append', () => {
  const BEFORE_PRODUCER_STATE = ['baseOffset', 'batchSize', 'headerSize', 'crc', 'records', 'segmentSize'];

  test.each([
    [{ sequence: 0 }, ['duplicate'], { baseSequence: 0 }],
    [{ epoch: 0 }, ['duplicate', 'producerEpoch'], { producerEpoch: 0, currentEpoch: 1 }],
    [{ epoch: 2, isTransactional: true }, ['duplicate', 'producerEpoch', 'transactionVerified'], {}],
    [
      { sequence: 5 },
      ['duplicate', 'producerEpoch', 'sequence'],
      { baseSequence: 5, lastSequence: 0, error: expect.stringContaining('Out of order') },
    ],
    [
      { producerId: 7, sequence: 5 },
      ['duplicate', 'producerEpoch', 'sequence'],
      { baseSequence: 5, earliestSequence: 3, error: expect.stringContaining('earliest seen') },
    ],
    [
      { sequence: 1 },
      ['duplicate', 'producerEpoch', 'sequence', 'noOpenTransaction'],
      { currentTxnFirstOffset: 0 },
    ],
  ])('end with the check that stopped %o, and its inputs', (overrides, names, inputs) => {
    appendVerified(log, { producerId: PRODUCER_ID, epoch: 1 });
    log.startVerification({ producerId: 7, producerEpoch: 1, baseSequence: 3, supportsEpochBump: false });
    const checks = new CheckRecorder(1);
    append(log, buildTestBatch({ producerId: PRODUCER_ID, epoch: 1, ...overrides }), { checks });
    expect(checks.list().map(({ check }) => check)).toEqual([...BEFORE_PRODUCER_STATE, ...names]);
    expect(checks.list().filter(({ outcome }) => outcome === 'failed')).toEqual([
      { check: names.at(-1), outcome: 'failed', inputs },
    ]);
  });

  test('include the reason why the records are invalid', () => {
    const checks = new CheckRecorder(1);
    append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence: -1 }), { checks });
    const inputs = { recordCount: 1, error: expect.stringContaining('Invalid sequence number -1') };
    expect(checks.list().at(-1)).toEqual({ check: 'records', outcome: 'failed', inputs });
  });
});
