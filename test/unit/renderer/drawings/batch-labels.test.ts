import { expect, it } from 'vitest';
import type { ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
import { getTone } from '../../../../renderer/drawings/producer/batch-labels.ts';

it.each([
  [4572, 'early'],
  [20_072, 'full'],
])('a flushed batch of %i bytes is drawn as %s', (bytes, tone) => {
  const batch: ProducerBatchView = {
    batch: 1,
    partition: 0,
    createdAtMs: 0,
    records: [],
    frame: 1,
    state: 'acknowledged',
    recordCount: 1,
    filledBytes: bytes,
    sentBytes: bytes,
    closed: { reason: 'flush', waitedMs: 1 },
    exception: null,
    baseOffset: 0,
  };
  expect(getTone(batch, 16_384)).toBe(tone);
});
