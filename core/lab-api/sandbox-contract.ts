/** The part of the RPC contract that covers the sandbox's clients, topics, faults and brokers. */
import {
  array,
  boolean,
  literal,
  maxLength,
  minLength,
  null_,
  nullable,
  object,
  optional,
  picklist,
  pipe,
  readonly,
  record,
  string,
  union,
} from 'valibot';
import { FAULT_RULE } from '#core/protocol/fault-rule.ts';
import { command, query } from './call.ts';
import { commitMode, consumerFields, producerSettings, rate, recordTemplate } from './client-schemas.ts';
import { integerBetween, OFFSET_MAX, sourceRef, topic, transactionalId } from './common-schemas.ts';
import { RECORDED_RUN } from './recorded-run-schema.ts';
import { listOrigin, listPosition, type RecentList } from './records/list-setting.ts';
import type { ListRecord } from './records/record-list.ts';
import type { ForeignRecords, LogConfigs } from './views/cleanup-views.ts';
import type { ExternalClientView } from './views/client-views.ts';
import type { ProducerValidationView } from './views/config-views.ts';
import type { FaultChoicesView, FaultsView } from './views/fault-views.ts';
import type { LabView, ProcessView, SandboxTopicView, Sequenced } from './views/lab-views.ts';

const noInput = null_();
const replicaCount = integerBetween(1, 2 ** 15 - 1);
const nodeId = integerBetween(0, 2 ** 31 - 1);
/** In every input, `process` is a process ID. That of an external client contains its client.id, which can be long. */
const processRef = object({ process: pipe(string(), minLength(1)) });
/** Selects one embedded broker, or all of them if null. */
const brokerRef = nullable(object({ nodeId }));
const transactionVersion = object({ transactionVersion: union([literal(0), literal(1), literal(2)]) });

const recordCount = integerBetween(1, 10_000);
/** A pattern, or a list whose `formatListLine`s were uploaded. An edit of the present list passes the `position` at which to continue. */
const ownRecords = union([
  object({ template: recordTemplate }),
  object({ upload: string(), ...listOrigin, position: optional(listPosition) }),
]);
const partitionCount = integerBetween(1, 1000);
const logConfigs = pipe(record(string(), pipe(string(), maxLength(100))), readonly());
const logAction = object({ topic, partition: integerBetween(0, 2 ** 31 - 1), isConfirmed: boolean() });

const consumerInput = object({
  ...consumerFields,
  /** The output of a processor (consume-process-produce); null for a consumer. */
  output: nullable(object({ topic, transactionalId: nullable(transactionalId) })),
});

const topicOptions = {
  partitions: partitionCount,
  replication: optional(object({ replicationFactor: replicaCount, minIsr: replicaCount })),
  configs: optional(logConfigs),
};

/** The sandbox's calls in `labContract`. An experiment records most of its commands: see `STEP_INPUTS`. */
export const sandboxContract = {
  'lab.setTransactionVersion': command(transactionVersion).returns<LabView>(),

  /** Shuts brokers down cleanly while clients keep running. */
  'broker.stop': command(brokerRef).returns<null>(),
  /** Like `broker.stop`, but skips all shutdown work, so that the next start runs recovery. */
  'broker.crash': command(brokerRef).returns<null>(),
  /** Starts the selected brokers that are down, and resumes those that are paused. */
  'broker.start': command(brokerRef).returns<null>(),
  /** Suspends a broker as SIGSTOP would: its connections stay open, but it handles no requests and runs no timers. */
  'broker.pause': command(object({ nodeId })).returns<null>(),
  'broker.resume': command(object({ nodeId })).returns<null>(),

  'faults.list': query(object(sourceRef)).returns<Sequenced<FaultsView>>(),
  'faults.choices': query(noInput).returns<FaultChoicesView>(),
  /** Activates a rule for sandbox and external clients. */
  'faults.add': command(FAULT_RULE).returns<null>(),
  /** Removes a rule. Does nothing if it is no longer active. */
  'faults.remove': command(object({ id: integerBetween(1, OFFSET_MAX) })).returns<null>(),
  /** Delivers or drops a held message. Does nothing if it is no longer held, so with `phase` a second click leaves its response. */
  'faults.release': command(
    object({
      frame: integerBetween(1, OFFSET_MAX),
      phase: optional(picklist(['request', 'response'])),
      outcome: picklist(['released', 'dropped']),
    }),
  ).returns<null>(),
  /**
   * Makes the messages of a producer's writes wait, or those of the next producer that sends. `isPinned` means that the user chose the
   * producer's card, so that an external producer stays stepped when another program starts. With `isExclusive`, which recipes use,
   * stepping never turns to another producer. With `isTurn`, the call does nothing while stepping is off or exclusive.
   */
  'faults.startStepping': command(
    object({
      process: optional(processRef.entries.process),
      isPinned: optional(boolean()),
      isExclusive: optional(boolean()),
      isTurn: optional(boolean()),
    }),
  ).returns<null>(),
  /** Delivers the messages that stepping holds, and lets later ones pass. */
  'faults.stopStepping': command(noInput).returns<null>(),
  /** Makes a lab producer stop waiting for a stepped message, which stays on its way. */
  'faults.timeOut': command(object({ frame: integerBetween(1, OFFSET_MAX) })).returns<null>(),

  /** Starts a consumer or processor, creating missing topics. The `producers.*` calls list and control it. */
  'consumers.start': command(consumerInput).returns<ProcessView>(),
  'consumers.setCommitMode': command(object({ ...processRef.entries, commitMode })).returns<null>(),
  /** Lists the clients that do not belong to the lab, in order of appearance. */
  'clients.external': query(object(sourceRef)).returns<Sequenced<readonly ExternalClientView[]>>(),

  'producers.list': query(object(sourceRef)).returns<Sequenced<readonly ProcessView[]>>(),
  /** Validates the input of `producers.start` without side effects. */
  'producers.validate': query(producerSettings).returns<ProducerValidationView>(),
  'producers.start': command(producerSettings).returns<ProcessView>(),
  'producers.startSecondInstance': command(processRef).returns<ProcessView>(),
  'producers.pause': command(processRef).returns<ProcessView>(),
  'producers.resume': command(processRef).returns<ProcessView>(),
  'producers.kill': command(processRef).returns<ProcessView>(),
  /** Restarts an exited producer in a new OS process, with the same lab process ID and settings. */
  'producers.restart': command(processRef).returns<ProcessView>(),
  'producers.begin': command(processRef).returns<ProcessView>(),
  /**
   * Changes what a producer of the sandbox and its other instances send, how many records each Send takes, and the rate of auto mode.
   * It creates the topics that the records name, and consumes the upload.
   */
  'producers.setRecords': command(
    object({
      ...processRef.entries,
      records: optional(ownRecords),
      count: optional(recordCount),
      perSecond: optional(rate),
    }),
  ).returns<ProcessView>(),
  /** Returns up to `count` records of a producer's list, or of a recent one. It returns fewer if they are large, but at least one if there is any. */
  'producers.readList': query(object({ id: string(), from: listPosition, count: recordCount })).returns<
    readonly ListRecord[]
  >(),
  /** Returns the last lists that producers were given, newest first. */
  'producers.recentLists': query(noInput).returns<readonly RecentList[]>(),
  /** Makes a producer and its other instances start their list again from the top. */
  'producers.rewindList': command(processRef).returns<ProcessView>(),
  /** Sends a null value with the key of the producer's last record. */
  'producers.sendTombstone': command(processRef).returns<ProcessView>(),
  /**
   * Sends the producer's next records. Responds once they are passed to `send()`, without flushing. Their results appear in the process output.
   */
  'producers.send': command(processRef).returns<ProcessView>(),
  'producers.flush': command(processRef).returns<ProcessView>(),
  /** Sends the producer's records at its rate until its list ends, each time in a transaction if the producer is transactional. */
  'producers.startAuto': command(processRef).returns<null>(),
  'producers.stopAuto': command(processRef).returns<null>(),
  /** Kills the process after the records of its next auto-mode transaction are acknowledged, before the commit. */
  'producers.killInTransaction': command(processRef).returns<ProcessView>(),
  /** Kills the process and restarts it with new settings, because a Kafka producer's configuration is immutable. It keeps its records. */
  'producers.configure': command(
    object({ ...processRef.entries, settings: producerSettings }),
  ).returns<ProcessView>(),
  'producers.commit': command(processRef).returns<ProcessView>(),
  'producers.abort': command(processRef).returns<ProcessView>(),
  /** Removes an exited process from the list. */
  'producers.dismiss': command(processRef).returns<null>(),

  'topics.list': query(object(sourceRef)).returns<readonly SandboxTopicView[]>(),
  /** Creates a sandbox topic with size-based retention. */
  'topics.create': command(object({ topic, ...topicOptions })).returns<null>(),
  /** Raises the partition count of a sandbox topic to `partitions`. */
  'topics.grow': command(object({ topic, partitions: partitionCount })).returns<null>(),
  /** Returns the effective `LOG_CONFIGS` of a topic or, given null, those that a new sandbox topic would have. */
  'topics.configs': query(object({ topic: nullable(topic) })).returns<LogConfigs>(),
  /** Sets topic configs. Unless confirmed, a change that could delete other clients' records is not made, and the reason is returned. */
  'topics.configure': command(
    object({ topic, configs: logConfigs, isConfirmed: boolean() }),
  ).returns<ForeignRecords | null>(),
  /** Rolls a new active segment. Fails if the current one is empty. In a compacted topic, it needs confirmation like `topics.configure`. */
  'topics.rollSegment': command(logAction).returns<ForeignRecords | null>(),
  /** Applies `cleanup.policy` now; `story.headline` has the result. Needs confirmation like `topics.configure`. */
  'topics.cleanLog': command(logAction).returns<ForeignRecords | null>(),
  /** Deletes a sandbox topic and the lab processes that write to it. The caller must have obtained confirmation. */
  'topics.delete': command(object({ topic })).returns<null>(),
  /** Creates topics and producers in the sandbox. Topic names and transactional IDs that are taken get a numeric suffix. */
  'sandbox.load': command(
    object({
      topics: pipe(array(object({ name: topic, ...topicOptions })), readonly()),
      producers: pipe(array(producerSettings), readonly()),
    }),
  ).returns<readonly ProcessView[]>(),
  /** Records the start of a recipe. */
  'sandbox.recordRecipe': command(RECORDED_RUN).returns<null>(),
  /** Turns exclusive stepping off, and records the end of the open recipe, if any. */
  'sandbox.endRecipe': command(noInput).returns<null>(),
  /**
   * Removes the clients with these process IDs, aborts their open transactions and turns stepping off. Neither the deaths nor the aborts
   * are narrated. The clients' topics stay, and their labels can be used again.
   */
  'sandbox.unload': command(object({ processes: pipe(array(string()), readonly()) })).returns<null>(),

  /** Times out one open transaction now. The clock and other transactions are unaffected. */
  'transactions.skipToTimeout': command(object({ transactionalId })).returns<null>(),
} as const;
