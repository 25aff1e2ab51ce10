/** Decides which kept questions an export has, and answers them from nothing but its own steps and records. */
import type { Task } from '#core/base/task.ts';
import type { Experiment, ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { findNamedSteps } from '#core/lab-api/experiment/experiment-parts.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { ReplayStep } from '#core/lab-api/views/replay-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { ExportedList } from '#core/snapshot/archive/list-file.ts';
import type { SandboxSource } from '#core/snapshot/scope/select-sandbox.ts';
import { findUnsentTopics, hasUnsentPattern } from '#core/snapshot/scope/sent-records.ts';
import { type AskingLab, answerWhatIf, checkChanges, readPart } from '../result/ask.ts';

/** Returns the questions whose steps an export has. Another step could have the same name there, so they are compared by time. */
export function selectQuestions(
  questions: readonly WhatIf[],
  source: ExperimentView,
  exported: ExperimentView,
): readonly WhatIf[] {
  if ('missing' in source || 'missing' in exported) return [];
  // A file that has lost the base of a changed run would ask about that run instead.
  if (Boolean(source.experiment.base) !== Boolean(exported.experiment.base)) return [];
  const identify = (experiment: Experiment, question: WhatIf) =>
    findNamedSteps(experiment, question)
      ?.map(({ call, atMs }) => `${call} ${atMs}`)
      .join();
  return questions.filter((question) => {
    const own = identify(exported.experiment, question);
    return own !== undefined && own === identify(source.experiment, question);
  });
}

/**
 * Returns the questions whose changed run sends no pattern that the user never sent. An export lacks such a pattern, so its steps would
 * send another one instead, and give another answer.
 */
export async function omitUnsentQuestions(
  lab: AskingLab,
  questions: readonly WhatIf[],
  { experiment: view, readList = async () => [] }: SandboxSource,
  { signal }: Task,
): Promise<readonly WhatIf[]> {
  if ('missing' in view) return [];
  const needsUnsent = async (question: WhatIf) => {
    const script = await readPart({ ...view, readList }, question);
    if (question.kill || !hasUnsentPattern(script.experiment)) return false;
    const changes = await checkChanges(lab, script.experiment, question);
    const answer = await lab.simulate?.({ ...script, changes, unticked: [] }, { signal });
    const changed = answer && 'changed' in answer ? answer.changed?.recording : undefined;
    return changed !== undefined && findUnsentTopics(script, changed).length > 0;
  };
  const kept: WhatIf[] = [];
  for (const question of questions)
    if ((await needsUnsent(question).catch(ignoreLabError)) === false) kept.push(question);
  return kept;
}

/** Returns the slides of the questions that can be answered. One that needs a record which the export lacks cannot. */
export async function answerQuestions(
  lab: AskingLab,
  questions: readonly WhatIf[],
  { experiment, lists }: { readonly experiment: ExperimentView; readonly lists: AsyncIterable<ExportedList> },
  task: Task,
): Promise<ReadonlyMap<WhatIf, Omit<ReplayStep, 'seq'>>> {
  const slides = new Map<WhatIf, Omit<ReplayStep, 'seq'>>();
  if (questions.length === 0 || 'missing' in experiment) return slides;
  const all = await Array.fromAsync(lists);
  const readList = async ({ id }: { readonly id: string }) =>
    all.find((list) => list.id === id)?.records ?? [];
  task.beginPhase('compare', questions.length);
  for (const question of questions) {
    const { view } =
      (await answerWhatIf(lab, { ...experiment, readList }, question, { signal: task.signal }).catch(
        ignoreLabError,
      )) ?? {};
    if (view && 'scene' in view)
      slides.set(question, { narration: { kind: 'text', ...view.text, isAnswer: true }, scene: view.scene });
    await task.yieldIfDue(1);
  }
  return slides;
}

/** A question that does not apply is left out like one without an answer. */
function ignoreLabError(error: unknown): undefined {
  if (!(error instanceof LabError)) throw error;
}

/** Returns the check that reports the questions which an export leaves out, if there are any. */
export function checkQuestions(count: number): readonly SnapshotCheck[] {
  return count > 0 ? [{ check: 'questionsOmitted', outcome: 'note', params: { count } }] : [];
}
