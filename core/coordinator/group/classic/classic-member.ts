import type { JoinGroupResult, MemberProtocol, SyncGroupResult } from '../group-requests.ts';

/** Constructor arguments of `ClassicMember`. */
export interface MemberInit {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  readonly protocols: readonly MemberProtocol[];
}

/**
 * A member of a classic group, with its pending JoinGroup and SyncGroup requests.
 * @see Kafka's `ClassicGroupMember`
 */
export class ClassicMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  rebalanceTimeoutMs: number;
  sessionTimeoutMs: number;
  protocols: readonly MemberProtocol[];
  assignment: Buffer = Buffer.alloc(0);
  /** Completes the pending JoinGroup; undefined if none is pending. */
  joinCallback: ((response: JoinGroupResult) => void) | undefined;
  /** Completes the pending SyncGroup; undefined if none is pending. */
  syncCallback: ((response: SyncGroupResult) => void) | undefined;
  /** True until the member's first JoinGroup completes. */
  isNew = false;

  constructor(init: MemberInit) {
    this.memberId = init.memberId;
    this.groupInstanceId = init.groupInstanceId;
    this.clientId = init.clientId;
    this.clientHost = init.clientHost;
    this.rebalanceTimeoutMs = init.rebalanceTimeoutMs;
    this.sessionTimeoutMs = init.sessionTimeoutMs;
    this.protocols = init.protocols;
  }

  get isStatic(): boolean {
    return this.groupInstanceId !== null;
  }

  get isAwaitingJoin(): boolean {
    return this.joinCallback !== undefined;
  }

  /** Returns true if the protocols equal the member's in name, order and metadata. */
  matches(protocols: readonly MemberProtocol[]): boolean {
    return (
      protocols.length === this.protocols.length &&
      protocols.every((protocol, i) => {
        const current = this.protocols[i];
        return (
          current !== undefined &&
          current.name === protocol.name &&
          current.metadata.equals(protocol.metadata)
        );
      })
    );
  }

  /** Returns the member's metadata for a protocol, or an empty buffer if the protocol is unsupported. */
  getMetadata(protocol: string | null): Buffer {
    return this.protocols.find(({ name }) => name === protocol)?.metadata ?? Buffer.alloc(0);
  }

  /** Returns the member's most preferred protocol among `candidates`. */
  vote(candidates: ReadonlySet<string>): string | undefined {
    return this.protocols.find(({ name }) => candidates.has(name))?.name;
  }

  completeJoin(response: JoinGroupResult): void {
    const callback = this.joinCallback;
    this.joinCallback = undefined;
    callback?.(response);
  }

  completeSync(response: SyncGroupResult): void {
    const callback = this.syncCallback;
    this.syncCallback = undefined;
    callback?.(response);
  }
}
