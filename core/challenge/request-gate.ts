import { requireNonNull } from '#core/base/assert.ts';
import { FaultInjector } from '#core/faults/fault-injector.ts';
import type { WaitingRequestView } from '#core/lab-api/views/challenge-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { type Exchange, Interceptor, PASS } from '#core/protocol/interceptor.ts';
import { findProcess, type GameCluster } from './game-cluster.ts';

/** The requests that write records or offsets, or end a transaction. All others are delivered at once. */
export const GATED_APIS: readonly string[] = ['Produce', 'OffsetCommit', 'TxnOffsetCommit', 'EndTxn'];

interface WaitingRequest {
  readonly view: WaitingRequestView;
  readonly exchange: Exchange;
  proceed(): void;
}

/** Stops the program's requests in front of the broker. Waiting is not a fault, so the history records only what a move injects. */
export class RequestGate {
  /** Applies its rules to a request when it leaves the gate. */
  readonly faults: FaultInjector;
  readonly #queue: WaitingRequest[] = [];
  readonly #counts = new Map<string, number>();

  constructor({ brokers, bus }: GameCluster) {
    const interceptor = new Interceptor();
    this.faults = new FaultInjector({ interceptor, bus, topics: { findName: () => undefined } });
    brokers.interceptor.onResponse(undefined, (exchange, response) =>
      interceptor.interceptResponse(exchange, response),
    );
    brokers.interceptor.onRequest(undefined, (exchange) => {
      const process = findProcess(exchange.clientId);
      const api = exchange.api.name;
      if (process === null || !GATED_APIS.includes(api)) return PASS;
      const nth = (this.#counts.get(api) ?? 0) + 1;
      this.#counts.set(api, nth);
      return new Promise((resolve) => {
        const proceed = () => resolve(interceptor.interceptRequest(exchange));
        const isAbort = exchange.request['committed'] === false;
        this.#queue.push({ view: { frame: exchange.frame, api, nth, process, isAbort }, exchange, proceed });
      });
    });
  }

  /** The waiting requests, oldest first. */
  get waiting(): readonly WaitingRequestView[] {
    return this.#queue.map(({ view }) => view);
  }

  /** Lets the oldest request continue, optionally with a fault, and returns it. */
  admit(action?: FaultRule['action']): Exchange {
    const { exchange, proceed } = requireNonNull(this.#queue.shift(), 'a waiting request');
    const { api, clientId } = exchange;
    if (action !== undefined) this.faults.add({ match: { api: api.name, clientId: clientId ?? '' }, action });
    proceed();
    return exchange;
  }
}
