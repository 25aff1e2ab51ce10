import type { Message } from '#core/base/message.ts';
import type { Mutable } from '#core/base/mutable.ts';
import type { Lab } from '#core/lab/lab.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { SubmittedInput } from '../observation.ts';
import { formatInputId, getLastStep, toInputUuid, type Workload } from '../workload.ts';
import type { TrialInput } from './ends.ts';
import type { Instance } from './instance.ts';
import type { CommandRunner } from './user-commands.ts';

/** The pause after a failed command grows, so that a slow start uses few IDs. */
const BACKOFF_MS = { step: 100, max: 1_000 };

/**
 * Submits the input with the user's `--send` command, one ID at a time and beside the faults. An ID is never sent twice: after a
 * failure, new IDs follow until the step has enough accepted ones, and until the current instance has accepted one.
 */
export class CommandInput implements TrialInput {
  readonly submitted: Mutable<SubmittedInput>[] = [];
  readonly #lab: Lab;
  readonly #runner: CommandRunner;
  readonly #workload: Workload;
  readonly #ready = new Set<string>();
  /** A command to a paused instance must not keep input from its successor. */
  readonly #busy = new Set<Instance>();
  #step = 1;
  #releasedStep = 0;
  #dueCount = 0;
  #current: Instance | undefined;
  /** The reason why the latest failed command failed. */
  #failure: Message | undefined;
  #failureCount = 0;
  #nextMs = 0;
  #error: Error | undefined;

  constructor(lab: Lab, runner: CommandRunner, workload: Workload) {
    this.#lab = lab;
    this.#runner = runner;
    this.#workload = workload;
  }

  get assigned(): readonly SubmittedInput[] {
    return this.submitted.filter(({ outcome }) => outcome === 'accepted');
  }

  get last(): readonly SubmittedInput[] | undefined {
    return this.#step === getLastStep(this.#workload) && this.isDelivered
      ? this.assigned.slice(-1)
      : undefined;
  }

  get isDelivered(): boolean {
    return this.#dueCount === 0;
  }

  async release(step: number, backlogCount: number): Promise<void> {
    const counts = [1, this.#workload.count - 2, 1];
    this.#dueCount += counts
      .slice(this.#releasedStep, step)
      .reduce((sum, count) => sum + count, backlogCount);
    this.#step = step;
    this.#releasedStep = step;
  }

  feed(step: number): void {
    this.#step = step;
    this.#dueCount ||= 1;
  }

  countDeliveries(): number {
    return 1;
  }

  isReleased(id: string): boolean {
    return this.submitted.some((input) => input.id === id);
  }

  poll(current: Instance): void {
    if (this.#error !== undefined) throw this.#error;
    this.#current = current;
    const isDue = this.#dueCount > 0 || (this.submitted.length > 0 && !this.isReady(current));
    if (!isDue || current.state !== 'running' || this.#busy.has(current)) return;
    if (this.#lab.clock.monotonicMs() < this.#nextMs) return;
    this.#busy.add(current);
    this.#send(current)
      .catch((error: Error) => {
        this.#error = error;
      })
      .finally(() => this.#busy.delete(current));
  }

  isReady({ clientId }: Pick<Instance, 'clientId'>): boolean {
    return this.#ready.has(clientId);
  }

  isConfirmed({ outcome }: SubmittedInput): boolean {
    return outcome === 'accepted';
  }

  /** No instance ever gets an ID again, whether or not its command succeeded. */
  isPassedOver(): boolean {
    return true;
  }

  findStartError(): Message | undefined {
    const reason = this.assigned.length === 0 ? this.#failure : undefined;
    return reason && verifyMessage('verify.error.neverAccepts', { reason, port: '{port}' });
  }

  findEndError(): Message | undefined {
    const reason = this.isDelivered ? undefined : this.#failure;
    return reason && verifyMessage('verify.error.stopsAccepting', { reason });
  }

  async close(): Promise<void> {
    // The trial kills the running commands.
  }

  async #send(instance: Instance): Promise<void> {
    const { bus, clock } = this.#lab;
    const { clientId, placeholders } = instance;
    const id = formatInputId(this.submitted.length + 1);
    const input: Mutable<SubmittedInput> = { id, step: this.#step, outcome: 'indeterminate' };
    this.submitted.push(input);
    bus.publish('command.observed', { kind: 'sent', id, clientId });
    const { failure } = await this.#runner.run('send', { ...placeholders, id, uuid: toInputUuid(id) });
    bus.publish('command.observed', { kind: failure ? 'failed' : 'accepted', id, clientId });
    if (failure !== undefined) {
      this.#failure = failure;
      this.#nextMs = clock.monotonicMs() + Math.min(++this.#failureCount * BACKOFF_MS.step, BACKOFF_MS.max);
      return;
    }
    input.outcome = 'accepted';
    this.#ready.add(clientId);
    this.#failureCount = 0;
    // A command that began before its step was released does not show that the application is past that step.
    if (input.step === this.#step) this.#dueCount = Math.max(this.#dueCount - 1, 0);
    // Waiting for the next poll would leave the application idle for most of a backlog.
    if (this.#dueCount > 0 && instance === this.#current && instance.state === 'running')
      await this.#send(instance);
  }
}
