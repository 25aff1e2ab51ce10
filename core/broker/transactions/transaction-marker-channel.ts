import { groupBy } from '#core/base/group-by.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { MarkerChannel, TransactionMarkers } from '#core/coordinator/transaction/marker-sender.ts';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import { type ChannelContext, InterBrokerChannel } from '../network/inter-broker-channel.ts';
import type { MarkerWriter } from './marker-writer.ts';

/**
 * Delivers the coordinator's markers: directly if this broker leads the partitions, otherwise with
 * WriteTxnMarkers.
 * @see Kafka's `TransactionMarkerChannelManager`
 */
export class TransactionMarkerChannel implements MarkerChannel {
  readonly #nodeId: number;
  readonly #metadata: MetadataCache;
  readonly #channel: InterBrokerChannel;
  readonly #writer: MarkerWriter;
  readonly #hasFaults: () => boolean;

  /**
   * @param hasFaults Returns true while fault injection must see every marker as a request, even one for this
   * broker.
   */
  constructor(context: ChannelContext, writer: MarkerWriter, hasFaults: () => boolean) {
    this.#nodeId = context.nodeId;
    this.#metadata = context.metadata;
    this.#channel = new InterBrokerChannel(context, 'txn-marker-sender');
    this.#writer = writer;
    this.#hasFaults = hasFaults;
  }

  findLeader(partition: TopicPartition): number | undefined {
    // A missing partition was deleted, even if the image is stale: a coordinator adds only the partitions in
    // its own image, and the image that elected this coordinator is newer than those of its predecessors.
    return this.#metadata.partition(partition)?.leader;
  }

  send(leader: number, markers: TransactionMarkers): MaybePromise<readonly ErrorName[]> {
    const isDirect = leader === this.#nodeId && !this.#hasFaults();
    return isDirect ? this.#writer.write(markers) : this.#sendRequest(leader, markers);
  }

  async #sendRequest(
    leader: number,
    { commit, partitions, ...fields }: TransactionMarkers,
  ): Promise<ErrorName[]> {
    const topics = [...groupBy(partitions, ({ topic }) => topic)].map(([name, entries]) => ({
      name,
      partitionIndexes: entries.map(({ partition }) => partition),
    }));
    const errors = new Map<string, ErrorName>();
    try {
      const request = { markers: [{ ...fields, transactionResult: commit, topics }] };
      const response = await this.#channel.send(leader, WriteTxnMarkers, request);
      for (const { name: topic, partitions: results } of response.markers[0]?.topics ?? []) {
        for (const { partitionIndex: partition, errorCode } of results)
          errors.set(partitionName({ topic, partition }), errorName(errorCode));
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
    }
    return partitions.map((partition) => errors.get(partitionName(partition)) ?? 'NETWORK_EXCEPTION');
  }
}
