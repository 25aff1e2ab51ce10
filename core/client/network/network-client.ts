import type { Cancel } from '#core/base/clock.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';
import { Signal } from '../signal.ts';
import type { MaxApiVersions, NodeApiVersions, VersionLimits } from './api-versions.ts';
import { createUnsupportedVersionError, FinalizedFeatures } from './api-versions.ts';
import { ExponentialBackoff } from './backoff.ts';
import type { Node } from './cluster.ts';
import { createUnreachableError } from './connect-failure.ts';
import type { NodeConnectionContext } from './node-connection.ts';
import { NodeConnection } from './node-connection.ts';
import { ReadOnlyGuard } from './read-only-guard.ts';

const COORDINATOR_ID_BASE = 2147483647;

/**
 * Gives a coordinator a distinct node ID and therefore its own connection, so that a long fetch cannot delay
 * heartbeats.
 */
export function toCoordinatorNode({ id, host, port }: Node): Node {
  return { id: COORDINATOR_ID_BASE - id, host, port };
}

export interface NetworkClientOptions {
  readonly clientId: string;
  readonly requestTimeoutMs: number;
  readonly reconnectBackoffMs: number;
  readonly reconnectBackoffMaxMs: number;
  readonly connectionSetupTimeoutMs: number;
  /** A negative value keeps idle connections open. */
  readonly connectionsMaxIdleMs: number;
  /** Maximum in-flight requests per connection. */
  readonly maxInFlightRequests: number;
  readonly versionLimits: MaxApiVersions;
  readonly observer: ClientObserver;
}

/** A request. `body` may be a function of the negotiated API version. */
export interface ClientRequest<A> {
  readonly api: A;
  readonly body: EncodableRequest<A> | ((version: number) => EncodableRequest<A>);
  readonly versions?: VersionLimits | undefined;
  /** Default: request.timeout.ms. */
  readonly timeoutMs?: number | undefined;
  /** False for Produce with `acks=0`. The response body is then `undefined`. */
  readonly expectsResponse?: boolean | undefined;
  /** Called when the request has been written. */
  readonly onSent?: ((correlationId: number) => void) | undefined;
}

/** A decoded response and its API version. */
export interface ClientResponse<A> {
  readonly version: number;
  readonly body: ResponseData<A>;
}

/**
 * Manages a client's broker connections, opening them on demand. A node is ready when it is connected, its API versions
 * are known and it is below the in-flight request limit.
 * @see Kafka's `NetworkClient`
 */
export class NetworkClient {
  readonly features = new FinalizedFeatures();
  /** Notified whenever a node's readiness may have changed: on connect, response or disconnect. */
  readonly changed = new Signal();
  readonly #platform: ClientPlatform;
  readonly #options: NetworkClientOptions;
  readonly #context: NodeConnectionContext;
  readonly #nodeConnections = new Map<number, NodeConnection>();
  readonly #readOnlyGuard = new ReadOnlyGuard();
  #topicName: (topicId: string) => string | undefined = () => undefined;
  #correlationId = 0;
  #isClosed = false;
  #cancelIdleCheck: Cancel = () => undefined;

  constructor(platform: ClientPlatform, options: NetworkClientOptions) {
    this.#platform = platform;
    this.#options = options;
    this.#context = {
      platform,
      connections: {
        clock: platform.clock,
        clientId: options.clientId,
        observer: options.observer,
        nextCorrelationId: () => this.#correlationId++,
        topicName: (topicId) => this.#topicName(topicId),
      },
      backoff: new ExponentialBackoff(platform.random, {
        initialMs: options.reconnectBackoffMs,
        maxMs: options.reconnectBackoffMaxMs,
      }),
      connectionSetupTimeoutMs: options.connectionSetupTimeoutMs,
      requestTimeoutMs: options.requestTimeoutMs,
      versionLimits: options.versionLimits,
      onChange: () => this.changed.notify(),
      onApiVersions: (response) => this.features.update(response),
    };
    if (options.connectionsMaxIdleMs >= 0) this.#armIdleCheck(options.connectionsMaxIdleMs);
  }

  /** Sets the function that resolves topic IDs for observer notices. */
  setTopicNameResolver(topicName: (topicId: string) => string | undefined): void {
    this.#topicName = topicName;
  }

  /** True when a request can be sent to the node right now. */
  isReady(node: Node): boolean {
    const { connection, needsReauthentication } = this.#getNodeConnection(node);
    if (connection === undefined || needsReauthentication) return false;
    return connection.inFlightCount < this.#options.maxInFlightRequests;
  }

  /** Like `isReady`, but also starts connecting if the reconnect backoff has elapsed. */
  ready(node: Node): boolean {
    if (this.isReady(node)) return true;
    this.#getNodeConnection(node).connect();
    return false;
  }

  /** Returns the remaining reconnect backoff, or 0 if the node is connected or connecting. */
  connectionDelayMs(node: Node): number {
    return this.#getNodeConnection(node).delayMs;
  }

  /** Resolves to true once the node is ready, or false on connection failure or timeout. */
  async awaitReady(node: Node, timeoutMs: number): Promise<boolean> {
    const { clock } = this.#platform;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    for (;;) {
      if (this.#isClosed) return false;
      if (this.ready(node)) return true;
      const remainingMs = deadlineMs - clock.monotonicMs();
      if (remainingMs <= 0) return false;
      const nodeConnection = this.#getNodeConnection(node);
      if (nodeConnection.authenticationFailure !== undefined) return false;
      if (nodeConnection.state === 'ready') await this.changed.wait(clock, remainingMs);
      else if (nodeConnection.state === 'disconnected')
        await this.changed.wait(clock, Math.min(nodeConnection.delayMs, remainingMs));
      else if (!(await nodeConnection.awaitConnected(remainingMs))) return false;
    }
  }

  /**
   * Sends a request to a connected node. Rejects with UNSUPPORTED_VERSION if there is no usable version,
   * NETWORK_EXCEPTION on disconnect, REQUEST_TIMED_OUT, or a `ConnectionError` if a read-only client may not send it.
   */
  async send<A>(node: Node, request: ClientRequest<A>): Promise<ClientResponse<A>> {
    const { connection, versions } = this.#getNodeConnection(node);
    if (connection === undefined || versions === undefined) {
      throw new KafkaError('NETWORK_EXCEPTION', `Not connected to node ${node.id}`);
    }
    const api = request.api as ApiDefinition;
    const version = versions.latestUsableVersion(api, request.versions);
    if (version === undefined) throw createUnsupportedVersionError(api, request.versions);
    const body =
      typeof request.body === 'function'
        ? (request.body as (version: number) => unknown)(version)
        : request.body;
    if (this.isReadOnly && !this.#readOnlyGuard.allows(api, version, body))
      throw new ConnectionError('readOnly', connectionMessage('connection.readOnly', { api: api.name }));
    const response = await connection.send({
      api,
      version,
      body,
      timeoutMs: request.timeoutMs ?? this.#options.requestTimeoutMs,
      expectsResponse: request.expectsResponse ?? true,
      onSent: request.onSent,
    });
    this.#readOnlyGuard.observe(api, response);
    return { version, body: response as ResponseData<A> };
  }

  /** Waits until the node is ready and its throttle time is over, then sends. Rejects with a `ConnectionError` if connecting fails or times out. */
  async request<A>(node: Node, request: ClientRequest<A>): Promise<ClientResponse<A>> {
    const { connection } = this.#getNodeConnection(node);
    if (connection?.throttleDelayMs)
      await this.changed.wait(this.#platform.clock, connection.throttleDelayMs, () => connection.isClosed);
    if (!(await this.awaitReady(node, this.#options.requestTimeoutMs))) {
      const reason = connectionMessage(this.#isClosed ? 'connection.closed' : 'connection.timedOut');
      throw this.#getNodeConnection(node).lastFailure ?? createUnreachableError(node, reason);
    }
    return this.send(node, request);
  }

  /** True while requests that could change the cluster are rejected. */
  get isReadOnly(): boolean {
    return this.#platform.isReadOnly?.() ?? false;
  }

  /** A recent TLS or SASL failure on any node. Callers must report it instead of retrying. */
  get authenticationFailure(): ConnectionError | undefined {
    for (const { authenticationFailure } of this.#nodeConnections.values())
      if (authenticationFailure !== undefined) return authenticationFailure;
    return undefined;
  }

  /** True after `close()`. Callers must stop retrying. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Returns the node's API versions, or `undefined` if it is not connected. */
  getApiVersions(node: Node): NodeApiVersions | undefined {
    return this.#nodeConnections.get(node.id)?.versions;
  }

  /** The number of established connections. */
  get connectionCount(): number {
    return [...this.#nodeConnections.values()].filter(
      (nodeConnection) => nodeConnection.connection !== undefined,
    ).length;
  }

  /**
   * Returns the ready node with the fewest in-flight requests. The fallbacks, in order, are a connecting node, a
   * disconnected node that is not backing off, a node that is connecting after a failed attempt, and a node that failed
   * authentication. Returns `undefined` if there is none.
   */
  leastLoadedNode(nodes: readonly Node[]): Node | undefined {
    let best: Node | undefined;
    let bestLoad = Number.POSITIVE_INFINITY;
    const first = nodes.length > 1 ? this.#platform.random.nextInt(nodes.length) : 0;
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[(first + i) % nodes.length] as Node;
      const load = this.#scoreLoad(node);
      if (load < bestLoad) {
        best = node;
        bestLoad = load;
      }
    }
    return best;
  }

  #scoreLoad(node: Node): number {
    const nodeConnection = this.#getNodeConnection(node);
    if (this.isReady(node)) return nodeConnection.connection?.inFlightCount ?? 0;
    // A producer keeps reconnecting to an unresponsive leader, which would otherwise receive every Metadata request.
    if (nodeConnection.state === 'connecting' && nodeConnection.hasFailedToConnect) return 2.5e6;
    if (nodeConnection.state === 'connecting' || nodeConnection.needsReauthentication) return 1e6;
    if (nodeConnection.authenticationFailure !== undefined) return 3e6;
    return nodeConnection.state === 'disconnected' && nodeConnection.delayMs === 0
      ? 2e6
      : Number.POSITIVE_INFINITY;
  }

  /** Closes all connections and fails in-flight requests. */
  close(): void {
    this.#isClosed = true;
    this.#cancelIdleCheck();
    for (const nodeConnection of this.#nodeConnections.values()) nodeConnection.close();
    this.changed.notify();
  }

  #getNodeConnection(node: Node): NodeConnection {
    let nodeConnection = this.#nodeConnections.get(node.id);
    if (nodeConnection === undefined) {
      nodeConnection = new NodeConnection(this.#context, node);
      this.#nodeConnections.set(node.id, nodeConnection);
    } else {
      nodeConnection.updateAddress(node);
    }
    return nodeConnection;
  }

  #armIdleCheck(maxIdleMs: number): void {
    const { clock } = this.#platform;
    this.#cancelIdleCheck = clock.schedule(Math.max(1, maxIdleMs / 2), () => {
      const idleSinceMs = clock.monotonicMs() - maxIdleMs;
      for (const { connection } of this.#nodeConnections.values()) {
        if (connection === undefined || connection.inFlightCount > 0) continue;
        if (connection.lastUsedMs <= idleSinceMs) connection.close('NETWORK_EXCEPTION');
      }
      this.#armIdleCheck(maxIdleMs);
    });
  }
}
