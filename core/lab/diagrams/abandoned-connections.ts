import type { AnyEvent } from '#core/events/event-bus.ts';

/**
 * Finds the connections that a producer closed after a Produce request to a paused broker timed out. The broker still
 * reads the request from the socket when it resumes, possibly after the retry has succeeded elsewhere.
 */
export class AbandonedConnections {
  readonly #pausedNodes = new Set<number | undefined>();
  /** The connection of the latest Produce request, by node ID and client ID. */
  readonly #latest = new Map<string, number>();
  readonly #abandoned = new Set<number>();

  has(connection: number): boolean {
    return this.#abandoned.has(connection);
  }

  apply({ type, data, nodeId }: AnyEvent): void {
    if (type === 'broker.stateChanged') {
      if (data.state === 'paused') this.#pausedNodes.add(nodeId);
      else this.#pausedNodes.delete(nodeId);
    } else if (type === 'frame.received' && data.api === 'Produce')
      this.#latest.set(`${nodeId} ${data.clientId}`, data.connection);
  }

  /** Records the timeout of a Produce request that no broker has received. Ignored unless exactly one broker is paused. */
  addTimeout(clientId: string | null): void {
    if (this.#pausedNodes.size !== 1) return;
    const [nodeId] = this.#pausedNodes;
    const connection = this.#latest.get(`${nodeId} ${clientId}`);
    if (connection !== undefined) this.#abandoned.add(connection);
  }
}
