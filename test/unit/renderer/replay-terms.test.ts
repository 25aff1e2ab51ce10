import { expect, it } from 'vitest';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { listTerms } from '../../../renderer/replay-page/step-contents.ts';

const LANES = { diagram: 'lanes', atMs: 0, panels: [], omits: ['logEnd'] } as const;

function listFor(scene: Scene, ...texts: readonly string[]) {
  const steps = texts.map((_, seq) => ({ seq, narration: null, scene }));
  return listTerms(steps, ({ seq }) => texts[seq] ?? '');
}

it('defines a term of an omitted layer only if the text uses it', () => {
  expect(listFor(LANES, '')).toEqual(['lso']);
  expect(listFor(LANES, 'The LEO is 3.')).toEqual(['lso', 'leo']);
});

it('lists the terms of all steps once, starting with those that the others rely on', () => {
  const epochs = { transactionalId: 'shop', producers: [], omittedProducers: 0, transaction: null };
  expect(listFor({ ...LANES, epochs }, 'A zombie', 'A marker and a zombie').join(' ')).toBe(
    'transactionalId coordinator epoch marker lso zombie pid fencing',
  );
});
