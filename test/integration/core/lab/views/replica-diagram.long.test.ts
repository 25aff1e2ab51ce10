import fs from 'node:fs';
import path from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { Lab } from '#core/lab/lab.ts';
import { buildReplicaView } from '#core/lab/views/diagrams/replica/replica-view.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { HOLD_MARKERS, HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { ReplicaDiagramView } from '#core/lab-api/views/replica-views.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { isWriteLost } from '../../../../../renderer/drawings/sequence/lost-writes.ts';
import { replayHistory } from '../../../../support/history/events.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';

const QUERY: InputOf<'diagrams.replicas'> = {
  clientIds: [],
  topics: ['payments'],
  partition: 0,
};
const ACKS_1 = { config: { acks: '1', 'enable.idempotence': 'false' } };
const SIGNS = { replicated: '', unreplicated: '?', truncated: '-', unknown: '~' };

/** Formats a replica, such as `A B? D- LEO 2`, where `?` marks an unreplicated record and `-` a truncated one. */
function formatLane({ brokers }: ReplicaDiagramView, nodeId: number): string {
  const { cells, logEndOffset } = requireNonNull(
    brokers.find((broker) => broker.nodeId === nodeId),
    'broker',
  );
  const labels = cells.map(
    ({ marker, record, replication }) => (marker || record?.value) + SIGNS[replication],
  );
  return [...labels, 'LEO', String(logEndOffset)].join(' ');
}

const formatAcks = ({ acks }: ReplicaDiagramView) =>
  acks.map(({ record, status }) => `${record?.value} ${status}`);

async function startCluster(settings: Partial<ProducerSettings>) {
  const driver = await SequenceLab.start(2, 1, 3);
  const { sim, calls } = driver;
  const { lab } = sim;
  const control = requireNonNull(lab.cluster.control, 'control');
  const producer = await driver.startProducer({
    ...settings,
    config: { 'request.timeout.ms': '20000', ...settings.config },
  });
  const draw = async (at?: number) =>
    requireNonNull(await calls['diagrams.replicas']({ ...QUERY, at }), 'diagram');
  const [leader = -1, successor = -1] = (await draw()).leadership.replicas;
  const waitForLane = (nodeId: number, lane: string) =>
    sim.waitFor(async () => expect(formatLane(await draw(), nodeId)).toBe(lane));
  /** Writes A to every replica and B to the leader alone, and kills the leader. Returns the position before the kill. */
  async function killLeader(process: LabProcess): Promise<number> {
    await driver.send(process, 'A');
    await waitForLane(successor, 'A LEO 1');
    const fault = lab.faults.add(HOLD_REPLICATION);
    void driver.send(process, 'B');
    await waitForLane(leader, 'A B? LEO 2');
    const { seq } = lab.bus;
    await sim.settle(control.stop('crash', leader));
    lab.faults.remove(fault);
    return seq;
  }
  /** Checks the offsets and leader epochs of every replica's drawn batches against its segment file. */
  async function expectDiskToMatch(): Promise<void> {
    const { brokers } = await draw();
    for (const { nodeId, directory } of control.brokers()) {
      const batches = [
        ...iterateBatches(fs.readFileSync(path.join(directory, 'payments-0', `${'0'.repeat(20)}.log`))),
      ];
      const { cells, logEndOffset } = requireNonNull(
        brokers.find((broker) => broker.nodeId === nodeId),
        'broker',
      );
      const drawn = cells.filter(({ replication }) => replication !== 'truncated');
      expect(drawn.map(({ offset, leaderEpoch, marker }) => [offset, leaderEpoch, marker !== ''])).toEqual(
        batches.map((batch) => [batch.baseOffset, batch.partitionLeaderEpoch, batch.isControl]),
      );
      expect(logEndOffset).toBe(batches.length);
    }
  }
  return {
    driver,
    sim,
    lab,
    control,
    producer,
    leader,
    successor,
    draw,
    waitForLane,
    killLeader,
    expectDiskToMatch,
  };
}

test('draws an acknowledged acks=1 record as lost, then as truncated, and any earlier position', async () => {
  const cluster = await startCluster(ACKS_1);
  const { driver, sim, producer, leader, successor, draw } = cluster;
  const beforeKill = await cluster.killLeader(producer);
  expect(await draw()).toMatchObject({
    leadership: { leader: successor, leaderEpoch: 1 },
    loss: { first: { offset: 1 }, nodeId: leader, recordCount: 1, isTruncated: false },
  });
  expect(formatLane(await draw(), successor)).toBe('A LEO 1');
  const sequence = await driver.view(producer, { clientIds: [] });
  expect(sequence.items.slice(-2)).toMatchObject([
    { change: 'crashed', nodeId: leader },
    { kind: 'leaderChanged', missingFromOffset: 1 },
  ]);
  expect(sequence.clients).toHaveLength(1);
  expect(sequence.roles).toMatchObject([{ role: 'leader', nodeIds: [successor] }]);
  expect(sequence.logs[0]?.cells).toHaveLength(1);
  expect(await driver.readLatest(producer)).toMatchObject({ name: 'lostInFailover', count: 1, offset: 1 });
  expect(await driver.readHeadline(beforeKill)).toMatchObject({ name: 'stored' });
  await cluster.expectDiskToMatch();

  await driver.send(producer, 'C');
  expect(await driver.readLatest(producer)).toMatchObject({ name: 'stored', offset: 1 });
  await sim.settle(cluster.control.start(leader));
  await cluster.waitForLane(leader, 'A B- C LEO 2');
  expect(await draw()).toMatchObject({ loss: { isTruncated: true }, acknowledgedCount: 3, highWatermark: 2 });
  await cluster.expectDiskToMatch();

  const earlier = await draw(beforeKill);
  expect([leader, successor].map((nodeId) => formatLane(earlier, nodeId))).toEqual(['A B? LEO 2', 'A LEO 1']);
  expect(earlier).toMatchObject({ leadership: { leader }, highWatermark: 1, loss: null, isComplete: true });
});

test('omits a lost record from the log of a client that started after the failover', async () => {
  const { driver, producer, killLeader } = await startCluster(ACKS_1);
  await killLeader(producer);
  const later = await driver.startProducer(ACKS_1);
  await driver.send(later, 'C');
  const { logs } = await driver.view(later);
  expect(logs[0]?.cells.map(({ offset, record }) => `${offset} ${record?.value}`)).toEqual(['0 A', '1 C']);
});

test('reports a lost record of a re-created topic from the offsets of the new topic', async () => {
  const { driver, producer, sim, lab, control, draw, successor, waitForLane } = await startCluster(ACKS_1);
  await driver.send(producer, 'A');
  await waitForLane(successor, 'A LEO 1');
  await sim.settle(Promise.resolve(driver.calls['topics.delete']({ topic: 'payments' })));
  await sim.settle(lab.createTopic('payments', 1));
  const later = await driver.startProducer(ACKS_1);
  lab.faults.add(HOLD_REPLICATION);
  await driver.send(later, 'B');
  const { leader } = (await draw()).leadership;
  await sim.settle(control.stop('crash', leader));
  await sim.waitFor(async () => expect((await draw()).loss).not.toBeNull());
  const { items, logs } = await driver.view(later);
  expect(items.findLast(({ kind }) => kind === 'leaderChanged')).toMatchObject({ missingFromOffset: 0 });
  expect(logs[0]?.cells).toEqual([]);
});

test('identifies the lost append in a live sequence diagram, before and after its offset is reused', async () => {
  const { driver, producer, killLeader } = await startCluster(ACKS_1);
  const listLost = async () => {
    const view = await driver.view(producer);
    return view.items
      .filter((item) => item.kind === 'appended')
      .map((item) => isWriteLost(item, view.truncations));
  };
  await killLeader(producer);
  expect(await listLost()).toEqual([false, true]);
  await driver.send(producer, 'C');
  expect(await listLost()).toEqual([false, true, false]);
  expect((await driver.view(producer)).truncations).toMatchObject([{ missingFromOffset: 1 }]);
});

test('shows no ACK for a timed-out request that a resumed leader appends', async () => {
  const { driver, producer, sim, lab, control, leader, draw } = await startCluster({
    config: { ...ACKS_1.config, 'request.timeout.ms': '3000' },
  });
  await driver.send(producer, 'A');
  await sim.settle(control.pause(leader));
  const timedOut = driver.waitForEvent('producer.requestFailed');
  const sent = producer.command({ kind: 'send', count: 1, records: null });
  await sim.settle(timedOut);
  await sim.settle(control.resume(leader));
  await sim.settle(sent);
  // The simulated network discards the timed-out request, so the retry takes its correlation ID.
  const recorded = lab.listEvents();
  const { correlationId } = (await timedOut).data;
  const retry = recorded.findLast((event) => event.type === 'frame.received');
  const events = recorded.map((event) =>
    event === retry ? ({ ...event, data: { ...event.data, correlationId } } as AnyEvent) : event,
  );
  expect((await draw()).acknowledgedCount).toBe(2);
  replaceHistory(lab, events);
  expect(await draw()).toMatchObject({
    acknowledgedCount: 1,
    acks: [{ status: 'acknowledged' }, { status: 'noResponse' }],
  });
});

test.each([
  ['true', 1],
  ['false', 1],
  ['false', 2],
])(
  'draws a late request to a paused broker as delayed, after its retry (enable.idempotence=%s, %i paused)',
  async (idempotence, pausedCount) => {
    const { driver, producer, sim, lab, control, leader, draw } = await startCluster({
      config: { 'request.timeout.ms': '3000', 'enable.idempotence': idempotence },
    });
    await driver.send(producer, 'A');
    const paused = [leader, ...(await draw()).leadership.replicas.slice(-1)].slice(0, pausedCount);
    for (const nodeId of paused) await sim.settle(control.pause(nodeId));
    const timedOut = driver.waitForEvent('producer.requestFailed');
    const sent = producer.command({ kind: 'send', count: 1, records: null });
    await sim.settle(timedOut);
    for (const nodeId of paused.slice(1)) await sim.settle(control.resume(nodeId));
    await sim.settle(sent);
    await sim.settle(control.resume(leader));
    // A real socket keeps the timed-out request until the broker resumes. The simulated network discards it.
    const recorded = lab.listEvents();
    const produces = recorded
      .filter((event) => event.type === 'frame.received' || event.type === 'frame.exchanged')
      .filter(({ data }) => data.api === 'Produce');
    const partitionErrors = [{ topic: 'payments', partition: 0, errorCode: 6 }];
    const fields = {
      frame: 9999,
      correlationId: (await timedOut).data.correlationId,
      connection: produces[0]?.data.connection,
      errorCode: 6,
      partitionErrors,
    };
    const rejection = {
      ...produces[0],
      type: 'produce.rejected',
      data: { ...produces[0]?.data, topic: 'payments', partition: 0, checks: [] },
    };
    const late = [produces.at(-2), rejection, produces.at(-1)].map(
      (event, i) =>
        ({
          ...event,
          seq: lab.bus.seq + 1 + i,
          nodeId: leader,
          data: { ...event?.data, ...fields },
        }) as AnyEvent,
    );
    replaceHistory(lab, [...recorded, ...late]);
    const { items, logs } = await driver.view(producer);
    expect(logs[0]?.outcome).toBeNull();
    const requests = items.filter((item) => item.kind === 'request').filter(({ api }) => api === 'Produce');
    expect(requests.map(({ resend }) => resend)).toEqual([null, 'certain', null]);
    expect(items.slice(-3)).toMatchObject([
      { kind: 'request', delivery: 'delayed', resend: null },
      { kind: 'rejected' },
      { kind: 'response', delivery: 'lost' },
    ]);
    expect((await driver.readLatest(producer)).name).toBe('retried');
    expect((await draw()).rejection).toBeNull();

    // The late request is also recognised if it is the first Produce request on its connection.
    const withoutFirst = recorded.filter((event) => event !== produces[0] && event !== produces[1]);
    replaceHistory(lab, [...withoutFirst, ...late]);
    expect((await driver.view(producer)).items.at(-3)).toMatchObject({ delivery: 'delayed' });
    expect((await draw()).rejection).toBeNull();
  },
);

test('draws the retry of an unacknowledged acks=all record as neither a loss nor a duplicate', async () => {
  const cluster = await startCluster({});
  const { driver, producer, draw } = cluster;
  const beforeKill = await cluster.killLeader(producer);
  await cluster.waitForLane(cluster.successor, 'A B LEO 2');
  expect(formatAcks(await draw(beforeKill))).toEqual(['A acknowledged', 'B waiting']);
  const view = await draw();
  expect(formatAcks(view)).toEqual(['A acknowledged', 'B noResponse', 'B acknowledged']);
  expect([view.loss, formatLane(view, cluster.leader)]).toEqual([null, 'A B? LEO 2']);
  expect((await driver.view(producer)).logs[0]).toMatchObject({ outcome: { kind: 'retried' } });
  expect(await driver.readLaneDuplicates()).toEqual({});
});

test('holds the marker of any coordinator, and moves its badge after a failover', async () => {
  const cluster = await startCluster({ transactionalId: 'pay' });
  const { driver, sim, lab, producer, leader, draw } = cluster;
  const findCoordinator = async () =>
    (await draw()).brokers.find(({ coordinatorRoles }) => coordinatorRoles.length > 0)?.nodeId;
  // Fail over until the coordinator is the partition's leader, which otherwise writes its markers without a request.
  for (let nodeId = await findCoordinator(); nodeId !== leader; nodeId = await findCoordinator()) {
    await sim.settle(cluster.control.stop('crash', requireNonNull(nodeId, 'coordinator')));
    expect(await findCoordinator()).not.toBe(nodeId);
  }
  await sim.settle(cluster.control.start());
  await sim.waitFor(async () => expect((await draw()).leadership.isr).toHaveLength(3));
  const fault = lab.faults.add(HOLD_MARKERS);
  await driver.run(producer, 'begin');
  await driver.send(producer, 'A');
  await driver.run(producer, 'commit');
  await sim.waitFor(() => expect(lab.faults.held).toHaveLength(1));
  expect((await draw()).brokers.map(({ cells }) => cells.map(({ status }) => status))).toEqual([
    ['open'],
    ['open'],
    ['open'],
  ]);
  lab.faults.remove(fault);
  await cluster.waitForLane(leader, 'A COMMIT LEO 2');
  await cluster.expectDiskToMatch();
});

test('bounds its columns, and reports what was not recorded as unknown', async () => {
  const { driver, sim, lab, control, producer, leader, successor, draw } = await startCluster({});
  await driver.send(producer, 'first');
  await sim.waitFor(async () => expect((await draw()).highWatermark).toBe(1));
  const { seq } = lab.bus;
  await sim.settle(control.stop('crash', successor));
  for (let offset = 1; offset < 10; offset++) {
    await driver.send(producer, `r${offset}`);
    await sim.waitFor(async () => expect((await draw()).highWatermark).toBe(offset + 1));
  }
  const complete = await draw();
  expect(complete.columns.map(({ offset, isGap }) => (isGap ? '…' : offset)).join(' ')).toBe(
    '0 … 4 5 6 7 8 9',
  );
  expect(formatLane(complete, successor)).toBe('first LEO 1');

  const drawFrom = (keeps: (event: AnyEvent) => boolean, live?: typeof lab.cluster) =>
    requireNonNull(buildReplicaView(replayHistory(lab.listEvents().filter(keeps)), QUERY, live), 'diagram');
  const recorded = drawFrom((event) => event.seq > seq);
  expect(recorded).toMatchObject({
    isComplete: false,
    leadership: { leader },
    highWatermark: 10,
    loss: null,
  });
  expect(formatLane(recorded, successor)).toBe('LEO null');
  const live = drawFrom(
    (event) => event.type.startsWith('broker.') || (event.seq > seq && event.type === 'partition.changed'),
    lab.cluster,
  );
  expect([leader, successor].map((nodeId) => formatLane(live, nodeId))).toEqual(['LEO 10', 'LEO 1']);
  expect(live).toMatchObject({ isComplete: false, columns: [{ offset: 0, isGap: true }] });

  // The end of each log is present state, and survives trimming.
  lab.history.trim(seq);
  expect(await draw()).toMatchObject({ isComplete: false, brokers: complete.brokers });
});

test('does not attribute a record lost with acks=1 to a later producer with acks=all', async () => {
  const { driver, producer, draw, killLeader } = await startCluster({
    config: { acks: '1', 'enable.idempotence': 'false' },
  });
  await killLeader(producer);
  await driver.send(await driver.startProducer({ config: { acks: 'all' } }), 'C');
  expect(await draw()).toMatchObject({ requiredAcks: [1, -1], loss: { recordCount: 1 } });
});

test('does not mark the coordinator of a producer that writes only to another topic', async () => {
  const { driver, producer, draw } = await startCluster({});
  await driver.send(producer, 'A');
  const other = await driver.startProducer({ topic: 'orders', transactionalId: 'order' });
  await driver.run(other, 'begin');
  await driver.send(other, 'B');
  expect((await draw()).brokers.flatMap(({ coordinatorRoles }) => coordinatorRoles)).toEqual([]);
});

test("draws the pause of a broker that is still paused at a client's first request", async () => {
  const { driver, sim, control, successor } = await startCluster(ACKS_1);
  for (const action of ['pause', 'resume', 'pause'] as const) await sim.settle(control[action](successor));
  const producer = await driver.startProducer(ACKS_1);
  await driver.send(producer, 'A');
  await sim.settle(control.resume(successor));
  const { items } = await driver.view(producer);
  expect(items.flatMap((item) => (item.kind === 'broker' ? item.change : []))).toEqual(['paused', 'resumed']);
});

/** Makes a lab's diagrams draw other events. */
function replaceHistory(lab: Lab, events: readonly AnyEvent[]): void {
  Object.assign(lab, { history: replayHistory(events, (clientId) => lab.findProcessId(clientId)) });
}
