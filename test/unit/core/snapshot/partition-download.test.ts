import { expect, onTestFinished, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createTransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import { encodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { FetchedBatches, LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { PartitionDownload } from '#core/snapshot/fetch/partition-download.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

test('discards prepared transactions and checksums when retention restarts the download', async () => {
  const { disk, clock } = createNodePlatform();
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  const transactionalId = 'payments';
  const fresh = createTransactionMetadata({ transactionalId, producerId: 7, timeoutMs: 60_000, nowMs: 0 });
  const metadata = { ...fresh, producerEpoch: 0, state: 'PrepareCommit' } as const;
  const { key, value } = encodeTransactionRecord({ transactionalId, metadata, version: 1 });
  const batch = new RecordBatch(buildBatch({ records: [{ timestamp: 0, key, value, headers: [] }] }), 0);
  const responses: FetchedBatches[] = [
    { batches: [batch], logStartOffset: 0 },
    { batches: [], logStartOffset: 5 },
  ];
  const fetcher: LogFetcher = {
    async *fetch() {
      yield* responses.splice(0, 1);
    },
    listEndOffsets: async () => [],
    isReadable: async () => true,
  };
  const download = new PartitionDownload(
    { disk, fetcher, directory, task: new Task({ clock }) },
    { topic: '__transaction_state', partition: 0, topicId: '', logStartOffset: 0 },
  );

  await download.copyUntil(1, () => false);
  expect([download.prepared.size, download.checksums.size]).toEqual([1, 1]);
  await download.copyUntil(6, () => false);
  expect([download.prepared.size, download.checksums.size]).toEqual([0, 0]);
});
