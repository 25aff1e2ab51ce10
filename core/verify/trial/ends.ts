/** The two ends of an application. Each is in Kafka, or is reached through a command of the user. */
import type { Message } from '#core/base/message.ts';
import type { OutputRecord, SubmittedInput } from '../observation.ts';
import type { Instance } from './instance.ts';

/** The time that an instance may take to request or accept its input. */
export const START_TIMEOUT_MS = 60_000;

/** Feeds the application, and knows how far it has taken its input. */
export interface TrialInput {
  /** Everything that was submitted so far, in order. */
  readonly submitted: readonly SubmittedInput[];
  /** The accepted inputs that the application asks for. Those in a partition that it never reads are left out. */
  readonly assigned: readonly SubmittedInput[];
  /** The inputs whose output shows that the application is past all earlier ones. Undefined before they are submitted. */
  readonly last: readonly SubmittedInput[] | undefined;
  /** True if the application has received everything that was released. */
  readonly isDelivered: boolean;
  /** Releases the remaining input up to a step, including the first `backlogCount` inputs of each backlog. */
  release(step: number, backlogCount: number): Promise<void>;
  /** Releases only the next of a step's inputs, without waiting. A failure rejects the next `release`. */
  feed(step: number, backlogCount: number): void;
  /** Returns how often an input has been delivered to an instance. */
  countDeliveries(input: SubmittedInput): number;
  /** Writes a step's additional records in a transaction, and returns the function that aborts it. Only a topic has this. */
  writeUncommitted?(step: number): Promise<() => Promise<void>>;
  /** Returns whether the application can have received an ID in this trial. */
  isReleased(id: string): boolean;
  /** Continues to submit released input. @throws {MessageError} If that cannot work. */
  poll(current: Instance): void;
  /** Returns whether an instance has begun to take input. */
  isReady(instance: Pick<Instance, 'clientId'>): boolean;
  /** Returns whether the application has confirmed an input, by committing its offset or accepting it, so that it never gets it again. */
  isConfirmed(input: SubmittedInput): boolean;
  /** Returns whether an instance began to read after an input that nothing makes it return to. */
  isPassedOver(input: SubmittedInput, instance: Pick<Instance, 'clientId'>): boolean;
  /** Returns an error if the application has taken no input at all. */
  findStartError(current: Instance): Message | undefined;
  /** Returns an error if the application, at the end of a run without faults, has left part of its input. */
  findEndError(): Message | undefined;
  close(): Promise<void>;
}

/** Observes the effects of the application. */
export interface TrialOutput {
  /** The effects that were visible at `observedMs`. */
  readonly output: readonly OutputRecord[];
  /** The monotonic time at which the last successful observation began. */
  readonly observedMs: number;
  /**
   * Updates `output`, or begins to, unless it was observed after `staleMs`.
   * @throws {MessageError} If the output cannot be judged.
   */
  refresh(staleMs: number): Promise<void> | void;
}
