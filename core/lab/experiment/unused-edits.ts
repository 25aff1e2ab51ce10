import type { InputOf } from '#core/lab-api/contract.ts';
import { findLaunched, isSend } from '#core/lab-api/experiment/experiment-clients.ts';
import type { StepInput } from '#core/lab-api/experiment/step-inputs.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { Lab } from '../lab.ts';
import { isOn } from './auto-sends.ts';
import type { Intent } from './recorder.ts';

/** An edit becomes a step only when a command uses it, so that an experiment has no step for each pause in the user's typing. */
const EDITS = new WeakMap<LabProcess, Omit<StepInput<'producers.setRecords'>, 'process'>>();

/** Adds an edit that has been applied to the unused one of a producer and its other instances. An auto-send uses it at once. */
export function keepEdit(lab: Lab, { process: id, ...input }: InputOf<'producers.setRecords'>): void {
  const process = lab.processes.get(id);
  const instances = lab.processes.listInstances(process);
  const { list } = process.settings;
  const earlier = EDITS.get(process);
  const { records: given, count = earlier?.count, perSecond = earlier?.perSecond } = input;
  const records = given && 'upload' in given ? list && { list, position: given.position ?? 0 } : given;
  for (const each of instances) EDITS.set(each, { records: records ?? earlier?.records, count, perSecond });
  // Otherwise the player would take the edit for a part of its next step.
  const isPlaying = lab.rerun?.isStopped === false && lab.rerun.resultStep === undefined;
  if (isPlaying || instances.some(isOn)) recordEdit(lab, process);
}

/** Records the edits that a command is about to use: those of the producer that it makes send, or of which it launches an instance. */
export function recordUsedEdits(lab: Lab, { action, processIds = [] }: Intent): void {
  const all = lab.processes.all();
  const actor = all.find(({ id }) => processIds.includes(id));
  const launched = findLaunched(action, actor?.settings);
  if (actor && (launched || isSend(action))) recordEdit(lab, actor);
  for (const each of launched?.transactionalId ? all : [])
    if (each.settings.transactionalId === launched?.transactionalId) recordEdit(lab, each);
}

function recordEdit({ recorder, processes }: Lab, process: LabProcess): void {
  const edit = EDITS.get(process);
  if (edit === undefined) return;
  const instances = processes.listInstances(process);
  for (const each of instances) EDITS.delete(each);
  // The list can have gone back since, to its top or to a record that the edit has changed.
  const furthest = Math.max(...instances.map(({ listPosition }) => listPosition));
  const { records: own } = edit;
  const records = own && 'list' in own ? { ...own, position: Math.min(own.position, furthest) } : own;
  const input = { process: process.label, ...edit, records };
  recorder.add({ action: { call: 'producers.setRecords', input }, processIds: [process.id] });
}
