import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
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
  readonly isDeciding?: boolean;
  readonly depth?: number;
}

/** The fields parsed so far and, if parsing failed, where and why. */
export interface ByteAnnotations {
  readonly fields: readonly ByteField[];
  readonly stop: DecodeFailureView | null;
}

/** Thrown to stop annotating at the end of the displayed range. It does not indicate corruption. */
class EndOfRange extends Error {
  override readonly name = 'EndOfRange';
}

/** Wraps a `ByteReader` and records the byte range of each field for the hex view. */
export class ByteAnnotator {
  readonly reader: ByteReader;
  readonly fields: ByteField[] = [];
  readonly #shownMax: number;

  constructor(bytes: Buffer, shownMax: number) {
    this.reader = new ByteReader(bytes);
    this.#shownMax = shownMax;
  }

  /** Runs `read` and adds a field, described by `info`, for the bytes that it consumed. */
  readField<T>(read: (reader: ByteReader) => T, info: (value: T) => FieldInfo): T {
    const at = this.reader.offset;
    this.#assertInRange(at);
    const value = read(this.reader);
    this.addField(at, this.reader.offset - at, info(value));
    return value;
  }

  /** Adds a field at an explicit position without moving the reader. */
  addField(at: number, size: number, info: FieldInfo): void {
    this.#assertInRange(at);
    this.fields.push({
      at,
      size,
      depth: info.depth ?? 0,
      name: info.name,
      type: info.type,
      value: String(info.value),
      ...(info.isDeciding === true ? { isDeciding: true } : {}),
      description: { key: `bytes.${info.description}`, params: info.params ?? {} },
    });
  }

  #assertInRange(at: number): void {
    if (at >= this.#shownMax && at < this.reader.buffer.length) throw new EndOfRange();
  }
}

/**
 * Annotates `bytes` by running `walk`. A decode error is returned as `stop` instead of being thrown. Fields that start
 * at or after byte `shownMax` are omitted; a field that crosses it keeps its full size.
 */
export function annotate(
  bytes: Buffer,
  walk: (annotator: ByteAnnotator) => void,
  shownMax = Number.POSITIVE_INFINITY,
): ByteAnnotations {
  const annotator = new ByteAnnotator(bytes, shownMax);
  try {
    walk(annotator);
    return { fields: annotator.fields, stop: null };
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
  { shownMax, yieldIfDue }: { readonly shownMax: number; readonly yieldIfDue: YieldIfDue },
): Promise<ByteAnnotations> {
  const annotator = new ByteAnnotator(bytes, shownMax);
  try {
    for (const _ of walk(annotator)) await yieldIfDue();
    return { fields: annotator.fields, stop: null };
  } catch (error) {
    return toPartialResult(error, annotator);
  }
}

function toPartialResult(error: unknown, { fields, reader }: ByteAnnotator): ByteAnnotations {
  if (error instanceof EndOfRange) return { fields, stop: null };
  if (!(error instanceof DecodeError)) throw error;
  return { fields, stop: createParseStop(Math.min(error.at, reader.buffer.length), error) };
}

/** Creates a parse stop at byte `at` from a decode error. */
export function createParseStop(at: number, error: DecodeError): DecodeFailureView {
  return { at, reason: error.message, expected: null, found: error.description };
}
