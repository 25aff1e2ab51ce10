/** The last step of a run that repeated an experiment. It holds both results as data, so later work does not change it. */
import type { Task } from '#core/base/task.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { describeRerun } from '#core/lab-api/experiment/describe-rerun.ts';
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import type { RunResult } from '#core/lab-api/experiment/run-result.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { STORY_LIMITS, type Story, type StoryStep } from '#core/lab-api/views/story-views.ts';
import { readRunResult } from '../../experiment/run-result.ts';
import { compareResults } from '../../experiment/run-result-comparison.ts';
import type { LabContext } from '../../runs/lab-context.ts';
import type { Source } from '../../sources/source.ts';

/** By rerun. The history and the logs from which a step is read can be trimmed later. */
const resultSteps = new WeakMap<object, StoryStep>();

/**
 * Returns the result step of a lab, or undefined unless it has played an experiment to its end.
 * @param getSource Returns the lab's source at a position.
 */
export async function readResultStep(
  { rerun, recorder, history }: LabContext,
  getSource: (at: Seq) => Source,
  task: Task,
): Promise<StoryStep | undefined> {
  const view = rerun?.describe();
  if (!rerun || !view?.end) return undefined;
  const known = resultSteps.get(rerun);
  if (known || view.end.seq < history.first) return known;
  const { seq, verdict } = view.end;
  const { original, experiment } = rerun.plan;
  const isDifferent = verdict !== 'same';
  const { runs, otherCount } = compareResults(
    original,
    await readRunResult(getSource(seq), recorder.read(), task, (label) => toOriginalLetter(view, label)),
    isDifferent,
  );
  const drawn = [...new Set(runs.flatMap((run) => run?.topic ?? []))];
  const quoted = [...new Set([...drawn, ...listQuotedTopics(view, experiment)])];
  const narrate = (language: 'en' | 'ko') => {
    const { headline, body } = describeRerun(view, language);
    return { headline: headline.slice(0, STORY_LIMITS.text), body: body.slice(0, STORY_LIMITS.text) };
  };
  // The user cannot untick a topic that only the original had, so no export may quote it.
  const isAbsent = (topic: string) =>
    listLifetimes(history, topic, seq).every(
      (each) => history.partitions.findCreation(topic, each.seq) === undefined,
    );
  const results = {
    runs,
    isDifferent,
    otherCount,
    quotedTopics: quoted.flatMap((topic) => listLifetimes(history, topic, seq)),
    quotesDeletedRecords: hasDeletedRecords(original, quoted) || quoted.some(isAbsent),
  };
  const step: StoryStep = {
    seq,
    narration: { kind: 'text', en: narrate('en'), ko: narrate('ko') },
    figure: {
      diagram: 'delivery',
      panels: drawn.map((topic) => ({ clientIds: [], topics: [topic] })),
      results,
    },
  };
  resultSteps.set(rerun, step);
  return step;
}

/**
 * Ends a story with a result step. It follows any later work too, and then takes the position of that work.
 * @param firstSeq The earliest position that the story's source can read.
 */
export function appendResultStep(story: Story, step: StoryStep | undefined, firstSeq: Seq): Story {
  if (step === undefined) return story;
  const steps = story.steps.slice(1 - STORY_LIMITS.steps);
  return {
    ...story,
    steps: [...steps, { ...step, seq: Math.max(step.seq, steps.at(-1)?.seq ?? 0, firstSeq) }],
    isPartial: story.isPartial || steps.length < story.steps.length,
  };
}

/** The step's text uses the original's letters. A client that the user added gets a prime if its label is one of those. */
function toOriginalLetter({ processIds }: RerunView, label: string): string {
  const [letter] = Object.entries(processIds).find(([, id]) => toProcessLabel(id) === label) ?? [];
  return letter ?? (Object.hasOwn(processIds, label) ? `${label}'` : label);
}

/** Returns the topics of the steps that did not go as before, and of the clients whose settings were changed. */
function listQuotedTopics(
  { played, changes, newTimeout }: RerunView,
  { steps }: Experiment,
): readonly string[] {
  const changed = changes.settings.map(({ process }) => process);
  const told = played.filter(({ status }) => status !== 'same' && status !== 'unneeded');
  const quoted = [
    ...told.map(({ step }) => step),
    ...steps.filter(({ started }) => started.some((letter) => changed.includes(letter))),
    ...(newTimeout ? [newTimeout.step] : []),
  ];
  return [
    ...quoted.flatMap(({ topics }) => topics.map(({ name }) => name)),
    ...[...quoted, ...told].flatMap(({ outcome }) => outcome.records.map(({ topic }) => topic)),
  ];
}

/** Returns a position for each topic that had a name until `at`. */
function listLifetimes(history: History, topic: string, at: Seq) {
  const deletions = history
    .listEntries(at)
    .filter((entry) => entry.kind === 'topicDeleted' && entry.topic === topic);
  return [...deletions.map(({ seq }) => seq - 1), at].map((seq) => ({ topic, seq }));
}

function hasDeletedRecords({ topics }: RunResult, names: readonly string[]): boolean {
  return topics.some(({ topic, hasDeletedRecords }) => hasDeletedRecords && names.includes(topic));
}
