/**
 * Control records. A control batch contains a single uncompressed record:
 *
 *   key    version:int16 = 0   type:int16
 *   value  version:int16 = 0   coordinatorEpoch:int32        (COMMIT and ABORT)
 *
 * Markers are identified by the batch attributes, never by size: a marker batch has 78 bytes when written, more with a
 * delete horizon, and 61 after the log cleaner empties it. Later versions are parsed as version 0.
 * @see Kafka's `ControlRecordType`, `EndTransactionMarker`
 */
import { ByteReader, DecodeError } from '../byte-reader.ts';
import { decodeMessage } from '../decode-messages.ts';
import { buildBatch } from './batch-builder.ts';
import { openRecords } from './batch-reader.ts';
import type { RecordBatch } from './record-batch.ts';
import { NONE } from './record-batch.ts';

/** Control record type names, indexed by the type ID in the key. */
export const CONTROL_TYPES = [
  'ABORT',
  'COMMIT',
  'LEADER_CHANGE',
  'SNAPSHOT_HEADER',
  'SNAPSHOT_FOOTER',
  'KRAFT_VERSION',
  'KRAFT_VOTERS',
] as const;
export type ControlType = (typeof CONTROL_TYPES)[number] | 'UNKNOWN';
/** How a transaction ended. */
export type MarkerType = 'COMMIT' | 'ABORT';

/** The sizes of the known fields of a marker, in bytes. Readers ignore what follows them. */
export const MARKER_KEY_SIZE = 4;
export const MARKER_VALUE_SIZE = 6;

/** The fields of a transaction marker to write. */
export interface MarkerInit {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly type: MarkerType;
  readonly coordinatorEpoch: number;
  /** In ms. */
  readonly timestamp: number;
}

/** Builds the control batch that ends a producer's transaction on one partition. */
export function buildMarkerBatch(marker: MarkerInit): Buffer {
  const key = Buffer.alloc(MARKER_KEY_SIZE);
  key.writeInt16BE(CONTROL_TYPES.indexOf(marker.type), 2);
  const value = Buffer.alloc(MARKER_VALUE_SIZE);
  value.writeInt32BE(marker.coordinatorEpoch, 2);
  return buildBatch({
    records: [{ timestamp: marker.timestamp, key, value }],
    isControl: true,
    producerState: {
      producerId: marker.producerId,
      producerEpoch: marker.producerEpoch,
      baseSequence: NONE,
      isTransactional: true,
    },
  });
}

/** The decoded key of a control record. */
export interface ControlKey {
  readonly version: number;
  /** The raw type ID; see `name`. */
  readonly type: number;
  readonly name: ControlType;
}

/**
 * Decodes the key of a control record.
 * @throws {DecodeError} If it is null, is too short or has a negative version.
 */
export function readControlKey(key: Buffer | null): ControlKey {
  if (key === null || key.length < MARKER_KEY_SIZE) {
    throw new DecodeError(
      decodeMessage('lab.decode.controlKey', { size: key?.length ?? 0, least: MARKER_KEY_SIZE }),
      0,
    );
  }
  const version = key.readInt16BE(0);
  if (version < 0) throw new DecodeError(decodeMessage('lab.decode.controlKeyVersion', { version }), 0);
  const type = key.readInt16BE(2);
  return { version, type, name: CONTROL_TYPES[type] ?? 'UNKNOWN' };
}

/**
 * Returns the coordinator epoch from the value of an ABORT or COMMIT record.
 * @throws {DecodeError} If the value is malformed.
 */
export function readMarkerValue(value: Buffer | null): number {
  const reader = new ByteReader(value ?? Buffer.alloc(0));
  const version = reader.int16();
  if (version < 0) reader.fail(decodeMessage('lab.decode.markerVersion', { version }));
  return reader.int32();
}

/** A decoded transaction marker. */
export interface Marker {
  readonly type: MarkerType;
  readonly coordinatorEpoch: number;
}

/**
 * Returns the batch's transaction marker, or undefined for a data batch, an emptied batch or another control type.
 * @throws {DecodeError} If the record is malformed.
 */
export function readMarker(batch: RecordBatch): Marker | undefined {
  if (!batch.isControl) return undefined;
  const cursor = openRecords(batch);
  if (!cursor.next()) return undefined;
  const { name } = readControlKey(cursor.key);
  if (name !== 'COMMIT' && name !== 'ABORT') return undefined;
  return { type: name, coordinatorEpoch: readMarkerValue(cursor.value) };
}
