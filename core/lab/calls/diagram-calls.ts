import { Task } from '#core/base/task.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import { buildProducerDiagram } from '../diagrams/producer-diagram.ts';
import { buildReplicaView } from '../diagrams/replica/replica-view.ts';
import { buildSequenceView } from '../diagrams/sequence/sequence-view.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers that build diagrams from recorded events. */
export function createDiagramCalls(lab: Lab): NamespaceHandlers<'diagrams'> {
  const findLiveCluster = ({ runId, untilSeq }: DiagramScope) =>
    runId === null && untilSeq === null ? lab.cluster : undefined;
  const getRunLab = (runId: number | null) =>
    (runId === null ? undefined : lab.scenarios.findRecording(runId)?.lab) ?? lab;
  return {
    'diagrams.replicas': (query) =>
      buildReplicaView(
        lab.recordedEvents(query.runId),
        query,
        findLiveCluster(query),
        new Task({ clock: lab.clock }),
      ),
    'diagrams.producer': (scope) => buildProducerDiagram(lab.recordedEvents(scope.runId), scope),
    'diagrams.sequence': (query) =>
      buildSequenceView(
        lab.recordedEvents(query.runId),
        query,
        {
          findProcessId: (clientId) => getRunLab(query.runId).processes.findProcessId(clientId),
          epochHistory: getRunLab(query.runId).epochHistory,
          startedAtMs: lab.startedAtMs,
          live: findLiveCluster(query),
        },
        new Task({ clock: lab.clock }),
      ),
  };
}
