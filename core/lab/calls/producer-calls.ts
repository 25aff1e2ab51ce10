import { labError } from '#core/lab-api/lab-error.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { Lab } from '../lab.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import type { ProducerCommand } from '../producers/producer-messages.ts';
import { validateProducer } from '../producers/validate-producer.ts';
import { toProcessView } from '../views/transaction-views.ts';
import { type CallsOf, snapshot } from './calls-of.ts';

/** Partitions of a topic that is made because a producer was to write to it. */
const DEFAULT_PARTITIONS = 2;

/** Commands and states whose name in messages differs from their identifier. */
const DISPLAY_NAMES: { readonly [identifier: string]: string } = {
  freeze: 'pause',
  thaw: 'resume',
  frozen: 'paused',
};

type Act = ProcessView['can'][number];

export function producerCalls(lab: Lab): CallsOf<'producers'> {
  const { stage, bus } = lab;
  const view = (process: LabProcess): ProcessView =>
    toProcessView(process, lab.history, (id) => lab.transaction(id));
  const start = async (settings: ProducerSettings, workspace: Workspace): Promise<ProcessView> => {
    // Checked first, so that a rejected producer does not leave a new topic behind.
    lab.workspaces.checkAccess(workspace, settings);
    if (lab.broker.topics.get(settings.topic) === undefined) {
      await lab.createTopic(settings.topic, DEFAULT_PARTITIONS);
    }
    const { process } = await stage.start(settings, { workspace });
    return view(process);
  };
  const clientCall =
    (act: Act & ('begin' | 'commit' | 'abort' | 'close')) =>
    async ({ process: id }: { readonly process: string }): Promise<ProcessView> => {
      const process = able(stage.get(id), act);
      await process.command({ kind: act });
      return view(process);
    };
  return {
    'producers.list': () => snapshot(bus, stage.all().map(view)),
    'producers.validate': (settings) => {
      lab.workspaces.checkAccess('sandbox', settings);
      return validateProducer(lab, settings);
    },
    'producers.start': (settings) => start(settings, 'sandbox'),
    'producers.twin': ({ process }) => {
      const { settings, workspace } = stage.get(process);
      return start(settings, workspace);
    },
    'producers.restart': async ({ process: id }) => view((await stage.restart(stage.get(id))).process),
    'producers.freeze': async ({ process: id }) => {
      const process = able(stage.get(id), 'freeze');
      await process.freeze();
      return view(process);
    },
    'producers.thaw': async ({ process: id }) => {
      const process = able(stage.get(id), 'thaw');
      await process.thaw();
      return view(process);
    },
    'producers.kill': async ({ process: id }) => {
      const process = able(stage.get(id), 'kill');
      await process.kill();
      return view(process);
    },
    'producers.begin': clientCall('begin'),
    'producers.commit': clientCall('commit'),
    'producers.abort': clientCall('abort'),
    'producers.close': clientCall('close'),
    'producers.send': async ({ process: id, count }) => {
      const process = able(stage.get(id), 'send');
      await process.command({ kind: 'send', count, records: null });
      return view(process);
    },
    'producers.setRate': async ({ process: id, transactionsPerSecond }) => {
      const process = stage.get(id);
      if (process.state !== 'running') throw cannot(process, 'change its rate');
      const command: Omit<Extract<ProducerCommand, { kind: 'setRate' }>, 'id'> = {
        kind: 'setRate',
        transactionsPerSecond,
      };
      await process.command(command);
      process.rate = transactionsPerSecond;
      return view(process);
    },
    'producers.dismiss': ({ process }) => {
      stage.dismiss(process);
      return null;
    },
  };
}

/** The process, if this makes sense for it now. */
function able(process: LabProcess, act: Act): LabProcess {
  if (!process.can().includes(act)) throw cannot(process, act);
  return process;
}

function cannot(process: LabProcess, act: string): Error {
  const transaction = process.belief?.state;
  const state = DISPLAY_NAMES[process.state] ?? process.state;
  const standing = transaction === undefined ? state : `${state}, ${transaction}`;
  return labError(
    'NOT_NOW',
    `${process.label} cannot ${DISPLAY_NAMES[act] ?? act}: it is ${standing}.`,
    process.state === 'frozen' ? `Resume ${process.label} first.` : null,
  );
}
