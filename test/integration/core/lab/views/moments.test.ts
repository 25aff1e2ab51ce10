/** The accounts that the models and the transcripts do not reach: holds, exports, traffic and eviction. */

import { expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { readRequestHistory } from '#core/lab/diagnosis/read-request-history.ts';
import { getHeadlines } from '#core/lab/views/moments/list-moments.ts';
import type { CallName, InputOf } from '#core/lab-api/contract.ts';
import { HOLD_MARKERS, HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import { formatCaption } from '../../../../../renderer/features/story/format-caption.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { sendRecords } from '../../../../support/lab/send-records.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';
import { readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';

const A = { process: 'A' };
const template = { key: 'p-{n}', value: 'item', headers: [] };
const english = createTranslator(() => 'en');

async function start({ brokers = 1 as 1 | 3, config = {} } = {}) {
  const sandbox = await SequenceLab.start(2, 1, brokers);
  const { sim, calls } = sandbox;
  const replay = new ReplayLab(sim);
  replay.live = { subject: 'sandbox' };
  await sandbox.startProducer({
    transactionalId: 'pay',
    config: { 'request.timeout.ms': '30000', ...config },
  });
  const wait = (ms: number) => sim.settle(sleep(sim.lab.clock, ms));
  return {
    sandbox,
    replay,
    wait,
    /** Does not wait for the call, which a hold can block. */
    async press<Name extends CallName>(name: Name, input: InputOf<Name>) {
      const send = () => sendRecords(calls, { ...(input as typeof A), count: 1, template });
      Promise.resolve(name === 'producers.send' ? send() : calls[name](input as never)).catch(
        () => undefined,
      );
      await wait(1_500);
    },
    async read() {
      const { moment, condition } = await calls['story.headline']({ isLive: true });
      const text = moment && formatCaption({ kind: 'moment', ...moment, condition }, english);
      return `${text?.headline} ${text?.body}`;
    },
  };
}

it('does not blame a takeover for an error from before it', async () => {
  const { press, read } = await start({ config: { 'max.request.size': '50' } });
  await press('producers.send', A);
  expect(await read()).toMatch(/^A send\(\) call by A failed.+RecordTooLargeException/);
  await press('producers.startSecondInstance', A);
  expect(await read()).toContain(toHeadline('zombie', { by: 'B' }));
  expect(await read()).not.toContain('RecordTooLarge');
});

it('tells the late request of a killed instance from its restarted process', async () => {
  const { sandbox, press, read, replay } = await start();
  await press('producers.send', A);
  await sandbox.addFault('EndTxn', { kind: 'hold' });
  for (const button of ['commit', 'kill', 'restart'] as const) await press(`producers.${button}`, A);
  expect(await read()).toContain('The EndTxn request from the earlier A is still held.');
  const [held] = (await sandbox.calls['faults.list']({})).value.held;
  await press('faults.release', { frame: held?.frame ?? 0, outcome: 'released' });
  const headline = toHeadline('fenced', {
    instance: 'earlier',
    call: 'commit',
    by: 'A',
    cause: 'newInstance',
  });
  expect(await read()).toContain(headline);
  const system = await sandbox.calls['diagrams.system']({});
  expect(system?.links.filter(({ message }) => message?.outcome === 'rejected')).toEqual([]);
  expect((await replay.expectSameWhenReopened()).steps.at(-1)?.en.headline).toBe(headline);
});

it('credits the coordinator with a commit that was decided before a kill', async () => {
  const { sandbox, press, replay } = await start({ brokers: 3 });
  await press('producers.send', A);
  await press('faults.add', HOLD_MARKERS);
  for (const button of ['commit', 'kill', 'restart'] as const) await press(`producers.${button}`, A);
  const [rule] = (await sandbox.calls['faults.list']({})).value.rules;
  await press('faults.remove', { id: rule?.id ?? 0 });
  const { steps } = await replay.expectSameWhenReopened();
  expect(steps.slice(2).map(({ en }) => [en.headline, en.body.includes('marker is held')])).toEqual([
    [toHeadline('decided', { marker: 'COMMIT', cause: 'commit' }), true],
    [toHeadline('process', { change: 'killed', isOpen: 'false' }), true],
    [toHeadline('process', { change: 'restarted', isOpen: 'false' }), true],
    [toHeadline('committed', { instance: 'earlier', isAlive: 'false', unblocks: 'nothing' }), false],
    [toHeadline('restarted', { abortEpoch: 'none' }), false],
  ]);
});

it('calls a commit decided only once it is replicated, also in the picture and in an export', async () => {
  const { sandbox, press, replay } = await start({ brokers: 3 });
  const readSystem = (at?: number) => sandbox.calls['diagrams.system']({ at });
  await press('producers.send', A);
  await press('faults.add', HOLD_REPLICATION);
  for (const call of ['producers.commit', 'producers.kill', 'faults.startStepping'] as const)
    await press(call, A);
  const at = sandbox.sim.lab.history.last;
  await press('faults.stopStepping', null);
  await press('broker.crash', { nodeId: (await readSystem())?.transactions[0]?.nodeId ?? 0 });
  const [rule] = (await sandbox.calls['faults.list']({})).value.rules;
  await press('faults.remove', { id: rule?.id ?? 0 });
  await press('producers.restart', A);
  expect((await readSystem(at))?.protocol?.records.at(-1)).toMatchObject({
    state: 'PrepareCommit',
    isUnreplicated: true,
  });
  const { steps } = await replay.expectSameWhenReopened();
  expect(
    steps.filter(({ en }) => /Prepare/.test(en.headline + en.body)).map(({ en }) => en.headline),
  ).toEqual([
    toHeadline('prepared', { marker: 'COMMIT' }),
    toHeadline('decisionLost', { marker: 'COMMIT' }),
    toHeadline('decided', { marker: 'ABORT', cause: 'fence', by: 'A' }),
  ]);
});

it('does not let a paused broker handle a request that a rule had held', async () => {
  const { sandbox, press } = await start({ brokers: 3 });
  await sandbox.addFault('Produce', { kind: 'hold' });
  const { id: processId } = await sandbox.startProducer({ config: { 'request.timeout.ms': '30000' } });
  await press('producers.send', { process: processId });
  const { frame = 0, nodeId = 0 } = (await sandbox.calls['diagrams.system']({}))?.protocol?.waiting[0] ?? {};
  await press('broker.pause', { nodeId });
  await press('faults.release', { frame, outcome: 'released' });
  expect(await sandbox.readHeadline()).toMatchObject({ name: 'delivered' });
});

it.each([{ name: 'released' }, { condition: { name: 'waiting', values: {} } }])(
  'tells a run again whose story version 0.5.0 stored with %o',
  async (outdated) => {
    const { press, replay } = await start();
    await press('producers.send', A);
    const path = await replay.export();
    const entries = await readEntries(path);
    const story = JSON.parse(String(entries.get('story.json')));
    Object.assign(story.steps[0].narration, outdated);
    writeEntries(path, entries.set('story.json', Buffer.from(JSON.stringify(story))));
    const { steps } = await replay.read(await replay.open(path));
    expect(steps.map(({ en }) => en)).toEqual((await replay.read()).steps.map(({ en }) => en));
  },
);

it.each([
  ['stored', { count: 30, isWhole: 'false' }],
  ['committed', { isAlive: 'true', marker: 'COMMIT', markers: 1, records: 30, deleted: 0, unblocks: 'true' }],
] as const)(
  'omits the partial count and the effect on the LSO that version 0.6.0 stored for %s',
  (name, stored) => {
    const values = { client: 'A', role: 'producer', partition: 'pay-0', offset: 7, ...stored };
    const { headline, body } = formatCaption({ kind: 'moment', name, values, condition: null }, english);
    expect(body).toContain('offset 7 of pay-0');
    expect(headline + body).not.toMatch(/30|unblocking/);
  },
);

it('does not take a repeated InitProducerId for a restart', async () => {
  const { sandbox } = await start();
  await sandbox.addFault('InitProducerId', { kind: 'loseResponse' });
  const producer = await sandbox.startProducer({ transactionalId: 'refund' });
  expect(await sandbox.readLatest(producer)).toMatchObject({ name: 'renewed', epoch: 1 });
});

it('does not take an injected epoch error for fencing', async () => {
  const { sandbox, press, read } = await start();
  await press('producers.startSecondInstance', A);
  await sandbox.addFault('Produce', { kind: 'error', error: 'INVALID_PRODUCER_EPOCH' });
  await press('producers.send', A);
  expect(await read()).toContain('An injected fault returned 47 INVALID_PRODUCER_EPOCH.');
});

it('keeps a fault in the headline during routine traffic, also when its events are evicted', async () => {
  const { sandbox, press, read, wait } = await start();
  const { history } = sandbox.sim.lab;
  const { id: processId } = await sandbox.startProducer({ transactionalId: 'refund' });
  await press('producers.setRecords', { process: processId, perSecond: 2, records: { template } });
  await press('producers.startAuto', { process: processId });
  await press('producers.kill', A);
  expect((await sandbox.calls['story.headline']({})).moment?.processId).toBe('B');
  history.trim(history.last);
  await wait(1_000);
  expect(await read()).toMatch(/^Producer A was killed\./);
  await press('lab.reset', { includeProgress: false });
  expect(await sandbox.calls['story.headline']({})).toEqual({ moment: null, condition: null });
});

it('names the successor when a resumed automatic producer commits', async () => {
  const { sandbox, press, replay, wait } = await start();
  const { history } = sandbox.sim.lab;
  await sandbox.addFault('EndTxn', { kind: 'loseRequest' });
  await press('producers.setRecords', { ...A, perSecond: 2, records: { template } });
  await press('producers.startAuto', A);
  await press('producers.pause', A);
  await press('producers.startSecondInstance', A);
  await press('producers.resume', A);
  await wait(35_000);
  expect(history.rejections.listLatest()).toEqual([]);
  expect(JSON.stringify(await replay.read())).toContain(
    toHeadline('fenced', { call: 'commit', by: 'B', cause: 'newInstance' }),
  );
});

it('keeps the clients of a fenced write for Doctor when its events are evicted', async () => {
  const { sandbox, press } = await start();
  const { history } = sandbox.sim.lab;
  await press('producers.send', A);
  await press('producers.startSecondInstance', A);
  await press('producers.send', A);
  const listWrites = () => readRequestHistory(history).rejections.filter(({ api }) => api === 'Produce');
  const before = listWrites();
  expect(before).toMatchObject([{ client: 'A', fencing: { by: 'B' } }]);
  history.trim(history.last);
  expect(listWrites()).toEqual(before);
});

it('forgets the evicted states of a moment that never ends', async () => {
  const { sandbox, press, wait } = await start();
  const { history } = sandbox.sim.lab;
  const { id: processId } = await sandbox.startProducer({});
  await press('producers.setRecords', { process: processId, perSecond: 10, records: { template } });
  await press('producers.startAuto', { process: processId });
  for (let round = 0; round < 2; round++) {
    const at = history.last;
    await wait(500);
    expect(getHeadlines(history).latest.at(at)?.name).toBe('stored');
    history.trim(history.last);
    await wait(500);
    expect(getHeadlines(history).latest.at(at)).toBeUndefined();
  }
});

it('reports a blocked LSO only for an absent owner or hidden records, and only in the topic of the headline', async () => {
  const { sandbox, press } = await start();
  const isReported = async (button: 'send' | 'pause' | 'resume' | 'commit' | 'abort', processId: string) => {
    await press(`producers.${button}`, { process: processId });
    return (await sandbox.readHeadline()).condition === 'blocked';
  };
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('other', 1));
  await sandbox.startProducer({ transactionalId: 'refund' });
  await sandbox.startProducer({ topic: 'other' });
  expect(await isReported('send', 'A')).toBe(false);
  expect(await isReported('pause', 'A')).toBe(true);
  expect(await isReported('send', 'C')).toBe(false);
  expect(await isReported('pause', 'C')).toBe(false);
  expect(await isReported('resume', 'A')).toBe(false);
  for (const button of ['send', 'abort', 'send'] as const) expect(await isReported(button, 'B')).toBe(false);
  expect(await isReported('commit', 'B')).toBe(true);
});

it('leaves the blocker of an excluded topic out of an export', async () => {
  const { sandbox, press, read, replay } = await start();
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('shown', 1));
  await press('producers.send', A);
  await press('producers.kill', A);
  await sandbox.send(await sandbox.startProducer({ topic: 'shown' }), 'x');
  for (const call of ['broker.stop', 'broker.start'] as const) await press(call, null);
  expect(await read()).toContain('payments-0');
  const { steps } = await replay.read(await replay.open(await replay.export({ topics: ['shown'] })));
  expect(steps.at(-1)?.en.headline).toBe(toHeadline('broker', { nodeId: 'only', change: 'started' }));
  expect(JSON.stringify(steps)).not.toContain('payments');
});

it('exports a rejected commit although its successor wrote to an excluded topic', async () => {
  const { sandbox, press, replay } = await start();
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('hidden', 1));
  await press('producers.send', A);
  const { id: processId } = await sandbox.startProducer({ transactionalId: 'pay', topic: 'hidden' });
  await press('producers.send', { process: processId });
  await press('producers.commit', A);
  const { steps } = await replay.read(await replay.open(await replay.export({ topics: ['payments'] })));
  expect(steps.at(-1)?.en.headline).toBe(
    toHeadline('fenced', { call: 'commit', by: 'B', cause: 'newInstance' }),
  );
  expect(JSON.stringify(steps)).not.toContain('hidden');
});
