import type { Lab } from '#core/lab/lab.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';

/** Sends DeleteRecords to every broker, with one offset for each of the topic's first partitions. */
export async function deleteRecords(
  { platform, cluster }: Lab,
  name: string,
  offsets: readonly number[],
): Promise<void> {
  const partitions = offsets.map((offset, partitionIndex) => ({ partitionIndex, offset }));
  const body = { topics: [{ name, partitions }], timeoutMs: 1_000 };
  for (const { port } of cluster.control?.brokers() ?? [])
    await sendRawRequest(platform, { api: DeleteRecords, version: 2, body, port, clientId: 'admin' });
}
