import type { Clock } from '#core/base/clock.ts';
import { sleep } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { CheckRecorder, ProduceCheck } from '#core/events/produce-checks.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import type { ReplicaManager } from '../replica/replica-manager.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';

/**
 * The KIP-890 support of a request version: `defaultError` has none, `abortableError` supports TRANSACTION_ABORTABLE, and
 * `implicitAdd` also adds the partition to the transaction.
 * @see Kafka's `TransactionSupportedOperation`
 */
export type TransactionSupportedOperation = 'defaultError' | 'abortableError' | 'implicitAdd';

export interface VerificationRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly supportedOperation: TransactionSupportedOperation;
  /** Whether an implicit add retries on CONCURRENT_TRANSACTIONS, as it does for Produce. */
  readonly retriesConcurrentTransactions: boolean;
  readonly partitions: readonly PartitionToVerify[];
}

interface PartitionToVerify extends TopicPartition {
  readonly baseSequence: number;
  readonly checks?: CheckRecorder | undefined;
}

/**
 * The verification result for one partition. `guard` must be passed to the append, and is undefined if none is needed.
 */
export interface PartitionVerification {
  readonly error: ErrorName;
  readonly guard: object | undefined;
}

/** Returns a partition's verification result. Partitions that needed no verification succeed. */
export type VerificationLookup = (partition: TopicPartition) => PartitionVerification;

const NOT_REQUIRED: PartitionVerification = { error: 'NONE', guard: undefined };

export interface TransactionVerificationOptions {
  readonly bus: EventBus;
  readonly settings: BrokerSettings;
  readonly metadata: MetadataCache;
  readonly replicas: ReplicaManager;
  readonly transactions: TransactionCoordinator;
}

/**
 * Checks with the transaction coordinator before a transaction's first write to a partition (KIP-890).
 *
 * Older request versions only verify that the partition is in the transaction. Produce v12 and TxnOffsetCommit v5 add
 * it implicitly. In both cases the log first issues a verification guard that the append must present; a marker written
 * in between invalidates it.
 * @see Kafka's `ReplicaManager.handleProduceAppend`, `AddPartitionsToTxnManager`
 */
export class TransactionVerification {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #settings: BrokerSettings;
  readonly #metadata: MetadataCache;
  readonly #replicas: ReplicaManager;
  readonly #transactions: TransactionCoordinator;

  constructor(clock: Clock, options: TransactionVerificationOptions) {
    this.#clock = clock;
    this.#bus = options.bus;
    this.#settings = options.settings;
    this.#metadata = options.metadata;
    this.#replicas = options.replicas;
    this.#transactions = options.transactions;
  }

  /**
   * Verifies or adds the partitions. Synchronous unless an implicit add has to retry while the previous transaction
   * completes.
   */
  verify(request: VerificationRequest): VerificationLookup | Promise<VerificationLookup> {
    const isEnabled = this.#settings.values['transaction.partition.verification.enable'];
    if (!isEnabled && request.supportedOperation !== 'implicitAdd') return () => NOT_REQUIRED;
    const results = this.#verifyOnce(request);
    const mustRetry =
      request.retriesConcurrentTransactions &&
      request.supportedOperation === 'implicitAdd' &&
      hasConcurrentTransactions(results);
    return mustRetry ? this.#retry(request, results) : toLookup(results);
  }

  async #retry(
    request: VerificationRequest,
    first: ReadonlyMap<string, PartitionVerification>,
  ): Promise<VerificationLookup> {
    const settings = this.#settings.values;
    const backoffMs = settings['add.partitions.to.txn.retry.backoff.ms'];
    const limitMs = Math.min(
      settings['add.partitions.to.txn.retry.backoff.max.ms'],
      settings['request.timeout.ms'],
    );
    const deadlineMs = this.#clock.monotonicMs() + limitMs;
    let results = first;
    while (hasConcurrentTransactions(results) && this.#clock.monotonicMs() < deadlineMs) {
      await sleep(this.#clock, backoffMs);
      results = this.#verifyOnce(request);
    }
    return toLookup(results);
  }

  #verifyOnce(request: VerificationRequest): ReadonlyMap<string, PartitionVerification> {
    const { producerId, producerEpoch, partitions } = request;
    const results = new Map<string, PartitionVerification>();
    const toVerify: PartitionToVerify[] = [];
    for (const { topic, partition, baseSequence, checks } of partitions) {
      const log = this.#replicas.leaderLog({ topic, partition });
      const currentEpoch = log?.findProducerEpoch(producerId);
      const isFenced = currentEpoch !== undefined && producerEpoch < currentEpoch;
      checks?.record('epochBeforeVerification', !isFenced, { producerEpoch, currentEpoch });
      if (isFenced) {
        const fenced = { error: 'INVALID_PRODUCER_EPOCH', guard: undefined } as const;
        results.set(partitionName({ topic, partition }), fenced);
        continue;
      }
      const guard = log?.startVerification({
        producerId,
        producerEpoch,
        baseSequence,
        supportsEpochBump: request.supportedOperation === 'implicitAdd',
      });
      // No guard means that the transaction is already ongoing in this partition at this epoch.
      if (guard === undefined) continue;
      toVerify.push({ topic, partition, baseSequence, checks });
      results.set(partitionName({ topic, partition }), { error: 'NONE', guard });
    }
    if (toVerify.length === 0) return results;
    const errors = this.#callCoordinator(
      request,
      toVerify.map(({ topic, partition }) => ({ topic, partition })),
    );
    if (this.#bus.isObserved) {
      this.#bus.publish('txn.verified', {
        transactionalId: request.transactionalId,
        partitions: toVerify.map(partitionName),
        isVerifyOnly: request.supportedOperation !== 'implicitAdd',
        errorCode: errorCode(errors.find((error) => error !== 'NONE') ?? 'NONE'),
      });
    }
    const check = request.supportedOperation === 'implicitAdd' ? 'coordinatorAdd' : 'coordinatorVerify';
    for (const [index, error] of errors.entries()) {
      const target = toVerify[index] as PartitionToVerify;
      target.checks?.record(check, error === 'NONE', this.#describeInputs(request, error));
      const key = partitionName(target);
      results.set(key, {
        error: toClientError(error, request.supportedOperation),
        guard: results.get(key)?.guard,
      });
    }
    return results;
  }

  /**
   * Returns the values that the coordinator compared. They can be read after a rejection, which leaves the
   * coordinator's state unchanged.
   */
  #describeInputs(request: VerificationRequest, error: ErrorName): ProduceCheck['inputs'] {
    const { transactionalId, producerId, producerEpoch } = request;
    if (error === 'NONE') return { producerId, producerEpoch };
    const current = this.#transactions.describe(transactionalId).transaction;
    return {
      producerId,
      currentProducerId: current?.producerId,
      producerEpoch,
      currentEpoch: current?.producerEpoch,
      state: current?.state,
      coordinatorResult: error,
    };
  }

  #callCoordinator(
    request: VerificationRequest,
    partitions: readonly TopicPartition[],
  ): readonly ErrorName[] {
    const { transactionalId, producerId, producerEpoch } = request;
    if (this.#metadata.topic(TRANSACTION_STATE) === undefined) {
      return partitions.map(() => 'COORDINATOR_NOT_AVAILABLE');
    }
    const coordinatorRequest = { transactionalId, producerId, producerEpoch, partitions };
    if (request.supportedOperation !== 'implicitAdd')
      return this.#transactions.verifyPartitions(coordinatorRequest);
    const error = this.#transactions.addPartitions({ ...coordinatorRequest, clientTransactionVersion: 2 });
    return partitions.map(() => error);
  }
}

function hasConcurrentTransactions(results: ReadonlyMap<string, PartitionVerification>): boolean {
  return [...results.values()].some(({ error }) => error === 'CONCURRENT_TRANSACTIONS');
}

function toLookup(results: ReadonlyMap<string, PartitionVerification>): VerificationLookup {
  return (partition) => results.get(partitionName(partition)) ?? NOT_REQUIRED;
}

/** Maps a coordinator error to the error that this request version supports. */
function toClientError(error: ErrorName, supportedOperation: TransactionSupportedOperation): ErrorName {
  switch (error) {
    case 'PRODUCER_FENCED':
      return 'INVALID_PRODUCER_EPOCH';
    case 'TRANSACTION_ABORTABLE':
      return supportedOperation === 'defaultError' ? 'INVALID_TXN_STATE' : error;
    default:
      return error;
  }
}

/**
 * Maps a verification error for a Produce response. Transient coordinator errors become NOT_ENOUGH_REPLICAS, which
 * older clients retry.
 */
export function toProduceError(
  error: ErrorName,
  supportedOperation: TransactionSupportedOperation,
): { readonly error: ErrorName; readonly message?: string } {
  switch (error) {
    case 'INVALID_TXN_STATE':
      return { error, message: 'Partition was not added to the transaction' };
    case 'CONCURRENT_TRANSACTIONS':
      if (supportedOperation === 'implicitAdd') return { error };
      return toRetriableError(error);
    case 'NETWORK_EXCEPTION':
    case 'COORDINATOR_LOAD_IN_PROGRESS':
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
      return toRetriableError(error);
    default:
      return { error };
  }
}

function toRetriableError(error: ErrorName): { readonly error: ErrorName; readonly message: string } {
  return {
    error: 'NOT_ENOUGH_REPLICAS',
    message: `Unable to verify the partition has been added to the transaction. Underlying error: ${error}`,
  };
}
