/** Answers a question by measurement: it plays the steps without and with the changes, and compares the two results. */
import { describeError } from '#core/base/message.ts';
import type { TaskControl } from '#core/base/task.ts';
import { loadXxh3 } from '#core/base/xxh3.ts';
import type { Outcome } from '#core/lab-api/experiment/experiment.ts';
import type { ChangeList, PlayedStep } from '#core/lab-api/experiment/experiment-contract.ts';
import { findStep } from '#core/lab-api/experiment/experiment-parts.ts';
import { addOutcomes, isSameOutcome, NO_OUTCOME, toRecorded } from '#core/lab-api/experiment/outcome.ts';
import { digestFindings, listDifferences, listUnequalAutoSends } from '../../result/findings.ts';
import {
  type Answer,
  type Failure,
  type KillAnswer,
  type KillQuestion,
  type Question,
  type Replayed,
  toChanges,
} from '../../result/rerun.ts';
import { createSlide } from '../../result/result-slide.ts';
import type { ResultTextKey } from '../../result/result-text.ts';
import { changeExperiment, type Script } from '../../result/script.ts';
import { answerKills } from './answer-kills.ts';
import { simulateKill } from './kill-trial.ts';
import {
  IncompleteRunError,
  type RunOptions,
  type SimulatedResult,
  type SimulationHost,
  simulateRun,
} from './simulated-run.ts';

/** Implements `Simulator` in this process, which it keeps busy for seconds. */
export async function answerQuestion(
  host: SimulationHost,
  question: Question | KillQuestion,
  onProgress?: TaskControl['onProgress'],
): Promise<Answer | KillAnswer | Replayed | Failure> {
  // Compiling WebAssembly takes real time, which must not advance the simulated clock while a broker starts.
  await loadXxh3();
  try {
    if ('kill' in question)
      return question.choice
        ? (await simulateKill(host, question, question.choice)).recording
        : await answerKills(host, question, onProgress);
    const base = await correct(host, question);
    return await (question.changes ? compare(host, base, question.changes) : repeat(host, base));
  } catch (error) {
    if (error instanceof IncompleteRunError) return { failure: describeError(error) };
    throw error;
  }
}

/** Returns the script without its unticked steps. It is recorded again, because the stored outcomes of later steps can name their records. */
async function correct(host: SimulationHost, { experiment, lists, unticked }: Question): Promise<Replayed> {
  const ticked = experiment.steps.flatMap((step, index) =>
    unticked.includes(index + 1) ? [] : { step, number: index + 1 },
  );
  const script = { experiment: { ...experiment, steps: ticked.map(({ step }) => step) }, lists };
  if (ticked.length === experiment.steps.length)
    return { ...script, numbers: ticked.map(({ number }) => number) };
  const { recording } = await simulateRun(host, script, {});
  return { ...recording, numbers: recording.numbers.map((number) => ticked[number - 1]?.number ?? 1) };
}

/** Plays a script unchanged. If that ends otherwise, the steps may have followed each other faster than the simulated lab did. */
async function playControl(
  host: SimulationHost,
  script: Script,
  options: RunOptions,
): Promise<SimulatedResult> {
  const timed = await simulateRun(host, script, options);
  if (timed.isRepeated) return timed;
  const patient = await simulateRun(host, script, { ...options, awaitsOutcomes: true });
  return patient.isRepeated ? patient : timed;
}

async function repeat(host: SimulationHost, base: Replayed): Promise<Answer> {
  const { experiment } = base;
  const control = await playControl(host, base, { endsAsRecorded: true });
  const remarks = [control.isRepeated ? 'repeated' : 'notRepeated'] as const;
  const steps = control.steps.map((step) => ({ ...step, outcome: toRecorded(step.outcome, experiment) }));
  return {
    verdict: control.isRepeated ? 'same' : 'differs',
    slide: createSlide(control, { changes: undefined, omissions: experiment.omissions, remarks }),
    played: compareSteps(base, experiment.steps, steps, !control.isRepeated),
    base,
  };
}

async function compare(host: SimulationHost, base: Replayed, changes: ChangeList): Promise<Answer> {
  const { experiment } = base;
  const script = { ...base, experiment: changeExperiment(experiment, toChanges(changes)) };
  const control = await playControl(host, base, {});
  const { durationsMs } = control;
  const omitted = changes.omitted && findStep(experiment.steps, changes.omitted.ref);
  const omittedIndex = omitted && experiment.steps.indexOf(omitted);
  const playChanged = async (unchanged: SimulatedResult, seed: number) => {
    const changed = await simulateRun(host, script, { base: experiment, durationsMs, omittedIndex, seed });
    const looseTopics = listUnequalAutoSends(unchanged.result, changed.result);
    return {
      changed,
      looseTopics,
      differences: listDifferences(unchanged.findings, changed.findings, looseTopics),
    };
  };
  const { changed, looseTopics, differences } = await playChanged(control, 0);
  const [first] = differences;
  const again = first && (await playChanged(await simulateRun(host, base, { durationsMs, seed: 1 }), 1));
  const isStable =
    !again || again.differences.some(({ id, isGone }) => id === first.id && isGone === first.isGone);
  const remarks: ResultTextKey[] = [
    ...(isStable ? [] : (['dependsOnTiming'] as const)),
    ...(control.isRepeated ? [] : (['notRepeated', 'bothReplayed'] as const)),
    ...(looseTopics.length > 0 ? (['kindsOnly'] as const) : []),
  ];
  const played = compareSteps(base, control.steps, changed.steps, first !== undefined);
  const skipped = played.flatMap(({ step, reason }, index) =>
    reason && !control.steps[index]?.reason ? step : [],
  );
  const { omissions } = experiment;
  const slide = createSlide(changed, { changes, omissions, remarks }, { control, differences, skipped });
  // A setting's value can name a topic's client.
  const changedTopics = experiment.steps
    .filter(
      (step) => step === omitted || changes.settings.some(({ process }) => step.started.includes(process)),
    )
    .flatMap(({ topics }) => topics.map(({ name }) => name))
    .concat(changes.partitions?.topic ?? []);
  return {
    verdict: !isStable || !control.isRepeated ? 'timing' : first ? 'differs' : 'same',
    slide: { ...slide, quotedTopics: [...slide.quotedTopics, ...changedTopics] },
    played,
    base,
    changed: { recording: changed.recording, digest: digestFindings(changed.findings) },
  };
}

/** Compares two runs step by step. The step at which something happened is no difference, so a step differs only if the sums stay apart. */
function compareSteps(
  { experiment }: Script,
  before: readonly { readonly outcome: Outcome }[],
  after: SimulatedResult['steps'],
  isDifferent: boolean,
): readonly PlayedStep[] {
  let [was, is] = [NO_OUTCOME, NO_OUTCOME];
  const lastEqual = after
    .map(({ outcome }, index) => {
      [was, is] = [addOutcomes(was, before[index]?.outcome ?? {}), addOutcomes(is, outcome)];
      return isSameOutcome(was, is);
    })
    .lastIndexOf(true);
  return experiment.steps.map((step, index) => {
    const { outcome = NO_OUTCOME, reason, isOptional } = after[index] ?? {};
    const original = before[index]?.outcome ?? NO_OUTCOME;
    const played = { number: index + 1, step: { ...step, outcome: original }, outcome };
    if (isDifferent && index > lastEqual && !isSameOutcome(original, outcome))
      return { ...played, status: 'differs', reason };
    return isOptional
      ? { ...played, status: 'unneeded' }
      : { ...played, status: reason ? 'skipped' : 'same', reason };
  });
}
