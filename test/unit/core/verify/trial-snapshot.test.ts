import { expect, it, vi } from 'vitest';
import type { Trial } from '#core/verify/trial/trial.ts';
import { saveTrial } from '#core/verify/trial-snapshot.ts';
import { formatInputId } from '#core/verify/workload.ts';

it.each([
  [98, /faults$/],
  [101, /\(Other topics not drawn: 3\.\)$/],
])('counts the topics that a figure omits if an input passed through %i others', async (length, headline) => {
  const write = vi.fn();
  const records = Array.from({ length }, (_, i) => ({
    topic: `retry-${i}`,
    key: null,
    value: formatInputId(1),
  }));
  const workload = { inputs: [{ name: 'in' }], outputs: [{ name: 'out' }], deadLetters: [] };
  const trial = {
    lab: { snapshots: { export: write } },
    instances: [],
    context: { workload, commands: {} },
    topics: { records },
    endSeq: 1,
  };
  await saveTrial(trial as unknown as Trial, 'trial.fence', {
    schedule: [],
    explanation: undefined,
    language: 'en',
  });
  const step = write.mock.lastCall?.[1].story.steps[0];
  expect(step.figure.panels[0].topics).toHaveLength(100);
  expect(step.narration.en.headline).toMatch(headline);
});
