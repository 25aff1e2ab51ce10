/** A user who presses the sandbox's buttons at random, and the logs by which two runs are compared without the player's help. */
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Task } from '#core/base/task.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { planRerun, readQuestion } from '#core/lab/commands/plan-rerun.ts';
import type { Lab } from '#core/lab/lab.ts';
import { Player } from '#core/lab/player/player.ts';
import type { Simulator } from '#core/lab/result/rerun.ts';
import type { CallName, InputOf } from '#core/lab-api/contract.ts';
import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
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
  // The processor copies orders to the refunds, where their keys must stay unique.
  const template = topic === TOPICS[0] ? TEMPLATE : { ...TEMPLATE, key: 'REF-{x}{n}' };
  const settings = { ...DEFAULT_SETTINGS, topic, template };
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

type Options = Partial<Parameters<typeof planRerun>[2] & { readonly source: string }>;

function conclude(answer: Awaited<ReturnType<Simulator>>) {
  if ('failure' in answer) return { verdict: 'incomplete', text: answer.failure.text, played: [] } as const;
  const { headline, body } = answer.slide.text.en;
  return { ...answer, text: `${headline} ${body}`.trim() };
}

/** Returns the answer that `fencepost rerun` gives about a lab's experiment. `text` is its English conclusion. */
export async function ask(original: SimLab, { source, ...options }: Options = {}) {
  const { lab } = original;
  const task = new Task({ clock: lab.clock });
  const question = await original.settle(
    readQuestion(lab, await lab.getSource({ source }), { unticked: [], settings: [], ...options }, task),
  );
  return conclude(await requireNonNull(lab.simulate, 'a simulator')(question));
}

/**
 * Starts an empty lab on simulated time that plays another's experiment, as the window does. `play` plays to the end, with a pause before
 * each step. Its `verdict` is the simulation's, or `same` if there was none, and `deviated` unless the played run ends as expected.
 */
export async function startRerun(original: SimLab, { source, ...options }: Options = {}) {
  const { lab } = original;
  const task = new Task({ clock: lab.clock });
  const defaults = { title: '', notes: [], unticked: [], settings: [], firstStop: 1 };
  original.latestAnswer = undefined;
  const plan = await original.settle(
    planRerun(lab, await lab.getSource({ source }), { ...defaults, ...options }, task),
  );
  const answer = original.latestAnswer as SimLab['latestAnswer'];
  const { verdict, text } = answer ? conclude(answer) : { verdict: 'same', text: '' };
  // The original's seed repeats its backoffs, and so the order of timeouts, but would give a new list the ID of a restored one.
  const seed = plan.experiment.steps.some(({ call }) => call === 'clients.restore') ? 2 : 1;
  const sim = await SimLab.start(plan.experiment.brokerCount, { seed });
  sim.lab.cluster.control?.setTransactionVersion(plan.experiment.transactionVersion);
  const player = new Player(sim.lab, createLabHandlers(sim.lab), plan);
  sim.lab.rerun = player;
  await sim.settle(player.next(0));
  const play = async (getPauseMs: (number: number) => number = () => 0, lastNumber = Infinity) => {
    for (let { next } = player.describe(); next && next.number <= lastNumber; { next } = player.describe()) {
      await sim.settle(sleep(sim.lab.clock, getPauseMs(next.number)));
      await sim.settle(player.next(next.number));
    }
    const view = player.describe();
    const { omissions } = plan.experiment;
    return { ...view, omissions, text, verdict: view.end?.isAsExpected ? verdict : 'deviated' };
  };
  return { sim, player, play };
}

/** Returns a line for each step, as the message of a failed assertion. */
export function formatPlayed({ played }: Pick<RerunView, 'played'>): string {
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
