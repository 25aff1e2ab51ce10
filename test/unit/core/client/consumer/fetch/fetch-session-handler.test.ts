import { describe, expect, test } from 'vitest';
import type { FetchPartition } from '#core/client/consumer/fetch/fetch-session-handler.ts';
import { FetchSessionHandler } from '#core/client/consumer/fetch/fetch-session-handler.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';

const ID = 'AAAAAAAAAAAAAAAAAAAAAQ';

function createPartition(partition: number, fetchOffset: number, topicId = ID): FetchPartition {
  return {
    topic: 't',
    partition,
    key: `t-${partition}`,
    topicId,
    fetchOffset,
    currentLeaderEpoch: 0,
    maxBytes: 1000,
  };
}

function getPartitionIndexes(plan: readonly FetchPartition[]): number[] {
  return plan.map(({ partition }) => partition);
}

describe('a client fetch session', () => {
  test('starts with a full fetch and then sends only changes', () => {
    const session = new FetchSessionHandler();
    const first = session.plan([createPartition(0, 0), createPartition(1, 0)]);
    expect([first.sessionId, first.sessionEpoch, getPartitionIndexes(first.toSend)]).toEqual([0, 0, [0, 1]]);
    session.handleResponse(77);
    const second = session.plan([createPartition(0, 5), createPartition(1, 0)]);
    expect([
      second.sessionId,
      second.sessionEpoch,
      getPartitionIndexes(second.toSend),
      second.toForget,
    ]).toEqual([77, 1, [0], []]);
    session.handleResponse(77);
    const third = session.plan([createPartition(0, 5), createPartition(2, 0)]);
    expect([
      third.sessionEpoch,
      getPartitionIndexes(third.toSend),
      getPartitionIndexes(third.toForget),
    ]).toEqual([2, [2], [1]]);
  });

  test('sends another full fetch if the broker creates no session', () => {
    const session = new FetchSessionHandler();
    session.plan([createPartition(0, 0)]);
    session.handleResponse(0);
    expect(session.plan([createPartition(0, 1)])).toMatchObject({
      sessionId: 0,
      sessionEpoch: 0,
      toSend: [createPartition(0, 1)],
    });
  });

  test('sends a full fetch after an error, with the old session ID unless it was not found', () => {
    const session = new FetchSessionHandler();
    session.plan([createPartition(0, 0)]);
    session.handleResponse(77);
    session.plan([createPartition(0, 1)]);
    session.handleError('INVALID_FETCH_SESSION_EPOCH');
    expect(session.plan([createPartition(0, 1)])).toMatchObject({
      sessionId: 77,
      sessionEpoch: 0,
      toSend: [createPartition(0, 1)],
    });
    session.handleError('FETCH_SESSION_ID_NOT_FOUND');
    expect(session.plan([createPartition(0, 1)])).toMatchObject({ sessionId: 0, sessionEpoch: 0 });
  });

  test('removes and re-adds a partition whose topic ID changed', () => {
    const session = new FetchSessionHandler();
    session.plan([createPartition(0, 5)]);
    session.handleResponse(77);
    const other = 'AAAAAAAAAAAAAAAAAAAAAg';
    const plan = session.plan([createPartition(0, 0, other)]);
    expect(plan).toMatchObject({ toSend: [createPartition(0, 0, other)], toForget: [createPartition(0, 5)] });
  });

  test('uses topic IDs only if every partition has one', () => {
    const session = new FetchSessionHandler();
    expect(session.plan([createPartition(0, 0), createPartition(1, 0, ZERO_UUID)]).canUseTopicIds).toBe(
      false,
    );
    session.handleResponse(77);
    expect(session.plan([createPartition(0, 0)]).canUseTopicIds).toBe(false);
  });

  test('closes with a final request at epoch -1', () => {
    const session = new FetchSessionHandler();
    expect(session.close()).toBeUndefined();
    session.plan([createPartition(0, 0)]);
    session.handleResponse(77);
    expect(session.close()).toMatchObject({ sessionId: 77, sessionEpoch: -1, toSend: [] });
    expect(session.close()).toBeUndefined();
  });
});
