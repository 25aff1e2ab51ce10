/** Bounded readers for the text entries of an untrusted snapshot archive. */
import type { YieldingTask } from '#core/base/task.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';

/** Deeper values could overflow the stack of the code that copies or serialises them. */
const JSON_DEPTH_MAX = 32;
/** A parsed value takes up to 30 times the memory of its text. */
const JSON_VALUES_MAX = 1_000_000;
const NEWLINE = 0x0a;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/** The limits of an entry that is read by lines. */
export interface LineLimits {
  /** The name of the entry, for errors. */
  readonly name: string;
  readonly linesMax: number;
  readonly lineBytesMax: number;
}

/**
 * Yields each line without its newline, or null in place of a line that is too long. The chunks may share one buffer.
 * @throws {InvalidSnapshotError} If there are too many lines.
 */
export async function* readLines(
  chunks: Iterable<Buffer> | AsyncIterable<Buffer>,
  { name, linesMax, lineBytesMax }: LineLimits,
  task: YieldingTask,
): AsyncGenerator<Buffer | null, void> {
  let pieces: Buffer[] = [];
  let lineBytes = 0;
  let count = 0;
  const takeLine = (): Buffer | null => {
    if (++count > linesMax)
      throw new InvalidSnapshotError(snapshotMessage('snapshot.tooManyLines', { name, max: linesMax }));
    const line = lineBytes > lineBytesMax ? null : Buffer.concat(pieces);
    pieces = [];
    lineBytes = 0;
    return line;
  };
  for await (const chunk of chunks) {
    for (let start = 0; start < chunk.length;) {
      const newline = chunk.indexOf(NEWLINE, start);
      const end = newline < 0 ? chunk.length : newline;
      lineBytes += end - start;
      if (lineBytes <= lineBytesMax) pieces.push(Buffer.from(chunk.subarray(start, end)));
      if (newline >= 0) yield takeLine();
      start = end + 1;
      await task.yieldIfDue();
    }
  }
  if (lineBytes > 0) yield takeLine();
}

/** Parses JSON. Returns undefined if it is malformed, nested too deeply or has too many values. */
export function tryParseJson(bytes: Buffer, values = countJsonValues(bytes)): unknown {
  if (values === Infinity) return undefined;
  try {
    return JSON.parse(bytes.toString('utf8'));
  } catch {
    return undefined;
  }
}

/** Counts the values of JSON text without parsing it, because `JSON.parse` has no limits. Returns Infinity if it is too complex to parse. */
export function countJsonValues(bytes: Buffer): number {
  let depth = 0;
  let values = 0;
  let isInString = false;
  for (let at = 0; at < bytes.length && depth <= JSON_DEPTH_MAX && values <= JSON_VALUES_MAX; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) isInString = !isInString;
    else if (isInString) at += byte === BACKSLASH ? 1 : 0;
    else if (byte === COMMA) values++;
    else if (byte === CLOSE_BRACKET || byte === CLOSE_BRACE) depth--;
    else if (byte === OPEN_BRACKET || byte === OPEN_BRACE) {
      depth++;
      values++;
    }
  }
  return depth > JSON_DEPTH_MAX || values > JSON_VALUES_MAX ? Infinity : values;
}
