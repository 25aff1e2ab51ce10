import { describe, expect, test } from 'vitest';
import { getDistinctNames } from '../../../../../renderer/features/sources/source-names.ts';

const listNames = (...paths: readonly string[]) => [...getDistinctNames(paths).values()];

describe('display names of opened paths', () => {
  test('uses the last path component if it is unique', () => {
    expect(listNames('/var/kafka/data', '/tmp/orders-0')).toEqual(['data', 'orders-0']);
  });

  test('adds parent directories until the names differ', () => {
    expect(listNames('/a/one/data', '/a/two/data')).toEqual(['one/data', 'two/data']);
    expect(listNames('/a/x/logs/data', '/b/x/logs/data', '/c/data')).toEqual([
      'a/x/logs/data',
      'b/x/logs/data',
      'c/data',
    ]);
  });

  test('uses the full path if it is a suffix of another path', () => {
    expect(listNames('/data', '/srv/data')).toEqual(['/data', 'srv/data']);
    expect(listNames('/')).toEqual(['/']);
  });

  test('does not treat a repeated path as a conflict', () => {
    expect(getDistinctNames(['/a/data', '/a/data']).get('/a/data')).toBe('data');
  });
});
