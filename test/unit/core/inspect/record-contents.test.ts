import { describe, expect, test } from 'vitest';
import { preview } from '#core/base/preview.ts';
import { findRecord } from '#core/inspect/pages/find-record.ts';
import { toRecordContentsView } from '#core/inspect/record-contents.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { layoutContent } from '../../../../renderer/features/logs/inspector/layout-content.ts';

const KEY = Buffer.from([0, 1, 0xff]);
const MIXED_TEXT = Buffer.from('a\u0007b\n한국어 🙂');
const LARGE = Buffer.alloc(999_999, '가');
const BATCH = buildBatch({
  records: [
    {
      timestamp: 1,
      key: KEY,
      value: MIXED_TEXT,
      headers: [
        { key: 'trace', value: null },
        { key: '', value: Buffer.alloc(0) },
      ],
    },
    { timestamp: 2, key: null, value: LARGE, headers: [] },
  ],
});

async function readContents(offset: number, bytesMax: number) {
  const record = await findRecord(new RecordBatch(BATCH), offset, () => undefined);
  return record === null
    ? null
    : toRecordContentsView(record, { topic: 'plain', bytesMax, isControl: false });
}

describe('record contents', () => {
  test('returns binary data as hex and text verbatim, and distinguishes null from empty', async () => {
    expect(await readContents(0, 100)).toEqual({
      offset: 0,
      key: { form: 'hex', text: '0001ff', sizeBytes: 3, shownBytes: 3 },
      value: {
        form: 'text',
        text: 'a\u0007b\n한국어 🙂',
        sizeBytes: MIXED_TEXT.length,
        shownBytes: MIXED_TEXT.length,
      },
      headers: [
        { key: 'trace', value: null },
        { key: '', value: { form: 'text', text: '', sizeBytes: 0, shownBytes: 0 } },
      ],
    });
    expect(await readContents(7, 100)).toBeNull();
  });

  test('truncates a large value at a character boundary', async () => {
    const value = (await readContents(1, 2048))?.value;
    expect(value).toMatchObject({ form: 'text', sizeBytes: 999_999, shownBytes: 2046 });
    expect(value?.text).toBe('가'.repeat(682));
  });

  test('renders control characters as symbols and wraps hex at 16 bytes', () => {
    expect(layoutContent({ form: 'text', text: 'a\u0007b\nc\u007f\u0085' })).toBe(
      'a<U+0007>b¶\nc<U+007F><U+0085>',
    );
    expect(layoutContent({ form: 'hex', text: '00'.repeat(9) })).toBe(`${'00 '.repeat(8).trimEnd()}\n00`);
  });
});

describe('record previews in a report', () => {
  const previewLines = (bytes: Buffer | null) => preview(bytes, { showsWhitespace: true });

  test('shows tabs and newlines as symbols, and uses hex for other control characters', () => {
    expect(previewLines(Buffer.from('{\n\t"eur": 12\n}'))).toBe('{␊␉"eur": 12␊}');
    expect(previewLines(Buffer.from('a\u0007\n'))).toBe('0x61070a');
    expect(previewLines(Buffer.from([0xff, 0x0a]))).toBe('0xff0a');
    expect(previewLines(Buffer.from('plain'))).toBe('plain');
    expect(previewLines(null)).toBeNull();
  });

  test('truncates a large value to 64 code points', () => {
    const truncated = previewLines(Buffer.from('한🙂\n'.repeat(300_000)));
    expect([...(truncated ?? '')]).toHaveLength(65);
    expect(truncated?.endsWith('…')).toBe(true);
  });
});

test('indents JSON without changing its numbers or strings', () => {
  expect(layoutContent({ form: 'text', text: '{"a, {": [9007199254740993,{}]}' })).toBe(
    '{\n  "a, {": [\n    9007199254740993,\n    {}\n  ]\n}',
  );
});
