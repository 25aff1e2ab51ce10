import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { createNoProcessError } from '../clients/producers/process-manager.ts';
import { validateProducer } from '../clients/producers/validate-producer.ts';
import type { Lab } from '../lab.ts';
import { ensureTopic } from '../sandbox/sandbox-topics.ts';
import { createPresentState } from '../sources/lab-state.ts';
import { toProcessView } from '../views/process-views.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import type { SourceQueries } from './source-queries.ts';

type ProcessAction = ProcessView['availableCommands'][number];

/** The query that lists the lab's processes, running or recorded. */
export const PRODUCER_QUERIES: SourceQueries<'producers'> = {
  'producers.list': async (_, { getSource }) => {
    const { state, lastSeq } = await getSource();
    const value = state?.history.processes.list(state.at).map((each) => toProcessView(each, state)) ?? [];
    return { seq: lastSeq, value };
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
      const { settings, workspace } = processes.get(processId);
      return startProcess(lab, settings, workspace);
    },
    'producers.restart': async ({ process: id }) =>
      toView((await processes.restart(processes.get(id))).process),
    'producers.pause': ({ process: id }) => act(id, 'pause', (process) => process.pause()),
    'producers.resume': ({ process: id }) => act(id, 'resume', (process) => process.resume()),
    'producers.kill': ({ process: id }) => act(id, 'kill', (process) => process.kill()),
    'producers.begin': ({ process: id }) => act(id, 'begin', (process) => process.command({ kind: 'begin' })),
    'producers.commit': ({ process: id }) =>
      act(id, 'commit', (process) => process.command({ kind: 'commit' })),
    'producers.abort': ({ process: id }) => act(id, 'abort', (process) => process.command({ kind: 'abort' })),
    'producers.send': ({ process: id, count, template }) =>
      act(id, 'send', (process) => process.command({ kind: 'sendAsync', count, template })),
    'producers.flush': ({ process: id }) => act(id, 'send', (process) => process.command({ kind: 'flush' })),
    'producers.startAuto': ({ process: processId, perSecond, count, template }) =>
      processes
        .get(processId)
        .setAuto({ transactionsPerSecond: perSecond, recordsPerTransaction: count, template }),
    'producers.stopAuto': ({ process: processId }) =>
      processes.get(processId).setAuto({ transactionsPerSecond: 0 }),
    'producers.killInTransaction': ({ process: id }) =>
      act(id, 'kill', async (process) => {
        await process.command({ kind: 'haltInTransaction' });
        await process.kill();
      }),
    'producers.configure': async ({ process: id, settings }) => {
      const process = processes.get(id);
      await prepareLaunch(lab, settings, process.workspace);
      await process.kill();
      process.settings = settings;
      await processes.restart(process);
      return toView(process);
    },
    'producers.dismiss': ({ process: processId }) => {
      processes.dismiss(processId);
      lab.stepper.forget(processId);
    },
  };
}

/** Starts a process for the user, creating its topic if necessary. It may still be initialising when this resolves. */
export async function startProcess(
  lab: Lab,
  settings: ProducerSettings,
  workspace: Workspace,
): Promise<ProcessView> {
  await prepareLaunch(lab, settings, workspace);
  const { process } = await lab.processes.start(settings, { workspace });
  return describeProcess(lab, process);
}

async function prepareLaunch(lab: Lab, settings: ProducerSettings, workspace: Workspace): Promise<void> {
  lab.requireWritable();
  await lab.cluster.refresh?.();
  // Checked first, so that no topic is created for a rejected process.
  lab.workspaces.checkProcess(workspace, settings);
  if (settings.consumer !== undefined) await ensureTopic(lab, settings.consumer.topic);
  await ensureTopic(lab, settings.topic);
}

/** @throws {LabError} NO_SUCH_PROCESS if it was removed while a command ran. */
function describeProcess(lab: Lab, { id }: LabProcess): ProcessView {
  const process = lab.history.processes.find(id);
  if (process === undefined) throw createNoProcessError(id);
  return toProcessView(process, createPresentState(lab));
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
