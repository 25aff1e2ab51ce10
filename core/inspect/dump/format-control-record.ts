import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import type { ControlType } from '#core/protocol/records/control-record.ts';
import { readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import {
  KRaftVersionRecord,
  LeaderChangeMessage,
  SnapshotFooterRecord,
  SnapshotHeaderRecord,
  VotersRecord,
} from '#core/protocol/stored/raft-control-records.ts';
import { decodeToJson, formatJson } from './record-json.ts';

/** The label and schema of each KRaft control record type. */
const KRAFT_RECORDS: {
  readonly [type in ControlType]?: { readonly label: string; readonly definition: StoredDefinition };
} = {
  LEADER_CHANGE: { label: 'LeaderChange:', definition: LeaderChangeMessage },
  SNAPSHOT_HEADER: { label: 'SnapshotHeader', definition: SnapshotHeaderRecord },
  SNAPSHOT_FOOTER: { label: 'SnapshotFooter', definition: SnapshotFooterRecord },
  KRAFT_VERSION: { label: 'KRaftVersion', definition: KRaftVersionRecord },
  KRAFT_VOTERS: { label: 'KRaftVoters', definition: VotersRecord },
};

/**
 * Formats the contents of a control record.
 * @throws {DecodeError} If the key or value is malformed.
 * @see Kafka's `DumpLogSegments.printControlRecord`, `ControlRecordUtils`
 */
export function formatControlRecord(key: Buffer | null, value: Buffer | null): string {
  const { type, name } = readControlKey(key);
  if (name === 'ABORT' || name === 'COMMIT') {
    return ` endTxnMarker: ${name} coordinatorEpoch: ${readMarkerValue(value)}`;
  }
  const raft = KRAFT_RECORDS[name];
  if (raft === undefined) return ` controlType: ${name}(${type})`;
  if (value === null) throw new DecodeError(decodeMessage('lab.decode.controlValue', { name }), 0);
  // These records are always serialised at version 0, regardless of their version field.
  const declaredVersion = new ByteReader(value).int16();
  return ` ${raft.label} ${formatJson(decodeToJson(raft.definition, new ByteReader(value), 0, Math.max(0, declaredVersion)))}`;
}
