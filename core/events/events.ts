/**
 * The definitions of all lab events. Each payload's schema gives its type, its validation when it is read from a log
 * snapshot, and the fields that an export omits (see `event-fields.ts`). Publishing does not validate, and the engine
 * imports only types from here.
 *
 * Payloads are plain JSON so that they can be sent to the window unchanged. Events with rate `high` may be dropped for
 * a slow window; `state` events are never dropped silently. A field named `process` holds a process ID, such as `A`.
 */
import * as v from 'valibot';
import { FAULT_RULE } from '#core/protocol/fault-rule.ts';
import { BATCH_CLOSE_REASON, PARTITION_RULE } from './batching.ts';
import { CLEANING_EFFECT, DELETION_CAUSE, LOG_CLEANUP } from './cleanup-fields.ts';
import {
  BATCH_RESULT,
  EXTERNAL_CLIENT_FIELDS,
  ISOLATION,
  MEMBER_STATUS,
  OFFSET_RUN,
  OUTPUT_TONE,
  PROCESS_SETTINGS,
  RECEIVED_RECORD,
  WORKSPACE,
} from './client-fields.ts';
import {
  FETCH_POSITIONS,
  GROUP_STATE,
  PARTITION_OFFSET,
  PARTITION_STATE,
  SILENT_MEMBER,
  TOPIC_STATE,
  TRANSACTIONAL_ID_STATE,
} from './cluster-fields.ts';
import {
  decimal,
  type Field,
  type Fields,
  flag,
  freeText,
  integer,
  list,
  metadata,
  name,
  nullable,
  ofContents,
  oneOf,
  optional,
  preview,
  type Struct,
  struct,
  time,
} from './event-fields.ts';
import { PROCESS_STATE } from './process-state.ts';
import { PRODUCE_CHECK, PRODUCE_CHECKS_MAX } from './produce-checks.ts';
import { SENT_BATCH } from './sent-batch.ts';

export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

type EventRate = 'high' | 'state';

interface EventDefinition<P> {
  readonly payload: Field<P>;
  readonly description: string;
  readonly rate: EventRate;
}

function event<const F extends Fields>(
  fields: F,
  description: string,
  rate: EventRate = 'state',
): EventDefinition<Struct<F>> {
  return { payload: struct(fields), description, rate };
}

/** A partition-level error in a response. */
const PARTITION_ERROR = struct({ topic: name, partition: integer, errorCode: integer });

/** The producer that reported an event. */
const PRODUCER_ORIGIN = { process: name, clientId: name };

/** The producer batch that an event is about. */
const BATCH_ORIGIN = {
  ...PRODUCER_ORIGIN,
  topic: name,
  partition: integer,
  /** The batch number within this producer, starting at 1. */
  batch: integer,
};

/** A fault rule and its ID, which older log snapshots lack. */
const ACTIVE_RULE = { id: optional(integer), rule: metadata(FAULT_RULE) };

const DIRECT_EVENTS = {
  'broker.started': event(
    {
      nodeId: integer,
      port: integer,
      transactionVersion: integer,
    },
    'The broker accepts connections.',
  ),
  'broker.stopped': event({ clean: flag }, 'The broker has stopped.'),
  'broker.stateChanged': event(
    {
      state: oneOf('starting', 'running', 'paused', 'stopping', 'stopped', 'crashed'),
      /** Set when one of several brokers begins to crash. No later response from it reaches a client. */
      isKill: optional(metadata(v.literal(true))),
    },
    'A broker was paused or resumed, or it began or finished a stop, crash or restart.',
  ),
  'broker.fencingChanged': event(
    { nodeId: integer, isFenced: flag },
    'The controller fenced or unfenced a broker. A fenced broker cannot be a leader or in an ISR.',
  ),
  'broker.featuresChanged': event(
    { transactionVersion: integer },
    'A feature level, such as transaction.version, was set.',
  ),
  'broker.storageChanged': event(
    { isWritable: flag },
    'A write to the data directory failed, or the directory is writable again.',
  ),
  'broker.handlerFailed': event(
    { api: name, message: freeText, stack: freeText },
    'A request handler threw an unexpected error. The client received UNKNOWN_SERVER_ERROR.',
  ),

  'connection.opened': event({ connection: integer, remoteAddress: name }, 'A client connected.'),
  'connection.identified': event(
    { connection: integer, clientId: name, osPid: integer },
    'The OS process of an external client was found.',
  ),
  'connection.abandoned': event(
    { connection: integer },
    'A client closed a connection whose queued requests the broker still has to handle.',
  ),
  'connection.closed': event({ connection: integer, isByBroker: optional(flag) }, 'A connection was closed.'),
  'connection.rejected': event(
    { connection: integer, reason: freeText },
    'The broker closed a connection because of an invalid request, or to free memory.',
  ),
  'frame.received': event(
    {
      /** Number of the request, as in `frame.exchanged`. */
      frame: integer,
      connection: integer,
      clientId: nullable(name),
      api: name,
      correlationId: optional(integer),
      transactionalId: nullable(name),
      groupId: nullable(name),
      memberId: optional(name),
      /** −1 if the request has none. */
      producerId: integer,
      producerEpoch: integer,
      /** Up to 20 of the request's topic partitions. */
      partitions: list(name),
      /** EndTxn and WriteTxnMarkers only. */
      isCommit: optional(flag),
      /** Produce only. */
      acks: optional(integer),
      batches: list(SENT_BATCH),
    },
    'A produce, transaction or group request arrived, before any fault was injected.',
    'high',
  ),
  'frame.exchanged': event(
    {
      /** Sequence number of the request, starting at 1. It identifies the bytes in the lab's frame store. */
      frame: integer,
      connection: integer,
      clientId: nullable(name),
      apiKey: integer,
      api: name,
      version: integer,
      correlationId: integer,
      requestSize: integer,
      /** −1 if no response was sent, as with acks=0. */
      responseSize: integer,
      receivedAtMs: time,
      tookMs: decimal,
      /** Top-level error code; 0 when the response has none. */
      errorCode: integer,
      partitionErrors: list(PARTITION_ERROR),
      transactionalId: nullable(name),
      producerId: integer,
      producerEpoch: integer,
      /** Up to 20 of the request's topic partitions. */
      partitions: list(name),
      /** The producer ID and epoch in an InitProducerId or EndTxn response. */
      assigned: optional(struct({ producerId: integer, producerEpoch: integer })),
      /** The size of the record batches in a Fetch response. */
      fetchedBytes: optional(integer),
      /** The offsets that a Fetch response with records returned to a consumer, for up to 20 partitions. `toOffset` is exclusive. */
      fetched: optional(
        struct({
          isReadCommitted: flag,
          ranges: list(
            struct({
              topic: name,
              partition: integer,
              fromOffset: integer,
              toOffset: integer,
            }),
          ),
        }),
      ),
      /** Of a consumer's Fetch that returned nothing, for up to 100 partitions, including those that only its fetch session has. */
      positions: optional(FETCH_POSITIONS),
      /** Up to 20 topics that a Metadata request named without allowing their creation, and that do not exist. */
      unknownTopics: optional(list(name)),
      /** The offsets that ListOffsets returned for the timestamp −1 (latest), for up to 20 partitions. */
      latestOffsets: optional(list(PARTITION_OFFSET)),
      /** The node ID of the first coordinator in a FindCoordinator response. */
      coordinatorId: optional(integer),
      groupId: optional(nullable(name)),
      /** The group member in the request, or else in the response. */
      memberId: optional(name),
      /** ConsumerGroupHeartbeat only: 0 joins the group, and a negative epoch leaves it (KIP-848). */
      memberEpoch: optional(integer),
      /** Fetch only: the request ends its fetch session, as Java's consumer does when it is closed. */
      closesSession: optional(flag),
      /** LeaveGroup with a reason only (KIP-800): the consumer exceeded `max.poll.interval.ms`. */
      isPollTimeout: optional(flag),
      /** The client library's name and version in an ApiVersions request (KIP-511). */
      software: optional(name),
    },
    'The broker completed a request.',
    'high',
  ),

  'recording.skipped': event(
    {
      clientId: nullable(name),
      /** The time of the first of these requests. The event's own time ends the interval. */
      fromMs: time,
      produceRequests: integer,
      fetchRequests: integer,
      /** The size of the Produce requests and the Fetch responses. */
      bytes: integer,
      /** The topics that they wrote or read, up to `CLIENT_TOPICS_MAX`. */
      topics: list(name),
    },
    'Requests of one client were only counted, because it exceeded the recording rate.',
  ),

  'produce.rejected': event(
    {
      /** Number of the request, as in `frame.exchanged`. −1 on a remote cluster, where `checks` is empty too. */
      frame: integer,
      version: integer,
      acks: integer,
      clientId: nullable(name),
      transactionalId: nullable(name),
      /** The topic name, or the topic ID if the request used an unknown ID. */
      topic: name,
      partition: integer,
      /** PID, epoch and sequence numbers are −1 if the batch has none or its header is unreadable. */
      producerId: integer,
      producerEpoch: integer,
      baseSequence: integer,
      lastSequence: integer,
      /** Null if the batch header is unreadable. */
      recordCount: nullable(integer),
      /** Previews of the keys of the first records, up to the first record that cannot be decoded. */
      keys: list(preview),
      errorCode: integer,
      /**
       * The error code in the response. Null if no response was sent, because of acks=0 or because fault injection
       * dropped it.
       */
      returnedErrorCode: nullable(integer),
      checks: list(PRODUCE_CHECK, PRODUCE_CHECKS_MAX),
    },
    'The batch for one partition of a Produce request was rejected and not appended. Precedes its `frame.exchanged`, unless the request was only counted.',
    'high',
  ),

  'fault.added': event(ACTIVE_RULE, 'A fault rule became active.'),
  'fault.removed': event(ACTIVE_RULE, 'A fault rule was removed, or a one-time rule was applied.'),
  'fault.applied': event(
    {
      ...ACTIVE_RULE,
      /**
       * Number of the request. Its `frame.exchanged` event is published later; for a held message, after
       * `fault.released`.
       */
      frame: integer,
      connection: optional(integer),
      clientId: nullable(name),
      api: name,
      action: oneOf('loseRequest', 'loseResponse', 'hold', 'disconnect', 'delay', 'error'),
      /** `request` if the broker has not handled the request, `response` if it has. */
      phase: oneOf('request', 'response'),
      /** True if stepping held the message, and no rule of the user. */
      isStep: optional(flag),
    },
    'A fault was injected into a request or its response.',
  ),
  'fault.steppingChanged': event(
    {
      isOn: flag,
      target: nullable(struct({ process: name, clientId: nullable(name), transactionalId: nullable(name) })),
    },
    'Step by step was switched on or off, or turned to another producer.',
  ),
  'fault.released': event(
    { frame: integer, outcome: oneOf('released', 'dropped') },
    'A held request or response was delivered, or dropped by closing its connection.',
  ),

  'topic.created': event({ topic: name, topicId: name, partitions: integer }, 'A topic was created.'),
  'topic.partitionsAdded': event({ topic: name }, 'More partitions of a topic became available.'),
  'topic.deleted': event({ topic: name }, 'A topic was deleted.'),
  'topic.described': event(
    {
      topic: name,
      /** Absent if the topic is no longer recorded. */
      state: optional(TOPIC_STATE),
      changed: list(PARTITION_STATE),
    },
    'The lab recorded the state of a topic and of some partitions, which the earlier events do not imply.',
  ),

  'partition.changed': event(
    {
      topic: name,
      partition: integer,
      /** −1 if the partition has no leader. */
      leader: integer,
      leaderEpoch: integer,
      replicas: list(integer),
      isr: list(integer),
      /** The eligible leader replicas (KIP-966). */
      elr: list(integer),
      /** True if the new leader was in neither the ISR nor the ELR, so it may lack committed records. */
      isUnclean: flag,
      cause: oneOf(
        'created',
        'isrShrunk',
        'isrExpanded',
        'brokerFenced',
        'brokerUnfenced',
        'controlledShutdown',
        'preferredElection',
        'uncleanElection',
        'configChanged',
        'clusterStarted',
      ),
    },
    'The controller of several brokers created a partition or changed its leader, ISR or ELR.',
  ),
  'replica.appended': event(
    {
      topic: name,
      partition: integer,
      baseOffset: integer,
      lastOffset: integer,
      leaderEpoch: integer,
    },
    'A follower appended a batch that it fetched from the leader.',
    'high',
  ),
  'replica.highWatermarkChanged': event(
    {
      topic: name,
      partition: integer,
      isLeader: flag,
      highWatermark: integer,
      lastStableOffset: integer,
    },
    'The high watermark advanced on one replica of a replicated partition.',
    'high',
  ),

  'log.appended': event(
    {
      /** Number of the Produce request. Absent if a coordinator wrote the batch. */
      frame: optional(integer),
      topic: name,
      partition: integer,
      segment: integer,
      position: integer,
      size: integer,
      baseOffset: integer,
      lastOffset: integer,
      recordCount: integer,
      producerId: integer,
      producerEpoch: integer,
      baseSequence: integer,
      codec: integer,
      isTransactional: flag,
      /** Empty for a data batch. */
      marker: oneOf('', 'COMMIT', 'ABORT'),
      coordinatorEpoch: integer,
      /** Absent in older log snapshots. */
      leaderEpoch: optional(integer),
      /** As stored (epoch ms). Version 0.11.0 and earlier did not record it. */
      maxTimestamp: ofContents(decimal),
      highWatermark: integer,
      lastStableOffset: integer,
      logEndOffset: integer,
    },
    'A leader wrote a batch to a partition.',
    'high',
  ),
  'log.advanced': event(
    {
      topic: name,
      partition: integer,
      /** The replica's new offsets. An absent one is unchanged. */
      logEndOffset: optional(integer),
      highWatermark: optional(integer),
      lastStableOffset: optional(integer),
      /** The PIDs whose batches it appended as the leader. */
      producerIds: list(integer),
    },
    'A replica appended or committed batches of requests that were only counted.',
  ),
  'log.refused': event(
    {
      topic: name,
      partition: integer,
      producerId: integer,
      producerEpoch: integer,
      baseSequence: integer,
      recordCount: integer,
      errorCode: integer,
      message: freeText,
    },
    'A batch was rejected; nothing was written.',
  ),
  'log.duplicate': event(
    {
      /** Number of the Produce request. */
      frame: optional(integer),
      topic: name,
      partition: integer,
      producerId: integer,
      producerEpoch: integer,
      baseSequence: integer,
      baseOffset: integer,
    },
    'A duplicate batch was acknowledged with its original offset; nothing was written.',
  ),
  'log.rolled': event(
    {
      topic: name,
      partition: integer,
      baseOffset: integer,
      /** True if the lab requested the roll. */
      isRequested: optional(flag),
    },
    'A new segment became the active one.',
  ),
  'log.truncated': event(
    {
      topic: name,
      partition: integer,
      /** Above `previousEndOffset` if the follower restarted at the leader's log start offset. */
      logEndOffset: integer,
      previousEndOffset: integer,
      previousHighWatermark: integer,
    },
    "A follower removed records that are not in the leader's log.",
  ),
  'log.recovering': event(
    {
      topic: name,
      partition: integer,
      /** The 1-based index of this directory among the `count` directories being loaded. */
      number: integer,
      count: integer,
      /** Bytes of this log recovered so far. */
      doneBytes: integer,
      totalBytes: integer,
    },
    'Log recovery is in progress after an unclean shutdown.',
    'high',
  ),
  'log.recovered': event(
    {
      topic: name,
      partition: integer,
      truncatedBytes: integer,
      logEndOffset: integer,
      reason: freeText,
    },
    'Log recovery finished and truncated any corrupt data.',
  ),
  'log.startRaised': event(
    {
      topic: name,
      partition: integer,
      logStartOffset: integer,
    },
    'The log start offset advanced.',
  ),
  'log.recordsDeleted': event(
    {
      topic: name,
      partition: integer,
      /** Exclusive. */
      endOffset: integer,
    },
    "A DeleteRecords request deleted a partition's oldest records.",
  ),
  'log.segmentsDeleted': event(
    {
      topic: name,
      partition: integer,
      count: integer,
      /** Base offset of the oldest remaining segment. */
      endOffset: integer,
      cause: DELETION_CAUSE,
    },
    'Retention deleted the oldest segments of a log.',
  ),
  'log.cleanupCompleted': event(
    { topic: name, partition: integer, cleanup: LOG_CLEANUP },
    "A topic's cleanup.policy was applied to a log on request. Follows the events of what it removed.",
  ),
  'log.cleaned': event(
    {
      topic: name,
      partition: integer,
      /** Start of the dirty range covered by the offset map, inclusive. */
      firstDirtyOffset: integer,
      /** End of the cleaned range, exclusive. The next round starts here. */
      endOffset: integer,
      /** Size of the rewritten segments before cleaning. */
      bytesBefore: integer,
      bytesAfter: integer,
      recordsBefore: integer,
      recordsAfter: integer,
      /** Absent in older log snapshots. */
      effect: optional(CLEANING_EFFECT),
    },
    'The log cleaner has compacted a log.',
  ),
  'log.cleanFailed': event(
    {
      topic: name,
      partition: integer,
      reason: freeText,
    },
    'The log cleaner could not compact a log, and skips it until the broker restarts.',
  ),

  'log.delivered': event(
    {
      topic: name,
      partition: integer,
      isolation: ISOLATION,
      /** The next offset that the consumer will fetch. */
      position: integer,
      deliveredCount: integer,
      /** The offsets received since the previous event. */
      runs: optional(list(OFFSET_RUN)),
      /** Set until the consumer has caught up once, and while it cannot read the partition. */
      status: optional(oneOf('reading', 'failed')),
      /** The first offset counted, if the start of a large log was skipped. */
      countedFrom: optional(integer),
    },
    "One of the lab's consumers began to read a partition, advanced in it, or failed to read it.",
    'high',
  ),

  'txn.stateChanged': event(
    {
      /**
       * Number of the request that asked for the change; absent for the coordinator's own changes, such as Complete*. A
       * partition is added implicitly by the client's request if its leader is the coordinator, and otherwise by the
       * leader's AddPartitionsToTxn request.
       */
      frame: optional(integer),
      transactionalId: name,
      producerId: integer,
      producerEpoch: integer,
      from: name,
      to: name,
      /**
       * One of 'initProducerId', 'addPartitions', 'endTxn', 'timeout', 'fence', 'admin', 'markersWritten', 'expired' or
       * 'loaded'.
       */
      cause: name,
      timeoutMs: decimal,
      startedAtMs: time,
      partitions: list(name),
      /** The `__transaction_state` partition that contains the state record. */
      logPartition: integer,
      logOffset: integer,
      lastUpdateMs: optional(time),
      coordinatorEpoch: optional(integer),
      clientTransactionVersion: optional(integer),
    },
    'A transaction state change was written to __transaction_state.',
  ),
  'txn.described': event(
    {
      transactionalId: name,
      /** The topics in `state`. */
      topics: list(name),
      /** Absent if the ID is no longer recorded. */
      state: optional(TRANSACTIONAL_ID_STATE),
    },
    'The lab recorded the state of a transactional ID, which the earlier events do not imply.',
  ),
  'txn.verified': event(
    {
      transactionalId: name,
      partitions: list(name),
      /** True if the broker only verified the partitions. False if it requested to add them (transaction.version 2). */
      isVerifyOnly: flag,
      errorCode: integer,
    },
    "The broker checked with the coordinator before a transaction's first write to a partition.",
    'high',
  ),
  'txn.refused': event(
    {
      /** Number of the request, as in `txn.stateChanged`. */
      frame: optional(integer),
      transactionalId: name,
      api: name,
      producerId: integer,
      producerEpoch: integer,
      currentProducerId: integer,
      currentEpoch: integer,
      state: name,
      errorCode: integer,
    },
    'The transaction coordinator rejected a request.',
  ),
  'txn.markerRefused': event(
    {
      transactionalId: name,
      topic: name,
      partition: integer,
      errorCode: integer,
      /**
       * The coordinator's reaction: 'done' (skip a partition that cannot hold transactions), 'retry', or 'stop' (until it
       * reloads).
       */
      fate: oneOf('done', 'retry', 'stop'),
    },
    'A partition rejected a transaction marker.',
  ),
  'coordinator.loaded': event(
    {
      topic: name,
      partition: integer,
      records: integer,
    },
    'A coordinator loaded its partition and is serving requests.',
  ),
  'coordinator.loadFailed': event(
    {
      topic: name,
      partition: integer,
      message: freeText,
    },
    'A coordinator could not read its partition; its requests get NOT_COORDINATOR.',
  ),

  'group.stateChanged': event(
    {
      groupId: name,
      from: name,
      to: name,
      generation: integer,
      members: integer,
      reason: freeText,
    },
    'A group moved to another state.',
  ),
  'group.sessionExpired': event(
    { groupId: name, memberId: name },
    'A member sent no heartbeat within its session timeout, and is being removed.',
  ),
  'group.silenceChanged': event(
    { groupId: name, members: list(SILENT_MEMBER) },
    'The lab recorded which members of a group have stopped sending heartbeats.',
  ),
  'group.described': event(
    {
      groupId: name,
      /** The topics in `state`. */
      topics: list(name),
      /** Absent if the group is no longer recorded. */
      state: optional(GROUP_STATE),
    },
    "The lab recorded a change of a group's state, members or offsets.",
  ),
  'group.offsetCommitted': event(
    {
      /** Number of the OffsetCommit or TxnOffsetCommit request. */
      frame: optional(integer),
      groupId: name,
      topic: name,
      partition: integer,
      offset: integer,
      /** −1 outside a transaction. */
      producerId: integer,
    },
    "A group's offset was written.",
  ),

  'client.observed': event(
    { process: name, clientId: name, ...EXTERNAL_CLIENT_FIELDS },
    'The lab recorded facts about an external client, which its recorded requests do not imply.',
  ),
  'client.startedAtEnd': event(
    { process: name, offsets: list(PARTITION_OFFSET) },
    'An external consumer without committed offsets began to fetch at the end of partitions that had records.',
  ),
  'client.positioned': event(
    { process: name, positions: optional(FETCH_POSITIONS), unknownTopics: optional(list(name)) },
    'The lab recorded the offsets at which an external consumer waits, or the missing topics that it requested.',
  ),
  'client.changed': event(
    { clientId: name },
    'An external client changed. Only log snapshots of earlier versions contain it.',
  ),

  'cluster.refreshed': event({}, 'The last known state of a remote cluster changed.'),
  'lab.reset': event(
    { startedAtMs: time },
    'The lab was reset, or replaced by one with another number of brokers.',
  ),
  'lab.dataRemoved': event({}, 'The list of data that retention, log recovery or expiry removed has grown.'),
  'remote.changed': event(
    {},
    'A remote cluster was connected, selected, deselected or disconnected, or writing was enabled or disabled.',
  ),
  'demo.changed': event({}, 'The demo started a new run or finished a step.'),

  'scenario.changed': event(
    {
      run: integer,
      scenario: name,
      /** One of 'running', 'done', 'failed' or 'cancelled'. */
      state: name,
    },
    'A guided scenario advanced or ended.',
  ),

  'rerun.changed': event({}, 'An experiment that is run again began or ended a step.'),
  'opened.changed': event(
    {
      /** The ID of the log source, such as `o1`. */
      opened: name,
      /** 'opened', 'closed', 'files' (changed on disk), 'survey' (new background scan results) or 'gone' (path removed). */
      what: name,
      revision: integer,
    },
    'A log source was opened, closed or updated.',
  ),
  'inspect.progress': event(
    {
      /** The ID of the log source being scanned. */
      opened: name,
      /** Always 'check': the background integrity check. */
      doing: name,
      doneBytes: integer,
      totalBytes: integer,
    },
    'A scan of log files reported progress.',
    'high',
  ),

  'experiment.progressed': event(
    {
      experiment: name,
      /** The number of completed runs. Both this and `total` are 0 once the experiment has ended. */
      done: integer,
      total: integer,
    },
    'An experiment advanced or ended. Only log snapshots of earlier versions contain it.',
  ),

  'process.configured': event(
    {
      process: name,
      workspace: WORKSPACE,
      clientId: name,
      pauseMethod: oneOf('signal', 'pipe'),
      /** True if a new OS process is about to start. */
      isLaunch: flag,
      /** Only in a baseline, which lacks the batches that it would follow from. */
      writtenTopics: optional(list(name)),
      ...PROCESS_SETTINGS,
    },
    'A lab process is being launched, or its records, auto mode or commit mode changed.',
  ),
  'process.started': event(
    {
      process: name,
      clientId: name,
      osPid: integer,
      name: name,
      transactionalId: nullable(name),
    },
    'A producer process started.',
  ),
  'process.stateChanged': event(
    {
      process: name,
      state: PROCESS_STATE,
      exitCode: nullable(integer),
      signal: nullable(name),
      /** True if the process ended although the lab did not kill it. */
      isUnexpected: optional(flag),
      /** The exception that caused the `fenced` state. */
      exception: optional(name),
    },
    'A lab process was paused, resumed, fenced or killed, or it exited.',
  ),
  'process.removed': event({ process: name }, 'A process was removed from the lab.'),
  'process.polled': event(
    {
      process: name,
      recordCount: integer,
      topic: optional(name),
      status: optional(MEMBER_STATUS),
      runs: optional(list(OFFSET_RUN)),
      /** The last of the records. */
      records: optional(list(RECEIVED_RECORD)),
    },
    'A consumer or processor received records, or its assignment or position changed.',
    'high',
  ),
  'process.counted': event(
    {
      process: name,
      pendingRecords: integer,
      /** The values of `{x}` and `{n}` in the last record generated from the producer's template. */
      lastRecord: optional(struct({ letter: name, number: integer })),
      /** The index of the next record of its list, and of the one with which a restart would continue. */
      listPosition: optional(struct({ next: integer, committed: integer })),
    },
    "The number of a producer's records that are neither acknowledged nor failed changed, or the number of its last record did.",
    'high',
  ),
  'process.output': event(
    {
      process: name,
      text: freeText,
      tone: optional(OUTPUT_TONE),
      /** Number of the request whose response the line reports. */
      frame: optional(integer),
    },
    'A lab process printed a line.',
    'high',
  ),
  'command.observed': event(
    {
      /** `sent`: the command that submits an input began. `accepted`, `failed`: it ended. `stored`: another command first printed a row. */
      kind: oneOf('sent', 'accepted', 'failed', 'stored'),
      /** The input's ID, which the search generated. */
      id: name,
      /** The instance that was running. For `stored`, it need not be the one that wrote the row. */
      clientId: name,
    },
    "A fault search observed something outside Kafka, through one of the user's commands.",
  ),
  'database.changed': event(
    { change: oneOf('down', 'up', 'requestLost', 'responseLost', 'requestHeld', 'responseHeld') },
    "A fault search disturbed or restored the connections to the application's database.",
  ),
  'time.skipped': event(
    { durationMs: integer, transactionalId: nullable(name), clientId: nullable(name) },
    'The lab skipped a wait for one transactional ID or one client. The timeouts that it covers follow.',
  ),
  'process.signalled': event({ process: name, text: name }, 'The lab paused or killed a process.'),
  'producer.accumulatorChanged': event(
    {
      ...PRODUCER_ORIGIN,
      batchSize: integer,
      lingerMs: decimal,
      bufferMemory: integer,
      maxBlockMs: decimal,
      compressionType: optional(name),
      /** The part of buffer.memory that incomplete batches hold. */
      reservedBytes: integer,
      appendedRecords: integer,
      /** Records that have been neither sent nor failed. */
      waitingRecords: integer,
      sentRecords: integer,
    },
    'A producer reported its accumulator settings and totals. The totals include records whose events were omitted under load.',
    'high',
  ),
  'producer.recordAppended': event(
    {
      ...BATCH_ORIGIN,
      /** The record number within this producer, starting at 1. */
      record: integer,
      /** The position in the batch, from 0. */
      recordIndex: integer,
      /** The batch size including this record. An estimate for a compressed batch. */
      batchSizeBytes: decimal,
      /** Previews of the start of the key and the value. */
      key: preview,
      value: preview,
      timestamp: decimal,
      /** The time of the append on the producer's monotonic clock, which also measures linger.ms. */
      monotonicMs: decimal,
      rule: PARTITION_RULE,
      /** The topic's partition count in the producer's metadata. */
      partitionCount: integer,
    },
    'A record was assigned a partition and appended to a batch.',
    'high',
  ),
  'producer.recordRejected': event(
    {
      ...PRODUCER_ORIGIN,
      /** The name of the Java exception. */
      error: name,
    },
    'send() failed in the producer, without a request.',
    'high',
  ),
  'producer.requestFailed': event(
    {
      ...PRODUCER_ORIGIN,
      api: name,
      correlationId: optional(integer),
      /** The broker to which the request was sent. Negative for a bootstrap address. */
      nodeId: integer,
      /** REQUEST_TIMED_OUT if the producer closed the connection after request.timeout.ms. */
      error: name,
    },
    "A producer's connection closed before the response to a request arrived.",
    'high',
  ),
  'producer.batchCreated': event(
    {
      ...BATCH_ORIGIN,
      reservedBytes: integer,
      /** The age of the batch when this event was reported, which can be later than its creation. */
      ageMs: decimal,
    },
    "A batch was created in a producer's accumulator.",
    'high',
  ),
  'producer.batchClosed': event(
    {
      ...BATCH_ORIGIN,
      reason: BATCH_CLOSE_REASON,
      recordCount: integer,
      /** The size including the header. An estimate for a compressed batch. */
      sizeBytes: decimal,
      /** The exact size before compression, including the header. */
      uncompressedBytes: optional(integer),
      /** Time since the batch was created. */
      waitedMs: decimal,
    },
    'A batch was closed for appends.',
    'high',
  ),
  'producer.batchSent': event(
    {
      ...BATCH_ORIGIN,
      /** The attempt number, starting at 1. */
      attempt: integer,
      /** Shared by batches that were sent in the same request. */
      correlationId: integer,
      nodeId: integer,
      recordCount: integer,
      sizeBytes: decimal,
    },
    'A producer sent a batch.',
    'high',
  ),
  'producer.batchRetried': event(
    {
      ...BATCH_ORIGIN,
      ...BATCH_RESULT,
    },
    'A batch was queued for a retry after an error or a lost response.',
    'high',
  ),
  'producer.batchSplit': event(
    BATCH_ORIGIN,
    'A batch was replaced by smaller ones after MESSAGE_TOO_LARGE.',
    'high',
  ),
  'producer.batchCompleted': event(
    {
      ...BATCH_ORIGIN,
      ...BATCH_RESULT,
      /** −1 if the broker returned no offset. */
      baseOffset: integer,
      /** 0 if the batch was never sent. */
      attempts: integer,
    },
    'A batch was acknowledged or failed.',
    'high',
  ),
  'producer.memoryWaited': event(
    {
      ...PRODUCER_ORIGIN,
      /** The allocation status: `waiting` for buffer.memory, `granted`, or `exhausted` after max.block.ms. */
      what: name,
      bytes: integer,
      /** The wait time measured by the producer. 0 when the wait starts. */
      waitedMs: decimal,
      availableBytes: integer,
      waitingCount: integer,
    },
    'send() of a producer had to wait for buffer memory.',
    'high',
  ),

  'process.responseReceived': event(
    {
      ...PRODUCER_ORIGIN,
      api: name,
      version: integer,
      transactionalId: optional(name),
      /** The first error in the response, or 0. */
      errorCode: integer,
      /** The epoch that the producer held; −1 if none. */
      producerEpoch: integer,
    },
    'A producer on a remote cluster received an error, or a response to InitProducerId or EndTxn.',
    'high',
  ),
  'process.epochAssigned': event(
    {
      ...PRODUCER_ORIGIN,
      transactionalId: name,
      producerId: integer,
      producerEpoch: integer,
      cause: oneOf('initTransactions', 'endTxnCommit', 'endTxnAbort'),
      /** True if this is the first epoch that the producer's OS process has received. */
      isNewInstance: flag,
      /** True if InitProducerId returned CONCURRENT_TRANSACTIONS before it succeeded. */
      hasWaited: flag,
    },
    'A transactional producer on a remote cluster received a new epoch.',
    'high',
  ),
  'process.belief': event(
    {
      process: name,
      producerId: integer,
      producerEpoch: integer,
      state: name,
      /** The call that timed out and must be retried. */
      timedOutCall: optional(oneOf('commit', 'abort')),
      /** The protocol that a transactional producer uses: 1 or 2. */
      transactionVersion: optional(integer),
    },
    'A lab process reported its producer ID, epoch and transaction state.',
  ),
};

/** A payload with its event type. */
type TypedPayload = { readonly type: string; readonly data: Json };

const HAS_TYPE = v.object({ type: v.string() });

/** Declares an object whose `data` is the payload of the event that its `type` names. */
function typedPayload(definitions: { readonly [type: string]: EventDefinition<Json> }): Field<TypedPayload> {
  const payloads = new Map(Object.entries(definitions).map(([type, { payload }]) => [type, payload]));
  const schemas = new Map([...payloads].map(([type, data]) => [type, v.object({ type: name, data })]));
  return {
    ...v.lazy((input) => (v.is(HAS_TYPE, input) ? schemas.get(input.type) : undefined) ?? v.never()),
    toExported: ({ type, data }, scope) => ({
      type,
      data: payloads.get(type)?.toExported(data, scope) ?? null,
    }),
  };
}

export const EVENTS = {
  ...DIRECT_EVENTS,
  'scenario.brokerReported': {
    payload: typedPayload(DIRECT_EVENTS),
    description:
      "An event occurred in a scenario's separate broker process. Only log snapshots of earlier versions contain it.",
    rate: 'high',
  } satisfies EventDefinition<TypedPayload>,
} as const;

/** The `type` and `data` of any event. */
export const EVENT_BODY = typedPayload(EVENTS);

/** The name of an event, such as `topic.created`. */
export type EventType = keyof typeof EVENTS;
/** The payload of an event. */
export type EventPayload<T extends EventType> = v.InferOutput<(typeof EVENTS)[T]['payload']>;
