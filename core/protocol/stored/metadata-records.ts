/**
 * The records of KRaft's `__cluster_metadata` log that define topics, configuration, features and producer IDs.
 *
 * @see Kafka's `MetadataRecordSerde`, KIP-631, KIP-868
 */
import { ByteReader } from '../byte-reader.ts';
import { decodeMessage } from '../decode-messages.ts';
import { defineStored, type StoredData } from '../schema/api.ts';
import { readStored } from '../schema/codec.ts';
import { array, int8, int16, int32, int64, type Shape, string, struct, uuid } from '../schema/field.ts';

const FRAME_VERSION = 1;

function defineRecord<const Name extends string, S extends Shape>(name: Name, fields: S, maxVersion = 0) {
  return {
    ...defineStored({ name, versions: [0, maxVersion], flexibleSince: 0, shape: struct(fields) }),
    name,
  };
}

/** Definitions by API key. Tagged fields are omitted; the codec skips them. */
const RECORDS = {
  2: defineRecord('TopicRecord', { name: string(), topicId: uuid() }),
  3: defineRecord(
    'PartitionRecord',
    {
      partitionId: int32(),
      topicId: uuid(),
      replicas: array(int32()),
      isr: array(int32()),
      removingReplicas: array(int32()),
      addingReplicas: array(int32()),
      leader: int32(),
      leaderEpoch: int32(),
      partitionEpoch: int32(),
      directories: array(uuid(), { since: 1 }),
    },
    2,
  ),
  4: defineRecord('ConfigRecord', {
    resourceType: int8(),
    resourceName: string(),
    name: string(),
    value: string({ nullable: true }),
  }),
  9: defineRecord('RemoveTopicRecord', { topicId: uuid() }),
  12: defineRecord('FeatureLevelRecord', { name: string(), featureLevel: int16() }),
  15: defineRecord('ProducerIdsRecord', { brokerId: int32(), brokerEpoch: int64(), nextProducerId: int64() }),
  23: defineRecord('BeginTransactionRecord', {}),
  24: defineRecord('EndTransactionRecord', {}),
  25: defineRecord('AbortTransactionRecord', {}),
};

/** Names of the record types that are not decoded, by API key. */
const OTHER_RECORDS: { readonly [apiKey: number]: string } = {
  0: 'RegisterBrokerRecord',
  1: 'UnregisterBrokerRecord',
  5: 'PartitionChangeRecord',
  7: 'FenceBrokerRecord',
  8: 'UnfenceBrokerRecord',
  10: 'DelegationTokenRecord',
  11: 'UserScramCredentialRecord',
  14: 'ClientQuotaRecord',
  17: 'BrokerRegistrationChangeRecord',
  18: 'AccessControlEntryRecord',
  19: 'RemoveAccessControlEntryRecord',
  20: 'NoOpRecord',
  21: 'ZkMigrationStateRecord',
  22: 'RemoveUserScramCredentialRecord',
  26: 'RemoveDelegationTokenRecord',
  27: 'RegisterControllerRecord',
  28: 'ClearElrRecord',
};

type Definitions = typeof RECORDS;

/** A decoded metadata record, discriminated by Kafka's name for its type. */
export type MetadataRecord = {
  [Key in keyof Definitions]: {
    readonly type: Definitions[Key]['name'];
    readonly data: StoredData<Definitions[Key]>;
  };
}[keyof Definitions];

/**
 * Decodes the value of a metadata record. Returns undefined for other record types, such as ACLs and broker registrations.
 *
 * @throws {DecodeError} If the value is malformed or has an unsupported version.
 */
export function decodeMetadataRecord(value: Buffer): MetadataRecord | undefined {
  const reader = new ByteReader(value);
  const apiKey = readApiKey(reader);
  if (!(apiKey in RECORDS)) return undefined;
  const definition = RECORDS[apiKey as keyof Definitions];
  return {
    type: definition.name,
    data: readStored(definition, reader.unsignedVarint(), reader),
  } as MetadataRecord;
}

/** Returns Kafka's name for the type of a metadata record. @throws {DecodeError} If its header is malformed. */
export function readMetadataRecordName(value: Buffer): string {
  const apiKey = readApiKey(new ByteReader(value));
  return RECORDS[apiKey as keyof Definitions]?.name ?? OTHER_RECORDS[apiKey] ?? `record type ${apiKey}`;
}

function readApiKey(reader: ByteReader): number {
  const frameVersion = reader.unsignedVarint();
  if (frameVersion !== FRAME_VERSION)
    reader.fail(decodeMessage('lab.decode.frameVersion', { version: frameVersion }));
  return reader.unsignedVarint();
}
