/**
 * The calls that read a source. Their handlers never receive the lab, so the response for a log snapshot, a directory or a lesson
 * cannot depend on the lab's events, cluster or processes. A handler that needs those takes them from its `Source`.
 */
import type { Clock } from '#core/base/clock.ts';
import { Task, type TaskControl } from '#core/base/task.ts';
import type { ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { CallName, InputOf, LabHandlers, OutputOf } from '#core/lab-api/contract.ts';
import type { Sequenced } from '#core/lab-api/views/lab-views.ts';
import { withUserErrors } from '../backends/files/log-source-registry.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';
import { createSchemaCache } from '../cluster/logs/schema-cache.ts';
import type { Lab } from '../lab.ts';
import type { Recording } from '../recording/recording.ts';
import type { Source } from '../sources/source.ts';

/** The calls that take a `source`, except for those that write files, restart the lab or need its simulator. */
export type SourceQueryName = Exclude<
  { [Name in CallName]: 'source' extends keyof InputOf<Name> ? Name : never }[CallName],
  `snapshots.${string}` | `experiments.${'start' | 'listQuestions' | 'answer'}`
>;

/** The handlers of the source queries in the given namespaces, by default in all. */
export type SourceQueries<Namespace extends string = string> = {
  readonly [Name in Extract<SourceQueryName, `${Namespace}.${string}`>]: (
    input: InputOf<Name>,
    access: SourceAccess,
    control?: TaskControl,
  ) => Promise<OutputOf<Name>>;
};

type Read<T> = (logs: LogSource, task: Task, source: Source) => Promise<T>;

/** The source that one call names, and the services that read it. */
export interface SourceAccess {
  /** The system clock. The times of a source are in its history and its logs. */
  readonly clock: Clock;
  readonly scanWorker: ScanWorker;
  readonly loadSchemas: ReturnType<typeof createSchemaCache>;
  /** Returns the source at the call's position, or at another one. */
  getSource(position?: Pick<SourceRef, 'at'>): Promise<Source>;
  /** Returns the recorded events and requests, or null if the source has only logs. */
  readRecording(): Promise<Recording | null>;
  /** Runs `use` on the source's logs. Closing the source cancels it, and failures become user-facing errors. */
  read<T>(use: Read<T>, control?: TaskControl): Promise<T>;
  /** Like `read`, with the sequence number of the source's latest event before the read. */
  readSequenced<T>(use: Read<T>): Promise<Sequenced<T>>;
}

/** Returns handlers that give each query the source that its input names. */
export function bindSourceQueries(lab: Lab, queries: SourceQueries): Pick<LabHandlers, SourceQueryName> {
  const { clock, scanWorker } = lab;
  const loadSchemas = createSchemaCache(clock);
  function createAccess(ref: SourceRef): SourceAccess {
    const getSource: SourceAccess['getSource'] = ({ at } = ref) => lab.getSource({ source: ref.source, at });
    const read: SourceAccess['read'] = async (use, control = {}) => {
      const source = await getSource();
      const { logs } = source;
      const signal = AbortSignal.any([control.signal, logs.signal].filter((each) => each !== undefined));
      return withUserErrors(logs.path, () => use(logs, new Task({ ...control, clock, signal }), source));
    };
    return {
      clock,
      scanWorker,
      loadSchemas,
      getSource,
      readRecording: async () => (await getSource()).readRecording(),
      read,
      readSequenced: (use) =>
        read(async (logs, task, source) => ({ seq: source.lastSeq, value: await use(logs, task, source) })),
    };
  }
  const handlers = Object.entries(queries).map(([name, query]) => [
    name,
    (input: SourceRef, control?: TaskControl) => query(input as never, createAccess(input), control),
  ]);
  return Object.fromEntries(handlers);
}
