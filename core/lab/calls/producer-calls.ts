import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { Lab } from '../lab.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import { validateProducer } from '../producers/validate-producer.ts';
import { toProcessView } from '../views/transaction-views.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';

/** Partition count of a topic that is created automatically for a new producer. */
const DEFAULT_PARTITIONS = 2;

type ProcessAction = ProcessView['can'][number];

/** Returns the handlers of the `producers.*` calls. */
export function createProducerCalls(lab: Lab): NamespaceHandlers<'producers'> {
  const { processes, bus } = lab;
  const toView = (process: LabProcess): ProcessView =>
    toProcessView(process, lab.history, (id) => lab.cluster.metadata.transaction(id));
  const start = async (settings: ProducerSettings, workspace: Workspace): Promise<ProcessView> => {
    // Checked first, so that no topic is created for a rejected producer.
    lab.workspaces.checkAccess(workspace, settings);
    if (lab.cluster.metadata.topic(settings.topic) === undefined) {
      await lab.createTopic(settings.topic, DEFAULT_PARTITIONS);
    }
    const { process } = await processes.start(settings, { workspace });
    return toView(process);
  };
  const act = async (id: string, action: ProcessAction, run: (process: LabProcess) => Promise<unknown>) => {
    const process = processes.get(id);
    if (!process.availableCommands().includes(action)) throw createUnavailableError(process, action);
    await run(process);
    return toView(process);
  };
  return {
    'producers.list': () => withSequence(bus, processes.all().map(toView)),
    'producers.validate': (settings) => {
      lab.workspaces.checkAccess('sandbox', settings);
      return validateProducer(lab, settings);
    },
    'producers.start': (settings) => start(settings, 'sandbox'),
    'producers.startSecondInstance': ({ process }) => {
      const { settings, workspace } = processes.get(process);
      return start(settings, workspace);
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
    'producers.close': ({ process: id }) => act(id, 'close', (process) => process.command({ kind: 'close' })),
    'producers.send': ({ process: id, count }) =>
      act(id, 'send', (process) => process.command({ kind: 'send', count, records: null })),
    'producers.dismiss': ({ process }) => processes.dismiss(process),
  };
}

function createUnavailableError(process: LabProcess, action: string): Error {
  const transaction = process.reportedState?.state;
  const state = process.state === 'frozen' ? 'paused' : process.state;
  const status = transaction === undefined ? state : `${state}, ${transaction}`;
  return labError(
    'COMMAND_UNAVAILABLE',
    labMessage('lab.commandUnavailable', { process: process.label, command: action, state: status }),
    process.state === 'frozen' ? 'hint.resume' : undefined,
  );
}
