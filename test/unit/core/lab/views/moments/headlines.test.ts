import { expect, it } from 'vitest';
import type { Weight } from '#core/lab/views/moments/change.ts';
import { Headlines } from '#core/lab/views/moments/headlines.ts';

/** Returns the live headline after moments at a fixed interval. Its `startSeq` is the moment's index. */
function lead(intervalMs: number, weights: readonly Weight[]) {
  const headlines = new Headlines();
  for (const [seq, weight] of weights.entries()) {
    const moment = { name: 'stored', values: {}, process: 'A', isRoutine: weight === 'traffic' } as const;
    headlines.add({ ...moment, weight, startSeq: seq }, { seq, atMs: seq * intervalMs });
  }
  return headlines.leading.latest;
}

it('keeps a fault while its program closes and opens clients, but not for ever', () => {
  expect(lead(1_000, ['fault', 'notice', 'arrival', 'traffic'])?.startSeq).toBe(0);
  expect(lead(60_000, ['fault', 'traffic'])?.startSeq).toBe(0);
  expect(lead(60_000, ['fault', 'arrival', 'traffic'])?.startSeq).toBe(2);
});

it('describes the writes of a slow program, and stands still for a fast one', () => {
  const writes = Array<Weight>(100).fill('traffic');
  expect(lead(2_000, writes)).toMatchObject({ name: 'stored', startSeq: 99 });
  expect(lead(300, writes)).toMatchObject({ name: 'busy', startSeq: 11 });
  expect(lead(300, [...writes, 'notice', ...writes])?.startSeq).toBe(100);
});
