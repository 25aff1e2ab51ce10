import { Task, type TaskControl, withEitherSignal } from '#core/base/task.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { CallName, LabHandlers } from '#core/lab-api/contract.ts';
import type { Sequenced } from '#core/lab-api/views/lab-views.ts';
import type { Lab } from '../lab.ts';
import { withUserErrors } from '../sources/files/log-source-registry.ts';
import type { LogSource } from '../sources/logs/log-source.ts';
import type { Recording } from '../sources/recording.ts';
import type { Source } from '../sources/source.ts';

/** The handlers of the calls in the given namespaces, such as `logs` for `logs.*`. */
export type NamespaceHandlers<Namespace extends string> = Pick<
  LabHandlers,
  Extract<CallName, `${Namespace}.${string}`>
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

/**
 * Returns a function that runs `use` on the log source that a call names. Closing the source cancels `use`, and failures
 * become user-facing errors.
 */
export function createSourceReader(lab: Lab) {
  return async <T>(
    ref: SourceRef,
    use: (logs: LogSource, task: Task, source: Source) => Promise<T>,
    control: TaskControl = {},
  ): Promise<T> => {
    const source = await lab.getSource(ref);
    const { logs } = source;
    return withEitherSignal(control.signal, logs.signal, (signal) =>
      withUserErrors(logs.path, () => use(logs, new Task({ ...control, clock: lab.clock, signal }), source)),
    );
  };
}

/** Returns the recorded events and requests of the source that a call names, or null if it has only logs. */
export async function readRecording(lab: Lab, ref: SourceRef): Promise<Recording | null> {
  return (await lab.getSource(ref)).readRecording();
}
