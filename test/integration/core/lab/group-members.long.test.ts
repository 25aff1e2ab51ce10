import { expect, test } from 'vitest';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const CONSUMER = {
  topic: 'in',
  groupId: 'billing',
  isolation: 'read_committed',
  commitMode: 'auto',
  output: null,
} as const;
const PROCESSOR = {
  groupId: 'enricher',
  commitMode: 'manual',
  output: { topic: 'out', transactionalId: 'enricher-1' },
} as const;

async function setUp() {
  const sim = await SimLab.start();
  const calls = createLabHandlers(sim.lab);
  const run = <T>(result: T | Promise<T>) => sim.settle(Promise.resolve(result));
  const start = async (input: Partial<InputOf<'consumers.start'>> = {}) => {
    const { id } = await run(calls['consumers.start']({ ...CONSUMER, ...input }));
    const read = async () => (await calls['producers.list']({})).value.find((view) => view.id === id);
    return {
      process: id,
      act: (action: 'kill' | 'restart' | 'commit' | 'abort') =>
        run(calls[`producers.${action}`]({ process: id })),
      reaches: (expected: object) => sim.waitFor(async () => expect(await read()).toMatchObject(expected)),
      receives: (...keys: string[]) =>
        sim.waitFor(async () =>
          expect((await read())?.consumption?.records.map(({ key }) => key).sort()).toEqual(keys),
        ),
    };
  };
  const write = (...keys: string[]) =>
    run(
      sim.lab.writeSeedRecords(
        'in',
        keys.map((key) => ({ partition: 0, key, value: key })),
      ),
    );
  return { lab: sim.lab, calls, run, start, write };
}

const CAN_COMMIT = { availableCommands: expect.arrayContaining(['commit']) };

test('a processor does not offer Commit again while its poll delays the requested commit', async () => {
  const { calls, start, write } = await setUp();
  const processor = await start({ ...PROCESSOR, output: { topic: 'out', transactionalId: 'enricher-1' } });
  await write('a');
  await processor.reaches(CAN_COMMIT);
  await processor.act('commit');
  expect((await calls['producers.list']({})).value[0]?.availableCommands).not.toContain('commit');
});

test.each([
  { transactionalId: 'enricher-1', outputs: ['a', 'b'] },
  { transactionalId: null, outputs: ['a', 'a', 'b', 'b'] },
])(
  'a processor with transactional.id $transactionalId that is killed before its commit delivers $outputs',
  async ({ transactionalId, outputs }) => {
    const { start, write } = await setUp();
    const processor = await start({ ...PROCESSOR, output: { topic: 'out', transactionalId } });
    const consumer = await start({ topic: 'out' });
    await write('a', 'b');
    await processor.reaches(CAN_COMMIT);
    await processor.act('kill');
    await processor.act('restart');
    await processor.reaches(CAN_COMMIT);
    await processor.act('commit');
    await processor.reaches({
      consumption: {
        lag: 0,
        records: [false, false, true, true].map((isRedelivered) => ({ isRedelivered })),
      },
    });
    await consumer.reaches({ consumption: { lag: 0 } });
    await consumer.receives(...outputs);
  },
);

test('a processor repeats its input after an abort and after a rebalance', async () => {
  const { calls, start, write } = await setUp();
  const processor = await start(PROCESSOR);
  await write('a');
  await processor.reaches(CAN_COMMIT);
  await processor.act('abort');
  await processor.receives('a', 'a');
  await start({ ...PROCESSOR, output: { topic: 'out', transactionalId: 'enricher-2' } });
  await processor.receives('a', 'a', 'a');
  await calls['consumers.setCommitMode']({ process: processor.process, commitMode: 'auto' });
  await (await start({ topic: 'out' })).receives('a');
});

test('a group takes over the partitions of a killed member, and a restarted member finds new partitions', async () => {
  const { calls, run, start } = await setUp();
  const assigned = (...flags: boolean[]) => ({
    consumption: { partitions: flags.map((isAssigned) => ({ isAssigned })) },
  });
  const first = await start();
  const second = await start();
  await first.reaches(assigned(true, false));
  await second.act('kill');
  await first.reaches(assigned(true, true));
  await first.act('kill');
  await first.act('restart');
  await first.reaches(assigned(true, true));
  await run(calls['topics.grow']({ topic: 'in', partitions: 3 }));
  await first.reaches(assigned(true, true, true));
});

test.each(['in', 'out'])(
  'a processor continues after topic %s is deleted and created again',
  async (topic) => {
    const { lab, calls, run, start, write } = await setUp();
    const processor = await start({ ...PROCESSOR, commitMode: 'auto' });
    const consumer = await start({ topic: 'out' });
    await write('a');
    await consumer.receives('a');
    // Unlike an admin client, the sandbox also removes the processes that write to a deleted topic.
    await run(topic === 'in' ? calls['topics.delete']({ topic }) : lab.cluster.admin.deleteTopics([topic]));
    await (topic === 'in' ? processor : consumer).reaches({
      output: expect.arrayContaining([expect.objectContaining({ text: 'assigned: no partitions' })]),
      consumption: { partitions: [], records: [] },
    });
    await run(calls['topics.create']({ topic, partitions: 2 }));
    await write('a', 'b');
    await consumer.receives(...(topic === 'in' ? ['a', 'a', 'b'] : ['a', 'b']));
  },
);

test('a consumer reads a topic from its start if it is recreated between two metadata refreshes', async () => {
  const { calls, run, start, write } = await setUp();
  const consumer = await start();
  await write('a');
  await consumer.reaches({ consumption: { receivedCount: 1, lag: 0 } });
  await run(calls['topics.delete']({ topic: 'in' }));
  await run(calls['topics.create']({ topic: 'in', partitions: 2 }));
  await write('b', 'c');
  await consumer.receives('b', 'c');
});

test('a consumer keeps a Korean group.id in its client.id', async () => {
  const { start } = await setUp();
  const consumer = await start({ groupId: '정산 팀' });
  await consumer.reaches({ clientId: '정산 팀-A', consumption: { hasJoined: true } });
});

test.each(['broker.stop', 'broker.crash'] as const)(
  'a commit requested after %s completes when the broker is back',
  async (call) => {
    const { calls, run, start, write } = await setUp();
    const processor = await start(PROCESSOR);
    const consumer = await start({ topic: 'out' });
    await write('a');
    await processor.reaches(CAN_COMMIT);
    await run(calls[call](null));
    await processor.act('commit');
    await run(calls['broker.start'](null));
    await consumer.receives('a');
    await write('b');
    await processor.receives('a', 'b');
  },
);

test('rejects a processor whose output would return to its input', async () => {
  const { start } = await setUp();
  await start(PROCESSOR);
  await expect(start({ topic: 'out', output: { topic: 'in', transactionalId: null } })).rejects.toThrow(
    /endless loop/,
  );
});
