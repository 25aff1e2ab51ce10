import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Broker } from '#core/broker/broker.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { getBroker, getPartitionLog } from '../../../../support/lab/embedded-broker.ts';
import { sendExternally } from '../../../../support/lab/external-client.ts';
import { createProducerSettings } from '../../../../support/lab/running-lab.ts';
import { SandboxLab } from '../../../../support/lab/sandbox-lab.ts';

const TOPIC = { name: 'temporary', partitions: 1, overrides: {} };

describe('workspaces', () => {
  it('never takes over or deletes a topic or transactional ID of the user', async () => {
    const sandbox = await SandboxLab.start();
    const { lab } = sandbox;
    await sandbox.openTransaction('sandbox', 'Temporary', 'shared');
    const topic = await lab.workspaces.createDemoTopic(TOPIC);
    const id = lab.workspaces.reserveDemoTransactionalId('shared');
    expect([topic, id]).toEqual(['temporary-2', 'shared-2']);
    await sandbox.openTransaction('demo', topic, id);

    await lab.workspaces.clear('demo');

    expect(lab.workspaces.describe()).toEqual({
      topics: [{ name: 'Temporary', workspace: 'sandbox' }],
      transactionalIds: [{ name: 'shared', workspace: 'sandbox' }],
    });
    expect(lab.cluster.metadata.transaction('shared')?.state).toBe('Ongoing');
    expect(lab.processes.all().map(({ workspace, state }) => [workspace, state])).toEqual([
      ['sandbox', 'running'],
    ]);
  });

  it('keeps a demo topic that another client wrote to', async () => {
    const sandbox = await SandboxLab.start();
    const { lab } = sandbox;
    const topic = await lab.workspaces.createDemoTopic(TOPIC);
    await sandbox.openTransaction('demo', topic, 'blocking');
    await sendExternally(lab.cluster.port, topic);
    expect(lab.workspaces.findOwner(topic)).toBe('demo');

    const restarted = (await sandbox.restart()).lab;

    expect(restarted.workspaces.describe().topics).toEqual([{ name: topic, workspace: 'sandbox' }]);
    expect(getPartitionLog(restarted, topic, 0).lastStableOffset).toBe(3);
  });

  it('keeps only the topics that received records while the lab was not running', async () => {
    const sandbox = await SandboxLab.start();
    const { platform, bus, directory, workspaces } = sandbox.lab;
    for (const name of ['written', 'grown', 'aborted']) await workspaces.createDemoTopic({ ...TOPIC, name });
    await sandbox.openTransaction('demo', 'aborted', 'leftover');
    await sandbox.lab.stop();
    const broker = await Broker.start({ platform, bus, directory, port: 0, config: {} });
    broker.transactions.abortNow('leftover', 'timeout');
    broker.controller.addPartitions(new Map([['grown', { count: 1, replicationFactor: 1 }]]));
    await sendExternally(broker.port, 'written');
    await sendExternally(broker.port, 'grown', 1);
    await broker.stop();

    expect((await sandbox.restart()).lab.topicNames()).toEqual(['grown', 'written']);
  });

  it('keeps a topic that the user recreated under a claimed name', async () => {
    const { lab } = await SandboxLab.start();
    await lab.workspaces.createDemoTopic(TOPIC);
    getBroker(lab).controller.deleteTopics([TOPIC.name]);
    await lab.createTopic(TOPIC.name, 1);
    await lab.workspaces.clear('demo');
    expect(lab.topicNames()).toEqual([TOPIC.name]);
  });

  it('rejects a sandbox producer that uses the topic or ID of another workspace', async () => {
    const { lab, calls } = await SandboxLab.start();
    const topic = await lab.workspaces.createDemoTopic(TOPIC);
    const transactionalId = lab.workspaces.reserveDemoTransactionalId('reserved');
    for (const foreign of [{ topic }, { transactionalId }]) {
      await expect(calls['producers.start'](createProducerSettings(foreign))).rejects.toMatchObject({
        failure: { code: 'OTHER_WORKSPACE' },
      });
    }
    expect(lab.topicNames()).toEqual([topic]);
  });

  it('restarts labels at A without reusing IDs, and removes a process that is still spawning', async () => {
    const { lab } = await SandboxLab.start();
    const plain = createProducerSettings({ transactionalId: null });
    const spawning = lab.processes.start(plain, { workspace: 'demo' });
    await lab.workspaces.clear('demo');
    const started = [
      await spawning,
      await lab.processes.start(plain, { workspace: 'demo' }),
      await lab.processes.start(plain, { workspace: 'sandbox' }),
    ];
    const ids = started.map(({ process }) => process.id);
    expect(started[0]?.process.state).toBe('dead');
    expect(ids.map(toProcessLabel)).toEqual(['A', 'A', 'A']);
    expect(new Set(ids).size).toBe(3);
  });

  it('removes temporary data at start and keeps the open transaction of the user', async () => {
    const first = await SandboxLab.start();
    await first.openTransaction('sandbox', 'payments', 'mine');
    await first.openTransaction('demo', await first.lab.workspaces.createDemoTopic(TOPIC), 'leftover');

    const second = await first.restart();

    expect(second.lab.topicNames()).toEqual(['payments']);
    expect(second.lab.cluster.metadata.transaction('leftover')).toBeUndefined();
    second.lab.cluster.control?.skipToTimeout('mine');
    expect(await second.waitForMarkerCauses('payments', 1)).toEqual(['timeout']);
  });

  it('removes the topic of a scenario that an earlier version left behind', async () => {
    const sandbox = await SandboxLab.start();
    const { id } = await sandbox.lab.cluster.admin.createTopic(TOPIC);
    await sandbox.lab.stop();
    const workspaces = [{ workspace: 'scenario', kind: 'topicId', id }];
    sandbox.lab.platform.disk.replace(
      `${sandbox.lab.directory}/fencepost-lab.json`,
      JSON.stringify({ workspaces }),
    );
    const { lab } = await sandbox.restart();
    expect([lab.topicNames(), lab.state.corruption]).toEqual([[], null]);
  });

  it('keeps the groups of the user on clear, and deletes them on reset', async () => {
    const { lab } = await SandboxLab.start();
    const listGroups = (): string[] =>
      getBroker(lab)
        .groups.list()
        .groups.map(({ groupId }) => groupId);
    const commitOffset = async (groupId: string): Promise<void> => {
      if (!lab.topicNames().includes('payments')) await lab.createTopic('payments', 1);
      const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'group.id': groupId };
      const consumer = new KafkaConsumer({ platform: lab.platform, config });
      await consumer.commitSync([{ topic: 'payments', partition: 0, offset: 0 }]);
      await consumer.close();
    };
    await commitOffset('billing');
    await lab.workspaces.createDemoTopic(TOPIC);

    await lab.workspaces.clear('demo');
    expect(listGroups()).toEqual(['billing']);
    await lab.reset({ includeProgress: false });
    await commitOffset('after-reset');
    expect(listGroups()).toEqual(['after-reset']);
  });

  it('deletes all data and history on reset and stays usable', async () => {
    const sandbox = await SandboxLab.start();
    const { lab } = sandbox;
    const before = await sandbox.openTransaction('sandbox', 'payments', 'mine');

    await lab.reset({ includeProgress: false });

    expect(before.state).toBe('dead');
    expect(lab.processes.all()).toEqual([]);
    expect(lab.cluster.metadata.transactions()).toEqual([]);
    expect(
      fs.readdirSync(lab.directory).filter((name) => /^(payments|__transaction_state)-\d+$/.test(name)),
    ).toEqual([]);
    expect(lab.journal.since(0).filter(({ type }) => /^(process|txn)\./.test(type))).toEqual([]);
    const after = await sandbox.openTransaction('sandbox', 'payments', 'mine');
    expect([
      after.label,
      lab.history.epochs.list('mine').length,
      getPartitionLog(lab, 'payments', 0).logEndOffset,
    ]).toEqual(['A', 1, 1]);
    expect((await sandbox.restart()).lab.cluster.metadata.transaction('mine')?.state).toBe('Ongoing');
  });
});
