import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Listener, Network, NetworkSocket } from '#core/base/network.ts';

const LOOPBACK = '127.0.0.1';

/**
 * A TCP connection. The first write corks the socket until the next tick, so that writes in the same tick share one
 * system call.
 */
class NodeSocket implements NetworkSocket {
  readonly remoteAddress: string;
  readonly localAddress: string;
  readonly #socket: Socket;
  #isCorked = false;
  #error: Error | undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    this.remoteAddress = `${socket.remoteAddress ?? LOOPBACK}:${socket.remotePort ?? 0}`;
    this.localAddress = `${socket.localAddress ?? LOOPBACK}:${socket.localPort ?? 0}`;
    socket.setNoDelay(true);
    // Without an error listener, a connection reset would crash the process. `onClose` reports the error.
    socket.on('error', (error) => {
      this.#error = error;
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

  onDrain(listener: () => void): void {
    this.#socket.on('drain', listener);
  }

  write(chunks: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (socket.destroyed || socket.writableEnded) return true;
    if (!this.#isCorked) {
      this.#isCorked = true;
      socket.cork();
      process.nextTick(this.#uncork);
    }
    let canWriteMore = true;
    for (const chunk of chunks) canWriteMore = socket.write(chunk);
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

/** A TCP `Network` that listens only on 127.0.0.1 but can connect to any host. */
export class NodeNetwork implements Network {
  listen(port: number, onConnection: (socket: NetworkSocket) => void): Promise<Listener> {
    const server = createServer((socket) => onConnection(new NodeSocket(socket)));
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, LOOPBACK, () => {
        server.off('error', reject);
        resolve({ port: getPort(server), close: () => stopListening(server) });
      });
    });
  }

  connect(host: string, port: number): Promise<NetworkSocket> {
    return new Promise((resolve, reject) => {
      const socket = connect({ host, port });
      socket.once('error', reject);
      socket.once('connect', () => {
        socket.off('error', reject);
        resolve(new NodeSocket(socket));
      });
    });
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
