/** Generates the same record keys as test/compat/java/KeyPartitions.java. */

/** Creates a xorshift32 generator of 32-bit integers. */
function createXorshift(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state;
  };
}

/** Generates `count` keys of 0 to 32 bytes, alternating between printable and arbitrary bytes. */
export function generateParityKeys(seed: number, count: number): readonly Uint8Array[] {
  const next = createXorshift(seed);
  return Array.from({ length: count }, (_, index) => {
    const length = (next() >>> 8) % 33;
    return Uint8Array.from({ length }, () => {
      const number = next();
      return index % 2 === 0 ? 33 + ((number >>> 8) % 94) : number >>> 24;
    });
  });
}
