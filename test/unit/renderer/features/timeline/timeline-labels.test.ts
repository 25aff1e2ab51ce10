import { describe, expect, it } from 'vitest';
import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { formatTimelineItem } from '../../../../../renderer/features/timeline/timeline-labels.ts';
import { t } from '../../drawings/view-builders.ts';

let seq = 0;

function frameItem(atMs: number, options: Partial<FrameView> = {}): TimelineItem {
  const number = ++seq;
  const view: FrameView = {
    frame: number,
    atMs,
    tookMs: 1.25,
    connection: 1,
    clientId: 'order-service-A',
    process: 'A',
    apiKey: 0,
    api: 'Produce',
    version: 12,
    correlationId: number,
    requestSize: 100,
    responseSize: 60,
    errorCode: 0,
    transactionalId: 'order-service-1',
    producerId: 1000,
    producerEpoch: 0,
    partitions: ['orders-0'],
    ...options,
  };
  return { kind: 'frame', frame: view, atMs, seq: number };
}

function stateItem(atMs: number, name: string, epoch = 0): TimelineItem {
  const number = ++seq;
  return {
    kind: 'state',
    transactionalId: 'order-service-1',
    state: name,
    epoch,
    producerId: 1000,
    atMs,
    seq: number,
  };
}

type AppendOptions = Partial<Extract<TimelineItem, { kind: 'append' }>>;

function appendItem(atMs: number, mark: AppendOptions['mark'], options: AppendOptions = {}): TimelineItem {
  const number = ++seq;
  return {
    kind: 'append',
    topic: 'orders',
    partition: 0,
    baseOffset: number,
    lastOffset: number,
    producerId: 1000,
    producerEpoch: 0,
    mark: mark ?? 'plain',
    atMs,
    seq: number,
    ...options,
  };
}

function processItem(atMs: number, id: string, name: 'running' | 'paused' | 'fenced'): TimelineItem {
  const number = ++seq;
  return { kind: 'process', process: id, state: name, atMs, seq: number };
}

describe('descriptions of timeline items', () => {
  it.each([
    [frameItem(1, { errorCode: 47 }), 'Produce v12 from A returned 47 INVALID_PRODUCER_EPOCH, 1.3 ms'],
    [frameItem(1), 'Produce v12 from A, 1.3 ms'],
    [stateItem(1, 'PrepareAbort', 2), 'PrepareAbort, PID 1000, epoch 2'],
    [processItem(1, 'A', 'paused'), 'A paused'],
    [
      appendItem(1, 'transactional', { baseOffset: 5, lastOffset: 6, producerEpoch: 1 }),
      'transactional records at offsets 5..6, PID 1000, epoch 1',
    ],
    [appendItem(1, 'rejected', { baseOffset: -1, producerEpoch: 1 }), 'rejected, PID 1000, epoch 1'],
    [
      appendItem(1, 'plain', { baseOffset: 3, lastOffset: 3, producerId: -1 }),
      'non-transactional at offset 3',
    ],
  ])('formats item %#', (item, expected) => {
    expect(formatTimelineItem(item, t)).toBe(expected);
  });
});
