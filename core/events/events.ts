/**
 * The definitions of all lab events, with their payload types and descriptions. Used by the UI, the journal, the tests
 * and the reference docs.
 *
 * Payloads are plain JSON so that they can be sent to the window unchanged. Events with rate `high` may be dropped for
 * a slow window; `state` events are never dropped silently.
 */
import type { BatchCloseReason, PartitionRule } from './batching.ts';
import type { ProduceCheck } from './produce-checks.ts';
import type { SentBatch } from './sent-batch.ts';

export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json | undefined };

interface EventDefinition<P extends Json> {
  readonly description: string;
  readonly rate: 'high' | 'state';
  /** Carries the payload type only. Never set at run time. */
  readonly payload?: P;
}

function event<P extends { readonly [key: string]: Json | undefined }>(
  description: string,
  rate: 'high' | 'state' = 'state',
): EventDefinition<P> {
  return { description, rate };
}

/** A partition-level error in a response. */
type PartitionError = { readonly topic: string; readonly partition: number; readonly errorCode: number };

/** The producer that reported an event. */
type ProducerOrigin = { readonly process: string; readonly clientId: string };

/** The producer batch that an event is about. */
type BatchOrigin = ProducerOrigin & {
  readonly topic: string;
  readonly partition: number;
  /** The batch number within this producer, starting at 1. */
  readonly batch: number;
};

export const EVENTS = {
  'broker.started': event<{
    readonly nodeId: number;
    readonly port: number;
    readonly transactionVersion: number;
  }>('The broker accepts connections.'),
  'broker.stopped': event<{ readonly clean: boolean }>('The broker has stopped.'),
  'broker.stateChanged': event<{
    readonly state: 'starting' | 'running' | 'paused' | 'stopping' | 'stopped' | 'crashed';
    /** Set when one of several brokers begins to crash. No later response from it reaches a client. */
    readonly isKill?: true;
  }>('A broker was paused or resumed, or it began or finished a stop, crash or restart.'),
  'broker.fencingChanged': event<{ readonly nodeId: number; readonly isFenced: boolean }>(
    'The controller fenced or unfenced a broker. A fenced broker cannot be a leader or in an ISR.',
  ),
  'broker.featuresChanged': event<{ readonly transactionVersion: number }>(
    'A feature level, such as transaction.version, was set.',
  ),
  'broker.storageChanged': event<{ readonly isWritable: boolean }>(
    'A write to the data directory failed, or the directory is writable again.',
  ),
  'broker.handlerFailed': event<{ readonly api: string; readonly message: string; readonly stack: string }>(
    'A request handler threw an unexpected error. The client received UNKNOWN_SERVER_ERROR.',
  ),

  'connection.opened': event<{ readonly connection: number; readonly remoteAddress: string }>(
    'A client connected.',
  ),
  'connection.closed': event<{ readonly connection: number }>('A connection was closed.'),
  'connection.rejected': event<{ readonly connection: number; readonly reason: string }>(
    'The broker closed a connection because of an invalid request, or to free memory.',
  ),
  'frame.received': event<{
    /** Number of the request, as in `frame.exchanged`. */
    readonly frame: number;
    readonly connection: number;
    readonly clientId: string | null;
    readonly api: string;
    readonly transactionalId: string | null;
    readonly groupId: string | null;
    /** −1 if the request has none. */
    readonly producerId: number;
    readonly producerEpoch: number;
    /** Up to 20 of the request's topic partitions. */
    readonly partitions: readonly string[];
    /** EndTxn only. */
    readonly isCommit?: boolean | undefined;
    /** Produce only. */
    readonly acks?: number | undefined;
    readonly batches: readonly SentBatch[];
  }>('A produce, transaction or group request arrived, before any fault was injected.', 'high'),
  'frame.exchanged': event<{
    /** Sequence number of the request, starting at 1. It identifies the bytes in the lab's frame store. */
    readonly frame: number;
    readonly connection: number;
    readonly clientId: string | null;
    readonly apiKey: number;
    readonly api: string;
    readonly version: number;
    readonly correlationId: number;
    readonly requestSize: number;
    /** −1 if no response was sent, as with acks=0. */
    readonly responseSize: number;
    readonly receivedAtMs: number;
    readonly tookMs: number;
    /** Top-level error code; 0 when the response has none. */
    readonly errorCode: number;
    readonly partitionErrors: readonly PartitionError[];
    readonly transactionalId: string | null;
    readonly producerId: number;
    readonly producerEpoch: number;
    /** Up to 20 of the request's topic partitions. */
    readonly partitions: readonly string[];
    /** The producer ID and epoch in an InitProducerId or EndTxn response. */
    readonly assigned?: { readonly producerId: number; readonly producerEpoch: number } | undefined;
    /** The size of the record batches in a Fetch response. */
    readonly fetchedBytes?: number | undefined;
    /** The offsets that a Fetch response with records returned to a consumer, for up to 20 partitions. `toOffset` is exclusive. */
    readonly fetched?:
      | {
          readonly isReadCommitted: boolean;
          readonly ranges: readonly {
            readonly topic: string;
            readonly partition: number;
            readonly fromOffset: number;
            readonly toOffset: number;
          }[];
        }
      | undefined;
    /** The node ID of the first coordinator in a FindCoordinator response. */
    readonly coordinatorId?: number | undefined;
  }>('The broker completed a request.', 'high'),

  'produce.rejected': event<{
    /** Number of the request, as in `frame.exchanged`. −1 on a remote cluster, where `checks` is empty too. */
    readonly frame: number;
    readonly version: number;
    readonly acks: number;
    readonly clientId: string | null;
    readonly transactionalId: string | null;
    /** The topic name, or the topic ID if the request used an unknown ID. */
    readonly topic: string;
    readonly partition: number;
    /** PID, epoch and sequence numbers are −1 if the batch has none or its header is unreadable. */
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly baseSequence: number;
    readonly lastSequence: number;
    /** Null if the batch header is unreadable. */
    readonly recordCount: number | null;
    /** Previews of the keys of the first records, up to the first record that cannot be decoded. */
    readonly keys: readonly (string | null)[];
    readonly errorCode: number;
    /**
     * The error code in the response. Null if no response was sent, because of acks=0 or because fault injection
     * dropped it.
     */
    readonly returnedErrorCode: number | null;
    readonly checks: readonly ProduceCheck[];
  }>('The batch for one partition of a Produce request was rejected and not appended.', 'high'),

  'fault.added': event<{ readonly rule: Json }>('A fault rule became active.'),
  'fault.removed': event<{ readonly rule: Json }>(
    'A fault rule was removed, or a one-time rule was applied.',
  ),
  'fault.applied': event<{
    readonly rule: Json;
    /**
     * Number of the request. Its `frame.exchanged` event is published later; for a held message, after
     * `fault.released`.
     */
    readonly frame: number;
    readonly clientId: string | null;
    readonly api: string;
    readonly action: 'loseRequest' | 'loseResponse' | 'hold' | 'disconnect' | 'delay' | 'error';
    /** `request` if the broker has not handled the request, `response` if it has. */
    readonly phase: 'request' | 'response';
  }>('A fault was injected into a request or its response.'),
  'fault.released': event<{ readonly frame: number; readonly outcome: 'released' | 'dropped' }>(
    'A held request or response was delivered, or dropped by closing its connection.',
  ),

  'topic.created': event<{ readonly topic: string; readonly topicId: string; readonly partitions: number }>(
    'A topic was created.',
  ),
  'topic.partitionsAdded': event<{ readonly topic: string }>('More partitions of a topic became available.'),
  'topic.deleted': event<{ readonly topic: string }>('A topic was deleted.'),

  'partition.changed': event<{
    readonly topic: string;
    readonly partition: number;
    /** −1 if the partition has no leader. */
    readonly leader: number;
    readonly leaderEpoch: number;
    readonly replicas: readonly number[];
    readonly isr: readonly number[];
    /** The eligible leader replicas (KIP-966). */
    readonly elr: readonly number[];
    /** True if the new leader was in neither the ISR nor the ELR, so it may lack committed records. */
    readonly isUnclean: boolean;
    readonly cause:
      | 'created'
      | 'isrShrunk'
      | 'isrExpanded'
      | 'brokerFenced'
      | 'brokerUnfenced'
      | 'controlledShutdown'
      | 'preferredElection'
      | 'uncleanElection'
      | 'configChanged'
      | 'clusterStarted';
  }>('The controller of several brokers created a partition or changed its leader, ISR or ELR.'),
  'replica.appended': event<{
    readonly topic: string;
    readonly partition: number;
    readonly baseOffset: number;
    readonly lastOffset: number;
    readonly leaderEpoch: number;
  }>('A follower appended a batch that it fetched from the leader.', 'high'),
  'replica.highWatermarkChanged': event<{
    readonly topic: string;
    readonly partition: number;
    readonly isLeader: boolean;
    readonly highWatermark: number;
    readonly lastStableOffset: number;
  }>('The high watermark advanced on one replica of a replicated partition.', 'high'),

  'log.appended': event<{
    /** Number of the Produce request. Absent if a coordinator wrote the batch. */
    readonly frame?: number | undefined;
    readonly topic: string;
    readonly partition: number;
    readonly segment: number;
    readonly position: number;
    readonly size: number;
    readonly baseOffset: number;
    readonly lastOffset: number;
    readonly recordCount: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly baseSequence: number;
    readonly codec: number;
    readonly isTransactional: boolean;
    /** Empty for a data batch. */
    readonly marker: '' | 'COMMIT' | 'ABORT';
    readonly coordinatorEpoch: number;
    /** Absent in older log snapshots. */
    readonly leaderEpoch?: number;
    readonly highWatermark: number;
    readonly lastStableOffset: number;
    readonly logEndOffset: number;
  }>('A leader wrote a batch to a partition.', 'high'),
  'log.refused': event<{
    readonly topic: string;
    readonly partition: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly baseSequence: number;
    readonly recordCount: number;
    readonly errorCode: number;
    readonly message: string;
  }>('A batch was rejected; nothing was written.'),
  'log.duplicate': event<{
    /** Number of the Produce request. */
    readonly frame?: number | undefined;
    readonly topic: string;
    readonly partition: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly baseSequence: number;
    readonly baseOffset: number;
  }>('A duplicate batch was acknowledged with its original offset; nothing was written.'),
  'log.rolled': event<{ readonly topic: string; readonly partition: number; readonly baseOffset: number }>(
    'A new segment became the active one.',
  ),
  'log.truncated': event<{
    readonly topic: string;
    readonly partition: number;
    /** Above `previousEndOffset` if the follower restarted at the leader's log start offset. */
    readonly logEndOffset: number;
    readonly previousEndOffset: number;
    readonly previousHighWatermark: number;
  }>("A follower removed records that are not in the leader's log."),
  'log.recovering': event<{
    readonly topic: string;
    readonly partition: number;
    /** The 1-based index of this directory among the `count` directories being loaded. */
    readonly number: number;
    readonly count: number;
    /** Bytes of this log recovered so far. */
    readonly doneBytes: number;
    readonly totalBytes: number;
  }>('Log recovery is in progress after an unclean shutdown.', 'high'),
  'log.recovered': event<{
    readonly topic: string;
    readonly partition: number;
    readonly truncatedBytes: number;
    readonly logEndOffset: number;
    readonly reason: string;
  }>('Log recovery finished and truncated any corrupt data.'),
  'log.startRaised': event<{
    readonly topic: string;
    readonly partition: number;
    readonly logStartOffset: number;
  }>('The log start offset advanced.'),
  'log.cleaned': event<{
    readonly topic: string;
    readonly partition: number;
    /** Start of the dirty range covered by the offset map, inclusive. */
    readonly firstDirtyOffset: number;
    /** End of the cleaned range, exclusive. The next round starts here. */
    readonly endOffset: number;
    /** Size of the rewritten segments before cleaning. */
    readonly bytesBefore: number;
    readonly bytesAfter: number;
    readonly recordsBefore: number;
    readonly recordsAfter: number;
  }>('The log cleaner has compacted a log.'),
  'log.cleanFailed': event<{
    readonly topic: string;
    readonly partition: number;
    readonly reason: string;
  }>('The log cleaner could not compact a log, and skips it until the broker restarts.'),

  'log.delivered': event<{
    readonly topic: string;
    readonly partition: number;
    readonly isolation: 'read_committed' | 'read_uncommitted';
    /** The next offset that the consumer will fetch. */
    readonly position: number;
    readonly deliveredCount: number;
  }>("One of the lab's consumers advanced in a partition, or failed to read it.", 'high'),

  'txn.stateChanged': event<{
    readonly transactionalId: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly from: string;
    readonly to: string;
    /**
     * One of 'initProducerId', 'addPartitions', 'endTxn', 'timeout', 'fence', 'admin', 'markersWritten', 'expired' or
     * 'loaded'.
     */
    readonly cause: string;
    readonly timeoutMs: number;
    readonly startedAtMs: number;
    readonly partitions: readonly string[];
    /** The `__transaction_state` partition that contains the state record. */
    readonly logPartition: number;
    readonly logOffset: number;
  }>('A transaction state change was written to __transaction_state.'),
  'txn.verified': event<{
    readonly transactionalId: string;
    readonly partitions: readonly string[];
    /** True if the broker only verified the partitions. False if it requested to add them (transaction.version 2). */
    readonly isVerifyOnly: boolean;
    readonly errorCode: number;
  }>("The broker checked with the coordinator before a transaction's first write to a partition.", 'high'),
  'txn.refused': event<{
    readonly transactionalId: string;
    readonly api: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly currentProducerId: number;
    readonly currentEpoch: number;
    readonly state: string;
    readonly errorCode: number;
  }>('The transaction coordinator rejected a request.'),
  'txn.markerRefused': event<{
    readonly transactionalId: string;
    readonly topic: string;
    readonly partition: number;
    readonly errorCode: number;
    /**
     * The coordinator's reaction: 'done' (skip a partition that cannot hold transactions), 'retry', or 'stop' (until it
     * reloads).
     */
    readonly fate: 'done' | 'retry' | 'stop';
  }>('A partition rejected a transaction marker.'),
  'coordinator.loaded': event<{
    readonly topic: string;
    readonly partition: number;
    readonly records: number;
  }>('A coordinator loaded its partition and is serving requests.'),
  'coordinator.loadFailed': event<{
    readonly topic: string;
    readonly partition: number;
    readonly message: string;
  }>('A coordinator could not read its partition; its requests get NOT_COORDINATOR.'),

  'group.stateChanged': event<{
    readonly groupId: string;
    readonly from: string;
    readonly to: string;
    readonly generation: number;
    readonly members: number;
    readonly reason: string;
  }>('A group moved to another state.'),
  'group.offsetCommitted': event<{
    readonly groupId: string;
    readonly topic: string;
    readonly partition: number;
    readonly offset: number;
    /** −1 outside a transaction. */
    readonly producerId: number;
  }>("A group's offset was written."),

  'client.changed': event<{ readonly clientId: string }>(
    'An external client connected or disconnected, or its role, producer ID, group or topics changed.',
  ),

  'cluster.refreshed': event<Record<string, never>>('The last known state of a remote cluster changed.'),
  'lab.reset': event<{ readonly startedAtMs: number }>(
    'The lab was reset, or replaced by one with another number of brokers.',
  ),
  'remote.changed': event<Record<string, never>>(
    'A remote cluster was connected, selected, deselected or disconnected, or writing was enabled or disabled.',
  ),
  'demo.changed': event<Record<string, never>>('The demo started a new run or finished a step.'),

  'scenario.changed': event<{
    readonly run: number;
    readonly scenario: string;
    /** One of 'running', 'done', 'failed' or 'cancelled'. */
    readonly state: string;
  }>('A guided scenario advanced or ended.'),
  'scenario.brokerReported': event<{ readonly type: string; readonly data: Json }>(
    "An event occurred in a scenario's separate broker process. It does not concern the lab's broker.",
    'high',
  ),

  'opened.changed': event<{
    /** The ID of the log source, such as `o1`. */
    readonly opened: string;
    /** 'opened', 'closed', 'files' (changed on disk), 'survey' (new background scan results) or 'gone' (path removed). */
    readonly what: string;
    readonly revision: number;
  }>('A log source was opened, closed or updated.'),
  'inspect.progress': event<{
    /** The ID of the log source being scanned. */
    readonly opened: string;
    /** Always 'check': the background integrity check. */
    readonly doing: string;
    readonly doneBytes: number;
    readonly totalBytes: number;
  }>('A scan of log files reported progress.', 'high'),

  'experiment.progressed': event<{
    readonly experiment: string;
    /** The number of completed runs. Both this and `total` are 0 once the experiment has ended. */
    readonly done: number;
    readonly total: number;
  }>('An experiment advanced or ended.'),

  'process.started': event<{
    readonly process: string;
    readonly clientId: string;
    readonly osPid: number;
    readonly name: string;
    readonly transactionalId: string | null;
  }>('A producer process started.'),
  'process.stateChanged': event<{
    readonly process: string;
    readonly state: string;
    readonly exitCode: number | null;
    readonly signal: string | null;
  }>('A lab process was paused, resumed, fenced or killed, or it exited.'),
  'process.removed': event<{ readonly process: string }>('A terminated process was removed from the lab.'),
  'process.polled': event<{ readonly process: string; readonly recordCount: number }>(
    'A consumer or processor received records, or its assignment or position changed.',
    'high',
  ),
  'process.output': event<{ readonly process: string; readonly text: string }>(
    'A lab process printed a line.',
    'high',
  ),
  'producer.accumulatorChanged': event<
    ProducerOrigin & {
      readonly batchSize: number;
      readonly lingerMs: number;
      readonly bufferMemory: number;
      readonly maxBlockMs: number;
      /** The part of buffer.memory that incomplete batches hold. */
      readonly reservedBytes: number;
      readonly appendedRecords: number;
      /** Records that have been neither sent nor failed. */
      readonly waitingRecords: number;
      readonly sentRecords: number;
    }
  >(
    'A producer reported its accumulator settings and totals. The totals include records whose events were omitted under load.',
    'high',
  ),
  'producer.recordAppended': event<
    BatchOrigin & {
      /** The record number within this producer, starting at 1. */
      readonly record: number;
      /** The position in the batch, from 0. */
      readonly recordIndex: number;
      /** The batch size including this record. An estimate for a compressed batch. */
      readonly batchSizeBytes: number;
      /** Previews of the start of the key and the value. */
      readonly key: string | null;
      readonly value: string | null;
      readonly timestamp: number;
      /** The time of the append on the producer's monotonic clock, which also measures linger.ms. */
      readonly monotonicMs: number;
      readonly rule: PartitionRule;
      /** The topic's partition count in the producer's metadata. */
      readonly partitionCount: number;
    }
  >('A record was assigned a partition and appended to a batch.', 'high'),
  'producer.recordRejected': event<
    ProducerOrigin & {
      /** The name of the Java exception. */
      readonly error: string;
    }
  >('send() failed in the producer, without a request.', 'high'),
  'producer.requestFailed': event<
    ProducerOrigin & {
      readonly api: string;
      /** The broker to which the request was sent. Negative for a bootstrap address. */
      readonly nodeId: number;
      /** REQUEST_TIMED_OUT if the producer closed the connection after request.timeout.ms. */
      readonly error: string;
    }
  >("A producer's connection closed before the response to a request arrived.", 'high'),
  'producer.batchCreated': event<
    BatchOrigin & {
      readonly reservedBytes: number;
      /** The age of the batch when this event was reported, which can be later than its creation. */
      readonly ageMs: number;
    }
  >("A batch was created in a producer's accumulator.", 'high'),
  'producer.batchClosed': event<
    BatchOrigin & {
      readonly reason: BatchCloseReason;
      readonly recordCount: number;
      /** The size including the header. An estimate for a compressed batch. */
      readonly sizeBytes: number;
      /** Time since the batch was created. */
      readonly waitedMs: number;
    }
  >('A batch was closed for appends.', 'high'),
  'producer.batchSent': event<
    BatchOrigin & {
      /** The attempt number, starting at 1. */
      readonly attempt: number;
      /** Shared by batches that were sent in the same request. */
      readonly correlationId: number;
      readonly nodeId: number;
      readonly recordCount: number;
      readonly sizeBytes: number;
    }
  >('A producer sent a batch.', 'high'),
  'producer.batchRetried': event<BatchOrigin & { readonly error: string }>(
    'A batch was queued for a retry after an error or a lost response.',
    'high',
  ),
  'producer.batchSplit': event<BatchOrigin>(
    'A batch was replaced by smaller ones after MESSAGE_TOO_LARGE.',
    'high',
  ),
  'producer.batchCompleted': event<
    BatchOrigin & {
      /** The error name, or NONE on success. */
      readonly error: string;
      /** −1 if the broker returned no offset. */
      readonly baseOffset: number;
      /** 0 if the batch was never sent. */
      readonly attempts: number;
    }
  >('A batch was acknowledged or failed.', 'high'),
  'producer.memoryWaited': event<
    ProducerOrigin & {
      /** The allocation status: `waiting` for buffer.memory, `granted`, or `exhausted` after max.block.ms. */
      readonly what: string;
      readonly bytes: number;
      /** The wait time measured by the producer. 0 when the wait starts. */
      readonly waitedMs: number;
      readonly availableBytes: number;
      readonly waitingCount: number;
    }
  >('send() of a producer had to wait for buffer memory.', 'high'),

  'process.responseReceived': event<
    ProducerOrigin & {
      readonly api: string;
      readonly version: number;
      /** The first error in the response, or 0. */
      readonly errorCode: number;
      /** The epoch that the producer held; −1 if none. */
      readonly producerEpoch: number;
    }
  >('A producer on a remote cluster received an error, or a response to InitProducerId or EndTxn.', 'high'),
  'process.epochAssigned': event<
    ProducerOrigin & {
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly cause: 'initTransactions' | 'endTxnCommit' | 'endTxnAbort';
      /** True if this is the first epoch that the producer's OS process has received. */
      readonly isNewInstance: boolean;
      /** True if InitProducerId returned CONCURRENT_TRANSACTIONS before it succeeded. */
      readonly hasWaited: boolean;
    }
  >('A transactional producer on a remote cluster received a new epoch.', 'high'),
  'process.belief': event<{
    readonly process: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly state: string;
  }>('A lab process reported its producer ID, epoch and transaction state.'),
} as const satisfies { readonly [type: string]: EventDefinition<never> | EventDefinition<Json> };

/** The name of an event, such as `topic.created`. */
export type EventType = keyof typeof EVENTS;
/** The payload of an event. */
export type EventPayload<T extends EventType> =
  (typeof EVENTS)[T] extends EventDefinition<infer P> ? P : never;
