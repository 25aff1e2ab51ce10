/** An experiment: the list of what the user did in the sandbox, and what came of each step. It is plain data, and may come from a file. */
import * as v from 'valibot';
import { datedTopic } from '../client-schemas.ts';
import { integerBetween, OFFSET_MAX, topic } from '../common-schemas.ts';
import { BROKER_COUNTS } from '../views/lab-views.ts';
import { letter, messageRef, STEP_INPUTS, type StepAction, settingFields } from './step-inputs.ts';

/** The limits of an experiment that is run again. `records` counts those of Send, `bytes` what patterns send, and `lists` the distinct lists. */
export const EXPERIMENT_LIMITS = {
  steps: 500,
  clients: 100,
  partitions: 2000,
  records: 200_000,
  bytes: 2 ** 30,
  lists: 20,
};
/** The number of records that an outcome names in each of its rows. */
export const OUTCOME_LABELS_MAX = 5;
/** The limit of each list in a step. */
export const STEP_ITEMS_MAX = 200;

const list = <Item extends v.GenericSchema>(item: Item, max = STEP_ITEMS_MAX) =>
  v.pipe(v.array(item), v.maxLength(max), v.readonly());

/**
 * The statuses of a record that reached the leader's log. `stored` is outside a transaction. `lost`: a failover removed it after its ACK.
 * A record that was never stored, or was removed before its ACK, has no status. If its send fails, the step has the error.
 */
export const RECORD_STATUSES = ['stored', 'open', 'committed', 'aborted', 'lost'] as const;

const recordChange = v.object({
  process: letter,
  topic,
  status: v.picklist(RECORD_STATUSES),
  /** How often the log has each of these records. */
  copies: integerBetween(0, 1_000_000),
  /** How many of the client's records in the topic got this status and number of copies or, if it is negative, left them. */
  count: integerBetween(-OFFSET_MAX, OFFSET_MAX),
  /** The keys, or else the values, of the first few, as previews. They are record contents, and are not compared. */
  labels: list(v.pipe(v.string(), v.maxLength(1000)), OUTCOME_LABELS_MAX),
  /** Set if the records come from an auto-send, directly or through a processor. Their number then depends on the pace. */
  isUncounted: v.optional(v.boolean()),
});
/** A change in the number of a client's records that have one status. */
export type RecordChange = v.InferOutput<typeof recordChange>;

const receipt = v.object({
  group: v.pipe(v.string(), v.maxLength(32_767)),
  topic,
  /** The number of records that its members' polls returned. */
  count: integerBetween(0, OFFSET_MAX),
  /** See `RecordChange`. */
  isUncounted: v.optional(v.boolean()),
});

/** The schema of `Outcome`. */
export const OUTCOME = v.object({
  records: list(recordChange),
  /** Kafka's names of the errors that clients got, or a Java exception for one that a client raised itself. Routine retries are left out. */
  errors: list(v.object({ process: letter, name: v.pipe(v.string(), v.maxLength(200)) })),
  /** The clients whose transactional ID another instance took over. */
  fenced: list(letter),
  /** The number of records that each consumer group received. See `Experiment.countsReceived`. */
  received: v.optional(list(receipt), []),
});
/** What changed between a step and the next. */
export type Outcome = v.InferOutput<typeof OUTCOME>;

const numbering = v.object({
  /** How many values of `{x}` the producer's topic had used. */
  letterCount: integerBetween(0, 1_000_000),
  /** The `{x}` and the last committed `{n}` of its transactional ID. */
  letter: v.optional(v.pipe(v.string(), v.regex(/^[a-z]\d{0,6}$/))),
  number: v.optional(integerBetween(0, OFFSET_MAX)),
});
/** Where a producer's pattern continues after the lab's earlier records. That makes its keys, and so decides its partitions. */
export type Numbering = v.InferOutput<typeof numbering>;

const autoSend = v.object({
  process: letter,
  /** The sends that it has begun since its launch. */
  sendCount: v.optional(integerBetween(0, OFFSET_MAX), 0),
  /** True if it is still at work, or in a transaction. */
  isSending: v.boolean(),
});
/** How far a producer's auto-send has got. */
export type AutoSendProgress = v.InferOutput<typeof autoSend>;

const stepFields = {
  /** The letters of the clients that it added, in order. */
  started: list(letter),
  /** The topics that it names, and those of its clients, by which an export selects it. */
  topics: list(
    v.object({
      ...datedTopic,
      /** The brokers of each partition, if the step created the topic. Their order depends on the lab's other topics. */
      replicas: v.optional(list(list(integerBetween(1, 3), 3), 1000)),
    }),
  ),
  /** The position in the recorded history after which it began, and its time (epoch ms). */
  seq: integerBetween(0, OFFSET_MAX),
  atMs: integerBetween(0, OFFSET_MAX),
  /** Set if it launches a producer. */
  numbering: v.optional(numbering),
  /** If it gives a list, the number of that list's first records that had been sent by the end. An export cuts the list there. */
  sentCount: v.optional(integerBetween(0, OFFSET_MAX)),
  /** The first position from which it sent. The records before that were sent from an earlier version of the list, or in an earlier visit. */
  sentFrom: v.optional(integerBetween(0, OFFSET_MAX)),
  outcome: OUTCOME,
  /** True for a send whose outcome can include records of its producer's earlier sends. */
  hasEarlierRecords: v.optional(v.boolean()),
  /** The auto-sends that were on during it, at its end. One that the next step fenced is as it was at that moment. */
  autoSends: v.optional(list(autoSend)),
  /** The messages that waited at its end. */
  waiting: list(messageRef),
  /** The brokers that were missing from an ISR at its end. */
  outOfSync: v.optional(list(integerBetween(1, 3), 3)),
  /** The clients whose metadata got the added partitions of a topic during it. */
  refreshed: v.optional(list(letter)),
  /** Set if it was unsettled when the next step began, to the clients that were still at work. The outcomes of both are compared together. */
  busy: v.optional(list(letter)),
  /** `earlier`: it creates something that the lab had before the first step. `timer`: a timeout fired by itself. */
  origin: v.optional(v.picklist(['earlier', 'timer'])),
};

/** A command or a timeout, with its outcome and the lab's condition at its end. */
export type ExperimentStep = StepAction & v.InferOutput<v.ObjectSchema<typeof stepFields, undefined>>;

/** The schema of `ExperimentStep`. */
export const EXPERIMENT_STEP = v.variant(
  'call',
  Object.entries(STEP_INPUTS).map(([call, input]) =>
    v.object({ ...stepFields, call: v.literal(call), input }),
  ),
) as unknown as v.GenericSchema<unknown, ExperimentStep>;

/**
 * What running an experiment again does not repeat.
 * - `external`: what other programs did, and the commands about them.
 * - `autoSend`: the moments at which an auto-send sent.
 * - `earlierData`: the records, transactions and offsets that its topics had before the first step.
 * - `doctor`: Doctor's abort of a transaction.
 * - `laterSteps`: the steps after the recording reached `EXPERIMENT_LIMITS`.
 * - `unexported`: the steps of the topics that an export left out.
 */
export const OMISSIONS = [
  'external',
  'autoSend',
  'earlierData',
  'doctor',
  'laterSteps',
  'unexported',
] as const;
export type Omission = (typeof OMISSIONS)[number];

/** The schema of `TransactionVersion`. */
export const transactionVersion = v.picklist([0, 1, 2]);

const settingChange = v.object({ process: letter, ...settingFields });
/** A changed setting. It applies whenever that client starts, and not to its second instances, which have letters of their own. */
export type SettingChange = v.InferOutput<typeof settingChange>;

const stepRef = v.object({
  call: v.pipe(v.string(), v.maxLength(100)),
  process: v.optional(letter),
  /** The number of the user's earlier steps with the same call and client. */
  ordinal: integerBetween(0, EXPERIMENT_LIMITS.steps),
});
/** The name of a step. Its number would change with the topics that are exported. */
export type StepRef = v.InferOutput<typeof stepRef>;

/** The limit of a changed partition count. */
export const CHANGED_PARTITIONS_MAX = 100;

/** The schema of `Changes`. */
export const CHANGES = v.object({
  settings: list(settingChange, 100),
  /** Replaces the version at the first step, and that of every step which sets one. */
  transactionVersion: v.optional(transactionVersion),
  /** Applies whenever the topic is created. */
  partitions: v.optional(v.object({ topic, count: integerBetween(1, CHANGED_PARTITIONS_MAX) })),
  /** A step that is not performed. Unlike an unticked one, it stays in the base. */
  omitted: v.optional(stepRef),
});
/** The ways in which a run differs from its base. */
export type Changes = v.InferOutput<typeof CHANGES>;

const recording = v.object({
  brokerCount: v.picklist(BROKER_COUNTS),
  /** At the first step. */
  transactionVersion,
  steps: list(EXPERIMENT_STEP, EXPERIMENT_LIMITS.steps),
  omissions: list(v.picklist(OMISSIONS), OMISSIONS.length),
  /** Version 0.10.0 did not count what the groups received, so its outcomes say nothing about that. */
  countsReceived: v.optional(v.boolean()),
  /** In a changed run or a copy of one, the topics that get records that the user never sent. They are exported only on request. */
  unsentTopics: v.optional(list(topic, EXPERIMENT_LIMITS.partitions)),
});

/** The schema of `Experiment`. */
export const EXPERIMENT = v.object({
  ...recording.entries,
  /**
   * Set if the steps are those of another experiment that was played with changes, and nothing else. Running it again begins from that
   * experiment. Its steps have the positions and the topics of this run, by which an export selects them, and their own times.
   */
  base: v.optional(v.object({ experiment: recording, changes: CHANGES })),
});
/** The recorded steps, and the cluster on which they began. */
export type Experiment = v.InferOutput<typeof EXPERIMENT>;

/**
 * Why a source cannot be run again.
 * - `empty`: nothing was done in the sandbox, as in a run of the demo, a lesson or a log directory.
 * - `older`: the log snapshot was written before experiments were recorded.
 * - `redacted`, `unexported`: the export left the experiment out, by redaction or by its selection.
 * - `invalid`: it has a step that this version does not know, or that is not valid.
 * - `tooLarge`: it exceeds `EXPERIMENT_LIMITS`.
 * - `remote`: the lab runs on a remote cluster.
 */
export const MISSING_REASONS = [
  'empty',
  'older',
  'redacted',
  'unexported',
  'invalid',
  'tooLarge',
  'remote',
] as const;
export type MissingReason = (typeof MISSING_REASONS)[number];

/** A source's experiment, or why it has none. */
export type ExperimentView = { readonly experiment: Experiment } | MissingExperiment;

/** Why a source has no experiment. A copy of a changed run still has that run's `unsentTopics` in its logs. */
export type MissingExperiment = { readonly missing: MissingReason } & Pick<Experiment, 'unsentTopics'>;
