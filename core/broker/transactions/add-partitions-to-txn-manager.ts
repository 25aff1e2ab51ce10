import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { TxnProducerIdentity } from '#core/coordinator/transaction/transaction-requests.ts';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import { type ChannelContext, InterBrokerChannel } from '../network/inter-broker-channel.ts';

/** A partition leader's request to a transaction's coordinator. */
export interface AddOrVerifyRequest extends TxnProducerIdentity {
  readonly partitions: readonly TopicPartition[];
  /** If false, partitions that are not in the transaction are added. */
  readonly verifyOnly: boolean;
}

/**
 * Calls a transaction's coordinator for a partition leader: directly on this broker, otherwise with
 * AddPartitionsToTxn.
 * @see Kafka's `AddPartitionsToTxnManager`
 */
export class AddPartitionsToTxnManager {
  readonly #nodeId: number;
  readonly #metadata: MetadataCache;
  readonly #channel: InterBrokerChannel;
  readonly #transactions: TransactionCoordinator;

  constructor(context: ChannelContext, transactions: TransactionCoordinator) {
    this.#nodeId = context.nodeId;
    this.#metadata = context.metadata;
    this.#channel = new InterBrokerChannel(context, 'add-partitions-manager');
    this.#transactions = transactions;
  }

  /**
   * Returns one error per partition. NONE means that a replicated record has added the partition to the
   * transaction.
   */
  addOrVerify(request: AddOrVerifyRequest): MaybePromise<readonly ErrorName[]> {
    const { transactionalId, partitions, verifyOnly } = request;
    const transactions = this.#transactions;
    const forAll = (error: ErrorName): readonly ErrorName[] => partitions.map(() => error);
    const partition = transactions.partitionFor(transactionalId);
    const coordinator = this.#metadata.partition({ topic: TRANSACTION_STATE, partition })?.leader ?? -1;
    if (coordinator < 0) return forAll('COORDINATOR_NOT_AVAILABLE');
    if (coordinator !== this.#nodeId) return this.#sendRequest(coordinator, request);
    const errors = verifyOnly
      ? transactions.verifyPartitions(request)
      : forAll(transactions.addPartitions({ clientTransactionVersion: 2, ...request }));
    return transactions.whenCommitted(transactionalId, errors, forAll);
  }

  async #sendRequest(
    coordinator: number,
    { partitions, frame: _frame, ...fields }: AddOrVerifyRequest,
  ): Promise<ErrorName[]> {
    const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, entries]) => ({
      name,
      partitions: entries.map(({ partition }) => partition),
    }));
    const errors = new Map<string, ErrorName>();
    try {
      const request = { transactions: [{ ...fields, topics }] };
      const response = await this.#channel.send(coordinator, AddPartitionsToTxn, request);
      for (const { name: topic, resultsByPartition } of response.resultsByTransaction[0]?.topicResults ??
        []) {
        for (const { partitionIndex: partition, partitionErrorCode } of resultsByPartition)
          errors.set(partitionName({ topic, partition }), errorName(partitionErrorCode));
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
    }
    return partitions.map((partition) => {
      const error = errors.get(partitionName(partition)) ?? 'NETWORK_EXCEPTION';
      // Another partition of the request is missing from the coordinator's metadata. This one can be retried.
      return error === 'OPERATION_NOT_ATTEMPTED' ? 'COORDINATOR_NOT_AVAILABLE' : error;
    });
  }
}
