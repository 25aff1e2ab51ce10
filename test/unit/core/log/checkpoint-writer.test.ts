import { readFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { HIGH_WATERMARK_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CheckpointWriter } from '#core/log/directory/checkpoint-writer.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import { append, buildTestBatch, createOrders, LogHarness } from '../../../support/log-harness.ts';

let harness: LogHarness;
let manager: LogManager;
let log: PartitionLog;
let disk: FailingDisk;
let writer: CheckpointWriter;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
  log = createOrders(manager);
  disk = new FailingDisk(harness.disk);
  writer = new CheckpointWriter(disk, harness.directory, () => [log]);
  writer.write(HIGH_WATERMARK_CHECKPOINT);
  append(log, buildTestBatch());
});
afterEach(() => {
  manager.abandon();
  harness.remove();
});

function expectHighWatermark(offset: number): void {
  const text = readFileSync(join(harness.directory, HIGH_WATERMARK_CHECKPOINT), 'utf8');
  expect(text).toBe(`0\n1\norders 0 ${offset}\n`);
}

describe('a background checkpoint', () => {
  test('keeps the old file if the fsync fails, and is retried by the next call', async () => {
    disk.fails = (operation) => (operation === 'sync' ? 'EIO' : undefined);
    await writer.writeInBackground(HIGH_WATERMARK_CHECKPOINT);
    expectHighWatermark(0);
    disk.fails = () => undefined;
    await writer.writeInBackground(HIGH_WATERMARK_CHECKPOINT);
    expectHighWatermark(1);
  });

  test('does not replace the file after a later synchronous write has begun', async () => {
    const background = writer.writeInBackground(HIGH_WATERMARK_CHECKPOINT);
    disk.fails = (operation) => (operation === 'replace' ? 'ENOSPC' : undefined);
    expect(() => writer.write(HIGH_WATERMARK_CHECKPOINT)).toThrow('ENOSPC');
    await background;
    expectHighWatermark(0);
  });

  test('does not replace the file after it is cancelled', async () => {
    const background = writer.writeInBackground(HIGH_WATERMARK_CHECKPOINT);
    writer.cancelBackgroundWrites();
    await background;
    expectHighWatermark(0);
  });
});
