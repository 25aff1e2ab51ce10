/** Records the checks that the broker runs on a produced batch, so that the UI can show which one rejected it. */

/** A check on the produce path. `faultInjection` stands for an injected error response, which bypasses all checks. */
type CheckName =
  | 'requestFraming'
  | 'transactionalId'
  | 'partitionExists'
  | 'batchFormat'
  | 'topicWritable'
  | 'acks'
  | 'singleProducer'
  | 'epochBeforeVerification'
  | 'coordinatorVerify'
  | 'coordinatorAdd'
  | 'leader'
  | 'minIsr'
  | 'baseOffset'
  | 'batchSize'
  | 'headerSize'
  | 'crc'
  | 'records'
  | 'segmentSize'
  | 'duplicate'
  | 'producerEpoch'
  | 'transactionVerified'
  | 'sequence'
  | 'noOpenTransaction'
  | 'append'
  | 'faultInjection';

/** One check that ran, with the values it compared. */
export type ProduceCheck = {
  readonly check: CheckName;
  /** Keyed by Kafka's field and configuration names. An undefined value was not available to the check. */
  readonly inputs: { readonly [name: string]: string | number | null | undefined };
  readonly outcome: 'passed' | 'failed';
};

/**
 * Records the checks of one batch. Call sites use `checks?.record(…)`, so the inputs are not built if there is no observer.
 */
export class CheckRecorder {
  /** Number of the request that contains the batch. */
  readonly frame: number;
  readonly #checks = new Map<CheckName, ProduceCheck>();

  constructor(frame: number) {
    this.frame = frame;
  }

  /** Records a check. A retried check keeps only its last run, which bounds the list. */
  record(check: CheckName, hasPassed: boolean, inputs: ProduceCheck['inputs'] = {}): void {
    this.#checks.delete(check);
    this.#checks.set(check, { check, inputs, outcome: hasPassed ? 'passed' : 'failed' });
  }

  /** Returns the checks in the order in which they ran. */
  list(): readonly ProduceCheck[] {
    return [...this.#checks.values()];
  }
}
