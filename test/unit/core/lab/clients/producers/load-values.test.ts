import { describe, expect, test } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { LoadValues } from '#core/lab/clients/producers/load-values.ts';

const random = new SeededRandom(3);

describe('LoadValues', () => {
  test.each(['json', 'padded'] as const)('generates %s values of the requested size', (kind) => {
    for (const size of [1, 20, 100, 1_000]) {
      expect(new LoadValues(random, kind, size).next()).toHaveLength(size);
    }
  });

  test('starts a padded value with its size', () => {
    expect(new LoadValues(random, 'padded', 5_000).next().toString().trimEnd()).toBe('5,000 B');
  });

  test('generates distinct JSON orders', () => {
    const values = new LoadValues(random, 'json', 120);
    const [first, second] = [values.next().toString(), values.next().toString()];
    expect(first).toMatch(/"order":100000,"customer":\d+,"city":"/);
    expect(second).not.toBe(first);
  });
});
