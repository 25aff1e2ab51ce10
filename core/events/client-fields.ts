/** The fields with which events describe lab processes and what consumers received. */
import * as v from 'valibot';
import {
  contentOf,
  decimal,
  type Field,
  flag,
  freeText,
  integer,
  list,
  name,
  nullable,
  oneOf,
  optional,
  preview,
  struct,
  textOf,
  time,
} from './event-fields.ts';

/** The number of topics that are attributed to one external client. */
export const CLIENT_TOPICS_MAX = 1_000;

export const ISOLATION = oneOf('read_committed', 'read_uncommitted');
export const WORKSPACE = oneOf('demo', 'scenario', 'sandbox');
export const OUTPUT_TONE = oneOf('normal', 'signal', 'good', 'rejected');

/** The producer properties that can hold a credential. */
const SECRET_KEY = /^(sasl|ssl)\.|password|secret|credential|auth|token/i;

/** Producer properties. An export omits those that can hold a credential. */
const CONFIG: Field<{ readonly [key: string]: string }> = {
  ...v.record(v.string(), name),
  toExported: (config) => Object.fromEntries(Object.entries(config).filter(([key]) => !SECRET_KEY.test(key))),
};

/** The longest key, value or header of a producer's pattern. */
export const PATTERN_LENGTH_MAX = 65_536;
const patternText = textOf(PATTERN_LENGTH_MAX);

/** The settings of a lab process that every export may have. None of them may hold the text of a record. */
const PUBLIC_SETTINGS = {
  name,
  hasOwnName: optional(flag),
  transactionalId: nullable(name),
  topic: name,
  recordsPerTransaction: integer,
  transactionsPerSecond: decimal,
  transactionTimeoutMs: integer,
  resendsUnconfirmed: optional(flag),
  config: CONFIG,
  profile: optional(oneOf('2.x', '3.x', '4.x')),
  release: optional(name),
  autoRate: optional(decimal),
  launchTopics: optional(list(struct({ name, createdAtMs: time }))),
  consumer: optional(
    struct({
      role: oneOf('consumer', 'processor'),
      topic: name,
      groupId: name,
      isolation: ISOLATION,
      commitMode: oneOf('auto', 'manual'),
    }),
  ),
};

const PUBLIC = struct(PUBLIC_SETTINGS);

/** Returns only the fields of `PUBLIC_SETTINGS`. Every export and every diagram, which a web page stores, takes a client's settings from it. */
export function toPublicSettings(settings: v.InferOutput<typeof PUBLIC>): v.InferOutput<typeof PUBLIC> {
  return PUBLIC.toExported(settings, { allowsContents: () => false });
}

/** The settings of a lab process, as in `ProducerSettings`. */
export const PROCESS_SETTINGS = {
  ...PUBLIC_SETTINGS,
  template: optional(
    struct({
      key: contentOf(PATTERN_LENGTH_MAX),
      value: nullable(patternText),
      headers: list(struct({ key: patternText, value: patternText })),
      topic: optional(name),
      partition: optional(integer),
    }),
  ),
  list: optional(
    struct({
      id: name,
      count: integer,
      topics: list(name),
      name: freeText,
      reading: struct({
        form: oneOf('jsonRecords', 'jsonValues', 'tableRecords', 'tableRows', 'lines'),
        keyField: optional(freeText),
        keySeparator: optional(freeText),
        hasHeader: optional(flag),
      }),
    }),
  ),
  recordTopics: optional(
    list(
      struct({
        name,
        createdAtMs: time,
        isNamed: optional(flag),
        isFormer: optional(flag),
        deletionCount: optional(integer),
        hasDeletedRecords: optional(flag),
      }),
    ),
  ),
};

/** The result of a producer's batch, or of one attempt to send it. */
export const BATCH_RESULT = {
  /** Only in old recordings, whose upgrade derives `exception` from this error code. */
  error: optional(name),
  /** The name of the Java exception. Absent on success. */
  exception: optional(name),
};

/** The state of a consumer or processor after a poll. */
export type MemberStatus = v.InferOutput<typeof MEMBER_STATUS>;
export const MEMBER_STATUS = struct({
  hasJoined: flag,
  /** Whether work is waiting for the user's commit. */
  canCommit: flag,
  assignment: list(struct({ partition: integer, position: nullable(integer) })),
});

/** A record that `poll()` returned. */
export type ReceivedRecord = v.InferOutput<typeof RECEIVED_RECORD>;
export const RECEIVED_RECORD = struct({ partition: integer, offset: integer, key: preview, value: preview });
/** The number of a consumer's latest records that are shown. */
export const RECEIVED_RECORDS_MAX = 20;

/** Consecutive offsets that a consumer received. `toOffset` is exclusive. */
export type OffsetRun = v.InferOutput<typeof OFFSET_RUN>;
export const OFFSET_RUN = struct({ partition: integer, fromOffset: integer, toOffset: integer });

/** Joins the offsets of records, in order of receipt, into runs. */
export function toOffsetRuns(records: readonly Pick<ReceivedRecord, 'partition' | 'offset'>[]): OffsetRun[] {
  const runs: { partition: number; fromOffset: number; toOffset: number }[] = [];
  for (const { partition, offset } of records) {
    const last = runs.at(-1);
    if (last?.partition === partition && last.toOffset === offset) last.toOffset++;
    else runs.push({ partition, fromOffset: offset, toOffset: offset + 1 });
  }
  return runs;
}

/** The facts about an external client. In an event, an absent one is unchanged. */
export const EXTERNAL_CLIENT_FIELDS = {
  /** Null if it has neither produced nor consumed, like an admin client. */
  role: optional(nullable(oneOf('producer', 'consumer', 'processor'))),
  /** The library name and version from ApiVersions v3 or later (KIP-511). */
  software: optional(nullable(name)),
  osPid: optional(nullable(integer)),
  isConnected: optional(flag),
  /** True if it closed its last connection itself, and neither a fault nor its broker gave it a reason. */
  hasLeft: optional(flag),
  /** True if it can have the requests of several clients with its client.id. */
  isShared: optional(flag),
  producer: optional(nullable(struct({ producerId: integer, epoch: integer }))),
  /** True if a broker has rejected that epoch. */
  hasEpochError: optional(flag),
  /** The API with which it last committed offsets. */
  commitApi: optional(nullable(name)),
  /** The isolation level of its latest Fetch request that returned records. */
  isolation: optional(nullable(ISOLATION)),
  topics: optional(list(name, CLIENT_TOPICS_MAX)),
  transactionalId: optional(nullable(name)),
  groupId: optional(nullable(name)),
  memberId: optional(nullable(name)),
  /** The process ID of the consumer whose offsets it last committed in a transaction (KIP-447). */
  consumerProcess: optional(nullable(name)),
};

/** All facts about an external client. Null is unknown or none. */
export type ExternalClientState = {
  readonly [K in keyof typeof EXTERNAL_CLIENT_FIELDS]: Exclude<
    v.InferOutput<(typeof EXTERNAL_CLIENT_FIELDS)[K]>,
    undefined
  >;
};
