import { describe, expect, it } from 'vitest';
import { formatId, formatMessage, messageOptions } from '#core/base/format-message.ts';

describe('formatMessage', () => {
  it('substitutes named parameters', () => {
    expect(formatMessage('{partition} @{offset}', { partition: 'orders-0', offset: 17 })).toBe(
      'orders-0 @17',
    );
  });

  it('adds thousands separators to counts but not to offsets', () => {
    expect(formatMessage('{count, number} from {offset}', { count: 12_345, offset: 12_345 })).toBe(
      '12,345 from 12345',
    );
  });

  it('marks numbers beyond 2^53 as approximate', () => {
    expect(formatMessage('pid {pid}', { pid: 2 ** 63 })).toBe('pid ≈9223372036854775808');
    expect([formatId(2 ** 53 - 1), formatId(-1), formatId(-(2 ** 60))]).toEqual([
      '9007199254740991',
      '-1',
      '≈-1152921504606846976',
    ]);
  });

  it('selects the plural form, preferring exact matches', () => {
    const message = '{count, plural, =0 {none} one {# record} other {# records}}';
    expect([0, 1, 2000].map((count) => formatMessage(message, { count }))).toEqual([
      'none',
      '1 record',
      '2,000 records',
    ]);
  });

  it('selects a branch by value and substitutes its parameters', () => {
    const message = '{held, select, none {} other {; LSO holds back {held}}}';
    expect(formatMessage(message, { held: 'none' })).toBe('');
    expect(formatMessage(message, { held: '17..22' })).toBe('; LSO holds back 17..22');
  });

  it('keeps apostrophes and angle brackets', () => {
    expect(formatMessage("'{name}' isn't <b> or < 1", { name: '{a}' })).toBe("'{a}' isn't <b> or < 1");
  });

  it('formats counts beyond 2^53', () => {
    expect(formatMessage('{n, number} {n, plural, other {#}}', { n: 1e16 })).toBe(
      '10,000,000,000,000,000 10,000,000,000,000,000',
    );
  });

  it('keeps the placeholder of a missing parameter, except in tests', () => {
    expect(() => formatMessage('{a, select, other {}}')).toThrow('a is missing');
    messageOptions.isStrict = false;
    expect(formatMessage('epoch {epoch}')).toBe('epoch {epoch}');
  });

  it('appends the Korean particle that matches the final sound', () => {
    expect(formatMessage('에포크를 {epoch:으로/로} 올립니다', { epoch: 3 })).toBe('에포크를 3으로 올립니다');
    expect(formatMessage('에포크를 {epoch:으로/로} 올립니다', { epoch: 4 })).toBe('에포크를 4로 올립니다');
  });
});
