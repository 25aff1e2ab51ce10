/** Prepares running an experiment again, while the lab and the source that has it still exist. */
import type { Task } from '#core/base/task.ts';
import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
import { isWithinLimits } from '#core/lab-api/experiment/check-limits.ts';
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import {
  applyChanges,
  findStepList,
  listClients,
  toProperties,
} from '#core/lab-api/experiment/experiment-clients.ts';
import type {
  RerunChanges,
  RerunOptions,
  SettingChange,
} from '#core/lab-api/experiment/experiment-contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { LabClientOptions } from '../clients/lab-clients.ts';
import { validateConfig } from '../clients/producers/validate-producer.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import type { Source, SourceExperiment } from '../sources/source.ts';
import type { RerunPlan } from './rerun.ts';
import { readRunResult } from './run-result.ts';

/** Returns a source's experiment, unless it exceeds the limits. */
export async function readExperiment(source: Source, task: Task): Promise<SourceExperiment> {
  const found = (await source.readExperiment?.(task)) ?? { missing: 'empty' };
  return 'missing' in found || isWithinLimits(found.experiment) ? found : { missing: 'tooLarge' };
}

/** @throws {LabError} CANNOT_CONTINUE without an experiment, or BAD_INPUT for a setting that its client rejects. */
export async function planRerun(
  lab: LabClientOptions,
  source: Source,
  { title, unticked, settings, transactionVersion, firstStop }: RerunOptions & { readonly title: string },
  task: Task,
): Promise<RerunPlan> {
  const found = await readExperiment(source, task);
  if ('missing' in found) throw labError('CANNOT_CONTINUE', labMessage('lab.rerun.noExperiment'));
  const { experiment } = found;
  const steps = experiment.steps.flatMap((step, index) => {
    if (unticked.includes(index + 1)) return [];
    const isOverridden = step.call === 'lab.setTransactionVersion' && transactionVersion !== undefined;
    return { number: index + 1, step: isOverridden ? { ...step, input: { transactionVersion } } : step };
  });
  const lists = new Map<string, readonly ListRecord[]>();
  for (const list of steps.flatMap(({ step }) => findStepList(step) ?? []))
    if (!lists.has(list.id))
      lists.set(
        list.id,
        (await found.readList(list)).filter((record) => record !== null),
      );
  const versions = [
    experiment,
    ...experiment.steps.flatMap(({ call, input }) => (call === 'lab.setTransactionVersion' ? input : [])),
  ];
  const was = versions.find((each) => each.transactionVersion !== transactionVersion)?.transactionVersion;
  const changes = {
    settings: await checkChanges(lab, experiment, settings),
    transactionVersion:
      was === undefined || transactionVersion === undefined ? null : { was, value: transactionVersion },
    unticked: experiment.steps.flatMap((_, index) => (unticked.includes(index + 1) ? index + 1 : [])),
  };
  const { topics } = await readRunResult(source, experiment, task);
  const used = new Set(steps.flatMap(({ step }) => step.topics.map(({ name }) => name)));
  return {
    title,
    experiment,
    transactionVersion: transactionVersion ?? experiment.transactionVersion,
    steps,
    lists,
    changes,
    firstStop,
    original: { topics: topics.filter(({ topic }) => used.has(topic)) },
  };
}

/** Returns the changes that change something, each with the value that it replaces. */
async function checkChanges(lab: LabClientOptions, { steps }: Experiment, all: readonly SettingChange[]) {
  const clients = listClients(steps);
  const changes = [...new Map(all.map((each) => [`${each.process} ${each.key}`, each])).values()];
  const checked: RerunChanges['settings'][number][] = [];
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
