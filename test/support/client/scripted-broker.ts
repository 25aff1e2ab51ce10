import type { Listener, Network, NetworkSocket } from '#core/base/network.ts';
import { findApiByKey } from '#core/protocol/api-registry.ts';
import { ByteReader } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { FrameSplitter, toFrame } from '#core/protocol/frame.ts';
import { readHeaderTags, readRequestHeader, writeResponseHeader } from '#core/protocol/headers.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ApiDefinition } from '#core/protocol/schema/api.ts';
import { isFlexible, requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';

/** An untyped decoded message. */
// biome-ignore lint/suspicious/noExplicitAny: tests read arbitrary messages without declaring their types
export type AnyMessage = any;

/** A handler result that sends no response: either hang or close the connection. */
export type NoResponse = 'silence' | 'close';

export type ScriptedResponse = AnyMessage | NoResponse | Promise<AnyMessage | NoResponse>;
export type ScriptedHandler = (request: AnyMessage, version: number) => ScriptedResponse;

/** A request received by the broker. */
export interface RecordedRequest {
  readonly api: string;
  readonly version: number;
  readonly body: AnyMessage;
}

const MAX_FRAME = 1 << 26;

/** One end of an in-memory connection. */
class MemorySocket implements NetworkSocket {
  readonly remoteAddress = '127.0.0.1:9092';
  readonly localAddress = '127.0.0.1:50000';
  peer: MemorySocket | undefined;
  #onBytes: (chunk: Buffer) => void = () => undefined;
  #onClose: (error?: Error) => void = () => undefined;
  #isClosed = false;

  onBytes(listener: (chunk: Buffer) => void): void {
    this.#onBytes = listener;
  }
  onClose(listener: (error?: Error) => void): void {
    this.#onClose = listener;
  }
  onDrain(): void {}
  write(chunks: readonly Uint8Array[]): boolean {
    const bytes = Buffer.concat(chunks);
    const { peer } = this;
    queueMicrotask(() => {
      if (peer !== undefined && !peer.#isClosed) peer.#onBytes(bytes);
    });
    return true;
  }
  pause(): void {}
  resume(): void {}
  destroy(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClose();
    const { peer } = this;
    queueMicrotask(() => peer?.destroy());
  }
  end(): void {
    this.destroy();
  }
}

export interface ScriptedBrokerOptions {
  /** Partition counts by topic. */
  readonly topics?: { readonly [topic: string]: number };
  readonly transactionVersion?: number;
  /** Highest advertised version by API name. Defaults to the highest version in the API's definition. */
  readonly maxVersions?: { readonly [api: string]: number };
}

/**
 * A fake `Network` with an in-memory broker whose responses a test can script. Uses the real protocol codecs and runs
 * entirely in microtasks, so that a simulated clock controls all timing.
 */
export class ScriptedBroker implements Network {
  readonly requests: RecordedRequest[] = [];
  /** Batches that Produce accepted, by `topic-partition`. */
  readonly logs = new Map<string, RecordBatch[]>();
  readonly #options: Required<ScriptedBrokerOptions>;
  readonly #handlers = new Map<string, ScriptedHandler>();
  readonly #once = new Map<string, ScriptedHandler[]>();
  #sockets: MemorySocket[] = [];
  isDown = false;
  nextProducerId = 1000;

  constructor({ topics = {}, transactionVersion = 2, maxVersions = {} }: ScriptedBrokerOptions = {}) {
    this.#options = { topics, transactionVersion, maxVersions };
    for (const [api, handler] of Object.entries(DEFAULT_HANDLERS)) {
      this.#handlers.set(api, (request, version) => handler(this, request, version));
    }
  }

  get options(): Required<ScriptedBrokerOptions> {
    return this.#options;
  }

  /** Sets the handler for all further requests to an API. */
  on(api: string, handler: ScriptedHandler): void {
    this.#handlers.set(api, handler);
  }

  /** Queues one-shot handlers for the next requests to an API. */
  next(api: string, ...handlers: ScriptedHandler[]): void {
    this.#once.set(api, [...(this.#once.get(api) ?? []), ...handlers]);
  }

  /** Rejects every partition of the next Produce requests, one error per request, without appending. */
  rejectProduce(...errors: ErrorName[]): void {
    this.next(
      'Produce',
      ...errors.map(
        (error): ScriptedHandler =>
          (request) =>
            buildProduceResponse(request, () => ({ errorCode: errorCode(error), baseOffset: -1 })),
      ),
    );
  }

  /** Runs the default handler and returns its response. */
  runDefaultHandler(api: string, request: AnyMessage, version: number): ScriptedResponse {
    return DEFAULT_HANDLERS[api]?.(this, request, version);
  }

  /** API names of the requests received so far, excluding ApiVersions and Metadata. */
  get calls(): readonly string[] {
    return this.requests.map(({ api }) => api).filter((api) => api !== 'ApiVersions' && api !== 'Metadata');
  }
  listRequests(api: string): readonly RecordedRequest[] {
    return this.requests.filter((request) => request.api === api);
  }

  disconnectAll(): void {
    const sockets = this.#sockets;
    this.#sockets = [];
    for (const socket of sockets) socket.destroy();
  }

  listen(): Promise<Listener> {
    return Promise.reject(new Error('a scripted broker only takes connections'));
  }

  connect(): Promise<NetworkSocket> {
    if (this.isDown) return Promise.reject(new Error('ECONNREFUSED'));
    const client = new MemorySocket();
    const server = new MemorySocket();
    client.peer = server;
    server.peer = client;
    this.#sockets.push(server);
    const frames = new FrameSplitter(MAX_FRAME);
    // Like a real broker, handle one request at a time per connection.
    let queue: Promise<void> = Promise.resolve();
    server.onBytes((chunk) =>
      frames.push(chunk, (frame) => {
        queue = queue.then(() => this.#handle(server, frame));
      }),
    );
    return Promise.resolve(client);
  }

  async #handle(socket: MemorySocket, frame: Buffer): Promise<void> {
    const reader = new ByteReader(frame);
    const { apiKey, apiVersion, correlationId } = readRequestHeader(reader);
    const api = findApiByKey(apiKey) as ApiDefinition;
    if (isFlexible(api, apiVersion)) readHeaderTags(reader);
    const body = requestCodec(api, apiVersion).read(reader);
    this.requests.push({ api: api.name, version: apiVersion, body });
    const handler = this.#once.get(api.name)?.shift() ?? this.#handlers.get(api.name);
    if (handler === undefined) throw new Error(`nothing is scripted for ${api.name}`);
    const response = await handler(body, apiVersion);
    if (response === 'silence') return new Promise(() => undefined);
    if (response === 'close') {
      socket.destroy();
      return;
    }
    if (response === undefined) return;
    const writer = new ByteWriter();
    const version = response.atVersion ?? apiVersion;
    writeResponseHeader(writer, api, apiVersion, correlationId);
    responseCodec(api, version).write(writer, response as never);
    socket.write(toFrame(writer.finish()));
  }
}

/** Appends the batches of a Produce request and responds with their offsets. */
function produce(broker: ScriptedBroker, request: AnyMessage): AnyMessage {
  const response = buildProduceResponse(request, (topic, index, records) => {
    const key = `${topic}-${index}`;
    const log = broker.logs.get(key) ?? [];
    broker.logs.set(key, log);
    const baseOffset = log.at(-1)?.nextOffset ?? 0;
    for (const batch of iterateBatches(Buffer.from(records))) {
      batch.baseOffset = log.at(-1)?.nextOffset ?? 0;
      log.push(batch);
    }
    return { errorCode: 0, baseOffset };
  });
  return request.acks === 0 ? undefined : response;
}

/** Builds a Produce response, using the callback for each partition's fields. */
export function buildProduceResponse(
  request: AnyMessage,
  buildPartition: (topic: string, index: number, records: Buffer) => object,
): AnyMessage {
  return {
    responses: request.topicData.map(({ name, topicId, partitionData }: AnyMessage) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index, records }: AnyMessage) => ({
        index,
        ...buildPartition(name === '' ? toTopicName(topicId) : name, index, records),
      })),
    })),
  };
}

/** Returns the scripted broker's ID for a topic, which encodes the topic name. */
export function toTopicId(topic: string): string {
  return Buffer.from(topic.padEnd(16, '_').slice(0, 16)).toString('base64url');
}
function toTopicName(topicId: string): string {
  return Buffer.from(topicId, 'base64url').toString().replace(/_+$/, '');
}

const BROKER_ADDRESS = { nodeId: 1, host: '127.0.0.1', port: 9092 };

const DEFAULT_HANDLERS: {
  readonly [api: string]: (broker: ScriptedBroker, request: AnyMessage, version: number) => ScriptedResponse;
} = {
  ApiVersions: ({ options }) => ({
    errorCode: 0,
    apiKeys: [0, 1, 2, 3, 8, 9, 10, 11, 12, 13, 14, 17, 18, 19, 20, 22, 23, 24, 25, 26, 28, 36, 68].map(
      (key) => {
        const api = findApiByKey(key) as ApiDefinition;
        const max = options.maxVersions[api.name] ?? api.versions[1];
        return { apiKey: key, minVersion: api.versions[0], maxVersion: max };
      },
    ),
    finalizedFeaturesEpoch: 1,
    finalizedFeatures: [
      {
        name: 'transaction.version',
        maxVersionLevel: options.transactionVersion,
        minVersionLevel: options.transactionVersion,
      },
    ],
  }),
  Metadata: ({ options }, { topics }) => ({
    brokers: [BROKER_ADDRESS],
    controllerId: 1,
    topics: (topics ?? Object.keys(options.topics).map((name) => ({ name }))).map(({ name }: AnyMessage) => ({
      errorCode: options.topics[name] === undefined ? errorCode('UNKNOWN_TOPIC_OR_PARTITION') : 0,
      name,
      topicId: toTopicId(name),
      partitions: Array.from({ length: options.topics[name] ?? 0 }, (_, partitionIndex) => ({
        errorCode: 0,
        partitionIndex,
        leaderId: 1,
        leaderEpoch: 0,
        replicaNodes: [1],
        isrNodes: [1],
      })),
    })),
  }),
  FindCoordinator: (_broker, { key, coordinatorKeys }, version) =>
    version >= 4
      ? {
          coordinators: coordinatorKeys.map((name: string) => ({
            key: name,
            ...BROKER_ADDRESS,
            errorCode: 0,
            errorMessage: '',
          })),
        }
      : { errorCode: 0, errorMessage: null, ...BROKER_ADDRESS, key },
  InitProducerId: (broker, { producerId, producerEpoch }) =>
    producerId >= 0
      ? { errorCode: 0, producerId, producerEpoch: producerEpoch + 1 }
      : { errorCode: 0, producerId: broker.nextProducerId++, producerEpoch: 0 },
  AddPartitionsToTxn: (_broker, request) => ({
    resultsByTopicV3AndBelow: request.v3AndBelowTopics.map(({ name, partitions }: AnyMessage) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex: number) => ({
        partitionIndex,
        partitionErrorCode: 0,
      })),
    })),
  }),
  AddOffsetsToTxn: () => ({ errorCode: 0 }),
  TxnOffsetCommit: (_broker, { topics }) => ({
    topics: topics.map(({ name, partitions }: AnyMessage) => ({
      name,
      partitions: partitions.map(({ partitionIndex }: AnyMessage) => ({ partitionIndex, errorCode: 0 })),
    })),
  }),
  EndTxn: (_broker, { producerId, producerEpoch }, version) =>
    version >= 5 ? { errorCode: 0, producerId, producerEpoch: producerEpoch + 1 } : { errorCode: 0 },
  Produce: (broker, request) => produce(broker, request),
};
