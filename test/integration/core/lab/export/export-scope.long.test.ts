import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { ListGroups } from '#core/protocol/messages/16-list-groups.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { TestClient } from '../../../../support/broker/broker-harness.ts';
import { EXTERNAL_APP, USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { startUsedLab } from '../../../../support/lab/used-lab.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

type Input = NonNullable<Parameters<ReplayLab['export']>[0]>;

const USAGE = { transactions: 2 };
const BY_TOPIC = { topics: [USED_TOPIC] };

/** Returns the distinct matches in the bytes of an exported file, each with its entry. */
async function search(path: string, pattern = /PRIVATE-[a-z]+/g): Promise<string[]> {
  const entries = path.endsWith('.html') ? [['page', readFileSync(path)] as const] : await readEntries(path);
  return [...entries].flatMap(([name, bytes]) =>
    [...new Set(`${name} ${bytes.toString('latin1')}`.match(pattern))].map((match) => `${name}: ${match}`),
  );
}

/** Commits one transaction and leaves another open. Each writes to `outputs`, and commits offsets of both applications' topics. */
async function spanTopics({ sim }: ReplayLab, outputs: readonly string[]): Promise<void> {
  const { platform, cluster } = sim.lab;
  const config = {
    'bootstrap.servers': cluster.bootstrap,
    'client.id': 'span-client',
    'transactional.id': 'span-txn',
  };
  const producer = new KafkaProducer({ platform, config });
  await sim.settle(producer.initTransactions());
  for (const offset of [1, 2]) {
    producer.beginTransaction();
    await sim.settle(
      Promise.all(outputs.map((topic) => producer.send({ topic, partition: 0, key: null, value: topic }))),
    );
    const offsets = [EXTERNAL_APP.topic, USED_TOPIC].map((topic) => ({
      topic,
      partition: 0,
      offset,
      metadata: topic,
    }));
    const group = { groupId: 'span-group', generationId: -1, memberId: '', groupInstanceId: null };
    await sim.settle(producer.sendOffsetsToTransaction(offsets, group));
    if (offset === 1) await sim.settle(producer.commitTransaction());
  }
}

/** Sends the requests of an admin tool that has looked up the selected topic, and is therefore part of its export. */
async function administer({ sim }: ReplayLab): Promise<void> {
  const client = new TestClient(
    await sim.lab.platform.network.connect('127.0.0.1', sim.lab.cluster.port),
    'admin-tool',
  );
  await client.request(Metadata, 1, { topics: [{ name: USED_TOPIC }] });
  await client.request(Metadata, 1, { topics: null });
  await client.request(ListGroups, 0, {});
  await client.request(ListTransactions, 0, { stateFilters: [], producerIdFilters: [] });
  await client.request(FindCoordinator, 0, { key: EXTERNAL_APP.groupId });
  const configs = [{ name: 'consumer.session.timeout.ms', configOperation: 0, value: '50000' }];
  const resources = [{ resourceType: 32, resourceName: EXTERNAL_APP.groupId, configs }];
  await client.request(IncrementalAlterConfigs, 1, { resources, validateOnly: false });
  client.close();
}

async function startBusyLab(brokerCount: 1 | 3): Promise<ReplayLab> {
  const driver = await startUsedLab(USAGE, brokerCount);
  await driver.user.playDemo('pause');
  await driver.sim.settle(driver.sim.lab.demo.act({ kind: 'compare', producer: 'A' }));
  await driver.user.runExternalApp();
  await spanTopics(driver, [USED_TOPIC, EXTERNAL_APP.topic]);
  await driver.sim.settle(administer(driver));
  return driver;
}

test.each([1, 3] as const)(
  'a filtered export of %i brokers has no name of another application',
  async (count) => {
    const driver = await startBusyLab(count);
    const unfiltered = await driver.export();
    expect(await search(unfiltered)).not.toEqual([]);
    const reopened = await driver.open(unfiltered);
    const story = { title: '', description: '', notes: [], subject: 'sandbox' } as const;
    const inputs: Input[] = [
      { run: 'demo' },
      { run: 'demo', format: 'html' },
      BY_TOPIC,
      { ...BY_TOPIC, format: 'html' },
      { ...BY_TOPIC, story },
      { ...BY_TOPIC, story, format: 'html' },
      { ...BY_TOPIC, ...reopened },
      { transactionalIds: ['payment-service-1'], redact: true, fromMs: driver.sim.lab.clock.nowMs() - 1 },
    ];
    for (const input of inputs)
      expect.soft(await search(await driver.export(input)), JSON.stringify(input)).toEqual([]);
  },
);

test('the listed names are those in the file', async () => {
  const driver = await startBusyLab(1);
  const list = async (input: Input) =>
    ((await driver.calls['snapshots.listNames']({ ...EVERYTHING, ...input })) ?? []).flatMap(
      ({ names }) => names,
    );
  const all = await list({});
  const { metadata: _, ...external } = EXTERNAL_APP;
  expect(all).toEqual(expect.arrayContaining([...Object.values(external), 'span-client', 'span-group']));
  const inputs: Input[] = [{ run: 'demo' }, { run: 'sandbox' }, BY_TOPIC, { ...BY_TOPIC, parts: ['logs'] }];
  for (const input of inputs) {
    const listed = await list(input);
    const bytes = Buffer.concat([...(await readEntries(await driver.export(input))).values()]);
    const isListed = (name: string) => listed.some((each) => each.includes(name));
    expect
      .soft(
        [...all, ...listed].filter((name) => bytes.includes(name) !== isListed(name)),
        JSON.stringify(input),
      )
      .toEqual([]);
  }
});

test('the sandbox’s run has its unused topics, a crash and every application', async () => {
  const driver = await startUsedLab(USAGE);
  const { sim, calls, user } = driver;
  const listTopics = async () =>
    (await calls['snapshots.listNames']({ ...EVERYTHING, run: 'sandbox' }))?.find(
      ({ kind }) => kind === 'topic',
    )?.names;
  await sim.settle(Promise.resolve(calls['topics.create']({ topic: 'exercise', partitions: 1 })));
  await user.runExternalApp();
  for (const call of ['broker.crash', 'broker.start'] as const)
    await sim.settle(Promise.resolve(calls[call](null)));
  expect(await listTopics()).toEqual([EXTERNAL_APP.topic, 'exercise', USED_TOPIC]);
  for (const input of [{ run: 'sandbox' } as const, BY_TOPIC]) {
    const { steps } = await driver.read(await driver.open(await driver.export(input)));
    expect(steps.map(({ en }) => en.headline)).toContain('The broker was killed.');
  }
});

test('a topic’s export has the program whose commit was fenced, and not another one with its client.id', async () => {
  const driver = await startUsedLab(USAGE);
  const { sim } = driver;
  const { platform, cluster } = sim.lab;
  const write = async (name: string) => {
    const config = {
      'bootstrap.servers': cluster.bootstrap,
      'client.id': 'rdkafka',
      'transactional.id': name,
    };
    const producer = new KafkaProducer({ platform, config });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await sim.settle(producer.send({ topic: name, partition: 0, key: null, value: 'v' }));
    return producer;
  };
  const producers = [await write('till'), await write('till'), await write('bystander')] as const;
  await expect(sim.settle(producers[0].commitTransaction())).rejects.toThrow();
  const path = await driver.export({ topics: ['till'] });
  expect(await search(path, /bystander/g)).toEqual([]);
  const { steps } = await driver.read(await driver.open(path));
  expect(steps.map(({ en }) => en.headline).join()).toMatch(/rejected \w’s commit/);
  await sim.settle(Promise.all(producers.map((producer) => producer.close())));
});

test('a run has no rehearsal, even one with the same transactional ID before a relaunch', async () => {
  const driver = await startUsedLab(USAGE);
  const demoNames = /demo-orders|order-service/g;
  expect(await search(await driver.export({ run: 'sandbox' }), demoNames)).toEqual([]);
  await driver.relaunch();
  expect(await search(await driver.export({ run: 'sandbox' }), demoNames)).toEqual([]);
  await driver.user.playDemo('kill');
  const { source } = await driver.open(await driver.export({ run: 'demo' }));
  const { transactionalId } = (await driver.sim.lab.demo.describe()).values;
  const countProducerIds = async (source?: string) => {
    const { value: records } = await driver.calls['transactions.records']({ source, transactionalId });
    return new Set(records.flatMap(({ value }) => value?.producerId ?? [])).size;
  };
  expect([await countProducerIds(), await countProducerIds(source)]).toEqual([2, 1]);
});

test('a transaction and a group that span topics keep their state on the selected one', async () => {
  const driver = await startUsedLab(USAGE);
  const { calls } = driver;
  await spanTopics(driver, [EXTERNAL_APP.topic]);
  const open = async (input: Input) => {
    const archive = await calls['snapshots.open']({ path: await driver.export(input), upload: null });
    const source = archive.archiveId;
    const { logs } = await driver.sim.lab.getSource({ source });
    const groups = await logs.listGroups({ yieldIfDue: () => undefined });
    const { value: records } = await calls['transactions.records']({ source, transactionalId: 'span-txn' });
    const state = {
      offsets: groups?.flatMap(({ partitions }) => partitions.filter(({ topic }) => topic === USED_TOPIC)),
      records: records.map(({ offset, value }) => [offset, value?.state]),
      partitions: archive.partitions.filter(({ topic }) => topic === USED_TOPIC),
    };
    return { source, state, checks: archive.checks.map(({ check }) => check) };
  };
  const [whole, filtered] = [await open({}), await open(BY_TOPIC)];
  const offsets = [{ committedOffset: 1, pendingOffsets: [{ offset: 2 }] }];
  expect(filtered.state).toMatchObject({ offsets });
  expect(filtered.state).toEqual(whole.state);
  expect(filtered.checks).toContain('internalTopicsRewritten');
  expect(whole.checks).not.toContain('internalTopicsRewritten');
  expect(await calls['snapshots.planCopy'](filtered)).toMatchObject({
    topics: [USED_TOPIC],
    omittedClients: 0,
  });
  // A selected ID keeps the offsets that it committed, without the records of their topic.
  expect((await open({ transactionalIds: ['span-txn'] })).state).toMatchObject({ offsets, partitions: [] });
});

test('the sandbox’s run keeps every step, even that of a client that was removed', async () => {
  const driver = await ReplayLab.exploreSandbox(6);
  const { steps } = await driver.read();
  expect((await driver.read(await driver.open(await driver.export({ run: 'sandbox' })))).steps).toEqual(
    steps,
  );
});
