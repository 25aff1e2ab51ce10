import { expect, test } from 'vitest';
import { combineOutcomes } from '../../../../../renderer/features/course/claim-results.ts';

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
  [['falseInKafka'], 'contradicted'],
  [['holds', 'falseInKafka'], 'depends'],
] as const)('combines the run outcomes %j into the claim status %s', (names, status) => {
  expect(combineOutcomes(names.map((name) => OUTCOMES[name]))).toBe(status);
});
