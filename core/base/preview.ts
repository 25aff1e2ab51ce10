/**
 * Bounded previews of record keys, values and header values, as text or hexadecimal. Log snapshots and `--json` contain them, so
 * their form is stable. `formatContent` writes a preview for display.
 */
import { decodeText, isUtf8 } from './utf8.ts';

const CODE_POINTS_MAX = 64;
const HEX_BYTES_MAX = 32;
/** Number of leading bytes that `reportPreview` scans for whitespace. This exceeds the number that it displays. */
const WHITESPACE_BYTES_MAX = 512;
/** Bytes sampled to distinguish text from binary data, so that large values are not scanned in full. */
const SAMPLE_BYTES_MAX = 16 * 1024;
const CONTINUATION_MASK = 0xc0;
const CONTINUATION = 0x80;

function hasControlCharacter(bytes: Buffer): boolean {
  for (const byte of bytes) if (byte < 0x20 || byte === 0x7f) return true;
  return false;
}

/** Returns the prefix used to detect text, without splitting a UTF-8 character. */
function samplePrefix(bytes: Buffer, sampleBytes = SAMPLE_BYTES_MAX): Buffer {
  let end = sampleBytes;
  if (bytes.length <= end) return bytes;
  while (end > sampleBytes - 4 && ((bytes[end] as number) & CONTINUATION_MASK) === CONTINUATION) end--;
  return bytes.subarray(0, end);
}

/**
 * Returns the start of the bytes; null stays null. Valid UTF-8 that has no control characters and does not start with `0x`
 * becomes up to 64 code points of text. Anything else becomes `0x` and up to 32 bytes of lower-case hexadecimal. `…`
 * marks truncation. Only the first `sampleBytes` are examined.
 */
export function preview(bytes: Buffer | null, sampleBytes = SAMPLE_BYTES_MAX): string | null {
  if (bytes === null) return null;
  const sample = samplePrefix(bytes, sampleBytes);
  if (isUtf8(sample) && !hasControlCharacter(sample)) {
    const text = sample.toString('utf8');
    if (!text.startsWith('0x')) {
      if (text.length <= CODE_POINTS_MAX) return text;
      // A code point takes at most two UTF-16 code units.
      const codePoints = [...text.slice(0, 2 * CODE_POINTS_MAX + 2)];
      return codePoints.length > CODE_POINTS_MAX ? `${codePoints.slice(0, CODE_POINTS_MAX).join('')}…` : text;
    }
  }
  const hex = bytes.toString('hex', 0, HEX_BYTES_MAX);
  return `0x${hex}${bytes.length > HEX_BYTES_MAX ? '…' : ''}`;
}

/** The numbers of bytes that `previewEnds` keeps. */
const TEXT_ENDS = { start: 80, end: 32 };
const HEX_ENDS = { start: HEX_BYTES_MAX, end: 8 };

/** Like `preview`, but omits the middle of a long content, because contents often differ only at the end. Text can have line breaks. */
export function previewEnds(bytes: Buffer | null): string | null {
  if (bytes === null) return null;
  const text = decodeText(...sliceEnds(bytes, TEXT_ENDS));
  if (text !== undefined && !text.startsWith('0x')) return text;
  const parts = sliceEnds(bytes, text === undefined ? HEX_ENDS : TEXT_ENDS);
  return `0x${parts.map((part) => part?.toString('hex')).join('…')}`;
}

function sliceEnds(bytes: Buffer, { start, end }: typeof TEXT_ENDS): [Buffer, Buffer?] {
  return bytes.length > start + end ? [bytes.subarray(0, start), bytes.subarray(-end)] : [bytes];
}

const WHITESPACE = /[\t\n\r]/g;
/** Start of the Unicode Control Pictures block. */
const CONTROL_PICTURES_BASE = 0x2400;

/** Like `preview`, but treats tabs and line breaks as text and shows them as Unicode control pictures. Only `inspect` prints it. */
export function reportPreview(bytes: Buffer | null): string | null {
  const start = bytes?.subarray(0, WHITESPACE_BYTES_MAX);
  if (
    bytes === null ||
    start === undefined ||
    !start.some((byte) => byte === 0x09 || byte === 0x0a || byte === 0x0d)
  )
    return preview(bytes);
  if (!isUtf8(samplePrefix(bytes))) return preview(bytes);
  const text = start
    .toString('utf8')
    .replaceAll(WHITESPACE, (character) =>
      String.fromCharCode(CONTROL_PICTURES_BASE + character.charCodeAt(0)),
    );
  const codePoints = [...text];
  const formatted = preview(Buffer.from(codePoints.slice(0, CODE_POINTS_MAX).join('')));
  const isTruncated = codePoints.length > CODE_POINTS_MAX || bytes.length > start.length;
  if (formatted === null || formatted.startsWith('0x')) return preview(bytes);
  return isTruncated && !formatted.endsWith('…') ? `${formatted}…` : formatted;
}
