import { expect, it } from 'vitest';
import { errorCode } from '#core/protocol/errors.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { describeStatus } from '../../../../../renderer/drawings/system/client-labels.ts';
import { classifyProcess } from '../../../../../renderer/features/processes/inspector/process-details.ts';
import { getBroker } from '../../../../support/lab/embedded-broker.ts';
import { createProducerSettings } from '../../../../support/lab/running-lab.ts';
import { SandboxLab } from '../../../../support/lab/sandbox-lab.ts';

async function classifyAll({ calls }: SandboxLab): Promise<readonly string[]> {
  return (await calls['producers.list']({})).value.map(classifyProcess);
}

it.each([1, 2] as const)(
  'classifies only a live, superseded producer as a zombie under TV%i',
  async (version) => {
    const sandbox = await SandboxLab.start(version);
    const { lab } = sandbox;
    const first = await sandbox.openTransaction('sandbox', 'payments', 'mine');
    await first.command({ kind: 'commit' });
    expect(await classifyAll(sandbox)).toEqual(['idle']);
    await sandbox.beginAndSend(first);
    lab.cluster.control?.skipToTimeout('mine');
    expect(await classifyAll(sandbox)).toEqual(['timedOut']);

    const second = await sandbox.openTransaction('sandbox', 'payments', 'mine');
    expect(await classifyAll(sandbox)).toEqual(['zombie', 'inTransaction']);
    await second.kill();
    expect(await classifyAll(sandbox)).toEqual(['zombie', 'deadWithTransaction']);
    lab.cluster.control?.skipToTimeout('mine');
    expect(await classifyAll(sandbox)).toEqual(['zombie', 'dead']);

    await expect(first.command({ kind: 'commit' })).rejects.toThrow();
    await (
      await lab.processes.start(createProducerSettings({ transactionalId: null }), { workspace: 'sandbox' })
    ).ready;
    expect(await classifyAll(sandbox)).toEqual(['fatal', 'dead', 'nonTransactional']);
  },
);

it.each([
  ['PRODUCER_FENCED', 'fenced'],
  ['TRANSACTIONAL_ID_AUTHORIZATION_FAILED', 'fails'],
] as const)('shows the fatal error %s with the glyph %s', async (error, glyph) => {
  const sandbox = await SandboxLab.start();
  const process = await sandbox.openTransaction('sandbox', 'payments', 'mine');
  getBroker(sandbox.lab).interceptor.onRequest(EndTxn.key, () => ({
    kind: 'respond',
    response: { errorCode: errorCode(error) },
  }));
  await expect(process.command({ kind: 'commit' })).rejects.toThrow();
  await expect.poll(() => process.state).toBe('fenced');
  const { value } = await sandbox.calls['producers.list']({});
  expect(value.map((view) => describeStatus(view, String).glyph)).toEqual([glyph]);
});
