import { expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { describeLastWrite } from '../../../../../renderer/features/sandbox/status/last-write.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';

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
    const readStatus = async () => describeLastWrite((await lab.view(producer)).items)?.name;
    await lab.addFault('EndTxn', { kind: 'hold' });
    await lab.run(producer, 'begin');
    await lab.send(producer, 'A');
    await lab.run(producer, 'commit');
    if (beginsNext) {
      await lab.run(producer, 'begin');
      await lab.send(producer, 'B');
    }
    expect(await readStatus()).toBe('overtaken');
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
  const status = describeLastWrite((await lab.view(producer)).items);
  expect(status).toMatchObject({ name: 'deduplicated', params: { offset: 1 } });
});

it('does not describe the previous commit after an empty transaction', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ transactionalId: 'pay' });
  const readStatus = async () => describeLastWrite((await lab.view(producer)).items)?.name;
  await lab.run(producer, 'begin');
  await lab.send(producer, 'A');
  await lab.run(producer, 'commit');
  await lab.sim.waitFor(async () => expect(await readStatus()).toBe('committed'));
  await lab.run(producer, 'begin');
  await lab.run(producer, 'abort');
  expect(await readStatus()).toBeUndefined();
});

it('describes a delayed request that is stored after its retry as a duplicate', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer(AT_LEAST_ONCE);
  await lab.addFault('Produce', { kind: 'delay', delayMs: 2000 });
  await lab.send(producer, 'A');
  await lab.sim.settle(sleep(lab.sim.lab.clock, 3000));
  const status = describeLastWrite((await lab.view(producer)).items);
  expect(status).toMatchObject({ name: 'duplicated', params: { offset: 1 } });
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
  await lab.sim.waitFor(async () =>
    expect(describeLastWrite((await lab.view(producer)).items)?.name).toBe(name),
  );
});
