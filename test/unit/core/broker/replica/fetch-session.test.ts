import { describe, expect, test } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { FetchContext, FetchSessionRequest } from '#core/broker/replica/fetch-session.ts';
import { FetchSessionCache } from '#core/broker/replica/fetch-session.ts';
import type { FetchedPartition, PartitionFetch } from '#core/broker/replica/replica-manager.ts';
import { createFetchError } from '#core/broker/replica/replica-manager.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

function createPartitionFetch(partition: number, fetchOffset = 0): PartitionFetch {
  return {
    topic: 't',
    topicId: ZERO_UUID,
    partition,
    fetchOffset,
    maxBytes: 1000,
    currentLeaderEpoch: -1,
    lastFetchedEpoch: -1,
  };
}

function createFetchResult(highWatermark: number, bytes = 0): FetchedPartition {
  return {
    error: 'NONE',
    highWatermark,
    lastStableOffset: highWatermark,
    logStartOffset: 0,
    abortedTransactions: null,
    records: Buffer.alloc(bytes),
  };
}

function createRequest(init: Partial<FetchSessionRequest>): FetchSessionRequest {
  return { sessionId: 0, sessionEpoch: -1, usesTopicIds: false, partitions: [], forgotten: [], ...init };
}

function createHarness(slots = 10) {
  const clock = new SimClock();
  const sessions = new FetchSessionCache(clock, new SeededRandom(1), slots);
  const open = (init: Partial<FetchSessionRequest>): FetchContext => {
    const context = sessions.newContext(createRequest(init));
    if ('error' in context) throw new Error(context.error);
    return context;
  };
  const begin = (...partitions: PartitionFetch[]): number =>
    open({ sessionEpoch: 0, partitions }).buildResponse(partitions.map(() => createFetchResult(0))).sessionId;
  return { clock, sessions, open, begin };
}

/** Returns the partition indexes in a response. */
function getPartitionIndexes(response: {
  readonly partitions: readonly { readonly requested: PartitionFetch }[];
}): number[] {
  return response.partitions.map((pair) => pair.requested.partition);
}

describe('fetch sessions', () => {
  test('returns every requested partition for a sessionless fetch', () => {
    const { sessions, open } = createHarness();
    const response = open({ partitions: [createPartitionFetch(0), createPartitionFetch(1)] }).buildResponse([
      createFetchResult(0),
      createFetchResult(0),
    ]);
    expect([response.sessionId, getPartitionIndexes(response), sessions.size]).toEqual([0, [0, 1], 0]);
  });

  test('creates a session for a full fetch without partitions', () => {
    const { open, begin } = createHarness();
    const sessionId = begin();
    expect(sessionId).not.toBe(0);
    expect(
      open({ sessionId, sessionEpoch: 1, partitions: [createPartitionFetch(0)] }).partitions,
    ).toHaveLength(1);
  });

  test('reads all session partitions in an incremental fetch and returns only those that changed', () => {
    const { open, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0), createPartitionFetch(1));
    const context = open({ sessionId, sessionEpoch: 1 });
    expect(context.partitions.map(({ partition }) => partition)).toEqual([0, 1]);
    expect(
      getPartitionIndexes(context.buildResponse([createFetchResult(0), createFetchResult(5, 10)])),
    ).toEqual([1]);
    expect(
      getPartitionIndexes(
        open({ sessionId, sessionEpoch: 2 }).buildResponse([createFetchResult(0), createFetchResult(5)]),
      ),
    ).toEqual([]);
  });

  test('moves a partition that returned data to the end of the session', () => {
    const { open, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0), createPartitionFetch(1));
    open({ sessionId, sessionEpoch: 1 }).buildResponse([createFetchResult(3, 10), createFetchResult(0)]);
    const next = open({ sessionId, sessionEpoch: 2 });
    expect(next.partitions.map(({ partition }) => partition)).toEqual([1, 0]);
  });

  test('updates, adds and removes partitions by topic name', () => {
    const { open, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0), createPartitionFetch(1));
    const forgotten = [{ topic: 't', topicId: ZERO_UUID, partition: 0 }];
    const context = open({
      sessionId,
      sessionEpoch: 1,
      partitions: [createPartitionFetch(1, 7), createPartitionFetch(2)],
      forgotten,
    });
    expect(context.partitions.map(({ partition, fetchOffset }) => [partition, fetchOffset])).toEqual([
      [1, 7],
      [2, 0],
    ]);
  });

  test('always includes a partition in the first response after its error', () => {
    const { open, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0));
    const rejected = createFetchError('OFFSET_OUT_OF_RANGE');
    expect(getPartitionIndexes(open({ sessionId, sessionEpoch: 1 }).buildResponse([rejected]))).toEqual([0]);
    expect(
      getPartitionIndexes(open({ sessionId, sessionEpoch: 2 }).buildResponse([createFetchResult(0)])),
    ).toEqual([0]);
    expect(
      getPartitionIndexes(open({ sessionId, sessionEpoch: 3 }).buildResponse([createFetchResult(0)])),
    ).toEqual([]);
  });

  test('rejects an unknown session, a wrong epoch and a switch to topic IDs', () => {
    const { sessions, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0));
    const tryOpen = (init: Partial<FetchSessionRequest>) => sessions.newContext(createRequest(init));
    expect(tryOpen({ sessionId: 12345, sessionEpoch: 1 })).toEqual({ error: 'FETCH_SESSION_ID_NOT_FOUND' });
    expect(tryOpen({ sessionId, sessionEpoch: 2 })).toEqual({ error: 'INVALID_FETCH_SESSION_EPOCH' });
    expect(tryOpen({ sessionId, sessionEpoch: 1, usesTopicIds: true })).toEqual({
      error: 'FETCH_SESSION_TOPIC_ID_ERROR',
    });
  });

  test('closes the session on epoch -1 and replaces it on epoch 0', () => {
    const { sessions, open, begin } = createHarness();
    const first = begin(createPartitionFetch(0));
    open({ sessionId: first, sessionEpoch: -1, partitions: [createPartitionFetch(0)] });
    expect(sessions.size).toBe(0);
    const second = begin(createPartitionFetch(0));
    const third = open({
      sessionId: second,
      sessionEpoch: 0,
      partitions: [createPartitionFetch(0)],
    }).buildResponse([createFetchResult(0)]);
    expect([sessions.size, third.sessionId === second]).toEqual([1, false]);
  });

  test('closes a session when its last partition is removed', () => {
    const { sessions, open, begin } = createHarness();
    const sessionId = begin(createPartitionFetch(0));
    const forgotten = [{ topic: 't', topicId: ZERO_UUID, partition: 0 }];
    expect(open({ sessionId, sessionEpoch: 1, forgotten }).buildResponse([]).sessionId).toBe(0);
    expect(sessions.size).toBe(0);
  });

  test('creates no session in a full cache until one has been idle for two minutes', async () => {
    const { clock, sessions, begin } = createHarness(1);
    const first = begin(createPartitionFetch(0));
    expect([first > 0, begin(createPartitionFetch(0))]).toEqual([true, 0]);
    await clock.advance(120_000);
    expect(begin(createPartitionFetch(0))).toBeGreaterThan(0);
    expect(sessions.size).toBe(1);
  });
});
