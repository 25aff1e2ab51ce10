import type { ExternalClient } from '#core/history/handlers/external-clients.ts';
import { createExternalProcessId } from '#core/lab-api/process-id.ts';
import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { LabState } from '../sources/lab-state.ts';
import { compareEpoch } from './client-status.ts';

/** Returns the clients outside the lab, in order of appearance. An application's consumer is part of its producer's entry. */
export function listExternalClients(state: LabState): readonly ExternalClientView[] {
  const { history, at } = state;
  const { externalClients, epochs } = history;
  const clients = externalClients.list(at);
  const entries = clients.map((client) => ({ client, consumer: findConsumer(client, clients) }));
  return entries
    .filter(({ client }) => !entries.some(({ consumer }) => consumer === client))
    .map(({ client, consumer }) => {
      const { clientId, producer, transactionalId } = client;
      const id = createExternalProcessId(clientId);
      const own = producer && epochs.findFencing(producer.producerId, producer.epoch, at);
      return {
        ...client,
        ...(consumer && {
          role: 'processor' as const,
          groupId: consumer.groupId ?? client.groupId,
          isConnected: client.isConnected || consumer.isConnected,
          topics: [...new Set([...client.topics, ...consumer.topics])],
        }),
        heldEpoch:
          producer && transactionalId !== null ? compareEpoch(id, transactionalId, producer, state) : null,
        consumerClientId: consumer?.clientId ?? null,
        offsetCommit: findOffsetCommit(client, consumer ?? client),
        fencing: own ?? epochs.findFencingBy(id, at) ?? null,
      };
    });
}

/** Returns the consumer that shares a producer's OS process. With several of either, their pairing is unknown. */
function findConsumer(
  producer: ExternalClient,
  clients: readonly ExternalClient[],
): ExternalClient | undefined {
  const siblings = clients.filter(
    ({ osPid, role }) => osPid !== null && osPid === producer.osPid && role !== null,
  );
  const producers = siblings.filter(({ role }) => role !== 'consumer');
  const readers = siblings.filter(({ role }) => role === 'consumer');
  // Kafka Streams has a second consumer, without a group, that restores its state.
  const consumers = readers.length > 1 ? readers.filter(({ groupId }) => groupId !== null) : readers;
  return producers.length === 1 && producers[0] === producer && consumers.length === 1
    ? consumers[0]
    : undefined;
}

function findOffsetCommit(
  producer: ExternalClient,
  consumer: ExternalClient,
): ExternalClientView['offsetCommit'] {
  for (const { commitApi: api, clientId } of [producer, consumer]) if (api !== null) return { api, clientId };
  const commitsDirectly = producer.transactionalId === null && consumer.groupId !== null;
  return commitsDirectly ? { api: 'OffsetCommit', clientId: consumer.clientId } : null;
}
