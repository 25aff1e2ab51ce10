import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { LOADABLE_BATCH_SIZE_MAX } from '../scan/batch-verifier.ts';
import type { WalkedBatch } from './walk-batches.ts';

/** Larger batches are read in chunks. */
const SINGLE_READ_MAX = 1 << 21;
const CHUNK_SIZE = 1 << 20;

/**
 * Loads the scanner's current v2 batch into memory, yielding to the event loop if it is large. The result is valid
 * until the scanner advances.
 * @throws {DecodeError} If the batch is too large or truncated.
 */
export async function loadBatch(
  { scanner, file }: WalkedBatch,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<RecordBatch> {
  const { position, size } = scanner.head;
  if (size <= SINGLE_READ_MAX || size > LOADABLE_BATCH_SIZE_MAX) return scanner.batch();
  const bytes = Buffer.allocUnsafe(size);
  for (let at = 0; at < size; ) {
    const read = file.read(position + at, bytes, at, Math.min(CHUNK_SIZE, size - at));
    if (read === 0) throw new DecodeError(decodeMessage('lab.decode.batchCut', { size }), at);
    at += read;
    const pause = yieldIfDue();
    if (pause !== undefined) await pause;
  }
  return new RecordBatch(bytes);
}
