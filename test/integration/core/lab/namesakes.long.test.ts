/** Programs that share a client.id, as all do that keep the default of librdkafka or KafkaJS. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { rangeAssignor } from '#core/client/consumer/group/assignors.ts';
import { ClassicMembership } from '#core/client/consumer/group/classic-membership.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { JoinGroup } from '#core/protocol/messages/11-join-group.ts';
import { LeaveGroup } from '#core/protocol/messages/13-leave-group.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import { startProgramLab } from '../../../support/lab/external-programs.ts';

type Config = Record<string, string>;

const PARTITION = { topic: 'pay', partition: 0 };
const CONSUMER = {
  'auto.offset.reset': 'earliest',
  'enable.auto.commit': 'false',
  'session.timeout.ms': '6000',
  'heartbeat.interval.ms': '1000',
};
const STATIC = { 'group.instance.id': 'desk-1' };

async function start(brokerCount: 1 | 3 = 1) {
  const setup = await startProgramLab(brokerCount);
  const { sim, lab, calls, launch } = setup;
  const wait = (ms: number) => sim.settle(sleep(lab.clock, ms));
  const poll = async (consumer: KafkaConsumer) => {
    while ((await sim.settle(consumer.poll(1_000))).length === 0);
  };
  const findId = (label: string) =>
    lab.history.externalClients.list().find(({ id }) => toProcessLabel(id) === label)?.id ?? '';
  return {
    ...setup,
    wait,
    poll,
    findId,
    /** Writes one batch. */
    write: (count: number) =>
      sim.settle(
        lab.writeSeedRecords(
          'pay',
          Array.from({ length: count }, (_, i) => ({ partition: 0, key: `k${i}`, value: 'paid' })),
        ),
      ),
    /** Starts a program that consumes, and waits for its first records. */
    async receive(config: Config = {}) {
      const program = launch();
      const consumer = program.createConsumer({ ...CONSUMER, ...config });
      consumer.subscribe(['pay']);
      await poll(consumer);
      return {
        ...program,
        consumer,
        commit: (offset: number) => sim.settle(consumer.commitSync([{ ...PARTITION, offset }])),
        close: () => sim.settle(consumer.close()),
      };
    },
    /** Starts a program that produces, and waits for its first ACK. */
    async produce() {
      const producer = launch().createProducer({ 'enable.idempotence': 'false' });
      const send = () => producer.send({ ...PARTITION, value: 'paid' });
      await sim.settle(send());
      await wait(1_000);
      return { send, close: () => sim.settle(producer.close()) };
    },
    async diagnose() {
      const view = await sim.settle(Promise.resolve(calls['doctor.diagnose']({ verifiesFiles: false })));
      return view.findings.map(
        ({ severity, observation, advice }) => `${severity}: ${observation.text} ${advice?.text}`,
      );
    },
  };
}

const matching = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

describe('Doctor', () => {
  it('does not give one run the rejected commit of the next', async () => {
    const { write, receive, poll, calls, diagnose } = await start();
    await write(4);
    const first = await receive();
    await first.commit(1);
    await first.close();
    const second = await receive();
    await second.commit(4);
    await write(1);
    await poll(second.consumer);
    const action = { kind: 'error', error: 'UNKNOWN_MEMBER_ID' } as const;
    await calls['faults.add']({ match: { api: 'OffsetCommit' }, action });
    await expect(second.commit(5)).rejects.toThrow();
    expect(await diagnose()).toEqual(
      matching(/^info: app \(A\) .* offset 1 \(.*: 3\), and app \(B\) .* left/),
    );
  });

  it('suggests adding 1 to a commit only when the same record returns at two restarts', async () => {
    const { write, receive, diagnose } = await start();
    await write(3);
    for (const isAdvised of [false, false, true]) {
      const run = await receive();
      expect((await diagnose()).some((text) => text.includes('plus 1'))).toBe(isAdvised);
      if (!isAdvised)
        expect((await diagnose()).every((text) => text.includes('had committed offset 2'))).toBe(true);
      await run.commit(2);
      await run.close();
    }
    expect(await diagnose()).toEqual(matching(/^info: app \(B\) .* offset 2 \(.*: 1\)/));
  });

  it('lists the restarts of a partition in one finding, from where each resumed', async () => {
    const { write, receive, diagnose } = await start();
    await write(6);
    const first = await receive();
    await first.commit(2);
    await first.close();
    await write(1);
    await (await receive()).close();
    await receive();
    expect(await diagnose()).toEqual(matching(/^info: app \(B\) .* offset 2 \(.*: 5\).* again: 2–5\./));
  });

  it.each([1, 3] as const)('warns after a kill, beside another group (%i brokers)', async (brokerCount) => {
    const { write, receive, diagnose, wait } = await start(brokerCount);
    await write(2);
    const first = await receive();
    await receive({ 'group.id': 'audit' });
    first.kill();
    await wait(10_000);
    expect(await diagnose()).toEqual([]);
    await receive();
    expect(await diagnose()).toEqual(matching(/^warning: app \(A\) .* and app \(C\) .* was killed/));
  });

  it('does not warn of a consumer that closes but stays in its group, as Kafka Streams does', async () => {
    const { write, receive, diagnose, wait } = await start();
    await write(3);
    const first = await receive();
    await first.commit(1);
    // This client ends its fetch session only if no fetch is in flight.
    await wait(1_000);
    vi.spyOn(ClassicMembership.prototype, 'leave').mockResolvedValueOnce();
    await first.close();
    await wait(10_000);
    await receive();
    expect(await diagnose()).toEqual(matching(/^info: app \(A\) .* offset 1/));
  });

  it('does not warn of Kafka Streams that stops without ending its fetch session', async () => {
    Object.assign(rangeAssignor, { name: 'stream' });
    onTestFinished(() => void Object.assign(rangeAssignor, { name: 'range' }));
    const { write, receive, diagnose, wait } = await start();
    await write(3);
    (await receive()).kill();
    await wait(10_000);
    await receive();
    expect(await diagnose()).toEqual(matching(/^info: app \(A\) .* had stopped/));
  });

  it.each([{}, STATIC])(
    'warns when a session times out, without a commit or LeaveGroup (%j)',
    async (config) => {
      const { write, receive, diagnose, calls, findId, wait } = await start();
      await write(1);
      await receive(config);
      const hold = { match: { api: 'Heartbeat' }, action: { kind: 'hold' } } as const;
      await calls['faults.add']({ ...hold, process: findId('A') });
      await wait(2_000);
      await receive();
      expect(await diagnose()).toEqual(matching(/^warning: .* had removed app \(A\) .* session timeout/));
    },
  );

  it.each([0, 10_000])('does not warn of a static member that returns %i ms after it closed', async (ms) => {
    const { write, receive, diagnose, wait } = await start();
    await write(3);
    const first = await receive(STATIC);
    await first.commit(1);
    await first.close();
    await wait(ms);
    await receive(STATIC);
    expect(await diagnose()).toEqual(matching(/^info: app \(A\) .* harmless/));
  });

  it('does not blame the poll interval for a commit that a rebalance rejected', async () => {
    const { write, receive, diagnose, calls } = await start();
    await write(1);
    const first = await receive();
    const action = { kind: 'error', error: 'REBALANCE_IN_PROGRESS' } as const;
    await calls['faults.add']({ match: { api: 'OffsetCommit' }, action });
    await expect(first.commit(1)).rejects.toThrow();
    await first.close();
    await receive();
    expect(await diagnose()).toEqual(matching(/^info: .* REBALANCE_IN_PROGRESS\. A rebalance can also/));
  });

  it.each([0, 2_000])(
    'does not warn of a member that gives no reason for leaving after its poll interval, and joins again after %i ms',
    async (awayMs) => {
      const { write, receive, diagnose, sim, lab, wait } = await start();
      await write(1);
      // The scripted requests do not look for the coordinator, which would create its topic.
      await receive({ 'client.id': 'audit', 'group.id': 'audit' });
      const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': 'app' };
      const driver = new AdminDriver({ platform: lab.platform, config });
      const member = {
        groupId: 'billing',
        memberId: 'desk',
        rebalanceTimeoutMs: 30_000,
        topicPartitions: [],
      };
      const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000 }];
      for (const memberEpoch of [0, -1, 0]) {
        if (memberEpoch < 0) await wait(29_500);
        const body = { ...member, memberEpoch, subscribedTopicNames: ['pay'] };
        await sim.settle(driver.requestAny({ api: ConsumerGroupHeartbeat, body }));
        if (memberEpoch < 0) {
          await wait(awayMs);
          continue;
        }
        const fetch = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: 'pay', partitions }] };
        await sim.settle(driver.requestAny({ api: Fetch, body: fetch, versions: { max: 12 } }));
      }
      driver.close();
      expect(await diagnose()).toEqual(matching(/^info: app \(B\) .* left the group.* poll interval/));
    },
  );

  it.each([
    { reason: 'consumer poll timeout has expired.', awayMs: 0, expected: /^warning: .* joined again/ },
    {
      reason: 'the consumer unsubscribed from all topics',
      awayMs: 5_000,
      expected: /^info: .* left the group/,
    },
  ])(
    'believes a member that leaves after its poll interval because $reason',
    async ({ reason, awayMs, expected }) => {
      const { write, receive, diagnose, sim, lab, wait } = await start();
      await write(1);
      await receive({ 'client.id': 'audit', 'group.id': 'audit' });
      const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': 'app' };
      const driver = new AdminDriver({ platform: lab.platform, config });
      const group = { groupId: 'billing', sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 30_000 };
      const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
      const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000 }];
      const joinAndFetch = async () => {
        const body = { ...group, memberId: '', protocolType: 'consumer', protocols };
        const { memberId } = await driver.requestAny({ api: JoinGroup, body, versions: { max: 3 } });
        const fetch = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: 'pay', partitions }] };
        await driver.requestAny({ api: Fetch, body: fetch, versions: { max: 12 } });
        return memberId;
      };
      const members = [{ memberId: await sim.settle(joinAndFetch()), reason }];
      await wait(29_500);
      await sim.settle(driver.requestAny({ api: LeaveGroup, body: { groupId: group.groupId, members } }));
      await wait(awayMs);
      await sim.settle(joinAndFetch());
      driver.close();
      expect(await diagnose()).toEqual(matching(expected));
    },
  );

  it('keeps a warning when its consumer returns and commits without fetching', async () => {
    const { write, receive, diagnose, sim } = await start();
    await write(1);
    const slow = await receive({ 'max.poll.interval.ms': '6000' });
    const fast = await receive();
    await fast.commit(1);
    await fast.close();
    await sim.settle(slow.consumer.poll(5_000));
    await slow.commit(1);
    expect(await diagnose()).toEqual(matching(/^warning: app \(A\) .* joined again.* poll interval/));
  });
});

describe('a fault on a card', () => {
  const onCard = (process: string): InputOf<'faults.add'> => ({
    match: { api: 'Produce', clientId: 'app' },
    action: { kind: 'delay', delayMs: 10 },
    process,
  });

  it('hits only that instance', async () => {
    const { produce, calls, findId, sim, lab } = await start();
    const [first, second] = [await produce(), await produce()];
    await calls['faults.add'](onCard(findId('A')));
    await sim.settle(second.send());
    await produce();
    expect(lab.faults.rules).toHaveLength(1);
    await sim.settle(first.send());
    expect(lab.faults.rules).toEqual([]);
  });

  it('of a program that has ended hits the run that has replaced it', async () => {
    const { produce, calls, findId, sim, lab, wait } = await start();
    await (await produce()).close();
    await wait(100);
    const next = await produce();
    await calls['faults.add'](onCard(findId('A')));
    await sim.settle(next.send());
    expect(lab.faults.rules).toEqual([]);
  });

  it('of a program that has ended waits for the next run', async () => {
    const { produce, calls, findId, sim, lab, wait } = await start();
    const [first, second] = [await produce(), await produce()];
    await first.close();
    await wait(100);
    await calls['faults.add'](onCard(findId('A')));
    await sim.settle(second.send());
    expect(lab.faults.rules).toHaveLength(1);
    await produce();
    expect(lab.faults.rules).toEqual([]);
  });
});

it('steps only the selected instance, and then the next run', async () => {
  const { produce, calls, findId, lab, wait, launch } = await start();
  const program = launch();
  const producer = program.createProducer({ 'enable.idempotence': 'false' });
  const listHeld = async () => {
    await wait(1_000);
    return lab.history.faults.held.values().map(({ request }) => toProcessLabel(request.processId));
  };
  void producer.send(PARTITION);
  await wait(1_000);
  const other = await produce();
  await calls['faults.startStepping']({ process: findId('A'), isPinned: true });
  void other.send();
  void producer.send(PARTITION).catch(() => undefined);
  expect(await listHeld()).toEqual(['A']);
  program.kill();
  await wait(5_000);
  void launch()
    .createProducer()
    .send(PARTITION)
    .catch(() => undefined);
  expect(await listHeld()).toEqual(['A', 'C']);
});

it('filters the requests by instance or by client.id', async () => {
  const { produce, calls } = await start();
  await produce();
  await produce();
  const filter = { apis: ['Produce'], topics: [], text: '', onlyErrors: false, includeIdle: false };
  const list = (...clientIds: string[]) => calls['requests.list']({ ...filter, clientIds, untilFrame: null });
  expect((await list()).choices.clientIds).toEqual(expect.arrayContaining(['app', 'app (A)', 'app (B)']));
  expect((await list('app (B)')).requests.map(({ processId }) => toProcessLabel(processId))).toEqual(['B']);
  expect((await list('app')).requests).toHaveLength(2);
});

it('counts the records that one instance fetched from a partition', async () => {
  const { write, receive, calls, findId } = await start(3);
  await write(2);
  await (await receive()).close();
  await write(1);
  await receive({ 'group.id': 'audit' });
  const count = async (label: string) =>
    (
      await calls['diagrams.replicas']({
        clientIds: ['app'],
        process: findId(label),
        topics: ['pay'],
        partition: 0,
      })
    )?.fetchedCount;
  expect([await count('A'), await count('B')]).toEqual([2, 3]);
});
