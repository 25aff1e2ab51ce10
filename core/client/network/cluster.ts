/**
 * Types for the client's cached cluster metadata.
 * @see Kafka's `Cluster`, `MetadataSnapshot`
 */

/** A broker's address. Bootstrap addresses have negative ids, counted down from −1. */
export interface Node {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

/** Metadata for one partition. */
export interface PartitionInfo {
  readonly topic: string;
  readonly partition: number;
  /** Node id of the leader; −1 while there is none. */
  readonly leader: number;
  /** -1 if the broker did not report it. */
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
}

/** Metadata for one topic. */
export interface TopicInfo {
  readonly name: string;
  /** The zero UUID if the broker did not report it. */
  readonly topicId: string;
  readonly isInternal: boolean;
  /** Indexed by partition number. */
  readonly partitions: readonly PartitionInfo[];
  /** The partitions that have a leader. */
  readonly available: readonly PartitionInfo[];
}

/** Parses `host:port`, with an IPv6 host in brackets. Returns undefined if the address is malformed. */
export function parseAddress(address: string): Omit<Node, 'id'> | undefined {
  const [, host, port] = /^\[?([^[\]]+)\]?:([0-9]+)$/.exec(address) ?? [];
  return host === undefined || Number(port) > 65535 ? undefined : { host, port: Number(port) };
}

/** Formats a node's address as `host:port`, with an IPv6 host in brackets. */
export function formatAddress({ host, port }: Omit<Node, 'id'>): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
