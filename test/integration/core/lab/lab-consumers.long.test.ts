import fs from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { Lab } from '#core/lab/lab.ts';
import { createPresentState } from '#core/lab/recording/lab-state.ts';
import { listLaneConsumers } from '#core/lab/views/consumer-views.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { AdvanceableClock } from '../../../support/advanceable-clock.ts';
import { buildValueBatch } from '../../../support/broker/broker-harness.ts';
import { getBroker, getClusterPartition, getPartitionLog } from '../../../support/lab/embedded-broker.ts';

const clock = new AdvanceableClock(new NodeClock());

async function start(): Promise<Lab> {
  const running = await startLab({ port: 0, platform: { ...createNodePlatform(), clock } });
  onTestFinished(() => running.stop());
  return running.lab;
}

function append(lab: Lab, topic: string, count: number, partition = 0): void {
  void getPartitionLog(lab, topic, partition).append(buildValueBatch(Array(count).fill('v')), {
    origin: 'client',
    leaderEpoch: 0,
  });
}

function createTopic(lab: Lab, name: string, count: number): void {
  getBroker(lab).topicCreation.create({ name, partitions: 1, overrides: {} });
  append(lab, name, count);
}

async function readCounts(lab: Lab) {
  const { value } = await createLabHandlers(lab)['lanes.list']({ topics: [], recordsMax: 1 });
  return value.map(({ consumers }) => consumers.map(({ deliveredCount }) => deliveredCount));
}

async function expectCounts(lab: Lab, counts: readonly (number | 'failed')[]): Promise<void> {
  await expect
    .poll(() => readCounts(lab), { timeout: 60_000 })
    .toEqual(counts.map((count) => [count, count]));
}

describe("the lab's consumers", { timeout: 90_000 }, () => {
  it('read 100 topics and stop fetching when they have caught up', async () => {
    const lab = await start();
    const counts = Array.from({ length: 100 }, (_, index) => index + 1);
    getBroker(lab).topicCreation.createAll(
      counts.map((count) => ({ name: `t${100 + count}`, partitions: 1, overrides: {} })),
    );
    await getBroker(lab).partitions.whenCreated(
      requireNonNull(getBroker(lab).metadata.topic('t200'), 'the last topic'),
    );
    for (const count of counts) append(lab, `t${100 + count}`, count);
    // Polling all 100 lanes would leave the consumers no time on a slow disk, so this only starts them.
    await readCounts(lab);
    for (const count of counts)
      await expect
        .poll(() =>
          listLaneConsumers(getClusterPartition(lab, `t${100 + count}`, 0), 0, createPresentState(lab)),
        )
        .toMatchObject([{ deliveredCount: count }, { deliveredCount: count }]);
    await expectCounts(lab, counts);

    let fetches = 0;
    getBroker(lab).interceptor.observe(({ api }) => {
      if (api.name === 'Fetch') fetches++;
    });
    for (let round = 0; round < 5; round++) {
      await clock.advance(6_000);
      await expectCounts(lab, counts);
    }
    // Each consumer may still have had one prefetch in flight.
    expect(fetches).toBeLessThanOrEqual(2);
  });

  it('count existing records from the log start, and report no count before that', async () => {
    const lab = await start();
    createTopic(lab, 't', 6_000);
    lab.watch('t');
    expect(listLaneConsumers(getClusterPartition(lab, 't', 0), 0, createPresentState(lab))).toMatchObject([
      { deliveredCount: 'reading' },
      { deliveredCount: 'reading' },
    ]);
    await expectCounts(lab, [6_000]);
  });

  it('follow added partitions and a recreated topic', async () => {
    const lab = await start();
    const { controller } = getBroker(lab);
    createTopic(lab, 'other', 1);
    createTopic(lab, 't', 3);
    await expectCounts(lab, [1, 3]);
    controller.addPartitions(new Map([['t', { count: 1, replicationFactor: 1 }]]));
    expect(lab.journal.since(0).at(-1)?.type).toBe('topic.partitionsAdded');
    append(lab, 't', 2, 1);
    await expectCounts(lab, [1, 3, 2]);
    append(lab, 'other', 1);
    controller.deleteTopics(['t']);
    createTopic(lab, 't', 5);
    await expectCounts(lab, [2, 5]);
  });

  it('report a corrupt partition, keep reading the others, and retry', async () => {
    const lab = await start();
    createTopic(lab, 'a', 1);
    createTopic(lab, 'b', 2);
    const file = `${getPartitionLog(lab, 'a', 0).directory}/00000000000000000000.log`;
    const intact = fs.readFileSync(file);
    fs.writeFileSync(file, Buffer.from(intact).fill('x', intact.length - 2, intact.length - 1));
    await expectCounts(lab, ['failed', 2]);
    fs.writeFileSync(file, intact);
    await clock.advance(5_000);
    await expectCounts(lab, [1, 2]);
  });
});
