import { expect, test } from 'vitest';
import { createUserTextDecoder, decodeJavaProperties, decodeUserText } from '#core/base/user-text.ts';

const TEXT = '# 주문 😀\r\nacks=all\r\n';
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const NOT_UTF8 = expect.objectContaining({ code: 'ENOTUTF8' });

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a BOM', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16 LE', utf16(`\ufeff${TEXT}`)],
  ['UTF-16 BE', utf16(`\ufeff${TEXT}`).swap16()],
])('decodes %s, also in chunks that split a character', (_, bytes) => {
  expect(decodeUserText(bytes, 'a')).toBe(TEXT);
  for (let cut = 2; cut < bytes.length; cut++) {
    const decode = createUserTextDecoder('a');
    expect(decode(bytes.subarray(0, cut), false) + decode(bytes.subarray(cut), true)).toBe(TEXT);
  }
});

test.each([
  ['CP949', Buffer.from('2320c1d6b9ae', 'hex')],
  ['UTF-16 without a BOM', utf16('acks=all')],
  ['UTF-16 that was appended to UTF-8', Buffer.concat([Buffer.from(TEXT), utf16('acks=all')])],
  ['a truncated character', Buffer.from('주').subarray(0, 2)],
])('rejects %s', (_, bytes) => {
  expect(() => decodeUserText(bytes, 'a')).toThrow(NOT_UTF8);
});

test('decodes properties as Java does, and rejects UTF-16', () => {
  expect(decodeJavaProperties(Buffer.from('\ufeffa'), 'a')).toBe('\u00ef\u00bb\u00bfa');
  expect(() => decodeJavaProperties(utf16(`\ufeff${TEXT}`), 'a')).toThrow('EUTF16');
});
