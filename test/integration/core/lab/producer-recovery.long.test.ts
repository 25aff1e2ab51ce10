import { describe, expect, it } from 'vitest';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { findCardHint } from '../../../../renderer/features/sandbox/clients/card-hint.ts';
import { suggestCommand } from '../../../../renderer/features/sandbox/next/next-action.ts';
import { createProducerSettings } from '../../../support/lab/running-lab.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const A = { process: 'A' };
const B = { process: 'B' };
const records = { count: 1, template: { key: 'p-{n}', value: 'v', headers: [] } };

/** Starts producer A, which has sent `p-1` in an open transaction. */
async function start(transactionVersion: 1 | 2) {
  const sim = await SimLab.start();
  const call = <N extends CallName>(name: N, input: InputOf<N>) =>
    sim.settle(Promise.resolve(createLabHandlers(sim.lab)[name](input as never))) as Promise<OutputOf<N>>;
  const expectCard = ({ process: processId }: typeof A, expected: object) =>
    sim.waitFor(async () => {
      const view = (await call('producers.list', {})).value.find(({ id }) => id === processId) as ProcessView;
      const hint = findCardHint(view, await call('lab.describe', null))?.name;
      const calls = view.availableCommands.filter((each) => /send|commit|abort/.test(each));
      expect({ ...view, hint, calls, next: suggestCommand(view) }).toMatchObject(expected);
    });
  const send = async (client: typeof A) => {
    await expectCard(client, { calls: expect.arrayContaining(['send']) });
    await sendRecords(call, { ...client, ...records });
    await call('producers.flush', client);
  };
  const expectCommitted = (keys: string, topic = 'orders') =>
    sim.waitFor(async () => {
      const { value } = await call('lanes.list', { topics: [topic], recordsMax: 50 });
      const committed = value[0]?.batches.filter(({ verdict }) => verdict === 'committed');
      expect(committed?.flatMap((batch) => batch.records.map(({ key }) => key)).join(' ')).toBe(keys);
    });
  await call('lab.setTransactionVersion', { transactionVersion });
  const config = { 'max.block.ms': '3000' };
  await call('sandbox.load', {
    topics: ['orders', 'out'].map((name) => ({ name, partitions: 1 })),
    producers: [createProducerSettings({ transactionalId: 'tx', config })],
  });
  await send(A);
  return { sim, call, send, expectCard, expectCommitted };
}

describe.each([1, 2] as const)('under TV%i', (version) => {
  it.each(['commit', 'abort'] as const)('offers only the retry after %s timed out', async (ending) => {
    const { call, send, expectCard, expectCommitted } = await start(version);
    await call('broker.stop', null);
    await expect(call(`producers.${ending}`, A)).rejects.toThrow('Timeout');
    const retry = { calls: [ending], next: ending, hint: 'callTimedOut' };
    await expectCard(A, retry);
    await call('broker.start', null);
    await expectCard(A, { ...retry, clientState: { transaction: 'READY' } });
    await call(`producers.${ending}`, A);
    await expectCard(A, { hint: undefined });
    await send(A);
    await call('producers.commit', A);
    await expectCommitted(ending === 'commit' ? 'p-1 p-2' : 'p-2');
  });

  it('retries a commit in auto-send without skipping a key', async () => {
    const { call, expectCard, expectCommitted } = await start(version);
    await call('broker.stop', null);
    await expect(call('producers.commit', A)).rejects.toThrow('Timeout');
    await call('broker.start', null);
    await expectCard(A, { clientState: { transaction: 'READY' } });
    await call('producers.setRecords', { ...A, records, perSecond: 1 });
    await call('producers.startAuto', A);
    await expectCommitted('p-1 p-2 p-3');
  });

  it.each(['commit', 'abort'] as const)('retries the %s of a processor', async (ending) => {
    const { sim, call, send, expectCard, expectCommitted } = await start(version);
    await call('producers.commit', A);
    const consumer = {
      role: 'processor',
      topic: 'orders',
      groupId: 'g',
      isolation: 'read_committed',
      commitMode: 'manual',
    } as const;
    const settings = {
      ...sim.lab.processes.get('A').settings,
      transactionalId: 'copy',
      topic: 'out',
      consumer,
    };
    await sim.settle(sim.lab.processes.start(settings, { workspace: 'sandbox' }));
    await expectCard(B, { calls: ['commit', 'abort'] });
    await call('broker.stop', null);
    await call(`producers.${ending}`, B);
    await expectCard(B, { calls: [], hint: 'callRetried' });
    await call('broker.start', null);
    await call('consumers.setCommitMode', { ...B, commitMode: 'auto' });
    await send(A);
    await call('producers.commit', A);
    await expectCommitted('p-1 p-2', 'out');
  });

  it.each(['second instance', 'restart', 'relaunch'])(
    'continues after the last committed key in a %s',
    async (way) => {
      const { sim, call, send, expectCommitted } = await start(version);
      await call('producers.commit', A);
      await send(A);
      await call('producers.commit', A);
      await send(A);
      if (way === 'relaunch') await sim.relaunch();
      if (way === 'restart') await call('producers.kill', A);
      const { id } = await call(
        way === 'second instance' ? 'producers.startSecondInstance' : 'producers.restart',
        A,
      );
      await send({ process: id });
      await call('producers.commit', { process: id });
      await expectCommitted('p-1 p-2 p-3');
    },
  );

  it('counts a commit whose response the killed producer never received', async () => {
    const { call, send, expectCard, expectCommitted } = await start(version);
    await call('faults.add', { match: { api: 'EndTxn' }, action: { kind: 'loseResponse' } });
    await expect(call('producers.commit', A)).rejects.toThrow('Timeout');
    await call('producers.kill', A);
    await call('producers.startSecondInstance', A);
    await send(B);
    await call('producers.commit', B);
    await expectCommitted('p-1 p-2');
    await expectCard(A, { hint: 'wouldFence' });
  });

  it.each([false, true])(
    'predicts the result of Abort after a transaction timeout (sent again: %s)',
    async (sends) => {
      const { call, send, expectCard, expectCommitted } = await start(version);
      await call('transactions.skipToTimeout', { transactionalId: 'tx' });
      await expectCard(A, { coordinatorState: { transaction: 'CompleteAbort' } });
      if (sends) await send(A);
      if (version === 1) {
        await expectCard(A, { hint: 'timedOutV1', next: 'kill' });
        await expect(call('producers.abort', A)).rejects.toThrow();
        await expectCard(A, { hint: 'fatal', next: 'kill' });
        await call('producers.kill', A);
        await call('producers.restart', A);
      } else {
        await expectCard(A, { hint: 'timedOutV2', next: 'abort' });
        await call('producers.abort', A);
      }
      await send(A);
      await call('producers.commit', A);
      await expectCommitted(version === 1 ? 'p-1' : `p-${sends ? 3 : 2}`);
    },
  );

  it('reports another transaction version until the producer restarts', async () => {
    const { call, expectCard } = await start(version);
    await call('lab.setTransactionVersion', { transactionVersion: version === 1 ? 2 : 1 });
    await call('producers.commit', A);
    await expectCard(A, { hint: 'otherVersion', transactionVersion: version });
    await call('producers.kill', A);
    await call('producers.restart', A);
    await expectCard(A, { state: 'running', hint: undefined });
  });
});
