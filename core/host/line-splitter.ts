import type { Readable } from 'node:stream';
import { LINE_CHARACTERS_MAX } from '#core/lab/clients/producers/launcher.ts';

/** Calls `onLine` for each line of `stream`, including an unterminated last line. */
export function splitLines(stream: Readable | null, onLine: (line: string) => void): void {
  if (stream === null) return;
  let partialLine = '';
  stream.setEncoding('utf8');
  stream.on('data', (text: string) => {
    const lines = (partialLine + text).split('\n');
    partialLine = (lines.pop() ?? '').slice(0, LINE_CHARACTERS_MAX);
    for (const line of lines) onLine(line.slice(0, LINE_CHARACTERS_MAX));
  });
  stream.on('end', () => {
    if (partialLine !== '') onLine(partialLine);
  });
}
