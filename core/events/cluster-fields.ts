/** The fields with which events describe the whole state of a topic, partition, transactional ID or group. */
import type { InferOutput } from 'valibot';
import { WORKSPACE } from './client-fields.ts';
import {
  decimal,
  flag,
  integer,
  list,
  name,
  nullable,
  oneOf,
  optional,
  struct,
  time,
} from './event-fields.ts';

const PARTITIONS = list(struct({ topic: name, partition: integer }));

/** Consecutive segments of a log. */
export const SEGMENTS = list(struct({ baseOffset: integer, nextOffset: integer, sizeBytes: integer }));

/** A topic without its partitions. */
export type TopicState = InferOutput<typeof TOPIC_STATE>;
export const TOPIC_STATE = struct({
  name,
  id: name,
  /** Absent if it is unknown. */
  createdAtMs: optional(time),
  partitionCount: integer,
  isInternal: flag,
  workspace: WORKSPACE,
  /** True for a topic of a remote cluster that the lab did not create. */
  isForeign: flag,
  /** The topic's own `retention.bytes`; null if it sets no limit. */
  retentionBytes: nullable(decimal),
  /** The effective `min.insync.replicas`; null unless the lab has several brokers. */
  minIsr: nullable(integer),
});

/** A partition on its leader, as in `ClusterPartition` and `PartitionView`. */
export type PartitionState = InferOutput<typeof PARTITION_STATE>;
export const PARTITION_STATE = struct({
  partition: integer,
  leader: integer,
  leaderEpoch: integer,
  replicas: list(integer),
  isr: list(integer),
  logStartOffset: integer,
  lastStableOffset: integer,
  highWatermark: integer,
  logEndOffset: integer,
  sizeBytes: integer,
  segments: SEGMENTS,
  openTransactions: list(struct({ producerId: integer, epoch: integer, firstOffset: integer })),
});

/** The coordinator's state of a transactional ID, as in `ClusterTransaction`, and the workspace that owns the ID. */
export type TransactionalIdState = InferOutput<typeof TRANSACTIONAL_ID_STATE>;
export const TRANSACTIONAL_ID_STATE = struct({
  transactionalId: name,
  workspace: WORKSPACE,
  state: name,
  producerId: integer,
  producerEpoch: integer,
  partitions: PARTITIONS,
  timeoutMs: decimal,
  startedAtMs: time,
  lastUpdateMs: time,
  isCompleting: flag,
  coordinatorPartition: integer,
  coordinatorEpoch: integer,
  clientTransactionVersion: integer,
});

/** A consumer group, as in `GroupView` but without its lag. */
export type GroupState = InferOutput<typeof GROUP_STATE>;
export const GROUP_STATE = struct({
  groupId: name,
  type: oneOf('classic', 'consumer'),
  state: name,
  assignor: nullable(name),
  members: list(
    struct({
      memberId: name,
      instanceId: nullable(name),
      clientId: name,
      assignment: nullable(PARTITIONS),
      targetAssignment: nullable(PARTITIONS),
      subscribedTopicNames: optional(list(name)),
    }),
  ),
  partitions: list(
    struct({
      topic: name,
      partition: integer,
      committedOffset: nullable(decimal),
      pendingOffsets: list(struct({ offset: decimal, producerId: integer })),
    }),
  ),
});

/** A group member whose heartbeats have stopped, and the timeout at which its coordinator removes it. */
export type SilentMember = InferOutput<typeof SILENT_MEMBER>;
export const SILENT_MEMBER = struct({
  memberId: name,
  timeoutMs: decimal,
  expiresAtMs: time,
  isRebalanceTimeout: optional(flag),
});

/** An offset in a partition. */
export type PartitionOffset = InferOutput<typeof PARTITION_OFFSET>;
export const PARTITION_OFFSET = struct({ topic: name, partition: integer, offset: decimal });

/** The isolation level of a consumer's Fetch request, and the offsets from which it reads. */
export const FETCH_POSITIONS = struct({ isReadCommitted: flag, offsets: list(PARTITION_OFFSET) });

/** Returns the distinct topics of a transactional ID's or a group's partitions. */
export function listTopics({ partitions }: TransactionalIdState | GroupState): string[] {
  return [...new Set(partitions.map(({ topic }) => topic))];
}
