import type { ExternalClient } from '#core/history/handlers/external-clients.ts';
import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { LabState } from '../recording/lab-state.ts';
import { compareEpoch } from './client-status.ts';

/** Returns the clients outside the lab, in order of appearance. An application's consumer is part of its producer's entry. */
export function listExternalClients(state: LabState): readonly ExternalClientView[] {
  const { history, at } = state;
  const { externalClients } = history;
  const clients = externalClients.list(at);
  const merged = new Map(
    clients.flatMap((client) => {
      const card = externalClients.findCard(client.id, at, clients);
      return card === client.id ? [] : [[card, client] as const];
    }),
  );
  const consumers = new Set(merged.values());
  return clients
    .filter((client) => !consumers.has(client))
    .map((client) => {
      const { id, producer, transactionalId } = client;
      const consumer = merged.get(id);
      return {
        ...client,
        ...(consumer && {
          role: 'processor' as const,
          groupId: consumer.groupId ?? client.groupId,
          isConnected: client.isConnected || consumer.isConnected,
          hasLeft: client.hasLeft && consumer.hasLeft,
          memberId: consumer.memberId,
          isolation: consumer.isolation,
          topics: [...new Set([...consumer.topics, ...client.topics])],
        }),
        heldEpoch:
          producer && transactionalId !== null ? compareEpoch(id, transactionalId, producer, state) : null,
        consumer: consumer ? { id: consumer.id, clientId: consumer.clientId } : null,
        fencing: producer && (history.epochs.findFencing(producer.producerId, producer.epoch, at) ?? null),
        offsetCommit: findOffsetCommit(client, consumer ?? client),
      };
    });
}

function findOffsetCommit(
  producer: ExternalClient,
  consumer: ExternalClient,
): ExternalClientView['offsetCommit'] {
  for (const { commitApi: api, clientId } of [producer, consumer]) if (api !== null) return { api, clientId };
  const commitsDirectly = producer.transactionalId === null && consumer.groupId !== null;
  return commitsDirectly ? { api: 'OffsetCommit', clientId: consumer.clientId } : null;
}
