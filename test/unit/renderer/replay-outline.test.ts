import { expect, it } from 'vitest';
import { formatMessage } from '#core/base/format-message.ts';
import type { MomentName } from '#core/lab-api/views/moment-views.ts';
import {
  chooseTurningPoints,
  listHeadings,
  type OutlineStep,
} from '../../../renderer/features/story/replay/outline.ts';
import { en } from '../../../renderer/i18n/en.ts';
import type { Translate } from '../../../renderer/i18n/use-text.svelte.ts';

const t: Translate = (key, params) => formatMessage(en[key], params);

function createStep(name: MomentName, topic?: string): OutlineStep {
  return {
    headline: name,
    narration: { kind: 'moment', name, values: { client: 'A' }, condition: null },
    recipe: topic ? { id: 'zombie', topics: [topic], sinceSeq: 0, startedAtMs: 0 } : undefined,
  };
}

it('labels the result rather than its cause where only one label fits', () => {
  const steps = (['stored', 'stored', 'stored', 'ackLost', 'duplicated'] as const).map((name) =>
    createStep(name),
  );
  const listLabels = (width: number) => chooseTurningPoints(steps, width, t).map(({ label }) => label);
  expect(listLabels(900)).toEqual(['Duplicate', 'ACK lost', 'A writes']);
  expect(listLabels(250)).toEqual(['Duplicate', 'A writes']);
});

it('labels other kinds too in a run of many recipes', () => {
  const steps = [...'abcdefgh'].flatMap((topic) => [
    createStep('stored', topic),
    createStep('fenced', topic),
  ]);
  expect(chooseTurningPoints(steps, 2000, t).map(({ label }) => label)).toEqual([
    'Rejected',
    'Rejected',
    'A writes',
    'A writes',
  ]);
});

it('has a heading for each run of a recipe, unless that is the whole story', () => {
  const steps = ['a', 'a', 'b', undefined].map((topic) => createStep('stored', topic));
  expect(listHeadings(steps, t)).toEqual(['Fence a zombie', undefined, 'Fence a zombie', 'Other steps']);
  expect(listHeadings(steps.slice(0, 2), t)).toEqual([]);
});
