import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { ClientError } from '../../client-error.ts';
import type { ProducerBatch } from '../batching/producer-batch.ts';
import type { TransactionManager } from './transaction-manager.ts';
import { NO_PRODUCER_ID } from './txn-partition-map.ts';

const MAX_EPOCH = 32767;
const UNACKNOWLEDGED_RECORDS_MESSAGE =
  "The client hasn't received acknowledgment for some previously sent messages and can no longer retry them. ";

/**
 * Updates sequence numbers and the producer epoch when a batch fails.
 *
 * A failed batch leaves a sequence gap. Later batches can be renumbered only if it was definitely not written.
 * Otherwise an idempotent producer bumps its epoch locally and restarts at sequence 0, and a transactional producer
 * must abort.
 * @see Kafka's `TransactionManager`, KIP-360
 */
export class BatchResultHandler {
  readonly #manager: TransactionManager;
  /** Partitions whose in-flight batches get new sequences with the next epoch. */
  readonly #partitionsToRewrite = new Set<string>();

  constructor(manager: TransactionManager) {
    this.#manager = manager;
  }

  /** @param wasNotWritten True if the batch was definitely not appended, so its sequence numbers can be reused. */
  handleFailedBatch(batch: ProducerBatch, error: Error, wasNotWritten: boolean): void {
    const { machine, sequences, isTransactional } = this.#manager;
    try {
      this.#manager.maybeTransitionToErrorState(error);
    } finally {
      sequences.removeInFlight(batch);
    }
    if (machine.hasFatalError || !batch.hasSequence) return;
    const code = error instanceof KafkaError ? error.error : undefined;
    if (code === 'OUT_OF_ORDER_SEQUENCE_NUMBER' && !isTransactional) {
      this.#requestEpochBump(batch.key);
    } else if (code === 'UNKNOWN_PRODUCER_ID') {
      // The broker has no state for this producer, so restart at sequence 0.
      sequences.remove(batch.key);
    } else if (wasNotWritten) {
      if (isTransactional) sequences.closeGap(batch);
      else this.#requestEpochBump(batch.key);
    }
  }

  /**
   * Returns true if the batch can be retried. May reset sequences or request an epoch bump.
   * @param logStartOffset From the Produce response, or -1 if unknown.
   */
  canRetry(batch: ProducerBatch, error: ErrorName, logStartOffset: number): boolean {
    const decision =
      error === 'UNKNOWN_PRODUCER_ID'
        ? this.#canRetryUnknownProducer(batch, logStartOffset)
        : error === 'OUT_OF_ORDER_SEQUENCE_NUMBER'
          ? this.#canRetryOutOfOrder(batch)
          : undefined;
    return decision ?? ERRORS[error].retriable;
  }

  #canRetryUnknownProducer(batch: ProducerBatch, logStartOffset: number): boolean | undefined {
    const { sequences, isTransactional, producer } = this.#manager;
    if (logStartOffset === NONE || batch.sequenceHasBeenReset) return true;
    if (sequences.lastAckedOffset(batch.key) < logStartOffset) {
      // Retention deleted this producer's records, and the broker's producer state with them.
      if (isTransactional) sequences.startAtBeginning(batch.key, producer);
      else this.#requestEpochBump(batch.key);
      return true;
    }
    if (isTransactional) return undefined;
    this.#requestEpochBump(batch.key);
    return true;
  }

  #canRetryOutOfOrder(batch: ProducerBatch): boolean | undefined {
    const { sequences, isTransactional } = this.#manager;
    const isUnresolved = sequences.isUnresolved(batch.key);
    // An earlier batch is being retried. This batch will be in sequence once that succeeds.
    if (
      !isUnresolved &&
      (batch.sequenceHasBeenReset || !sequences.isNextSequence(batch.key, batch.baseSequence))
    )
      return true;
    if (isTransactional) return undefined;
    if (!isUnresolved || sequences.isNextAfterUnresolved(batch.key, batch.baseSequence)) {
      this.#requestEpochBump(batch.key);
    }
    return true;
  }

  /**
   * Resolves expired batches on partitions with nothing in flight. A remaining sequence gap forces an epoch bump or an
   * abort.
   */
  resolveSequences(): void {
    const { sequences, isTransactional } = this.#manager;
    for (const { partition, isComplete } of sequences.findResolvable()) {
      if (!isComplete) {
        if (isTransactional) {
          this.#manager.transitionToAbortableOrFatalError(
            new ClientError(
              'KafkaException',
              `${UNACKNOWLEDGED_RECORDS_MESSAGE}It is safe to abort the transaction and continue.`,
            ),
            new ClientError('KafkaException', `${UNACKNOWLEDGED_RECORDS_MESSAGE}It isn't safe to continue.`),
          );
        } else {
          this.#requestEpochBump(partition);
        }
      }
      sequences.resolve(partition);
    }
  }

  /**
   * Applies a pending epoch bump locally for a non-transactional producer. Resets the producer ID if the epoch is
   * exhausted.
   */
  bumpIdempotentEpoch(): void {
    const { machine, sequences, isTransactional, producer } = this.#manager;
    if (isTransactional || !this.#manager.isEpochBumpRequired) return;
    if (producer.epoch >= MAX_EPOCH) {
      machine.setProducer(NO_PRODUCER_ID);
      machine.transitionTo('UNINITIALIZED', 'sender');
    } else {
      machine.setProducer({ producerId: producer.producerId, epoch: producer.epoch + 1 });
    }
    for (const partition of this.#partitionsToRewrite) {
      sequences.startAtBeginning(partition, machine.producer);
      sequences.resolve(partition);
    }
    this.#partitionsToRewrite.clear();
    this.#manager.isEpochBumpRequired = false;
  }

  #requestEpochBump(partition: string): void {
    this.#manager.isEpochBumpRequired = true;
    this.#partitionsToRewrite.add(partition);
  }
}
