import type { Clock } from '#core/base/clock.ts';
import { sleep } from '#core/base/clock.ts';
import { andThen, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { TxnProducerIdentity } from '#core/coordinator/transaction/transaction-requests.ts';
import type { CheckRecorder } from '#core/events/check-recorder.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ProduceCheck } from '#core/events/produce-checks.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import type { ReplicaManager } from '../replica/replica-manager.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';
import type { AddPartitionsToTxnManager } from './add-partitions-to-txn-manager.ts';

/**
 * The KIP-890 support of a request version: `defaultError` has none, `abortableError` supports TRANSACTION_ABORTABLE, and
 * `implicitAdd` also adds the partition to the transaction.
 * @see Kafka's `TransactionSupportedOperation`
 */
export type TransactionSupportedOperation = 'defaultError' | 'abortableError' | 'implicitAdd';

export interface VerificationRequest extends TxnProducerIdentity {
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

/** Returns a partition's verification result, directly before its append. Partitions that needed no verification succeed. */
export type VerificationLookup = (partition: TopicPartition) => PartitionVerification;

/** The results by partition name, each with the leader epoch in which its verification started. */
type VerificationResults = ReadonlyMap<
  string,
  PartitionVerification & { readonly leaderEpoch: number | undefined }
>;

const NOT_REQUIRED: PartitionVerification = { error: 'NONE', guard: undefined };
const NOT_LEADER: PartitionVerification = { error: 'NOT_LEADER_OR_FOLLOWER', guard: undefined };

export interface TransactionVerificationOptions {
  readonly bus: EventBus;
  readonly settings: BrokerSettings;
  readonly manager: AddPartitionsToTxnManager;
  readonly replicas: ReplicaManager;
  readonly transactions: TransactionCoordinator;
}

/**
 * Checks with the transaction coordinator before a transaction's first write to a partition (KIP-890).
 *
 * Older request versions only verify that the partition is in the transaction. Produce v12 and TxnOffsetCommit v5 add
 * it implicitly. In both cases the log first issues a verification guard that the append must present; a marker written
 * in between, or a new leader epoch, invalidates it.
 * @see Kafka's `ReplicaManager.handleProduceAppend`, `AddPartitionsToTxnManager`
 */
export class TransactionVerification {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #settings: BrokerSettings;
  readonly #manager: AddPartitionsToTxnManager;
  readonly #replicas: ReplicaManager;
  readonly #transactions: TransactionCoordinator;

  constructor(clock: Clock, options: TransactionVerificationOptions) {
    this.#clock = clock;
    this.#bus = options.bus;
    this.#settings = options.settings;
    this.#manager = options.manager;
    this.#replicas = options.replicas;
    this.#transactions = options.transactions;
  }

  /**
   * Verifies or adds the partitions. Synchronous unless the coordinator is on another broker, has to wait for
   * replication, or is still completing the previous transaction.
   */
  verify(request: VerificationRequest): MaybePromise<VerificationLookup> {
    const isEnabled = this.#settings.values['transaction.partition.verification.enable'];
    if (!isEnabled && request.supportedOperation !== 'implicitAdd') return () => NOT_REQUIRED;
    return andThen(this.#verifyOnce(request), (results) => {
      const mustRetry =
        request.retriesConcurrentTransactions &&
        request.supportedOperation === 'implicitAdd' &&
        hasConcurrentTransactions(results);
      return mustRetry ? this.#retry(request, results) : this.#toLookup(results);
    });
  }

  async #retry(request: VerificationRequest, first: VerificationResults): Promise<VerificationLookup> {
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
      results = await this.#verifyOnce(request);
    }
    return this.#toLookup(results);
  }

  #toLookup(results: VerificationResults): VerificationLookup {
    return (partition) => {
      const result = results.get(partitionName(partition));
      if (result === undefined) return NOT_REQUIRED;
      return result.leaderEpoch === this.#replicas.leaderLog(partition)?.leaderEpoch ? result : NOT_LEADER;
    };
  }

  #verifyOnce(request: VerificationRequest): MaybePromise<VerificationResults> {
    const { transactionalId, producerId, producerEpoch, frame, supportedOperation } = request;
    const started = request.partitions.map((target) => {
      const log = this.#replicas.leaderLog(target);
      const { error, guard } = log === undefined ? NOT_LEADER : this.#start(request, target, log);
      return { target, leaderEpoch: log?.leaderEpoch, error, guard };
    });
    const results = new Map(started.map((entry) => [partitionName(entry.target), entry]));
    // No guard means a rejection, or that the transaction is already ongoing in the partition at this epoch.
    const toVerify = started.filter(({ guard }) => guard !== undefined);
    if (toVerify.length === 0) return results;
    const partitions = toVerify.map(({ target: { topic, partition } }) => ({ topic, partition }));
    const verifyOnly = supportedOperation !== 'implicitAdd';
    const response = this.#manager.addOrVerify({
      transactionalId,
      producerId,
      producerEpoch,
      frame,
      partitions,
      verifyOnly,
    });
    return andThen(response, (errors) => {
      this.#publishResult(request, partitions, errors);
      for (const [index, entry] of toVerify.entries()) {
        const error = errors[index] ?? 'UNKNOWN_SERVER_ERROR';
        const check = verifyOnly ? 'coordinatorVerify' : 'coordinatorAdd';
        entry.target.checks?.record(check, error === 'NONE', this.#describeInputs(request, error));
        entry.error = toClientError(error, supportedOperation);
      }
      return results;
    });
  }

  /** Rejects a fenced producer, or returns the log's verification guard. */
  #start(request: VerificationRequest, target: PartitionToVerify, log: PartitionLog): PartitionVerification {
    const { producerId, producerEpoch } = request;
    const currentEpoch = log.findProducerEpoch(producerId);
    const isFenced = currentEpoch !== undefined && producerEpoch < currentEpoch;
    target.checks?.record('epochBeforeVerification', !isFenced, { producerEpoch, currentEpoch });
    if (isFenced) return { error: 'INVALID_PRODUCER_EPOCH', guard: undefined };
    const guard = log.startVerification({
      producerId,
      producerEpoch,
      baseSequence: target.baseSequence,
      supportsEpochBump: request.supportedOperation === 'implicitAdd',
    });
    return { error: 'NONE', guard };
  }

  #publishResult(
    request: VerificationRequest,
    partitions: readonly TopicPartition[],
    errors: readonly ErrorName[],
  ): void {
    if (this.#bus.isObserved) {
      this.#bus.publish('txn.verified', {
        transactionalId: request.transactionalId,
        partitions: partitions.map(partitionName),
        isVerifyOnly: request.supportedOperation !== 'implicitAdd',
        errorCode: errorCode(errors.find((error) => error !== 'NONE') ?? 'NONE'),
      });
    }
  }

  /**
   * Returns the values that the coordinator compared. Its own are included only if it is on this broker. They can be read
   * after a rejection, which leaves them unchanged.
   */
  #describeInputs(request: VerificationRequest, error: ErrorName): ProduceCheck['inputs'] {
    const { transactionalId, producerId, producerEpoch } = request;
    if (error === 'NONE') return { producerId, producerEpoch };
    const { error: describeError, transaction: current } = this.#transactions.describe(transactionalId);
    if (describeError === 'NOT_COORDINATOR') return { producerId, producerEpoch, coordinatorResult: error };
    return {
      producerId,
      currentProducerId: current?.producerId,
      producerEpoch,
      currentEpoch: current?.producerEpoch,
      state: current?.state,
      coordinatorResult: error,
    };
  }
}

function hasConcurrentTransactions(results: VerificationResults): boolean {
  return [...results.values()].some(({ error }) => error === 'CONCURRENT_TRANSACTIONS');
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
