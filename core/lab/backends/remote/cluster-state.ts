import type { Node, TopicInfo } from '#core/client/network/cluster.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';

/** The placeholder for a number that the Kafka protocol does not report, such as the position of a batch in its segment. */
export const UNKNOWN = -1;

/** The transactional IDs or groups of a cluster. */
export interface CoordinatorListing<Item> {
  readonly byId: ReadonlyMap<string, Item>;
  /** False until all brokers have listed their items in one poll. */
  readonly isKnown: boolean;
}

/** The last known state of a remote cluster. */
export interface RemoteState {
  readonly clusterId: string;
  readonly brokers: readonly Node[];
  readonly topics: ReadonlyMap<string, TopicInfo>;
  /** Keyed by partition name, such as `orders-0`. A partition is absent until its leader has reported its offsets. */
  readonly partitions: ReadonlyMap<string, PartitionView>;
  /** The errors of the partitions that had no reachable leader, keyed by partition name. */
  readonly offline: ReadonlyMap<string, KafkaError>;
  readonly transactions: CoordinatorListing<ClusterTransaction>;
  /** False before Kafka 3.0, which added ListTransactions and DescribeTransactions. */
  readonly canListTransactions: boolean;
  readonly groups: CoordinatorListing<GroupView>;
}

/** The state before the first poll. */
export const INITIAL_STATE: RemoteState = {
  clusterId: '',
  brokers: [],
  topics: new Map(),
  partitions: new Map(),
  offline: new Map(),
  transactions: { byId: new Map(), isKnown: false },
  canListTransactions: true,
  groups: { byId: new Map(), isKnown: false },
};
