import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { preview, previewEnds } from '#core/base/preview.ts';
import { formatContent, formatText } from '#core/format/record-content.ts';
import { COLUMNS, Labels } from '../../renderer/drawings/labels/labels.ts';

const write = (content: Buffer | string | null) =>
  formatContent(previewEnds(typeof content === 'string' ? Buffer.from(content) : content));
const fromHex = (hex: string) => Buffer.from(hex, 'hex');
/** Removes the differences that a browser does not draw. */
const render = (text: string) =>
  text
    .replace(/[\p{C}\p{DI}]/gu, '')
    .replace(/\s+/g, ' ')
    .trim()
    .normalize();

const PIECES = [
  ...[
    '',
    'null',
    '0x',
    'ff',
    'int32 ',
    '-1',
    '<TAB>',
    '<U+200B>',
    ...'" •\n¶\t\0…e\u0301é\u200b\u00a0\ufeff\ufffd',
  ].map((text) => Buffer.from(text)),
  ...['ff', 'ffffffff'].map(fromHex),
];
const shortContent = fc.oneof(
  fc.uint8Array({ maxLength: 32, size: 'max' }).map((bytes) => Buffer.from(bytes)),
  fc.string({ unit: 'binary', maxLength: 8 }).map((text) => Buffer.from(text)),
  fc.array(fc.constantFrom(...PIECES), { maxLength: 4 }).map((pieces) => Buffer.concat(pieces)),
);

test.each([
  ['주문 1', '주문 1'],
  ['{"a": "b\\n"}', '{"a": "b\\n"}'],
  ['"paid"', '"paid"'],
  ['❤️ 👩‍💻', '❤️ 👩‍💻'],
  ['👩\ufe0f\u200d', '👩<U+FE0F><U+200D>'],
  [null, 'null'],
  ['null', '"null"'],
  ['', '""'],
  ['0xff', '"0xff"'],
  [fromHex('ff'), '0xff'],
  [fromHex('ffffffff'), 'int32 -1'],
  [fromHex('000000000000002a'), 'int64 42'],
  [fromHex('7fffffffffffffff'), '0x7fffffffffffffff'],
  ['\ufeffa\tb\n ', '<U+FEFF>a<TAB>b¶•'],
  ['record1'.padEnd(3200), 'record1…'],
])('writes %j as %s', (content, expected) => {
  expect(write(content)).toBe(expected);
});

test('draws no two combinations of confusable pieces alike', () => {
  const contents = PIECES.flatMap((a) => PIECES.flatMap((b) => PIECES.map((c) => Buffer.concat([a, b, c]))));
  const drawn = new Set([null, ...contents].map((content) => render(write(content))));
  expect(drawn.size).toBe(new Set(contents.map((content) => content.toString('hex'))).size + 1);
});

test('writes no two different short contents alike, even if one is the notation of the other', async () => {
  await fc.assert(
    fc.property(shortContent, shortContent, (a, b) => {
      for (const other of [b, Buffer.from(write(a))]) expect(write(a) === write(other)).toBe(a.equals(other));
    }),
    { numRuns: 2000 },
  );
});

test('writes a short content alike from an event and from the log', async () => {
  await fc.assert(
    fc.property(shortContent, (bytes) => formatContent(preview(bytes)) === write(bytes)),
    { numRuns: 2000 },
  );
});

test('keeps the end of a long content, also in a narrow column', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('a', '한', '🙂', '\0', '0x', '{\n'),
      fc.integer({ min: 9, max: 300 }),
      (unit, count) => {
        const [first = '', second = ''] = ['1', '2'].map((end) => write(unit.repeat(count) + end));
        expect(first).toMatch(/^[^\ufffd]{1,130}$/u);
        expect(first.startsWith('0x')).toBe(unit === '\0');
        const labels = new Labels([first, second], 'content');
        expect(labels.fit(first, 8, COLUMNS)).not.toBe(labels.fit(second, 8, COLUMNS));
      },
    ),
    { numRuns: 500 },
  );
});

test('formats every character in a preview as in any other text', () => {
  const texts = Array.from({ length: 0x10000 }, (_, code) => `a${String.fromCharCode(code)}`);
  expect(texts.filter((text) => formatContent(text) !== formatText(text))).toEqual([]);
});
