/** The broker addresses and leader hints that responses contain. */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Endpoint } from '#core/config/broker/listeners.ts';
import type { RequestContext } from '../handler.ts';

/** A broker and its address for the requesting client. */
export interface NodeEndpoint extends Endpoint {
  readonly nodeId: number;
}

/** Returns the endpoints of those brokers that have registered, fenced or not. */
export function listEndpoints(
  { services, advertised }: RequestContext,
  nodeIds: Iterable<number>,
): NodeEndpoint[] {
  return [...nodeIds].flatMap((nodeId) => {
    const endpoint = nodeId === services.nodeId ? advertised : services.metadata.broker(nodeId);
    return endpoint === undefined ? [] : { nodeId, host: endpoint.host, port: endpoint.port };
  });
}

/**
 * Collects the current leaders of the partitions that a Produce or Fetch response rejects, so that the client
 * can retry without a Metadata request.
 * @see KIP-951
 */
export class LeaderHints {
  readonly #context: RequestContext;
  #leaders: Set<number> | undefined;

  constructor(context: RequestContext) {
    this.#context = context;
  }

  /** Returns the `currentLeader` field for a partition. */
  add(topicPartition: TopicPartition): { readonly leaderId: number; readonly leaderEpoch: number } {
    const { leader = -1, leaderEpoch = -1 } = this.#context.services.metadata.partition(topicPartition) ?? {};
    this.#leaders = (this.#leaders ?? new Set<number>()).add(leader);
    return { leaderId: leader, leaderEpoch };
  }

  /** Adds the leaders' `nodeEndpoints` to a response. */
  addEndpoints<Response extends object>(response: Response): Response {
    return this.#leaders === undefined
      ? response
      : { ...response, nodeEndpoints: listEndpoints(this.#context, this.#leaders) };
  }
}
