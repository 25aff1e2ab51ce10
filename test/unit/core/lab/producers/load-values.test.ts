import { describe, expect, test } from 'vitest';
import { createLoadKey, LoadValues } from '#core/lab/producers/load-values.ts';
import { SeededRandom } from '../../../../support/fakes/seeded-random.ts';

const random = new SeededRandom(3);

describe('LoadValues', () => {
  test.each(['json', 'random', 'repeated'] as const)('generates %s values of the requested size', (kind) => {
    for (const size of [1, 20, 100, 1_000]) {
      expect(new LoadValues(random, kind, size).next()).toHaveLength(size);
    }
  });

  test('generates distinct JSON orders', () => {
    const values = new LoadValues(random, 'json', 120);
    const [first, second] = [values.next().toString(), values.next().toString()];
    expect(first).toMatch(/"order":100000,"customer":\d+,"city":"/);
    expect(second).not.toBe(first);
  });
});

describe('generated keys', () => {
  test('are null, sequential, or cycle through a fixed set', () => {
    expect(createLoadKey('none', 5)).toBeNull();
    expect(createLoadKey('sequential', 5)).toBe('order-5');
    expect([0, 1, 2, 3].map((number) => createLoadKey({ distinct: 3 }, number))).toEqual([
      'customer-0',
      'customer-1',
      'customer-2',
      'customer-0',
    ]);
  });
});
