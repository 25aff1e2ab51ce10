/** Separates a recipe, the demo and the sandbox, which share the lab's cluster and history. */

import { isExternalProcess } from '#core/base/external-process.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { listEventNames } from '#core/snapshot/scope/narrow-history.ts';
import type { RunSelection } from '#core/snapshot/source/resolve-selection.ts';
import { findHistory, listHistories, type Recording } from '../../recording/recording.ts';
import { listTopicLifetimes } from '../../recording/topic-lifetimes.ts';
import type { LabContext } from '../../runs/lab-context.ts';
import { listMoments } from '../../views/moments/list-moments.ts';

/** The part of a lab that belongs to one run. */
export interface RunScope extends RunSelection {
  /** The last position before the run at which something else happened, or 0. */
  readonly afterSeq: Seq;
}

/** Returns the scope of a recipe, of the demo or of the whole sandbox. */
export function findRunScope(lab: LabContext, run: RecordedRun | 'sandbox'): RunScope {
  lab.stateReporter.flush();
  if (run === 'sandbox') return findSandboxScope(lab);
  const { topics, sinceSeq, endSeq = Infinity, startedAtMs } = run;
  return {
    afterSeq: sinceSeq,
    hasTopic: ({ name, firstSeq, deletedSeq = Infinity }) =>
      topics.includes(name) && firstSeq <= endSeq && deletedSeq > sinceSeq,
    start: { sinceSeq, startedAtMs, endSeq },
  };
}

/** The sandbox's run is what the sandbox shows: everything that the demo does not own, including external programs. */
function findSandboxScope(lab: LabContext): RunScope {
  const histories = listHistories(lab);
  const events = lab.listEvents();
  const topics = new Map(listTopicLifetimes(lab).map((topic) => [topic.name, topic]));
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
    hasTopic: ({ name, workspace }) =>
      workspace !== undefined && workspace !== 'demo' && !isInternalTopic(name),
    ownsEvent: (event) =>
      (event.type === 'fault.added' || findWorkspace(lab, event) !== undefined) && !isOfDemo(event),
  };
}

/** Returns the workspace of the client that an event is about, or `external`. */
function findWorkspace(recording: Recording, { data, seq }: AnyEvent): string | undefined {
  const id = 'process' in data ? data.process : 'clientId' in data && recording.findProcessId(data.clientId);
  if (!id) return undefined;
  return isExternalProcess(id) ? 'external' : findHistory(recording, seq)?.processes.find(id, seq)?.workspace;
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
