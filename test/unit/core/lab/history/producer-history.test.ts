import { beforeEach, describe, expect, it } from 'vitest';
import { EventBus } from '#core/events/event-bus.ts';
import { ProducerHistory } from '#core/lab/history/producer-history.ts';
import { SimClock } from '../../../../support/fakes/sim-clock.ts';

const PRODUCER_ID = 1000;
let bus: EventBus;
let history: ProducerHistory;

beforeEach(() => {
  bus = new EventBus(new SimClock(1_000));
  history = new ProducerHistory(bus, (clientId) => clientId?.slice(-1) ?? null);
});

function publishProducerState(process: string, producerEpoch: number): void {
  bus.publish('process.belief', { process, producerId: PRODUCER_ID, producerEpoch, state: 'READY' });
}

function publishAppend(
  partition: number,
  producerEpoch: number,
  baseOffset: number,
  { marker = '' as '' | 'COMMIT' | 'ABORT', topic = 'orders' } = {},
): void {
  bus.publish('log.appended', {
    topic,
    partition,
    segment: 0,
    position: 0,
    size: 100,
    baseOffset,
    lastOffset: baseOffset,
    recordCount: 1,
    producerId: PRODUCER_ID,
    producerEpoch,
    baseSequence: 0,
    codec: 0,
    isTransactional: true,
    marker,
    coordinatorEpoch: 0,
    highWatermark: 0,
    lastStableOffset: 0,
    logEndOffset: 0,
  });
}

describe('the owner of an epoch', () => {
  it('is its first user, after any number of transactions', () => {
    for (let epoch = 0; epoch < 5_000; epoch++) publishProducerState('A', epoch);
    publishProducerState('A', 5_001);
    publishProducerState('B', 5_002);
    publishProducerState('B', 7);
    const owners = [0, 7, 4_999, 5_000, 5_001, 5_002].map((epoch) =>
      history.findProcessId(PRODUCER_ID, epoch),
    );
    expect(owners).toEqual(['A', 'A', 'A', null, 'A', 'B']);
  });
});

describe('the last marker of a process', () => {
  it('comes from the lowest partition of its last transaction, regardless of write order', () => {
    publishProducerState('A', 0);
    publishAppend(1, 0, 1);
    publishAppend(0, 0, 2);
    publishAppend(0, 0, 4, { marker: 'COMMIT' });
    publishAppend(1, 0, 2, { marker: 'COMMIT' });
    expect(history.findLastMarker(PRODUCER_ID, 'A')).toMatchObject({ partition: 0, offset: 4 });
    publishAppend(1, 0, 3);
    publishAppend(1, 0, 4, { marker: 'ABORT' });
    expect(history.findLastMarker(PRODUCER_ID, 'A')).toMatchObject({
      type: 'ABORT',
      partition: 1,
      offset: 4,
    });
  });

  it('is the ABORT marker for a fenced producer and the COMMIT marker for its successor', () => {
    publishProducerState('A', 1);
    publishAppend(0, 1, 5);
    publishAppend(1, 1, 4);
    publishAppend(1, 2, 5, { marker: 'ABORT' });
    publishAppend(0, 2, 7, { marker: 'ABORT' });
    publishProducerState('B', 3);
    publishAppend(0, 3, 8);
    publishAppend(0, 4, 10, { marker: 'COMMIT' });
    expect(history.findLastMarker(PRODUCER_ID, 'A')).toEqual({
      type: 'ABORT',
      // This test publishes no coordinator decision.
      cause: 'admin',
      topic: 'orders',
      partition: 0,
      offset: 7,
    });
    expect(history.findLastMarker(PRODUCER_ID, 'B')).toMatchObject({ type: 'COMMIT', offset: 10 });
  });

  it('is cleared when its topic is deleted', () => {
    publishProducerState('A', 0);
    publishAppend(0, 0, 0);
    publishAppend(0, 0, 1, { marker: 'COMMIT' });
    publishAppend(0, 0, 2, { topic: 'other' });
    bus.publish('topic.deleted', { topic: 'orders' });
    expect(history.findLastMarker(PRODUCER_ID, 'A')).toBeNull();
    publishAppend(0, 0, 3, { topic: 'other', marker: 'COMMIT' });
    expect(history.findLastMarker(PRODUCER_ID, 'A')).toMatchObject({ topic: 'other', offset: 3 });
  });
});
