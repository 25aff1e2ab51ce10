import { expect, test } from 'vitest';
import { labelRecord } from '../../../../renderer/drawings/record-facts.ts';
import { formatCell } from '../../../../renderer/drawings/replica/replica-labels.ts';

test.each(['x-1', '', null])('labels a record with the key %j as a lane does', (key) => {
  const record = { key, value: 'item-1' };
  expect(formatCell({ marker: '', record, offset: 0, lastOffset: 0 }, { brokers: [] }, String)).toBe(
    labelRecord(record),
  );
});
