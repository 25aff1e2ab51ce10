import { describe, expect, it } from 'vitest';
import { ReadProgress } from '#core/cli/progress-line.ts';

const GIB = 1 << 30;

function createProgress(isTTY = true) {
  const written: string[] = [];
  let nowMs = 1000;
  const stream = { isTTY, columns: 80, write: (text: string) => written.push(text) };
  const progress = new ReadProgress('inspect', { stream, nowMs: () => nowMs });
  const setElapsed = (ms: number): void => {
    nowMs = 1000 + ms;
  };
  return { progress, written, at: setElapsed };
}

describe('ReadProgress', () => {
  it('shows bytes read and the total after an initial delay, then clears the line', () => {
    const { progress, written, at: setElapsed } = createProgress();
    progress.show({ doneBytes: GIB, totalBytes: 20 * GIB });
    expect(written).toEqual([]);
    setElapsed(600);
    progress.show({ doneBytes: 5 * GIB, totalBytes: 20 * GIB });
    progress.clear();
    expect(written).toEqual(['\r\u001b[Kinspect: 5.0 of 20.0 GiB (25 %)', '\r\u001b[K']);
  });

  it('omits an unknown total and caps the percentage at 100', () => {
    const { progress, written, at: setElapsed } = createProgress();
    setElapsed(600);
    progress.show({ doneBytes: 3 << 20, totalBytes: -1 });
    progress.show({ doneBytes: 3 * GIB, totalBytes: 2 * GIB });
    expect(written.map((text) => text.slice(4))).toEqual([
      'inspect: 3.0 MiB read',
      'inspect: 3.0 of 2.0 GiB (100 %)',
    ]);
  });

  it('writes nothing if the stream is not a terminal', () => {
    const { progress, written, at: setElapsed } = createProgress(false);
    setElapsed(600);
    progress.show({ doneBytes: 1, totalBytes: 2 });
    expect(written).toEqual([]);
  });
});
