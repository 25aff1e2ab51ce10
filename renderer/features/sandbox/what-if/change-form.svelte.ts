import type { SettingChange } from '#core/lab-api/experiment/experiment.ts';
import { type ExperimentClient, toProperties } from '#core/lab-api/experiment/experiment-clients.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { toForm, toSettings } from '../producer/producer-form.ts';

/** The settings that the user has changed for a question. */
export class ChangeForm {
  changes: readonly SettingChange[] = $state.raw([]);

  listChanges(process: string): readonly SettingChange[] {
    return this.changes.filter((change) => change.process === process);
  }

  /** Replaces a client's changes with the differences between its original settings and `edited`. */
  configure({ process, settings }: ExperimentClient, edited: ProducerSettings): void {
    const [before, after] = [toComparable(settings), toComparable(edited)];
    const changes = Object.keys({ ...before, ...after })
      .filter((key) => before[key] !== after[key])
      .map((key) => ({ process, key, value: after[key] ?? null }));
    this.changes = [...this.changes.filter((change) => change.process !== process), ...changes];
  }

  undo(change: SettingChange): void {
    this.changes = this.changes.filter((each) => each !== change);
  }
}

/** The producer form spells out the default of `acks`, and a producer keeps its timeout without transactions. Neither is a change. */
function toComparable(settings: ProducerSettings): ReturnType<typeof toProperties> {
  return {
    ...toProperties(toSettings(toForm(settings, ''), settings)),
    'transaction.timeout.ms': String(settings.transactionTimeoutMs),
  };
}
