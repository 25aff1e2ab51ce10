import type { Readable } from 'node:stream';
import { LINE_CHARACTERS_MAX } from '#core/lab/clients/producers/launcher.ts';

/**
 * Calls `onLine` for each line of `stream`, including an unterminated last line. A line is reported as truncated as soon as it exceeds
 * `charactersMax`, and its rest is discarded.
 */
export function splitLines(
  stream: Readable | null,
  onLine: (line: string, isTruncated: boolean) => void,
  charactersMax = LINE_CHARACTERS_MAX,
): void {
  if (stream === null) return;
  /** Null while the rest of a line is discarded. */
  let line: string | null = '';
  stream.setEncoding('utf8');
  stream.on('data', (text: string) => {
    for (const [index, part] of text.split('\n').entries()) {
      if (index > 0) {
        if (line !== null) onLine(line, false);
        line = '';
      }
      if (line === null) continue;
      line += part;
      if (line.length <= charactersMax) continue;
      onLine(line.slice(0, charactersMax), true);
      line = null;
    }
  });
  stream.on('end', () => {
    if (line) onLine(line, false);
  });
}
