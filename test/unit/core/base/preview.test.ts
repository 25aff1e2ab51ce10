import { describe, expect, test } from 'vitest';
import { preview } from '#core/base/preview.ts';

describe('preview of a large value', () => {
  test('shows the start of text without splitting a character', () => {
    for (const before of ['', 'a', 'ab', 'abc']) {
      const text = Buffer.from(before + '서울'.repeat(1_000_000));
      expect(preview(text)).toBe(`${[...(before + '서울'.repeat(32))].slice(0, 64).join('')}…`);
      expect(preview(Buffer.concat([Buffer.from('\n'), text]), { showsWhitespace: true })).toMatch(
        /^␊.{63}…$/u,
      );
    }
  });

  test('shows hexadecimal if the value starts with binary data', () => {
    expect(preview(Buffer.alloc(1_000_000, 0xff))).toBe(`0x${'ff'.repeat(32)}…`);
    expect(preview(Buffer.alloc(1_000_000, 0), { showsWhitespace: true })).toBe(`0x${'00'.repeat(32)}…`);
  });
});
