/** A consumer's group membership under either the classic or the consumer protocol. */
import type { ErrorName } from '#core/protocol/errors.ts';
import type { Deadline } from '../../deadline.ts';
import type { ConsumerGroupMetadata } from '../../offsets.ts';
import type { RebalanceListener } from '../consumer.ts';

export interface GroupMembership {
  /** The member identity sent with offset commits. */
  readonly metadata: ConsumerGroupMetadata;
  /** Why offsets cannot be committed now: a rebalance is in progress, or the consumer is not a member. */
  readonly commitBlocker: 'rebalancing' | 'outside' | undefined;
  /** Topics whose metadata is needed in addition to this consumer's subscription. */
  readonly groupTopics: readonly string[];

  /** Called when the subscription changes. */
  onSubscriptionUpdated(listener: RebalanceListener): void;
  /** Makes the next poll rejoin the group. Has no effect under the consumer protocol. */
  requestRejoin(reason: string): void;
  /** Called when a commit fails because of a rebalance, a stale generation or an unknown member ID. */
  onCommitRejected(error: ErrorName): void;

  /**
   * Advances any pending rebalance and invokes its callbacks. Work unfinished at the deadline resumes on the next call.
   */
  poll(deadline: Deadline): Promise<void>;
  /** Releases all partitions and leaves the group. */
  leave(deadline: Deadline, reason: string): Promise<void>;
}
