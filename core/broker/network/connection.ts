import { type Clock, sleep } from '#core/base/clock.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import { recycle } from '#core/base/recycled-buffers.ts';
import type { Endpoint } from '#core/config/broker/listeners.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { FrameError, FrameSplitter } from '#core/protocol/frame.ts';
import type { BufferHolder, MemoryPool } from '../memory/memory-pool.ts';
import { CONTENTION_INTERVAL_MS, type Reservation } from '../memory/reservations.ts';
import { type ConnectionState, isBusy, transition } from './connection-state.ts';
import { parseSocketAddress } from './socket-server.ts';

/**
 * The action to take after handling a request: send a response, send nothing, close the connection (with a reason if
 * the client is at fault), or stall it forever (`stall`), as Kafka does when a request handler crashes. Once written, the
 * chunks are passed to `recycle`, so a chunk that is referenced elsewhere needs `preventRecycling`.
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
  readonly memory: MemoryPool;
  readonly handle: FrameHandler;
}

/** Buffered responses are flushed at this size, or when no further queued request can be processed. */
const FLUSH_BYTES = 65536;
/** Time that the client has to close its side after the broker closes the connection. */
const LINGER_MS = 1000;
/** Reading more than this many bytes of a request requires a reservation. */
const UNRESERVED_BYTES_MAX = 65536;
/** While others wait for memory, a reserved request must arrive at a rate that completes it within this time. */
const TRANSFER_MS_MAX = 10_000;
/** See `readAhead`. */
const READ_AHEAD_BYTES_MAX = 1024 * 1024;
/** On loopback, a client that has closed its socket resets the connection at the next response, so writing the second one fails. */
const RESPONSES_AFTER_CLOSE_MAX = 2;
/** Time for a failed write to close the socket. Only that tells a closed client from one that has just stopped sending. */
const WRITE_FAILURE_MS = 5;
/** Estimated memory of a queued request in addition to its bytes. */
const QUEUED_REQUEST_OVERHEAD_BYTES = 128;

/**
 * The broker side of a client connection. Processes one request at a time and responds in order, like a muted channel
 * in Kafka.
 *
 * Reading pauses while a request is queued or a large one has no reservation, and processing pauses while the socket's
 * write buffer is full. All buffers count against the broker's `MemoryPool`.
 *
 * A client that stops sending still gets its responses. Unlike in Kafka, that excludes a parked request, which is cancelled at once.
 */
export class Connection implements BufferHolder {
  readonly id: number;
  /** The client's IP address as Kafka formats it, such as `/127.0.0.1`. */
  readonly clientHost: string;
  readonly advertised: Endpoint;
  lastProgressMs: number;
  readonly #socket: NetworkSocket;
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #handle: FrameHandler;
  readonly #splitter: FrameSplitter;
  readonly #memory: MemoryPool;
  readonly #closeListeners = new Set<() => void>();
  #requestQueue: (Buffer | FrameError)[] = [];
  #sendBuffer: Buffer[] = [];
  #sendBufferBytes = 0;
  #queuedBytes = 0;
  /** Bytes written since the socket's write buffer filled up. */
  #unsentBytes = 0;
  /** Memory of the request in progress, if it has no reservation. */
  #inFlightBytes = 0;
  /** The granted or waiting reservation for the large request that is being read or handled. */
  #reservation: Reservation | undefined;
  #readAheadBytes = 0;
  #state: ConnectionState = 'idle';
  /** How the requests end: the client stopped sending, or the socket closed. Undefined while more can arrive. */
  #ending: 'end' | 'close' | undefined;
  #responsesAfterEnd = 0;
  #lastActiveMs: number;

  constructor(clock: Clock, bus: EventBus, options: ConnectionOptions) {
    this.#clock = clock;
    this.#bus = bus;
    this.id = options.id;
    this.#socket = options.socket;
    const { remoteAddress } = options.socket;
    this.clientHost = `/${parseSocketAddress(remoteAddress).host}`;
    this.advertised = options.advertised;
    this.#handle = options.handle;
    this.#splitter = new FrameSplitter(options.maxRequestBytes);
    this.#memory = options.memory;
    this.#lastActiveMs = clock.monotonicMs();
    this.lastProgressMs = this.#lastActiveMs;
    bus.publish('connection.opened', { connection: this.id, remoteAddress });
    this.#socket.onBytes((chunk) => this.#receive(chunk));
    this.#socket.onDrain(() => this.#handleDrain());
    this.#socket.onEnd?.(() => this.#handleEnding('end'));
    this.#socket.onClose(() => this.#handleEnding('close'));
  }

  get isClosed(): boolean {
    return this.#state === 'closing' || this.#state === 'closed';
  }

  /** Monotonic time of the last read or response. A request in progress counts as activity. */
  get lastActiveMs(): number {
    return isBusy(this.#state) ? this.#clock.monotonicMs() : this.#lastActiveMs;
  }

  /** Registers a listener that is called once when the connection closes. Returns a function that removes it. */
  onClose(listener: () => void): () => void {
    if (this.isClosed) listener();
    else this.#closeListeners.add(listener);
    return () => this.#closeListeners.delete(listener);
  }

  /** Flushes buffered responses and closes the connection. */
  close(): void {
    this.#endSocket('closing');
  }

  /** Closes the connection at once and discards unsent responses. */
  destroy(): void {
    if (!this.isClosed) this.#markClosed('closing');
    this.#socket.destroy();
  }

  evict(): void {
    const reason = 'queued.max.request.bytes is exhausted and the client is too slow';
    this.#bus.publish('connection.rejected', { connection: this.id, reason });
    this.#memory.countGarbage(this.#splitter.bufferedBytes + this.#inFlightBytes + this.#unsentBytes, true);
    this.destroy();
  }

  /**
   * Releases the reservation of a request that may wait long, so that it cannot block other clients. Its `bytes` then count as buffers of
   * this connection, which the pool can evict.
   */
  unreserve(bytes: number): void {
    this.#inFlightBytes = bytes;
    this.#releaseReservation();
    this.#updateReading();
  }

  /**
   * Reports what the request in progress waits for. A delayed request that has a reservation keeps it, which limits the producers' rate,
   * until it has blocked other requests for `CONTENTION_INTERVAL_MS`.
   */
  markWaiting(state: 'delayed' | 'parked'): void {
    if (this.isClosed) return;
    if (this.#state !== 'finishing') this.#setState(state);
    else if (state === 'parked') this.#endSocket('closed');
    if (state === 'delayed') this.readAhead();
    this.#followEnding();
    this.#updateReading();
  }

  /** Keeps reading, up to a limit, while the request in progress waits. A socket reports its end only after its data is read. */
  readAhead(): void {
    this.#readAheadBytes = READ_AHEAD_BYTES_MAX;
  }

  #receive(chunk: Buffer): void {
    if (this.isClosed || this.#requestQueue.at(-1) instanceof FrameError) return;
    this.#lastActiveMs = this.#clock.monotonicMs();
    try {
      this.#splitter.push(chunk, (frame) => {
        this.#requestQueue.push(frame);
        this.#queuedBytes += frame.length + QUEUED_REQUEST_OVERHEAD_BYTES;
      });
    } catch (error) {
      // Complete requests that precede the invalid frame still get their responses.
      if (!(error instanceof FrameError)) throw error;
      this.#requestQueue.push(error);
    }
    this.#processQueue();
  }

  #processQueue(): void {
    while (this.#state === 'idle' && !this.#isWriteBlocked) {
      const frame = this.#requestQueue.shift();
      if (frame === undefined) break;
      if (frame instanceof FrameError) {
        this.#reject(frame.message);
        break;
      }
      this.#queuedBytes -= frame.length + QUEUED_REQUEST_OVERHEAD_BYTES;
      this.lastProgressMs = this.#lastActiveMs;
      this.#setState('handling');
      const action = this.#handle(frame, this);
      if (action instanceof Promise) this.#awaitAction(action);
      else this.#complete(action);
    }
    this.#flush();
    this.#followEnding();
    this.#updateReading();
  }

  /** Pauses or resumes the socket, and reports the size of the buffers to the pool. */
  #updateReading(): void {
    if (this.isClosed) return;
    const readsAhead = this.#queuedBytes < this.#readAheadBytes && this.#memory.canReadAhead;
    const hasRoom = this.#requestQueue.length === 0 || readsAhead;
    if (hasRoom && this.#reserveIfLarge()) this.#socket.resume();
    else this.#socket.pause();
    const isPartialFrameReserved = this.#state === 'idle' && this.#isReserved;
    const partialBytes = isPartialFrameReserved ? 0 : this.#splitter.bufferedBytes;
    this.#memory.setBufferedBytes(
      this,
      partialBytes + this.#queuedBytes + this.#inFlightBytes + this.#unsentBytes,
    );
  }

  get #isReserved(): boolean {
    return this.#reservation !== undefined && this.#memory.reservations.isGranted(this.#reservation);
  }

  /** Reserves memory for a large incomplete request. Returns whether reading may continue. */
  #reserveIfLarge(): boolean {
    if (this.#splitter.bufferedBytes <= UNRESERVED_BYTES_MAX) return true;
    // A request that cannot be handled yet would keep its reservation for an unlimited time.
    if (this.#state !== 'idle' || this.#isWriteBlocked) return false;
    if (this.#reservation === undefined) {
      this.#reservation = this.#createReservation();
      this.#memory.reservations.reserve(this.#reservation);
    }
    return this.#isReserved;
  }

  #createReservation(): Reservation {
    const bytes = this.#splitter.pendingSize;
    const sampleProgress = () => ({
      atMs: this.#clock.monotonicMs(),
      receivedBytes: this.#splitter.bufferedBytes,
    });
    let last = sampleProgress();
    return {
      purpose: 'request',
      bytes,
      owner: this,
      onGranted: () => {
        last = sampleProgress();
        this.#processQueue();
      },
      onContention: () => {
        const current = sampleProgress();
        if (current.atMs - last.atMs < CONTENTION_INTERVAL_MS) return;
        // A request that waits for replication still has its reservation after its client has gone.
        if (this.#state !== 'idle' && this.#state !== 'handling') this.unreserve(bytes);
        if (this.#state !== 'idle') return;
        if (current.receivedBytes - last.receivedBytes < (bytes * CONTENTION_INTERVAL_MS) / TRANSFER_MS_MAX)
          this.evict();
        last = current;
      },
    };
  }

  #releaseReservation(): void {
    const reservation = this.#reservation;
    if (reservation === undefined) return;
    if (this.#isReserved) this.#memory.countGarbage(reservation.bytes);
    this.#reservation = undefined;
    this.#memory.reservations.release(reservation);
  }

  #awaitAction(action: Promise<ResponseAction>): void {
    const finish = (resolved: ResponseAction): void => {
      this.#lastActiveMs = this.#clock.monotonicMs();
      this.lastProgressMs = this.#lastActiveMs;
      this.#complete(resolved);
      this.#processQueue();
    };
    action.then(finish, (error) => finish({ kind: 'close', reason: `the request handler failed: ${error}` }));
  }

  /** Ends the request in progress. */
  #complete(action: ResponseAction): void {
    this.#readAheadBytes = 0;
    this.#inFlightBytes = 0;
    this.#releaseReservation();
    if (this.isClosed) return;
    if (action.kind === 'send') this.#buffer(action.chunks);
    if (action.kind === 'close' && action.reason !== undefined) this.#reject(action.reason);
    else if (action.kind === 'close' || this.#state === 'finishing') this.close();
    else this.#setState(action.kind === 'stall' ? 'stalled' : 'idle');
    if (action.kind !== 'send' || this.#requestQueue.length === 0) return;
    // Without a pause, a client that pipelines large fetches would also delay all other connections.
    if (this.#ending === 'end' || this.#memory.isTickExhausted) {
      this.#setState('handling');
      const pause = sleep(this.#clock, this.#ending === 'end' ? WRITE_FAILURE_MS : 0);
      this.#awaitAction(pause.then(() => ({ kind: 'noResponse' })));
    }
  }

  #buffer(chunks: readonly Buffer[]): void {
    for (const chunk of chunks) {
      this.#sendBuffer.push(chunk);
      this.#sendBufferBytes += chunk.length;
    }
    if (this.#sendBufferBytes >= FLUSH_BYTES) this.#flush();
    if (this.#ending !== undefined) this.#responsesAfterEnd++;
    this.#dropIfUnanswerable();
  }

  #reject(reason: string): void {
    this.#bus.publish('connection.rejected', { connection: this.id, reason });
    this.close();
  }

  #flush(): void {
    if (this.#sendBuffer.length === 0) return;
    const chunks = this.#sendBuffer;
    if (!this.#socket.write(chunks, () => chunks.forEach(recycle)))
      this.#unsentBytes += this.#sendBufferBytes;
    this.#sendBuffer = [];
    this.#sendBufferBytes = 0;
  }

  get #isWriteBlocked(): boolean {
    return this.#unsentBytes > 0;
  }

  #handleDrain(): void {
    if (!this.#isWriteBlocked) return;
    this.#unsentBytes = 0;
    this.#lastActiveMs = this.#clock.monotonicMs();
    this.lastProgressMs = this.#lastActiveMs;
    this.#processQueue();
  }

  #handleEnding(ending: 'end' | 'close'): void {
    if (ending === 'close' && this.#state === 'closing') {
      this.#setState('closed');
      this.#publishClosed({ isByBroker: true });
    }
    if (this.isClosed) return;
    const isFirst = this.#ending === undefined;
    this.#ending = ending;
    this.#dropIfUnanswerable();
    this.#followEnding();
    if (isFirst && !this.isClosed && this.#state !== 'finishing')
      this.#bus.publish('connection.abandoned', { connection: this.id });
  }

  #dropIfUnanswerable(): void {
    if (this.#ending === 'close' && this.#responsesAfterEnd >= RESPONSES_AFTER_CLOSE_MAX)
      this.#requestQueue = [];
  }

  /**
   * Closes the connection of a client that has ended, once its requests are handled. Kafka handles them too, and an acks=0 producer
   * disconnects without waiting for them. They are dropped behind a request that may wait indefinitely.
   */
  #followEnding(): void {
    const state = this.#state;
    if (this.#ending === undefined || state === 'finishing' || this.isClosed) return;
    const willGoOn = state === 'handling' || state === 'delayed';
    const hasRequestsToHandle = willGoOn && this.#requestQueue.length > 0;
    const hasResponsesToRead = state === 'idle' && this.#isWriteBlocked && this.#ending === 'end';
    if (hasRequestsToHandle || hasResponsesToRead) return;
    if (willGoOn) this.#setState('finishing');
    else this.#endSocket('closed');
    this.#publishClosed({ isByBroker: false });
  }

  #publishClosed(cause: { readonly isByBroker: boolean }): void {
    this.#memory.setBufferedBytes(this, 0);
    this.#bus.publish('connection.closed', { connection: this.id, ...cause });
  }

  #endSocket(state: 'closing' | 'closed'): void {
    if (this.isClosed) return;
    this.#flush();
    this.#markClosed(state);
    if (this.#ending === 'close') return;
    this.#socket.end();
    this.#socket.resume();
    const cancel = this.#clock.schedule(LINGER_MS, () => this.#socket.destroy());
    this.#socket.onClose(cancel);
  }

  #markClosed(state: 'closing' | 'closed'): void {
    const from = this.#state;
    this.#setState(from === 'finishing' ? 'closed' : state);
    this.#requestQueue = [];
    this.#splitter.clear();
    if (!isBusy(from)) this.#releaseReservation();
    if (from === 'finishing') this.#memory.setBufferedBytes(this, 0);
    for (const listener of this.#closeListeners) listener();
    this.#closeListeners.clear();
    // The socket cannot report its close a second time.
    if (this.#ending === 'close') this.#handleEnding('close');
  }

  #setState(state: ConnectionState): void {
    this.#state = transition(this.#state, state);
  }
}
