/** A plan can lack the end of a list that was replaced. A run that gets further in it than the original did must not blame a change for that. */
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { findStepList } from '#core/lab-api/experiment/experiment-clients.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { Lab } from '../lab.ts';
import type { RerunPlan } from './rerun.ts';

/** Returns true if a step needs records that its list had in the original, but that the plan lacks. `actor` is the client that it names. */
export function lacksRecords(
  { processes }: Lab,
  { lists, experiment, changes }: RerunPlan,
  step: ExperimentStep,
  actor: LabProcess | undefined,
): boolean {
  const given = findStepList(step);
  // Nothing was sent from an empty list, so it is missed only if the edit that replaced it is left out.
  if (given)
    return (
      lists.get(given.id)?.length === 0 &&
      changes.unticked.some((number) => experiment.steps[number - 1]?.call === 'producers.setRecords')
    );
  if (!/^producers\.(send|killInTransaction|startAuto)$/.test(step.call) || actor?.state !== 'running')
    return false;
  const records = processes.lists.find(actor.settings.list?.id ?? '');
  const original = experiment.steps.map(findStepList).find((list) => list && lists.get(list.id) === records);
  if (records === undefined || original === undefined) return false;
  const count = step.call === 'producers.startAuto' ? 1 : actor.settings.recordsPerTransaction;
  return Math.min(actor.listPosition + count, original.count) > records.length;
}
