import { preview } from '#core/base/preview.ts';
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { readVarint, readVarlong } from '#core/protocol/varint.ts';
import type { ByteMessageId } from '../views/byte-messages.ts';
import type { ByteField, DecodeFailureView } from '../views/byte-views.ts';

/** Placeholder values for a field's localised description. */
export type FieldMessageParams = { readonly [name: string]: string | number };

/** The name, decoded value and description of a field in the hex view. */
export interface FieldInfo {
  readonly name: string;
  readonly type: string;
  readonly value: string | number;
  /** Message key without its `bytes.` prefix. */
  readonly description: ByteMessageId;
  readonly params?: FieldMessageParams;
  readonly isHighlighted?: boolean;
  readonly depth?: number;
}

/** A field's description, optionally with other properties that override the defaults. */
export type FieldDetails = ByteMessageId | (Pick<FieldInfo, 'description'> & Partial<FieldInfo>);

type IntegerType = 'int8' | 'int16' | 'int32' | 'uint32' | 'int64' | 'varint' | 'varlong';

/** The fields parsed so far and, if parsing failed, where and why. */
export interface ByteAnnotations {
  readonly fields: readonly ByteField[];
  readonly error: DecodeFailureView | null;
}

/** Bytes after this many fields are shown without annotations. A field can be as small as one byte. */
const FIELDS_MAX = 30_000;

/** Thrown to stop annotating at the end of the displayed range. It does not indicate corruption. */
class EndOfRange extends Error {
  override readonly name = 'EndOfRange';
}

/** Wraps a `ByteReader` and records the byte range of each field for the hex view. */
export class ByteAnnotator {
  readonly reader: ByteReader;
  readonly fields: ByteField[];
  readonly #shownBytesMax: number;
  #prefix = '';
  #depth = 0;

  constructor(reader: ByteReader, shownBytesMax: number, fields: ByteField[] = []) {
    this.reader = reader;
    this.#shownBytesMax = shownBytesMax;
    this.fields = fields;
  }

  /** Returns an annotator for the same bytes whose fields are named `name.…` and nested `levels` deeper. */
  nest(name: string, levels = 1): ByteAnnotator {
    const nested = new ByteAnnotator(this.reader, this.#shownBytesMax, this.fields);
    nested.#prefix = `${this.#prefix}${name}.`;
    nested.#depth = this.#depth + levels;
    return nested;
  }

  /** Reads an integer, adds a field for it and returns it. */
  read(name: string, type: IntegerType, details: FieldDetails | ((value: number) => FieldDetails)): number {
    return this.readWith(name, type, details, (reader) => {
      if (type === 'varint') return readVarint(reader);
      return type === 'varlong' ? readVarlong(reader) : reader[type]();
    });
  }

  /** Reads `size` bytes and adds a field that shows a preview of them. */
  readBytes(name: string, size: number, details: FieldDetails): void {
    this.readWith(name, 'bytes', details, (reader) => preview(reader.view(size)) ?? '');
  }

  /** Runs `read` and adds a field for the bytes that it consumed. */
  readWith<T extends string | number>(
    name: string,
    type: string,
    details: FieldDetails | ((value: T) => FieldDetails),
    read: (reader: ByteReader) => T,
  ): T {
    const at = this.reader.offset;
    this.#assertInRange(at);
    const value = read(this.reader);
    const resolved = typeof details === 'function' ? details(value) : details;
    const info = typeof resolved === 'string' ? { description: resolved } : resolved;
    this.addField(at, this.reader.offset - at, { name, type, value, ...info });
    return value;
  }

  /** Adds a field at an explicit position without moving the reader. */
  addField(at: number, size: number, info: FieldInfo): void {
    this.#assertInRange(at);
    this.fields.push({
      at,
      size,
      depth: this.#depth + (info.depth ?? 0),
      name: this.#prefix + info.name,
      type: info.type,
      value: String(info.value),
      ...(info.isHighlighted === true ? { isHighlighted: true } : {}),
      description: { key: `bytes.${info.description}`, params: info.params ?? {} },
    });
  }

  #assertInRange(at: number): void {
    if (this.fields.length >= FIELDS_MAX) throw new EndOfRange();
    if (at >= this.#shownBytesMax && at < this.reader.buffer.length) throw new EndOfRange();
  }
}

/**
 * Annotates `bytes` by running `walk`. A decode error is returned as `error` instead of being thrown. Fields that start
 * at or after byte `shownBytesMax` are omitted; a field that crosses it keeps its full size.
 */
export function annotate(
  bytes: Buffer,
  walk: (annotator: ByteAnnotator) => void,
  shownBytesMax = Number.POSITIVE_INFINITY,
): ByteAnnotations {
  const annotator = new ByteAnnotator(new ByteReader(bytes), shownBytesMax);
  try {
    walk(annotator);
    return { fields: annotator.fields, error: null };
  } catch (error) {
    return toPartialResult(error, annotator);
  }
}

/** Yields to the event loop if the time slice has expired. The caller must await the promise, if one is returned. */
export type YieldIfDue = () => Promise<void> | undefined;

/** Like `annotate`, but may yield to the event loop after each step of `walk`. */
export async function annotateAsync(
  bytes: Buffer,
  walk: (annotator: ByteAnnotator) => Iterable<void>,
  { shownBytesMax, yieldIfDue }: { readonly shownBytesMax: number; readonly yieldIfDue: YieldIfDue },
): Promise<ByteAnnotations> {
  const annotator = new ByteAnnotator(new ByteReader(bytes), shownBytesMax);
  try {
    for (const _ of walk(annotator)) await yieldIfDue();
    return { fields: annotator.fields, error: null };
  } catch (error) {
    return toPartialResult(error, annotator);
  }
}

function toPartialResult(error: unknown, { fields, reader }: ByteAnnotator): ByteAnnotations {
  if (error instanceof EndOfRange) return { fields, error: null };
  if (!(error instanceof DecodeError)) throw error;
  return { fields, error: toDecodeFailure(Math.min(error.position, reader.buffer.length), error) };
}

/** Converts a decode error at byte `at` to its view. */
export function toDecodeFailure(at: number, error: DecodeError): DecodeFailureView {
  return { at, reason: error.message, expected: null, found: error.description };
}
