import { TaskCancelledError } from '#core/base/task.ts';
import { ADMIN_CONFIG } from '#core/config/client/admin-config.ts';
import { readClientConfig } from '#core/config/client/read-client-config.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import type { ClientPlatform } from './client-platform.ts';
import { ConnectionError, isFatalConnectionError } from './connection-error.ts';
import { connectionMessage } from './connection-messages.ts';
import { createClientCore } from './network/client-core.ts';
import { formatAddress, type Node } from './network/cluster.ts';
import type { NetworkClient } from './network/network-client.ts';
import { getSecurityProtocol, type SecuritySettings } from './security/connection-settings.ts';

const TIMEOUT_MS = 10_000;

/**
 * Verifies that one bootstrap address and one advertised address accept requests. Each is tried once, so a wrong
 * address or protocol is reported at once, whereas a client would retry until its timeout.
 * @throws {ConnectionError} With the most specific reason found.
 * @throws {TaskCancelledError} If `signal` is aborted.
 */
export async function checkConnection(
  platform: ClientPlatform,
  bootstrap: string,
  signal?: AbortSignal,
): Promise<void> {
  if (signal?.aborted) throw new TaskCancelledError();
  const config = readClientConfig(ADMIN_CONFIG, {
    'bootstrap.servers': bootstrap,
    'request.timeout.ms': String(TIMEOUT_MS),
  });
  const { client, metadata } = createClientCore(platform, config, {
    clientId: 'fencepost-connection-check',
    maxInFlightRequests: 1,
    observer: {},
    allowAutoTopicCreation: false,
    metadataTopics: () => [],
  });
  const close = (): void => client.close();
  const probe = (nodes: readonly Node[]) =>
    awaitFirstSuccess(nodes.map((node) => fetchBrokers(client, node, platform.security)));
  signal?.addEventListener('abort', close);
  try {
    const brokers = await probe(metadata.nodes);
    if (brokers.length > 0) await probe(brokers);
  } catch (error) {
    throw signal?.aborted ? new TaskCancelledError() : error;
  } finally {
    signal?.removeEventListener('abort', close);
    close();
  }
}

async function awaitFirstSuccess<T>(attempts: readonly Promise<T>[]): Promise<T> {
  try {
    return await Promise.any(attempts);
  } catch (error) {
    const { errors } = error as AggregateError;
    throw errors.find(isFatalConnectionError) ?? errors[0];
  }
}

async function fetchBrokers(
  client: NetworkClient,
  node: Node,
  security: SecuritySettings = {},
): Promise<readonly Node[]> {
  try {
    const { body } = await client.request(node, {
      api: Metadata,
      body: { topics: [], allowAutoTopicCreation: false },
    });
    return body.brokers.map(({ nodeId, host, port }) => ({ id: nodeId, host, port }));
  } catch (error) {
    if (error instanceof KafkaError && error.error === 'UNSUPPORTED_VERSION') {
      // A KRaft controller responds to ApiVersions, but does not list Metadata.
      const message = connectionMessage('connection.notABroker', { address: formatAddress(node) });
      throw new ConnectionError('settings', message);
    }
    if (error instanceof ConnectionError || security.sasl !== undefined) throw error;
    if (!(error instanceof KafkaError) || error.error !== 'NETWORK_EXCEPTION') throw error;
    // A SASL listener responds to ApiVersions, then disconnects at any other unauthenticated request.
    const params = { address: formatAddress(node), protocol: `SASL_${getSecurityProtocol(security)}` };
    throw new ConnectionError('sasl', connectionMessage('connection.saslRequired', params));
  }
}
