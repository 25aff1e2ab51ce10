import { afterAll, bench, describe } from 'vitest';
import type { Disk, DiskFile } from '#core/base/disk.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { append, buildTestBatch, createOrders, LogHarness } from '../support/log-harness.ts';

/** A real disk that skips writes, to measure the log's own overhead. */
class WritelessDisk extends NodeDisk implements Disk {
  override open(path: string, mode: 'read' | 'write'): DiskFile {
    const file = super.open(path, mode);
    file.write = () => undefined;
    return file;
  }
}

async function openLog(disk: Disk) {
  const harness = new LogHarness();
  harness.disk = disk;
  const unobserved = new EventBus(harness.clock);
  const manager = await harness.open({}, unobserved);
  afterAll(async () => {
    await manager.close();
    harness.remove();
  });
  return createOrders(manager);
}

const logWithoutWrites = await openLog(new WritelessDisk());
const logWithWrites = await openLog(new NodeDisk());
const batch = buildTestBatch({ count: 100, valueSize: 145 });

/** Returns the reused batch buffer with its base offset reset to 0, as a producer sends it. */
function resetBatch(): Buffer {
  new RecordBatch(batch).baseOffset = 0;
  return batch;
}

describe(`append of ${batch.length} bytes, 100 records`, () => {
  bench('without the write call', () => {
    append(logWithoutWrites, resetBatch());
  });
  bench('with the write call', () => {
    append(logWithWrites, resetBatch());
  });
});

describe('read', () => {
  bench('1 MiB from the beginning', () => {
    logWithWrites.read({ offset: 0, maxBytes: 1048576, isolation: 'high-watermark', minOneBatch: true });
  });
  bench('the newest batch', () => {
    const offset = logWithWrites.logEndOffset - 100;
    logWithWrites.read({ offset, maxBytes: 1048576, isolation: 'committed', minOneBatch: true });
  });
});
