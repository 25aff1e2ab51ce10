import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { ListGroups } from '#core/protocol/messages/16-list-groups.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';

/** APIs that never change a cluster. */
const READ_APIS: ReadonlySet<string> = new Set([
  'ApiVersions',
  'ConsumerGroupDescribe',
  'DescribeCluster',
  'DescribeConfigs',
  'DescribeGroups',
  'DescribeLogDirs',
  'DescribeProducers',
  'DescribeTopicPartitions',
  'DescribeTransactions',
  'Fetch',
  'ListGroups',
  'ListOffsets',
  'ListTransactions',
  'OffsetFetch',
  'OffsetForLeaderEpoch',
]);

/** The coordinators' topics, indexed by FindCoordinator key type. */
const COORDINATOR_TOPICS = [CONSUMER_OFFSETS, TRANSACTION_STATE];

/** The first Metadata version that can turn off topic auto-creation. */
const AUTO_CREATION_FLAG_SINCE = 4;

/**
 * Decides which requests a read-only client may send.
 *
 * FindCoordinator makes Kafka create the coordinator's internal topic. It is therefore allowed only after a response
 * has shown that the topic exists: Metadata that includes it, or a listing with at least one group or transaction.
 */
export class ReadOnlyGuard {
  readonly #existingTopics = new Set<string>();

  /** Returns true if the request cannot change the cluster. */
  allows(api: ApiDefinition, version: number, request: unknown): boolean {
    if (api.key === Metadata.key) {
      const { topics, allowAutoTopicCreation } = request as EncodableRequest<typeof Metadata>;
      return !topics?.length || (allowAutoTopicCreation === false && version >= AUTO_CREATION_FLAG_SINCE);
    }
    if (api.key === FindCoordinator.key) {
      const { keyType = 0 } = request as EncodableRequest<typeof FindCoordinator>;
      return this.#existingTopics.has(COORDINATOR_TOPICS[keyType] ?? '');
    }
    return READ_APIS.has(api.name);
  }

  /** Records the internal topics that a response shows to exist. */
  observe(api: ApiDefinition, response: unknown): void {
    if (api.key === Metadata.key) {
      for (const { name, isInternal, partitions } of (response as ResponseData<typeof Metadata>).topics)
        if (isInternal && name !== null && partitions.length > 0) this.#existingTopics.add(name);
    } else if (api.key === ListGroups.key) {
      if ((response as ResponseData<typeof ListGroups>).groups.length > 0)
        this.#existingTopics.add(CONSUMER_OFFSETS);
    } else if (api.key === ListTransactions.key) {
      if ((response as ResponseData<typeof ListTransactions>).transactionStates.length > 0)
        this.#existingTopics.add(TRANSACTION_STATE);
    }
  }
}
