import type { Cancel } from '#core/base/clock.ts';
import { Scope } from '#core/base/scope.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { createErrorResponse } from '#core/protocol/error-response.ts';
import { type ActiveFault, type FaultRule, getFaultPhase, isRepeating } from '#core/protocol/fault-rule.ts';
import { type Exchange, type InterceptAction, type Interceptor, PASS } from '#core/protocol/interceptor.ts';
import {
  listTopics,
  listTransactionalIds,
  type TopicNameResolver,
} from '#core/protocol/request-resources.ts';

/**
 * Limit on held messages, above which the oldest is dropped. They accumulate because a client that times out retries on
 * a new connection.
 */
const HELD_MESSAGES_MAX = 100;
const HELD_REQUEST_BYTES_MAX = 128 * 1024 * 1024;
/**
 * The delay between dropping a message and closing its connection. The connection must close, because TCP cannot lose a
 * message and stay connected, and kafkajs would keep retrying on it. The delay exceeds the `request.timeout.ms` of the
 * sandbox's clients, so their requests time out first.
 */
const CLOSE_AFTER_LOSS_MS = 5_000;

/** Describes the holds of `holdWhere` in events. */
const STEP_RULE: FaultRule = { match: {}, action: { kind: 'hold' } };

type Message = Exchange['request'];
type Outcome = 'released' | 'dropped';

/** A request or response that waits for `FaultInjector.release`. */
export interface HeldMessage {
  /** The ID of the rule that held it. Undefined if `holdWhere` did. */
  readonly faultId: number | undefined;
  readonly exchange: Exchange;
  /** Undefined if the request itself is held. */
  readonly response: Message | undefined;
}

/** Dependencies of {@link FaultInjector}. */
export interface FaultInjectorOptions {
  readonly interceptor: Pick<Interceptor, 'onRequest' | 'onResponse'>;
  readonly bus: EventBus;
  readonly topics: TopicNameResolver;
  /** Selects the clients or messages that no rule applies to. */
  readonly isExempt?:
    | ((clientId: string | null, exchange: Exchange, response?: Message) => boolean)
    | undefined;
  /** Decides the condition `process` of a rule. */
  readonly isTarget?: ((process: string, exchange: Exchange) => boolean) | undefined;
  /** Called before each `fault.applied` event. */
  readonly onApplied?: (exchange: Exchange) => void;
}

type RuleState = Omit<ActiveFault, 'appliedCount'> & { matchedCount: number; appliedCount: number };

/**
 * Applies fault rules to a broker's requests and responses. If several rules trigger on the same message, only the oldest is applied; the
 * others stay active. Without rules it registers no hooks, which keeps the broker on its fast path.
 */
export class FaultInjector {
  readonly #options: FaultInjectorOptions;
  readonly #rules = new Map<number, RuleState>();
  /** By frame number, oldest first. */
  readonly #held = new Map<number, HeldMessage & { readonly resume: (action: InterceptAction) => void }>();
  #hooks: Scope | undefined;
  #isStep: ((exchange: Exchange, response?: Message) => boolean) | undefined;
  #lastId = 0;

  constructor(options: FaultInjectorOptions) {
    this.#options = options;
  }

  /** The active rules, oldest first. */
  get rules(): readonly ActiveFault[] {
    return [...this.#rules.values()].map(({ id, rule, phase, appliedCount }) => ({
      id,
      rule,
      phase,
      appliedCount,
    }));
  }

  /** The held messages, oldest first. */
  get held(): readonly HeldMessage[] {
    return [...this.#held.values()];
  }

  /** Activates a rule and returns its ID. */
  add(rule: FaultRule): number {
    this.#attach();
    const id = ++this.#lastId;
    this.#rules.set(id, { id, rule, phase: getFaultPhase(rule), matchedCount: 0, appliedCount: 0 });
    this.#options.bus.publish('fault.added', { id, rule });
    return id;
  }

  /** Holds each message that a function selects and that no rule applies to, until the result is called. */
  holdWhere(isStep: (exchange: Exchange, response?: Message) => boolean): Cancel {
    this.#attach();
    this.#isStep = isStep;
    return () => {
      this.#isStep = undefined;
      this.#detachIfUnused();
    };
  }

  /** Removes a rule if it is still active. The messages that it held stay held, unless it is a `fromBroker` rule. */
  remove(id: number): void {
    const state = this.#rules.get(id);
    if (state === undefined) return;
    this.#rules.delete(id);
    this.#detachIfUnused();
    this.#options.bus.publish('fault.removed', { id, rule: state.rule });
    if (!state.rule.match.fromBroker) return;
    for (const [frame, { faultId }] of this.#held) if (faultId === id) this.release(frame, 'released');
  }

  /**
   * Delivers a message that is still held, or drops it by closing its connection. The broker handles a released request even if its
   * client has disconnected.
   */
  release(frame: number, outcome: Outcome): void {
    const held = this.#held.get(frame);
    if (held === undefined) return;
    this.#held.delete(frame);
    this.#options.bus.publish('fault.released', { frame, outcome });
    held.resume(toReleaseAction(held, outcome));
  }

  /** Drops the messages held at one broker, or all of them. */
  dropHeld(nodeId?: number): void {
    for (const [frame, { exchange }] of this.#held)
      if (nodeId === undefined || nodeId === exchange.nodeId) this.release(frame, 'dropped');
  }

  /** Removes every rule and drops every held message. */
  clear(): void {
    for (const id of this.#rules.keys()) this.remove(id);
    this.dropHeld();
  }

  #attach(): void {
    if (this.#hooks !== undefined) return;
    const { interceptor } = this.#options;
    const hooks = new Scope();
    hooks.add(interceptor.onRequest(undefined, (exchange) => this.#intercept(exchange)));
    hooks.add(interceptor.onResponse(undefined, (exchange, response) => this.#intercept(exchange, response)));
    this.#hooks = hooks;
  }

  #detachIfUnused(): void {
    if (this.#rules.size > 0 || this.#isStep !== undefined) return;
    this.#hooks?.close();
    this.#hooks = undefined;
  }

  #intercept(exchange: Exchange, response?: Message): InterceptAction | Promise<InterceptAction> {
    const { bus, topics, isExempt, isTarget, onApplied } = this.#options;
    const { frame, clientId, api } = exchange;
    const phase = response === undefined ? 'request' : 'response';
    const matching = [...this.#rules.values()].filter(
      ({ rule, ...state }) =>
        state.phase === phase &&
        matches(rule, exchange, topics) &&
        (rule.process === undefined || isTarget?.(rule.process, exchange)),
    );
    if ((matching.length === 0 && !this.#isStep) || isExempt?.(clientId, exchange, response)) return PASS;
    for (const state of matching) state.matchedCount++;
    const due = matching.find(isDue);
    if (due !== undefined) due.appliedCount++;
    else if (!this.#isStep?.(exchange, response)) return PASS;
    const { id, rule = STEP_RULE } = due ?? {};
    onApplied?.(exchange);
    bus.publish('fault.applied', {
      ...(due ? { id } : { isStep: true }),
      rule,
      frame,
      connection: exchange.connection,
      clientId,
      api: api.name,
      action: rule.action.kind,
      phase,
    });
    if (due && !isRepeating(rule)) this.remove(due.id);
    return this.#apply(rule, { faultId: id, exchange, response });
  }

  #apply({ action }: FaultRule, message: HeldMessage): InterceptAction | Promise<InterceptAction> {
    switch (action.kind) {
      case 'loseRequest':
      case 'loseResponse':
        return { kind: 'drop', closeAfterMs: CLOSE_AFTER_LOSS_MS };
      case 'disconnect':
        return { kind: 'close' };
      case 'delay':
        return { kind: 'delay', delayMs: action.delayMs };
      case 'error':
        return { kind: 'respond', response: createErrorResponse(message.exchange, action.error) };
      case 'hold':
        return new Promise((resume) => {
          this.#held.set(message.exchange.frame, { ...message, resume });
          this.#dropExcess();
        });
    }
  }

  #dropExcess(): void {
    for (const frame of this.#held.keys()) {
      const bytes = this.held.reduce((sum, { exchange }) => sum + exchange.requestFrame.length, 0);
      if (this.#held.size <= HELD_MESSAGES_MAX && bytes <= HELD_REQUEST_BYTES_MAX) return;
      this.release(frame, 'dropped');
    }
  }
}

function toReleaseAction({ exchange }: HeldMessage, outcome: Outcome): InterceptAction {
  // The delay uses the broker's clock, so a paused broker handles the message only when it resumes.
  if (outcome === 'released') return { kind: 'delay', delayMs: 0 };
  // With acks=0, closing the connection would also lose the writes behind this one, which the user has not seen.
  return { kind: exchange.request['acks'] === 0 ? 'drop' : 'close' };
}

function matches({ match }: FaultRule, exchange: Exchange, topics: TopicNameResolver): boolean {
  const { api, clientId, topic, transactionalId, fromBroker } = match;
  return (
    (api === undefined || api === exchange.api.name) &&
    (clientId === undefined || clientId === (exchange.clientId ?? '')) &&
    // A rule applies to requests between brokers only if it selects them.
    (fromBroker ?? isBrokerClientId(clientId ?? null)) === isBrokerClientId(exchange.clientId) &&
    (topic === undefined || listTopics(exchange.request, topics).includes(topic)) &&
    (transactionalId === undefined || listTransactionalIds(exchange).includes(transactionalId))
  );
}

function isDue({ rule: { when }, matchedCount }: RuleState): boolean {
  if (when?.kind === 'nth') return matchedCount >= when.n;
  return when?.kind !== 'probability' || drawRandom(when.seed, matchedCount) < when.probability;
}

/** Returns the nth number, in [0, 1), of the Mulberry32 sequence for a seed. */
function drawRandom(seed: number, n: number): number {
  let bits = (seed + Math.imul(n, 0x6d2b79f5)) | 0;
  bits = Math.imul(bits ^ (bits >>> 15), bits | 1);
  bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
  return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
}
