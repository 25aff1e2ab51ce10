import { expect, onTestFinished, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import type { EventBatch } from '#core/events/event-feed.ts';
import { serveWindow } from '#core/lab/serve-window.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { USED_TOPIC } from '../../../support/lab/lab-user.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import { startUsedLab } from '../../../support/lab/used-lab.ts';

test('idle clients wake the window at most every two seconds, and do not delay other events', async () => {
  const { sim } = await startUsedLab({ transactions: 1 });
  const { clock, bus } = sim.lab;
  const [windowEnd, labEnd] = createTransportPair();
  onTestFinished(serveWindow(() => sim.lab, labEnd));
  const client = new LabClient(windowEnd);
  const input = { topic: USED_TOPIC, isolation: 'read_committed', commitMode: 'auto', output: null } as const;
  for (const groupId of ['first', 'second']) {
    await sim.settle(client.call('consumers.start', { ...input, groupId }));
    await sim.settle(sleep(clock, 5_100));
  }
  const batches: EventBatch[] = [];
  const listEvents = () => batches.flatMap(({ events }) => events);
  client.subscribe({ sinceSeq: bus.seq, onBatch: (batch) => void batches.push(batch) });

  await sim.settle(sleep(clock, 20_000));
  const names = listEvents().map(({ type, data }) => (type === 'frame.exchanged' ? data.api : type));
  expect(new Set(names)).toEqual(new Set(['Fetch', 'Heartbeat', 'Metadata']));
  expect(batches.length).toBeLessThanOrEqual(10);
  expect(batches.filter(({ isIdle }) => !isIdle)).toEqual([]);

  for (const topic of ['a', 'b', 'c']) {
    await sim.settle(sleep(clock, 600));
    await sim.settle(client.call('topics.create', { topic, partitions: 1 }));
    await sim.settle(sleep(clock, 50));
    expect(listEvents().findLast(({ type }) => type === 'topic.created')?.data).toMatchObject({ topic });
    expect(batches.at(-1)?.isIdle).toBeUndefined();
  }
});
