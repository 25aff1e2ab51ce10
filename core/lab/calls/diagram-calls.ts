import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { Lab } from '../lab.ts';
import { findWriteOutcome } from '../views/diagrams/outcome/write-outcome.ts';
import { buildProducerDiagram } from '../views/diagrams/producer-diagram.ts';
import { buildReplicaView } from '../views/diagrams/replica/replica-view.ts';
import { buildSequenceView } from '../views/diagrams/sequence/sequence-view.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers that draw a source's history. */
export function createDiagramCalls(lab: Lab): NamespaceHandlers<'diagrams'> {
  const findLive = ({ source, at }: DiagramScope) =>
    source === undefined && at === undefined ? lab.cluster : undefined;
  const getHistory = async ({ source }: SourceRef) => {
    const recording = await (await lab.getSource({ source })).readRecording();
    if (recording !== null) return recording.history;
    throw labError('BAD_INPUT', labMessage('lab.noDiagram'));
  };
  return {
    'diagrams.outcome': async (query) => findWriteOutcome(await getHistory(query), query.clientId, query.at),
    'diagrams.replicas': async (query) => buildReplicaView(await getHistory(query), query, findLive(query)),
    'diagrams.producer': async (scope) => buildProducerDiagram(await getHistory(scope), scope),
    'diagrams.sequence': async (query) =>
      buildSequenceView(await getHistory(query), query, {
        startedAtMs: lab.startedAtMs,
        live: findLive(query)?.metadata,
      }),
  };
}
