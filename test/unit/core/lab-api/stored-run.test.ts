import { describe, expect, test } from 'vitest';
import { parseStoredOutcomes, parseStoredVariant } from '#core/lab-api/stored-run.ts';

const CHECK = {
  step: 'one',
  id: 'order',
  expected: 'A',
  observed: 'A',
  result: 'passed',
  sources: ['recorded'],
};

describe('a scenario run stored in a snapshot archive', () => {
  test('preserves the variant, outcomes and checks', () => {
    const outcome = {
      claim: 'C22',
      ok: true,
      result: 'passed',
      sources: ['recorded'],
      verdict: { kind: 'since', version: '2.0' },
      checks: [CHECK],
    };
    const scenario = {
      id: 'order-kept',
      definition: { profile: '4.x', transactionVersion: 2, steps: ['one'] },
      verdicts: [{ ...outcome, checks: [{ ...CHECK, claim: 'C22', ok: true, refs: [] }] }],
    };
    expect(parseStoredOutcomes(scenario)).toEqual([outcome]);
    expect(parseStoredVariant(scenario)).toEqual({ profile: '4.x', transactionVersion: 2 });
  });

  test.each([
    [true, 'holds', { expected: 'A', ok: true }, 'passed', 'passed'],
    [true, 'measured', { expected: 'measured', ok: true }, 'observed', 'observed'],
    [false, 'doesNotHold', { expected: 'B', ok: false }, 'failed', 'failed'],
    [false, 'doesNotHold', { expected: 'A', ok: true }, 'inconclusive', 'passed'],
  ])(
    'maps the older format with ok=%s, %s and the check %j to %s',
    (ok, kind, check, result, checkResult) => {
      const checks = [{ step: 'one', id: 'order', observed: 'A', ...check }];
      const verdicts = [{ claim: 'C22', ok, verdict: { kind, value: '1' }, checks }];
      expect(parseStoredOutcomes({ id: 'any', definition: null, verdicts })).toMatchObject([
        { result, sources: [], checks: [{ result: checkResult }] },
      ]);
    },
  );

  test('ignores malformed outcomes, checks and variants', () => {
    const verdicts = [
      null,
      'C01',
      { claim: 'C99', ok: true, verdict: { kind: 'holds' } },
      { claim: 'C01', ok: 'yes', verdict: { kind: 'holds' } },
      { claim: 'C01', ok: true, verdict: { kind: 'perhaps' } },
      { claim: 'C02', ok: false, verdict: { kind: 'doesNotHold' }, checks: [1, { id: 'x' }] },
      { claim: 'C03', ok: true, verdict: { kind: 'measured', value: 7 }, checks: 'none' },
    ];
    expect(parseStoredOutcomes({ id: 'any', definition: null, verdicts })).toMatchObject([
      { claim: 'C02', ok: false, verdict: { kind: 'inconclusive' }, checks: [] },
      { claim: 'C03', ok: true, verdict: { kind: 'measured', value: '7' }, checks: [] },
    ]);
    expect(parseStoredVariant({ id: 'any', definition: 'text', verdicts })).toBeNull();
    expect(
      parseStoredVariant({ id: 'any', definition: { profile: '9.x', transactionVersion: 2 }, verdicts }),
    ).toBeNull();
  });
});
