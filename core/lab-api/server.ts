/**
 * The lab's RPC server. Accepts only calls declared in the contract, validates their inputs and starts handlers in
 * arrival order.
 */

import { type GenericSchema, literal, number, object, safeParse, string, unknown, variant } from 'valibot';
import type { Cancel } from '#core/base/clock.ts';
import { verbatim } from '#core/base/message.ts';
import type { TaskControl } from '#core/base/task.ts';
import type { EventBatch, EventFeed } from '#core/events/event-feed.ts';
import type { Json } from '#core/events/events.ts';
import { type CallName, type LabHandlers, labContract } from './contract.ts';
import { createTooLongError, LabError, labError } from './lab-error.ts';
import { labMessage } from './texts/lab-messages.ts';
import type { LabTransport, ServerMessage } from './transport.ts';
import type { LabFailure } from './views/lab-views.ts';

/** Schema of incoming messages. */
const windowMessage = variant('kind', [
  object({ kind: literal('call'), id: number(), name: string(), input: unknown() }),
  object({ kind: literal('cancel'), id: number() }),
  object({ kind: literal('subscribe'), sinceSeq: number() }),
  object({ kind: literal('unsubscribe') }),
  object({ kind: literal('ack') }),
]);

/** The transport and callbacks that `serveLab` needs. */
export interface ServeOptions {
  readonly transport: LabTransport;
  /** Returns the handlers for the next call. */
  readonly getHandlers: () => LabHandlers;
  /** Creates an event feed each time the window subscribes. */
  readonly openFeed: (send: (batch: EventBatch) => void) => EventFeed;
  /** Converts an error thrown by a handler to a user-facing failure. */
  readonly describeFailure: (error: unknown) => LabFailure;
}

/** Serves one window's calls until it disconnects or the returned function is called. */
export function serveLab(options: ServeOptions): Cancel {
  const { transport, getHandlers } = options;
  const send = (message: ServerMessage): void => transport.send(message as Json);
  let feed: EventFeed | undefined;
  const closed = new AbortController();
  const running = new Map<number, AbortController>();

  const handleCall = async (id: number, name: string, input: unknown): Promise<void> => {
    const abort = new AbortController();
    running.set(id, abort);
    // A command finishes even if its window has closed, but nobody would read a query's result.
    const isQuery = Object.hasOwn(labContract, name) && labContract[name as CallName].kind === 'query';
    try {
      const value = await dispatch(getHandlers(), name, input, {
        signal: isQuery ? AbortSignal.any([abort.signal, closed.signal]) : abort.signal,
        onProgress: (progress) => send({ kind: 'progress', id, progress }),
      });
      send({ kind: 'response', id, ok: true, value: value ?? null });
    } catch (error) {
      const failure = error instanceof LabError ? error.failure : options.describeFailure(error);
      send({ kind: 'response', id, ok: false, failure });
    } finally {
      running.delete(id);
    }
  };

  const subscribe = (sinceSeq: number): void => {
    feed?.stop();
    feed = options.openFeed((batch) => send({ kind: 'events', batch }));
    feed.start(sinceSeq);
  };

  transport.onMessage((received) => {
    const parsed = safeParse(windowMessage, received);
    // Disconnect clients that violate the protocol.
    if (!parsed.success) return transport.close();
    const message = parsed.output;
    if (message.kind === 'call') void handleCall(message.id, message.name, message.input);
    else if (message.kind === 'cancel') running.get(message.id)?.abort();
    else if (message.kind === 'subscribe') subscribe(message.sinceSeq);
    else if (message.kind === 'unsubscribe') feed?.stop();
    else feed?.acknowledge();
  });
  transport.onClose(() => {
    feed?.stop();
    closed.abort();
  });
  return () => {
    feed?.stop();
    transport.close();
  };
}

function dispatch(
  handlers: LabHandlers,
  name: string,
  input: unknown,
  control: TaskControl,
): Promise<Json | undefined> | Json | undefined {
  if (!Object.hasOwn(labContract, name)) {
    throw labError('UNKNOWN_CALL', labMessage('lab.unknownCall', { call: JSON.stringify(name) }));
  }
  const call = name as CallName;
  const parsed = safeParse(labContract[call].input as GenericSchema<unknown, Json>, input);
  if (!parsed.success) {
    const [issue] = parsed.issues;
    if (issue.type === 'max_length' && typeof issue.input === 'string') throw createTooLongError();
    const path = issue.path?.map((step) => String(step.key)).join('.') ?? 'input';
    throw labError('BAD_INPUT', verbatim(`${call}: ${path}: ${issue.message}`));
  }
  const handler = handlers[call] as (
    input: Json,
    control: TaskControl,
  ) => Promise<Json | undefined> | Json | undefined;
  return handler(parsed.output, control);
}
