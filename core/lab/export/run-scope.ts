/** Separates the current run of the demo from the sandbox, which share the lab's cluster and history. */
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { ExportedRun } from '#core/lab-api/views/snapshot-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { getEventTopics } from '#core/snapshot/archive/timeline.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { Recording } from '../sources/recording.ts';
import { listMoments } from '../views/story/list-moments.ts';

/** The part of a lab that belongs to one run. */
export interface RunScope {
  /** The last position before the run at which something else happened, or 0. */
  readonly afterSeq: Seq;
  includesTopic(topic: string): boolean;
  includesEvent(event: AnyEvent): boolean;
}

/** The topic and the start time (epoch ms) of the demo's current run. */
export interface DemoRunStart {
  readonly topic: string;
  readonly startedAtMs: number;
}

/** Returns the scope of a run, or undefined for the demo if it has none. */
export function findRunScope(
  lab: LabContext,
  run: ExportedRun,
  demo: DemoRunStart | undefined,
): RunScope | undefined {
  lab.stateReporter.flush();
  const { history } = lab;
  const events = lab.listEvents();
  if (run === 'demo') {
    if (demo === undefined) return undefined;
    const includesTopic = (topic: string) => isInternalTopic(topic) || topic === demo.topic;
    const includesEvent = createEventFilter(lab, run, includesTopic);
    const earlier = events.filter(({ atMs }) => atMs < demo.startedAtMs);
    const hasOtherActivity = earlier.some(
      (event) => event.type === 'process.started' || !includesEvent(event),
    );
    return { afterSeq: hasOtherActivity ? (earlier.at(-1)?.seq ?? 0) : 0, includesTopic, includesEvent };
  }
  const demoTopics = listDemoTopics(history, events);
  const includesTopic = (topic: string) => !demoTopics.has(topic);
  const includesEvent = createEventFilter(lab, run, includesTopic);
  const startSeq = findSandboxStart(history, includesTopic);
  const afterSeq = events.findLast((event) => event.seq < startSeq && !includesEvent(event))?.seq ?? 0;
  return { afterSeq, includesTopic, includesEvent };
}

/** Returns a test that decides by an event's user topics, or else by its lab process, or else by its transactional ID. */
function createEventFilter(
  recording: Recording,
  run: ExportedRun,
  includesTopic: (topic: string) => boolean,
): (event: AnyEvent) => boolean {
  const { history, frames } = recording;
  return (event) => {
    const data: { readonly [field: string]: unknown } = event.data;
    const { process, clientId, transactionalId } = data;
    const id = process ?? (typeof clientId === 'string' ? recording.findProcessId(clientId) : null);
    const owner = history.processes.find(String(id), event.seq)?.workspace;
    const frameTopics = event.type === 'frame.exchanged' ? (frames.get(event.data.frame)?.topics ?? []) : [];
    const topics = [...getEventTopics(data), ...frameTopics].filter((topic) => !isInternalTopic(topic));
    if (topics.length > 0) return topics.every(includesTopic);
    if (owner !== undefined) return owner === run;
    // An external client that joins the demo has an ID of the sandbox, so the demo keeps those.
    return (
      run === 'demo' ||
      history.cluster.transactionalIds.get(String(transactionalId), event.seq)?.workspace !== 'demo'
    );
  };
}

/** Returns the topics whose last owner was the demo. One that an external client wrote to has moved to the sandbox. */
function listDemoTopics(history: History, events: readonly AnyEvent[]): ReadonlySet<string> {
  const described = events.flatMap(({ type, data }) => (type === 'topic.described' && data.state) || []);
  const owners = new Map(
    [...described, ...history.cluster.listTopics(history.last)].map(({ name, workspace }) => [
      name,
      workspace,
    ]),
  );
  return new Set([...owners.keys()].filter((name) => owners.get(name) === 'demo'));
}

/** Returns the position at which a client or a fault first acted outside the demo, or Infinity. */
function findSandboxStart(history: History, includesTopic: (topic: string) => boolean): Seq {
  const isOutsideDemo = (process: string | null | undefined, at: Seq) =>
    history.processes.find(process ?? '', at)?.workspace !== 'demo';
  const request = history
    .listEntries()
    .find(
      (entry) =>
        entry.kind === 'requestReceived' &&
        entry.request.process !== null &&
        isOutsideDemo(entry.request.process, entry.seq),
    );
  const moment = listMoments(history).find(({ entry, process, partition }) =>
    partition ? includesTopic(partition.topic) : isOutsideDemo(process, entry.seq),
  );
  return Math.min(request?.seq ?? Infinity, moment?.entry.seq ?? Infinity);
}
