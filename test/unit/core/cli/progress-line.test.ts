import { describe, expect, it } from 'vitest';
import { ProgressLine } from '#core/cli/progress-line.ts';

function createStream(isTTY: boolean, columns?: number) {
  const written: string[] = [];
  return { isTTY, columns, written, write: (text: string) => written.push(text) };
}

describe('ProgressLine', () => {
  it('overwrites the line on a terminal and clears it only once', () => {
    const stream = createStream(true);
    const progress = new ProgressLine(stream);
    progress.show('1/2 first');
    progress.show('2/2 second');
    progress.clear();
    progress.clear();
    expect(stream.written).toEqual(['\r\u001b[K1/2 first', '\r\u001b[K2/2 second', '\r\u001b[K']);
  });

  it('does not truncate if the terminal reports a width of 0', () => {
    const stream = createStream(true, 0);
    new ProgressLine(stream).show('1/2 first');
    expect(stream.written).toEqual(['\r\u001b[K1/2 first']);
  });

  it('truncates the line to the terminal width', () => {
    const stream = createStream(true, 10);
    new ProgressLine(stream).show('a line that does not fit');
    expect(stream.written).toEqual(['\r\u001b[Ka line th']);
  });

  it('writes nothing if the stream is not a terminal', () => {
    const stream = createStream(false);
    const progress = new ProgressLine(stream);
    progress.show('1/2 first');
    progress.clear();
    expect(stream.written).toEqual([]);
  });
});
