/**
 * Serialisation of __transaction_state records.
 *
 * Values use v0 if the cluster's `transaction.version` is 0, otherwise v1. As in Kafka 4.3, every v1 value includes tag
 * 0 (previous producer ID).
 * @see Kafka's `TransactionLog`
 */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import type { EncodedRecord } from '../runtime/coordinator-shard.ts';
import type { TransactionMetadata } from './transaction-metadata.ts';
import { mergePartitions } from './transaction-metadata.ts';
import { findStateById, TRANSACTION_STATES } from './transaction-state.ts';

/** A decoded __transaction_state record. Null metadata is a tombstone. */
export interface TransactionRecord {
  readonly transactionalId: string;
  readonly metadata: TransactionMetadata | null;
  /** Version of the value. */
  readonly version: number;
}

/** Returns the record value version for the cluster's transaction version. */
export function getTransactionLogValueVersion(transactionVersion: number): number {
  return transactionVersion === 0 ? 0 : 1;
}

/**
 * Returns true if the value version can represent the metadata. v0 has no field for the client's transaction version.
 */
export function canBeStored(metadata: TransactionMetadata, version: number): boolean {
  return version > 0 || metadata.clientTransactionVersion === 0;
}

/** Serialises the key and value of a __transaction_state record. */
export function encodeTransactionRecord(record: TransactionRecord): EncodedRecord {
  const { transactionalId, metadata, version } = record;
  const key = encodeStored(TransactionLogKey, 0, { transactionalId });
  if (metadata === null) return { key, value: null };
  const value = encodeStored(TransactionLogValue, version, {
    producerId: metadata.producerId,
    producerEpoch: metadata.producerEpoch,
    transactionTimeoutMs: metadata.timeoutMs,
    transactionStatus: TRANSACTION_STATES[metadata.state].id,
    transactionPartitions: metadata.state === 'Empty' ? null : groupPartitionIdsByTopic(metadata.partitions),
    transactionLastUpdateTimestampMs: metadata.lastUpdateMs,
    transactionStartTimestampMs: metadata.startedAtMs,
    clientTransactionVersion: metadata.clientTransactionVersion,
    previousProducerId: version === 0 ? undefined : metadata.previousProducerId,
    nextProducerId: version === 0 ? undefined : metadata.nextProducerId,
  });
  return { key, value };
}

/**
 * Decodes a __transaction_state record.
 * @returns Undefined for an unknown version, which an aborted upgrade can leave in the log.
 * @throws {RangeError} If the record is malformed.
 */
export function decodeTransactionRecord(key: Buffer, value: Buffer | null): TransactionRecord | undefined {
  if (!hasSupportedVersion(key, TransactionLogKey.versions[1])) return undefined;
  const { transactionalId } = decodeStored(TransactionLogKey, key).value;
  if (value === null) return { transactionalId, metadata: null, version: 0 };
  if (!hasSupportedVersion(value, TransactionLogValue.versions[1])) return undefined;
  const { version, value: stored } = decodeStored(TransactionLogValue, value);
  const state = findStateById(stored.transactionStatus);
  if (state === undefined || TRANSACTION_STATES[state].isTransient) {
    throw new RangeError(`${transactionalId} is stored with state ${stored.transactionStatus}`);
  }
  const metadata: TransactionMetadata = {
    transactionalId,
    producerId: stored.producerId,
    previousProducerId: stored.previousProducerId,
    nextProducerId: stored.nextProducerId,
    producerEpoch: stored.producerEpoch,
    lastProducerEpoch: NONE,
    timeoutMs: stored.transactionTimeoutMs,
    state,
    partitions: flattenPartitions(stored.transactionPartitions ?? []),
    startedAtMs: stored.transactionStartTimestampMs,
    lastUpdateMs: stored.transactionLastUpdateTimestampMs,
    clientTransactionVersion: stored.clientTransactionVersion,
  };
  return { transactionalId, metadata, version };
}

function hasSupportedVersion(bytes: Buffer, highest: number): boolean {
  if (bytes.length < 2) throw new RangeError(`a record of ${bytes.length} bytes has no version`);
  const version = bytes.readInt16BE(0);
  return version >= 0 && version <= highest;
}

interface StoredTopic {
  readonly topic: string;
  readonly partitionIds: readonly number[];
}

/** Groups partitions by topic, preserving order. */
export function groupPartitionIdsByTopic(partitions: readonly TopicPartition[]): readonly StoredTopic[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, group]) => ({
    topic,
    partitionIds: group.map(({ partition }) => partition),
  }));
}

function flattenPartitions(topics: readonly StoredTopic[]): readonly TopicPartition[] {
  const flat = topics.flatMap(({ topic, partitionIds }) =>
    partitionIds.map((partition) => ({ topic, partition })),
  );
  return mergePartitions(flat, []);
}
