import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { createProducerSettings, waitForProcess } from '../../../support/lab/running-lab.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

describe('a lab restarted on an existing data directory', () => {
  const directory = createTestDirectory();
  let running: RunningLab;
  let client: LabClient;
  let batches: readonly BatchView[];

  async function startAndConnect(): Promise<void> {
    running = await startLab({ port: 0, data: directory });
    const [windowEnd, labEnd] = createTransportPair();
    running.serveWindow(labEnd);
    client = new LabClient(windowEnd);
  }

  beforeAll(async () => {
    await startAndConnect();
    await client.call('topics.create', { topic: 'orders', partitions: 1 });
    await client.call('producers.start', createProducerSettings());
    await waitForProcess(client, 'A', (view) => view.state === 'running');
    await client.call('producers.begin', { process: 'A' });
    await sendRecords(client.call.bind(client), { process: 'A', count: 2 });
    await waitForProcess(client, 'A', (view) => view.output.at(-1)?.text.startsWith('acked') === true);
    await client.call('producers.abort', { process: 'A' });
    await running.stop();
    await startAndConnect();
    const request = {
      topic: 'orders',
      partition: 0,
      fromOffset: 0,
      direction: 'up',
      recordsMax: 10,
    } as const;
    batches = (await client.call('logs.batches', request)).value;
  });
  afterAll(async () => {
    await running.stop();
    removeRecursively(directory);
  });

  it('resolves the transactional ID of batches from the earlier session', () => {
    // Compared per offset, because the two records may or may not share a batch.
    const offsets = batches.flatMap(({ verdict, transactionalId, recordCount }) =>
      Array.from({ length: recordCount }, () => [verdict, transactionalId]),
    );
    expect(offsets).toEqual([
      ['aborted', 'service-1'],
      ['aborted', 'service-1'],
      ['marker-abort', 'service-1'],
    ]);
  });
});
