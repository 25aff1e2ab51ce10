import { Task } from '#core/base/task.ts';
import type { SnapshotCopyView } from '#core/lab-api/views/lab-views.ts';
import type { StoryText } from '#core/lab-api/views/story-views.ts';
import { listQuestions } from '../commands/list-questions.ts';
import { carryQuestions, planRerun, readExperiment, requireExperiment } from '../commands/plan-rerun.ts';
import { describeOrigin } from '../commands/run-origin.ts';
import type { Lab } from '../lab.ts';
import { readRunText } from '../notes/drafts.ts';
import { answerWhatIf } from '../result/ask.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { requireRestart } from './lab-calls.ts';
import { readArchiveText } from './snapshot-calls.ts';
import type { SourceQueries } from './source-queries.ts';

/** The query that returns a source's experiment. */
export const EXPERIMENT_QUERIES: SourceQueries<'experiments'> = {
  'experiments.read': async (_, { getSource, clock }, control) => {
    const found = await readExperiment(await getSource(), new Task({ ...control, clock }));
    return 'missing' in found ? found : { experiment: found.experiment };
  },
};

/** Returns the handlers of the calls that run an experiment again. */
export function createExperimentCalls(lab: Lab): NamespaceHandlers<'experiments'> {
  const toView = () => (lab.rerun?.isStopped === false ? lab.rerun.describe() : null);
  return {
    'experiments.listQuestions': async ({ source, ...options }, control) =>
      listQuestions(
        lab,
        await lab.getSource({ source }),
        options,
        new Task({ ...control, clock: lab.clock }),
      ),
    'experiments.answer': async ({ source, question }, control) => {
      const found = await requireExperiment(await lab.getSource({ source }), new Task({ clock: lab.clock }));
      return (await answerWhatIf(lab, found, question, control)).view;
    },
    'experiments.start': async ({ source: id, discardsRun, ...options }, control) => {
      const restart = requireRestart(lab);
      const task = new Task({ ...control, clock: lab.clock });
      const { notes, questions: kept = [], ...view } = await describeOriginal(lab, id, task);
      const source = await lab.getSource({ source: id });
      const plan = await planRerun(lab, source, { ...options, title: view.title, notes }, task);
      const { experiment } = await requireExperiment(source, task);
      const rerun = { ...plan, origin: describeOrigin(plan, experiment, options) };
      const questions = options.kill ? [] : carryQuestions(kept, experiment, options, plan);
      await restart(
        { ...lab.createClusterDirectory(), clients: [], notes: [], questions, view, rerun },
        discardsRun,
      );
    },
    'experiments.describe': toView,
    'experiments.next': async ({ number }) => {
      await lab.rerun?.next(number);
      return toView();
    },
    'experiments.stop': () => lab.rerun?.stop(),
  };
}

async function describeOriginal(
  lab: Lab,
  source: string | undefined,
  task: Task,
): Promise<SnapshotCopyView & StoryText> {
  const { title, description, notes, questions } =
    source === undefined ? readRunText(lab, 'sandbox', lab.demo) : await readArchiveText(lab, source, task);
  const { archive, filePath } = source === undefined ? {} : lab.opened.get(source);
  // The name of a saved run's file means nothing to the user.
  const name = archive && !lab.savedRuns?.has(filePath ?? '') ? archive.view.name : '';
  return { isRerun: true, name, title, description, notes, questions };
}
