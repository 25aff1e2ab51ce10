import type { Cancel } from '#core/base/clock.ts';
import { onAbort, type TaskControl } from '#core/base/task.ts';
import type { EventBatch } from '#core/events/event-feed.ts';
import type { CallName, InputOf, OutputOf } from './contract.ts';
import { LabError, labError } from './lab-error.ts';
import { labMessage } from './texts/lab-messages.ts';
import type { LabTransport, ServerMessage, WindowMessage } from './transport.ts';

interface PendingCall {
  readonly onProgress: TaskControl['onProgress'];
  readonly removeAbortListener: Cancel;
  readonly resolve: (value: never) => void;
  readonly reject: (error: LabError) => void;
}

/** Handles an event batch, which is acknowledged when the promise settles. At most two batches are unacknowledged. */
export type EventBatchListener = (batch: EventBatch) => void | Promise<void>;

const CLUSTER_AREAS =
  /^(demo|broker|faults|consumers|producers|topics|sandbox)\.(?!(list|readList|recentLists|describe|validate|choices|configs)$)/;
const OTHER_CLUSTER_COMMANDS: readonly CallName[] = [
  'lab.startAfresh',
  'lab.setTransactionVersion',
  'transactions.skipToTimeout',
  'doctor.abort',
  'experiments.next',
];

/** Returns whether a call acts on the cluster or its clients. A window that shows an earlier position does not make such calls. */
export function changesCluster(name: CallName): boolean {
  return CLUSTER_AREAS.test(name) || OTHER_CLUSTER_COMMANDS.includes(name);
}

/** The renderer's RPC client. Makes typed calls and receives event batches, acknowledging each once it is processed. */
export class LabClient {
  readonly #transport: LabTransport;
  readonly #pending = new Map<number, PendingCall>();
  readonly #closeListeners = new Set<() => void>();
  #listener: EventBatchListener | undefined;
  #nextId = 1;
  #isClosed = false;

  constructor(transport: LabTransport) {
    this.#transport = transport;
    transport.onMessage((message) => this.#receive(message as unknown as ServerMessage));
    transport.onClose(() => this.#onClosed());
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /**
   * Makes a call and resolves with its result. Aborting `signal` makes a cancellable call clean up and then fail
   * with `CANCELLED`; other calls ignore it.
   *
   * @throws {LabError} If the call fails. The code is `DISCONNECTED` if the connection is closed.
   */
  call<N extends CallName>(
    name: N,
    input: InputOf<N>,
    { signal, onProgress }: TaskControl = {},
  ): Promise<OutputOf<N>> {
    if (this.#isClosed) return Promise.reject(createDisconnectedError());
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#send({ kind: 'call', id, name, input });
      const removeAbortListener = onAbort(signal, () => this.#send({ kind: 'cancel', id }));
      this.#pending.set(id, { resolve, reject, onProgress, removeAbortListener });
    });
  }

  /**
   * Subscribes to the events after `sinceSeq`, usually the `seq` of a query result. Replaces any earlier subscription.
   */
  subscribe(options: { readonly sinceSeq: number; readonly onBatch: EventBatchListener }): Cancel {
    const listener: EventBatchListener = (batch) => options.onBatch(batch);
    this.#listener = listener;
    if (!this.#isClosed) this.#send({ kind: 'subscribe', sinceSeq: options.sinceSeq });
    return () => {
      if (this.#listener !== listener) return;
      this.#listener = undefined;
      if (!this.#isClosed) this.#send({ kind: 'unsubscribe' });
    };
  }

  /** Registers a listener that is called once when the connection closes. */
  onClose(listener: () => void): Cancel {
    this.#closeListeners.add(listener);
    return () => this.#closeListeners.delete(listener);
  }

  close(): void {
    this.#transport.close();
  }

  #send(message: WindowMessage): void {
    this.#transport.send(message);
  }

  #receive(message: ServerMessage): void {
    if (message.kind === 'events') {
      void this.#deliver(message.batch);
      return;
    }
    const pending = this.#pending.get(message.id);
    if (message.kind === 'progress') {
      pending?.onProgress?.(message.progress);
      return;
    }
    this.#pending.delete(message.id);
    pending?.removeAbortListener();
    if (message.ok) pending?.resolve(message.value as never);
    else pending?.reject(new LabError(message.failure));
  }

  /** Delivers a batch and acknowledges it even if the listener throws. The error becomes an unhandled rejection. */
  async #deliver(batch: EventBatch): Promise<void> {
    try {
      await this.#listener?.(batch);
    } finally {
      if (!this.#isClosed) this.#send({ kind: 'ack' });
    }
  }

  #onClosed(): void {
    this.#isClosed = true;
    for (const { reject, removeAbortListener } of this.#pending.values()) {
      removeAbortListener();
      reject(createDisconnectedError());
    }
    this.#pending.clear();
    for (const listener of this.#closeListeners) listener();
  }
}

function createDisconnectedError(): LabError {
  return labError('DISCONNECTED', labMessage('lab.disconnected'), 'hint.restartApp');
}
