import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { MarkerChannel, TransactionMarkers } from '#core/coordinator/transaction/marker-sender.ts';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';
import type { Interceptor } from '#core/protocol/interceptor.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { type ChannelContext, InterBrokerChannel } from '../network/inter-broker-channel.ts';
import type { MarkerWriter } from './marker-writer.ts';

const PURPOSE = 'txn-marker-sender';

/**
 * Delivers the coordinator's markers: directly if this broker leads the partitions, otherwise with
 * WriteTxnMarkers.
 * @see Kafka's `TransactionMarkerChannelManager`
 */
export class TransactionMarkerChannel implements MarkerChannel {
  readonly #context: ChannelContext;
  readonly #channel: InterBrokerChannel;
  readonly #writer: MarkerWriter;
  readonly #interceptor: Interceptor | undefined;

  constructor(context: ChannelContext, writer: MarkerWriter, interceptor: Interceptor | undefined) {
    this.#context = context;
    this.#channel = new InterBrokerChannel(context, PURPOSE);
    this.#writer = writer;
    this.#interceptor = interceptor;
  }

  findLeader(partition: TopicPartition): number | undefined {
    // A missing partition was deleted, even if the image is stale: a coordinator adds only the partitions in
    // its own image, and the image that elected this coordinator is newer than those of its predecessors.
    return this.#context.metadata.partition(partition)?.leader;
  }

  send(leader: number, markers: TransactionMarkers): MaybePromise<readonly ErrorName[]> {
    const { nodeId, metadata } = this.#context;
    if (this.#interceptor?.hasIsolatedMarkers(markers.producerId)) {
      const channel = new InterBrokerChannel(this.#context, PURPOSE, Number.POSITIVE_INFINITY);
      return this.#sendRequest(channel, leader, markers).finally(channel.close);
    }
    // A fault rule for requests between brokers must also see the markers for this one.
    const hasFaults = this.#interceptor?.hasHooks && metadata.nodeIds.length > 1;
    return leader === nodeId && !hasFaults
      ? this.#writer.write(markers)
      : this.#sendRequest(this.#channel, leader, markers);
  }

  async #sendRequest(
    channel: InterBrokerChannel,
    leader: number,
    { commit, partitions, ...fields }: TransactionMarkers,
  ): Promise<ErrorName[]> {
    const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, entries]) => ({
      name,
      partitionIndexes: entries.map(({ partition }) => partition),
    }));
    const errors = new Map<string, ErrorName>();
    try {
      const request = { markers: [{ ...fields, transactionResult: commit, topics }] };
      const response = await channel.send(leader, WriteTxnMarkers, request);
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
