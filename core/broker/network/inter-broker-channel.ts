import { requireNonNull } from '#core/base/assert.ts';
import type { Cancel, Clock } from '#core/base/clock.ts';
import type { Network } from '#core/base/network.ts';
import { withTimeoutSignal } from '#core/base/task.ts';
import { formatBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { ClientConnection, type ConnectionContext } from '#core/protocol/client-connection.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';

/** The dependencies that a broker's channels share. */
export interface ChannelContext {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly network: Network;
  readonly metadata: MetadataCache;
  /** The APIs that every broker of the cluster supports. */
  readonly apis: readonly { readonly api: ApiDefinition; readonly versions: ApiDefinition['versions'] }[];
  /** The timeout for connecting and for each request. */
  readonly timeoutMs: number;
  /** Aborted when the broker stops, which closes its channels. */
  readonly signal: AbortSignal;
}

/**
 * Sends requests to other brokers, over one connection per broker. A broker handles the requests of a
 * connection one at a time, so each purpose needs its own channel. For work on the same broker, call the
 * component directly.
 * @see Kafka's `InterBrokerSendThread`, `BrokerBlockingSender`
 */
export class InterBrokerChannel {
  readonly #context: ChannelContext;
  readonly #connectionContext: ConnectionContext;
  readonly #connections = new Map<number, Promise<ClientConnection>>();
  readonly #stopListening: Cancel;
  readonly #requestTimeoutMs: number;
  #isClosed = false;

  /** @param purpose The suffix of the client ID, such as `fetcher` in `broker-2-fetcher`. */
  constructor(context: ChannelContext, purpose: string, requestTimeoutMs = context.timeoutMs) {
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#context = context;
    let correlationId = 0;
    this.#connectionContext = {
      clock: context.clock,
      clientId: formatBrokerClientId(context.nodeId, purpose),
      observer: {},
      nextCorrelationId: () => {
        correlationId = (correlationId + 1) % 2 ** 31;
        return correlationId;
      },
      topicName: () => undefined,
    };
    context.signal.addEventListener('abort', this.close);
    // A paused broker keeps its connections open, so its requests would wait for the timeout after its
    // partitions have moved.
    this.#stopListening = context.metadata.onFenced((nodeId) => this.#disconnect(nodeId));
  }

  /** Returns the version with which an API is sent: the highest that the cluster supports. */
  getVersion(api: ApiDefinition): number {
    return requireNonNull(
      this.#context.apis.find((served) => served.api === api),
      api.name,
    ).versions[1];
  }

  /**
   * Sends a request, connecting first if necessary. It is not retried.
   * @throws {KafkaError} NETWORK_EXCEPTION or REQUEST_TIMED_OUT. The request may still have taken effect.
   */
  async send<A extends ApiDefinition>(
    nodeId: number,
    api: A,
    body: EncodableRequest<A>,
  ): Promise<ResponseData<A>> {
    if (this.#isClosed) throw new KafkaError('NETWORK_EXCEPTION', 'the channel is closed');
    const connecting = this.#connections.get(nodeId) ?? this.#connect(nodeId);
    const timeoutMs = this.#requestTimeoutMs;
    const request = { api, version: this.getVersion(api), body, timeoutMs, expectsResponse: true };
    return (await (await connecting).send(request)) as ResponseData<A>;
  }

  /** Closes the connections and fails the requests in flight. */
  readonly close = (): void => {
    this.#isClosed = true;
    this.#context.signal.removeEventListener('abort', this.close);
    this.#stopListening();
    for (const nodeId of this.#connections.keys()) this.#disconnect(nodeId);
  };

  #disconnect(nodeId: number): void {
    this.#connections.get(nodeId)?.then(
      (connection) => connection.close('NETWORK_EXCEPTION'),
      () => undefined,
    );
  }

  #connect(nodeId: number): Promise<ClientConnection> {
    const { clock, network, metadata, timeoutMs } = this.#context;
    const broker = metadata.broker(nodeId);
    if (broker === undefined)
      throw new KafkaError('NETWORK_EXCEPTION', `broker ${nodeId} has not registered`);
    const { host, port } = broker;
    const remove = (): void => {
      if (this.#connections.get(nodeId) === connecting) this.#connections.delete(nodeId);
    };
    const connecting = withTimeoutSignal(clock, timeoutMs, (signal) =>
      network.connect(host, port, { signal }),
    ).then(
      (socket) => {
        const connection: ClientConnection = new ClientConnection(
          this.#connectionContext,
          socket,
          { id: nodeId, host, port },
          () => {
            if (connection.isClosed) remove();
          },
        );
        if (this.#isClosed) connection.close('NETWORK_EXCEPTION');
        return connection;
      },
      (cause: unknown) => {
        remove();
        throw new KafkaError('NETWORK_EXCEPTION', `cannot connect to broker ${nodeId}`, { cause });
      },
    );
    this.#connections.set(nodeId, connecting);
    return connecting;
  }
}
