import { PRESENT } from '#core/history/timeline.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import { Checkpoint } from '../clients/producers/checkpoint.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { createNoProcessError } from '../clients/producers/process-manager.ts';
import { validateProducer } from '../clients/producers/validate-producer.ts';
import {
  checkNextRecords,
  labelNextRecord,
  prepareRecords,
  readListPage,
  readProducerList,
  rewindList,
  setList,
  setPattern,
} from '../commands/producer-records.ts';
import { ensureTopic } from '../commands/sandbox-topics.ts';
import type { Lab } from '../lab.ts';
import { createPresentState } from '../recording/lab-state.ts';
import { toProcessView } from '../views/process-views.ts';
import { takeStoredPreviews } from '../views/stored-previews.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { requireSnapshots } from './snapshot-calls.ts';
import type { SourceQueries } from './source-queries.ts';

type ProcessAction = ProcessView['availableCommands'][number];

/** The query that lists the lab's processes, running or recorded. */
export const PRODUCER_QUERIES: SourceQueries<'producers'> = {
  'producers.list': async (_, { getSource }) => {
    const { state, lastSeq, lab, at } = await getSource();
    const views = state?.history.processes.list(state.at).map((each) => toProcessView(each, state)) ?? [];
    const value = await takeStoredPreviews(views, getSource);
    if (lab === undefined || at !== PRESENT) return { seq: lastSeq, value };
    // A damaged list is reported when its producer is started.
    for (const { settings } of value)
      if (settings.list) await readProducerList(lab, settings).catch(() => undefined);
    return { seq: lastSeq, value: value.map((view) => labelNextRecord(lab, view)) };
  },
};

/** Returns the handlers of the `producers.*` calls. */
export function createProducerCalls(lab: Lab): NamespaceHandlers<'producers'> {
  const { processes } = lab;
  const toView = (process: LabProcess): ProcessView => describeProcess(lab, process);
  const act = async (id: string, action: ProcessAction, run: (process: LabProcess) => Promise<unknown>) => {
    const process = processes.get(id);
    if (!toView(process).availableCommands.includes(action)) throw createUnavailableError(process, action);
    await run(process);
    return toView(process);
  };
  return {
    'producers.validate': async (settings) => {
      lab.workspaces.checkAccess('sandbox', settings);
      return { ...(await validateProducer(lab, settings)), warnings: lab.workspaces.listWarnings(settings) };
    },
    'producers.start': (settings) => startProcess(lab, settings, 'sandbox'),
    'producers.startSecondInstance': ({ process: processId }) => {
      const { settings, workspace, listCheckpoint } = processes.get(processId);
      return startProcess(lab, settings, workspace, listCheckpoint);
    },
    'producers.restart': async ({ process: id }) => {
      await prepareRecords(lab, processes.get(id).settings);
      return toView((await processes.restart(processes.get(id))).process);
    },
    'producers.pause': ({ process: id }) => act(id, 'pause', (process) => process.pause()),
    'producers.resume': ({ process: id }) => act(id, 'resume', (process) => process.resume()),
    'producers.kill': ({ process: id }) => act(id, 'kill', (process) => process.kill()),
    'producers.begin': ({ process: id }) => act(id, 'begin', (process) => process.command({ kind: 'begin' })),
    'producers.commit': ({ process: id }) =>
      act(id, 'commit', (process) => process.command({ kind: 'commit' })),
    'producers.abort': ({ process: id }) => act(id, 'abort', (process) => process.command({ kind: 'abort' })),
    'producers.setRecords': async (input) => toView(await setRecords(lab, input)),
    'producers.readList': (input) => readListPage(lab, input),
    'producers.recentLists': () => processes.lists.recent,
    'producers.rewindList': ({ process: id }) => {
      rewindList(lab, processes.get(id));
      return toView(processes.get(id));
    },
    'producers.send': ({ process: id }) => act(id, 'send', (process) => sendNext(lab, process)),
    'producers.sendTombstone': ({ process: id }) => act(id, 'send', sendTombstone),
    'producers.flush': ({ process: id }) => act(id, 'send', (process) => process.command({ kind: 'flush' })),
    'producers.startAuto': ({ process: id }) => startAuto(lab, processes.get(id)),
    'producers.stopAuto': ({ process: id }) => {
      // A producer that was started or restored in auto mode has no `autoRate` yet.
      const { transactionsPerSecond, autoRate } = processes.get(id).settings;
      processes.get(id).setAuto({ transactionsPerSecond: 0, autoRate: transactionsPerSecond || autoRate });
    },
    'producers.killInTransaction': ({ process: id }) =>
      act(id, 'kill', async (process) => {
        checkNextRecords(lab, process);
        await process.killInTransaction();
      }),
    'producers.configure': async ({ process: id, settings }) =>
      toView(await configure(lab, processes.get(id), settings)),
    'producers.dismiss': ({ process: processId }) => {
      processes.dismiss(processId);
      lab.stepper.forget(processId);
    },
  };
}

/** Implements `producers.setRecords`. */
export async function setRecords(
  lab: Lab,
  { process: id, records, count, perSecond }: InputOf<'producers.setRecords'>,
): Promise<LabProcess> {
  const process = lab.processes.get(id);
  if (process.workspace !== 'sandbox' || process.settings.consumer)
    throw createUnavailableError(process, 'setRecords');
  if (records && 'upload' in records) await setList(lab, process, records, requireSnapshots(lab).transfers);
  else if (records) await setPattern(lab, process, records.template);
  if ((count ?? perSecond) === undefined) return process;
  for (const each of lab.processes.listInstances(process)) {
    const { recordsPerTransaction, autoRate, transactionsPerSecond } = each.settings;
    each.setAuto({
      recordsPerTransaction: count ?? recordsPerTransaction,
      autoRate: perSecond ?? autoRate,
      ...(perSecond && transactionsPerSecond > 0 && { transactionsPerSecond: perSecond }),
    });
  }
  return process;
}

function sendNext(lab: Lab, process: LabProcess): Promise<unknown> {
  const { list, recordsPerTransaction: count, template = DEFAULT_TEMPLATE } = process.settings;
  checkNextRecords(lab, process);
  return process.command(
    list ? { kind: 'sendFromList', isTombstone: false } : { kind: 'sendAsync', count, template },
  );
}

function sendTombstone(process: LabProcess): Promise<unknown> {
  const { list, template = DEFAULT_TEMPLATE } = process.settings;
  return process.command(
    list
      ? { kind: 'sendFromList', isTombstone: true }
      : { kind: 'sendAsync', count: 1, template: { ...template, value: null, headers: [] } },
  );
}

async function startAuto(lab: Lab, process: LabProcess): Promise<void> {
  const { list, template, autoRate } = process.settings;
  // Without a pattern, the process would send the sample orders of a script.
  if (!list && !template) await setPattern(lab, process, DEFAULT_TEMPLATE);
  if (!process.isAtListCut) checkNextRecords(lab, process);
  process.setAuto({ transactionsPerSecond: autoRate || 1 });
}

async function configure(lab: Lab, process: LabProcess, changed: ProducerSettings): Promise<LabProcess> {
  const withRecords = (): ProducerSettings => {
    const { template, list, recordTopics, autoRate } = process.settings;
    return { ...changed, template, list, recordTopics, autoRate };
  };
  await prepareLaunch(lab, withRecords(), process.workspace);
  await process.kill();
  const { transactionalId, topic } = process.settings;
  // It is no longer an instance of the same producer.
  if (changed.transactionalId !== transactionalId || changed.topic !== topic)
    process.listCheckpoint = new Checkpoint(process.listCheckpoint.decided);
  process.settings = withRecords();
  await lab.processes.restart(process);
  return process;
}

/** Starts a process for the user, creating its topic if necessary. It may still be initialising when this resolves. */
export async function startProcess(
  lab: Lab,
  settings: ProducerSettings,
  workspace: Workspace,
  listCheckpoint?: Checkpoint,
): Promise<ProcessView> {
  await prepareLaunch(lab, settings, workspace);
  const { process } = await lab.processes.start(settings, { workspace, listCheckpoint });
  return describeProcess(lab, process);
}

async function prepareLaunch(lab: Lab, settings: ProducerSettings, workspace: Workspace): Promise<void> {
  lab.requireWritable();
  await lab.cluster.refresh?.();
  // Checked first, so that no topic is created for a rejected process.
  lab.workspaces.checkProcess(workspace, settings);
  await prepareRecords(lab, settings);
  if (settings.consumer !== undefined) await ensureTopic(lab, settings.consumer.topic);
  await ensureTopic(lab, settings.topic);
}

/** @throws {LabError} NO_SUCH_PROCESS if it was removed while a command ran. */
function describeProcess(lab: Lab, { id }: LabProcess): ProcessView {
  const process = lab.history.processes.find(id);
  if (process === undefined) throw createNoProcessError(id);
  return labelNextRecord(lab, toProcessView(process, createPresentState(lab)));
}

function createUnavailableError(process: LabProcess, action: string): Error {
  const transaction = process.reportedState?.state;
  const { state } = process;
  const status = transaction === undefined ? state : `${state}, ${transaction}`;
  return labError(
    'COMMAND_UNAVAILABLE',
    labMessage('lab.commandUnavailable', { process: process.label, command: action, state: status }),
    state === 'paused' ? 'hint.resume' : undefined,
  );
}
