/** Schemas of the settings of the lab's clients, which come from the window or from a log snapshot. */
import {
  array,
  boolean,
  maxLength,
  maxValue,
  minLength,
  minValue,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  readonly,
  record,
  string,
} from 'valibot';
import { PATTERN_LENGTH_MAX } from '#core/events/client-fields.ts';
import { integerBetween, partitionNumber, topic, transactionalId } from './common-schemas.ts';
import { listSetting } from './records/list-setting.ts';

/** The partition count of a topic that is created for a client. */
export const DEFAULT_PARTITIONS = 2;

const recordText = pipe(string(), maxLength(PATTERN_LENGTH_MAX));
/** A `RecordTemplate`. */
export const recordTemplate = object({
  key: nullable(recordText),
  value: nullable(recordText),
  headers: pipe(array(object({ key: recordText, value: recordText })), maxLength(100), readonly()),
  topic: optional(topic),
  partition: optional(partitionNumber),
});
/** Transactions or sends per second in auto mode. */
export const rate = pipe(number(), minValue(0), maxValue(1000));

/** The fields of a `DatedTopic`. */
export const datedTopic = { name: topic, createdAtMs: integerBetween(0, Number.MAX_SAFE_INTEGER) };

const recordTopic = object({
  ...datedTopic,
  isNamed: optional(boolean()),
  isFormer: optional(boolean()),
  deletionCount: optional(integerBetween(0, Number.MAX_SAFE_INTEGER)),
  hasDeletedRecords: optional(boolean()),
});

/** `ProducerSettings` without `consumer` and `list`. */
export const producerSettings = object({
  name: pipe(string(), maxLength(200)),
  hasOwnName: optional(boolean()),
  transactionalId: nullable(transactionalId),
  topic,
  recordsPerTransaction: integerBetween(1, 10_000),
  transactionsPerSecond: rate,
  autoRate: optional(rate),
  template: optional(recordTemplate),
  recordTopics: optional(pipe(array(recordTopic), maxLength(1000), readonly())),
  launchTopics: optional(pipe(array(object(datedTopic)), maxLength(2), readonly())),
  transactionTimeoutMs: integerBetween(1, 900_000),
  resendsUnconfirmed: optional(boolean()),
  config: record(string(), string()),
  profile: optional(picklist(['2.x', '3.x', '4.x'])),
  acceptsWarnings: optional(boolean()),
  release: optional(pipe(string(), maxLength(20))),
});

export const commitMode = picklist(['auto', 'manual']);
/** The fields of `ConsumerSettings` that the user chooses. */
export const consumerFields = {
  topic,
  groupId: pipe(string(), minLength(1), maxLength(200)),
  isolation: picklist(['read_committed', 'read_uncommitted']),
  commitMode,
};
/** A `ConsumerSettings`. */
const consumerSettings = object({ ...consumerFields, role: picklist(['consumer', 'processor']) });
/** The stored settings of a producer, consumer or processor. */
export const clientSettings = object({
  ...producerSettings.entries,
  consumer: optional(consumerSettings),
  list: optional(listSetting),
});
