import { sleep } from '#core/base/clock.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { ClientError } from '../../client-error.ts';
import type { ClientPlatform } from '../../client-platform.ts';
import { isFatalConnectionError } from '../../connection-error.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { NetworkClient } from '../../network/network-client.ts';
import type { RecordAccumulator } from '../batching/record-accumulator.ts';
import type { TransactionManager } from './transaction-manager.ts';
import type { TransactionalRequest } from './transactional-request.ts';

export interface TransactionalSenderOptions {
  readonly retryBackoffMs: number;
  readonly requestTimeoutMs: number;
  /** Called when a request attempt completes or fails. */
  readonly onDone: () => void;
}

/**
 * Sends the transaction manager's requests one at a time, discovering the transaction or group coordinator first if
 * necessary.
 * @see Kafka's `Sender.maybeSendAndPollTransactionalRequest`
 */
export class TransactionalSender {
  readonly #platform: ClientPlatform;
  readonly #client: NetworkClient;
  readonly #metadata: Metadata;
  readonly #manager: TransactionManager;
  readonly #options: TransactionalSenderOptions;
  #isBusy = false;

  constructor(
    platform: ClientPlatform,
    client: NetworkClient,
    metadata: Metadata,
    manager: TransactionManager,
    options: TransactionalSenderOptions,
  ) {
    this.#platform = platform;
    this.#client = client;
    this.#metadata = metadata;
    this.#manager = manager;
    this.#options = options;
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Sends the next request, if any. Returns true while a request is in flight and batches must wait. */
  maybeSendRequest(accumulator: RecordAccumulator): boolean {
    if (this.#isBusy) return true;
    const { machine, isAborting } = this.#manager;
    if (machine.hasAbortableError && machine.error !== undefined)
      accumulator.abort('undrained', machine.error);
    else if (isAborting) accumulator.abort('undrained', createAbortedError());
    const request = this.#manager.nextRequest(accumulator.hasIncomplete);
    if (request === undefined) return false;
    this.#isBusy = true;
    void this.#sendRequest(request)
      .catch((error: unknown) => {
        const message = `Could not execute transactional request ${request.api}`;
        this.#manager.fatalError(request, new ClientError('KafkaException', message, { cause: error }));
      })
      .finally(() => {
        this.#isBusy = false;
        this.#options.onDone();
      });
    return true;
  }

  async #sendRequest(request: TransactionalRequest): Promise<void> {
    const { coordinator } = request;
    const node =
      coordinator === null
        ? this.#client.leastLoadedNode(this.#metadata.nodes)
        : this.#manager.coordinator(coordinator.type);
    if (node === undefined && coordinator !== null) {
      this.#manager.lookupCoordinator(request);
      this.#manager.reenqueue(request, false);
      return;
    }
    if (node === undefined || !(await this.#client.awaitReady(node, this.#options.requestTimeoutMs))) {
      await this.#findCoordinatorAndRetry(request);
      return;
    }
    if (coordinator?.type === 'transaction') this.#handleCoordinatorReady(node);
    if (request.isRetry) await sleep(this.#platform.clock, this.#retryBackoffMs(request));
    let body: unknown;
    try {
      ({ body } = await this.#client.send(node, request.request));
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
      if (error.error === 'UNSUPPORTED_VERSION' || isFatalConnectionError(error))
        this.#manager.fatalError(request, error);
      else await this.#findCoordinatorAndRetry(request);
      return;
    }
    request.handle(body);
  }

  #retryBackoffMs({ backoffMs }: TransactionalRequest): number {
    return Math.min(backoffMs ?? Number.POSITIVE_INFINITY, this.#options.retryBackoffMs);
  }

  #handleCoordinatorReady(node: Node): void {
    this.#manager.handleCoordinatorReady(this.#client.getApiVersions(node)?.maxVersion(InitProducerId) ?? -1);
  }

  async #findCoordinatorAndRetry(request: TransactionalRequest): Promise<void> {
    if (request.coordinator === null) {
      // The request can go to any broker, but none was reachable.
      await sleep(this.#platform.clock, this.#options.retryBackoffMs);
      this.#metadata.requestUpdate();
    } else {
      this.#manager.lookupCoordinator(request);
    }
    this.#manager.reenqueue(request);
  }
}

/** Creates the error for unsent records of an aborting transaction. */
function createAbortedError(): ClientError {
  return new ClientError('TransactionAbortedException', 'Failing batch since transaction was aborted');
}
