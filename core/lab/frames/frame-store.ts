import type { CompletedExchange } from '#core/protocol/interceptor.ts';
import { isLabConsumer } from '../consumers/consumer-client-id.ts';

const BYTES_MAX = 32 * 1024 * 1024;
const FRAMES_MAX = 50_000;

/** A request and its response, both without the size prefix. */
export interface StoredFrame {
  readonly frame: number;
  readonly connection: number;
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
}

/**
 * A bounded store of recent request and response bytes for the hex view. Their summaries are in `frame.exchanged`
 * events.
 */
export class FrameStore {
  /** Oldest first. */
  readonly #frames = new Map<number, StoredFrame>();
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(bytesMax = BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  get(frame: number): StoredFrame | undefined {
    return this.#frames.get(frame);
  }

  /** Total size of the stored frames. */
  get sizeBytes(): number {
    return this.#bytes;
  }

  /** Discards all stored exchanges. */
  clear(): void {
    this.#frames.clear();
    this.#bytes = 0;
  }

  /** Stores an exchange and evicts the oldest ones that exceed the limits. Ignores the lab's own consumers. */
  add(exchange: CompletedExchange): void {
    if (isLabConsumer(exchange.clientId)) return;
    const { frame, api, version, requestFrame, responseFrame } = exchange;

    const response = responseFrame === null ? null : Buffer.concat(responseFrame);
    const { connection, receivedAtMs: atMs, tookMs } = exchange;
    const metadata = { frame, connection, atMs, tookMs, apiKey: api.key, version };
    const lostResponse = exchange.lostResponseFrame ? Buffer.concat(exchange.lostResponseFrame) : undefined;
    const added = { ...metadata, request: requestFrame, response, lostResponse };
    // A held request is stored again when it completes.
    this.#delete(frame);
    this.#frames.set(frame, added);
    this.#bytes += countBytes(added);
    for (const oldest of this.#frames.keys()) {
      if (this.#bytes <= this.#bytesMax && this.#frames.size <= FRAMES_MAX) break;
      this.#delete(oldest);
    }
  }

  #delete(frame: number): void {
    const stored = this.#frames.get(frame);
    if (stored !== undefined) this.#bytes -= countBytes(stored);
    this.#frames.delete(frame);
  }
}

function countBytes({ request, response, lostResponse }: StoredFrame): number {
  return request.length + ((response ?? lostResponse)?.length ?? 0);
}
