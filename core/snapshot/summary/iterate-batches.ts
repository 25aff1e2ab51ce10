import type { Disk } from '#core/base/disk.ts';
import { BatchWalker, CorruptBatchError } from '#core/log/segment/batch-walker.ts';
import { getLastOffset } from '#core/log/segment/stored-batch.ts';
import { openSourceFile } from '../source/log-snapshot.ts';
import { countRecords, type PartitionSegments, type ScannedBatch } from './summarize-partition.ts';

/**
 * Yields a partition's batches from the log start offset up to the first unparsable batch. Each is valid until the next
 * is read. I/O errors propagate.
 */
export function* iterateBatches(disk: Disk, files: PartitionSegments): Generator<ScannedBatch, void> {
  for (const { baseOffset, path, size } of files.segments) {
    const file = openSourceFile(disk, path);
    try {
      const walker = new BatchWalker((position, target, length) => file.read(position, target, 0, length), {
        position: 0,
        end: size,
        mode: 'contents',
        reusesBuffer: true,
      });
      for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
        if (getLastOffset(batch) < files.checkpointedLogStart) continue;
        yield { batch, segment: baseOffset, position: walker.getPosition(batch), count: countRecords(batch) };
      }
    } catch (error) {
      if (error instanceof CorruptBatchError || error instanceof RangeError) return;
      throw error;
    } finally {
      file.close();
    }
  }
}
