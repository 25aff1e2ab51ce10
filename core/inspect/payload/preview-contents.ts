/** Previews the keys or the values of records that are shown together. */
import { previewEnds } from '#core/base/preview.ts';
import { EXAMINED_MAX, previewAmong } from '#core/base/preview-among.ts';
import { decodeText } from '#core/base/utf8.ts';
import { decodePayload, type PayloadContext } from './decode-payload.ts';

/** The bytes that are examined at the end of a content that exceeds `EXAMINED_MAX`. */
const END_BYTES = 32;

/** The part of a key or a value that is examined. */
export interface Content {
  /** The start of its preview, such as the ID of its schema. */
  readonly prefix: string;
  readonly text: string;
  readonly form: 'text' | 'hex';
  readonly isWhole: boolean;
}

/** Returns the content of a key or a value, decoded if possible. It does not refer to the bytes. */
export function readContent(stored: Buffer, context: PayloadContext): Content {
  const decoded = decodePayload(stored, context);
  const prefix = decoded === undefined ? '' : `${decoded.label}: `;
  const bytes = decoded?.json == null ? stored : Buffer.from(decoded.json);
  const isWhole = bytes.length <= EXAMINED_MAX + END_BYTES;
  const parts: [Buffer, Buffer?] = isWhole
    ? [bytes]
    : [bytes.subarray(0, EXAMINED_MAX), bytes.subarray(-END_BYTES)];
  const text = decodeText(...parts);
  // Such a text is previewed in hexadecimal, and `formatContent` restores it only from its ends.
  if (text?.startsWith('0x'))
    return { prefix: prefix + previewEnds(bytes), text: '', form: 'text', isWhole: false };
  if (text !== undefined) return { prefix, text, form: 'text', isWhole };
  // The gap is as wide as a byte, so that the digits after it stay in pairs.
  const digits = parts.map((part) => part?.toString('hex')).join('……');
  return { prefix: `${prefix}0x`, text: digits, form: 'hex', isWhole };
}

/** Returns the preview of each content among the others. */
export function previewContents(contents: readonly Content[]): ReadonlyMap<Content, string> {
  const previews = new Map<Content, string>();
  for (const [form, group] of Map.groupBy(contents, (content) => content.form)) {
    const texts = previewAmong(
      group.map(({ text }) => text),
      form,
    );
    for (const [index, content] of group.entries()) previews.set(content, content.prefix + texts[index]);
  }
  return previews;
}

/** Returns the preview of a content without neighbours, which has both of its ends. */
export function previewAlone({ prefix, text, form }: Content): string {
  return prefix + previewAmong([text], form)[0];
}
