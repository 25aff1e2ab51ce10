import type { Random } from '#core/base/random.ts';

/** The all-zero UUID in Kafka's string form (base64url, 22 characters). Means that there is no topic ID. */
export const ZERO_UUID = 'AAAAAAAAAAAAAAAAAAAAAA';

/** Formats the 16 bytes at `offset` as a base64url UUID. */
export function uuidFromBytes(bytes: Buffer, offset = 0): string {
  return bytes.toString('base64url', offset, offset + 16);
}

/**
 * Parses a base64url UUID.
 * @throws {RangeError} If it does not decode to 16 bytes.
 */
export function uuidToBytes(text: string): Buffer {
  const bytes = Buffer.from(text, 'base64url');
  if (bytes.length !== 16) throw new RangeError(`not a uuid: ${text}`);
  return bytes;
}

/**
 * Returns a random version 4 UUID in base64url. As in Kafka, it never starts with `-`, which is awkward on a command
 * line.
 */
export function randomUuid(random: Random): string {
  const bytes = random.nextBytes(16);
  bytes[6] = ((bytes[6] as number) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] as number) & 0x3f) | 0x80;
  const id = uuidFromBytes(bytes);
  return id.startsWith('-') ? randomUuid(random) : id;
}

/** Computes Kafka's `Uuid.hashCode` from the string form (base64url, 22 characters). */
export function javaUuidHash(id: string): number {
  const bytes = Buffer.from(id, 'base64url');
  return bytes.readInt32BE(0) ^ bytes.readInt32BE(4) ^ bytes.readInt32BE(8) ^ bytes.readInt32BE(12);
}
