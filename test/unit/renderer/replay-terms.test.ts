import { expect, it } from 'vitest';
import { listTerms } from '../../../renderer/replay-page/step-contents.ts';

it('defines a term of an omitted layer only if the text uses it', () => {
  const scene = { diagram: 'lanes', atMs: 0, panels: [], omits: ['logEnd'] } as const;
  expect(listTerms('', scene)).toEqual(['lso']);
  expect(listTerms('The LEO is 3.', scene)).toEqual(['leo', 'lso']);
});
