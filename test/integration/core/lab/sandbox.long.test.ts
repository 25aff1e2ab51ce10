import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import {
  createProducerSettings,
  startLabWithClient,
  waitForProcess,
} from '../../../support/lab/running-lab.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';

let running: RunningLab;
let client: LabClient;

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());

describe('a sandbox producer', () => {
  it('begins, sends, commits and aborts, and rejects commands that are invalid in its state', async () => {
    const started = await client.call('producers.start', createProducerSettings());
    expect(started).toMatchObject({ id: 'A', state: 'starting' });
    const ready = await waitForProcess(client, 'A', (view) => view.state === 'running');
    expect(ready?.availableCommands).toEqual(['pause', 'kill', 'startSecondInstance', 'begin', 'send']);

    const begun = await client.call('producers.begin', { process: 'A' });
    expect(begun.clientState?.transaction).toBe('IN_TRANSACTION');
    await expect(client.call('producers.begin', { process: 'A' })).rejects.toMatchObject({
      failure: {
        code: 'COMMAND_UNAVAILABLE',
        message: 'A cannot begin in its current state (running, IN_TRANSACTION).',
      },
    });
    await sendRecords(client.call.bind(client), { process: 'A', count: 3 });
    await waitForProcess(client, 'A', (view) => view.output.at(-1)?.text.startsWith('acked') === true);
    await client.call('producers.commit', { process: 'A' });
    await client.call('producers.begin', { process: 'A' });
    await sendRecords(client.call.bind(client), { process: 'A', count: 1 });
    await waitForProcess(client, 'A', (view) => view.output.at(-1)?.text.startsWith('acked') === true);
    const aborted = await client.call('producers.abort', { process: 'A' });
    expect(aborted.output).toEqual(
      expect.arrayContaining([
        expect.objectContaining({
          text: expect.stringMatching(/^txn 1 committed/),
          tone: 'good',
          frame: expect.any(Number),
        }),
        expect.objectContaining({
          text: expect.stringMatching(/^txn 2 aborted/),
          tone: 'normal',
          frame: expect.any(Number),
        }),
      ]),
    );
  });

  it('rejects commands while paused, and can be resumed and killed', async () => {
    const paused = await client.call('producers.pause', { process: 'A' });
    expect(paused).toMatchObject({
      state: 'paused',
      availableCommands: ['resume', 'kill', 'startSecondInstance'],
    });
    await expect(client.call('producers.begin', { process: 'A' })).rejects.toMatchObject({
      failure: { code: 'COMMAND_UNAVAILABLE', hint: 'Resume the producer first.' },
    });
    expect(await client.call('producers.resume', { process: 'A' })).toMatchObject({ state: 'running' });
    const dead = await client.call('producers.kill', { process: 'A' });
    expect(dead).toMatchObject({
      state: 'dead',
      exit: { code: null, signal: 'SIGKILL' },
      availableCommands: ['restart', 'startSecondInstance'],
    });
    expect(dead.endedAtMs).toBeGreaterThanOrEqual(dead.startedAtMs);
  });

  it('is removed when dismissed, and its ID is not reused', async () => {
    await client.call('producers.dismiss', { process: 'A' });
    await expect(client.call('producers.kill', { process: 'A' })).rejects.toMatchObject({
      failure: { code: 'NO_SUCH_PROCESS' },
    });
    expect(
      await client.call('producers.start', createProducerSettings({ transactionalId: null })),
    ).toMatchObject({
      id: 'B',
    });
  });

  it('sends without a transactional.id and closes with exit code 0', async () => {
    await waitForProcess(client, 'B', (view) => view.state === 'running');
    await sendRecords(client.call.bind(client), { process: 'B', count: 2 });
    const sent = await waitForProcess(
      client,
      'B',
      (view) => view.output.at(-1)?.text.startsWith('acked') === true,
    );
    expect(sent.output.at(-1)?.text).toMatch(/^acked orders-/);
    await running.lab.processes.get('B').command({ kind: 'close' });
    const closed = await waitForProcess(client, 'B', (view) => view.state === 'dead');
    expect(closed?.exit).toEqual({ code: 0, signal: null });
  });

  it('commits transactions continuously when started with a rate', async () => {
    const auto = createProducerSettings({ transactionalId: 'auto-1', transactionsPerSecond: 20 });
    const { id } = await client.call('producers.start', auto);
    const busy = await waitForProcess(
      client,
      id,
      (view) => view.output.filter((line) => line.text.includes('committed')).length >= 3,
    );
    expect(busy?.state).toBe('running');
    await running.lab.processes.get(id).command({ kind: 'close' });
  });

  it("exits with an error message if Java's producer would reject its configuration", async () => {
    const { id } = await client.call(
      'producers.start',
      createProducerSettings({ transactionalId: 'bad-1', config: { acks: '1' } }),
    );
    const dead = await waitForProcess(client, id, (view) => view.state === 'dead');
    expect(dead?.exit?.code).toBe(1);
    expect(dead?.output.map((line) => line.text).join('\n')).toContain('idempotence');
  });

  it('is fenced by a second instance with the same transactional.id', async () => {
    const { id } = await client.call('producers.start', createProducerSettings({ transactionalId: 'twins' }));
    await waitForProcess(client, id, (view) => view.state === 'running');
    await client.call('producers.begin', { process: id });
    await sendRecords(client.call.bind(client), { process: id, count: 1 });
    await client.call('producers.flush', { process: id });
    const secondInstance = await client.call('producers.startSecondInstance', { process: id });
    expect(secondInstance.settings.transactionalId).toBe('twins');
    await waitForProcess(client, secondInstance.id, (view) => view.state === 'running');
    await expect(client.call('producers.commit', { process: id })).rejects.toMatchObject({
      failure: {
        exception: expect.stringMatching(/ProducerFenced|InvalidProducerEpoch/),
        localizable: {
          hint: { key: expect.stringMatching(/^kafka\.(PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)\./) },
        },
      },
    });
  });
});

describe('the lab API in the sandbox', () => {
  it('lists partitions with their files, and annotates batches and files', async () => {
    const { value: partitions } = await client.call('logs.partitions', {});
    const orders = partitions.find((view) => view.topic === 'orders' && view.logEndOffset > 0);
    expect(orders?.segments[0]?.files.map((file) => file.kind)).toEqual(
      expect.arrayContaining(['log', 'index', 'timeindex', 'leader-epoch-checkpoint', 'partition-metadata']),
    );
    const { topic, partition } = orders ?? { topic: '', partition: 0 };
    const { value: batches } = await client.call('logs.batches', {
      topic,
      partition,
      fromOffset: 0,
      direction: 'up',
      recordsMax: 10,
    });
    const { value: newest } = await client.call('logs.batches', {
      topic,
      partition,
      fromOffset: (orders?.logEndOffset ?? 1) - 1,
      direction: 'down',
      recordsMax: 2,
    });
    expect(newest[0]?.lastOffset).toBe((orders?.logEndOffset ?? 0) - 1);
    const baseOffset = batches[0]?.baseOffset ?? -1;
    const bytes = await client.call('logs.batchBytes', { topic, partition, baseOffset });
    expect(bytes).toMatchObject({ file: '00000000000000000000.log', position: 0, error: null });
    expect(bytes.fields[0]).toMatchObject({ name: 'baseOffset', at: 0, size: 8 });
    const file = await client.call('logs.fileBytes', {
      topic,
      partition,
      file: 'leader-epoch-checkpoint',
      position: 0,
    });
    expect(Buffer.from(file.hex, 'hex').toString()).toMatch(/^0\n1\n/);
    await expect(
      client.call('logs.batchBytes', { topic, partition, baseOffset: 999_999 }),
    ).rejects.toMatchObject({ failure: { code: 'NO_SUCH_BATCH' } });
  });

  it("reads the timeline incrementally and omits the lab consumers' fetches", async () => {
    const first = await client.call('timeline.read', { sinceSeq: 0 });
    const kinds = new Set(first.value.map((item) => item.kind));
    expect(kinds).toEqual(new Set(['process', 'frame', 'append']));
    expect(first.value.filter((item) => item.kind === 'frame' && item.frame.api === 'Fetch')).toEqual([]);
    expect(new Set(first.value.map((item) => item.seq)).size).toBe(first.value.length);
    const next = await client.call('timeline.read', { sinceSeq: first.seq });
    expect(next.value).toEqual([]);
  });

  it('describes the lab, and changes the transaction version while it runs', async () => {
    const changed = await client.call('lab.setTransactionVersion', { transactionVersion: 1 });
    expect(changed).toMatchObject({
      transactionVersion: 1,
      kafkaVersion: '4.3.1',
      broker: { state: 'running' },
    });
    expect(changed.bootstrap).toBe(`127.0.0.1:${changed.broker.port}`);
    expect(await client.call('lab.describe', null)).toMatchObject({ transactionVersion: 1 });
  });
});

describe('lab shutdown', () => {
  it('disconnects clients and kills producer processes (INV-14)', async () => {
    const own = await startLabWithClient();
    const closed = new Promise<void>((resolve) => own.client.onClose(resolve));
    const { id } = await own.client.call('producers.start', createProducerSettings());
    const alive = await waitForProcess(own.client, id, (view) => view.osPid !== null);
    await own.running.stop();
    await closed;
    expect(() => process.kill(alive?.osPid ?? 0, 0)).toThrow();
    await expect(own.client.call('lab.describe', null)).rejects.toMatchObject({
      failure: { code: 'DISCONNECTED' },
    });
  });
});
