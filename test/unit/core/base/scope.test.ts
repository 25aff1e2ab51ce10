import { describe, expect, test } from 'vitest';
import { Scope } from '#core/base/scope.ts';

describe('Scope', () => {
  test('runs cleanups in reverse order, and immediately if added after close', () => {
    const undone: string[] = [];
    const scope = new Scope();
    scope.add(() => undone.push('first'));
    scope.add(() => undone.push('second'));
    scope.close();
    scope.add(() => undone.push('late'));
    expect(undone).toEqual(['second', 'first', 'late']);
  });

  test('runs the remaining cleanups when one throws, then rethrows', () => {
    const undone: string[] = [];
    const scope = new Scope();
    scope.add(() => undone.push('first'));
    scope.add(() => {
      throw new Error('in the middle');
    });
    scope.add(() => undone.push('last'));
    expect(() => scope.close()).toThrow('in the middle');
    expect(undone).toEqual(['last', 'first']);
  });
});
