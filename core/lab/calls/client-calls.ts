import { toConsumerProcess } from '#core/lab-api/consumer-process.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { rejectInternalTopic } from '../commands/sandbox-topics.ts';
import type { Lab } from '../lab.ts';
import { listExternalClients } from '../views/external-client-views.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { startProcess } from './producer-calls.ts';
import type { SourceQueries } from './source-queries.ts';

/** The query that lists external clients. */
export const CLIENT_QUERIES: SourceQueries<'clients'> = {
  'clients.external': async (_, { getSource }) => {
    const { state, lastSeq } = await getSource();
    return { seq: lastSeq, value: state === undefined ? [] : listExternalClients(state) };
  },
};

/** Returns the handlers for the sandbox's consumers and processors. */
export function createClientCalls(lab: Lab): NamespaceHandlers<'consumers'> {
  return {
    'consumers.start': async ({ output, ...input }) => {
      const source = { topic: input.topic, transactionalId: null };
      for (const resources of [source, output ?? source]) {
        rejectInternalTopic(resources.topic);
        lab.workspaces.checkAccess('sandbox', resources);
      }
      if (output !== null && findDownstreamTopics(lab, output.topic).has(input.topic))
        throw labError(
          'BAD_INPUT',
          labMessage('lab.processorLoop', { topic: output.topic }),
          'hint.differentName',
        );
      return startProcess(lab, toConsumerProcess({ ...input, output }), 'sandbox');
    },
    'consumers.setCommitMode': ({ process: processId, commitMode }) =>
      lab.processes.get(processId).setCommitMode(commitMode),
  };
}

/** Returns a topic and all topics that its records reach through the lab's processors. */
function findDownstreamTopics({ processes }: Lab, start: string): ReadonlySet<string> {
  const topics = new Set([start]);
  for (const topic of topics) {
    for (const { settings } of processes.all())
      if (settings.consumer?.topic === topic) topics.add(settings.topic);
  }
  return topics;
}
