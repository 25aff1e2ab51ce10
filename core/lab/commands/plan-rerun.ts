/** Prepares running an experiment again, while the lab and the source that has it still exist. */
import { requireNonNull } from '#core/base/assert.ts';
import type { Task } from '#core/base/task.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
import { isWithinLimits } from '#core/lab-api/experiment/check-limits.ts';
import type { Changes, Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { applyChanges, listClients, toProperties } from '#core/lab-api/experiment/experiment-clients.ts';
import type { ChangeList, RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Note, StoryText } from '#core/lab-api/views/story-views.ts';
import type { LabClientOptions } from '../clients/lab-clients.ts';
import { validateConfig } from '../clients/producers/validate-producer.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import type { Lab } from '../lab.ts';
import type { Question, RerunPlan, StepNote } from '../result/rerun.ts';
import { readScript } from '../result/script.ts';
import type { Source, SourceExperiment } from '../sources/source.ts';
import { listMoments } from '../views/moments/list-moments.ts';
import { findNotedMoment } from '../views/story/noted-moment.ts';
import { listMomentTopics } from '../views/story/project-story.ts';

/** Returns a source's experiment, unless it exceeds the limits. */
export async function readExperiment(source: Source, task: Task): Promise<SourceExperiment> {
  const found = (await source.readExperiment?.(task)) ?? { missing: 'empty' };
  return 'missing' in found || isWithinLimits(found.experiment) ? found : { missing: 'tooLarge' };
}

/**
 * Returns a question about a source's experiment or, if that has one, about its base.
 * @throws {LabError} CANNOT_CONTINUE without an experiment, or BAD_INPUT for a setting that its client rejects.
 */
export async function readQuestion(
  lab: LabClientOptions,
  source: Source,
  { unticked, settings, transactionVersion }: Omit<RerunOptions, 'firstStop'>,
  task: Task,
): Promise<Question> {
  const found = await readExperiment(source, task);
  if ('missing' in found) throw labError('CANNOT_CONTINUE', labMessage('lab.rerun.noExperiment'));
  const experiment = found.experiment.base?.experiment ?? found.experiment;
  const versions = [
    experiment,
    ...experiment.steps.flatMap(({ call, input }, index) =>
      call === 'lab.setTransactionVersion' && !unticked.includes(index + 1) ? input : [],
    ),
  ];
  const was = versions.find((each) => each.transactionVersion !== transactionVersion)?.transactionVersion;
  const changes = {
    settings: await checkChanges(lab, experiment, settings),
    transactionVersion:
      was === undefined || transactionVersion === undefined ? null : { was, value: transactionVersion },
  };
  const isChanged = changes.settings.length > 0 || changes.transactionVersion !== null;
  return {
    ...(await readScript(experiment, found.readList)),
    unticked,
    changes: isChanged ? changes : undefined,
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
  signal?: AbortSignal,
): Promise<RerunPlan> {
  const question = await readQuestion(lab, source, options, task);
  const { experiment, lists, changes, unticked } = question;
  const stepNotes = notes.flatMap((note) => toStepNote(note, experiment.steps, source) ?? []);
  if (!changes && unticked.length === 0)
    return { title, experiment, lists, firstStop, notes: stepNotes, isOriginal: true };
  const answer = await requireNonNull(lab.simulate, 'a simulator')(question, signal);
  if ('failure' in answer) throw labError('CANNOT_CONTINUE', answer.failure);
  const { base, changed, slide } = answer;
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
    experiment: recording.experiment,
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

/** Gives a note to the step during which its moment began, or its record was stored. Returns undefined for a record that no step stored. */
function toStepNote(note: Note, steps: readonly ExperimentStep[], { state }: Source): StepNote | undefined {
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
  if (seq === undefined || (number === 0 && !('seq' in note))) return undefined;
  const moment = state && findNotedMoment(listMoments(state.history), seq);
  const topics = moment ? listMomentTopics(moment) : [];
  return { number: Math.max(1, number), text: note.text, moment: moment?.name, topics };
}

/** Returns the changes that change something, each with the value that it replaces. */
async function checkChanges(lab: LabClientOptions, { steps }: Experiment, all: Changes['settings']) {
  const clients = listClients(steps);
  const changes = [...new Map(all.map((each) => [`${each.process} ${each.key}`, each])).values()];
  const checked: ChangeList['settings'][number][] = [];
  for (const change of changes) {
    const { process, key, value } = change;
    const own = clients.filter((each) => each.process === process);
    const letters = [...new Set(clients.map((each) => each.process))].join(', ');
    if (own.length === 0) throw labError('BAD_INPUT', labMessage('lab.rerun.noClient', { process, letters }));
    for (const { settings } of own) {
      if (!canChange(settings, key))
        throw labError('BAD_INPUT', labMessage('lab.rerun.noSetting', { process, key }));
      const changed = parseClientSettings(applyChanges(settings, process, changes));
      if (changed === undefined || !(key in toProperties(changed) || value === null))
        throw labError('BAD_INPUT', labMessage('lab.rerun.badValue', { process, key }));
      const [reason] = changed.consumer ? [] : (await validateConfig(lab, changed)).errors;
      if (reason !== undefined)
        throw labError('BAD_INPUT', labMessage('lab.rerun.rejected', { process, reason }));
    }
    const configured = steps.flatMap(({ call, input }) =>
      call === 'producers.configure' && input.process === process ? input : [],
    );
    const was = [...own, ...configured]
      .map(({ settings }) => toProperties(settings)[key] ?? null)
      .find((each) => each !== value);
    if (was !== undefined) checked.push({ ...change, was });
  }
  return checked;
}

function canChange({ consumer }: ProducerSettings, key: string): boolean {
  if (consumer === undefined)
    return IMPLEMENTED_PRODUCER_KEYS.has(key) && !/^(bootstrap\.servers|client\.id)$/.test(key);
  return [
    'group.id',
    'isolation.level',
    ...(consumer.role === 'processor' ? ['transactional.id'] : []),
  ].includes(key);
}
