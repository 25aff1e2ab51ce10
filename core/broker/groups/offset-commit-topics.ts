import type { OffsetToCommit } from '#core/coordinator/group/group-requests.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';

/** A topic in an OffsetCommit or TxnOffsetCommit request. */
export interface TopicToCommit {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly {
    readonly partitionIndex: number;
    readonly committedOffset: number;
    readonly committedLeaderEpoch: number;
    readonly committedMetadata: string | null;
  }[];
}

/** A topic in an OffsetCommit or TxnOffsetCommit response. */
export interface CommittedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly errorCode: number }[];
}

/**
 * Flattens the topics of an offset commit request for the group coordinator and maps its results back to the response.
 */
export class OffsetCommitTopics {
  readonly #topics: readonly TopicToCommit[];
  /** For each requested partition, either its error or its index in `offsets`. */
  readonly #errorsOrIndexes: readonly (readonly (ErrorName | number)[])[];
  /** The offsets of partitions that exist. */
  readonly offsets: readonly OffsetToCommit[];

  constructor(
    topics: readonly TopicToCommit[],
    metadata: MetadataCache,
    options: { readonly byId: boolean },
  ) {
    const offsets: OffsetToCommit[] = [];
    this.#topics = topics;
    this.#errorsOrIndexes = topics.map(({ name: requestedName, topicId, partitions }) => {
      const topic = options.byId ? metadata.findName(topicId) : requestedName;
      return partitions.map((requested): ErrorName | number => {
        const {
          partitionIndex: partition,
          committedOffset,
          committedLeaderEpoch,
          committedMetadata,
        } = requested;
        if (topic === undefined) return 'UNKNOWN_TOPIC_ID';
        if (metadata.partition({ topic, partition }) === undefined) return 'UNKNOWN_TOPIC_OR_PARTITION';
        offsets.push({
          topic,
          partition,
          offset: committedOffset,
          leaderEpoch: committedLeaderEpoch,
          metadata: committedMetadata ?? '',
        });
        return offsets.length - 1;
      });
    });
    this.offsets = offsets;
  }

  /** Builds a response in which every existing partition has the same error. */
  buildErrorResponse(error: ErrorName): { topics: CommittedTopic[] } {
    return { topics: this.buildResponse(this.offsets.map(() => error)) };
  }

  /** Builds the response topics. `errors` is parallel to `offsets`. */
  buildResponse(errors: readonly ErrorName[]): CommittedTopic[] {
    return this.#topics.map(({ name, topicId, partitions }, t) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }, p) => {
        const errorOrIndex = this.#errorsOrIndexes[t]?.[p];
        const error = typeof errorOrIndex === 'number' ? errors[errorOrIndex] : errorOrIndex;
        return { partitionIndex, errorCode: errorCode(error ?? 'UNKNOWN_SERVER_ERROR') };
      }),
    }));
  }
}
