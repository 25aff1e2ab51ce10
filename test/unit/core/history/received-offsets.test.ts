import { expect, test } from 'vitest';
import { ReceivedOffsets } from '#core/history/received-offsets.ts';
import { PRESENT } from '#core/history/timeline.ts';

test('lists only the requested range, however far a run claims to reach', () => {
  const received = new ReceivedOffsets();
  received.add(1, [{ partition: 0, fromOffset: 0, toOffset: Number.MAX_SAFE_INTEGER }]);
  expect(received.list(0, 2, PRESENT, 5)).toEqual([2, 3, 4]);
});
