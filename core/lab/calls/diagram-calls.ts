import { Task } from '#core/base/task.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { buildProducerDiagram } from '../diagrams/producer-diagram.ts';
import { buildReplicaView } from '../diagrams/replica/replica-view.ts';
import { buildSequenceView } from '../diagrams/sequence/sequence-view.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers that build diagrams from recorded events. */
export function createDiagramCalls(lab: Lab): NamespaceHandlers<'diagrams'> {
  const findLiveCluster = ({ source, untilSeq }: DiagramScope) =>
    source === undefined && untilSeq === null ? lab.cluster : undefined;
  const getLab = async ({ source }: DiagramScope) => {
    const { lab: owner } = await lab.getSource({ source });
    if (owner !== undefined) return owner;
    throw labError('BAD_INPUT', labMessage('lab.noDiagram'));
  };
  return {
    'diagrams.replicas': async (query) =>
      buildReplicaView(
        (await getLab(query)).recordedEvents(),
        query,
        findLiveCluster(query),
        new Task({ clock: lab.clock }),
      ),
    'diagrams.producer': async (scope) => buildProducerDiagram((await getLab(scope)).recordedEvents(), scope),
    'diagrams.sequence': async (query) => {
      const recorded = await getLab(query);
      return buildSequenceView(
        recorded.recordedEvents(),
        query,
        {
          findProcessId: (clientId) => recorded.processes.findProcessId(clientId),
          epochHistory: recorded.epochHistory,
          startedAtMs: lab.startedAtMs,
          live: findLiveCluster(query),
        },
        new Task({ clock: lab.clock }),
      );
    },
  };
}
