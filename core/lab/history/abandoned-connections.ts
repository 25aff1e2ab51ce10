import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';

const CONNECTIONS_MAX = 4_096;

interface Connection {
  readonly nodeId: number;
  readonly clientId: string | null;
  hasTimedOut?: boolean;
  isAbandoned?: boolean;
}

/**
 * Tracks the connections that a producer closed after a Produce request to a paused broker timed out. The broker still
 * reads the request from the socket when it resumes, possibly after the retry has succeeded elsewhere.
 */
export class AbandonedConnections {
  readonly #connections = new BoundedMap<number, Connection>(CONNECTIONS_MAX);
  readonly #pausedNodeIds = new Set<number>();

  has(connection: number): boolean {
    return this.#connections.get(connection)?.isAbandoned ?? false;
  }

  apply({ type, data, nodeId }: AnyEvent): void {
    if (type === 'producer.requestFailed') {
      if (
        data.api !== 'Produce' ||
        data.error !== 'REQUEST_TIMED_OUT' ||
        !this.#pausedNodeIds.has(data.nodeId)
      )
        return;
      for (const connection of this.#connections.values())
        connection.hasTimedOut ||= connection.nodeId === data.nodeId && connection.clientId === data.clientId;
    }
    if (nodeId === undefined) return;
    if (type === 'broker.stateChanged') {
      if (data.state === 'paused') this.#pausedNodeIds.add(nodeId);
      else this.#pausedNodeIds.delete(nodeId);
    } else if (type === 'frame.received' || type === 'frame.exchanged') {
      const connection = this.#connections.get(data.connection);
      if (connection === undefined)
        this.#connections.set(data.connection, { nodeId, clientId: data.clientId });
      // The client's bootstrap and consumer connections carry no Produce requests, and remain in use.
      else if (connection.hasTimedOut && data.api === 'Produce') connection.isAbandoned = true;
    }
  }
}
