import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readTrace } from '#core/lab/views/trace/read-trace.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../../../support/log-harness.ts';

const disk = new NodeDisk();
let harness: LogHarness;

beforeEach(() => {
  harness = new LogHarness();
});
afterEach(() => harness.remove());

/** Tracks the bytes scanned against the estimated total. */
class RecordingProgress {
  done = 0;
  total = 0;
  /** Largest amount by which the bytes scanned exceeded the estimate. */
  excess = 0;

  setRemaining(bytes: number): void {
    this.total = this.done + bytes;
  }

  yieldIfDue(bytes = 0): undefined {
    this.done += bytes;
    this.excess = Math.max(this.excess, this.done - this.total);
  }
}

describe('trace progress', () => {
  it('includes bytes in the estimated total before scanning them', async () => {
    const manager = await harness.open();
    const appendUnrelated = (log: PartitionLog): void => {
      for (let i = 0; i < 1_000; i++) append(log, buildTestBatch({ count: 20 }));
    };
    for (const partition of [0, 1]) {
      const log = createOrders(manager, {}, partition);
      appendUnrelated(log);
      appendVerified(log, { producerId: 7 });
      appendMarker(log, 'COMMIT', { producerId: 7 });
      appendUnrelated(log);
    }
    await manager.close();
    const { directory } = harness;
    for (const folder of ['orders-0', 'orders-1']) {
      rmSync(join(directory, folder, '00000000000000000000.timeindex'), { force: true });
      rmSync(join(directory, folder, '00000000000000000000.index'), { force: true });
    }
    const progress = new RecordingProgress();
    const logs = await captureDirectory(disk, { directory });
    const target = { kind: 'record', topic: 'orders', partition: 0, offset: 20_000 } as const;
    await readTrace({ disk, logs, recorded: null, task: progress }, target);
    expect(progress.done).toBeGreaterThan(1_000_000);
    // Reads are chunked, so the scan may exceed the estimate by one chunk.
    expect(progress.excess).toBeLessThan(70_000);
  });
});
