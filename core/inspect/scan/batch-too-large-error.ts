import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';

/** Thrown when a batch is too large to load into memory. The batch may still be valid. */
export class BatchTooLargeError extends DecodeError {
  override readonly name: string = 'BatchTooLargeError';
  /** @param size Batch size in bytes. */
  constructor(size: number) {
    super(decodeMessage('lab.decode.batchTooLarge', { size }), 0);
  }
}

/** Returns true if decoding failed because of a size limit rather than corruption. */
export function isTooLarge(error: DecodeError): boolean {
  return (
    error instanceof BatchTooLargeError || (error instanceof CompressionError && error.fault === 'too-large')
  );
}
