/** Writes records as Kafka's tools save them, including what each tool changes on the way. */
import { isUtf8 } from 'node:buffer';

/** A key or value as it is in the log. `decoded` is what a tool shows for it, with a schema registry or for XML. */
export type StoredPart =
  | string
  | Buffer
  | null
  | {
      readonly bytes: Buffer;
      readonly decoded: string;
      readonly encoding: string;
      readonly schemaId: number;
    };

/** A record in a topic of another cluster. */
export interface StoredRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: StoredPart;
  readonly value: StoredPart;
  readonly headers: readonly (readonly [string, string | Buffer])[];
}

const CONSOLE_SHOWN_BYTES_MAX = 20_480;

/** Returns the bytes that the log has. */
export function toBytes(part: StoredPart): Buffer | null {
  return part === null ? null : Buffer.from(isDecoded(part) ? part.bytes : part);
}

const isDecoded = (part: StoredPart) => typeof part === 'object' && part !== null && 'decoded' in part;
const show = (part: StoredPart) => (isDecoded(part) ? part.decoded : (toBytes(part)?.toString() ?? null));
const getSchemaId = (part: StoredPart) => (isDecoded(part) && part.schemaId) || undefined;

/** Follows kcat's `json.c`. With `-s avro`, a decoded value is JSON and not a string. */
export function dumpKcat(records: readonly StoredRecord[]): string {
  const lines = records.map(({ partition, offset, timestamp, key, value, headers }) => ({
    ...{ topic: 'orders', partition, offset, tstype: 'create', ts: timestamp, broker: 1 },
    headers: headers.length > 0 ? headers.flat().map(String) : undefined,
    key: show(key),
    payload: isDecoded(value) ? JSON.parse(value.decoded) : show(value),
    value_schema_id: getSchemaId(value),
  }));
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Follows the export in Kafka UI's `Filters.tsx`, in its default order: the newest record first. */
export function dumpKafkaUi(records: readonly StoredRecord[], format: 'json' | 'csv'): string {
  const rows = records.toReversed().map(({ partition, offset, timestamp, key, value, headers }) => ({
    ...{ Value: show(value), Offset: offset, Key: show(key), Partition: partition },
    Headers: Object.fromEntries(headers.map(([name, bytes]) => [name, String(bytes)])),
    Timestamp: new Date(timestamp).toISOString(),
  }));
  if (format === 'json') return JSON.stringify(rows, null, '\t');
  const quote = (cell: unknown) => {
    const text = typeof cell === 'object' && cell !== null ? JSON.stringify(cell) : String(cell ?? '');
    return `"${text.replace(/^[-=+@]/, "'$&").replaceAll('"', '""')}"`;
  };
  return [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row).map(quote))].join('\n');
}

/** Follows the download view of AKHQ's `Record.java`. Its timestamps are in seconds. */
export function dumpAkhq(records: readonly StoredRecord[]): string {
  // It takes any zero byte with four more for a schema ID.
  const findSchemaId = (part: StoredPart) => {
    const bytes = toBytes(part);
    return bytes?.[0] === 0 && bytes.length >= 5 ? String(bytes.readInt32BE(1)) : null;
  };
  return JSON.stringify(
    records.map(({ partition, offset, timestamp, key, value, headers }) => ({
      ...{ partition, offset, timestamp: timestamp / 1000 },
      ...{ keySchemaId: findSchemaId(key), valueSchemaId: findSchemaId(value) },
      headers: headers.map(([name, bytes]) => ({ key: name, value: String(bytes) })),
      ...{ key: show(key), value: show(value) },
    })),
  );
}

/** Console parses whatever it can as JSON, with leading zeros too, and turns a long number into a string. */
function parseLikeConsole(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^0+(?=\d+$)/, ''), (_, value, { source = '' } = {}) =>
      typeof value === 'number' && source.length > 15 ? source : value,
    );
  } catch {
    return text;
  }
}

function toConsolePart(part: StoredPart, hasRawData = false) {
  const bytes = toBytes(part) ?? Buffer.of();
  const plain = !isUtf8(bytes) ? 'binary' : /^\s*[{[]/.test(String(bytes)) ? 'json' : 'text';
  return {
    payload: parseLikeConsole(bytes.length > CONSOLE_SHOWN_BYTES_MAX ? '' : (show(part) ?? '')),
    rawPayload: hasRawData ? bytes.toString('base64') : undefined,
    encoding: part === null ? 'null' : isDecoded(part) ? part.encoding : plain,
    ...{ isPayloadNull: part === null, schemaId: getSchemaId(part) ?? 0, size: bytes.length },
  };
}

/**
 * Follows Redpanda Console's `save-messages-dialog.tsx` and `message-converters.ts`. A header never has raw data.
 * @param hasSizes False for the releases that saved neither `size` nor `isPayloadNull`.
 */
export function dumpConsole(
  records: readonly StoredRecord[],
  { hasRawData = false, hasSizes = true } = {},
): string {
  const messages = records.map(({ partition, offset, timestamp, key, value, headers }) => ({
    ...{ partitionID: partition, offset, timestamp, compression: 'uncompressed', isTransactional: false },
    headers: headers.map(([name, bytes]) => ({
      key: name,
      value: { ...toConsolePart(bytes), payload: JSON.stringify(String(bytes)), encoding: 'text' },
    })),
    ...{ key: toConsolePart(key, hasRawData), value: toConsolePart(value, hasRawData) },
  }));
  const omitted = hasSizes ? [] : ['size', 'isPayloadNull'];
  return JSON.stringify(messages, (name, value) => (omitted.includes(name) ? undefined : value), 4);
}

/** Follows Console's CSV, which has no quoting and no headers. */
export function dumpConsoleCsv(records: readonly StoredRecord[]): string {
  const rows = records.map(({ partition, offset, timestamp, key, value }) => {
    const parts = [toConsolePart(key), toConsolePart(value)];
    const cells = parts.map(({ payload }) =>
      (typeof payload === 'object' ? JSON.stringify(payload) : String(payload || '')).replaceAll(',', ';'),
    );
    const sizes = parts.map(({ size }) => size || '');
    return [timestamp, partition, offset, ...cells, ...sizes, 'uncompressed', false];
  });
  const names = 'timestamp,partitionID,offset,key,value,keySize,valueSize,compression,isTransactional';
  return [names, ...rows].join('\n');
}
