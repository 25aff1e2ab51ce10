/**
 * The key partitioning algorithms of common Kafka clients. They differ, so two clients can write the same key to
 * different partitions.
 * @see Kafka's `BuiltInPartitioner`; librdkafka `rdkafka_msg.c`, `rdcrc32`, `rdmurmur2`, `rdfnv1a`; KafkaJS
 *   `producer/partitioners`; sarama `partitioner.go`; franz-go `kgo/partitioner.go`
 */
import { murmur2 } from '#core/client/producer/partitioning/partitioner.ts';
import type { KeyHashName } from '#core/lab-api/views/config-views.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';

/** One client's key partitioning algorithm. */
interface KeyHash {
  /** Returns a 32-bit hash, signed or unsigned depending on the client. */
  readonly hash: (key: Uint8Array) => number;
  /** Maps a hash to one of `count` partitions (at least 1). */
  readonly toPartition: (hash: number, count: number) => number;
  /** Keys that are not hashed and use random, round-robin or sticky partitioning instead. */
  readonly unhashedKeys: 'nothing' | 'null' | 'null-and-empty';
}

const positiveModulo = (hash: number, count: number): number => (hash & 0x7fffffff) % count;
const unsignedModulo = (hash: number, count: number): number => (hash >>> 0) % count;
/** Returns the absolute value of the signed remainder, as sarama and librdkafka's FNV-1a partitioners do. */
const absoluteModulo = (hash: number, count: number): number => Math.abs(hash % count);

/** Returns the signed 32-bit FNV-1a hash. */
export function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}

const crc = (bytes: Uint8Array): number => crc32(bytes);
const java = { hash: murmur2, toPartition: positiveModulo, unhashedKeys: 'null' } as const;
const legacyKafkajs = {
  hash: kafkajsLegacyMurmur2,
  toPartition: positiveModulo,
  unhashedKeys: 'null',
} as const;

/** The algorithms by name, in display order. */
const KEY_HASHES = {
  java,
  'librdkafka-consistent-random': { hash: crc, toPartition: unsignedModulo, unhashedKeys: 'null-and-empty' },
  'librdkafka-consistent': { hash: crc, toPartition: unsignedModulo, unhashedKeys: 'nothing' },
  'librdkafka-murmur2-random': java,
  'librdkafka-murmur2': { ...java, unhashedKeys: 'nothing' },
  'librdkafka-fnv1a-random': { hash: fnv1a, toPartition: absoluteModulo, unhashedKeys: 'null' },
  'librdkafka-fnv1a': { hash: fnv1a, toPartition: absoluteModulo, unhashedKeys: 'nothing' },
  kafkajs: java,
  'kafkajs-legacy': legacyKafkajs,
  sarama: { hash: fnv1a, toPartition: absoluteModulo, unhashedKeys: 'null' },
  'franz-go': java,
} as const satisfies { readonly [N in KeyHashName]: KeyHash };

export const KEY_HASH_NAMES = Object.keys(KEY_HASHES) as readonly KeyHashName[];

const NO_BYTES = new Uint8Array(0);

/**
 * Returns the hash of a key, or null if the algorithm does not hash that key (a null or empty key, for some clients).
 */
export function hashKey(name: KeyHashName, key: Uint8Array | null): number | null {
  const { hash, unhashedKeys }: KeyHash = KEY_HASHES[name];
  if (key === null && unhashedKeys !== 'nothing') return null;
  if (key?.length === 0 && unhashedKeys === 'null-and-empty') return null;
  return hash(key ?? NO_BYTES);
}

/** Maps a hash to one of `count` partitions (at least 1). */
export function hashToPartition(name: KeyHashName, hash: number, count: number): number {
  const { toPartition }: KeyHash = KEY_HASHES[name];
  return toPartition(hash, count);
}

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
function kafkajsLegacyMurmur2(bytes: Uint8Array): number {
  const { length } = bytes;
  const readByte = (index: number): number => bytes[index] ?? 0;
  let hash = SEED ^ length;
  for (let start = 0; start < length; start += 4) {
    let k =
      readByte(start) +
      (readByte(start + 1) << 8) +
      (readByte(start + 2) << 16) +
      (readByte(start + 3) << 24);
    k *= M;
    k ^= k >>> R;
    k *= M;
    hash *= M;
    hash ^= k;
  }
  const tail = length & ~3;
  const rest = length & 3;
  if (rest === 3) hash ^= readByte(tail + 2) << 16;
  if (rest >= 2) hash ^= readByte(tail + 1) << 8;
  if (rest >= 1) {
    hash ^= readByte(tail);
    hash *= M;
  }
  hash ^= hash >>> 13;
  hash *= M;
  return hash ^ (hash >>> 15);
}
