import { expect, test } from 'vitest';
import { combineOutcomes } from '../../../../renderer/state/claim-standing.ts';

const OUTCOMES = {
  holds: { result: 'passed', verdict: { kind: 'holds' } },
  falseInKafka: { result: 'passed', verdict: { kind: 'doesNotHold' } },
  failed: { result: 'failed', verdict: { kind: 'doesNotHold' } },
  crashed: { result: 'inconclusive', verdict: { kind: 'inconclusive' } },
  timed: { result: 'observed', verdict: { kind: 'measured', value: '3 %' } },
} as const;

test.each([
  [[], 'notRun'],
  [['crashed'], 'inconclusive'],
  [['crashed', 'holds'], 'holds'],
  [['timed'], 'observed'],
  [['holds', 'failed'], 'fails'],
  [['falseInKafka'], 'fails'],
  [['holds', 'falseInKafka'], 'depends'],
] as const)('the runs %j combine to %s', (names, standing) => {
  expect(combineOutcomes(names.map((name) => OUTCOMES[name]))).toBe(standing);
});
