import { expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SequenceLab } from '../../../../../support/lab/sequence-lab.ts';

const AT_LEAST_ONCE = { config: { 'enable.idempotence': 'false' } };

it.each([
  [1, false, 'lateIgnored'],
  [2, false, 'lateIgnored'],
  [1, true, 'lateApplied'],
  [2, true, 'lateRejected'],
] as const)(
  'describes an EndTxn released after its retry under TV%i (next transaction open: %s) as %s',
  async (version, beginsNext, name) => {
    const lab = await SequenceLab.start(version);
    const producer = await lab.startProducer({ transactionalId: 'pay' });
    const readStatus = async () => (await lab.readHeadline()).name;
    await lab.addFault('EndTxn', { kind: 'hold' });
    await lab.run(producer, 'begin');
    await lab.send(producer, 'A');
    await lab.run(producer, 'commit');
    if (beginsNext) {
      await lab.run(producer, 'begin');
      await lab.send(producer, 'B');
    }
    expect(await lab.readHeadline()).toMatchObject({ condition: 'overtaken' });
    const [frame = 0] = (await lab.view(producer)).heldFrames;
    await lab.calls['faults.release']({ frame, outcome: 'released' });
    await lab.sim.waitFor(async () => expect(await readStatus()).toBe(name));
  },
);

it('describes the deduplicated retry if a later batch was retried with it', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({});
  await lab.send(producer, 'A');
  await lab.addFault('Produce', { kind: 'loseResponse' });
  await lab.sendPipelined(producer, 2);
  await lab.sim.settle(sleep(lab.sim.lab.clock, 1000));
  const status = await lab.readHeadline();
  expect(status).toMatchObject({ name: 'deduplicated', offset: 1 });
});

it('describes a delayed request that is stored after its retry as a duplicate', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer(AT_LEAST_ONCE);
  await lab.addFault('Produce', { kind: 'delay', delayMs: 2000 });
  await lab.send(producer, 'A');
  await lab.sim.settle(sleep(lab.sim.lab.clock, 3000));
  const status = await lab.readHeadline();
  expect(status).toMatchObject({ name: 'duplicated', offset: 1 });
});

it.each([
  [{}, 'deduplicated'],
  [AT_LEAST_ONCE.config, 'duplicated'],
  [{ ...AT_LEAST_ONCE.config, retries: '0' }, 'storedLate'],
])('describes a request of a producer with %o that is released after its timeout', async (config, name) => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ config });
  await lab.addFault('Produce', { kind: 'hold' });
  await lab.sendPipelined(producer, 1);
  const [frame = 0] = (await lab.view(producer)).heldFrames;
  await lab.calls['faults.release']({ frame, outcome: 'released' });
  await lab.sim.waitFor(async () => expect((await lab.readHeadline()).name).toBe(name));
});

it('reports a record that was lost with acks=0 until the next write', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ config: { ...AT_LEAST_ONCE.config, acks: '0' } });
  const expectOutcome = (outcome: object) =>
    lab.sim.waitFor(async () => expect(await lab.readHeadline()).toMatchObject(outcome));
  await lab.addFault('Produce', { kind: 'loseRequest' });
  await lab.send(producer, 'A', 'B');
  await expectOutcome({ name: 'recordsLost', count: 2, cause: 'network' });
  await lab.send(producer, 'C');
  await expectOutcome({ name: 'stored', count: 1, offset: 0 });
});

it.each([
  [
    'pay',
    'reprocessing',
    { name: 'processed', topic: 'payments', readCount: 2 },
    { name: 'processed', readCount: 1 },
  ],
  [null, 'outputDuplicated', { name: 'offsetsCommitted' }, { name: 'offsetsCommitted' }],
])(
  'counts the reads of a restarted processor with transactional.id %s',
  async (transactionalId, restarted, committed, next) => {
    const lab = await SequenceLab.start();
    const { sim, calls } = lab;
    const producer = await lab.startProducer({});
    await lab.send(producer, 'A');
    const output = { topic: 'receipts', transactionalId };
    const input = {
      topic: 'payments',
      groupId: 'billing',
      isolation: 'read_committed',
      commitMode: 'manual',
    } as const;
    const processor = await sim.settle(Promise.resolve(calls['consumers.start']({ ...input, output })));
    const run = (call: 'producers.kill' | 'producers.restart' | 'producers.commit') =>
      sim.settle(Promise.resolve(calls[call]({ process: processor.id })));
    const expectOutcome = (outcome: object) =>
      sim.waitFor(async () => expect(await lab.readLatest(processor)).toMatchObject(outcome));
    await expectOutcome({ name: 'stored' });
    await run('producers.kill');
    await run('producers.restart');
    await expectOutcome({ name: restarted, readCount: 2 });
    await run('producers.commit');
    await sim.settle(sleep(sim.lab.clock, 1000));
    await expectOutcome(committed);

    await lab.send(producer, 'B');
    await expectOutcome({ name: 'stored' });
    await run('producers.commit');
    await expectOutcome(next);
  },
);
