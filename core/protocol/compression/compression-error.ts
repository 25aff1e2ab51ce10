import { DecodeError } from '../byte-reader.ts';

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
  readonly fault: CompressionErrorReason;

  constructor(fault: CompressionErrorReason, message: string, position = 0) {
    super(message, position);
    this.fault = fault;
  }
}

/** Creates the error for decompressed output that exceeds `maxSize` bytes. */
export function outputTooLargeError(codec: string, maxSize: number): CompressionError {
  return new CompressionError('too-large', `${codec}: more than ${maxSize} bytes when decompressed`);
}

/** Wraps an error thrown by a codec library. */
export function corruptDataError(codec: string, cause: unknown): CompressionError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const error = new CompressionError('corrupt', `${codec}: ${reason}`);
  error.cause = cause;
  return error;
}
