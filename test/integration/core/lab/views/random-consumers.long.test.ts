/** The reason on an idle consumer's card is true, and its advice works. `REASON_SEEDS=1-100` runs more seeds, and prints the reasons. */

import { expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { type Access, ReasonCheck } from '../../../../support/lab/consumer-reasons.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';

type ProgramLab = Awaited<ReturnType<typeof startProgramLab>>;

const [FIRST = 1, LAST = FIRST] = (process.env['REASON_SEEDS'] ?? '1-2').split('-').map(Number);
const ROUNDS = 14;

function startLabConsumer({ driver: { call } }: ProgramLab): Access['start'] {
  return async ({ groupId, isolation }) => {
    const settings = { topic: 'orders', groupId, isolation };
    const { id } = await call('consumers.start', { ...settings, commitMode: 'auto', output: null });
    const find = async () => (await call('producers.list', {})).value.find((each) => each.id === id);
    const received = new Set<string>();
    return {
      ...settings,
      reset: 'earliest',
      async listReceived() {
        for (const { value } of (await find())?.consumption?.records ?? []) received.add(value ?? '');
        return [...received];
      },
      stop: () => call('producers.kill', { process: id }),
    };
  };
}

function startProgram({ sim, launch }: ProgramLab, protocol: string): Access['start'] {
  return async (subscription) => {
    const program = launch();
    const consumer = program.createConsumer({
      'group.id': subscription.groupId,
      'group.protocol': protocol,
      'isolation.level': subscription.isolation,
      'auto.offset.reset': subscription.reset,
      'allow.auto.create.topics': 'false',
      ...(protocol === 'classic' && { 'session.timeout.ms': '15000' }),
    });
    const received: string[] = [];
    let isRunning = true;
    consumer.subscribe([subscription.topic]);
    const polling = (async () => {
      while (isRunning) for (const { value } of await consumer.poll(200)) received.push(String(value));
    })().catch(() => undefined);
    return {
      ...subscription,
      listReceived: async () => [...received],
      async stop(isKill) {
        isRunning = false;
        if (isKill) program.kill();
        else await sim.settle(polling.then(() => consumer.close()));
      },
    };
  };
}

const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);

it.each(SEEDS.flatMap((seed) => ['lab', 'classic'].map((kind) => [kind, seed] as const)))(
  'gives the true reason of a %s consumer (seed %i)',
  async (kind, seed) => {
    const programs = await startProgramLab(seed % 2 === 0 ? 3 : 1);
    const { sim, lab, driver } = programs;
    const check = new ReasonCheck(
      {
        lab,
        call: driver.call,
        waitFor: (assertion) => sim.waitFor(assertion),
        sleep: (durationMs) => sim.settle(sleep(lab.clock, durationMs)),
        start: kind === 'lab' ? startLabConsumer(programs) : startProgram(programs, kind),
      },
      seed,
    );
    await check.run(ROUNDS);
    if (process.env['REASON_SEEDS'])
      process.stdout.write(check.results.map((each) => `${kind}: ${each}\n`).join(''));
    expect(check.results.filter((each) => each === 'unknown').length).toBeLessThanOrEqual(
      check.results.length / 20,
    );
  },
);
