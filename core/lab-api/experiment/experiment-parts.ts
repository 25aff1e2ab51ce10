/** Finds the parts, the steps and the transactions of an experiment that a question names. */
import { DEFAULT_PARTITIONS } from '../client-schemas.ts';
import type { Experiment, ExperimentStep, StepRef } from './experiment.ts';
import { isSend, listActors, listClients } from './experiment-clients.ts';
import type { WhatIf } from './what-if.ts';

/** Returns the parts of an experiment that can be played alone. A recipe begins one, unless it shares a client or a topic with earlier steps. */
export function splitExperiment(experiment: Experiment): readonly Experiment[] {
  const { steps } = experiment;
  const parts: Experiment[] = [];
  let { transactionVersion } = experiment;
  let from = 0;
  for (let to = 1; to <= steps.length; to++) {
    if (to < steps.length && steps[to]?.call !== 'sandbox.load') continue;
    const own = steps.slice(from, to);
    if (to < steps.length && !(own.some(({ started }) => started[0]) && isIndependent(steps.slice(to), own)))
      continue;
    parts.push({ ...experiment, transactionVersion, steps: own });
    for (const { call, input } of own)
      if (call === 'lab.setTransactionVersion') ({ transactionVersion } = input);
    from = to;
  }
  return parts;
}

function isIndependent(steps: readonly ExperimentStep[], earlier: readonly ExperimentStep[]): boolean {
  const earlierTopics = new Set(listTopics(earlier));
  const started = new Set<string>();
  return steps.every((step) => {
    const { records, errors, fenced } = step.outcome;
    for (const letter of step.started) started.add(letter);
    const used = [...listActors(step), ...fenced, ...[...records, ...errors].map(({ process }) => process)];
    return (
      used.every((letter) => started.has(letter)) && !step.topics.some(({ name }) => earlierTopics.has(name))
    );
  });
}

/** Returns the names of the topics of some steps, in order of first use. */
export function listTopics(steps: readonly ExperimentStep[]): readonly string[] {
  return [...new Set(steps.flatMap(({ topics }) => topics.map(({ name }) => name)))];
}

/** Returns the number of partitions with which an experiment first creates a topic. */
export function countPartitions({ steps }: Experiment, topic: string): number {
  const counts = steps.flatMap(({ call, input, topics }) => {
    if (call === 'topics.create' && input.topic === topic) return input.partitions;
    if (call === 'sandbox.load') return input.topics.find(({ name }) => name === topic)?.partitions ?? [];
    return topics.find(({ name }) => name === topic)?.replicas?.length ?? [];
  });
  return counts[0] ?? DEFAULT_PARTITIONS;
}

/** Returns the part that has a topic. The questions about a changed run are about its base. */
export function findPart(experiment: Experiment, topic: string): Experiment | undefined {
  const parts = splitExperiment(experiment.base?.experiment ?? experiment);
  return parts.find(({ steps }) => listTopics(steps).includes(topic));
}

const getClient = (step: ExperimentStep) => listActors(step)[0] ?? step.started[0];

/** Returns the name of a step, which holds in an export of fewer topics and in a run that is played again. */
export function toStepRef(steps: readonly ExperimentStep[], step: ExperimentStep): StepRef {
  const kind = { call: step.call, process: getClient(step) };
  return { ...kind, ordinal: listAlike(steps, kind).indexOf(step) };
}

/** Returns the step that has a name, unless the user did not perform it. */
export function findStep(steps: readonly ExperimentStep[], ref: StepRef): ExperimentStep | undefined {
  return listAlike(steps, ref)[ref.ordinal];
}

function listAlike(steps: readonly ExperimentStep[], { call, process }: Omit<StepRef, 'ordinal'>) {
  return steps.filter((step) => !step.origin && step.call === call && getClient(step) === process);
}

/**
 * Returns the transactions of a producer or, without a transactional ID, its Sends, until its first auto-send. Each is a list of its
 * sends and of the edits between them. Those after its last stored record are left out.
 */
export function listTransactions(
  steps: readonly ExperimentStep[],
  process: string,
): readonly (readonly ExperimentStep[])[] {
  const clients = listClients(steps).filter((each) => each.process === process);
  const last = steps.findLastIndex(({ outcome }) =>
    outcome.records.some((row) => row.process === process && row.count > 0),
  );
  const transactions: ExperimentStep[][] = [];
  let settings = clients[0]?.settings;
  let open: ExperimentStep[] | undefined;
  for (const [index, step] of steps.entries()) {
    settings = clients.find((each) => each.index === index)?.settings ?? settings;
    if (!settings || settings.consumer || !listActors(step).includes(process)) continue;
    const isPlain = settings.transactionalId === null;
    // A restart does not send a tombstone again, because that has no place in a pattern or a list.
    if (isSend(step) && !open && index <= last && !(isPlain && step.call === 'producers.sendTombstone')) {
      open = [];
      transactions.push(open);
    }
    if (isSend(step) || step.call === 'producers.setRecords') open?.push(step);
    if (step.call === 'producers.startAuto') break;
    if (step.call === 'producers.configure') ({ settings } = step.input);
    if (isPlain || /^producers\.(commit|abort|kill|restart|configure)/.test(step.call)) open = undefined;
  }
  return transactions.map((each) => each.slice(0, each.findLastIndex(isSend) + 1));
}

/** Returns the steps that a question depends on, or undefined if the experiment lacks one. */
export function findNamedSteps(
  experiment: Experiment,
  { topic, settings, partitions, omitted, kill }: WhatIf,
): readonly ExperimentStep[] | undefined {
  const { steps = [] } = findPart(experiment, topic) ?? {};
  const findUse = (name: string) => steps.find((step) => listTopics([step]).includes(name));
  const named = [
    ...[topic, partitions?.topic ?? topic].map(findUse),
    ...settings.flatMap(({ process }) => {
      const starts = steps.filter(({ started }) => started.includes(process));
      return starts.length > 0 ? starts : undefined;
    }),
    ...(omitted ? [findStep(steps, omitted)] : []),
    ...(kill ? (listTransactions(steps, kill.process)[kill.transaction] ?? [undefined]) : []),
  ];
  return named.every((step) => step !== undefined) ? named : undefined;
}

/** Returns a question as it reads once some steps are removed, or undefined if it is about those. */
export function removeSteps(
  experiment: Experiment,
  question: WhatIf,
  removed: readonly ExperimentStep[],
): WhatIf | undefined {
  const { omitted, kill } = question;
  const { steps = [] } = findPart(experiment, question.topic) ?? {};
  const rest = steps.filter((step) => !removed.includes(step));
  const step = omitted && findStep(steps, omitted);
  if (omitted)
    return step && rest.includes(step) ? { ...question, omitted: toStepRef(rest, step) } : undefined;
  if (!kill) return question;
  const own = listTransactions(steps, kill.process)[kill.transaction] ?? [];
  const transaction = listTransactions(rest, kill.process).findIndex((all) =>
    all.some((each) => own.includes(each)),
  );
  return transaction < 0 ? undefined : { ...question, kill: { ...kill, transaction } };
}
