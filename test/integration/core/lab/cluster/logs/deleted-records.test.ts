import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Lab } from '#core/lab/lab.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import { getClusterPartition, getPartitionLog } from '../../../../../support/lab/embedded-broker.ts';
import { SandboxLab } from '../../../../../support/lab/sandbox-lab.ts';
import { append, buildTestBatch } from '../../../../../support/log-harness.ts';

/** Starts a lab with one batch of 10 records and deletes those below offset 7. */
async function deleteInsideBatch(): Promise<Lab> {
  const { lab } = await SandboxLab.start();
  await lab.createTopic('orders', 1);
  append(getPartitionLog(lab, 'orders', 0), buildTestBatch({ count: 10 }));
  const body = {
    topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 7 }] }],
    timeoutMs: 60_000,
  };
  await sendRawRequest(lab.platform, {
    api: DeleteRecords,
    version: 2,
    body,
    port: lab.cluster.port,
    clientId: 'admin',
  });
  return lab;
}

test('a lane omits the records below the log start offset', async () => {
  const lab = await deleteInsideBatch();
  expect(await lab.lanes.read(getClusterPartition(lab, 'orders', 0), 100)).toMatchObject({
    fromOffset: 7,
    batches: [
      { slice: { from: 7, to: 9, index: 7 }, records: [{ offset: 7 }, { offset: 8 }, { offset: 9 }] },
    ],
  });
});

test('the log start offset is checkpointed before DeleteRecords returns, and removed with its topic', async () => {
  const lab = await deleteInsideBatch();
  const readCheckpoint = (): string => readFileSync(`${lab.directory}/log-start-offset-checkpoint`, 'utf8');
  expect(readCheckpoint()).toContain('orders 0 7');
  await lab.workspaces.clearAll();
  expect(readCheckpoint()).not.toContain('orders');
});
