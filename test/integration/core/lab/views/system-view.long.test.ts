import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { formatRiseReason } from '../../../../../renderer/drawings/system/client-labels.ts';
import { describeLink } from '../../../../../renderer/drawings/system/message-labels.ts';
import { listReadable } from '../../../../../renderer/drawings/system/readable-records.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { EXTERNAL_APP, USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { createProducerSettings } from '../../../../support/lab/running-lab.ts';
import { sendRecords } from '../../../../support/lab/send-records.ts';
import { startUsedLab } from '../../../../support/lab/used-lab.ts';

const { t } = createTranslator(() => 'en');
const template = { key: 'p-{n}', value: 'v', headers: [] };
const member = {
  topic: USED_TOPIC,
  groupId: 'billing',
  isolation: 'read_uncommitted',
  commitMode: 'auto',
  output: null,
} as const;
const A = { process: 'A' };

function drive(driver: ReplayLab) {
  const { sim } = driver;
  const call = <N extends CallName>(name: N, input: InputOf<N>): Promise<OutputOf<N>> =>
    sim.settle((async () => (await driver.calls[name](input as never)) as never)());
  const read = async (at?: number) =>
    requireNonNull(await driver.calls['diagrams.system']({ at }), 'a system view');
  const listLinks = async () => {
    const view = await read();
    return view.links.map((link) => describeLink(link, view, t));
  };
  return {
    driver,
    sim,
    call,
    read,
    listLinks,
    send: () => sendRecords(call, { ...A, count: 1, template }),
    expectLink: (text: string) => sim.waitFor(async () => expect(await listLinks()).toContain(text)),
    expectStatuses: (...statuses: string[]) =>
      sim.waitFor(async () => expect((await read()).clients.map(({ status }) => status)).toEqual(statuses)),
    async explain() {
      const { rises = [] } = (await read()).transactions[0] ?? {};
      return rises.map((rise) => `${rise.epoch} (${formatRiseReason(rise, t)})`).join(', then to ');
    },
  };
}

/** Starts producer A, which sends one record without an explicit Begin. */
async function openTransaction(transactionVersion: TransactionVersion) {
  const driver = await ReplayLab.start();
  const lab = drive(driver);
  await lab.call('lab.setTransactionVersion', { transactionVersion });
  await driver.user.startProducer();
  await lab.send();
  await lab.expectLink('Producer A → payments-0 (p-1, e0: stored)');
  return lab;
}

it('keeps a zombie, its rejected write and the reason after hundreds of later transactions', async () => {
  const lab = drive(await startUsedLab());
  const view = await lab.read();
  expect(view.clients).toMatchObject([
    { id: 'A', status: 'zombie', heldEpoch: { epoch: 2, currentEpoch: 304, replacedBy: 'B' } },
    { id: 'B', status: 'running', heldEpoch: { epoch: 304, standing: 'current' } },
    { clientId: EXTERNAL_APP.clientId, status: 'left', settings: null },
  ]);
  expect(view.topics.map(({ name }) => name)).toEqual([EXTERNAL_APP.topic, USED_TOPIC]);
  expect(await lab.listLinks()).toContain(
    'Producer A → payments-1 (dave, e2: rejected, INVALID_PRODUCER_EPOCH)',
  );
  expect(await lab.explain()).toContain('4 (B started as a new instance)');
});

it('expires the session of a paused processor before the transaction timeout that it skips to', async () => {
  const lab = drive(await ReplayLab.start());
  await lab.driver.user.startProducer();
  await lab.send();
  await lab.call('producers.commit', A);
  await lab.call('consumers.start', {
    ...member,
    commitMode: 'manual',
    output: { topic: 'invoices', transactionalId: 'billing' },
  });
  await lab.expectStatuses('running', 'inTransaction');
  // A simulated pause does not stop a poll that is under way, which would join the group again.
  await lab.sim.waitFor(async () => expect(lab.sim.lab.recorder.findBusy()).toBeUndefined());
  await lab.call('producers.pause', { process: 'B' });
  await lab.call('transactions.skipToTimeout', { transactionalId: 'billing' });
  const { groups, skippedMs } = await lab.read();
  expect(groups).toMatchObject([{ members: [] }]);
  expect(skippedMs).toBeGreaterThan(10_000);
  const kinds = lab.sim.lab.journal.since(0).map(({ type }) => type);
  expect(kinds.slice(kinds.indexOf('time.skipped')).find((kind) => kind.endsWith('.stateChanged'))).toBe(
    'group.stateChanged',
  );
});

it('skips no time while a running producer waits for a response, because its own timeouts would come first', async () => {
  const lab = await openTransaction(2);
  const skip = () => lab.call('transactions.skipToTimeout', { transactionalId: 'payment-service-1' });
  await lab.call('faults.add', { match: { api: 'Produce' }, action: { kind: 'hold' } });
  await lab.send();
  await lab.expectLink('Producer A → payments-0 (p-2, e0: held)');
  await expect(skip()).rejects.toThrow('A is still working');
  await lab.expectStatuses('inTransaction');
  await lab.call('producers.pause', A);
  await skip();
  expect((await lab.read()).skippedMs).toBeGreaterThan(0);
});

describe.each([1, 2] as const)('under TV%i', (version) => {
  it('shows both a timeout and the takeover after it', async () => {
    const lab = await openTransaction(version);
    await lab.call('transactions.skipToTimeout', { transactionalId: 'payment-service-1' });
    await lab.expectStatuses('timedOut');
    await lab.expectLink('coordinator of payment-service-1 → payments-0 (ABORT: delivered)');
    await lab.call('producers.startSecondInstance', A);
    await lab.expectStatuses('zombie', 'running');
    await expect(lab.call('producers.commit', A)).rejects.toThrow();
    await lab.expectStatuses('fenced', 'running');
    await lab.expectLink(
      'Producer A → coordinator of payment-service-1 (EndTxn, e0: rejected, PRODUCER_FENCED)',
    );
    expect(await lab.explain()).toBe(
      '1 (the transaction timed out), then to 2 (B started as a new instance)',
    );
  });

  it('plays a restart in recorded order, without the writes of the killed process', async () => {
    const lab = await openTransaction(version);
    await lab.call('producers.kill', A);
    await lab.expectStatuses('killed');
    await lab.call('producers.restart', A);
    await lab.expectStatuses('running');
    expect((await lab.read()).messages.map(({ name }) => name)).toEqual([
      'InitProducerId',
      'ABORT',
      'InitProducerId',
    ]);
    expect(await lab.explain()).toContain(
      'aborted the transaction), then to 2 (A started as a new instance)',
    );
  });

  it('shows no old epoch at any position of a commit', async () => {
    const lab = await openTransaction(version);
    const { seq: first } = await lab.read();
    await lab.call('producers.commit', A);
    const { seq: last } = await lab.read();
    const standings = new Set<string | undefined>();
    for (let at = first; at <= last; at++)
      standings.add((await lab.read(at)).clients[0]?.heldEpoch?.standing);
    expect([...standings]).toEqual(version === 1 ? ['current'] : ['current', 'renewing']);
    expect(await lab.explain()).toBe(version === 1 ? '' : '1 (A committed under TV2)');
  });
});

it.each([
  ['loseResponse', false, 'ACK lost', 'stored again'],
  ['loseResponse', true, 'ACK lost', 'deduplicated'],
  ['loseRequest', true, 'request lost', 'stored'],
] as const)(
  'follows %s and its retry with enable.idempotence=%s',
  async (kind, isIdempotent, first, second) => {
    const lab = drive(await ReplayLab.start());
    const config = { 'enable.idempotence': String(isIdempotent), 'request.timeout.ms': '3000' };
    await lab.call(
      'producers.start',
      createProducerSettings({ topic: USED_TOPIC, transactionalId: null, config }),
    );
    await lab.expectStatuses('running');
    await lab.call('faults.add', { match: { api: 'Produce' }, action: { kind } });
    await lab.send();
    await lab.expectLink(`Producer A → payments-0 (p-1: ${first})`);
    const before = await lab.read();
    await lab.expectLink(`Producer A → payments-0 (p-1: ${first}, sent again, ${second})`);
    expect(await lab.read(before.seq)).toEqual(before);
  },
);

it('keeps a held request on its link after its sender has restarted', async () => {
  const lab = await openTransaction(1);
  await lab.call('faults.add', { match: { api: 'Produce' }, action: { kind: 'hold' } });
  await lab.send();
  await lab.expectLink('Producer A → payments-0 (p-2, e0: held)');
  await lab.call('producers.kill', A);
  await lab.call('producers.restart', A);
  await lab.expectStatuses('running');
  expect(await lab.listLinks()).toContain('Producer A → payments-0 (p-2, e0: held)');
});

it('shows a revoked partition until the next write', async () => {
  const lab = await openTransaction(2);
  await lab.call('consumers.start', member);
  await lab.expectLink('payments-0 → Consumer B (p-1: delivered)');
  const { id } = await lab.call('consumers.start', member);
  await lab.expectLink('payments-1 → Consumer B (revoked)');
  expect((await lab.read()).groups).toMatchObject([
    {
      generation: 2,
      rebalance: { joined: [id], left: [], moves: [{ partition: 'payments-1', to: id }] },
    },
  ]);
  await lab.send();
  await lab.expectLink('payments-0 → Consumer B (p-2: delivered)');
  expect((await lab.listLinks()).filter((link) => link.startsWith('payments-1'))).toEqual([
    'payments-1 → Consumer C',
  ]);
});

it.each([1, 20])(
  'shows rates that add up over many partitions at %i transactions per second',
  async (perSecond) => {
    const lab = drive(await ReplayLab.start());
    await lab.call('topics.create', { topic: USED_TOPIC, partitions: 24 });
    await lab.call(
      'producers.start',
      createProducerSettings({
        topic: USED_TOPIC,
        transactionsPerSecond: perSecond,
        recordsPerTransaction: 3,
      }),
    );
    await lab.sim.settle(sleep(lab.sim.lab.clock, 6_500));
    const { links, messages } = await lab.read();
    expect(messages).toEqual([]);
    const total = links.reduce((sum, { rate }) => sum + (rate?.perSecond ?? 0), 0);
    expect(total / (3 * perSecond)).toBeCloseTo(1, 1);
  },
);

it('explains a zombie by the instance that replaced it, not by a later one', async () => {
  const lab = await openTransaction(2);
  await lab.call('producers.startSecondInstance', A);
  await lab.expectStatuses('zombie', 'running');
  await lab.call('producers.startSecondInstance', A);
  await lab.expectStatuses('zombie', 'zombie', 'running');
  expect(await lab.explain()).toContain('2 (B started as a new instance)');
  expect((await lab.read()).clients[0]?.heldEpoch?.replacedBy).toBe('B');
});

it('narrates a commit that an earlier transaction still blocks, and each rebalance', async () => {
  const lab = await openTransaction(2);
  const { driver } = lab;
  const processId = await driver.user.startProducer('other');
  await sendRecords(lab.call.bind(lab), { process: processId, count: 1, template });
  await lab.call('producers.commit', { process: processId });
  for (const label of ['C', 'D']) {
    await lab.call('consumers.start', member);
    await lab.expectLink(`payments-1 → Consumer ${label}`);
  }
  driver.live = { subject: 'sandbox' };
  const { steps } = await driver.expectSameWhenReopened();
  expect(steps.slice(5).map(({ en }) => en.headline)).toEqual([
    toHeadline('committed', { client: 'B', isAlive: 'true', unblocks: 'nothing' }),
    toHeadline('rebalance', { client: 'C', groupId: 'billing', role: 'consumer', change: 'joined' }),
    toHeadline('rebalance', { client: 'D', groupId: 'billing', role: 'consumer', change: 'joined' }),
  ]);
  expect(steps.at(-1)?.scene).toMatchObject({ system: { groups: [{ generation: 2 }] } });

  await lab.call('producers.kill', { process: 'D' });
  await driver.sim.waitFor(() =>
    expect(driver.sim.lab.history.rebalances.latest.get('billing')?.left).toEqual(['D']),
  );
  expect((await driver.read()).steps.slice(-2)).toMatchObject([
    { en: { headline: 'Consumer D was killed.' }, scene: { system: { groups: [{ members: [{}, {}] }] } } },
    {
      en: {
        headline: toHeadline('rebalance', {
          client: 'D',
          groupId: 'billing',
          role: 'consumer',
          change: 'left',
        }),
        body: expect.stringContaining('removed D, whose session had timed out'),
      },
    },
  ]);

  await lab.call('producers.kill', { process: 'C' });
  await lab.call('producers.dismiss', { process: 'C' });
  await driver.sim.waitFor(() =>
    expect(driver.sim.lab.history.rebalances.latest.get('billing')?.left).toEqual(['C']),
  );
  expect((await driver.read()).steps.at(-1)?.en.headline).toBe('Consumer C was killed.');
});

it.each([200, 2])(
  'counts what a consumer would receive at every position, from a lane of %i offsets',
  async (recordsMax) => {
    const lab = await openTransaction(2);
    const readLane = async (at?: number) =>
      requireNonNull(
        (await lab.call('lanes.list', { at, topics: [USED_TOPIC], recordsMax })).value[0],
        'a lane',
      );
    await lab.call('producers.commit', A);
    await lab.sim.waitFor(async () =>
      expect((await readLane()).consumers).toMatchObject([{ position: 2 }, { position: 2 }]),
    );
    const { seq: first } = await lab.read();
    await lab.send();
    await lab.call('producers.commit', A);
    const { seq: last } = await lab.read();
    const counts = new Set<string>();
    for (let at = first; at <= last; at++) {
      const lane = await readLane(at);
      const [committed, all] = [listReadable(lane, 'read_committed'), listReadable(lane, 'read_uncommitted')];
      expect([committed.isExact, all.isExact]).toEqual([true, true]);
      counts.add(`LEO ${lane.logEndOffset}: ${committed.count} of ${all.count}`);
    }
    expect([...counts]).toEqual(['LEO 2: 1 of 1', 'LEO 3: 1 of 2', 'LEO 4: 2 of 2']);
  },
);

it('counts the records on both sides of a marker in one delivery', async () => {
  const lab = await openTransaction(2);
  await lab.call('producers.commit', A);
  await sendRecords(lab.call.bind(lab), { ...A, count: 2, template: { ...template, key: 'p-1' } });
  await lab.call('producers.commit', A);
  await lab.call('consumers.start', member);
  await lab.sim.waitFor(async () => expect((await lab.listLinks()).join()).toContain('Consumer B (p-1 +2'));
});
