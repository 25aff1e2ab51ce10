import { expect, test } from 'vitest';
import { nameRun } from '#core/lab-api/run-name.ts';
import type { MomentName, MomentText } from '#core/lab-api/views/moment-views.ts';
import { createStory, type StoryStep } from '#core/lab-api/views/story-views.ts';

function toStep(name: MomentName, seq: number, values: MomentText['values'] = {}): StoryStep {
  const narration = { kind: 'moment', name, values, condition: null } as const;
  return { seq, narration, figure: { diagram: 'system', panels: [] } };
}

test('names a run after the program that ended during its commit, not after its writes', () => {
  const steps = (['stored', 'gaveUp', 'stored'] as const).map((name, seq) => toStep(name, seq));
  expect(nameRun(createStory('sandbox', steps, false)).moment?.name).toBe('gaveUp');
});

test.each(['outlived', 'connection', 'messageLost', 'fault', 'sendFailed', 'process'] as const)(
  'names a run after the fault %s, not after later writes, commits or aborts',
  (fault) => {
    const steps = (['stored', fault, 'aborted', 'stored', 'committed'] as const).map((name, seq) =>
      toStep(name, seq),
    );
    expect(nameRun(createStory('sandbox', steps, false)).moment?.name).toBe(fault);
  },
);

test('names a run after a compaction only if the user requested it', () => {
  const name = (values: MomentText['values']) =>
    nameRun(createStory('sandbox', [toStep('stored', 1), toStep('compacted', 2, values)], false)).moment
      ?.name;
  expect(name({ count: 3 })).toBe('stored');
  expect(name({ count: 3, isRequested: 'true' })).toBe('compacted');
});
