/** Drives the sandbox as a user who explores it at random. */

import { expect } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { createProducerSettings } from './running-lab.ts';
import { sendRecords } from './send-records.ts';
import type { SimLab } from './sim-lab.ts';

const STEPS = 45;
const TOPICS = ['orders', 'payments'];
const FAULTS: readonly InputOf<'faults.add'>['action'][] = [
  { kind: 'hold' },
  { kind: 'hold', phase: 'response' },
  { kind: 'loseResponse' },
  { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' },
];

/** Returns the actions of a user who explores the sandbox. The first ones set it up. */
function createActions(sim: SimLab, random: SeededRandom): { readonly [name: string]: () => unknown } {
  const { lab } = sim;
  const calls = createLabHandlers(lab);
  const pick = <T>(items: readonly T[]): T => items[random.nextInt(items.length || 1)] as T;
  const list = async () => (await calls['producers.list']({})).value;
  const pickBroker = () => pick(lab.cluster.control?.brokers() ?? []);
  const startProducer = (transactionalId: string | null, config = {}) =>
    calls['producers.start'](createProducerSettings({ topic: pick(TOPICS), transactionalId, config }));
  const startConsumer = (output: InputOf<'consumers.start'>['output']) =>
    calls['consumers.start']({
      topic: 'orders',
      groupId: output ? 'processors' : 'readers',
      isolation: 'read_committed',
      commitMode: pick(['auto', 'manual'] as const),
      output,
    });
  const runCommand = async (wanted: readonly string[]) => {
    const offered = (await list()).flatMap(({ id, availableCommands }) =>
      availableCommands.filter((command) => wanted.includes(command)).map((command) => ({ id, command })),
    );
    if (offered.length === 0) return;
    const { id: processId, command } = pick(offered);
    const input = { process: processId, count: 1 + random.nextInt(4) };
    await (command === 'send' ? sendRecords(calls, input) : calls[`producers.${command}`](input));
  };
  const work = () => runCommand(['begin', 'send', 'commit', 'abort']);
  return {
    startTransactional: () => startProducer(pick(['a', 'b'])),
    startPlain: () => startProducer(null, { acks: '1', 'enable.idempotence': 'false' }),
    startConsumer: () => startConsumer(null),
    startProcessor: () => startConsumer({ topic: 'payments', transactionalId: 'processor' }),
    ...Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`work ${index}`, work])),
    disturb: () => runCommand(['pause', 'kill', 'startSecondInstance']),
    recover: () => runCommand(['resume', 'restart']),
    async auto() {
      const ref = { process: pick(await list())?.id ?? 'none' };
      await calls['producers.setRecords']({ ...ref, count: 2 });
      return calls['producers.startAuto'](ref);
    },
    addFault: () =>
      calls['faults.add']({
        match: { api: pick(['Produce', 'EndTxn']) },
        action: pick(FAULTS),
        when: { kind: 'once' },
      }),
    release: () =>
      calls['faults.release']({ frame: pick(lab.faults.held)?.exchange.frame ?? 1, outcome: 'released' }),
    crashBroker: () => calls['broker.crash'](pickBroker()),
    startBrokers: () => calls['broker.start'](null),
    startBrokersAgain: () => calls['broker.start'](null),
    growTopic: () => calls['topics.grow']({ topic: pick(TOPICS), partitions: 3 }),
    deleteTopic: () => calls['topics.delete']({ topic: 'payments' }),
    setVersion: () => calls['lab.setTransactionVersion']({ transactionVersion: pick([1, 2] as const) }),
    startDemo: () => calls['demo.act']({ kind: 'start', producer: 'A' }),
  };
}

/** Performs the actions of a seed, and yields a description of each once some simulated time has passed. */
export async function* exploreSandbox(sim: SimLab, seed: number): AsyncGenerator<string> {
  const random = new SeededRandom(seed * 7919);
  const actions = Object.entries(createActions(sim, random));
  for (let step = 0; step < STEPS; step++) {
    const [name, act] = requireNonNull(
      actions[step < 4 ? step : random.nextInt(actions.length)],
      'an action',
    );
    // A command can wait for a broker or a held message, so the run continues without it.
    void (async () => act())().catch((error) => expect(error).toBeInstanceOf(Error));
    await sim.settle(sleep(sim.lab.clock, [1, 20, 300][random.nextInt(3)] ?? 0));
    yield `step ${step} (${name})`;
  }
}
