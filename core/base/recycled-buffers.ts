/**
 * Reuses the large buffers of requests, responses and exports. A new buffer costs a page fault per 4 KiB, and V8 runs a full garbage collection
 * for every 64 MiB allocated. A buffer that is never recycled is collected as usual.
 */

const RECYCLABLE_BYTES_MIN = 4 * 1024;
/** The size of the largest buffer that can be reused. */
export const RECYCLABLE_BYTES_MAX = 2 * 1024 * 1024;
const FREE_BYTES_MAX = 16 * 1024 * 1024;

/** Recycled memory by size, which is a power of two. */
const freeBySize = new Map<number, ArrayBufferLike[]>();
const inUse = new WeakSet<ArrayBufferLike>();
let freeBytes = 0;

/** Like `Buffer.allocUnsafe`, but may return memory that was passed to `recycle`. */
export function allocateRecyclable(size: number): Buffer {
  if (size < RECYCLABLE_BYTES_MIN || size > RECYCLABLE_BYTES_MAX) return Buffer.allocUnsafe(size);
  const capacity = 2 ** Math.ceil(Math.log2(size));
  const recycled = freeBySize.get(capacity)?.pop();
  if (recycled !== undefined) freeBytes -= capacity;
  const memory = recycled ?? Buffer.allocUnsafeSlow(capacity).buffer;
  inUse.add(memory);
  return Buffer.from(memory, 0, size);
}

/** Returns a copy of `bytes` in a buffer from `allocateRecyclable`. */
export function copyToRecyclable(bytes: Buffer): Buffer {
  const copy = allocateRecyclable(bytes.length);
  copy.set(bytes);
  return copy;
}

/** Makes `recycle` ignore a buffer, so that the caller can keep using it. */
export function preventRecycling({ buffer }: Uint8Array): void {
  inUse.delete(buffer);
}

/**
 * Releases the memory of a buffer from `allocateRecyclable`, given any view of it. No view may be used afterwards. Other buffers are
 * ignored.
 */
export function recycle({ buffer }: Uint8Array): void {
  const capacity = buffer.byteLength;
  if (!inUse.delete(buffer)) return;
  // Empties the whole pool, so that it cannot stay full of sizes that are no longer requested.
  if (freeBytes + capacity > FREE_BYTES_MAX) {
    freeBySize.clear();
    freeBytes = 0;
  }
  freeBySize.getOrInsert(capacity, []).push(buffer);
  freeBytes += capacity;
}
