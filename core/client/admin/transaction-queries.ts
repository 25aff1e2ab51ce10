/** Queries to one transaction coordinator (KIP-664). */

import type { TopicPartition } from '#core/base/topic-partition.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import type { Node } from '../network/cluster.ts';
import type { AdminDriver } from './admin-driver.ts';
import { type AdminResult, throwIfError, toResult } from './admin-result.ts';

/** One entry in the result of `listTransactions`. */
export interface TransactionListing {
  readonly transactionalId: string;
  readonly coordinatorId: number;
  readonly producerId: number;
  readonly state: string;
}

/** The coordinator's state for a transactional ID. */
export interface TransactionDescription extends TransactionListing {
  readonly producerEpoch: number;
  readonly transactionTimeoutMs: number;
  /** -1 if no transaction is open. */
  readonly transactionStartTimeMs: number;
  readonly partitions: readonly TopicPartition[];
}

/** Filters for `listTransactions`. An omitted field matches every transaction. */
export interface TransactionFilter {
  readonly states?: readonly string[] | undefined;
  readonly producerIds?: readonly number[] | undefined;
  /** Matches transactions that have been open for longer than this. */
  readonly durationMs?: number | undefined;
  readonly transactionalIdPattern?: string | undefined;
}

/** Lists the transactional IDs that a broker coordinates and the user may describe. @throws {KafkaError} */
export async function listTransactions(
  driver: AdminDriver,
  coordinator: Node,
  filter: TransactionFilter = {},
): Promise<TransactionListing[]> {
  const response = await driver.request(coordinator, {
    api: ListTransactions,
    body: {
      stateFilters: filter.states ?? [],
      producerIdFilters: filter.producerIds ?? [],
      durationFilter: filter.durationMs ?? -1,
      transactionalIdPattern: filter.transactionalIdPattern ?? null,
    },
  });
  throwIfError(response);
  return response.transactionStates.map(({ transactionalId, producerId, transactionState: state }) => ({
    transactionalId,
    coordinatorId: coordinator.id,
    producerId,
    state,
  }));
}

/** Describes transactional IDs of one coordinator in one request. @throws {KafkaError} If the request fails as a whole. */
export async function describeTransactions(
  driver: AdminDriver,
  coordinator: Node,
  transactionalIds: readonly string[],
): Promise<AdminResult<TransactionDescription>[]> {
  if (transactionalIds.length === 0) return [];
  const response = await driver.request(coordinator, {
    api: DescribeTransactions,
    body: { transactionalIds },
  });
  return response.transactionStates.map(toResult).map((state) => {
    if (state instanceof KafkaError) return state;
    return {
      transactionalId: state.transactionalId,
      coordinatorId: coordinator.id,
      state: state.transactionState,
      producerId: state.producerId,
      producerEpoch: state.producerEpoch,
      transactionTimeoutMs: state.transactionTimeoutMs,
      transactionStartTimeMs: state.transactionStartTimeMs,
      partitions: state.topics.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => ({ topic, partition })),
      ),
    };
  });
}
