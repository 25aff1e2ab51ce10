import { expect, test } from 'vitest';
import { describeDisagreement } from '#core/verify/disagreement.ts';
import { type Observation, ROWS } from '#core/verify/observation.ts';
import { formatInputId, toInputUuid } from '#core/verify/workload.ts';

const RECORD = { topic: 'orders', partition: 0, offset: 0, key: null, value: null };

/** Returns a run with four inputs, of which `stored` have a row. */
function createRun(stored: readonly number[], format = formatInputId): Observation {
  return {
    inputs: [1, 2, 3, 4].map((n) => ({ id: formatInputId(n), step: 1, outcome: 'accepted', record: RECORD })),
    output: stored.map((n) => ({ ...RECORD, topic: ROWS, value: format(n) })),
    deadLetters: [],
  };
}

test('names the inputs without output in the worst run', () => {
  const { text } = describeDisagreement([createRun([1, 3, 4]), createRun([1, 4]), createRun([1])]);
  expect(text).toContain('3 of 4 inputs: rec002x, rec003x, rec004x (records in each run: 3, 2, 1)');
});

test('names UUIDs if the output has only those', () => {
  const format = (n: number) => toInputUuid(formatInputId(n));
  const { text } = describeDisagreement([createRun([1, 2, 3, 4], format), createRun([1, 2, 3], format)]);
  expect(text).toContain(`inputs: ${format(4)} (`);
});

test('names an accepted --send, but not a failed one or a dead letter', () => {
  const inputs = (['indeterminate', 'accepted', 'accepted', 'accepted'] as const).map((outcome, index) => ({
    id: formatInputId(index + 1),
    step: 1,
    outcome,
  }));
  const run = { ...createRun([2]), inputs, deadLetters: createRun([3]).output };
  expect(describeDisagreement([run, run]).text).toContain('1 of 3 inputs: rec004x (');
});

test.for([
  ['every run omits the same inputs', formatInputId],
  ['the output has no IDs', String],
] as const)('names no input if %s', ([, format]) => {
  const { key } = describeDisagreement([createRun([1, 3], format), createRun([1, 3, 3], format)]);
  expect(key).toBe('verify.error.disagree');
});
