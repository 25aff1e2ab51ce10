import { expect, test } from 'vitest';
import {
  findStateById,
  findStateByName,
  isComplete,
  isPrepared,
  TRANSACTION_STATES,
  VALID_PREVIOUS_STATES,
} from '#core/coordinator/transaction/transaction-state.ts';

const NAMES = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
] as const;

test("uses Kafka's transaction state IDs and names", () => {
  expect(Object.keys(TRANSACTION_STATES)).toEqual(NAMES);
  expect(NAMES.map((name) => TRANSACTION_STATES[name].id)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  expect(NAMES.map((_, id) => findStateById(id))).toEqual(NAMES);
  expect(NAMES.map(findStateByName)).toEqual(NAMES);
  expect([findStateById(8), findStateById(-1), findStateByName('empty'), findStateByName('')]).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});

test('every state is reachable, Dead is terminal and each Complete state follows its Prepare state', () => {
  for (const name of NAMES) expect(VALID_PREVIOUS_STATES[name].length).toBeGreaterThan(0);
  const sources = new Set(Object.values(VALID_PREVIOUS_STATES).flat());
  expect(sources.has('Dead')).toBe(false);
  expect(VALID_PREVIOUS_STATES.PrepareCommit).toEqual(['Ongoing']);
  expect(VALID_PREVIOUS_STATES.CompleteCommit).toEqual(['PrepareCommit']);
  expect(VALID_PREVIOUS_STATES.CompleteAbort).toEqual(['PrepareAbort']);
});

test('only the Empty and Complete states can expire', () => {
  expect(NAMES.filter((name) => TRANSACTION_STATES[name].mayExpire)).toEqual([
    'Empty',
    'CompleteCommit',
    'CompleteAbort',
  ]);
  expect(NAMES.filter(isPrepared)).toEqual(['PrepareCommit', 'PrepareAbort']);
  expect(NAMES.filter(isComplete)).toEqual(['CompleteCommit', 'CompleteAbort']);
});
