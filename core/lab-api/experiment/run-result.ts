/** The result of an experiment's run as plain data, so that it outlives its lab. It can come from a file. */
import {
  type Field,
  flag,
  integer,
  list,
  metadata,
  name,
  nullable,
  oneOf,
  optional,
  preview,
  struct,
} from '#core/events/event-fields.ts';
import { integerBetween, OFFSET_MAX, partitionNumber } from '../common-schemas.ts';

/** `offsets` is the length of the end of a log that a result has, and `examples` the number of records that a finding names. */
export const RESULT_LIMITS = { topics: 100, partitions: 2000, producers: 100, offsets: 30, examples: 3 };

/**
 * The faults that a result reports.
 * - `repeated`: read_committed receives a record again, because of a retry or because another instance sent it again.
 * - `lost`: the producer regards a record as stored, but the leader lacks it.
 * - `endedLate`: the delayed EndTxn of an earlier transaction ended a record's transaction.
 */
export const FINDINGS = ['lost', 'endedLate', 'repeated'] as const;
export type Finding = (typeof FINDINGS)[number];

type Value<F> = F extends Field<infer T> ? T : never;

const count = metadata(integerBetween(0, OFFSET_MAX));
const contents = { key: preview, value: preview };
const finding = struct({ count, examples: list(struct(contents), RESULT_LIMITS.examples) });

const producer = struct({
  /** Its letter. */
  id: name,
  transactionalId: nullable(name),
  epoch: nullable(integer),
  /** As its latest write had them. */
  writes: optional(struct({ acks: integer, isIdempotent: flag })),
  isKilled: flag,
  outcome: nullable(oneOf('open', 'committed', 'aborted', 'writeRejected', 'fenced')),
});

const batch = struct({
  baseOffset: count,
  lastOffset: count,
  producerId: integer,
  producerEpoch: integer,
  baseSequence: integer,
  coordinatorEpoch: integer,
  /** The letter of its writer. */
  writer: nullable(name),
  verdict: oneOf('plain', 'open', 'committed', 'aborted', 'marker-commit', 'marker-abort'),
  markerOffset: nullable(count),
  transactionFirstOffset: nullable(count),
  /** The number of its first records that a retry stored again. */
  retriedCount: count,
  isEndedLate: flag,
  records: list(
    struct({ offset: count, ...contents, isCompared: optional(flag), isRepeat: flag }),
    RESULT_LIMITS.offsets,
  ),
});

const partition = struct({
  partition: metadata(partitionNumber),
  /** The number of records by writer and status, as a text that is only compared. */
  tally: name,
  recordCount: count,
  /** The number of its records in the topic's findings. */
  faultCount: count,
  /** The number of records that read_committed receives. */
  receivedCount: count,
  /** The experiment's first offset, the first in `batches`, the LSO, and the offset after the experiment's last. */
  startOffset: count,
  fromOffset: count,
  lastStableOffset: count,
  endOffset: count,
  batches: list(batch, RESULT_LIMITS.offsets),
});

/** The schema of `TopicResult`. */
export const TOPIC_RESULT = struct({
  topic: name,
  partitionCount: count,
  producers: list(producer, RESULT_LIMITS.producers),
  tally: name,
  receivedCount: count,
  findings: struct({ lost: finding, endedLate: finding, repeated: finding }),
  /** False if some writes were not recorded, so that the counts are only lower bounds. */
  isComplete: flag,
  /** True if two instances wrote records that may be equal, and it is unknown whether one repeats the other. */
  mayRepeat: flag,
  hasKeylessRecords: flag,
  hasDeletedRecords: flag,
  /** Those that were written to, in the order of their first writes. */
  partitions: list(partition, RESULT_LIMITS.partitions),
});

/** The records that an experiment's clients wrote to a topic, and their outcome. */
export type TopicResult = Value<typeof TOPIC_RESULT>;
/** The counts of one partition, and the end of the experiment's part of its log. */
export type PartitionResult = Value<typeof partition>;
/** A data batch or a marker in a result. */
export type ResultBatch = Value<typeof batch>;
/** A producer's card in the delivery diagram. */
export type ResultProducer = Value<typeof producer>;
/** The result of a run. It has no topics if the run's history is not available. */
export type RunResult = { readonly topics: readonly TopicResult[] };

/** The schema of `ComparedResults`. */
export const COMPARED_RESULTS = struct({
  /** The original and the new run, each with at most the partition that is drawn. Null if the run lacks the topic. */
  runs: list(nullable(TOPIC_RESULT), 2),
  isDifferent: flag,
  /** The number of other partitions that differ. */
  otherCount: count,
  /** The topics that the figure or its text can quote. A name that was used again has a position for each of its topics. */
  quotedTopics: list(struct({ topic: name, seq: count })),
  /** True if the original's steps can quote records that DeleteRecords removed, or a topic that this run never had. */
  quotesDeletedRecords: flag,
});
/** The data of the figure that compares an original run with its rerun. */
export type ComparedResults = Value<typeof COMPARED_RESULTS>;
