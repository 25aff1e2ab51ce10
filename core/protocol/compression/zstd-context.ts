/**
 * Decodes small zstd frames with one long-lived context. `zstdDecompressSync` creates a context and an output buffer per
 * call, which only a full garbage collection frees; under a produce load, that costs as much as the decoding.
 */
import zlib from 'node:zlib';

/** The largest output of `decodeZstdFrame`. */
export const CONTEXT_OUTPUT_BYTES_MAX = 1024 * 1024;

/** A stream with the undocumented members that node:zlib's synchronous functions use. They have no public equivalent. */
type ZstdStream = zlib.ZstdDecompress & {
  readonly _handle?: {
    writeSync?(flush: number, ...inputAndOutput: [Buffer, number, number, Buffer, number, number]): void;
  };
  /** The unused output bytes and the unread input bytes of the last write. */
  readonly _writeState?: Uint32Array;
};

/** Has one spare byte, because a full buffer does not show whether the frame has ended. */
const output = Buffer.allocUnsafeSlow(CONTEXT_OUTPUT_BYTES_MAX + 1);
let stream: ZstdStream | undefined;

/**
 * Returns the decoded bytes, which are valid until the next call. Returns undefined if the frame is corrupt or decodes to
 * more than `maxSize` bytes or 1 MiB, or if this version of Node lacks the undocumented members.
 *
 * @param frame Exactly one complete frame.
 */
export function decodeZstdFrame(frame: Buffer, maxSize: number): Buffer | undefined {
  const { createZstdDecompress, constants } = zlib;
  // An error destroys the stream synchronously, and is emitted later.
  stream ??= createZstdDecompress().on('error', () => undefined);
  const { _handle: handle, _writeState: state } = stream;
  if (handle?.writeSync === undefined || state === undefined) return undefined;
  const capacity = Math.min(maxSize, CONTEXT_OUTPUT_BYTES_MAX) + 1;
  handle.writeSync(constants.ZSTD_e_continue, frame, 0, frame.length, output, 0, capacity);
  const [unusedBytes = 0, unreadBytes] = state;
  if (!stream.destroyed && unusedBytes > 0 && unreadBytes === 0)
    return output.subarray(0, capacity - unusedBytes);
  // The context may have stopped within the frame.
  stream.destroy();
  stream = undefined;
  return undefined;
}
