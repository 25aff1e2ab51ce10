/** An inbound or outbound TCP connection. */
export interface NetworkSocket {
  /** e.g. `127.0.0.1:53412`. */
  readonly remoteAddress: string;
  readonly localAddress: string;
  /** Registers a listener for received chunks. A chunk is valid only until the listener returns. */
  onBytes(listener: (chunk: Buffer) => void): void;
  /** Registers a listener that is called once on close. `error` is undefined after a clean close. */
  onClose(listener: (error?: Error) => void): void;
  /**
   * Registers a listener that is called when the peer has stopped sending. The socket then stays writable until `end` is called. Without
   * such a listener, it closes.
   */
  onEnd?(listener: () => void): void;
  /** Registers a listener that is called whenever all pending writes have been passed to the kernel. */
  onDrain(listener: () => void): void;
  /**
   * Sends the chunks in order. Returns false under backpressure; the caller should then wait for `onDrain`.
   * @param onReleased Called when the socket no longer references the chunks. This can happen before `write` returns, or never.
   */
  write(chunks: readonly Uint8Array[], onReleased?: () => void): boolean;
  /** Stops reading until `resume` is called, to apply backpressure. */
  pause(): void;
  resume(): void;
  /** Closes immediately; pending writes may be lost. */
  destroy(): void;
  /** Closes after pending writes. */
  end(): void;
}

/** A listening port. */
export interface Listener {
  readonly port: number;
  close(): Promise<void>;
}

/** TCP networking. */
export interface Network {
  /**
   * Listens on `port` (0 picks a free one) of `host`, which defaults to 127.0.0.1.
   * @throws {Error} with `code` 'EADDRINUSE' when the port is taken.
   */
  listen(port: number, onConnection: (socket: NetworkSocket) => void, host?: string): Promise<Listener>;
  /** Opens a connection. Rejects with a system error that has a `code` such as 'ECONNREFUSED', or a `TlsError`. */
  connect(host: string, port: number, options?: ConnectOptions): Promise<NetworkSocket>;
}

/** Options of an outbound connection. */
export interface ConnectOptions {
  /** If set, the connection uses TLS or fails. */
  readonly tls?: TlsSettings | undefined;
  /** Abandons the attempt. It has no effect on an established connection. */
  readonly signal?: AbortSignal | undefined;
}

/** Client TLS settings. Certificates and the key are unencrypted PEM. */
export type TlsSettings = {
  /** The trusted certificates. Defaults to the public root CAs. */
  readonly ca?: string;
  /** The client's certificate chain for mutual TLS, leaf first. */
  readonly cert?: string;
  readonly key?: string;
  readonly verifiesHostName: boolean;
};

/** A failed TLS handshake. `message` is a short detail, such as the name of the alert. */
export class TlsError extends Error {
  override readonly name = 'TlsError';
  readonly reason:
    | 'untrusted'
    | 'expired'
    | 'hostName'
    | 'certificateRejected'
    | 'tlsNotEnabled'
    | 'tlsFailed';

  constructor(reason: TlsError['reason'], detail: string) {
    super(detail);
    this.reason = reason;
  }
}
