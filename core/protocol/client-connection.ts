import type { Cancel, Clock } from '#core/base/clock.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import { ByteReader, DecodeError } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { decodeMessage } from './decode-messages.ts';
import { ERROR_TEXTS, type ErrorName, errorName } from './errors.ts';
import { FrameSplitter, toFrame } from './frame.ts';
import { readResponseHeaderTags, writeRequestHeader } from './headers.ts';
import { KafkaError } from './kafka-error.ts';
import { ApiVersions } from './messages/18-api-versions.ts';
import type { ApiDefinition } from './schema/api.ts';
import { requestCodec, responseCodec } from './schema/codec.ts';

/** A frame larger than this is treated as malformed. */
const MAX_RESPONSE_BYTES = 1 << 30;

/** The node ID and address of the broker at the other end. */
interface Peer {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

/** An error code in a response, with the topic and partition it applies to. */
export interface ResponseError {
  readonly error: ErrorName;
  readonly code: number;
  readonly topic?: string;
  readonly partition?: number;
}

/** Reports a sent request. */
export interface RequestNotice {
  readonly api: string;
  readonly apiKey: number;
  readonly version: number;
  readonly correlationId: number;
  /** The destination node. Negative for a bootstrap address. */
  readonly nodeId: number;
  readonly sizeBytes: number;
}

/** Reports a response, or a request that failed without one. */
export interface ResponseNotice extends Omit<RequestNotice, 'sizeBytes'> {
  /** 0 if the connection closed before a response arrived. */
  readonly sizeBytes: number;
  readonly tookMs: number;
  /** All error codes in the response except NONE. NETWORK_EXCEPTION or REQUEST_TIMED_OUT if no response arrived. */
  readonly errors: readonly ResponseError[];
}

/** Hooks for the requests of a connection. They are called synchronously and must not throw. */
export interface ConnectionObserver {
  onRequest?(notice: RequestNotice): void;
  onResponse?(notice: ResponseNotice): void;
}

/** State shared by all connections of a client. */
export interface ConnectionContext {
  readonly clock: Clock;
  readonly clientId: string;
  readonly observer: ConnectionObserver;
  nextCorrelationId(): number;
  /** Resolves a topic ID for observer notices. */
  topicName(topicId: string): string | undefined;
}

/** A request whose API version has been selected. */
export interface OutgoingRequest {
  readonly api: ApiDefinition;
  readonly version: number;
  readonly body: unknown;
  readonly timeoutMs: number;
  /** False for Produce with acks=0. */
  readonly expectsResponse: boolean;
  readonly onSent?: ((correlationId: number) => void) | undefined;
}

interface InFlightRequest {
  readonly api: ApiDefinition;
  readonly version: number;
  readonly correlationId: number;
  readonly sentAtMs: number;
  deadlineMs: number;
  readonly resolve: (body: unknown) => void;
  readonly reject: (error: KafkaError) => void;
}

/**
 * A connection from a client or another broker to one broker, with pipelined requests.
 *
 * Responses arrive in request order, so each must carry the correlation ID of the oldest in-flight request. A request
 * timeout closes the connection and fails all in-flight requests.
 * @see Kafka's `NetworkClient`, `InFlightRequests`
 */
export class ClientConnection {
  readonly node: Peer;
  readonly #context: ConnectionContext;
  readonly #socket: NetworkSocket;
  readonly #frames = new FrameSplitter(MAX_RESPONSE_BYTES);
  readonly #onChange: () => void;
  #inFlight: InFlightRequest[] = [];
  #isClosed = false;
  #firstBytes: Buffer | undefined;
  #socketError: Error | undefined;
  #lastUsedMs: number;
  #throttledUntilMs = 0;
  #cancelTimer: Cancel = () => undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;

  /** @param onChange Called after each response and when the connection closes. */
  constructor(context: ConnectionContext, socket: NetworkSocket, node: Peer, onChange: () => void) {
    this.#context = context;
    this.#socket = socket;
    this.node = node;
    this.#onChange = onChange;
    this.#lastUsedMs = context.clock.monotonicMs();
    socket.onBytes((chunk) => this.#receive(chunk));
    socket.onClose((error) => {
      this.#socketError = error;
      this.close('NETWORK_EXCEPTION');
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }
  /** The first two bytes received, which identify a peer that uses another protocol. */
  get firstBytes(): Buffer | undefined {
    return this.#firstBytes;
  }
  /** The error that closed the socket, if any. */
  get socketError(): Error | undefined {
    return this.#socketError;
  }
  get inFlightCount(): number {
    return this.#inFlight.length;
  }
  /** Monotonic time of the last request or response. */
  get lastUsedMs(): number {
    return this.#lastUsedMs;
  }
  /** How much longer the broker reads no request from this connection, to enforce a quota (KIP-219). It counts towards no timeout. */
  get throttleDelayMs(): number {
    return Math.max(0, this.#throttledUntilMs - this.#context.clock.monotonicMs());
  }

  /**
   * Sends a request. Resolves with the decoded response, or immediately with `undefined` if none is expected. Rejects
   * with NETWORK_EXCEPTION, or with REQUEST_TIMED_OUT if any request on this connection times out.
   */
  send(request: OutgoingRequest): Promise<unknown> {
    if (this.#isClosed) return Promise.reject(this.#createDisconnectError('NETWORK_EXCEPTION'));
    const { api, version } = request;
    const correlationId = this.#context.nextCorrelationId();
    const writer = new ByteWriter();
    writeRequestHeader(writer, api, { apiVersion: version, correlationId, clientId: this.#context.clientId });
    requestCodec(api, version).write(writer, request.body as never);
    const sizeBytes = writer.size;
    const sentAtMs = this.#context.clock.monotonicMs();
    this.#lastUsedMs = sentAtMs;
    this.#socket.write(toFrame(writer.finish()));
    this.#context.observer.onRequest?.({ ...this.#createNotice(api, version, correlationId), sizeBytes });
    request.onSent?.(correlationId);
    if (!request.expectsResponse) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => {
      const deadlineMs = Math.max(sentAtMs, this.#throttledUntilMs) + request.timeoutMs;
      this.#inFlight.push({ api, version, correlationId, sentAtMs, deadlineMs, resolve, reject });
      this.#armTimer(deadlineMs);
    });
  }

  /** Closes the connection and fails all in-flight requests with `reason`. */
  close(reason: ErrorName): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#cancelTimer();
    this.#socket.destroy();
    const failed = this.#inFlight;
    this.#inFlight = [];
    for (const request of failed) this.#fail(request, this.#createDisconnectError(reason));
    this.#onChange();
  }

  #receive(chunk: Buffer): void {
    if (this.#isClosed) return;
    this.#firstBytes ??= Buffer.from(chunk.subarray(0, 2));
    try {
      this.#frames.push(chunk, (frame) => this.#handleResponse(frame));
    } catch (error) {
      // An invalid frame size or malformed response makes the rest of the stream unusable.
      if (!(error instanceof Error)) throw error;
      this.#handleMalformedResponse(error);
    }
  }

  #handleMalformedResponse(cause: Error): void {
    const oldest = this.#inFlight.shift();
    if (oldest !== undefined) {
      const message = `The response from node ${this.node.id} cannot be read: ${cause.message}`;
      this.#fail(oldest, new KafkaError('UNKNOWN_SERVER_ERROR', message, { cause }));
    }
    this.close('NETWORK_EXCEPTION');
  }

  #handleResponse(frame: Buffer): void {
    const request = this.#inFlight[0];
    const reader = new ByteReader(frame);
    const correlationId = reader.int32();
    if (request === undefined || request.correlationId !== correlationId) {
      throw new DecodeError(decodeMessage('lab.decode.correlationId', { id: correlationId }), 0);
    }
    readResponseHeaderTags(reader, request.api, request.version);
    const body = readBody(reader, request.api, request.version);
    this.#inFlight.shift();
    this.#lastUsedMs = this.#context.clock.monotonicMs();
    const { throttleTimeMs = 0 } = body as { readonly throttleTimeMs?: number };
    if (throttleTimeMs > 0) {
      this.#throttledUntilMs = this.#lastUsedMs + throttleTimeMs;
      for (const waiting of this.#inFlight) waiting.deadlineMs += throttleTimeMs;
    }
    const { observer } = this.#context;
    observer.onResponse?.({
      ...this.#createNotice(request.api, request.version, correlationId),
      sizeBytes: frame.length,
      tookMs: this.#lastUsedMs - request.sentAtMs,
      errors: collectResponseErrors(body, this.#context.topicName),
    });
    request.resolve(body);
    this.#onChange();
  }

  #fail(request: InFlightRequest, error: KafkaError): void {
    this.#context.observer.onResponse?.({
      ...this.#createNotice(request.api, request.version, request.correlationId),
      sizeBytes: 0,
      tookMs: this.#context.clock.monotonicMs() - request.sentAtMs,
      errors: [{ error: error.error, code: error.code }],
    });
    request.reject(error);
  }

  #createNotice(api: ApiDefinition, version: number, correlationId: number) {
    return { api: api.name, apiKey: api.key, version, correlationId, nodeId: this.node.id };
  }

  #createDisconnectError(reason: ErrorName): KafkaError {
    const suffix = reason === 'REQUEST_TIMED_OUT' ? ' due to timeout' : '';
    return new KafkaError(
      reason,
      `Disconnected from node ${this.node.id}${suffix}. ${ERROR_TEXTS[reason].description}`,
    );
  }

  #armTimer(atMs: number): void {
    if (atMs >= this.#timerAtMs || atMs === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer();
    this.#timerAtMs = atMs;
    this.#cancelTimer = this.#context.clock.schedule(atMs - this.#context.clock.monotonicMs(), () =>
      // After a process pause, the timer can fire while responses are still unread in the socket. Read them before
      // timing out.
      this.#defer(() => this.#checkDeadlines()),
    );
  }

  #defer(task: () => void): void {
    this.#cancelTimer = this.#context.clock.schedule(0, task);
  }

  #checkDeadlines(): void {
    this.#timerAtMs = Number.POSITIVE_INFINITY;
    const nowMs = this.#context.clock.monotonicMs();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#inFlight) nextMs = Math.min(nextMs, deadlineMs);
    if (nextMs <= nowMs) this.close('REQUEST_TIMED_OUT');
    else this.#armTimer(nextMs);
  }
}

/** Decodes a response body. ApiVersions falls back to version 0, which brokers use to reject an unsupported version. */
function readBody(reader: ByteReader, api: ApiDefinition, version: number): unknown {
  const start = reader.offset;
  try {
    return responseCodec(api, version).read(reader);
  } catch (error) {
    if (api.key !== ApiVersions.key || version === 0 || !(error instanceof DecodeError)) throw error;
    reader.offset = start;
    return responseCodec(api, 0).read(reader);
  }
}

/** Fields that hold an error code, in any response. */
const CODE_FIELDS = ['errorCode', 'partitionErrorCode'] as const;

interface ErrorScope {
  readonly topic?: string;
  readonly partition?: number;
}

/**
 * Returns every error code except NONE in a decoded response, with its topic and partition.
 * @param resolveTopicName Resolves topic IDs in responses that have no topic names.
 */
export function collectResponseErrors(
  response: unknown,
  resolveTopicName: (topicId: string) => string | undefined,
): readonly ResponseError[] {
  const errors: ResponseError[] = [];
  collect(response, {}, resolveTopicName, errors);
  return errors;
}

function collect(
  value: unknown,
  scope: ErrorScope,
  resolveTopicName: (topicId: string) => string | undefined,
  errors: ResponseError[],
): void {
  if (Array.isArray(value)) {
    for (const item of value) collect(item, scope, resolveTopicName, errors);
    return;
  }
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return;
  const struct = value as { readonly [field: string]: unknown };
  const currentScope = narrowScope(struct, scope, resolveTopicName);
  for (const field of CODE_FIELDS) {
    const code = struct[field];
    if (typeof code === 'number' && code !== 0)
      errors.push({ error: errorName(code), code, ...currentScope });
  }
  for (const inner of Object.values(struct)) {
    if (typeof inner === 'object') collect(inner, currentScope, resolveTopicName, errors);
  }
}

function narrowScope(
  struct: { readonly [field: string]: unknown },
  outer: ErrorScope,
  resolveTopicName: (topicId: string) => string | undefined,
): ErrorScope {
  const { topicId } = struct;
  const topicName = struct['name'] ?? struct['topic'];
  const topic =
    typeof topicName === 'string' && topicName !== ''
      ? topicName
      : typeof topicId === 'string'
        ? resolveTopicName(topicId)
        : undefined;
  const partition = struct['partitionIndex'] ?? struct['index'] ?? struct['partition'];
  const scope: { topic?: string; partition?: number } = { ...outer };
  if (topic !== undefined) scope.topic = topic;
  if (typeof partition === 'number') scope.partition = partition;
  return scope;
}
