/** Separates a recipe, the demo and the sandbox, which share the lab's cluster and history. */

import { isExternalProcess } from '#core/base/external-process.ts';
import type { TopicState } from '#core/events/cluster-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { TopicSpan } from '#core/lab-api/views/story-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { listEventNames } from '#core/snapshot/scope/narrow-history.ts';
import type { NameSelection } from '#core/snapshot/source/resolve-selection.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { findHistory, listHistories, listRecordedEvents, type Recording } from '../sources/recording.ts';
import { listMoments } from '../views/moments/list-moments.ts';

/** The part of a lab that belongs to one run. */
export interface RunScope extends NameSelection {
  /** The last position before the run at which something else happened, or 0. */
  readonly afterSeq: Seq;
}

/** Returns the scope of a recipe, of the demo or of the whole sandbox. */
export function findRunScope(lab: LabContext, run: RecordedRun | 'sandbox'): RunScope {
  lab.stateReporter.flush();
  if (run === 'sandbox') return findSandboxScope(lab);
  const { topics, sinceSeq, startedAtMs } = run;
  return { afterSeq: sinceSeq, topics, transactionalIds: [], start: { sinceSeq, startedAtMs } };
}

/** The sandbox's run is what the sandbox shows: everything that the demo does not own, including external programs. */
function findSandboxScope(lab: LabContext): RunScope {
  const histories = listHistories(lab);
  const events = lab.listEvents();
  const topics = listLastTopicStates(lab);
  const includesTopic = (topic: string) => topics.get(topic)?.workspace !== 'demo';
  const isOfDemo = (event: AnyEvent) =>
    findWorkspace(lab, event) === 'demo' ||
    listEventNames(event, { findFrame: (frame) => lab.frames.get(frame) }).some(([kind, name]) =>
      kind === 'topic'
        ? !includesTopic(name)
        : kind === 'transactionalId' &&
          findHistory(lab, event.seq)?.cluster.transactionalIds.get(name, event.seq)?.workspace === 'demo',
    );
  const startSeq = Math.min(...histories.map((history) => findSandboxStart(history, includesTopic)));
  return {
    afterSeq: events.findLast((event) => event.seq < startSeq && isOfDemo(event))?.seq ?? 0,
    topics: [...topics.keys()].filter((topic) => includesTopic(topic) && !isInternalTopic(topic)),
    ownsEvent: (event) =>
      (event.type === 'fault.added' || findWorkspace(lab, event) !== undefined) && !isOfDemo(event),
    // The IDs and groups follow from the topics and clients, so those of a topic that an earlier visit deleted are left out.
    transactionalIds: [],
  };
}

/** Returns the workspace of the client that an event is about, or `external`. */
function findWorkspace(recording: Recording, { data, seq }: AnyEvent): string | undefined {
  const id = 'process' in data ? data.process : 'clientId' in data && recording.findProcessId(data.clientId);
  if (!id) return undefined;
  return isExternalProcess(id) ? 'external' : findHistory(recording, seq)?.processes.find(id, seq)?.workspace;
}

/** A recorded topic in its last state. */
type RecordedTopic = TopicState & TopicSpan;

/**
 * Returns each recorded topic, including the deleted ones. Topics of the same name are listed oldest first. A topic of the demo that an
 * external client wrote to moves to the sandbox when that demo ends.
 */
export function listTopicLifetimes(recording: Recording): readonly RecordedTopic[] {
  const histories = listHistories(recording);
  const events = listRecordedEvents(recording);
  const { cluster, last } = recording.history;
  const states = [
    ...histories.flatMap(({ cluster, first }) =>
      cluster.listTopics(first).map((state) => ({ state, seq: first })),
    ),
    ...events.flatMap(({ type, data, seq }) =>
      type === 'topic.described' && data.state ? { state: data.state, seq } : [],
    ),
    ...cluster.listTopics().map((state) => ({ state, seq: last })),
  ].sort((a, b) => a.seq - b.seq);
  const deletions = events.flatMap(({ type, data, seq }) =>
    type === 'topic.deleted' ? { ...data, seq } : [],
  );
  const replaced: RecordedTopic[] = [];
  const latest = new Map<string, RecordedTopic>();
  for (const { state, seq } of states) {
    const previous = latest.get(state.name);
    let sinceSeq = previous?.sinceSeq;
    if (previous !== undefined && previous.id !== state.id) {
      // The deletion itself may have left the recording.
      const deletion = deletions.findLast((each) => each.topic === state.name && each.seq <= seq);
      sinceSeq = deletion !== undefined && deletion.seq > (sinceSeq ?? 0) ? deletion.seq : seq;
      replaced.push({ ...previous, endSeq: sinceSeq });
    }
    latest.set(state.name, { ...state, sinceSeq });
  }
  return [...replaced, ...latest.values()];
}

/** Returns the latest recorded topic of each name. */
export function listLastTopicStates(recording: Recording): ReadonlyMap<string, TopicState> {
  return new Map(listTopicLifetimes(recording).map((topic) => [topic.name, topic]));
}

/** Returns the position at which a client or a fault first acted outside the demo, or Infinity. */
function findSandboxStart(history: History, includesTopic: (topic: string) => boolean): Seq {
  const isOutsideDemo = (processId: string | null | undefined, at: Seq) =>
    history.processes.find(processId ?? '', at)?.workspace !== 'demo';
  const request = history
    .listEntries()
    .find(
      (entry) =>
        entry.kind === 'requestReceived' &&
        entry.request.processId !== null &&
        isOutsideDemo(entry.request.processId, entry.seq),
    );
  const moment = listMoments(history).find(({ entry, processId, partition }) =>
    partition ? includesTopic(partition.topic) : isOutsideDemo(processId, entry.seq),
  );
  return Math.min(request?.seq ?? Infinity, moment?.startSeq ?? Infinity);
}
