import type { Clock } from '#core/base/clock.ts';
import { findStorageError } from '#core/base/disk-error.ts';
import { preventRecycling, recycle } from '#core/base/recycled-buffers.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { toFrame } from '#core/protocol/frame.ts';
import {
  type RequestHeader,
  readHeaderTags,
  readRequestHeader,
  writeResponseHeader,
} from '#core/protocol/headers.ts';
import type { Exchange, InterceptAction, Interceptor } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { findTopicName } from '#core/protocol/request-resources.ts';
import type { ApiDefinition, RequestData, ResponseData } from '#core/protocol/schema/api.ts';
import { isFlexible, requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import type { BrokerServices, NoResponseAction, RequestContext, ServedApi } from '../handler.ts';
import { toHandlerFailure } from '../handler-failure.ts';
import { RequestBudget } from '../memory/request-budget.ts';
import { ControllerUnreachableError } from '../metadata/controller-channel.ts';
import { ProduceTrace } from '../replica/produce-trace.ts';
import type { Connection, ResponseAction } from './connection.ts';
import { ARRIVAL_APIS, toArrivalEvent, toExchangeEvent } from './exchange-event.ts';

type Message = { readonly [field: string]: unknown };
type DispatchResult = Message | NoResponseAction;

const NO_RESPONSE: ResponseAction = { kind: 'noResponse' };
const CLOSE: ResponseAction = { kind: 'close' };
const STALL: ResponseAction = { kind: 'stall' };
/** Maximum number of array elements in a request, such as topics, partitions and configs. */
const ELEMENTS_MAX = 25_000;
/** Estimated memory of a decoded array element and the handler's state for it. */
const ELEMENT_BYTES = 1024;

interface DecodedRequest {
  readonly header: RequestHeader;
  readonly served: ServedApi;
  readonly body: Message;
  readonly context: RequestContext;
}

/** The APIs whose requests wait for other clients, for as long as their sender allows. */
const PARKING_APIS = new Set(['Fetch', 'JoinGroup', 'SyncGroup']);

/** An exchange tracked for hooks or observers, with its monotonic start time. */
type TrackedExchange = Exchange & {
  readonly startedMs: number;
  /** True for a Produce request that is not recorded. Its `requestFrame` is not a copy. */
  readonly isCounted: boolean;
  readonly disconnect: () => void;
  /** Reports that a hook makes the request wait, and releases its memory reservation. */
  readonly markWaiting: Connection['markWaiting'];
  /** The handler's response before the hooks ran. */
  handlerResponse?: Message;
  /** The response that a hook supplied. With acks=0 it is not sent. */
  injectedResponse?: Message;
};

export interface DispatcherOptions {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly interceptor: Interceptor;
  readonly services: BrokerServices;
  readonly counters: { frame: number };
  readonly apis: readonly ServedApi[];
  /** Aborted once the broker has closed its connections. */
  readonly signal: AbortSignal;
}

/**
 * Decodes request frames, runs the interceptor hooks and the API handler, and encodes the responses.
 *
 * As in Kafka, an unknown API, an unsupported version or a malformed request closes the connection without a response.
 * The exception is an unsupported ApiVersions version, which gets a v0 response so that the client can retry.
 * @see Kafka's `RequestContext`, `KafkaApis`
 */
export class Dispatcher {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #interceptor: Interceptor;
  readonly #services: BrokerServices;
  readonly #apisByKey: ReadonlyMap<number, ServedApi>;
  readonly #signal: AbortSignal;
  readonly #counters: DispatcherOptions['counters'];

  constructor(options: DispatcherOptions) {
    this.#clock = options.clock;
    this.#bus = options.bus;
    this.#interceptor = options.interceptor;
    this.#counters = options.counters;
    this.#services = options.services;
    this.#signal = options.signal;
    this.#apisByKey = new Map(options.apis.map((served) => [served.api.key, served]));
  }

  /** Handles one request frame. */
  handle(frame: Buffer, connection: Connection): ResponseAction | Promise<ResponseAction> {
    const reader = new ByteReader(frame);
    reader.elementsLeft = ELEMENTS_MAX;
    let request: DecodedRequest | ResponseAction;
    try {
      request = this.#decode(reader, connection);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return { kind: 'close', reason: `malformed request: ${error.message}` };
    }
    if ('kind' in request) return request;
    const isCounted = this.#countProduce(request, frame);
    // Recycle only the frames of unrecorded Produce requests. Observers and other handlers keep views of the frame,
    // such as a group assignment that a later response includes.
    const isRecyclable = isCounted || (request.served.api === Produce && !this.#isObserved);
    if (!isRecyclable) preventRecycling(frame);
    const decodedBytes = (ELEMENTS_MAX - reader.elementsLeft) * ELEMENT_BYTES;
    this.#services.memory.countGarbage(decodedBytes);
    const retainedBytes = frame.length + decodedBytes;
    const exchange = this.#isObserved
      ? this.#createExchange(request, frame, connection, { retainedBytes, isCounted })
      : undefined;
    const result = exchange === undefined ? this.#runHandler(request) : this.#runObserved(request, exchange);
    const complete = (resolved: DispatchResult): ResponseAction => {
      const action = this.#complete(request, resolved, exchange);
      if (isCounted) this.#bus.limit?.countedFrames.delete(request.context.frame);
      // The Produce handler resolves only after the appends to all partitions have finished, also if one fails.
      if (isRecyclable) recycle(frame);
      return action;
    };
    if (!(result instanceof Promise)) return complete(result);
    // Release the memory reservation of a request that may wait indefinitely. Produce keeps it unless a hook holds the
    // request or it waits long for replication, because a client cannot otherwise prolong its handling.
    if (request.served.api !== Produce) connection.unreserve(retainedBytes);
    // A request that was waiting when the broker stopped gets no response, so none is recorded.
    return result.then((resolved) => complete(this.#signal.aborted ? 'close' : resolved));
  }

  /** Returns true if a request is a Produce that exceeds the recording rate. Nothing does while a fault can be injected. */
  #countProduce({ served, body, context }: DecodedRequest, frame: Buffer): boolean {
    const { limit } = this.#bus;
    if (served.api !== Produce || limit === undefined || this.#interceptor.hasHooks) return false;
    const isCounted = limit.count({
      api: 'Produce',
      clientId: context.clientId,
      bytes: frame.length,
      listTopics: () => this.#listTopicNames((body as RequestData<typeof Produce>).topicData),
    });
    if (isCounted) limit.countedFrames.add(context.frame);
    return isCounted;
  }

  /** Returns true if a completed request is a successful Fetch that exceeds the recording rate. */
  #countFetch(
    { api, clientId }: Exchange,
    response: Message | null,
    chunks: readonly Buffer[] | null,
  ): boolean {
    const { limit } = this.#bus;
    if (api !== Fetch || limit === undefined || response === null || chunks === null) return false;
    const { errorCode, responses = [] } = response as Partial<ResponseData<typeof Fetch>>;
    if (errorCode || responses.some(({ partitions }) => partitions.some((entry) => entry.errorCode)))
      return false;
    const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    return limit.count({ api: 'Fetch', clientId, bytes, listTopics: () => this.#listTopicNames(responses) });
  }

  #listTopicNames(entries: readonly Message[]): readonly string[] {
    return entries
      .map((entry) => findTopicName(entry, this.#services.metadata))
      .filter((name) => name !== undefined);
  }

  #runObserved(request: DecodedRequest, exchange: TrackedExchange): DispatchResult | Promise<DispatchResult> {
    try {
      if (this.#bus.isObserved && !exchange.isCounted && ARRIVAL_APIS.has(exchange.api.name)) {
        const { metadata } = this.#services;
        const batches = request.context.produceTrace?.listBatches(metadata) ?? [];
        this.#bus.publish('frame.received', toArrivalEvent(exchange, batches, metadata));
      }
      this.#interceptor.notifyArrival(exchange);
    } catch (error) {
      return this.#handleFailure(request, error);
    }
    if (this.#interceptor.hasHooks) return this.#runWithHooks(request, exchange);
    const result = this.#runHandler(request);
    if (!(result instanceof Promise)) return result;
    // A hook may be registered while the request waits, as a Fetch does for records.
    return result.then((resolved) =>
      this.#interceptor.hasHooks
        ? this.#runResponseHooks(exchange, resolved).catch((error) => this.#handleFailure(request, error))
        : resolved,
    );
  }

  get #isObserved(): boolean {
    return this.#bus.isObserved || !this.#interceptor.isIdle;
  }

  #decode(reader: ByteReader, connection: Connection): DecodedRequest | ResponseAction {
    const header = this.#interceptor.applyAlias(connection.id, readRequestHeader(reader));
    const { apiKey, apiVersion } = header;
    const served = this.#apisByKey.get(apiKey);
    if (served === undefined) return { kind: 'close', reason: `api key ${apiKey} is not served` };
    const [min, max] = served.versions;
    if (apiVersion < min || apiVersion > max) {
      if (served.api === ApiVersions) return this.#rejectApiVersions(reader, header, served);
      return { kind: 'close', reason: `${served.api.name} version ${apiVersion} is not served` };
    }
    if (isFlexible(served.api, apiVersion)) readHeaderTags(reader);
    const body = requestCodec(served.api, apiVersion).read(reader);
    const context = createRequestContext(++this.#counters.frame, header, connection, this.#services);
    if (served.api !== Produce || !this.#bus.isObserved) return { header, served, body, context };
    const produceTrace = new ProduceTrace(body as RequestData<typeof Produce>, context.frame);
    return { header, served, body, context: { ...context, produceTrace } };
  }

  /** Responds to an unsupported ApiVersions version with a v0 response that lists the supported range. */
  #rejectApiVersions(
    reader: ByteReader,
    header: RequestHeader,
    { api, versions }: ServedApi,
  ): ResponseAction {
    if (isFlexible(api, header.apiVersion)) readHeaderTags(reader);
    const response = {
      errorCode: ERRORS.UNSUPPORTED_VERSION.code,
      apiKeys: [{ apiKey: api.key, minVersion: versions[0], maxVersion: versions[1] }],
    };
    return { kind: 'send', chunks: toFrame(encodeResponse(api, 0, header.correlationId, response)) };
  }

  #complete(
    request: DecodedRequest,
    result: DispatchResult,
    exchange: TrackedExchange | undefined,
  ): ResponseAction {
    const response = typeof result === 'string' ? null : result;
    const chunks = response === null ? null : this.#encode(request, response);
    try {
      if (exchange !== undefined) this.#publishExchange(request, exchange, response, chunks);
    } catch (error) {
      // The request has taken effect, so a failing observer must not change its response.
      this.#reportFailure(request.served.api, error);
    }
    if (typeof result === 'string') return toResponseAction(result);
    return chunks === null ? CLOSE : { kind: 'send', chunks: toFrame(chunks) };
  }

  #publishExchange(
    request: DecodedRequest,
    exchange: TrackedExchange,
    response: Message | null,
    responseFrame: readonly Buffer[] | null,
  ): void {
    const { metadata } = this.#services;
    const rejections = request.context.produceTrace?.findRejections(exchange, response, metadata);
    for (const rejection of rejections ?? []) this.#bus.publish('produce.rejected', rejection);
    const hasRunHooks = exchange.handlerResponse !== undefined || exchange.injectedResponse !== undefined;
    if (!hasRunHooks && (exchange.isCounted || this.#countFetch(exchange, response, responseFrame))) return;
    responseFrame?.forEach(preventRecycling);
    const tookMs = this.#clock.monotonicMs() - exchange.startedMs;
    const lostResponse = response === null ? exchange.handlerResponse : undefined;
    const lostResponseFrame = lostResponse === undefined ? null : this.#encode(request, lostResponse);
    const completed = { response, responseFrame, lostResponseFrame, tookMs, ...exchange };
    this.#interceptor.notifyObservers(completed);
    if (this.#bus.isObserved)
      this.#bus.publish(
        'frame.exchanged',
        toExchangeEvent(completed, metadata, this.#services.fetchSessions),
      );
  }

  /**
   * Encodes a response. On failure, falls back to UNKNOWN_SERVER_ERROR, or returns null if there is no top-level error
   * field.
   */
  #encode({ served, header }: DecodedRequest, response: Message): Buffer[] | null {
    const { api } = served;
    try {
      return encodeResponse(api, header.apiVersion, header.correlationId, response);
    } catch (error) {
      this.#reportFailure(api, error);
      const failure = createServerErrorResponse(api, header.apiVersion);
      return failure === undefined
        ? null
        : encodeResponse(api, header.apiVersion, header.correlationId, failure);
    }
  }

  /**
   * Runs the handler. An exception becomes UNKNOWN_SERVER_ERROR, or closes the connection if there is no top-level
   * error field.
   */
  #runHandler(request: DecodedRequest): DispatchResult | Promise<DispatchResult> {
    try {
      const result = request.served.handle(request.body, request.context);
      if (!(result instanceof Promise)) return result;
      if (PARKING_APIS.has(request.served.api.name)) request.context.markWaiting('parked');
      return result.catch((error) => this.#handleFailure(request, error));
    } catch (error) {
      return this.#handleFailure(request, error);
    }
  }

  #handleFailure({ served, header }: DecodedRequest, error: unknown): DispatchResult {
    // Close the connection on a temporary failure, because clients retry after a disconnect but treat UNKNOWN_SERVER_ERROR
    // as fatal.
    if (error instanceof ControllerUnreachableError || findStorageError(error) !== undefined) return 'close';
    this.#reportFailure(served.api, error);
    return createServerErrorResponse(served.api, header.apiVersion) ?? 'close';
  }

  #reportFailure(api: ApiDefinition, error: unknown): void {
    this.#bus.publish('broker.handlerFailed', toHandlerFailure(api.name, error));
  }

  #createExchange(
    { header, served, body, context }: DecodedRequest,
    frame: Buffer,
    connection: Connection,
    { retainedBytes, isCounted }: { readonly retainedBytes: number; readonly isCounted: boolean },
  ): TrackedExchange {
    return {
      frame: context.frame,
      nodeId: this.#services.nodeId,
      connection: connection.id,
      clientId: header.clientId,
      api: served.api,
      version: header.apiVersion,
      correlationId: header.correlationId,
      // Copied because the log writes offsets and epochs into the request buffer.
      requestFrame: served.api === Produce && !isCounted ? Buffer.from(frame) : frame,
      request: body,
      receivedAtMs: this.#clock.nowMs(),
      disconnect: () => connection.close(),
      readAhead: () => connection.readAhead(),
      markWaiting(state) {
        connection.markWaiting(state);
        connection.unreserve(retainedBytes);
      },
      isCounted,
      startedMs: this.#clock.monotonicMs(),
    };
  }

  /**
   * Runs the request hooks, the handler and the response hooks. An exception in a hook is treated as a handler failure.
   */
  async #runWithHooks(request: DecodedRequest, exchange: TrackedExchange): Promise<DispatchResult> {
    try {
      const injected = await this.#applyAction(exchange, this.#interceptor.interceptRequest(exchange));
      if (injected !== undefined) return injected;
      return await this.#runResponseHooks(exchange, await this.#runHandler(request));
    } catch (error) {
      return this.#handleFailure(request, error);
    }
  }

  async #runResponseHooks(exchange: TrackedExchange, result: DispatchResult): Promise<DispatchResult> {
    if (typeof result === 'string') return result;
    exchange.handlerResponse = result;
    return (
      (await this.#applyAction(exchange, this.#interceptor.interceptResponse(exchange, result))) ?? result
    );
  }

  /** Applies a hook's action. Returns the result to use instead, or undefined to continue normally. */
  async #applyAction(
    exchange: TrackedExchange,
    pending: InterceptAction | Promise<InterceptAction>,
  ): Promise<DispatchResult | undefined> {
    if (pending instanceof Promise) exchange.markWaiting('parked');
    else if (pending.kind === 'delay') exchange.markWaiting('delayed');
    const action = await pending;
    const expectsResponse = exchange.api !== Produce || exchange.request['acks'] !== 0;
    switch (action.kind) {
      case 'pass':
        return undefined;
      case 'delay':
        await new Promise<void>((resolve) => this.#clock.schedule(action.delayMs, resolve));
        return undefined;
      case 'respond':
        exchange.injectedResponse = action.response;
        return expectsResponse ? action.response : 'close';
      case 'drop':
        if (!expectsResponse) return 'noResponse';
        if (action.closeAfterMs !== undefined) this.#clock.schedule(action.closeAfterMs, exchange.disconnect);
        return 'stall';
      case 'close':
        return 'close';
    }
  }
}

function createRequestContext(
  frame: number,
  header: RequestHeader,
  connection: Connection,
  services: BrokerServices,
): RequestContext {
  return {
    frame,
    version: header.apiVersion,
    clientId: header.clientId,
    connection: connection.id,
    clientHost: connection.clientHost,
    advertised: connection.advertised,
    services,
    budget: new RequestBudget(services.memory),
    onDisconnect: (listener) => connection.onClose(listener),
    markWaiting: (state) => connection.markWaiting(state),
  };
}

function encodeResponse(
  api: ApiDefinition,
  version: number,
  correlationId: number,
  response: Message,
): Buffer[] {
  const writer = new ByteWriter();
  writeResponseHeader(writer, api, version, correlationId);
  responseCodec(api, version).write(writer, response);
  return writer.finish();
}

function toResponseAction(result: NoResponseAction): ResponseAction {
  switch (result) {
    case 'noResponse':
      return NO_RESPONSE;
    case 'close':
      return CLOSE;
    case 'stall':
      return STALL;
  }
}

/** Returns an UNKNOWN_SERVER_ERROR response, or undefined if this version has no top-level error field. */
function createServerErrorResponse(api: ApiDefinition, version: number): Message | undefined {
  const field = api.response['errorCode'];
  if (field === undefined) return undefined;
  const { since = 0, until = Number.POSITIVE_INFINITY } = field.options;
  if (version < since || version > until) return undefined;
  return { errorCode: ERRORS.UNKNOWN_SERVER_ERROR.code };
}
