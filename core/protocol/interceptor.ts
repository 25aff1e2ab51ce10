import type { Cancel } from '#core/base/clock.ts';
import type { ApiDefinition } from './schema/api.ts';

/** A request as passed to hooks. */
export interface Exchange {
  /** Sequence number in order of arrival, starting at 1. */
  readonly frame: number;
  /** The broker that received the request. */
  readonly nodeId?: number;
  readonly connection: number;
  readonly clientId: string | null;
  readonly api: ApiDefinition;
  readonly version: number;
  readonly correlationId: number;
  /** The request bytes as received, without the size prefix. Only completion observers may retain it. */
  readonly requestFrame: Buffer;
  /** The decoded request. Its byte fields are views of a buffer that the log may modify. */
  readonly request: { readonly [field: string]: unknown };
  /** Wall clock, ms since the Unix epoch. */
  readonly receivedAtMs: number;
  /** Lets the broker notice a disconnect while a hook holds this request. The requests queued behind it are then discarded. */
  readonly readAhead?: () => void;
}

/** A completed request with its response. */
export interface CompletedExchange extends Exchange {
  /** The decoded response, or null if none was sent. */
  readonly response: { readonly [field: string]: unknown } | null;
  /** The chunks of the encoded response without the size prefix, or null if none was sent. */
  readonly responseFrame: readonly Buffer[] | null;
  /** The handler's encoded response, if a hook discarded it and sent no replacement. */
  readonly lostResponseFrame?: readonly Buffer[] | null;
  /** Time from arrival to the end of handling. */
  readonly tookMs: number;
}

/**
 * The action that a hook applies to a request or response.
 * - `pass`: continue normally.
 * - `delay`: continue after `delayMs`.
 * - `respond`: send this response instead. From a request hook, this skips the handler.
 * - `drop`: never respond but keep the connection open, for `closeAfterMs` if that is set.
 * - `close`: close the connection.
 *
 * With acks=0, the client expects no response, so `drop` continues with the next request and `respond` closes the
 * connection, which is how Kafka signals an error.
 */
export type InterceptAction =
  | { readonly kind: 'pass' }
  | { readonly kind: 'delay'; readonly delayMs: number }
  | { readonly kind: 'respond'; readonly response: { readonly [field: string]: unknown } }
  | { readonly kind: 'drop'; readonly closeAfterMs?: number }
  | { readonly kind: 'close' };

export const PASS: InterceptAction = { kind: 'pass' };

export type RequestHook = (exchange: Exchange) => InterceptAction | Promise<InterceptAction>;
export type ResponseHook = (
  exchange: Exchange,
  response: { readonly [field: string]: unknown },
) => InterceptAction | Promise<InterceptAction>;
export type ExchangeObserver = (exchange: CompletedExchange) => void;

/** Returns the client ID under which the broker handles and records a request. */
type ClientAlias = (connection: number, clientId: string | null) => string | null;

interface HookRegistration<H> {
  readonly apiKey: number | undefined;
  readonly hook: H;
}

/**
 * Fault injection hooks inside the broker. Request hooks run before the handler; response hooks run after the request
 * has taken effect. No proxy is involved, so the advertised address stays valid.
 *
 * A hook applies to one API or to all. The first action other than `pass` wins. A hook holds a request or response by
 * returning a promise. An interceptor without hooks or observers causes no calls or copies.
 */
export class Interceptor {
  readonly #requestHooks = new Set<HookRegistration<RequestHook>>();
  readonly #responseHooks = new Set<HookRegistration<ResponseHook>>();
  readonly #arrivalObservers = new Set<(exchange: Exchange) => void>();
  readonly #observers = new Set<ExchangeObserver>();
  readonly #markerSelectors = new Set<(producerId: number) => boolean>();
  #alias: ClientAlias | undefined;

  /** True if no hook or observer is registered, which lets the broker take its fast path. */
  get isIdle(): boolean {
    return !this.hasHooks && this.#arrivalObservers.size + this.#observers.size === 0;
  }

  /** True if a request or response hook is registered. Observers do not count. */
  get hasHooks(): boolean {
    return this.#requestHooks.size + this.#responseHooks.size > 0;
  }

  /** Registers a hook that runs before each request is handled. An undefined `apiKey` matches every API. */
  onRequest(apiKey: number | undefined, hook: RequestHook): Cancel {
    return register(this.#requestHooks, { apiKey, hook });
  }

  /** Registers a hook that runs before each response is sent. An undefined `apiKey` matches every API. */
  onResponse(apiKey: number | undefined, hook: ResponseHook): Cancel {
    return register(this.#responseHooks, { apiKey, hook });
  }

  /**
   * Makes coordinators send the markers of some producers as requests, each on its own connection and without a timeout. A hook can
   * then hold them for any time without delaying the markers of other producers.
   */
  isolateMarkers(select: (producerId: number) => boolean): Cancel {
    this.#markerSelectors.add(select);
    return () => this.#markerSelectors.delete(select);
  }

  /** Returns true if `isolateMarkers` selects a producer. */
  hasIsolatedMarkers(producerId: number): boolean {
    for (const select of this.#markerSelectors) if (select(producerId)) return true;
    return false;
  }

  /** Registers an observer that is called after each recorded exchange, in completion order. */
  observe(observer: ExchangeObserver): Cancel {
    this.#observers.add(observer);
    return () => this.#observers.delete(observer);
  }

  /**
   * Registers an observer that is called before each request's hooks and handler. If it throws, the request fails and
   * its handler does not run.
   */
  observeArrival(observer: (exchange: Exchange) => void): Cancel {
    this.#arrivalObservers.add(observer);
    return () => this.#arrivalObservers.delete(observer);
  }

  /** Renames clients, so that processes that share a `client.id` can be told apart. The captured bytes keep the original. */
  setClientAlias(alias: ClientAlias): void {
    this.#alias = alias;
  }

  /** Returns a request header with its client's alias, if there is one. */
  applyAlias<Header extends Pick<Exchange, 'clientId'>>(connection: number, header: Header): Header {
    return this.#alias === undefined
      ? header
      : { ...header, clientId: this.#alias(connection, header.clientId) };
  }

  /** Runs the request hooks and returns the first action other than `pass`, if any. */
  interceptRequest(exchange: Exchange): InterceptAction | Promise<InterceptAction> {
    return runHooks(selectHooks(this.#requestHooks, exchange), (hook) => hook(exchange));
  }

  /** Runs the response hooks and returns the first action other than `pass`, if any. */
  interceptResponse(
    exchange: Exchange,
    response: { readonly [field: string]: unknown },
  ): InterceptAction | Promise<InterceptAction> {
    return runHooks(selectHooks(this.#responseHooks, exchange), (hook) => hook(exchange, response));
  }

  notifyArrival(exchange: Exchange): void {
    for (const observer of this.#arrivalObservers) observer(exchange);
  }

  notifyObservers(exchange: CompletedExchange): void {
    for (const observer of this.#observers) observer(exchange);
  }
}

function register<H>(hooks: Set<HookRegistration<H>>, entry: HookRegistration<H>): Cancel {
  hooks.add(entry);
  return () => hooks.delete(entry);
}

function selectHooks<H>(hooks: ReadonlySet<HookRegistration<H>>, { api }: Exchange): H[] {
  if (hooks.size === 0) return [];
  return [...hooks]
    .filter(({ apiKey }) => apiKey === undefined || apiKey === api.key)
    .map(({ hook }) => hook);
}

/** Runs hooks in order until one does not pass. Stays synchronous unless a hook returns a promise. */
function runHooks<H>(
  hooks: readonly H[],
  invoke: (hook: H) => InterceptAction | Promise<InterceptAction>,
): InterceptAction | Promise<InterceptAction> {
  for (const [index, hook] of hooks.entries()) {
    const action = invoke(hook);
    if (action instanceof Promise) {
      return action.then((resolved) =>
        resolved.kind === 'pass' ? runHooks(hooks.slice(index + 1), invoke) : resolved,
      );
    }
    if (action.kind !== 'pass') return action;
  }
  return PASS;
}
