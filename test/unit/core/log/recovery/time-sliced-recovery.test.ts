import { existsSync, readdirSync, truncateSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Clock } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { LogManager } from '#core/log/log-manager.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import {
  append,
  appendMarker,
  appendVerified,
  brokerConfig,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
  topicConfig,
} from '../../../../support/log-harness.ts';
import { copyRecursively, createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

/** A clock that advances 1 ms each time it is read, so that time slices can be measured deterministically. */
class CountingClock implements Clock {
  looks = 0;
  /** Maximum number of clock reads between two yields. */
  longestTurn = 0;
  rests = 0;
  #sliceStart = 0;

  nowMs(): number {
    return START_MS;
  }
  monotonicMs(): number {
    this.looks++;
    this.longestTurn = Math.max(this.longestTurn, this.looks - this.#sliceStart);
    return this.looks;
  }
  schedule(delayMs: number, task: () => void): () => void {
    if (delayMs > 0) return () => undefined;
    this.rests++;
    const timer = setImmediate(() => {
      this.#sliceStart = this.looks;
      task();
    });
    return () => clearImmediate(timer);
  }
}

let harness: LogHarness;
let crashed: string;
let bus: EventBus;
let clock: CountingClock;
let recovering: EventPayload<'log.recovering'>[];

beforeEach(() => {
  harness = new LogHarness();
  crashed = createTestDirectory();
  clock = new CountingClock();
  bus = new EventBus(clock);
  recovering = [];
  bus.subscribe((event) => {
    if (event.type === 'log.recovering') recovering.push(event.data);
  });
});

afterEach(() => {
  harness.remove();
  removeRecursively(crashed);
});

/** Runs `fill` and copies the directory while it is still open, as a crash would leave it. */
async function crash(fill: (manager: LogManager) => void): Promise<void> {
  const manager = await harness.open();
  fill(manager);
  copyRecursively(harness.directory, crashed, (path) => !path.endsWith('.lock'));
  await manager.close();
  for (const folder of readdirSync(crashed)) {
    const index = join(crashed, folder, '00000000000000000000.index');
    if (existsSync(index)) truncateSync(index, 0);
  }
}

function recover(): Promise<LogManager> {
  return LogManager.open({
    disk: new NodeDisk(),
    clock,
    bus,
    random: new SeededRandom(7),
    directory: crashed,
    config: brokerConfig(),
    topicConfig: () => topicConfig(),
  });
}

describe('recovery after an unclean shutdown', () => {
  it('yields to the event loop every few batches', async () => {
    await crash((manager) => {
      const log = createOrders(manager);
      for (let i = 0; i < 300; i++) append(log, buildTestBatch());
      appendVerified(log, { producerId: 7 });
      appendMarker(log, 'ABORT', { producerId: 7 });
    });
    const opened = await recover();
    // A 3 ms slice is three clock reads, plus a few for overhead.
    expect(clock.rests).toBeGreaterThan(75);
    expect(clock.longestTurn).toBeLessThan(10);
    const log = opened.get({ topic: 'orders', partition: 0 });
    expect(log?.logEndOffset).toBe(302);
    expect(log?.capture().openProducers).toEqual([]);
    await opened.close();
  });

  it('reports progress for each partition', async () => {
    await crash((manager) => {
      for (const partition of [0, 1]) {
        const log = createOrders(manager, {}, partition);
        for (let i = 0; i < 500; i++) append(log, buildTestBatch());
      }
    });
    const opened = await recover();
    const getProgressEvents = (partition: number) =>
      recovering.filter((event) => event.partition === partition);
    for (const partition of [0, 1]) {
      const shares = getProgressEvents(partition).map(({ doneBytes, totalBytes }) => doneBytes / totalBytes);
      expect(shares.length).toBeGreaterThan(0);
      expect(shares).toEqual(shares.toSorted((a, b) => a - b));
      expect(shares.at(-1)).toBeLessThanOrEqual(1);
      expect(getProgressEvents(partition)[0]).toMatchObject({
        topic: 'orders',
        number: partition + 1,
        count: 2,
      });
    }
    await opened.close();
  });

  it('yields while validating a large batch', async () => {
    await crash((manager) => {
      append(
        createOrders(manager, { 'max.message.bytes': '20000000' }),
        buildTestBatch({ valueSize: 9_000_000 }),
      );
    });
    const opened = await recover();
    expect(clock.rests).toBeGreaterThanOrEqual(3);
    expect(clock.longestTurn).toBeLessThan(10);
    expect(opened.get({ topic: 'orders', partition: 0 })?.logEndOffset).toBe(1);
    await opened.close();
  });

  it('truncates the log at a large corrupt batch', async () => {
    await crash((manager) => {
      const log = createOrders(manager, { 'max.message.bytes': '20000000' });
      append(log, buildTestBatch());
      append(log, buildTestBatch({ valueSize: 3_000_000 }));
    });
    const disk = new NodeDisk();
    const file = disk.open(join(crashed, 'orders-0', '00000000000000000000.log'), 'write');
    file.write(2_000_000, Buffer.from('broken'));
    file.close();
    const opened = await recover();
    expect(opened.get({ topic: 'orders', partition: 0 })?.logEndOffset).toBe(1);
    await opened.close();
  });
});
