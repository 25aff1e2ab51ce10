/** Decides what remains of a record's key and value. Only what a known schema declares as a name or a number is kept. */
import { findRecordSchemas } from '#core/inspect/stored/decode-coordinator-record.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import type { Redactor } from './redactor.ts';

/** The key and value of a record. */
export interface KeyValue {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/** The strings that an application fills freely: an offset commit's metadata, and the tags and configs of a streams group. */
const FREE_TEXT_FIELDS = new Set(['metadata', 'value']);

/** The byte fields of a group's records that use the consumer protocol. */
export const CONSUMER_PROTOCOL_FIELDS = new Map<string, StoredDefinition>([
  ['subscription', ConsumerProtocolSubscription],
  ['metadata', ConsumerProtocolSubscription],
  ['assignment', ConsumerProtocolAssignment],
]);

/**
 * Redacts a data record. A coordinator's record is encoded again from its known fields, so that a broker can still load it. One
 * that cannot be decoded is replaced like any other; a broker then skips it as an unknown record type.
 */
export function redactRecord(topic: string, { key, value }: KeyValue, redactor: Redactor): KeyValue {
  const type = key !== null && key.length >= 2 ? key.readInt16BE(0) : undefined;
  const schemas = findRecordSchemas(topic)?.find((candidate) => candidate.type === type);
  if (key !== null && schemas !== undefined) {
    const redactedKey = tryRedactStored(schemas.key, key, redactor);
    const redactedValue = value && tryRedactStored(schemas.value, value, redactor);
    if (redactedKey !== undefined && redactedValue !== undefined)
      return { key: redactedKey, value: redactedValue };
  }
  return { key: redactor.redactBytes(key), value: redactor.redactBytes(value) };
}

/** Returns undefined if the bytes do not match the schema. Unknown tagged fields and trailing bytes are dropped. */
function tryRedactStored(
  definition: StoredDefinition,
  bytes: Buffer,
  redactor: Redactor,
): Buffer | undefined {
  try {
    const { version, value } = decodeStored(definition, bytes);
    // Only a classic group has this field. Kafka Connect, for example, has a protocol of its own.
    const isConsumer = (value['protocolType'] ?? 'consumer') === 'consumer';
    const redactField = (field: unknown, name: string): unknown => {
      if (typeof field === 'string') return FREE_TEXT_FIELDS.has(name) ? redactor.redactText(field) : field;
      if (Buffer.isBuffer(field)) {
        const nested = isConsumer ? CONSUMER_PROTOCOL_FIELDS.get(name) : undefined;
        return (nested && tryRedactStored(nested, field, redactor)) ?? redactor.redactBytes(field);
      }
      if (Array.isArray(field)) return field.map((item) => redactField(item, name));
      if (typeof field !== 'object' || field === null) return field;
      return Object.fromEntries(Object.entries(field).map(([key, item]) => [key, redactField(item, key)]));
    };
    return encodeStored(definition, version, redactField(value, '') as typeof value);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
