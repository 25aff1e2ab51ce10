/** A plan can lack the end of a list that was replaced. A run that gets further in it than the original did must not blame a change for that. */
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { ListSetting } from '#core/lab-api/records/list-setting.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';

/** Returns the setting of a step's list, of which a plan has these records. */
export function describeKept(list: ListSetting, { length }: readonly ListRecord[]): ListSetting {
  return length < list.count ? { ...list, count: length, isCut: true } : list;
}

/** Returns true if a step needs records that its list had in the original, but that the plan lacks. `actor` is the client that it names. */
export function lacksRecords({ call }: ExperimentStep, actor: LabProcess | undefined): boolean {
  if (actor?.state !== 'running' || !actor.settings.list?.isCut) return false;
  const { list, recordsPerTransaction } = actor.settings;
  if (call === 'producers.sendTombstone') return list.count === 0;
  const isSending = call === 'producers.send' || call === 'producers.killInTransaction';
  return isSending && actor.listPosition + recordsPerTransaction > list.count;
}
