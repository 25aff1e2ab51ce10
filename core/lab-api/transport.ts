/**
 * RPC messages and the transport interface. Transports treat messages as opaque: a MessagePort in Electron, a loopback
 * WebSocket in a browser, and in-memory queues in tests.
 */
import type { TaskProgress } from '#core/base/task.ts';
import type { EventBatch } from '#core/events/event-feed.ts';
import type { Json } from '#core/events/events.ts';
import type { LabFailure } from './views/lab-views.ts';

/** A bidirectional channel that delivers each message once and in order. */
export type LabTransport = {
  send(message: Json): void;
  /** Sets the only message listener. Messages received earlier are delivered to it first. */
  onMessage(listener: (message: Json) => void): void;
  /** Sets a listener that is called once, when either side closes the transport. */
  onClose(listener: () => void): void;
  close(): void;
};

/** A message from the renderer. `subscribe` replaces any earlier subscription; `ack` acknowledges one event batch. */
export type WindowMessage =
  | { readonly kind: 'call'; readonly id: number; readonly name: string; readonly input: Json }
  | { readonly kind: 'cancel'; readonly id: number }
  | { readonly kind: 'subscribe'; readonly sinceSeq: number }
  | { readonly kind: 'unsubscribe' }
  | { readonly kind: 'ack' };

/** A message from the lab: a response, a call's progress or an event batch. */
export type ServerMessage =
  | { readonly kind: 'response'; readonly id: number; readonly ok: true; readonly value: Json }
  | { readonly kind: 'response'; readonly id: number; readonly ok: false; readonly failure: LabFailure }
  | { readonly kind: 'progress'; readonly id: number; readonly progress: TaskProgress }
  | { readonly kind: 'events'; readonly batch: EventBatch };

/** The maximum size of a WebSocket message to the lab, which closes the connection after a larger one. */
export const MESSAGE_BYTES_MAX = 1024 * 1024;
