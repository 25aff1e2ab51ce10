/** Asks a lab on simulated time the questions of What if, through the calls that the window makes. */
import { expect } from 'vitest';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import type { StepLab } from './step-lab.ts';

type Asked = Pick<StepLab, 'sim' | 'calls'>;

/** Returns the questions about the last part of the lab's experiment, or about the part with a topic. */
export async function listQuestions({ sim, calls }: Asked, input: { topic?: string; source?: string } = {}) {
  const view = await sim.settle(Promise.resolve(calls['experiments.listQuestions']({ ...input, asked: [] })));
  return 'questions' in view ? view : expect.unreachable(view.missing);
}

/** Returns the slide of a question, which must have an answer. */
export async function answer({ sim, calls }: Asked, question: WhatIf, source?: string) {
  const view = await sim.settle(Promise.resolve(calls['experiments.answer']({ source, question })));
  return 'scene' in view ? view : expect.unreachable(`${JSON.stringify(question)}: ${view.failure.text}`);
}

/** Returns the rows of a kill table, each also as a line of text. */
export async function readKills(lab: Asked, question: WhatIf) {
  const { scene, text } = await answer(lab, question);
  if (scene.diagram !== 'kills') return expect.unreachable(scene.diagram);
  const { rows } = scene.table;
  const lines = rows.map(({ title, detail, outcomes }) =>
    [title.en, detail.en.split(/[:,]/)[0], ...outcomes.map((outcome) => outcome.text.en)].join(' | '),
  );
  return { ...text.en, footnote: scene.footnote?.en, rows, lines };
}
