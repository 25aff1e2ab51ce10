import type { InputOf } from '#core/lab-api/contract.ts';
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import { findLaunched, isSend, withSentCounts } from '#core/lab-api/experiment/experiment-clients.ts';
import { NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import type { StepAction, StepInput } from '#core/lab-api/experiment/step-inputs.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { ObservedLab } from '../recording/lab-state.ts';
import { isOn } from './lab-condition.ts';
import type { Intent, RecordingLab } from './recorder.ts';
import { dateTopics, listTopicNames } from './step-topics.ts';

/** An edit becomes a step only when a command uses it, so that an experiment has no step for each pause in the user's typing. */
const EDITS = new WeakMap<LabProcess, Omit<StepInput<'producers.setRecords'>, 'process'>>();

/** Adds an edit that has been applied to the unused one of a producer and its other instances. It is recorded at once if it `isStep`, or an auto-send uses it. */
export function keepEdit(
  lab: RecordingLab,
  { process: id, ...input }: InputOf<'producers.setRecords'>,
  isStep: boolean,
): void {
  const process = lab.processes.get(id);
  const instances = lab.processes.listInstances(process);
  const { list } = process.settings;
  const earlier = EDITS.get(process);
  const { records: given, count = earlier?.count, perSecond = earlier?.perSecond } = input;
  const records = given && 'upload' in given ? list && { list, position: given.position ?? 0 } : given;
  for (const each of instances) EDITS.set(each, { records: records ?? earlier?.records, count, perSecond });
  if (isStep || instances.some(isOn)) recordEdit(lab, process);
}

/** Records the edits that a command is about to use: those of the producer that it makes send, or of which it launches an instance. */
export function recordUsedEdits(lab: RecordingLab, { action, processIds = [] }: Intent): void {
  const all = lab.processes.all();
  const actor = all.find(({ id }) => processIds.includes(id));
  const launched = findLaunched(action, actor?.settings);
  if (actor && (launched || isSend(action))) recordEdit(lab, actor);
  for (const each of launched?.transactionalId ? all : [])
    if (each.settings.transactionalId === launched?.transactionalId) recordEdit(lab, each);
}

/**
 * Returns an experiment that ends with the patterns and lists that no command has used yet. A run of it would otherwise end with an earlier version,
 * and export that as an exercise.
 */
export function addUnusedEdits(lab: ObservedLab, experiment: Experiment): Experiment {
  const last = experiment.steps.at(-1);
  if (last === undefined || experiment.omissions.includes('laterSteps')) return experiment;
  const steps = [...experiment.steps];
  const letters = new Set(steps.flatMap(({ started }) => started));
  const given = new Set<LabProcess>();
  for (const process of lab.processes.all().filter(({ label }) => letters.has(label))) {
    const action = toAction(lab, process);
    if (!action?.input.records || given.has(process)) continue;
    for (const each of lab.processes.listInstances(process)) given.add(each);
    const { waiting, autoSends, outOfSync, busy } = last;
    steps.push({
      ...action,
      ...{ waiting, autoSends, outOfSync, busy },
      started: [],
      topics: dateTopics(lab.cluster, listTopicNames(action, [process])),
      seq: lab.history.last,
      atMs: lab.history.timeAt(lab.history.last) ?? last.atMs,
      outcome: NO_OUTCOME,
    });
  }
  return { ...experiment, steps: withSentCounts(steps, (id) => lab.processes.lists.describeSent(id)) };
}

function recordEdit(lab: RecordingLab, process: LabProcess): void {
  const action = toAction(lab, process);
  if (action === undefined) return;
  for (const each of lab.processes.listInstances(process)) EDITS.delete(each);
  lab.recorder.add({ action, processIds: [process.id] });
}

function toAction(
  { processes }: ObservedLab,
  process: LabProcess,
): StepAction<'producers.setRecords'> | undefined {
  const edit = EDITS.get(process);
  // The list can have been started again since.
  const furthest = Math.max(...processes.listInstances(process).map(({ listPosition }) => listPosition));
  const own = edit?.records;
  const records = own && 'list' in own ? { ...own, position: Math.min(own.position, furthest) } : own;
  return edit && { call: 'producers.setRecords', input: { process: process.label, ...edit, records } };
}
