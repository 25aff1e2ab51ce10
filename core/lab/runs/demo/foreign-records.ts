import type { Task } from '#core/base/task.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { Cluster, ClusterTopic } from '../../cluster/cluster.ts';
import { ALL_ORDERS } from './order-service.ts';

/**
 * Returns whether the demo's topic on a remote cluster holds a record that is not one of the demo's orders. It compares contents,
 * because a log does not name its clients and another application can take over the demo's producer ID.
 * @throws {LabError} If a partition cannot be read.
 */
export async function hasForeignRecords(
  { fetcher }: Cluster,
  { name: topic, partitionCount }: ClusterTopic,
  task: Task,
): Promise<boolean> {
  if (fetcher === undefined) return false;
  for (let partition = 0; partition < partitionCount; partition++)
    for await (const { batches } of fetcher.fetch({ topic, partition }, { fromOffset: 0 }, task))
      if (!batches.every((batch) => isDemoBatch(batch, partition))) return true;
  return false;
}

function isDemoBatch(batch: RecordBatch, partition: number): boolean {
  if (batch.magic < 2) return false;
  if (batch.isControl) return true;
  const orders = ALL_ORDERS.filter((order) => order.partition === partition);
  return (
    batch.recordCount <= orders.length &&
    [...readRecords(batch)].every(
      ({ key, value, headers }) =>
        headers.length === 0 &&
        orders.some((order) => order.key === key?.toString() && order.value === value?.toString()),
    )
  );
}
