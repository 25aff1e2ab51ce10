import { requireNonNull } from '#core/base/assert.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Node } from '#core/client/network/cluster.ts';
import { NetworkClient } from '#core/client/network/network-client.ts';
import { errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';

const TIMEOUT_MS = 10_000;
/** The last Produce version that identifies topics by name. */
const PRODUCE_VERSION_MAX = 12;

/** The broker's response to one batch. */
export interface RawProduceResponse {
  /** The Kafka error name; `NONE` on success. */
  readonly error: string;
  /** -1 on error. */
  readonly baseOffset: number;
}

export interface RawProducerOptions {
  readonly platform: Platform;
  /** `host:port` of the broker. */
  readonly bootstrap: string;
  readonly clientId: string;
}

/**
 * A minimal producer that sends batches with arbitrary sequence numbers, to exercise the broker's sequence validation.
 */
export class RawProducer {
  readonly clientId: string;
  readonly #clock: Platform['clock'];
  readonly #client: NetworkClient;
  readonly #node: Node;
  #producerId = -1;
  #producerEpoch = -1;

  constructor({ platform, bootstrap, clientId }: RawProducerOptions) {
    const [host = '', port] = bootstrap.split(':');
    this.clientId = clientId;
    this.#clock = platform.clock;
    this.#node = { id: -1, host, port: Number(port) };
    this.#client = new NetworkClient(platform, {
      clientId,
      requestTimeoutMs: TIMEOUT_MS,
      reconnectBackoffMs: 50,
      reconnectBackoffMaxMs: 1000,
      connectionSetupTimeoutMs: TIMEOUT_MS,
      connectionsMaxIdleMs: -1,
      maxInFlightRequests: 1,
      versionLimits: {},
      observer: {},
    });
  }

  get producerId(): number {
    return this.#producerId;
  }

  /** Obtains a new producer ID. */
  async init(): Promise<void> {
    const { body } = await this.#client.request(this.#node, {
      api: InitProducerId,
      body: { transactionalId: null, transactionTimeoutMs: TIMEOUT_MS },
    });
    this.#producerId = body.producerId;
    this.#producerEpoch = body.producerEpoch;
  }

  /** Sends one batch to partition 0, with one record per key. */
  async produce(topic: string, baseSequence: number, keys: readonly string[]): Promise<RawProduceResponse> {
    const timestamp = this.#clock.nowMs();
    const records = buildBatch({
      records: keys.map((key) => ({ timestamp, key: Buffer.from(key), value: Buffer.from(key) })),
      producerState: {
        producerId: this.#producerId,
        producerEpoch: this.#producerEpoch,
        baseSequence,
        isTransactional: false,
      },
    });
    const { body } = await this.#client.request(this.#node, {
      api: Produce,
      versions: { max: PRODUCE_VERSION_MAX },
      body: {
        transactionalId: null,
        acks: -1,
        timeoutMs: TIMEOUT_MS,
        topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
      },
    });
    const response = requireNonNull(body.responses[0]?.partitionResponses[0], 'a response for partition 0');
    return { error: errorName(response.errorCode), baseOffset: response.baseOffset };
  }

  close(): void {
    this.#client.close();
  }
}

/** Formats a response, such as `NONE 0` or `OUT_OF_ORDER_SEQUENCE_NUMBER -1`. */
export function formatRawResponse({ error, baseOffset }: RawProduceResponse): string {
  return `${error} ${baseOffset}`;
}
