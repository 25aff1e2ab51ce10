export interface TopicMetadata {
  readonly name: string;
  /** Topic ID in base64url. */
  readonly id: string;
  readonly partitionCount: number;
}

/**
 * The group coordinator's read-only view of the cluster's topics.
 * @see Kafka's `CoordinatorMetadataImage`
 */
export interface TopicImage {
  byName(name: string): TopicMetadata | undefined;
  byId(id: string): TopicMetadata | undefined;
  all(): Iterable<TopicMetadata>;
}
