import { once } from 'node:events';
import { writevSync } from 'node:fs';
import { connect, createServer, type Server, Socket, type SocketConstructorOpts } from 'node:net';
import type { ConnectOptions, Listener, Network, NetworkSocket } from '#core/base/network.ts';

const LOOPBACK = '127.0.0.1';
/** Receives the reads of all plaintext sockets. It has Node's usual read size. */
const READ_BUFFER = Buffer.allocUnsafeSlow(64 * 1024);

/** A socket with its undocumented handle, which is null once it is closed. On Windows, `fd` is −1. */
type SocketWithHandle = Socket & { _handle: { readonly fd: number } | null };

/**
 * A TCP connection on a Node stream. The first write corks the socket until the next tick, so that writes in the same tick share one
 * system call.
 */
class NodeSocket implements NetworkSocket {
  readonly remoteAddress: string;
  readonly localAddress: string;
  readonly #socket: Socket;
  #isCorked = false;
  #error: Error | undefined;

  /** @param classifyError Returns a more specific error to report in place of a socket error. */
  constructor(socket: Socket, classifyError?: (error: Error) => Error | undefined) {
    this.#socket = socket;
    this.remoteAddress = `${socket.remoteAddress ?? LOOPBACK}:${socket.remotePort ?? 0}`;
    this.localAddress = `${socket.localAddress ?? LOOPBACK}:${socket.localPort ?? 0}`;
    socket.setNoDelay(true);
    // Without an error listener, a connection reset would crash the process. `onClose` reports the error.
    socket.on('error', (error) => {
      this.#error ??= classifyError?.(error) ?? error;
      // A TLS socket stays open after a fatal alert.
      socket.destroy();
    });
  }

  onBytes(listener: (chunk: Buffer) => void): void {
    this.#socket.on('data', listener);
  }

  onClose(listener: (error?: Error) => void): void {
    if (this.#socket.closed) {
      setImmediate(listener, this.#error);
      return;
    }
    this.#socket.once('close', () => listener(this.#error));
  }

  onEnd(listener: () => void): void {
    this.#socket.allowHalfOpen = true;
    this.#socket.once('end', listener);
  }

  onDrain(listener: () => void): void {
    this.#socket.on('drain', listener);
  }

  write(chunks: readonly Uint8Array[], onReleased?: () => void): boolean {
    const socket = this.#socket;
    if (socket.destroyed || socket.writableEnded) return true;
    if (!this.#isCorked) {
      this.#isCorked = true;
      socket.cork();
      process.nextTick(this.#uncork);
    }
    let canWriteMore = true;
    for (const [i, chunk] of chunks.entries())
      canWriteMore = socket.write(chunk, i === chunks.length - 1 ? onReleased : undefined);
    return canWriteMore;
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  end(): void {
    this.#socket.end();
  }

  readonly #uncork = (): void => {
    this.#isCorked = false;
    this.#socket.uncork();
  };
}

/**
 * An unencrypted connection that reads into `READ_BUFFER`. By default Node allocates a buffer for every read, which costs a
 * quarter of the broker's CPU time under a produce load.
 */
class PlaintextSocket extends NodeSocket {
  readonly #socket: Socket;
  #listener: ((chunk: Buffer) => void) | undefined;
  #isPaused = false;
  /** A paused socket reads until it has one chunk, so that it still detects a disconnect. */
  #heldChunk: Buffer | undefined;

  /** @param original A connected socket that has not started reading. It must not be used afterwards. */
  constructor(original: Socket) {
    const socket = reopenWithReadBuffer(original, (size) => this.#receive(READ_BUFFER.subarray(0, size)));
    super(socket);
    this.#socket = socket;
  }

  override onBytes(listener: (chunk: Buffer) => void): void {
    this.#listener = listener;
    process.nextTick(this.#deliverHeldChunk);
  }

  /**
   * Writes directly to the file descriptor if nothing is queued, because Node's stream layer adds about a tenth to the latency of a
   * small request. The stream sends whatever the kernel does not accept, and reports errors.
   */
  override write(chunks: readonly Uint8Array[], onReleased?: () => void): boolean {
    const socket = this.#socket as SocketWithHandle;
    const fd = socket.writableLength > 0 || socket.writableEnded ? -1 : (socket._handle?.fd ?? -1);
    const unwritten = skipBytes(chunks, fd < 0 ? 0 : tryWrite(fd, chunks));
    if (unwritten.length > 0) return super.write(unwritten, onReleased);
    onReleased?.();
    return true;
  }

  override pause(): void {
    this.#isPaused = true;
  }

  override resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    process.nextTick(this.#deliverHeldChunk);
  }

  /** Returns whether reading continues. */
  #receive(chunk: Buffer): boolean {
    if (this.#isPaused || this.#listener === undefined) this.#heldChunk = Buffer.from(chunk);
    else this.#listener(chunk);
    return this.#heldChunk === undefined;
  }

  readonly #deliverHeldChunk = (): void => {
    const chunk = this.#heldChunk;
    if (chunk === undefined || this.#isPaused || this.#socket.destroyed) return;
    this.#heldChunk = undefined;
    if (this.#receive(chunk)) this.#socket.resume();
  };
}

/** Returns the number of bytes written to a non-blocking socket, which is 0 if its buffer is full or the connection has failed. */
function tryWrite(fd: number, chunks: readonly Uint8Array[]): number {
  try {
    return writevSync(fd, chunks);
  } catch {
    return 0;
  }
}

/** Returns the chunks without their first `count` bytes. */
function skipBytes(chunks: readonly Uint8Array[], count: number): Uint8Array[] {
  const remaining: Uint8Array[] = [];
  let start = count;
  for (const chunk of chunks) {
    if (start < chunk.length) remaining.push(chunk.subarray(start));
    start = Math.max(0, start - chunk.length);
  }
  return remaining;
}

/**
 * Moves a connection to a new socket with the `onread` option, which `createServer` does not offer. This uses the
 * undocumented `_handle` property and `handle` option, as Node's own server and cluster modules do.
 */
function reopenWithReadBuffer(original: Socket, callback: (size: number) => boolean): Socket {
  const owner = original as SocketWithHandle;
  const options = { handle: owner._handle as unknown, onread: { buffer: READ_BUFFER, callback } };
  owner._handle = null;
  original.destroy();
  return new Socket(options as SocketConstructorOpts);
}

/** Returns whether this version of Node has the undocumented API that `reopenWithReadBuffer` uses. */
function canMoveHandles(): boolean {
  const handle: unknown = { fd: -1 };
  try {
    const socket = new Socket({ handle, readable: false } as SocketConstructorOpts) as SocketWithHandle;
    return socket._handle === handle && Reflect.set(socket, '_handle', null);
  } catch {
    return false;
  }
}

/** A TCP `Network` on Node's sockets. */
export class NodeNetwork implements Network {
  readonly #canMoveHandles = canMoveHandles();

  listen(port: number, onConnection: (socket: NetworkSocket) => void, host = LOOPBACK): Promise<Listener> {
    const server = createServer({ pauseOnConnect: this.#canMoveHandles }, (socket) =>
      onConnection(this.#canMoveHandles ? new PlaintextSocket(socket) : new NodeSocket(socket)),
    );
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, host, () => {
        // A failed accept, as with EMFILE, affects only that client. Unhandled, it would crash the process.
        server.off('error', reject).on('error', () => undefined);
        resolve({ port: getPort(server), close: () => stopListening(server) });
      });
    });
  }

  async connect(host: string, port: number, { tls, signal }: ConnectOptions = {}): Promise<NetworkSocket> {
    if (tls === undefined && this.#canMoveHandles)
      return new PlaintextSocket(await awaitOpen(connect({ host, port }).pause(), 'connect', signal));
    if (tls === undefined) return new NodeSocket(await awaitOpen(connect({ host, port }), 'connect', signal));
    // Loaded on demand, because node:tls adds to the start-up time of every process.
    const { startTls, toHandshakeError, findCertificateAlert } = await import('./node-tls.ts');
    const transport = await awaitOpen(connect({ host, port }), 'connect', signal);
    try {
      const socket = startTls(transport, host, tls);
      await awaitOpen(socket, 'secureConnect', signal).catch((error: Error) => {
        throw signal?.aborted ? error : toHandshakeError(error, socket);
      });
      return new NodeSocket(socket, findCertificateAlert);
    } catch (error) {
      transport.destroy();
      throw error;
    }
  }
}

/** Waits for a socket to open, and destroys it on failure or cancellation. */
async function awaitOpen(
  socket: Socket,
  event: 'connect' | 'secureConnect',
  signal: AbortSignal | undefined,
): Promise<Socket> {
  // `once` handles only the first error, and an unhandled one would crash the process.
  socket.on('error', () => undefined);
  try {
    await once(socket, event, { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    // A host name with several addresses fails with one error for each.
    throw error instanceof AggregateError ? error.errors[0] : error;
  }
}

function getPort(server: Server): number {
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Resolves once the server no longer accepts connections. The caller must close existing connections. */
function stopListening(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close();
    setImmediate(resolve);
  });
}
