import { expect, it, vi } from 'vitest';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';

it('shows a transaction as open if it commits while the lane is being read', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ transactionalId: 'pay' });
  await lab.run(producer, 'begin');
  await lab.send(producer, 'A');
  const { logs } = lab.sim.lab;
  vi.spyOn(logs, 'openPartition').mockImplementationOnce(async (partition) => {
    await producer.command({ kind: 'commit' });
    while (logs.describePartition(partition).logEndOffset < 2) await lab.waitForEvent('log.appended');
    return logs.openPartition(partition);
  });
  const readLanes = async () =>
    (await lab.calls['lanes.list']({ topics: ['payments'], recordsMax: 10 })).value;
  expect(await lab.sim.settle(readLanes())).toMatchObject([
    { lastStableOffset: 0, batches: [{ verdict: 'open' }] },
  ]);
  expect(await lab.sim.settle(readLanes())).toMatchObject([
    { lastStableOffset: 2, batches: [{ verdict: 'committed' }, { verdict: 'marker-commit' }] },
  ]);
});

it.each([
  ['NOT_LEADER_OR_FOLLOWER', 0],
  ['INVALID_RECORD', 1],
] as const)('after a later append, lists a write rejected with %s %i times', async (error, count) => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ config: { 'enable.idempotence': 'false', retries: '0' } });
  const listRejected = () => lab.sim.lab.history.rejections.list({ topic: 'payments', partition: 0 });
  await lab.send(producer, 'A');
  await lab.addFault('Produce', { kind: 'error', error });
  await lab.send(producer, 'B').catch(() => undefined);
  expect(listRejected()).toHaveLength(1);
  await lab.send(producer, 'C');
  expect(listRejected()).toHaveLength(count);
});

it('reads the records of the drawn topics and of a few others, however many the lab has', async () => {
  const { sim, calls } = await SequenceLab.start();
  const topics = Array.from({ length: 12 }, (_, index) => `orders-${10 + index}`);
  const records = Array.from({ length: 200 }, (_, index) => ({ partition: 0, key: `k${index}`, value: 'v' }));
  for (const topic of topics) {
    await sim.settle(sim.lab.createTopic(topic, 1));
    await sim.settle(sim.lab.writeSeedRecords(topic, records));
  }
  const open = vi.spyOn(sim.lab.logs, 'openPartition');
  const watch = vi.spyOn(sim.lab, 'watch');
  const input = { topics, drawnTopics: ['orders-20'], recordsMax: 200 };
  const { value: lanes } = await sim.settle(Promise.resolve(calls['lanes.list'](input)));

  const read = [...topics.slice(0, 4), 'orders-20'];
  expect(open.mock.calls.map(([{ topic }]) => topic)).toEqual(read);
  expect(watch.mock.calls.flat()).toEqual(read);
  expect(lanes).toMatchObject(topics.map((topic) => ({ topic, logEndOffset: 200 })));
  expect(lanes.flatMap(({ topic, isUnread }) => (isUnread ? [] : topic))).toEqual(read);
});
