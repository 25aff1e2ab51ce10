import type { Json } from '#core/events/events.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';

/** Creates two connected in-process transports. Messages are serialised as JSON, as they are on a socket. */
export function createTransportPair(): readonly [LabTransport, LabTransport] {
  const left = new InMemoryTransport();
  const right = new InMemoryTransport();
  left.peer = right;
  right.peer = left;
  return [left, right];
}

class InMemoryTransport implements LabTransport {
  peer: InMemoryTransport | undefined;
  readonly #buffered: Json[] = [];
  #listener: ((message: Json) => void) | undefined;
  #onClose: (() => void) | undefined;
  #isClosed = false;

  send(message: Json): void {
    const text = JSON.stringify(message);
    queueMicrotask(() => this.peer?.receive(JSON.parse(text)));
  }

  onMessage(listener: (message: Json) => void): void {
    this.#listener = listener;
    for (const message of this.#buffered.splice(0)) listener(message);
  }

  onClose(listener: () => void): void {
    this.#onClose = listener;
  }

  close(): void {
    this.end();
    this.peer?.end();
  }

  receive(message: Json): void {
    if (this.#isClosed) return;
    if (this.#listener === undefined) this.#buffered.push(message);
    else this.#listener(message);
  }

  end(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClose?.();
  }
}
