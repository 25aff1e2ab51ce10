import { expect, onTestFinished, test, vi } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { chooseAction, type DemoPath } from '#core/lab-api/views/demo-views.ts';
import { startRemoteLab } from '../../../../../support/lab/remote-lab.ts';
import { createProducerSettings } from '../../../../../support/lab/running-lab.ts';
import { SandboxLab } from '../../../../../support/lab/sandbox-lab.ts';

/** Plays a path and returns what was shown, without the values that depend on names or timing. */
async function play(lab: Lab, path: DemoPath) {
  const steps = [];
  let view = await lab.demo.describe();
  for (let action = chooseAction(view, path); action; action = chooseAction(view, path)) {
    view = await lab.demo.act(action);
    const values = {
      ...view.values,
      topic: '',
      partition: '',
      transactionalId: '',
      osPid: 0,
      initRetries: 0,
    };
    steps.push({ situation: view.situation, sentences: view.sentences, values });
    if (!lab.cluster.control) expect(view.actions.map(({ kind }) => kind)).not.toContain('skipToTimeout');
  }
  return {
    steps,
    epochs: lab.history.epochs
      .list(view.values.transactionalId)
      .map(({ producerId, epoch, cause, processId }) => ({ producerId, epoch, cause, processId })),
    rejected: lab.history.rejections
      .list({ topic: view.values.topic, partition: 0 })
      .map(({ keys, errorCode, producerEpoch, fencing }) => ({ keys, errorCode, producerEpoch, fencing })),
  };
}

test.for([
  ['pause', 1],
  ['pause', 2],
  ['kill', 1],
  ['kill', 2],
] as const)('narrates the %s path under TV%i as it does from broker events', async ([path, version]) => {
  const server = await SandboxLab.start(version);
  const { lab: local, stop } = await startLab({ port: 0, transactionVersion: version });
  onTestFinished(stop);
  const remote = await local.remote.connect({ bootstrap: server.lab.cluster.bootstrap });
  await local.remote.setWritable(true);

  const actual = await play(remote, path);
  const expected = await play(local, path);
  // A Produce response lacks the epoch that the partition has seen, so a remote run reports the current one.
  for (const step of expected.steps)
    step.sentences = step.sentences.map((id) => (id === 'partitionRejection' ? 'rejection' : id));
  expect(actual).toEqual(expected);
  const { situation } = await remote.demo.act({ kind: 'compare', producer: 'A' });
  expect(situation).toBe(path === 'pause' ? 'compared' : 'recovered');

  await stop();
  expect(server.lab.topicNames()).toEqual([]);
});

test('shows each step of the demo again at its position', async () => {
  const { lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  await play(lab, 'kill');
  const { steps, values } = await lab.demo.describe();
  const shown = [];
  for (const { situation, seq: at } of steps) {
    const [lane] = (await calls['lanes.list']({ topics: [values.topic], recordsMax: 50, at })).value;
    const [transaction] = (await calls['transactions.list']({ at })).value ?? [];
    const [first] = (await calls['producers.list']({ at })).value;
    shown.push([situation, lane?.batches.at(-1)?.verdict, transaction?.state, first?.state]);
  }
  expect(shown).toEqual([
    ['ready', undefined, undefined, undefined],
    ['open', 'open', 'Ongoing', 'running'],
    ['killed', 'open', 'Ongoing', 'dead'],
    ['restarted', 'marker-abort', 'Empty', 'running'],
    ['recovered', 'marker-commit', 'CompleteCommit', 'running'],
  ]);
});

test('attributes an abort after the deadline to the timeout', async () => {
  const { server, lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  const { id } = await calls['producers.start'](createProducerSettings({ transactionTimeoutMs: 1 }));
  await server.beginAndSend(lab.processes.get(id));

  await vi.waitUntil(() => lab.history.epochs.list('service-1').length > 1, 60_000);

  expect((await calls['producers.list']({})).value[0]?.fencing?.cause).toBe('timeout');
});
