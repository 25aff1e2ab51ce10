import type { NetworkSocket } from '#core/base/network.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import type { ApiDefinition, ResponseData } from '#core/protocol/schema/api.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { Signal } from '../signal.ts';
import type { MaxApiVersions } from './api-versions.ts';
import { createUnsupportedVersionError, NodeApiVersions } from './api-versions.ts';
import type { ExponentialBackoff } from './backoff.ts';
import type { Node } from './cluster.ts';
import type { ConnectionContext } from './connection.ts';
import { Connection } from './connection.ts';

const CLIENT_SOFTWARE = { clientSoftwareName: 'fencepost', clientSoftwareVersion: '0.1.0' };

/** State shared by all node connections of a client. */
export interface NodeConnectionContext {
  readonly platform: ClientPlatform;
  readonly connections: ConnectionContext;
  readonly backoff: ExponentialBackoff;
  readonly connectionSetupTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly versionLimits: MaxApiVersions;
  /** Called on connect, response and disconnect. */
  onChange(): void;
  /** Called with the ApiVersions response of each new connection. */
  onApiVersions(response: ResponseData<typeof ApiVersions>): void;
}

/**
 * The connection state of one node: disconnected, connecting or ready. Connecting includes the ApiVersions handshake.
 * Reconnects use exponential backoff.
 * @see Kafka's `ClusterConnectionStates`
 */
export class NodeConnection {
  readonly #context: NodeConnectionContext;
  #node: Node;
  #state: 'disconnected' | 'connecting' | 'ready' = 'disconnected';
  #connection: Connection | undefined;
  #versions: NodeApiVersions | undefined;
  #failures = 0;
  #retryAtMs = 0;
  #isClosed = false;
  readonly #attemptEnded = new Signal();

  constructor(context: NodeConnectionContext, node: Node) {
    this.#context = context;
    this.#node = node;
  }

  get state(): 'disconnected' | 'connecting' | 'ready' {
    return this.#state;
  }
  /** The connection, once it is ready for requests. */
  get connection(): Connection | undefined {
    return this.#state === 'ready' ? this.#connection : undefined;
  }
  /** The node's API versions, or `undefined` if it is not connected. */
  get versions(): NodeApiVersions | undefined {
    return this.#versions;
  }
  /** The remaining reconnect backoff. 0 unless disconnected. */
  get delayMs(): number {
    if (this.#state !== 'disconnected') return 0;
    return Math.max(0, this.#retryAtMs - this.#context.platform.clock.monotonicMs());
  }

  /** Updates the node's address and closes any connection to the old one. */
  updateAddress(node: Node): void {
    if (this.#node.port === node.port && this.#node.host === node.host) return;
    this.#node = node;
    this.#connection?.close('NETWORK_EXCEPTION');
    this.#retryAtMs = 0;
    this.#failures = 0;
  }

  /** Starts connecting if disconnected and the reconnect backoff has elapsed. */
  connect(): void {
    if (this.#isClosed || this.#state !== 'disconnected' || this.delayMs > 0) return;
    this.#state = 'connecting';
    void this.#handshake().catch(() => {
      // Every failure is handled the same way: notify waiters and back off.
      this.#connection?.close('NETWORK_EXCEPTION');
      this.#handleDisconnect();
    });
  }

  /** Resolves to true once the node is ready, or false on connection failure or timeout. */
  async awaitConnected(timeoutMs: number): Promise<boolean> {
    await this.#attemptEnded.wait(this.#context.platform.clock, timeoutMs);
    return this.#state === 'ready';
  }

  /** Closes the connection permanently. */
  close(): void {
    this.#isClosed = true;
    this.#connection?.close('NETWORK_EXCEPTION');
    this.#attemptEnded.notify();
  }

  async #handshake(): Promise<void> {
    const node = this.#node;
    const socket = await this.#open(node);
    if (this.#isClosed || node !== this.#node) {
      socket.destroy();
      throw new KafkaError('NETWORK_EXCEPTION', `Node ${node.id} is no longer wanted at this address`);
    }
    const connection = new Connection(this.#context.connections, socket, node, () =>
      this.#handleConnectionChange(),
    );
    this.#connection = connection;
    const response = await this.#fetchApiVersions(connection);
    this.#versions = new NodeApiVersions(response, this.#context.versionLimits);
    this.#state = 'ready';
    this.#failures = 0;
    this.#context.onApiVersions(response);
    this.#attemptEnded.notify();
    this.#context.onChange();
  }

  /**
   * Opens a socket, or rejects after `socket.connection.setup.timeout.ms`. A socket that connects too late is
   * destroyed.
   */
  #open({ host, port }: Node): Promise<NetworkSocket> {
    const { clock, network } = this.#context.platform;
    return new Promise((resolve, reject) => {
      let hasTimedOut = false;
      const cancel = clock.schedule(this.#context.connectionSetupTimeoutMs, () => {
        hasTimedOut = true;
        reject(new KafkaError('NETWORK_EXCEPTION', `Connecting to ${host}:${port} took too long`));
      });
      network.connect(host, port).then(
        (socket) => {
          cancel();
          if (hasTimedOut) socket.destroy();
          else resolve(socket);
        },
        (error: unknown) => {
          cancel();
          reject(error);
        },
      );
    });
  }

  /**
   * Requests the broker's API versions. If it rejects the request's own version, retries with the version it offers.
   */
  async #fetchApiVersions(connection: Connection): Promise<ResponseData<typeof ApiVersions>> {
    const maxVersion = this.#context.versionLimits[ApiVersions.key] ?? ApiVersions.versions[1];
    const first = await this.#sendApiVersions(connection, maxVersion);
    if (first.errorCode === 0) return first;
    const offered = first.apiKeys.find(({ apiKey }) => apiKey === ApiVersions.key);
    const second = await this.#sendApiVersions(connection, Math.min(offered?.maxVersion ?? 0, maxVersion));
    if (second.errorCode === 0) return second;
    throw createUnsupportedVersionError(ApiVersions as unknown as ApiDefinition);
  }

  async #sendApiVersions(connection: Connection, version: number): Promise<ResponseData<typeof ApiVersions>> {
    const body = await connection.send({
      api: ApiVersions as unknown as ApiDefinition,
      version,
      body: CLIENT_SOFTWARE,
      timeoutMs: this.#context.requestTimeoutMs,
      expectsResponse: true,
    });
    return body as ResponseData<typeof ApiVersions>;
  }

  #handleConnectionChange(): void {
    if (this.#connection?.isClosed === true && this.#state === 'ready') this.#handleDisconnect();
    else this.#context.onChange();
  }

  #handleDisconnect(): void {
    this.#state = 'disconnected';
    this.#connection = undefined;
    this.#versions = undefined;
    const delayMs = this.#context.backoff.delayMs(this.#failures++);
    this.#retryAtMs = this.#context.platform.clock.monotonicMs() + delayMs;
    this.#attemptEnded.notify();
    this.#context.onChange();
  }
}
