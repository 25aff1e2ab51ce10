import type { MetadataRecord } from '#core/protocol/stored/metadata-records.ts';

/** Kafka's `ConfigResource.Type` IDs. */
const RESOURCE_TYPES = { topic: 2, broker: 4, group: 32 } as const;

type ConfigsByResource = Map<string, Map<string, string>>;

/**
 * The cluster state that results from replaying KRaft metadata records.
 *
 * @see Kafka's `MetadataDelta` and `MetadataBatchLoader`
 */
export class MetadataImage {
  /** Topics by ID. */
  readonly topics = new Map<string, { readonly name: string; partitionCount: number }>();
  readonly featureLevels = new Map<string, number>();
  nextProducerId = 0;
  readonly #configs = new Map<number, ConfigsByResource>();
  /** Records of the open metadata transaction. They take effect only when it ends. */
  #transaction: MetadataRecord[] | undefined;

  /** Returns dynamic configuration by resource name. The broker named '' holds the cluster-wide defaults. */
  getConfigs(type: keyof typeof RESOURCE_TYPES): ReadonlyMap<string, ReadonlyMap<string, string>> {
    return this.#configs.get(RESOURCE_TYPES[type]) ?? new Map();
  }

  /** Applies the next record of a snapshot or the log. */
  replay(record: MetadataRecord): void {
    switch (record.type) {
      case 'BeginTransactionRecord':
        this.#transaction = [];
        return;
      case 'EndTransactionRecord':
        for (const pending of this.#transaction ?? []) this.#apply(pending);
        this.#transaction = undefined;
        return;
      case 'AbortTransactionRecord':
        this.#transaction = undefined;
        return;
      default:
        if (this.#transaction === undefined) this.#apply(record);
        else this.#transaction.push(record);
    }
  }

  #apply({ type, data }: MetadataRecord): void {
    switch (type) {
      case 'TopicRecord':
        this.topics.set(data.topicId, { name: data.name, partitionCount: 0 });
        return;
      case 'PartitionRecord': {
        const topic = this.topics.get(data.topicId);
        // Partitions are numbered without gaps, but a snapshot lists them in any order.
        if (topic !== undefined) topic.partitionCount = Math.max(topic.partitionCount, data.partitionId + 1);
        return;
      }
      case 'RemoveTopicRecord': {
        const topic = this.topics.get(data.topicId);
        if (topic !== undefined) this.#configs.get(RESOURCE_TYPES.topic)?.delete(topic.name);
        this.topics.delete(data.topicId);
        return;
      }
      case 'ConfigRecord': {
        const resources: ConfigsByResource = this.#configs.get(data.resourceType) ?? new Map();
        const configs = resources.get(data.resourceName) ?? new Map<string, string>();
        if (data.value === null) configs.delete(data.name);
        else configs.set(data.name, data.value);
        this.#configs.set(data.resourceType, resources.set(data.resourceName, configs));
        return;
      }
      case 'FeatureLevelRecord':
        this.featureLevels.set(data.name, data.featureLevel);
        return;
      case 'ProducerIdsRecord':
        this.nextProducerId = data.nextProducerId;
    }
  }
}
