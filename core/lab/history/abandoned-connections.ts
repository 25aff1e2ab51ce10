import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';

const CONNECTIONS_MAX = 4_096;

interface Connection {
  readonly nodeId: number | undefined;
  readonly clientId: string | null;
  /** The number of the latest request. */
  frame?: number;
  /** True while a fault holds or delays the latest request or its response. */
  isStalled?: boolean;
  hasTimedOut?: boolean;
  isAbandoned?: boolean;
}

/**
 * Tracks the connections that a producer closed after a Produce request timed out while the broker was not reading them,
 * because it was paused or a fault had stalled the connection. The broker still reads the queued requests later, possibly
 * after their retries have succeeded.
 */
export class AbandonedConnections {
  readonly #connections = new BoundedMap<number, Connection>(CONNECTIONS_MAX);
  readonly #pausedNodeIds = new Set<number>();

  has(connection: number): boolean {
    return this.#connections.get(connection)?.isAbandoned ?? false;
  }

  apply({ type, data, nodeId }: AnyEvent): void {
    if (type === 'producer.requestFailed') this.#onRequestFailed(data);
    else if (type === 'broker.stateChanged' && nodeId !== undefined) {
      if (data.state === 'paused') this.#pausedNodeIds.add(nodeId);
      else this.#pausedNodeIds.delete(nodeId);
    } else if (
      type === 'fault.applied' &&
      data.api === 'Produce' &&
      ['hold', 'delay'].includes(data.action)
    ) {
      for (const connection of this.#connections.values())
        connection.isStalled ||= connection.frame === data.frame;
    } else if (type === 'frame.received' || type === 'frame.exchanged') {
      let connection = this.#connections.get(data.connection);
      if (connection === undefined) {
        connection = { nodeId, clientId: data.clientId };
        this.#connections.set(data.connection, connection);
      }
      connection.frame = data.frame;
      connection.isStalled = false;
      // The client's bootstrap and consumer connections carry no Produce requests, and remain in use.
      if (connection.hasTimedOut && data.api === 'Produce') connection.isAbandoned = true;
    }
  }

  #onRequestFailed({ api, error, clientId, nodeId }: EventPayload<'producer.requestFailed'>): void {
    if (api !== 'Produce' || error !== 'REQUEST_TIMED_OUT') return;
    const isPaused = this.#pausedNodeIds.has(nodeId);
    for (const connection of this.#connections.values()) {
      if (connection.clientId !== clientId || (connection.nodeId ?? nodeId) !== nodeId) continue;
      if (isPaused || connection.isStalled) connection.hasTimedOut = true;
    }
  }
}
