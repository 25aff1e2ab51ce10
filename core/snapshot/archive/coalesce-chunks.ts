const CHUNK_SIZE_MIN = 64 * 1024;

/**
 * Merges small chunks into chunks of at least 64 KiB (except the last), because each chunk costs one call to the
 * compressor.
 */
export function* coalesceChunks(chunks: Iterable<Buffer>): Generator<Buffer, void> {
  let pending: Buffer[] = [];
  let size = 0;
  for (const chunk of chunks) {
    pending.push(chunk);
    size += chunk.length;
    if (size < CHUNK_SIZE_MIN) continue;
    yield Buffer.concat(pending);
    pending = [];
    size = 0;
  }
  if (size > 0) yield Buffer.concat(pending);
}
