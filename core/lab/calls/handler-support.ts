import type { EventBus } from '#core/events/event-bus.ts';
import type { CallName, LabHandlers } from '#core/lab-api/contract.ts';
import type { Sequenced } from '#core/lab-api/views/lab-views.ts';
import type { SourceQueryName } from './source-queries.ts';

/** The handlers of the calls in the given namespaces, such as `faults` for `faults.*`, except for `SourceQueries`. */
export type NamespaceHandlers<Namespace extends string> = Pick<
  LabHandlers,
  Extract<Exclude<CallName, SourceQueryName>, `${Namespace}.${string}`>
>;

/** Pairs a value that was read in this tick with the sequence number of the latest event. */
export function withSequence<T>(bus: EventBus, value: T): Sequenced<T> {
  return { seq: bus.seq, value };
}

/**
 * Like `withSequence`, for an asynchronous read. Events published during the read are delivered again, which is
 * harmless.
 */
export async function readWithSequence<T>(bus: EventBus, read: () => Promise<T>): Promise<Sequenced<T>> {
  const { seq } = bus;
  return { seq, value: await read() };
}
