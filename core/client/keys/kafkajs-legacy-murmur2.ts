const SEED = 0x9747b28c;
const M = 0x5bd1e995;
const R = 24;

/**
 * Returns the signed 32-bit murmur2 variant used by KafkaJS 1 and by `LegacyPartitioner` in KafkaJS 2.
 *
 * It differs from Java's hash for almost every key: it multiplies doubles, which loses low bits, and processes an extra
 * trailing block. Do not switch to `Math.imul`; the precision loss must be reproduced.
 * @see KafkaJS `legacy/murmur2.js`
 */
export function kafkajsLegacyMurmur2(bytes: Uint8Array): number {
  const { length } = bytes;
  const at = (index: number): number => bytes[index] ?? 0;
  let hash = SEED ^ length;
  for (let start = 0; start < length; start += 4) {
    let k = at(start) + (at(start + 1) << 8) + (at(start + 2) << 16) + (at(start + 3) << 24);
    k *= M;
    k ^= k >>> R;
    k *= M;
    hash *= M;
    hash ^= k;
  }
  const tail = length & ~3;
  const rest = length & 3;
  if (rest === 3) hash ^= at(tail + 2) << 16;
  if (rest >= 2) hash ^= at(tail + 1) << 8;
  if (rest >= 1) {
    hash ^= at(tail);
    hash *= M;
  }
  hash ^= hash >>> 13;
  hash *= M;
  return hash ^ (hash >>> 15);
}
