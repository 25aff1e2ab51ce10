import { describe, expect, test } from 'vitest';
import { encodeJavaUtf8, replaceLoneSurrogates } from '#core/base/utf8.ts';

/** Strings and the result of `String.getBytes(UTF_8)` in Java 17. */
const JAVA_VECTORS: readonly (readonly [text: string, hex: string])[] = [
  ['\ud800', '3f'],
  ['a\udc00b', '613f62'],
  ['\ud83d\ude00\ud83d', 'f09f98803f'],
  ['\ud83d\ud83d\ude00', '3ff09f9880'],
  ['\ufffd', 'efbfbd'],
];

describe('Java-compatible UTF-8 encoding', () => {
  test.each(JAVA_VECTORS)('encodes %j as %s', (text, hex) => {
    expect(encodeJavaUtf8(text).toString('hex')).toBe(hex);
    expect(Buffer.from(replaceLoneSurrogates(text)).toString('hex')).toBe(hex);
  });
});
