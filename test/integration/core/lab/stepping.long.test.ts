/** Tests stepping with other clients, exports and restarts. The stops themselves are compared with Kafka and with a model in the long tests. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatRejectionName } from '../../../../renderer/drawings/lane/lane-labels.ts';
import { findCardHint } from '../../../../renderer/features/sandbox/clients/card-hint.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../renderer/features/sandbox/producer/producer-form.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';
import { toHeadline } from '../../../support/headline.ts';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';

const A = { process: 'A' };
const MARKERS = 'WriteTxnMarkers request';

/** Writes a record to each partition and calls commit. */
async function commit(options?: Parameters<typeof StepLab.start>[0]): Promise<StepLab> {
  const lab = await StepLab.start(options);
  for (const partition of [0, 1]) {
    await lab.send(partition);
    await lab.deliverAll();
  }
  await lab.press('producers.commit', A);
  return lab;
}

async function decide(): Promise<StepLab> {
  const lab = await commit();
  await lab.deliverAll(MARKERS);
  return lab;
}

/** An export waits briefly for the markers of a decided transaction, so simulated time must pass. */
async function outlastMarkerWait<T>(sim: StepLab['sim'], exporting: T): Promise<Awaited<T>> {
  const lab = new StepLab(sim);
  let isSettled = false;
  void Promise.allSettled([exporting]).then(() => {
    isSettled = true;
  });
  await lab.think(2_000);
  // Compression takes real time, in which simulated timeouts must not expire.
  while (!isSettled) await lab.think(0);
  return await exporting;
}

class SteppedReplay extends ReplayLab {
  override live = { subject: 'sandbox' } as const;

  override export(input?: Parameters<ReplayLab['export']>[0]): Promise<string> {
    return outlastMarkerWait(this.sim, super.export(input));
  }
}

it('lets the user think while a response, the markers and a new instance wait', async () => {
  const lab = await commit({ version: 1 });
  await lab.act('deliver');
  await lab.press('producers.startSecondInstance', A);
  await lab.act('deliver', 2);
  const read = async () => [
    await lab.read(),
    await lab.readProtocol(),
    lab.sim.lab.history.listEntries().length,
  ];
  const before = await read();
  expect(before[1]).toMatchObject({
    retries: [{ api: 'InitProducerId', from: 'client:B', to: ['transaction:shop'] }],
    records: [
      { state: 'Empty', processId: 'A' },
      { added: ['payments-0'] },
      { added: ['payments-1'] },
      { state: 'PrepareCommit' },
    ],
    producerStates: [{ partition: 'payments-0', epoch: 0, lastSequence: 0 }, { partition: 'payments-1' }],
    calls: [
      { name: 'commitTransaction', status: 'pending' },
      { name: 'initTransactions', status: 'pending' },
    ],
  });
  await lab.think(130_000);
  expect(await read()).toEqual(before);
  await lab.deliverAll();
  expect((await lab.readProtocol()).calls.map(({ status }) => status)).toEqual(['returned', 'returned']);
});

it.each([
  [0, { node: 'partition:payments-0', current: 1 }],
  [1, { node: 'transaction:shop', current: 2 }],
])('shows who rejected a late write to partition %i, also in both exports', async (partition, comparison) => {
  const lab = await StepLab.start();
  await lab.send();
  await lab.deliverAll();
  await lab.send(partition);
  await lab.press('producers.kill', A);
  expect((await lab.readProtocol()).calls).toEqual([{ processId: 'A', name: 'send', status: 'interrupted' }]);
  await lab.press('producers.restart', A);
  await lab.deliverAll('A Produce request');
  expect((await lab.read()).headline).toBe(
    toHeadline('overtook', { instance: 'earlier', api: 'Produce', isDead: 'true' }),
  );
  await lab.act('deliver');
  expect(await lab.readProtocol()).toMatchObject({
    comparison: { ...comparison, field: 'epoch', sent: 0 },
    producerStates: [{ epoch: 1, lastSequence: null }],
    calls: [{ name: 'initTransactions', status: 'returned' }],
  });
  await new SteppedReplay(lab.sim).expectSameWhenReopened();
});

it.each([
  [
    'idempotent',
    'idempotence prevented a duplicate',
    { node: 'partition:payments-0', field: 'sequence', sent: 0, current: 0 },
  ],
  ['atLeastOnce', 'the broker stored a duplicate', null],
] as const)('loses the ACK of an %s producer', async (guarantee, result, comparison) => {
  const lab = await StepLab.start({ transactionalId: null, config: GUARANTEES[guarantee] });
  await lab.send();
  await lab.deliverAll('A Produce response');
  await lab.act('lose');
  expect((await lab.read()).headline).toBe(toHeadline('resent', { api: 'Produce', cause: 'responseLost' }));
  await lab.act('deliver');
  expect((await lab.read()).headline).toContain(result);
  expect((await lab.readProtocol()).comparison).toEqual(comparison);
});

it('loses only the chosen write of a producer that expects no ACK', async () => {
  const lab = await StepLab.start({ transactionalId: null, config: GUARANTEES.atMostOnce });
  for (const partition of [0, 1]) await lab.send(partition);
  expect(await lab.readProtocol()).toMatchObject({
    waiting: [{ canTimeOut: false }],
    calls: [{ status: 'returned' }],
  });
  await lab.act('lose');
  expect((await lab.read()).headline).toBe(toHeadline('recordsLost'));
  await lab.deliverAll();
  expect((await lab.readLogs()).logs).toEqual(['', 'p-2 e-1']);
});

it.each([
  [1, toHeadline('lateApplied')],
  [2, toHeadline('lateRejected')],
] as const)('delivers an EndTxn during the next transaction under TV%i', async (version, headline) => {
  const lab = await commit({ version });
  await lab.act('timeOut');
  await lab.deliverAll('A EndTxn request');
  await lab.send();
  await lab.deliverAll('A EndTxn request');
  await lab.deliverAll();
  expect((await lab.read()).headline).toBe(headline);
  expect((await lab.read()).body.includes('belongs to an earlier transaction')).toBe(version === 2);
});

it('keeps a processor’s repeated output to two partitions in the headline', async () => {
  const lab = await commit();
  await lab.deliverAll();
  const input = {
    topic: 'payments',
    groupId: 'g',
    isolation: 'read_committed',
    commitMode: 'manual',
  } as const;
  await lab.press('consumers.start', { ...input, output: { topic: 'out', transactionalId: 'g' } });
  await lab.think(5_000);
  await lab.press('faults.startStepping', { process: 'B' });
  await lab.press('producers.abort', { process: 'B' });
  for (let round = 0; round < 2; round++)
    await lab.deliverAll('B Produce response').then(() => lab.think(1_000));
  expect((await lab.read()).headline).toBe(toHeadline('reprocessing', { client: 'B' }));
});

it('still steps the commit of a producer that was removed', async () => {
  const lab = await commit();
  for (const call of ['producers.kill', 'producers.dismiss'] as const) await lab.press(call, A);
  await lab.act('deliver');
  expect(await lab.listWaiting()).toEqual([MARKERS]);
  expect((await lab.read()).headline).toBe(toHeadline('decided', { marker: 'COMMIT', cause: 'commit' }));
});

it.each(['producers.kill', 'transactions.skipToTimeout'] as const)(
  'advises no abort after %s while a commit waits',
  async (call) => {
    const lab = await commit();
    await lab.press(call, { ...A, transactionalId: 'shop' });
    const [process] = (await lab.calls['producers.list']({})).value;
    const { calls } = await lab.readProtocol();
    expect(calls).toHaveLength(1);
    expect(process && findCardHint(process, await lab.calls['lab.describe'](null), calls[0])).toBeUndefined();
  },
);

it('explains on the card what a second send and a commit wait for', async () => {
  const lab = await StepLab.start();
  const readHint = async () => {
    const [process] = (await lab.calls['producers.list']({})).value;
    const { calls } = await lab.readProtocol();
    return process && findCardHint(process, await lab.calls['lab.describe'](null), calls[0]);
  };
  await lab.send();
  expect(await readHint()).toMatchObject({ name: 'unacknowledged' });
  await lab.send();
  expect(await readHint()).toMatchObject({ name: 'queued', params: { queued: 1 } });
  await lab.press('producers.commit', A);
  expect(await readHint()).toMatchObject({ name: 'endWaits', params: { count: 2 } });
  await lab.deliverAll();
  expect(await readHint()).toBeUndefined();
});

it('draws markers and their response in the sequence diagram while they wait', async () => {
  const lab = await commit();
  const listMarkers = async () => {
    const { items, heldFrames } = await lab.calls['diagrams.sequence']({ clientIds: [], topics: [] });
    return items.filter(
      (item) => 'api' in item && item.api === 'WriteTxnMarkers' && heldFrames.includes(item.frame),
    );
  };
  await lab.deliverAll(MARKERS);
  expect(await listMarkers()).toMatchObject([
    { kind: 'request', from: 'transactionCoordinator', to: 'leader' },
  ]);
  await lab.act('deliver');
  expect(await listMarkers()).toMatchObject([
    { kind: 'response', from: 'leader', to: 'transactionCoordinator' },
  ]);
});

it('diagnoses a transaction whose markers wait as decided', async () => {
  const lab = await commit();
  await lab.deliverAll(MARKERS);
  const { findings } = await lab.sim.settle(
    Promise.resolve(lab.calls['doctor.diagnose']({ verifiesFiles: false })),
  );
  expect(findings.find(({ openTransaction }) => openTransaction)).toMatchObject({
    isDecided: true,
    advice: { key: 'diagnosis.lso.decided' },
  });
});

it.each([
  [0, 'epoch 1 stored for this PID'],
  [1, 'current epoch 2'],
])('names who compared the epoch of a zombie’s write to partition %i', async (partition, expected) => {
  const lab = await StepLab.start();
  await lab.press('faults.stopStepping', null);
  await lab.send();
  await lab.press('producers.startSecondInstance', A);
  await lab.send(partition);
  const { value: lanes } = await lab.calls['lanes.list']({ topics: [], recordsMax: 5 });
  const [write] = lanes.flatMap(({ rejectedWrites }) => rejectedWrites);
  expect(write && formatRejectionName('', write, createTranslator(() => 'en').t)).toContain(expected);
});

it('attributes a transaction that a late write opened to the instance that sent it', async () => {
  const lab = await StepLab.start();
  await lab.send();
  for (const call of ['producers.kill', 'producers.restart'] as const) await lab.press(call, A);
  for (let count = 0; count < 2; count++) await lab.act('deliver');
  expect((await lab.calls['story.headline']({})).condition?.values['instance']).toBe('earlier');
});

it('ignores a second click on a request whose response now waits', async () => {
  const lab = await commit();
  const [{ frame = 0 } = {}] = (await lab.readProtocol()).waiting;
  for (const outcome of ['released', 'dropped'] as const)
    await lab.press('faults.release', { frame, phase: 'request', outcome });
  expect(await lab.listWaiting()).toEqual(['A EndTxn response', MARKERS]);
});

it('steps the next producer that sends if none is selected', async () => {
  const lab = await StepLab.start();
  await lab.press('faults.startStepping', {});
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, transactionalId: 'refund' });
  await lab.send();
  expect(await lab.listWaiting()).toEqual(['B InitProducerId request']);
});

it('turns to the next producer that sends when the stepped one is removed', async () => {
  const lab = await StepLab.start();
  for (const call of ['producers.kill', 'producers.dismiss'] as const) await lab.press(call, A);
  expect((await lab.calls['faults.list']({})).value.stepping).toEqual({ isOn: true, target: null });
});

it.each(['skip', 'wait'])('times a transaction out while its EndTxn waits (%s)', async (how) => {
  const lab = await commit({ transactionTimeoutMs: 20_000 });
  await (how === 'skip'
    ? lab.press('transactions.skipToTimeout', { transactionalId: 'shop' })
    : lab.think(30_000));
  await lab.deliverAll('A EndTxn request');
  await lab.deliverAll();
  expect((await lab.read()).headline).toBe(toHeadline('fenced', { call: 'commit', cause: 'timeout' }));
});

it('holds one message of a producer in auto mode, which continues afterwards', async () => {
  const lab = await StepLab.start({ transactionalId: null });
  await lab.press('producers.setRecords', { ...A, perSecond: 20 });
  await lab.press('producers.startAuto', A);
  await lab.think(10_000);
  expect((await lab.calls['producers.list']({})).value[0]?.pendingRecords).toBe(1);
  await lab.press('faults.stopStepping', null);
  expect((await lab.readLogs()).logs.join().split(',').length).toBeGreaterThan(4);
});

it('does not understate the partitions of a request, of which only some are recorded', async () => {
  const lab = await StepLab.start({ version: 1, partitions: 30, config: { 'linger.ms': '100' } });
  const template = { key: 'k-{n}', value: 'v', headers: [] };
  await sendRecords(lab.press.bind(lab), { ...A, count: 300, template });
  const { history } = lab.sim.lab;
  const sentences = [];
  for (; history.faults.held.values().length > 0; await lab.act('deliver'))
    sentences.push((await lab.read()).headline);
  expect(sentences).toContain('The coordinator added at least 20 partitions to A’s transaction.');
  expect(sentences).toContain('Producer A sent a write to at least 20 partitions.');
});

it('does not attribute a delayed EndTxn to an earlier transaction if there is only one', async () => {
  const lab = await commit();
  await lab.act('timeOut');
  await lab.sim.waitFor(async () => expect(await lab.listWaiting()).toHaveLength(2));
  await lab.act('deliver', 1);
  await lab.act('deliver');
  expect(await lab.read()).toMatchObject({
    headline: toHeadline('lateRejected'),
    body: expect.stringMatching(/^The EndTxn request returned 51.CONCURRENT_TRANSACTIONS/),
  });
});

describe('with three brokers', () => {
  async function replaceCoordinator(lab: StepLab): Promise<void> {
    const nodeId = (await lab.calls['diagrams.system']({}))?.transactions[0]?.nodeId ?? 0;
    await lab.press('broker.crash', { nodeId });
    await lab.sim.waitFor(async () =>
      expect((await lab.read()).headline).toMatch(/^The new coordinator sent/),
    );
  }

  it.each([0, 1])(
    'shows half a transaction after marker %i, and a new coordinator completes it',
    async (index) => {
      const lab = await commit({ brokers: 3 });
      for (let count = 0; count < 2; count++) await lab.act('deliver');
      expect(await lab.listWaiting()).toEqual([MARKERS, MARKERS]);
      await lab.act('deliver', index);
      expect((await lab.read()).headline).toBe(
        toHeadline('markersWritten', { marker: 'COMMIT', count: 1, missing: 1, total: 2 }),
      );
      expect((await lab.readLogs()).reads).toHaveLength(1);
      await replaceCoordinator(lab);
      await lab.deliverAll(MARKERS);
      await lab.deliverAll();
      expect((await lab.readProtocol()).records.slice(-2).map(({ state }) => state)).toEqual([
        'PrepareCommit',
        'CompleteCommit',
      ]);
      expect((await lab.readLogs()).reads).toEqual(['p-1', 'p-2']);
    },
  );

  it.each([0, 1])('counts a partition once if a new coordinator repeats marker %i', async (index) => {
    const lab = await commit({ brokers: 3 });
    for (let count = 0; count < 2; count++) await lab.act('deliver');
    await lab.act('deliver', index);
    await replaceCoordinator(lab);
    await lab.press('faults.stopStepping', null);
    await lab.sim.waitFor(async () =>
      expect((await lab.read()).headline).toContain('committed its transaction'),
    );
    expect((await lab.readLogs()).logs.join().match(/COMMIT/g)?.length).toBeGreaterThan(2);
    expect((await lab.read()).body).toContain('It has COMMIT markers in 2 partitions.');
  });

  it('does not let a paused broker handle a delivered write', async () => {
    const lab = await StepLab.start({ brokers: 3, transactionalId: null, config: GUARANTEES.atLeastOnce });
    await lab.send();
    const [{ nodeId = 0 } = {}] = (await lab.readProtocol()).waiting;
    await lab.press('broker.pause', { nodeId });
    await lab.act('deliver');
    expect((await lab.read()).headline).toBe(toHeadline('delivered', { api: 'Produce' }));
    await lab.press('broker.resume', { nodeId });
    expect(await lab.listWaiting()).toEqual(['A Produce response']);
  });
});

describe('while the markers of an acknowledged commit wait', () => {
  const expectCommitted = (lab: StepLab) =>
    lab.sim.waitFor(async () => {
      expect((await lab.readLogs()).reads).toEqual(['p-1', 'p-2']);
      expect((await lab.calls['diagrams.system']({}))?.protocol).toBeNull();
    });

  it('Doctor reports them, and then their response, as held and not as stuck', async () => {
    const lab = await decide();
    await lab.think(15_000);
    for (const _ of ['request', 'response']) {
      const { findings } = await lab.sim.settle(
        Promise.resolve(lab.calls['doctor.diagnose']({ verifiesFiles: false })),
      );
      expect(findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
      expect(findings.map(({ title }) => title.key)).toContain('diagnosis.title.held-markers');
      await lab.act('deliver');
    }
  });

  it('switching off delivers them', async () => {
    const lab = await decide();
    await lab.press('faults.stopStepping', null);
    await expectCommitted(lab);
    expect((await lab.read()).headline).toBe(
      toHeadline('committed', { isAlive: 'true', unblocks: 'nothing' }),
    );
  });

  it('the lab quits, and the next launch writes them', async () => {
    const { sim } = await decide();
    await sim.settle(sim.lab.stop());
    await outlastMarkerWait(sim, sim.lab.savedRuns?.save());
    await sim.relaunch();
    await expectCommitted(new StepLab(sim));
  });

  it('a stopped broker sends them again', async () => {
    const lab = await decide();
    await lab.press('broker.stop', null);
    expect(await lab.listWaiting()).toEqual([]);
    await lab.press('broker.start', null);
    expect(await lab.listWaiting()).toEqual([MARKERS]);
  });

  it('Reset leaves an empty lab', async () => {
    const lab = await decide();
    await lab.press('lab.reset', { includeProgress: false });
    expect(await lab.calls['diagrams.system']({})).toMatchObject({ protocol: null, topics: [] });
    expect(lab.sim.lab.cluster.metadata.transactions()).toEqual([]);
  });

  it('their topic can be deleted', async () => {
    const lab = await decide();
    await lab.press('topics.delete', { topic: 'payments' });
    expect((await lab.calls['faults.list']({})).value).toMatchObject({ held: [], stepping: { isOn: false } });
  });

  it('the next write is one stop until the transaction is complete', async () => {
    const lab = await decide();
    await lab.send();
    await lab.deliverAll(MARKERS);
    expect((await lab.read()).headline).toBe(toHeadline('concurrent', { owner: 'caller' }));
    await lab.deliverAll();
    expect((await lab.readLogs()).logs[0]).toBe('p-1 e0, COMMIT e1, p-1 e1');
    expect((await lab.readProtocol()).records.map(({ state }) => state)).toEqual([
      'CompleteCommit',
      'Ongoing',
    ]);
  });

  it('a further write of a blocked producer is not stored without a stop', async () => {
    const lab = await decide();
    await lab.send();
    await lab.deliverAll(MARKERS);
    await lab.send(1);
    for (let count = 0; count < 2; count++) await lab.act('deliver');
    await lab.think(2_000);
    expect(await lab.listWaiting()).toEqual(['A Produce request']);
    expect((await lab.readLogs()).logs).toEqual(['p-1 e0, COMMIT e1', 'p-2 e0, COMMIT e1']);
  });

  it('another producer commits, and its export does not name them', async () => {
    const lab = await decide();
    const replay = new SteppedReplay(lab.sim);
    await lab.press('producers.start', {
      ...DEFAULT_SETTINGS,
      name: 'other',
      topic: 'refunds',
      transactionalId: 'refund',
    });
    await lab.send(0, 'B');
    await lab.press('producers.commit', { process: 'B' });
    expect((await lab.read()).headline).toBe(
      toHeadline('committed', { client: 'B', isAlive: 'true', unblocks: 'nothing' }),
    );
    const story = await replay.read(await replay.open(await replay.export({ topics: ['refunds'] })));
    const page = readFileSync(await replay.export({ topics: ['refunds'], format: 'html' }), 'utf8');
    expect(JSON.stringify(story) + page).not.toMatch(/payment|shop/);
  });

  it('the demo and a lesson run', async () => {
    const lab = await decide();
    await new SteppedReplay(lab.sim).user.playDemo('pause');
    await lab.sim.runLesson('zombie-producer');
    expect(await lab.listWaiting()).toEqual([MARKERS]);
  });

  it('an export shows them, also after their events were evicted', async () => {
    const lab = await decide();
    const replay = new SteppedReplay(lab.sim);
    await replay.expectSameWhenReopened();
    const { bus, history } = lab.sim.lab;
    const { last } = history;
    for (let count = 0; count < 30_000; count++) bus.publish('process.output', { ...A, text: 'filler' });
    await lab.think(100);
    expect(history.first).toBeGreaterThan(last);
    const { waiting } = await lab.readProtocol();
    expect(waiting).toMatchObject([{ from: 'transaction:shop', marker: 'COMMIT' }]);
    expect(
      (await lab.calls['diagrams.system'](await replay.open(await replay.export())))?.protocol?.waiting,
    ).toEqual(waiting);
    await lab.deliverAll();
    expect((await lab.read()).headline).toBe(toHeadline('completed', { marker: 'COMMIT' }));
  });
});
