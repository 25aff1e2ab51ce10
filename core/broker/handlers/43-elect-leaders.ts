/**
 * ElectLeaders (43), v0 to v2: moves leadership to the preferred replica, or elects an out-of-sync replica for a partition
 * without a leader. As in Kafka, a request for all partitions omits those that need no election.
 */
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { NO_LEADER } from '#core/log/directory/cluster-file.ts';
import { ERROR_TEXTS, type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { ElectLeaders } from '#core/protocol/messages/43-elect-leaders.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { defineHandler, type RequestContext } from '../handler.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';

/** The election types, indexed by their code. */
const ELECTION_TYPES = ['preferred', 'unclean'] as const;

type ElectionType = (typeof ELECTION_TYPES)[number];
type ElectionResult = readonly [error: ErrorName, message: string | null];

export const electLeaders = defineHandler(ElectLeaders, handle);

function handle(
  { electionType, topicPartitions }: RequestData<typeof ElectLeaders>,
  { services: { metadata, channel } }: RequestContext,
): EncodableResponse<typeof ElectLeaders> {
  const type = ELECTION_TYPES[electionType];
  if (type === undefined) {
    return {
      // Kafka does not validate the election type if the partition list is empty.
      errorCode: errorCode(topicPartitions?.length === 0 ? 'NONE' : 'INVALID_REQUEST'),
      replicaElectionResults: toResults(topicPartitions ?? [], () => [
        'INVALID_REQUEST',
        `Unknown election type ${electionType}`,
      ]),
    };
  }
  const requested =
    topicPartitions ??
    metadata.topics().map(({ name: topic, partitionCount }) => ({
      topic,
      partitions: [...new Array(partitionCount).keys()].filter(
        (partition) => checkNeed({ topic, partition }, type, metadata) === undefined,
      ),
    }));
  const needed = requested
    .flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })))
    .filter((partition) => checkNeed(partition, type, metadata) === undefined);
  if (needed.length > 0) channel.controller.electLeaders(type, needed);
  const attempted = new Set(needed.map(partitionName));
  const failure = type === 'preferred' ? 'PREFERRED_LEADER_NOT_AVAILABLE' : 'ELIGIBLE_LEADERS_NOT_AVAILABLE';
  return {
    errorCode: 0,
    replicaElectionResults: toResults(requested, (partition) => {
      const result = checkNeed(partition, type, metadata);
      if (result === undefined) return [failure, ERROR_TEXTS[failure].description];
      return attempted.has(partitionName(partition)) ? ['NONE', null] : result;
    }),
  };
}

/** Returns the reason why a partition needs no election, or undefined if it needs one. */
function checkNeed(
  { topic, partition }: TopicPartition,
  type: ElectionType,
  metadata: MetadataCache,
): ElectionResult | undefined {
  if (metadata.topic(topic) === undefined) return ['UNKNOWN_TOPIC_OR_PARTITION', `No such topic as ${topic}`];
  const state = metadata.partition({ topic, partition });
  if (state === undefined)
    return ['UNKNOWN_TOPIC_OR_PARTITION', `No such partition as ${topic}-${partition}`];
  const isNeeded = type === 'preferred' ? state.leader !== state.replicas[0] : state.leader === NO_LEADER;
  return isNeeded ? undefined : ['ELECTION_NOT_NEEDED', 'Leader election not needed for topic partition.'];
}

function toResults(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  getResult: (partition: TopicPartition) => ElectionResult,
) {
  return topics.map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.map((partition) => {
      const [error, errorMessage] = getResult({ topic, partition });
      return { partitionId: partition, errorCode: errorCode(error), errorMessage };
    }),
  }));
}
