import type { DiskFile } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { BATCH_HEADER_SIZE } from '#core/protocol/records/record-batch.ts';
import type { OffsetPosition } from '../dump/index-file.ts';
import { BatchVerifier } from '../scan/batch-verifier.ts';

/**
 * Returns a function that gives the reason why an offset index entry does not point to a batch of its segment, or null
 * if it does. For v2 batches, only headers are checked.
 */
export function createIndexEntryValidator(log: DiskFile, segment: number) {
  // Index entries point far apart, so read only one header at a time.
  const options = { end: log.size(), chunkSize: BATCH_HEADER_SIZE, reusesBuffer: true };
  const verifier = new BatchVerifier(new SegmentCursor(log, options), options.end);
  return (entry: number, { offset, position }: OffsetPosition): Message | null => {
    const params = { entry, offset: String(offset), position };
    // A running broker may have appended the indexed batch.
    if (position >= verifier.end) verifier.end = log.size();
    if (position < 0 || position >= verifier.end)
      return corruptionMessage('lab.side.pastLog', { ...params, size: verifier.end });
    if (!verifier.checkStructure(position)) return corruptionMessage('lab.side.noBatch', params);
    const { magic, baseOffset, lastOffset, count } = verifier.head;
    // Any zero byte can look like a legacy magic, so verify the CRC. Offsets are not compared because a compressed
    // wrapper stores only its last offset.
    if (magic < 2) return verifier.checkContents() ? null : corruptionMessage('lab.side.noBatch', params);
    if (count < 0 || lastOffset < baseOffset) return corruptionMessage('lab.side.noBatch', params);
    if (baseOffset <= Number(offset) && baseOffset >= segment) return null;
    return corruptionMessage('lab.side.otherBatch', { ...params, first: verifier.formatBaseOffset() });
  };
}
