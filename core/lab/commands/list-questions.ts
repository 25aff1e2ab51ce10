import type { Task } from '#core/base/task.ts';
import {
  findNamedSteps,
  findPart,
  listTopics,
  splitExperiment,
} from '#core/lab-api/experiment/experiment-parts.ts';
import { listFacts, NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import {
  type QuestionsView,
  type TitledQuestion,
  toQuestionKey,
  type WhatIf,
} from '#core/lab-api/experiment/what-if.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { Lab } from '../lab.ts';
import { checkChanges } from '../result/ask.ts';
import { listOffered, titleQuestion } from '../result/offered-questions.ts';
import type { Source } from '../sources/source.ts';
import { readExperiment } from './plan-rerun.ts';

/** Implements `experiments.listQuestions`. */
export async function listQuestions(
  lab: Lab,
  source: Source,
  { topic: wanted, asked }: { readonly topic?: string | undefined; readonly asked: readonly WhatIf[] },
  task: Task,
): Promise<QuestionsView> {
  const found = await readExperiment(source, task);
  if ('missing' in found) return found;
  const whole = found.experiment;
  const topics = splitExperiment(whole.base?.experiment ?? whole).flatMap(({ steps }) => {
    const [written] = steps.flatMap(({ outcome }) => outcome.records);
    const names = listTopics(steps);
    return names.find((name) => name === written?.topic) ?? names[0] ?? [];
  });
  const experiment = findPart(whole, wanted ?? '') ?? findPart(whole, topics.at(-1) ?? '');
  const topic = topics.find((name) => listTopics(experiment?.steps ?? []).includes(name));
  if (!experiment || topic === undefined) return { missing: 'empty' };
  const candidates: readonly (Pick<TitledQuestion, 'question'> & Partial<TitledQuestion>)[] = [
    ...listOffered(experiment, topic),
    // A changed run is itself the answer to a question.
    ...[...(whole.base ? [{ ...whole.base.changes, topic }] : []), ...asked].map((question) => ({
      question,
    })),
  ];
  const questions = new Map<string, TitledQuestion>();
  for (const { question, title } of candidates) {
    const key = toQuestionKey(question);
    if (questions.has(key) || !findNamedSteps(experiment, question)) continue;
    try {
      const changes = await checkChanges(lab, experiment, question);
      questions.set(key, title ? { question, title } : titleQuestion(experiment, question, changes));
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
    }
    await task.yieldIfDue();
  }
  const { steps } = whole.base?.experiment ?? whole;
  // An unused edit always has the time of the latest event.
  const last = steps.findLast(({ call }) => call !== 'producers.setRecords');
  const version = JSON.stringify([
    steps.length,
    steps.at(-1)?.input,
    last?.atMs,
    listFacts(last?.outcome ?? NO_OUTCOME),
  ]);
  return { version, topics, topic, experiment, questions: [...questions.values()] };
}
