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

/** Commands and states whose name in messages differs from their identifier. */
const DISPLAY_NAMES: { readonly [identifier: string]: string } = {
  frozen: 'paused',
};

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
  const createCommandHandler =
    (action: ProcessAction & ('begin' | 'commit' | 'abort' | 'close')) =>
    async ({ process: id }: { readonly process: string }): Promise<ProcessView> => {
      const process = requireAvailable(processes.get(id), action);
      await process.command({ kind: action });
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
    'producers.pause': async ({ process: id }) => {
      const process = requireAvailable(processes.get(id), 'pause');
      await process.pause();
      return toView(process);
    },
    'producers.resume': async ({ process: id }) => {
      const process = requireAvailable(processes.get(id), 'resume');
      await process.resume();
      return toView(process);
    },
    'producers.kill': async ({ process: id }) => {
      const process = requireAvailable(processes.get(id), 'kill');
      await process.kill();
      return toView(process);
    },
    'producers.begin': createCommandHandler('begin'),
    'producers.commit': createCommandHandler('commit'),
    'producers.abort': createCommandHandler('abort'),
    'producers.close': createCommandHandler('close'),
    'producers.send': async ({ process: id, count }) => {
      const process = requireAvailable(processes.get(id), 'send');
      await process.command({ kind: 'send', count, records: null });
      return toView(process);
    },
    'producers.dismiss': ({ process }) => {
      processes.dismiss(process);
      return null;
    },
  };
}

/**
 * Returns the process if the action is available in its current state.
 * @throws {LabError} COMMAND_UNAVAILABLE
 */
function requireAvailable(process: LabProcess, action: ProcessAction): LabProcess {
  if (!process.availableCommands().includes(action)) throw createUnavailableError(process, action);
  return process;
}

function createUnavailableError(process: LabProcess, action: string): Error {
  const transaction = process.reportedState?.state;
  const state = DISPLAY_NAMES[process.state] ?? process.state;
  const status = transaction === undefined ? state : `${state}, ${transaction}`;
  return labError(
    'COMMAND_UNAVAILABLE',
    labMessage('lab.commandUnavailable', {
      process: process.label,
      command: DISPLAY_NAMES[action] ?? action,
      state: status,
    }),
    process.state === 'frozen' ? 'hint.resume' : undefined,
  );
}
