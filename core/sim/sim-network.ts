import type { Clock } from '#core/base/clock.ts';
import type { Listener, Network, NetworkSocket } from '#core/base/network.ts';

/** Unread bytes above which `write` returns false. Roughly the size of a socket buffer. */
const WINDOW_BYTES = 65536;
const FIRST_FREE_PORT = 40_000;

class SimSocket implements NetworkSocket {
  readonly remoteAddress: string;
  readonly localAddress: string;
  readonly #clock: Clock;
  readonly #onBytes: ((chunk: Buffer) => void)[] = [];
  readonly #onClose: ((error?: Error) => void)[] = [];
  readonly #onDrain: (() => void)[] = [];
  /** Chunks received from the peer but not yet delivered. */
  #inbound: Buffer[] = [];
  #inboundBytes = 0;
  #peer: SimSocket | undefined;
  #isPaused = false;
  #isScheduled = false;
  #isFull = false;
  #peerHasEnded = false;
  #isClosed = false;

  constructor(clock: Clock, addresses: { readonly local: string; readonly remote: string }) {
    this.#clock = clock;
    this.localAddress = addresses.local;
    this.remoteAddress = addresses.remote;
  }

  /** Connects two sockets to each other. */
  static pair(first: SimSocket, second: SimSocket): void {
    first.#peer = second;
    second.#peer = first;
  }

  onBytes(listener: (chunk: Buffer) => void): void {
    this.#onBytes.push(listener);
    this.#deliverLater();
  }

  onClose(listener: (error?: Error) => void): void {
    if (this.#isClosed) this.#clock.schedule(0, listener);
    else this.#onClose.push(listener);
  }

  onDrain(listener: () => void): void {
    this.#onDrain.push(listener);
  }

  write(chunks: readonly Uint8Array[]): boolean {
    const peer = this.#peer;
    if (this.#isClosed || peer === undefined) return true;
    for (const chunk of chunks) {
      peer.#inbound.push(Buffer.from(chunk));
      peer.#inboundBytes += chunk.length;
    }
    peer.#deliverLater();
    this.#isFull = peer.#inboundBytes > WINDOW_BYTES;
    return !this.#isFull;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#deliverLater();
  }

  destroy(): void {
    const peer = this.#peer;
    this.#close();
    if (peer !== undefined) this.#clock.schedule(0, () => peer.#close());
  }

  end(): void {
    const peer = this.#peer;
    if (this.#isClosed || peer === undefined) return;
    peer.#peerHasEnded = true;
    peer.#deliverLater();
  }

  #deliverLater(): void {
    if (this.#isScheduled || this.#onBytes.length === 0) return;
    this.#isScheduled = true;
    this.#clock.schedule(0, () => this.#deliver());
  }

  #deliver(): void {
    this.#isScheduled = false;
    while (!this.#isPaused && !this.#isClosed) {
      const chunk = this.#inbound.shift();
      if (chunk === undefined) break;
      this.#inboundBytes -= chunk.length;
      for (const listener of this.#onBytes) listener(chunk);
    }
    if (this.#inbound.length > 0 || this.#isClosed) return;
    const peer = this.#peer;
    if (peer !== undefined) peer.#emitDrain();
    // The peer has closed its side and all data is delivered, so close this side too (no half-open connections).
    if (this.#peerHasEnded && !this.#isPaused) this.destroy();
  }

  #emitDrain(): void {
    if (!this.#isFull) return;
    this.#isFull = false;
    for (const listener of this.#onDrain) listener();
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#inbound = [];
    this.#inboundBytes = 0;
    this.#clock.schedule(0, () => {
      for (const listener of this.#onClose) listener();
    });
  }
}

/**
 * An in-process `Network` that delivers bytes in order on a later clock tick. It simulates backpressure: once too much
 * data is unread, `write` returns false until the receiver drains it.
 */
export class SimNetwork implements Network {
  readonly #clock: Clock;
  readonly #listeners = new Map<number, (socket: NetworkSocket) => void>();
  #nextPort = FIRST_FREE_PORT;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  listen(port: number, onConnection: (socket: NetworkSocket) => void): Promise<Listener> {
    const boundPort = port === 0 ? this.#nextPort++ : port;
    if (this.#listeners.has(boundPort)) {
      return Promise.reject(Object.assign(new Error(`port ${boundPort} is taken`), { code: 'EADDRINUSE' }));
    }
    this.#listeners.set(boundPort, onConnection);
    return Promise.resolve({
      port: boundPort,
      close: async () => {
        this.#listeners.delete(boundPort);
      },
    });
  }

  connect(_host: string, port: number): Promise<NetworkSocket> {
    const onConnection = this.#listeners.get(port);
    if (onConnection === undefined) {
      return Promise.reject(Object.assign(new Error(`port ${port} is closed`), { code: 'ECONNREFUSED' }));
    }
    const server = `127.0.0.1:${port}`;
    const client = `127.0.0.1:${this.#nextPort++}`;
    const clientSocket = new SimSocket(this.#clock, { local: client, remote: server });
    const serverSocket = new SimSocket(this.#clock, { local: server, remote: client });
    SimSocket.pair(clientSocket, serverSocket);
    onConnection(serverSocket);
    return Promise.resolve(clientSocket);
  }
}
