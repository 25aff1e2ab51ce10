import { expect, it } from 'vitest';
import type { Weight } from '#core/lab/views/moments/change.ts';
import { Headlines } from '#core/lab/views/moments/headlines.ts';

/** Returns the live headline after moments at a fixed interval. Its `startSeq` is the moment's index. */
function lead(
  intervalMs: number,
  weights: readonly Weight[],
  details: (index: number) => object = () => ({}),
) {
  const headlines = new Headlines();
  for (const [seq, weight] of weights.entries()) {
    const moment = { name: 'stored', values: {}, process: 'A', isRoutine: weight === 'traffic' } as const;
    headlines.add({ ...moment, ...details(seq), weight, startSeq: seq }, { seq, atMs: seq * intervalMs });
  }
  return headlines.leading.latest;
}

it('keeps a fault while its program closes and opens clients, but not for ever', () => {
  expect(lead(1_000, ['fault', 'notice', 'arrival', 'traffic'])?.startSeq).toBe(0);
  expect(lead(60_000, ['fault', 'traffic'])?.startSeq).toBe(0);
  expect(lead(60_000, ['fault', 'arrival', 'traffic'])?.startSeq).toBe(2);
});

it('turns to a program that arrived soon after a fault, once the fault has been read', () => {
  const weights = ['fault', 'arrival', 'traffic'] as const;
  expect(lead(20_000, weights)?.startSeq).toBe(2);
  expect(lead(20_000, weights, (index) => ({ process: `P${index}` }))?.startSeq).toBe(0);
});

it('describes the writes of a slow program, and stands still for a fast one', () => {
  const writes = Array<Weight>(100).fill('traffic');
  expect(lead(2_000, writes)).toMatchObject({ name: 'stored', startSeq: 99 });
  expect(lead(300, writes)).toMatchObject({ name: 'busy', startSeq: 11 });
  expect(lead(30, [...writes, 'notice', ...writes])?.startSeq).toBe(100);
  expect(lead(300, [...writes, 'notice', ...writes])).toMatchObject({ name: 'busy', startSeq: 134 });
});

it.each(['traffic', 'notice'] as const)('follows the %s of many clients that each act once', (weight) => {
  const headline = lead(10, Array<Weight>(100).fill(weight), (index) => ({ process: `P${index}` }));
  expect(headline).toMatchObject({ name: 'stored', process: 'P99' });
});

it.each([
  ['till', 'replaced'],
  ['other', 'fenced'],
])('shows the next run of %s at once only if the fault was its own', (transactionalId, expected) => {
  const headline = lead(1_000, ['fault', 'arrival'], (index) =>
    index === 0
      ? { name: 'fenced', values: { transactionalId: 'till' } }
      : { name: 'replaced', values: { transactionalId } },
  );
  expect(headline?.name).toBe(expected);
});
