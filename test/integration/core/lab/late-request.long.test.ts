import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { createProducerSettings } from '../../../support/lab/running-lab.ts';

// This needs real sockets, because the simulated network discards a timed-out request.
test('marks the duplicate of a request that a resumed broker appends in every diagram', {
  timeout: 120_000,
}, async () => {
  const { lab, stop } = await startLab({ port: 0, brokerCount: 3 });
  onTestFinished(stop);
  const calls = createLabHandlers(lab);
  const control = requireNonNull(lab.cluster.control, 'control');
  await lab.cluster.admin.createTopic({
    name: 'orders',
    partitions: 1,
    replicas: [[1]],
    overrides: {},
  });
  lab.watch('orders');
  const send = (process: LabProcess, value: string) =>
    process.command({ kind: 'send', count: 1, records: [{ partition: 0, key: value, value }] });
  async function startAndSend(value: string): Promise<LabProcess> {
    const config = { acks: '1', 'enable.idempotence': 'false', 'request.timeout.ms': '2000' };
    const settings = createProducerSettings({ transactionalId: null, config });
    const { process, ready } = await lab.processes.start(settings, { workspace: 'sandbox' });
    await ready;
    await send(process, value);
    return process;
  }
  const other = await startAndSend('A');
  const producer = await startAndSend('B');
  await control.pause(1);
  const timedOut = new Promise<void>((resolve) =>
    lab.bus.subscribe(
      ({ type, data }) => type === 'producer.requestFailed' && data.api === 'Produce' && resolve(),
    ),
  );
  const sent = send(producer, 'C');
  await timedOut;
  await control.resume(1);
  await sent;

  for (const clientIds of [[producer.clientId], [other.clientId], []]) {
    const { logs } = await calls['diagrams.sequence']({
      clientIds,
      topics: ['orders'],
    });
    expect
      .soft(
        logs[0]?.cells.map(({ duplicate }) => duplicate),
        `clients: ${clientIds}`,
      )
      .toEqual([null, null, null, 'certain']);
  }
  await vi.waitFor(async () => {
    const { value: lanes } = await calls['lanes.list']({ topics: ['orders'], recordsMax: 20 });
    expect(lanes[0]?.duplicates).toEqual({
      3: { confidence: 'certain', count: 1, original: { partition: 0, offset: 2 } },
    });
  });
});
