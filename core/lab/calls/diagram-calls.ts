import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { buildProducerDiagram } from '../views/diagrams/producer-diagram.ts';
import { buildReplicaView } from '../views/diagrams/replica/replica-view.ts';
import { buildSequenceView } from '../views/diagrams/sequence/sequence-view.ts';
import { takeStoredPreviews } from '../views/stored-previews.ts';
import { addBrokerCauses } from '../views/system/causes.ts';
import { buildSystemView } from '../views/system/system-view.ts';
import type { SourceAccess, SourceQueries } from './source-queries.ts';

/** The queries that draw a source's history. */
export const DIAGRAM_QUERIES: SourceQueries<'diagrams'> = {
  'diagrams.system': async (_, { getSource }) => {
    const { state } = await getSource();
    if (state === undefined) return null;
    return takeStoredPreviews(addBrokerCauses(state, buildSystemView(state)), getSource);
  },
  'diagrams.replicas': async (query, access) => {
    const { history, live } = await readDrawn(access, query);
    return takeStoredPreviews(buildReplicaView(history, query, live), access.getSource);
  },
  'diagrams.producer': async (scope, access) =>
    takeStoredPreviews(buildProducerDiagram((await readDrawn(access)).history, scope), access.getSource),
  'diagrams.sequence': async (query, access) => {
    const { history, startedAtMs, live } = await readDrawn(access, query);
    const view = buildSequenceView(history, query, { startedAtMs, live: live?.metadata });
    return takeStoredPreviews(view, access.getSource);
  },
};

/** Returns the source's whole history, and its cluster if the diagram follows the present of a running one. */
async function readDrawn(access: SourceAccess, { source, at }: SourceRef = {}) {
  const { cluster, readRecording } = await access.getSource({});
  const recording = await readRecording();
  if (recording === null) throw labError('NO_HISTORY', labMessage('lab.noDiagram'));
  const { history, startedAtMs } = recording;
  return { history, startedAtMs, live: source === undefined && at === undefined ? cluster : undefined };
}
