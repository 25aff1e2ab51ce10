import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { createKafkaError } from '../../client-error.ts';
import type { Deadline } from '../../deadline.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { ClientRequest, NetworkClient } from '../../network/network-client.ts';
import { toCoordinatorNode } from '../../network/network-client.ts';

/** Errors that require rediscovering the coordinator. */
const COORDINATOR_MOVED_ERRORS: ReadonlySet<ErrorName> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
]);

/**
 * Discovers the group coordinator and sends requests to it over a dedicated connection.
 * @see Kafka's `AbstractCoordinator`
 */
export class GroupCoordinatorClient {
  readonly groupId: string;
  readonly #client: NetworkClient;
  readonly #metadata: Metadata;
  readonly #backoff: Backoff;
  #node: Node | undefined;
  #pendingLookup: Promise<void> | undefined;

  constructor(groupId: string, client: NetworkClient, metadata: Metadata, backoff: Backoff) {
    this.groupId = groupId;
    this.#client = client;
    this.#metadata = metadata;
    this.#backoff = backoff;
  }

  get isKnown(): boolean {
    return this.#node !== undefined;
  }

  /**
   * Discovers the coordinator if it is unknown. Returns false on timeout. Rejects on a non-retriable error, such as
   * failed authorization.
   */
  async ensureReady(deadline: Deadline): Promise<boolean> {
    for (let failures = 0; this.#node === undefined; failures++) {
      if (deadline.isExpired || this.#client.isClosed) return false;
      this.#pendingLookup ??= this.#lookupCoordinator().finally(() => {
        this.#pendingLookup = undefined;
      });
      if (!(await deadline.waitFor(this.#pendingLookup))) return false;
      if (!this.isKnown) await deadline.sleep(this.#backoff.delayMs(failures));
    }
    return true;
  }

  /** Clears the cached coordinator, so that `ensureReady` rediscovers it. */
  markUnknown(): void {
    this.#node = undefined;
  }

  /** Marks the coordinator unknown and returns true if the error indicates that it has moved. */
  markUnknownIfMoved(error: ErrorName): boolean {
    if (!COORDINATOR_MOVED_ERRORS.has(error)) return false;
    this.markUnknown();
    return true;
  }

  /** Sends a request to the discovered coordinator. If it is unreachable, marks it unknown and rejects. */
  async request<A>(
    request: ClientRequest<A>,
  ): Promise<{ readonly version: number; readonly body: ResponseData<A> }> {
    const node = this.#node;
    if (node === undefined) throw createKafkaError('COORDINATOR_NOT_AVAILABLE');
    try {
      return await this.#client.request(node, request);
    } catch (error) {
      if (error instanceof KafkaError && error.retriable && this.#node === node) this.markUnknown();
      throw error;
    }
  }

  async #lookupCoordinator(): Promise<void> {
    const node = this.#client.leastLoadedNode(this.#metadata.nodes);
    if (node === undefined) {
      this.#metadata.requestUpdate();
      return;
    }
    try {
      const { body } = await this.#client.request(node, {
        api: FindCoordinator,
        body: (version) =>
          version >= 4 ? { keyType: 0, coordinatorKeys: [this.groupId] } : { keyType: 0, key: this.groupId },
      });
      const coordinator = body.coordinators[0] ?? body;
      const error = errorName(coordinator.errorCode);
      if (error === 'NONE') {
        this.#node = toCoordinatorNode({
          id: coordinator.nodeId,
          host: coordinator.host,
          port: coordinator.port,
        });
      } else if (!ERRORS[error].retriable) {
        throw createKafkaError(
          error,
          error === 'GROUP_AUTHORIZATION_FAILED' ? `Not authorized to access group: ${this.groupId}` : null,
        );
      }
    } catch (error) {
      if (!(error instanceof KafkaError) || !error.retriable) throw error;
      this.#metadata.requestUpdate();
    }
  }
}
