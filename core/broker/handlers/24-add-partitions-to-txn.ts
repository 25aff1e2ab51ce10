/**
 * AddPartitionsToTxn (24), v0 to v5: adds partitions to a transaction.
 *
 * Producers send v0 to v3. Brokers send v4 and v5, which batch transactions and support verify-only requests
 * (KIP-890). If one partition is rejected, none is added and the others return OPERATION_NOT_ATTEMPTED.
 * Producers cannot add internal topics.
 */
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { downgradeFencedError } from '../transactions/fenced-error.ts';

type AddRequest = RequestData<typeof AddPartitionsToTxn>;
type TopicRequest = AddRequest['v3AndBelowTopics'][number];
type TopicResult = NonNullable<
  EncodableResponse<typeof AddPartitionsToTxn>['resultsByTopicV3AndBelow']
>[number];

const BATCHED_SINCE = 4;
const PRODUCER_FENCED_SINCE = 2;

/** One transaction of the request. */
interface Transaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly verifyOnly: boolean;
  readonly topics: readonly TopicRequest[];
}

export const addPartitionsToTxn = defineHandler(AddPartitionsToTxn, handle);

function handle(
  request: AddRequest,
  context: RequestContext,
): MaybePromise<EncodableResponse<typeof AddPartitionsToTxn>> {
  if (context.version < BATCHED_SINCE) {
    const transaction = {
      transactionalId: request.v3AndBelowTransactionalId,
      producerId: request.v3AndBelowProducerId,
      producerEpoch: request.v3AndBelowProducerEpoch,
      verifyOnly: false,
      topics: request.v3AndBelowTopics,
    };
    return andThen(handleTransaction(transaction, context), (results) => ({
      resultsByTopicV3AndBelow: results,
    }));
  }
  const results = request.transactions.map((transaction) =>
    andThen(handleTransaction(transaction, context), (topicResults) => ({
      transactionalId: transaction.transactionalId,
      topicResults,
    })),
  );
  return andThen(awaitAll(results), (resultsByTransaction) => ({ errorCode: 0, resultsByTransaction }));
}

function handleTransaction(transaction: Transaction, context: RequestContext): MaybePromise<TopicResult[]> {
  return context.services.transactions.whenCommitted(
    transaction.transactionalId,
    addOrVerify(transaction, context),
    (error) => toTopicResults(transaction.topics, () => error),
  );
}

function addOrVerify(transaction: Transaction, context: RequestContext): TopicResult[] {
  const { topics } = transaction;
  const partitions = topics.flatMap(({ name, partitions: indexes }) =>
    indexes.map((partition) => ({ topic: name, partition })),
  );
  const partitionErrors = validatePartitions(partitions, context);
  if (partitionErrors.size > 0) {
    return toTopicResults(
      topics,
      (partition) => partitionErrors.get(partitionName(partition)) ?? 'OPERATION_NOT_ATTEMPTED',
    );
  }
  const { version, services, frame } = context;
  const { transactionalId, producerId, producerEpoch } = transaction;
  const input = { transactionalId, producerId, producerEpoch, partitions, frame };
  if (transaction.verifyOnly) {
    const errors = services.transactions.verifyPartitions(input);
    const byName = new Map(
      partitions.map((partition, i) => [partitionName(partition), errors[i] ?? 'UNKNOWN_SERVER_ERROR']),
    );
    return toTopicResults(
      topics,
      (partition) => byName.get(partitionName(partition)) ?? 'UNKNOWN_SERVER_ERROR',
    );
  }
  const error = services.transactions.addPartitions({
    clientTransactionVersion: version < BATCHED_SINCE ? 0 : 2,
    ...input,
  });
  return toTopicResults(topics, () => downgradeFencedError(PRODUCER_FENCED_SINCE, version, error));
}

/** Returns the error for each unknown or unauthorized partition. */
function validatePartitions(
  partitions: readonly TopicPartition[],
  { version, services }: RequestContext,
): Map<string, ErrorName> {
  const partitionErrors = new Map<string, ErrorName>();
  for (const partition of partitions) {
    if (version < BATCHED_SINCE && isInternalTopic(partition.topic)) {
      partitionErrors.set(partitionName(partition), 'TOPIC_AUTHORIZATION_FAILED');
    } else if (services.metadata.partition(partition) === undefined) {
      partitionErrors.set(partitionName(partition), 'UNKNOWN_TOPIC_OR_PARTITION');
    }
  }
  return partitionErrors;
}

function toTopicResults(
  topics: readonly TopicRequest[],
  getError: (partition: TopicPartition) => ErrorName,
): TopicResult[] {
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partition) => ({
      partitionIndex: partition,
      partitionErrorCode: errorCode(getError({ topic: name, partition })),
    })),
  }));
}
