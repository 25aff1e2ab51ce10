/** The input of the demo's narration: plain data, read from the lab at one instant. Offsets refer to partition 0. */
import type { DemoRole } from '#core/lab-api/views/demo-views.ts';
import type { ProcessState } from '#core/lab-api/views/lab-views.ts';
import type { ProcessExit } from '../../clients/producers/launcher.ts';

/** The latest process in one role. */
export interface ObservedProducer {
  readonly role: DemoRole;
  readonly state: ProcessState;
  readonly osPid?: number | undefined;
  /** Set if the process ended although the lab did not kill it. */
  readonly unexpectedExit?: ProcessExit | undefined;
  /** The epoch that the client last reported; undefined until initTransactions() returns. */
  readonly epoch?: number | undefined;
  /** The latest cause that has invalidated that epoch, if any. */
  readonly fencedBy?: 'newInstance' | 'timeout' | undefined;
  /** True if an earlier process in this role had been assigned an epoch. */
  readonly isRestarted: boolean;
  /** True while the process has unfinished commands. */
  readonly isBusy: boolean;
  /** True once one of its writes was rejected for its epoch. */
  readonly wasRejected: boolean;
  /** CONCURRENT_TRANSACTIONS responses to its InitProducerId requests. */
  readonly initRetries: number;
  /** The exception that ended its last step. */
  readonly exception?: string | undefined;
}

/** A transaction of the demo's transactional ID. Offsets are undefined if it never reached partition 0. */
export interface ObservedTransaction {
  readonly writer: DemoRole;
  readonly epoch: number;
  readonly status: 'open' | 'completing' | 'committed' | 'aborted';
  /** Why it ended, such as `fence` or `timeout`. */
  readonly endCause?: string | undefined;
  readonly firstOffset?: number | undefined;
  readonly lastOffset?: number | undefined;
  readonly marker?: { readonly offset: number; readonly epoch: number } | undefined;
  readonly endTxnVersion?: number | undefined;
}

/** A write that the broker rejected because of its epoch. */
export interface ObservedRejection {
  readonly producer: DemoRole;
  readonly api: string;
  readonly errorCode: number;
  readonly epoch: number;
  /** The epoch that the partition or the coordinator compared it with. */
  readonly requiredEpoch: number;
  /** True if the partition leader made the comparison. */
  readonly isPartitionEpoch?: boolean;
  /** The error code of the producer's following EndTxn request. */
  readonly endTxnCode?: number | undefined;
}

/** The progress of the run without fencing. */
export interface ObservedComparison {
  readonly situation: 'comparing' | 'compared' | 'notCompared';
  /** Set if it failed. */
  readonly exception?: string;
}

/** Everything that the narration depends on. */
export interface DemoObservation {
  readonly topic: string;
  readonly transactionalId: string;
  /** Undefined if the topic was deleted. */
  readonly log: { readonly lastStableOffset: number; readonly highWatermark: number } | undefined;
  /** Position of the read_committed consumer; undefined if it is unknown. */
  readonly consumerPosition: number | undefined;
  /** Undefined if the coordinator has no entry for the transactional ID. */
  readonly coordinator: { readonly producerId: number; readonly producerEpoch: number } | undefined;
  /** True if a client outside the demo initialized the transactional ID. */
  readonly isIdTaken: boolean;
  /** True while the polled state of a remote cluster is older than the producers' reports. */
  readonly isStale?: boolean;
  /** True if the cluster's timers cannot be advanced. */
  readonly mustAwaitTimeout?: boolean;
  /** True if an earlier run of this lab started a producer. */
  readonly isRerun?: boolean;
  /** Undefined until the user starts it. */
  readonly comparison?: ObservedComparison | undefined;
  /** In order of starting. */
  readonly producers: readonly ObservedProducer[];
  /** Oldest first. */
  readonly transactions: readonly ObservedTransaction[];
  /** The latest rejection, unless another producer has initialized since. */
  readonly rejection: ObservedRejection | undefined;
}
