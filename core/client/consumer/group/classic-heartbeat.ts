import type { Cancel, Clock } from '#core/base/clock.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { Deadline } from '../../deadline.ts';
import type { GroupCoordinatorClient } from './group-coordinator-client.ts';
import type { Generation } from './group-join.ts';

export interface ClassicHeartbeatDeps {
  readonly coordinator: GroupCoordinatorClient;
  /** Returns the member's current generation, or `undefined` if it is not in the group. */
  readonly member: () => Generation | undefined;
  /** Called with the error code of a response, unless the generation changed while the request was in flight. */
  readonly onError: (error: ErrorName) => void;
  /** Called when a request fails with a non-retriable error. */
  readonly onFailure: (error: Error) => void;
  /** Called when the application has not polled for `max.poll.interval.ms`. */
  readonly onPollTimeout: () => void;
}

/**
 * Sends a Heartbeat request every `heartbeat.interval.ms` and detects when `max.poll.interval.ms` is exceeded.
 * @see Kafka's `AbstractCoordinator.HeartbeatThread`
 */
export class ClassicHeartbeat {
  readonly #clock: Clock;
  readonly #deps: ClassicHeartbeatDeps;
  readonly #config: ConsumerConfig;
  #lastPollMs = 0;
  #lastResponseMs = 0;
  #cancel: Cancel = () => undefined;

  constructor(clock: Clock, deps: ClassicHeartbeatDeps, config: ConsumerConfig) {
    this.#clock = clock;
    this.#deps = deps;
    this.#config = config;
  }

  /** Records that the application called `poll()`. */
  resetPollTimer(): void {
    this.#lastPollMs = this.#clock.monotonicMs();
  }

  start(): void {
    this.#lastResponseMs = this.#clock.monotonicMs();
    this.#schedule(this.#config['heartbeat.interval.ms']);
  }

  stop(): void {
    this.#cancel();
  }

  #schedule(delayMs: number): void {
    this.#cancel();
    this.#cancel = this.#clock.schedule(delayMs, () => {
      const member = this.#deps.member();
      if (member !== undefined) void this.#runHeartbeat(member);
    });
  }

  async #runHeartbeat(member: Generation): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#lastPollMs > this.#config['max.poll.interval.ms']) {
      this.#deps.onPollTimeout();
      return;
    }
    if (nowMs - this.#lastResponseMs > this.#config['session.timeout.ms'])
      this.#deps.coordinator.markUnknown();
    const error = await this.#send(member);
    if (this.#deps.member() !== member) return;
    if (error === 'NONE') this.#lastResponseMs = nowMs;
    else if (error !== undefined) this.#deps.onError(error);
    if (this.#deps.member() === undefined) return;
    const { 'heartbeat.interval.ms': intervalMs, 'retry.backoff.ms': retryMs } = this.#config;
    this.#schedule(error === undefined ? retryMs : intervalMs);
  }

  /** Returns the response's error code, or `undefined` if the request failed. */
  async #send({ generationId, memberId }: Generation): Promise<ErrorName | undefined> {
    const { coordinator } = this.#deps;
    try {
      if (!(await coordinator.ensureReady(new Deadline(this.#clock, this.#config['request.timeout.ms']))))
        return undefined;
      const { body } = await coordinator.request({
        api: Heartbeat,
        body: {
          groupId: coordinator.groupId,
          generationId,
          memberId,
          groupInstanceId: this.#config['group.instance.id'],
        },
      });
      return errorName(body.errorCode);
    } catch (error) {
      if (error instanceof KafkaError && error.retriable) return undefined;
      this.#deps.onFailure(error instanceof Error ? error : new Error(String(error)));
      return undefined;
    }
  }
}
