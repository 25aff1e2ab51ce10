import type { Clock } from '#core/base/clock.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import type { Endpoint } from '#core/config/broker/listeners.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { FrameError, FrameSplitter } from '#core/protocol/frame.ts';

/**
 * The action to take after handling a request: send a response, send nothing, close the connection (with a reason if
 * the client is at fault), or stall it forever (`stall`), as Kafka does when a request handler crashes.
 */
export type ResponseAction =
  | { readonly kind: 'send'; readonly chunks: readonly Buffer[] }
  | { readonly kind: 'noResponse' }
  | { readonly kind: 'close'; readonly reason?: string }
  | { readonly kind: 'stall' };

/** Handles one request frame. Must not throw. */
export type FrameHandler = (
  frame: Buffer,
  connection: Connection,
) => ResponseAction | Promise<ResponseAction>;

export interface ConnectionOptions {
  /** Unique within the broker, starting at 1. */
  readonly id: number;
  readonly socket: NetworkSocket;
  /** The broker address to report to this client. */
  readonly advertised: Endpoint;
  /** socket.request.max.bytes */
  readonly maxRequestBytes: number;
  readonly handle: FrameHandler;
}

/** Buffered responses are flushed at this size, or when no further queued request can be processed. */
const FLUSH_BYTES = 65536;
/** Time that the client has to close its side after the broker closes the connection. */
const LINGER_MS = 1000;

/**
 * The broker side of a client connection. Processes one request at a time and responds in order, like a muted channel
 * in Kafka.
 *
 * Backpressure bounds memory: reading pauses while a request is queued, and processing pauses while the socket's write
 * buffer is full. A connection therefore holds the current request, the next one and the chunk it arrived in.
 */
export class Connection {
  readonly id: number;
  readonly remoteAddress: string;
  readonly advertised: Endpoint;
  readonly #socket: NetworkSocket;
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #handle: FrameHandler;
  readonly #splitter: FrameSplitter;
  readonly #closeListeners = new Set<() => void>();
  #requestQueue: (Buffer | FrameError)[] = [];
  #sendBuffer: Buffer[] = [];
  #sendBufferBytes = 0;
  #isRequestInFlight = false;
  #isStalled = false;
  #hasFrameError = false;
  #isProcessingQueue = false;
  #isWriteBlocked = false;
  #isPaused = false;
  #isClosed = false;
  #lastActiveMs: number;

  constructor(clock: Clock, bus: EventBus, options: ConnectionOptions) {
    this.#clock = clock;
    this.#bus = bus;
    this.id = options.id;
    this.#socket = options.socket;
    this.remoteAddress = options.socket.remoteAddress;
    this.advertised = options.advertised;
    this.#handle = options.handle;
    this.#splitter = new FrameSplitter(options.maxRequestBytes);
    this.#lastActiveMs = clock.monotonicMs();
    bus.publish('connection.opened', { connection: this.id, remoteAddress: this.remoteAddress });
    this.#socket.onBytes((chunk) => this.#receive(chunk));
    this.#socket.onDrain(() => this.#handleDrain());
    this.#socket.onClose(() => this.#handleSocketClose());
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Monotonic time of the last read or response. A request in progress counts as activity. */
  get lastActiveMs(): number {
    return this.#isRequestInFlight && !this.#isStalled ? this.#clock.monotonicMs() : this.#lastActiveMs;
  }

  /** Registers a listener that is called once when the connection closes. Returns a function that removes it. */
  onClose(listener: () => void): () => void {
    if (this.#isClosed) listener();
    else this.#closeListeners.add(listener);
    return () => this.#closeListeners.delete(listener);
  }

  /** Flushes buffered responses and closes the connection. */
  close(): void {
    if (this.#isClosed) return;
    this.#flush();
    this.#markClosed();
    this.#socket.end();
    this.#resume();
    this.#clock.schedule(LINGER_MS, () => this.#socket.destroy());
  }

  /** Closes the connection at once and discards unsent responses. */
  destroy(): void {
    this.#markClosed();
    this.#socket.destroy();
  }

  #receive(chunk: Buffer): void {
    if (this.#isClosed || this.#hasFrameError) return;
    this.#lastActiveMs = this.#clock.monotonicMs();
    try {
      this.#splitter.push(chunk, (frame) => this.#requestQueue.push(frame));
    } catch (error) {
      // Complete requests that precede the invalid frame still get their responses.
      if (!(error instanceof FrameError)) throw error;
      this.#hasFrameError = true;
      this.#requestQueue.push(error);
    }
    this.#processQueue();
  }

  #processQueue(): void {
    if (this.#isProcessingQueue) return;
    this.#isProcessingQueue = true;
    while (!this.#isRequestInFlight && !this.#isWriteBlocked && !this.#isClosed) {
      const frame = this.#requestQueue.shift();
      if (frame === undefined) break;
      if (frame instanceof FrameError) {
        this.#reject(frame.message);
        break;
      }
      const action = this.#handle(frame, this);
      if (action instanceof Promise) this.#awaitAction(action);
      else this.#applyAction(action);
    }
    this.#isProcessingQueue = false;
    this.#flush();
    if (this.#requestQueue.length > 0) this.#pause();
    else this.#resume();
  }

  #awaitAction(action: Promise<ResponseAction>): void {
    this.#isRequestInFlight = true;
    void action.then((resolved) => {
      this.#isRequestInFlight = false;
      this.#lastActiveMs = this.#clock.monotonicMs();
      if (this.#isClosed) return;
      this.#applyAction(resolved);
      this.#processQueue();
    });
  }

  #applyAction(action: ResponseAction): void {
    switch (action.kind) {
      case 'send':
        for (const chunk of action.chunks) {
          this.#sendBuffer.push(chunk);
          this.#sendBufferBytes += chunk.length;
        }
        if (this.#sendBufferBytes >= FLUSH_BYTES) this.#flush();
        return;
      case 'noResponse':
        return;
      case 'close':
        if (action.reason === undefined) this.close();
        else this.#reject(action.reason);
        return;
      case 'stall':
        // Queued requests are never processed, and reading pauses at the next complete frame.
        this.#isRequestInFlight = true;
        this.#isStalled = true;
        return;
    }
  }

  #reject(reason: string): void {
    this.#bus.publish('connection.rejected', { connection: this.id, reason });
    this.close();
  }

  #flush(): void {
    if (this.#sendBuffer.length === 0) return;
    const chunks = this.#sendBuffer;
    this.#sendBuffer = [];
    this.#sendBufferBytes = 0;
    if (!this.#socket.write(chunks)) this.#isWriteBlocked = true;
  }

  #handleDrain(): void {
    if (!this.#isWriteBlocked) return;
    this.#isWriteBlocked = false;
    this.#lastActiveMs = this.#clock.monotonicMs();
    this.#processQueue();
  }

  #pause(): void {
    if (this.#isPaused) return;
    this.#isPaused = true;
    this.#socket.pause();
  }

  #resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#socket.resume();
  }

  #handleSocketClose(): void {
    if (!this.#isClosed) this.#markClosed();
    this.#bus.publish('connection.closed', { connection: this.id });
  }

  #markClosed(): void {
    this.#isClosed = true;
    this.#requestQueue = [];
    for (const listener of this.#closeListeners) listener();
    this.#closeListeners.clear();
  }
}
