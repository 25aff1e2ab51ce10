/**
 * The producer's transaction states, each with the states it can be entered from.
 * @see Kafka's `TransactionManager.State`
 */

import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import type { ProducerStateNotice } from '../../client-observer.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import { isSameProducer, NO_PRODUCER_ID } from './txn-partition-map.ts';

export const VALID_SOURCE_STATES = {
  UNINITIALIZED: ['READY', 'ABORTABLE_ERROR'],
  INITIALIZING: ['UNINITIALIZED', 'COMMITTING_TRANSACTION', 'ABORTING_TRANSACTION'],
  READY: ['INITIALIZING', 'COMMITTING_TRANSACTION', 'ABORTING_TRANSACTION'],
  IN_TRANSACTION: ['READY'],
  COMMITTING_TRANSACTION: ['IN_TRANSACTION'],
  ABORTING_TRANSACTION: ['IN_TRANSACTION', 'ABORTABLE_ERROR'],
  ABORTABLE_ERROR: ['IN_TRANSACTION', 'COMMITTING_TRANSACTION', 'ABORTABLE_ERROR', 'INITIALIZING'],
  /** Terminal, and reachable from any state. */
  FATAL_ERROR: 'any',
} as const satisfies { readonly [state: string]: readonly string[] | 'any' };

export type TransactionState = keyof typeof VALID_SOURCE_STATES;

/** Returns true if the transition is allowed. */
export function isTransitionValid(from: TransactionState, to: TransactionState): boolean {
  const sources: readonly string[] | 'any' = VALID_SOURCE_STATES[to];
  return sources === 'any' || sources.includes(from);
}

/** The origin of a state transition. */
export type TransitionInitiator = 'application' | 'sender';

/**
 * Holds a producer's transaction state, last error, producer ID and epoch.
 *
 * An invalid transition by the application throws and leaves the state unchanged. One by the sender is an internal
 * error and also enters FATAL_ERROR, to protect delivery guarantees.
 * @see Kafka's `TransactionManager`
 */
export class TransactionStateMachine {
  readonly #transactionalId: string | null;
  readonly #onChange: (notice: ProducerStateNotice) => void;
  #state: TransactionState = 'UNINITIALIZED';
  #error: Error | undefined;
  #producer: ProducerIdAndEpoch = NO_PRODUCER_ID;

  constructor(transactionalId: string | null, onChange: (notice: ProducerStateNotice) => void) {
    this.#transactionalId = transactionalId;
    this.#onChange = onChange;
  }

  get state(): TransactionState {
    return this.#state;
  }
  /** The cause of the current error state. */
  get error(): Error | undefined {
    return this.#error;
  }
  get producer(): ProducerIdAndEpoch {
    return this.#producer;
  }
  get hasProducerId(): boolean {
    return this.#producer.producerId >= 0;
  }
  get hasError(): boolean {
    return this.#state === 'ABORTABLE_ERROR' || this.#state === 'FATAL_ERROR';
  }
  get hasFatalError(): boolean {
    return this.#state === 'FATAL_ERROR';
  }
  get hasAbortableError(): boolean {
    return this.#state === 'ABORTABLE_ERROR';
  }
  get isCompleting(): boolean {
    return this.#state === 'COMMITTING_TRANSACTION' || this.#state === 'ABORTING_TRANSACTION';
  }
  /** True from `beginTransaction()` until the transaction completes or a fatal error occurs. */
  get hasOngoingTransaction(): boolean {
    return this.#state === 'IN_TRANSACTION' || this.isCompleting || this.hasAbortableError;
  }

  setProducer(producer: ProducerIdAndEpoch): void {
    if (isSameProducer(producer, this.#producer)) return;
    this.#producer = producer;
    this.#notifyChange();
  }

  /** @throws {IllegalStateError} If the transition is invalid. */
  transitionTo(target: TransactionState, initiator: TransitionInitiator, error?: Error): void {
    if (!isTransitionValid(this.#state, target)) {
      const prefix = this.#transactionalId === null ? '' : `TransactionalId ${this.#transactionalId}: `;
      const transitionError = new IllegalStateError(
        `${prefix}Invalid transition attempted from state ${this.#state} to state ${target}`,
      );
      if (initiator === 'sender') this.#enter('FATAL_ERROR', transitionError);
      throw transitionError;
    }
    this.#enter(target, error);
  }

  #enter(target: TransactionState, error: Error | undefined): void {
    this.#state = target;
    this.#error = error;
    this.#notifyChange();
  }

  #notifyChange(): void {
    const { producerId, epoch } = this.#producer;
    this.#onChange({ state: this.#state, producerId, producerEpoch: epoch, error: this.#error });
  }

  /** Throws if the state is ABORTABLE_ERROR or FATAL_ERROR. The exception type depends on the cause. */
  failIfInError(): void {
    if (!this.hasError) return;
    const { producerId, epoch } = this.#producer;
    const producerLabel =
      `Producer with transactionalId '${this.#transactionalId}' and ` +
      `ProducerIdAndEpoch(producerId=${producerId}, epoch=${epoch})`;
    const error = this.#error;
    if (error instanceof KafkaError && error.exception === 'ProducerFencedException') {
      throw createKafkaError(
        'PRODUCER_FENCED',
        `${producerLabel} has been fenced by another producer with the same transactionalId`,
      );
    }
    if (error instanceof KafkaError && error.exception === 'InvalidProducerEpochException') {
      throw createKafkaError(
        'INVALID_PRODUCER_EPOCH',
        `${producerLabel} attempted to produce with an old epoch`,
      );
    }
    if (error instanceof IllegalStateError) {
      throw new IllegalStateError(
        `${producerLabel} cannot execute transactional method because of previous invalid state transition attempt`,
        { cause: error },
      );
    }
    throw new ClientError(
      'KafkaException',
      'Cannot execute transactional method because we are in an error state',
      { cause: error },
    );
  }
}
