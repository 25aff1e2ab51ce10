import { describe, expect, it } from 'vitest';
import { selectParticle } from '#core/base/particle.ts';

describe('a Korean particle', () => {
  it('follows the final consonant of a syllable', () => {
    expect(['코디네이터', '파티션'].map((word) => selectParticle(word, '이/가'))).toEqual(['가', '이']);
  });

  it('follows digits as they are read in Korean', () => {
    const digits = ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9'];
    expect(digits.map((digit) => selectParticle(digit, '을/를')).join('')).toBe('을을를을를를을을을를');
  });

  it('is 로 after a syllable or digit that ends in ㄹ', () => {
    expect(['1', '7', '8', '브로커', '울', '3'].map((word) => selectParticle(word, '으로/로'))).toEqual([
      '로',
      '로',
      '로',
      '로',
      '로',
      '으로',
    ]);
  });

  it('follows the Korean pronunciation of a final Latin letter', () => {
    expect(['A', 'B', 'L', 'N', 'EndTxn'].map((word) => selectParticle(word, '은/는'))).toEqual([
      '는',
      '는',
      '은',
      '은',
      '은',
    ]);
  });

  it('follows the pronunciation of common English names', () => {
    expect(['shop', 'app', 'billing', 'tcp', 'R'].map((word) => selectParticle(word, '을/를')).join('')).toBe(
      '을을을를을',
    );
  });

  it('ignores closing punctuation', () => {
    expect(selectParticle('파티션)', '이/가')).toBe('이');
  });
});
