/**
 * Client telemetry with an empty subscription: the broker requests no metrics.
 * @see Kafka's `ClientMetricsManager`, KIP-714
 */
import { crc32c } from '#core/protocol/records/checksum.ts';
import { uuidToBytes } from '#core/protocol/uuid.ts';

/** The push interval returned to clients. */
export const PUSH_INTERVAL_MS = 300_000;
/** Maximum size of one push (`telemetry.max.bytes`). */
export const TELEMETRY_BYTES_MAX = 1_048_576;
/** Accepted codecs in Kafka's order of preference: zstd, lz4, gzip, snappy. */
export const TELEMETRY_CODECS: readonly number[] = [4, 3, 1, 2];

/** CRC-32C of the empty metric set and the push interval, formatted as in Kafka. */
const EMPTY_SUBSCRIPTION_CRC = crc32c(Buffer.from(`[]${PUSH_INTERVAL_MS}`)) | 0;

/** Computes the ID that Kafka assigns to a client instance's empty subscription. */
export function computeSubscriptionId(clientInstanceId: string): number {
  const bytes = uuidToBytes(clientInstanceId);
  let hash = 0;
  for (let position = 0; position < bytes.length; position += 4) hash ^= bytes.readInt32BE(position);
  return EMPTY_SUBSCRIPTION_CRC ^ hash;
}
