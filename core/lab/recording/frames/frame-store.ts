import { isPublicConfig } from '#core/config/broker/public-configs.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { findErrorCode } from '#core/history/request.ts';
import { PRESENT, type Seq, sliceBy } from '#core/history/timeline.ts';
import type { RequestView } from '#core/lab-api/views/request-views.ts';
import type { CompletedExchange } from '#core/protocol/interceptor.ts';
import { closesFetchSession, Fetch } from '#core/protocol/messages/01-fetch.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { SaslAuthenticate } from '#core/protocol/messages/36-sasl-authenticate.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import { findTopicName, listTopics, type TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { ApiDefinition, ResponseData } from '#core/protocol/schema/api.ts';
import { isLabConsumer } from '../../clients/consumers/consumer-client-id.ts';

const BYTES_MAX = 32 * 1024 * 1024;
/** The maximum number of stored frames. A byte limit alone is not enough, because each frame has a memory overhead. */
const FRAMES_MAX = 10_000;
/** The maximum number of faults per exchange. Only a crafted log snapshot has more. */
const FAULTS_MAX = 100;
const IDLE_BYTES_MAX = 1024 * 1024;
/** Number of heartbeats and empty fetches that are retained. */
export const IDLE_FRAMES_MAX = 1_000;

/** A request and its response, both without the size prefix. */
export interface StoredFrame {
  readonly frame: number;
  readonly connection: number;
  /** The broker that received the request. Undefined in a log snapshot. */
  readonly nodeId: number | undefined;
  /** Time at which the request was received. */
  readonly atMs: number;
  readonly tookMs: number;
  readonly apiKey: number;
  readonly version: number;
  readonly request: Buffer;
  /** Null if no response was sent. */
  readonly response: Buffer | null;
  /** The response that an injected fault kept from the client. */
  readonly lostResponse?: Buffer | undefined;
  readonly api: ApiDefinition;
  readonly clientId: string | null;
  readonly correlationId: number;
  readonly topics: readonly string[];
  /** False for a Produce request with acks=0. */
  readonly expectsResponse: boolean;
  /** True for a successful heartbeat or an empty fetch without an injected fault. */
  readonly isIdle: boolean;
  /** True if the request can contain a password. It is never exported. */
  readonly isSensitive: boolean;
  faults: readonly (RequestView['faults'][number] & { readonly seq: Seq })[];
  /** Null while a fault holds or delays the request or its response. */
  completion: EventPayload<'frame.exchanged'> | null;
  /** The position of `completion`. */
  completedSeq: Seq;
  /** The external instance that sent it. */
  processId?: string | null | undefined;
}

/** A bounded store of recent requests and responses. Idle ones have their own limits, so they never evict the others. */
export class FrameStore {
  readonly #bytesMax: number;
  readonly #active: FramePool;
  readonly #idle = new FramePool(IDLE_BYTES_MAX, IDLE_FRAMES_MAX);

  constructor(bytesMax = BYTES_MAX) {
    this.#bytesMax = bytesMax;
    this.#active = new FramePool(bytesMax, FRAMES_MAX);
  }

  get(frame: number, at: Seq = PRESENT): StoredFrame | undefined {
    const stored = this.#active.frames.get(frame) ?? this.#idle.frames.get(frame);
    return stored && rewind(stored, at);
  }

  /** Returns the exchanges at a position that have not been evicted, the last to arrive first. */
  list(at: Seq = PRESENT): readonly StoredFrame[] {
    return [...this.#active.frames.values(), ...this.#idle.frames.values()]
      .flatMap((stored) => rewind(stored, at) ?? [])
      .sort((a, b) => b.frame - a.frame);
  }

  /**
   * Returns true if an event reports the completion of an idle exchange. An empty fetch is recognised even if it is not
   * stored, because a log snapshot may omit the requests.
   */
  isIdleEvent({ type, data }: AnyEvent): boolean {
    if (type !== 'frame.exchanged') return false;
    return (
      this.get(data.frame)?.isIdle ??
      (data.fetchedBytes === 0 && !data.closesSession && findErrorCode(data) === 0)
    );
  }

  /** Discards all stored exchanges. */
  clear(): void {
    this.#active.clear();
    this.#idle.clear();
  }

  /** Stores an exchange, or replaces a held one that has completed. Ignores the lab's own consumers, and an exchange that is too large to store. */
  add(exchange: CompletedExchange, topicNames: TopicNameResolver): void {
    if (isLabConsumer(exchange.clientId)) return;
    const chunks = [exchange.requestFrame, ...(exchange.responseFrame ?? exchange.lostResponseFrame ?? [])];
    if (sumLengths(chunks) > this.#bytesMax) return;
    const { frame, connection, clientId, correlationId, api, version, tookMs } = exchange;
    const faults = this.get(frame)?.faults ?? [];
    const isIdle = faults.length === 0 && isIdleExchange(exchange);
    const stored: StoredFrame = {
      frame,
      connection,
      nodeId: exchange.nodeId,
      clientId,
      correlationId,
      api,
      apiKey: api.key,
      version,
      atMs: exchange.receivedAtMs,
      tookMs,
      request: copyUnpooled([exchange.requestFrame]),
      response: exchange.responseFrame && copyUnpooled(exchange.responseFrame),
      lostResponse: exchange.lostResponseFrame ? copyUnpooled(exchange.lostResponseFrame) : undefined,
      topics: listExchangeTopics(exchange, topicNames),
      expectsResponse: exchange.request['acks'] !== 0,
      isIdle,
      isSensitive: isSensitiveExchange(exchange),
      faults,
      completion: null,
      completedSeq: PRESENT,
    };
    (isIdle ? this.#idle : this.#active).add(stored);
  }

  /** Attaches a fault or completion event to its stored exchange, so that it remains available after the journal evicts it. */
  record({ seq, process: processId, type, data }: AnyEvent): void {
    if (type !== 'frame.exchanged' && type !== 'fault.applied') return;
    const stored = this.get(data.frame);
    if (stored === undefined) return;
    stored.processId = processId;
    if (type === 'frame.exchanged') {
      stored.completion = data;
      stored.completedSeq = seq;
    } else if (stored.faults.length < FAULTS_MAX)
      stored.faults = [...stored.faults, { seq, action: data.action, phase: data.phase }];
  }
}

/** Returns an exchange as it was at a position. Until it completed, it was stored only if a fault had been applied to it. */
function rewind(stored: StoredFrame, at: Seq): StoredFrame | undefined {
  if (stored.completedSeq <= at) return stored;
  const faults = sliceBy(stored.faults, at);
  if (faults.length === 0) return undefined;
  return { ...stored, faults, tookMs: 0, response: null, lostResponse: undefined, completion: null };
}

/** Frames within a size and a count limit. The oldest are evicted first. */
class FramePool {
  readonly frames = new Map<number, StoredFrame>();
  readonly #bytesMax: number;
  readonly #framesMax: number;
  #bytes = 0;

  constructor(bytesMax: number, framesMax: number) {
    this.#bytesMax = bytesMax;
    this.#framesMax = framesMax;
  }

  add(added: StoredFrame): void {
    this.#delete(added.frame);
    this.frames.set(added.frame, added);
    this.#bytes += countBytes(added);
    for (const oldest of this.frames.keys()) {
      if (this.#bytes <= this.#bytesMax && this.frames.size <= this.#framesMax) break;
      this.#delete(oldest);
    }
  }

  clear(): void {
    this.frames.clear();
    this.#bytes = 0;
  }

  #delete(frame: number): void {
    const stored = this.frames.get(frame);
    if (stored !== undefined) this.#bytes -= countBytes(stored);
    this.frames.delete(frame);
  }
}

/**
 * Copies chunks into an unpooled buffer. A small pooled buffer retains its whole 8 KiB slab, which the size limit would not
 * count.
 */
function copyUnpooled(chunks: readonly Buffer[]): Buffer {
  const copy = Buffer.allocUnsafeSlow(sumLengths(chunks));
  let position = 0;
  for (const chunk of chunks) position += chunk.copy(copy, position);
  return copy;
}

function sumLengths(chunks: readonly Buffer[]): number {
  return chunks.reduce((size, chunk) => size + chunk.length, 0);
}

function countBytes({ request, response, lostResponse }: StoredFrame): number {
  return request.length + ((response ?? lostResponse)?.length ?? 0);
}

function listExchangeTopics({ request, response }: CompletedExchange, known: TopicNameResolver): string[] {
  // An unknown topic keeps its ID, so that an export's topic filter excludes its records.
  const names = { findName: (id: string) => known.findName(id) ?? id };
  // An incremental fetch may name a topic only in its response.
  const entries = (response?.['responses'] ?? []) as readonly CompletedExchange['request'][];
  return [
    ...new Set([
      ...listTopics(request, names),
      ...entries.flatMap((entry) => findTopicName(entry, names) ?? []),
    ]),
  ];
}

/** Returns true for SASL credentials, and for a request that sets a config which is not public, even if the broker rejected it. */
function isSensitiveExchange({ api, request }: CompletedExchange): boolean {
  // AlterConfigs and IncrementalAlterConfigs have `resources`, and CreateTopics has `topics`.
  const entries = request['resources'] ?? request['topics'];
  const setsSecret = ({ configs = [] }: { readonly configs?: readonly { readonly name: string }[] }) =>
    configs.some(({ name }) => !isPublicConfig(name));
  return api === SaslAuthenticate || (Array.isArray(entries) && entries.some(setsSecret));
}

/** Returns true for what an idle consumer or follower keeps sending: a successful heartbeat or a fetch that returns no records. */
function isIdleExchange({ api, request, response }: CompletedExchange): boolean {
  if (response === null || response['errorCode']) return false;
  // Under KIP-848, heartbeats also join (epoch 0), leave (negative epoch) and deliver assignments.
  if (api === ConsumerGroupHeartbeat) return Number(request['memberEpoch']) > 0 && !response['assignment'];
  if (api !== Fetch) return api === Heartbeat;
  if (closesFetchSession(request)) return false;
  const { responses = [] } = response as Partial<ResponseData<typeof Fetch>>;
  return responses.every(({ partitions }) =>
    partitions.every(
      ({ errorCode, records, divergingEpoch }) =>
        !errorCode && !records?.length && (divergingEpoch?.epoch ?? -1) < 0,
    ),
  );
}
