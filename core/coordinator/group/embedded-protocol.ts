/**
 * The subscriptions and assignments that classic consumers embed in JoinGroup and SyncGroup. The broker parses them to
 * find a group's subscribed topics and to migrate groups between protocols.
 * @see Kafka's `ConsumerProtocol`
 */
import { DecodeError } from '#core/protocol/byte-reader.ts';
import type { StoredData, StoredDefinition } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';

const VERSION_BYTES = 2;

export type Subscription = StoredData<typeof ConsumerProtocolSubscription>;
export type EmbeddedAssignment = StoredData<typeof ConsumerProtocolAssignment>;

/**
 * Parses a subscription, or returns undefined if it is malformed. Newer versions are parsed as the latest supported
 * one.
 */
export function readSubscription(bytes: Buffer): Subscription | undefined {
  return read(ConsumerProtocolSubscription, bytes);
}

/** Parses an assignment, with the same rules as `readSubscription`. */
export function readEmbeddedAssignment(bytes: Buffer): EmbeddedAssignment | undefined {
  return read(ConsumerProtocolAssignment, bytes);
}

/** Parses only the topics, which come first in every subscription version. Returns undefined if they are malformed. */
export function readSubscribedTopics(bytes: Buffer): readonly string[] | undefined {
  return read(ConsumerProtocolSubscription, bytes, 0)?.topics;
}

/** Serialises an assignment in the version of the member's subscription. */
export function writeEmbeddedAssignment(
  subscription: Buffer,
  assignedPartitions: EmbeddedAssignment['assignedPartitions'],
): Buffer {
  const [, newest] = ConsumerProtocolAssignment.versions;
  const version = Math.min(subscription.readInt16BE(0), newest);
  return encodeStored(ConsumerProtocolAssignment, version, { assignedPartitions });
}

function read<D extends StoredDefinition>(
  definition: D,
  bytes: Buffer,
  versionMax: number = definition.versions[1],
): StoredData<D> | undefined {
  if (bytes.length < VERSION_BYTES) return undefined;
  const copy = Buffer.from(bytes);
  copy.writeInt16BE(Math.min(copy.readInt16BE(0), versionMax), 0);
  try {
    return decodeStored(definition, copy).value;
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}
