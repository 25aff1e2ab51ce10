/**
 * Bounded previews of record keys, values and header values, as text or hexadecimal. Log snapshots and `--json` contain them, so
 * their form is stable. `formatContent` writes a preview for display.
 */
import { decodeText, isUtf8 } from './utf8.ts';

const CODE_POINTS_MAX = 64;
const HEX_BYTES_MAX = 32;
/** Number of leading bytes that are searched for tabs and line breaks. */
const WHITESPACE_BYTES_MAX = 512;
/** Bytes sampled to distinguish text from binary data, so that large values are not scanned in full. */
const SAMPLE_BYTES_MAX = 16 * 1024;
const CONTINUATION_MASK = 0xc0;
const CONTINUATION = 0x80;
/** C0 control characters and DEL. */
const CONTROL_CHARACTER = /[^ -~\u0080-\uffff]/;
const WHITESPACE = /[\t\n\r]/g;
/** Start of the Unicode Control Pictures block. */
const CONTROL_PICTURES_BASE = 0x2400;

interface PreviewOptions {
  /** The number of leading bytes that are examined. */
  readonly sampleBytes?: number;
  /** Shortens the result further, to this many code points and `…`. It must be even, to keep hexadecimal bytes whole. */
  readonly lengthMax?: number;
  /** Keeps text with tabs and line breaks as text, such as `a␊b`. */
  readonly showsWhitespace?: boolean;
}

/** Returns the prefix used to detect text, without splitting a UTF-8 character. */
function samplePrefix(bytes: Buffer, sampleBytes: number): Buffer {
  let end = sampleBytes;
  if (bytes.length <= end) return bytes;
  while (end > sampleBytes - 4 && ((bytes[end] as number) & CONTINUATION_MASK) === CONTINUATION) end--;
  return bytes.subarray(0, end);
}

/**
 * Returns the start of the bytes; null stays null. Valid UTF-8 that has no control characters and does not start with `0x`
 * becomes up to 64 code points of text. Anything else becomes `0x` and up to 32 bytes of lower-case hexadecimal. `…`
 * marks truncation.
 */
export function preview(content: Uint8Array | null, options: PreviewOptions = {}): string | null {
  if (content === null) return null;
  const bytes = Buffer.isBuffer(content)
    ? content
    : Buffer.from(content.buffer, content.byteOffset, content.length);
  const start =
    previewText(bytes, options) ??
    `0x${bytes.toString('hex', 0, HEX_BYTES_MAX)}${bytes.length > HEX_BYTES_MAX ? '…' : ''}`;
  return truncate(start, options.lengthMax ?? Infinity);
}

function previewText(
  bytes: Buffer,
  { sampleBytes = SAMPLE_BYTES_MAX, showsWhitespace }: PreviewOptions,
): string | undefined {
  const sample = samplePrefix(bytes, sampleBytes);
  let text = sample.toString('utf8');
  // Invalid bytes are decoded as the replacement character.
  if (text.includes('\ufffd') && !isUtf8(sample)) return undefined;
  if (showsWhitespace && sample.toString('latin1', 0, WHITESPACE_BYTES_MAX).match(WHITESPACE))
    text = truncate(text, CODE_POINTS_MAX).replace(WHITESPACE, (character) =>
      String.fromCharCode(CONTROL_PICTURES_BASE + character.charCodeAt(0)),
    );
  return CONTROL_CHARACTER.test(text) || text.startsWith('0x') ? undefined : truncate(text, CODE_POINTS_MAX);
}

function truncate(text: string, codePointsMax: number): string {
  if (text.length <= codePointsMax) return text;
  let end = 0;
  for (let count = 0; count < codePointsMax; count++) end += (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1;
  return end < text.length ? `${text.slice(0, end)}…` : text;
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
