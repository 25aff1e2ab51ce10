import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { Violation } from './violation.ts';

/**
 * Checks that the batches below a high watermark are the same in every replica and at every time, and that each log's offsets are
 * ordered (INV-01). Replicas compact independently, so in a compacted topic it allows gaps and compares only batch headers.
 */
export class ReplicaChecker {
  /** The first observed batch at each partition and base offset. */
  readonly #batches = new Map<string, { readonly nodeId: number; readonly description: string }>();

  /** @throws {Violation} */
  check(nodeId: number, log: PartitionLog): void {
    const { logStartOffset, lastStableOffset, highWatermark, logEndOffset } = log;
    const name = partitionName(log.topicPartition);
    const fail = (problem: string): never => {
      throw new Violation('replicas', `${name} on broker ${nodeId} ${problem}`);
    };
    if (
      !(
        logStartOffset <= lastStableOffset &&
        lastStableOffset <= highWatermark &&
        highWatermark <= logEndOffset
      )
    )
      fail(
        `has unordered offsets: ${[logStartOffset, lastStableOffset, highWatermark, logEndOffset].join(', ')}`,
      );
    const isCompacted = log.config['cleanup.policy'].includes('compact');
    let nextOffset = logStartOffset;
    for (const batch of log.batchesFrom(logStartOffset)) {
      const { baseOffset, lastOffset, partitionLeaderEpoch, producerId } = batch;
      if (lastOffset >= highWatermark) break;
      if (!isCompacted && baseOffset !== nextOffset) fail(`has no batch at offset ${nextOffset}`);
      nextOffset = lastOffset + 1;
      const crc = isCompacted ? '' : `, CRC ${batch.computeCrc()}`;
      const description = `offsets ${baseOffset}-${lastOffset} (leader epoch ${partitionLeaderEpoch}, PID ${producerId}${crc})`;
      const first = this.#batches.get(`${name}@${baseOffset}`);
      if (first === undefined) this.#batches.set(`${name}@${baseOffset}`, { nodeId, description });
      else if (first.description !== description)
        fail(`has ${description}, but broker ${first.nodeId} had ${first.description}`);
    }
    if (!isCompacted && nextOffset !== highWatermark)
      fail(`has no batch from offset ${nextOffset} to the high watermark`);
  }
}
