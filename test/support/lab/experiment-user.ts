/** A user who presses the sandbox's buttons at random, and the logs by which two runs are compared without the player's help. */
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Task } from '#core/base/task.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { planRerun } from '#core/lab/experiment/plan-rerun.ts';
import { Player } from '#core/lab/experiment/player.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { CallName, InputOf } from '#core/lab-api/contract.ts';
import type { RerunOptions, RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../renderer/features/sandbox/producer/producer-form.ts';
import { SimLab } from './sim-lab.ts';

const TOPICS = ['shop.orders', 'shop.refunds'] as const;
const CLIENTS_MAX = 6;
const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
const TEMPLATE = {
  key: 'ORD-{x}{n}',
  value: `{"note":"${NOTE}","order":"{x}{n}","footer":"${NOTE}"}`,
  headers: [],
};
const FAULTS: readonly InputOf<'faults.add'>['action'][] = [
  { kind: 'loseResponse' },
  { kind: 'loseRequest' },
  { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' },
  { kind: 'error', error: 'INVALID_RECORD' },
];

type Press = { [Name in CallName]: readonly [Name, InputOf<Name>] }[CallName];

/** Returns what the sandbox offers, with the likelier presses several times. */
async function listPresses(lab: Lab, pick: <T>(items: readonly T[]) => T): Promise<readonly Press[]> {
  const calls = createLabHandlers(lab);
  const { value: clients } = await calls['producers.list']({});
  const { value: faults } = await calls['faults.list']({});
  const brokers = lab.cluster.control?.brokers() ?? [];
  if (brokers.some(({ state }) => state !== 'running') && pick([true, brokers.length === 1]))
    return [['broker.start', null]];
  const topic = pick(TOPICS);
  const settings = { ...DEFAULT_SETTINGS, topic, template: TEMPLATE };
  const reader = {
    topic: TOPICS[0],
    isolation: 'read_committed',
    commitMode: pick(['auto', 'manual'] as const),
  } as const;
  const starts: Press[] = [
    ['producers.start', { ...settings, transactionalId: pick(['order-svc', 'refund-svc']) }],
    [
      'producers.start',
      {
        ...settings,
        config: { ...settings.config, ...pick([GUARANTEES.atLeastOnce, GUARANTEES.idempotent]) },
      },
    ],
  ];
  if (clients.length < 2) return starts.slice(clients.length, clients.length + 1);
  starts.push(
    ['consumers.start', { ...reader, groupId: 'billing', output: null }],
    [
      'consumers.start',
      { ...reader, groupId: 'enricher', output: { topic: TOPICS[1], transactionalId: 'enricher-1' } },
    ],
  );
  const offered = clients.flatMap(({ id, availableCommands }) =>
    availableCommands.flatMap((name): Press[] => {
      if (name === 'startSecondInstance' && clients.length >= CLIENTS_MAX) return [];
      const weight = name === 'send' ? 6 : ['commit', 'resume', 'restart'].includes(name) ? 4 : 1;
      return Array(weight).fill([`producers.${name}`, { process: id }]);
    }),
  );
  const { id, clientId, openTransaction, role, settings: own } = pick(clients);
  const waiting = faults.held.flatMap(({ frame }): Press[] => [
    ...Array(10).fill(['faults.release', { frame, outcome: 'released' }]),
    ['faults.release', { frame, outcome: 'dropped' }],
    ['faults.timeOut', { frame }],
  ]);
  return [
    ...(clients.length < CLIENTS_MAX ? starts : []),
    ...offered,
    ...waiting,
    ...(role === 'producer'
      ? [['producers.setRecords', { process: id, count: pick([1, 2, 5]) }] as const]
      : []),
    ...(openTransaction
      ? [['transactions.skipToTimeout', { transactionalId: own.transactionalId ?? '' }] as const]
      : []),
    ['faults.add', { match: { api: 'Produce', clientId }, action: pick(FAULTS) }],
    faults.stepping.isOn ? ['faults.stopStepping', null] : ['faults.startStepping', { process: id }],
    ['topics.rollSegment', { topic, partition: 0, isConfirmed: false }],
    [pick(['broker.crash', 'broker.stop'] as const), { nodeId: pick(brokers).nodeId }],
  ];
}

/** Presses `count` buttons, and calls `wait` after each. The lab may refuse one, and a commit can outlast later presses. */
export async function pressAtRandom(
  lab: Lab,
  seed: number,
  count: number,
  wait: () => Promise<unknown>,
): Promise<void> {
  const random = new SeededRandom(seed * 7919);
  const pick = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const calls = createLabHandlers(lab);
  await calls['lab.setTransactionVersion']({ transactionVersion: seed % 2 === 0 ? 2 : 1 });
  for (let step = 0; step < count; step++) {
    const [name, input] = pick(await listPresses(lab, pick));
    void (async () => calls[name](input as never))().catch(() => undefined);
    await wait();
  }
}

/** Returns each stored record with its status and epoch, and each fatal error. Concurrent writes have no order, so they are sorted. */
export async function readLogs(lab: Lab): Promise<readonly string[]> {
  const calls = createLabHandlers(lab);
  const { value: lanes } = await calls['lanes.list']({ topics: [], recordsMax: 1000 });
  const { value: clients } = await calls['producers.list']({});
  return [
    ...lanes.flatMap(({ topic, partition, batches }) =>
      batches.flatMap(({ records, marker, verdict, producerEpoch, isTransactional, processId }) =>
        (marker ? [] : records).map(
          ({ key }) =>
            `${topic}-${partition} ${processId} ${key} ${verdict} ${isTransactional && producerEpoch}`,
        ),
      ),
    ),
    ...clients.map(({ id, state, fatalException = '' }) => `${id} ${state} ${fatalException}`),
  ].sort();
}

/** Starts an empty lab on simulated time that plays another's experiment. `play` plays to the end, with a pause before each step. */
export async function startRerun(
  original: SimLab,
  { source, ...options }: Partial<RerunOptions & { readonly source: string }> = {},
) {
  const { lab } = original;
  const task = new Task({ clock: lab.clock });
  const defaults = { title: '', unticked: [], settings: [], firstStop: 1 };
  const plan = await original.settle(
    planRerun(lab, await lab.getSource({ source }), { ...defaults, ...options }, task),
  );
  // The original's seed repeats its backoffs, and so the order of timeouts, but would give a new list the ID of a restored one.
  const seed = plan.steps.some(({ step }) => step.call === 'clients.restore') ? 2 : 1;
  const sim = await SimLab.start(plan.experiment.brokerCount, { seed });
  sim.lab.cluster.control?.setTransactionVersion(plan.transactionVersion);
  const player = new Player(sim.lab, createLabHandlers(sim.lab), plan);
  sim.lab.rerun = player;
  await sim.settle(player.next(0));
  const play = async (
    getPauseMs: (number: number) => number = () => 0,
    lastNumber = Infinity,
  ): Promise<RerunView> => {
    for (let { next } = player.describe(); next && next.number <= lastNumber; { next } = player.describe()) {
      await sim.settle(sleep(sim.lab.clock, getPauseMs(next.number)));
      await sim.settle(player.next(next.number));
    }
    return player.describe();
  };
  return { sim, player, play };
}

/** Returns a line for each step, as the message of a failed assertion. */
export function formatPlayed({ played }: RerunView): string {
  return played
    .map(({ number, step, status, outcome, reason }) => {
      const details = status === 'same' ? [] : [step.outcome, outcome, reason?.text];
      const input = JSON.stringify(step.input, (key, value) =>
        /^(template|config)$/.test(key) ? undefined : value,
      );
      return `${number} ${status} ${step.call} ${input} ${step.busy ? `busy: ${step.busy}` : ''} ${step.origin ?? ''} ${details.map((each) => JSON.stringify(each))}`;
    })
    .join('\n');
}
