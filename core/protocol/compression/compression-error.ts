import type { Message } from '#core/base/message.ts';
import { DecodeError } from '../byte-reader.ts';
import { decodeMessage } from '../decode-messages.ts';

/** The reason that decompression failed. */
export type CompressionErrorReason =
  /** The data is invalid for its codec. */
  | 'corrupt'
  /** The decompressed size exceeds the caller's limit. */
  | 'too-large'
  /** Kafka does not define the codec ID. */
  | 'unknown-codec';

/**
 * Thrown if decompression fails. A separate class because Kafka returns UNKNOWN_SERVER_ERROR for this, but
 * INVALID_RECORD for malformed records.
 */
export class CompressionError extends DecodeError {
  override readonly name: string = 'CompressionError';
  readonly reason: CompressionErrorReason;

  constructor(reason: CompressionErrorReason, message: Message, position = 0) {
    super(message, position);
    this.reason = reason;
  }
}

/** Creates the error for decompressed output that exceeds `maxSize` bytes. */
export function outputTooLargeError(codec: string, maxSize: number): CompressionError {
  return new CompressionError('too-large', decodeMessage('lab.decode.tooLarge', { codec, most: maxSize }));
}

/**
 * Creates the error for invalid compressed data. `cause` is a codec library's error or an untranslated
 * detail.
 */
export function corruptDataError(codec: string, cause: unknown, position = 0): CompressionError {
  const detail = cause instanceof Error ? cause.message : String(cause);
  const error = new CompressionError(
    'corrupt',
    decodeMessage('lab.decode.codec', { codec, words: detail }),
    position,
  );
  error.cause = cause;
  return error;
}
