/** Prepares running an experiment again, while the lab and the source that has it still exist. */
import { requireNonNull } from '#core/base/assert.ts';
import type { Task } from '#core/base/task.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import { isWithinLimits } from '#core/lab-api/experiment/check-limits.ts';
import type { Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import {
  findNamedSteps,
  findPart,
  findStep,
  removeSteps,
} from '#core/lab-api/experiment/experiment-parts.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { Note, StoryText } from '#core/lab-api/views/story-views.ts';
import { findUnsentTopics } from '#core/snapshot/scope/sent-records.ts';
import type { LabClientOptions } from '../clients/lab-clients.ts';
import type { Lab } from '../lab.ts';
import { checkChanges, readPart } from '../result/ask.ts';
import type { Question, RerunPlan, StepNote } from '../result/rerun.ts';
import { readScript, type Script, type ScriptSource } from '../result/script.ts';
import type { Source, SourceExperiment } from '../sources/source.ts';
import { listMoments } from '../views/moments/list-moments.ts';
import { findNotedMoment } from '../views/story/noted-moment.ts';
import { listMomentTopics } from '../views/story/project-story.ts';

/** Returns a source's experiment, unless it exceeds the limits. */
export async function readExperiment(source: Source, task: Task): Promise<SourceExperiment> {
  const found = (await source.readExperiment?.(task)) ?? { missing: 'empty' };
  return 'missing' in found || isWithinLimits(found.experiment) ? found : { missing: 'tooLarge' };
}

/** Like `readExperiment`. @throws {LabError} CANNOT_CONTINUE without an experiment. */
export async function requireExperiment(source: Source, task: Task): Promise<ScriptSource> {
  const found = await readExperiment(source, task);
  if ('missing' in found) throw labError('CANNOT_CONTINUE', labMessage('lab.rerun.noExperiment'));
  return found;
}

/**
 * Returns a question about a source's experiment or, if that has one, about its base.
 * @throws {LabError} CANNOT_CONTINUE without an experiment, or BAD_INPUT for a setting that its client rejects.
 */
export async function readQuestion(
  lab: LabClientOptions,
  source: Source,
  { unticked, topic, ...changes }: Omit<RerunOptions, 'firstStop'>,
  task: Task,
): Promise<Question> {
  const found = await requireExperiment(source, task);
  const script = await (topic === undefined
    ? readScript(found.experiment.base?.experiment ?? found.experiment, found.readList)
    : readPart(found, { ...changes, topic }));
  const { experiment } = script;
  // The name of a step does not hold in a corrected run, which therefore also leaves out the one that its base omitted.
  const omitted = unticked.length > 0 && changes.omitted && findStep(experiment.steps, changes.omitted);
  const numbers = omitted ? [...unticked, experiment.steps.indexOf(omitted) + 1] : unticked;
  const steps = experiment.steps.filter((step, index) => step.started[0] || !numbers.includes(index + 1));
  const checked = { ...changes, ...(omitted && { omitted: undefined }) };
  return {
    ...script,
    unticked: numbers,
    changes: await checkChanges(lab, { ...experiment, steps }, checked),
  };
}

/**
 * Returns the recording to play: the source's own, or that of a simulated run with the user's corrections and changes.
 * @throws {LabError} As `readQuestion` does, and CANNOT_CONTINUE if the simulated run cannot be completed.
 */
export async function planRerun(
  lab: Lab,
  source: Source,
  { title, notes, firstStop, ...options }: RerunOptions & Pick<StoryText, 'title' | 'notes'>,
  task: Task,
): Promise<RerunPlan> {
  const question = await readQuestion(lab, source, options, task);
  const { experiment, lists, changes, unticked } = question;
  const simulate = requireNonNull(lab.simulate, 'a simulator');
  const mark = (played: Script, base: Script = question): Experiment => ({
    ...played.experiment,
    unsentTopics: [
      ...new Set([...(base.experiment.unsentTopics ?? []), ...findUnsentTopics(question, played)]),
    ],
  });
  const { kill, choice } = options;
  if (kill && choice) {
    const killed = await simulate({ experiment, lists, kill, choice }, { signal: task.signal });
    if ('failure' in killed) throw labError('CANNOT_CONTINUE', killed.failure);
    const index = killed.experiment.steps.findLastIndex(({ call }) => call === 'producers.kill');
    return { ...killed, experiment: mark(killed), title, firstStop: index + 1, notes: [], isOriginal: false };
  }
  const { steps } = (await requireExperiment(source, task)).experiment;
  // The notes on the other parts stay with the original.
  const part = options.topic ? experiment.steps : [];
  const [fromSeq, lastSeq] = [part[0]?.seq ?? 0, part.at(-1)?.seq ?? Infinity];
  const next = steps.find(({ call, seq }) => call === 'sandbox.load' && seq > lastSeq);
  const stepNotes = notes.flatMap(
    (note) => toStepNote(note, experiment.steps, source, [fromSeq, next?.seq ?? Infinity]) ?? [],
  );
  if (!changes && unticked.length === 0)
    return { title, experiment, lists, firstStop, notes: stepNotes, isOriginal: true };
  const answer = await simulate(question, { signal: task.signal });
  if ('failure' in answer) throw labError('CANNOT_CONTINUE', answer.failure);
  const { changed, slide } = answer;
  // A changed run has its base, which can itself send other records once steps are unticked.
  const base = { ...answer.base, experiment: mark(answer.base) };
  const recording = changed?.recording ?? base;
  const originalNumbers =
    changed?.recording.numbers.map((number) => base.numbers[number - 1] ?? 1) ?? base.numbers;
  const findNumber = (original: number) => originalNumbers.findLastIndex((each) => each <= original) + 1;
  // A timeout can fire a little early, during the step before its own.
  const isKept = (number: number) =>
    base.numbers.includes(number) ||
    (experiment.steps[number - 1]?.origin === 'timer' && !unticked.includes(number));
  const plan = {
    title,
    experiment: mark(recording, base),
    lists: recording.lists,
    firstStop: findNumber(firstStop - 1) + 1,
    notes: stepNotes.flatMap((note) =>
      isKept(note.number) ? { ...note, number: Math.max(1, findNumber(note.number)) } : [],
    ),
    isOriginal: false,
  };
  if (!changed || !changes) return plan;
  // An export has the lists of both runs, and one list can be cut differently in each.
  const createId = () => lab.platform.random.nextBytes(8).toString('hex');
  const own = await readScript(base.experiment, async ({ id }) => base.lists.get(id) ?? [], createId);
  const { numbers } = changed.recording;
  return { ...plan, comparison: { base: own, changes, numbers, slide, digest: changed.digest } };
}

/** Returns the kept questions that still apply to a plan, with the names that their steps have in it. */
export function carryQuestions(
  questions: readonly WhatIf[],
  original: Experiment,
  { topic, unticked }: Pick<RerunOptions, 'topic' | 'unticked'>,
  plan: RerunPlan,
): readonly WhatIf[] {
  const { steps = [] } = (topic ? findPart(original, topic) : (original.base?.experiment ?? original)) ?? {};
  const removed = unticked.flatMap((number) => steps[number - 1] ?? []);
  return questions
    .flatMap((question) => removeSteps(original, question, removed) ?? [])
    .filter((question) => findNamedSteps((plan.comparison?.base ?? plan).experiment, question));
}

/** Gives a note to the step during which its moment began, or its record was stored. Returns undefined for a record that no step stored, or outside `span`. */
function toStepNote(
  note: Note,
  steps: readonly ExperimentStep[],
  { state }: Source,
  [fromSeq, toSeq]: readonly [number, number],
): StepNote | undefined {
  const seq =
    'seq' in note
      ? note.seq
      : state?.history.partitions
          .list(note.endSeq === undefined ? state.at : note.endSeq - 1)
          .find((partition) => isSamePartition(partition, note))
          ?.copies.findLast(
            ({ append }) => append.baseOffset <= note.offset && note.offset <= append.lastOffset,
          )?.seq;
  const number = steps.findLastIndex((step) => step.seq < (seq ?? 0)) + 1;
  if (seq === undefined || seq < fromSeq || seq > toSeq || (number === 0 && !('seq' in note)))
    return undefined;
  const moment = state && findNotedMoment(listMoments(state.history), seq);
  const topics = moment ? listMomentTopics(moment) : [];
  return { number: Math.max(1, number), text: note.text, moment: moment?.name, topics };
}
