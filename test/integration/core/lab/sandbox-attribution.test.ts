import { expect, it } from 'vitest';
import type { LabEvent } from '#core/events/event-bus.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';

it('hides the late writes of a removed demo process from the sandbox', async () => {
  const sandbox = await SandboxLab.start();
  const { lab, calls } = sandbox;
  const topic = await lab.workspaces.createDemoTopic({
    name: 'load',
    partitions: 1,
    overrides: {},
  });
  await sandbox.openTransaction('demo', topic, 'load');
  const clientIds = [...lab.processes.all().map(({ clientId }) => clientId), 'external'];
  await lab.workspaces.clear('demo');

  for (const [partition, clientId] of clientIds.entries()) {
    const write: Partial<LabEvent<'produce.rejected'>['data']> = {
      topic,
      partition,
      clientId,
      errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
      checks: [],
    };
    lab.bus.publish('produce.rejected', write as Required<typeof write>);
  }

  expect(lab.history.rejections.listLatest()).toHaveLength(2);
  expect(await calls['rejectedWrites.withoutLane']({})).toMatchObject([{ clientId: 'external' }]);
});

it('does not record a signal sent by the lab as output of the process', async () => {
  const sandbox = await SandboxLab.start();
  const { lab, calls } = sandbox;
  const printed: string[] = [];
  lab.bus.subscribe((event) => {
    if (event.type === 'process.output') printed.push(event.data.text);
  });
  await sandbox.openTransaction('sandbox', 'orders', 'killed');

  await lab.processes.all()[0]?.kill();

  expect(printed).not.toHaveLength(0);
  expect(printed).not.toContain('SIGKILL: killed');
  const [view] = (await calls['producers.list']({})).value;
  expect(view?.output.map(({ text }) => text)).toContain('SIGKILL: killed');
});

it.each(['__consumer_offsets', '__transaction_state'])('rejects %s as a sandbox topic', async (topic) => {
  const { calls } = await SandboxLab.start();
  await expect(calls['topics.create']({ topic, partitions: 1 })).rejects.toThrow('is internal to Kafka');
});
