import path from 'pathe';
import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import type { Platform } from '#core/base/platform.ts';
import { Broker } from '#core/broker/broker.ts';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import type { ProfileName } from '#core/broker/version-profile.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { ByteReader } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { FrameSplitter, toFrame } from '#core/protocol/frame.ts';
import { readResponseHeaderTags, writeRequestHeader } from '#core/protocol/headers.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import { requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';

const RESPONSE_TIMEOUT_MS = 60_000;
const FRAME_MAX = 100_000_000;

/** A received frame, or `'closed'` if the connection was closed. */
export type FrameOrClose = Buffer | 'closed';

/** A broker connection that sends individual requests or raw bytes. */
export class TestClient {
  readonly #socket: NetworkSocket;
  readonly #clientId: string;
  readonly #arrived: FrameOrClose[] = [];
  readonly #waiting: ((arrival: FrameOrClose) => void)[] = [];
  #correlationId = 0;

  constructor(socket: NetworkSocket, clientId = 'test') {
    this.#clientId = clientId;
    this.#socket = socket;
    const splitter = new FrameSplitter(FRAME_MAX);
    socket.onBytes((chunk) => splitter.push(chunk, (frame) => this.#deliver(frame)));
    socket.onClose(() => this.#deliver('closed'));
  }

  #deliver(arrival: FrameOrClose): void {
    const waiting = this.#waiting.shift();
    if (waiting === undefined) this.#arrived.push(arrival);
    else waiting(arrival);
  }

  /** Returns the next frame or `'closed'`, or `'silent'` if neither arrives within `timeoutMs`. */
  async next(timeoutMs = RESPONSE_TIMEOUT_MS): Promise<FrameOrClose | 'silent'> {
    const arrived = this.#arrived.shift();
    if (arrived !== undefined) return arrived;
    return new Promise((resolve) => {
      const settle = (arrival: FrameOrClose | 'silent'): void => {
        clearTimeout(timer);
        const index = this.#waiting.indexOf(settle);
        if (index >= 0) this.#waiting.splice(index, 1);
        resolve(arrival);
      };
      const timer = setTimeout(() => settle('silent'), timeoutMs);
      this.#waiting.push(settle);
    });
  }

  /** Sends a request and returns its correlation ID. Read the response with `receive`. */
  send<A extends ApiDefinition>(
    api: A,
    version: number,
    body: EncodableRequest<A>,
    clientId = this.#clientId,
  ): number {
    const writer = new ByteWriter();
    const correlationId = ++this.#correlationId;
    writeRequestHeader(writer, api, { apiVersion: version, correlationId, clientId });
    requestCodec(api, version).write(writer, body as never);
    this.#socket.write(toFrame(writer.finish()));
    return correlationId;
  }

  async receive<A extends ApiDefinition>(api: A, version: number): Promise<ResponseData<A>> {
    const frame = await this.next();
    if (typeof frame === 'string') throw new Error(`${api.name} v${version}: ${frame}`);
    const reader = new ByteReader(frame);
    reader.int32();
    readResponseHeaderTags(reader, api, version);
    return responseCodec(api, version).read(reader) as ResponseData<A>;
  }

  request<A extends ApiDefinition>(
    api: A,
    version: number,
    body: EncodableRequest<A>,
  ): Promise<ResponseData<A>> {
    this.send(api, version, body);
    return this.receive(api, version);
  }

  /** Sends bytes without framing. */
  sendRaw(bytes: Buffer): void {
    this.#socket.write([bytes]);
  }

  /** Sends hex-encoded bytes with a size prefix. */
  sendRawFrame(hex: string): void {
    this.#socket.write(toFrame([Buffer.from(hex, 'hex')]));
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(): void {
    this.#socket.destroy();
  }
}

export interface BrokerHarnessOptions {
  readonly config?: { readonly [key: string]: string };
  readonly transactionVersion?: TransactionVersion;
  readonly profile?: ProfileName;
  /** Defaults to the system clock. */
  readonly clock?: Clock;
  /** Wraps the real disk, for example to inject failures. */
  readonly diskOver?: (disk: Disk) => Disk;
  /** If false, the event bus has no subscribers and the broker takes its fast path. */
  readonly isObserved?: boolean;
}

/** Runs a real broker on a free port in a temporary directory and records its events. */
export class BrokerHarness {
  readonly directory: string;
  readonly events: AnyEvent[] = [];
  readonly #options: BrokerHarnessOptions;
  readonly #platform: Platform;
  #broker: Broker | undefined;

  static async start(options: BrokerHarnessOptions = {}): Promise<BrokerHarness> {
    const harness = new BrokerHarness(options);
    await harness.boot();
    return harness;
  }

  private constructor(options: BrokerHarnessOptions) {
    this.#options = options;
    const platform = createNodePlatform();
    this.#platform = {
      ...platform,
      clock: options.clock ?? platform.clock,
      disk: options.diskOver?.(platform.disk) ?? platform.disk,
    };
    this.directory = createTestDirectory({ prefersMemory: true });
  }

  get broker(): Broker {
    if (this.#broker === undefined) throw new Error('the broker is stopped');
    return this.#broker;
  }

  /** Starts the broker on the existing data directory. */
  async boot(transactionVersion = this.#options.transactionVersion): Promise<void> {
    const bus = new EventBus(this.#platform.clock);
    if (this.#options.isObserved !== false) bus.subscribe((event) => this.events.push(event));
    this.#broker = await Broker.start({
      platform: this.#platform,
      bus,
      config: this.#options.config ?? {},
      directory: path.join(this.directory, 'data'),
      port: 0,
      ...(transactionVersion === undefined ? {} : { transactionVersion }),
      ...(this.#options.profile === undefined ? {} : { profile: this.#options.profile }),
    });
  }

  async stop(): Promise<void> {
    await this.#broker?.stop();
    this.#broker = undefined;
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.boot();
  }

  async connect(): Promise<TestClient> {
    return new TestClient(await this.#platform.network.connect('127.0.0.1', this.broker.port));
  }

  /** Completes a request on a new connection, by which time the broker has read the requests sent earlier. */
  async roundTrip(): Promise<void> {
    const client = await this.connect();
    await client.request(ApiVersions, 0, {});
    client.close();
  }

  /** Stops the broker and removes its directory. Throws if a request handler failed unexpectedly. */
  async end(): Promise<void> {
    await this.stop();
    removeRecursively(this.directory);
    const failed = this.events.find(({ type }) => type === 'broker.handlerFailed');
    if (failed !== undefined) throw new Error(`a handler failed: ${JSON.stringify(failed.data)}`);
  }

  /** Returns the payloads of all events of a type, in order. */
  listEvents<T extends EventType>(type: T): EventPayload<T>[] {
    return this.events
      .filter((event) => event.type === type)
      .map(({ data }) => data as unknown as EventPayload<T>);
  }
}

/** Creates a topic and returns its ID. Throws on any error, including an existing topic. */
export async function createTopic(
  client: TestClient,
  name: string,
  options: { readonly partitions?: number; readonly configs?: { readonly [key: string]: string } } = {},
): Promise<string> {
  const { topics } = await client.request(CreateTopics, 7, {
    topics: [
      {
        name,
        numPartitions: options.partitions ?? 1,
        replicationFactor: 1,
        assignments: [],
        configs: Object.entries(options.configs ?? {}).map(([key, value]) => ({ name: key, value })),
      },
    ],
  });
  if (topics[0]?.errorCode !== 0) throw new Error(`${name}: ${JSON.stringify(topics[0])}`);
  return topics[0].topicId;
}

/** Builds a batch with one record for each value. */
export function buildValueBatch(values: readonly string[], producer: Partial<ProducerInit> = {}): Buffer {
  return buildBatch({
    records: values.map((value) => ({
      timestamp: Date.now(),
      key: null,
      value: Buffer.from(value),
      headers: [],
    })),
    producerState: {
      producerId: -1,
      producerEpoch: -1,
      baseSequence: -1,
      isTransactional: false,
      ...producer,
    },
  });
}

interface ProducerInit {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
}

/** Builds a Produce request for one partition. */
export function buildProduceRequest(
  topic: string,
  records: Buffer | null,
  options: { readonly partition?: number; readonly acks?: number; readonly transactionalId?: string } = {},
): EncodableRequest<typeof Produce> {
  return {
    transactionalId: options.transactionalId ?? null,
    acks: options.acks ?? -1,
    timeoutMs: 1000,
    topicData: [{ name: topic, partitionData: [{ index: options.partition ?? 0, records }] }],
  };
}

/** Produces one batch and returns the partition's response. */
export async function produceTo(client: TestClient, topic: string, records: Buffer, partition = 0) {
  const { responses } = await client.request(Produce, 11, buildProduceRequest(topic, records, { partition }));
  const response = responses[0]?.partitionResponses[0];
  if (response === undefined) throw new Error('no partition was answered');
  return response;
}
