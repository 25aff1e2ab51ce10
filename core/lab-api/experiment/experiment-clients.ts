/** The clients of an experiment, and the settings of theirs that a question can change. */
import { toConsumerProcess } from '../consumer-process.ts';
import type { ListSetting } from '../records/list-setting.ts';
import type { ProducerSettings } from '../views/lab-views.ts';
import type { ExperimentStep, SettingChange } from './experiment.ts';
import type { StepAction } from './step-inputs.ts';

/** A client as a step starts it. */
export type ExperimentClient = {
  readonly process: string;
  /** The index of that step. */
  readonly index: number;
  readonly settings: ProducerSettings;
};

/** Returns the clients in the order of their starts. A letter comes again if a recipe has freed it. */
export function listClients(steps: readonly ExperimentStep[]): readonly ExperimentClient[] {
  const latest = new Map<string, ProducerSettings>();
  return steps.flatMap((step, index) => {
    if (step.call === 'producers.configure') latest.set(step.input.process, step.input.settings);
    return listStartedSettings(step, latest).flatMap((settings, position) => {
      const process = step.started[position];
      if (process === undefined || settings === undefined) return [];
      latest.set(process, settings);
      return { process, index, settings };
    });
  });
}

function listStartedSettings({ call, input }: StepAction, latest: ReadonlyMap<string, ProducerSettings>) {
  if (call === 'producers.start') return [input];
  if (call === 'sandbox.load') return input.producers;
  if (call === 'clients.restore') return [input.settings];
  if (call === 'consumers.start') return [toConsumerProcess(input)];
  if (call !== 'producers.startSecondInstance') return [];
  const first = latest.get(input.process);
  return [first && (input.changes ?? []).reduce(applyChange, first)];
}

/** Returns the settings of the producer that a step launches, if any. `actor` has those of the client that the step names. */
export function findLaunched(
  { call, input }: StepAction,
  actor: ProducerSettings | undefined,
): ProducerSettings | undefined {
  if (call === 'producers.start') return input;
  if (call === 'producers.configure') return input.settings;
  return call === 'producers.restart' || call === 'producers.startSecondInstance' ? actor : undefined;
}

/** Returns the letters of the clients that a step acts on. Those that it starts are in `started`. */
export function listActors({ input }: StepAction): readonly string[] {
  if (input === null) return [];
  if ('processes' in input) return input.processes;
  if ('message' in input) return [input.message.process];
  return 'process' in input && input.process !== undefined ? [input.process] : [];
}

/** Returns the list of records that a step gives to a producer, if any. */
export function findStepList({ call, input }: StepAction): ListSetting | undefined {
  if (call === 'clients.restore') return input.settings.list;
  return call === 'producers.setRecords' && input.records && 'list' in input.records
    ? input.records.list
    : undefined;
}

/** Returns steps in which each that gives a list has its `sentCount`, and its `sentFrom` if that is known. */
export function withSentCounts(
  steps: readonly ExperimentStep[],
  describeSent: (listId: string) => Pick<ExperimentStep, 'sentFrom' | 'sentCount'>,
): ExperimentStep[] {
  return steps.map((step) => {
    const list = findStepList(step);
    return list && step.sentCount === undefined ? { ...step, ...describeSent(list.id) } : step;
  });
}

/** The name under which a change sets `resendsUnconfirmed`, to `true`. Kafka has no such setting. */
export const RESEND_KEY = 'fencepost.resend.unconfirmed';

/** Returns a client's settings by their Kafka names. A setting that is not set is absent. */
export function toProperties(settings: ProducerSettings): { readonly [key: string]: string } {
  const { transactionalId, transactionTimeoutMs, config, consumer, resendsUnconfirmed } = settings;
  return {
    ...config,
    ...(resendsUnconfirmed && { [RESEND_KEY]: 'true' }),
    ...(transactionalId !== null && {
      'transactional.id': transactionalId,
      'transaction.timeout.ms': String(transactionTimeoutMs),
    }),
    ...(consumer && { 'group.id': consumer.groupId, 'isolation.level': consumer.isolation }),
  };
}

/** Returns settings with the changes for one letter applied. The result is not validated. */
export function applyChanges(
  settings: ProducerSettings,
  process: string,
  changes: readonly SettingChange[],
): ProducerSettings {
  return changes.filter((change) => change.process === process).reduce(applyChange, settings);
}

/** Like `applyChanges`, for one change. */
export function applyChange(
  settings: ProducerSettings,
  { key, value }: Omit<SettingChange, 'process'>,
): ProducerSettings {
  const { consumer, config } = settings;
  if (key === 'transactional.id') return { ...settings, transactionalId: value };
  if (key === 'transaction.timeout.ms') return { ...settings, transactionTimeoutMs: Number(value) };
  if (key === RESEND_KEY) return { ...settings, resendsUnconfirmed: value === 'true' };
  if (consumer && key === 'group.id') return { ...settings, consumer: { ...consumer, groupId: value ?? '' } };
  if (consumer && key === 'isolation.level')
    return { ...settings, consumer: { ...consumer, isolation: value as typeof consumer.isolation } };
  const { [key]: _, ...others } = config;
  return { ...settings, config: value === null ? others : { ...others, [key]: value } };
}

/** Returns the auto-sends of a step that has gone on for longer. One that has ended meanwhile keeps its last position. */
export function continueAutoSends(
  earlier: ExperimentStep['autoSends'] = [],
  later: ExperimentStep['autoSends'] = [],
): ExperimentStep['autoSends'] {
  const latest = [...new Map([...earlier, ...later].map((each) => [each.process, each])).values()];
  return latest.length > 0 ? latest : undefined;
}

/** Returns the `refreshed` clients of a step with those of a later period, or undefined if there are none. */
export function mergeRefreshed(
  earlier: readonly string[] = [],
  later: readonly string[] = [],
): ExperimentStep['refreshed'] {
  const letters = [...new Set([...earlier, ...later])];
  return letters.length > 0 ? letters : undefined;
}

/** Returns true for a step that makes its producer send records. */
export function isSend({ call }: StepAction): boolean {
  return /^producers\.(send|sendTombstone|startAuto|killInTransaction)$/.test(call);
}
