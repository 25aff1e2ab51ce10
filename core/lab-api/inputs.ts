/** Input schemas for all calls. The server validates every input, because a client may be outdated or untrusted. */
import {
  array,
  boolean,
  type GenericSchema,
  literal,
  maxLength,
  maxValue,
  minLength,
  minValue,
  null_,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  record,
  regex,
  string,
  union,
  variant,
} from 'valibot';
import { integerBetween, OFFSET_MAX, partitionNumber, topic, transactionalId } from './common-schemas.ts';
import type { CallName, InputOf } from './contract.ts';
import { SNAPSHOT_INPUTS } from './snapshot-inputs.ts';
import { DEMO_ACTION_KINDS } from './views/demo-views.ts';
import { EXPERIMENTS } from './views/experiment-views.ts';
import { WINDOW_SETTINGS } from './window-settings.ts';

/** Ten years, which exceeds any practical Kafka timeout. */
const ADVANCE_MS_MAX = 10 * 366 * 86_400_000;
const PARTITIONS_MAX = 100_000;

const noInput = null_();
const processRef = object({ process: pipe(string(), minLength(1), maxLength(16)) });
const partition = { topic, partition: partitionNumber };
const transactionVersion = object({ transactionVersion: union([literal(0), literal(1), literal(2)]) });

const producerSettings = object({
  name: pipe(string(), maxLength(200)),
  transactionalId: nullable(transactionalId),
  topic,
  recordsPerTransaction: integerBetween(1, 10_000),
  transactionsPerSecond: pipe(number(), minValue(0), maxValue(1000)),
  transactionTimeoutMs: integerBetween(1, 900_000),
  config: record(string(), string()),
  profile: optional(picklist(['2.x', '3.x', '4.x'])),
});

const scenarioId = pipe(string(), maxLength(100));
const scenarioVariant = object({
  profile: picklist(['2.x', '3.x', '4.x']),
  transactionVersion: union([literal(0), literal(1), literal(2)]),
});

const fileKind = picklist([
  'log',
  'index',
  'timeindex',
  'txnindex',
  'snapshot',
  'leader-epoch-checkpoint',
  'partition-metadata',
]);

const keyText = pipe(string(), maxLength(8192));
const keyInput = variant('kind', [
  object({ kind: literal('text'), value: keyText }),
  object({ kind: literal('hex'), value: keyText }),
  object({ kind: literal('null') }),
]);

/** A log source ID. Its directory names need not be legal topic names. */
const sourceRef = { id: pipe(string(), regex(/^o[1-9][0-9]{0,9}$/, 'is not the id of anything opened')) };
const sourcePartition = {
  ...sourceRef,
  topic: pipe(string(), minLength(1), maxLength(255)),
  partition: partition.partition,
};
const maybePartition = { topic: nullable(sourcePartition.topic), partition: partition.partition };
const batchPosition = object({
  ...sourcePartition,
  segment: integerBetween(0, OFFSET_MAX),
  position: integerBetween(0, OFFSET_MAX),
});

/** The most that is displayed of a key, value or header. */
const CONTENT_BYTES_MAX = 16 * 1024 * 1024;
const recordQuery = { offset: integerBetween(0, OFFSET_MAX), bytesMax: integerBetween(1, CONTENT_BYTES_MAX) };

export const INPUTS: { readonly [N in CallName]: GenericSchema<unknown, InputOf<N>> } = {
  ...SNAPSHOT_INPUTS,
  'lab.describe': noInput,
  'lab.ownership': noInput,
  'lab.reset': object({ includeProgress: boolean() }),
  'lab.updateWindowSettings': WINDOW_SETTINGS,
  'lab.setTransactionVersion': transactionVersion,
  'clock.advance': object({ byMs: integerBetween(0, ADVANCE_MS_MAX) }),
  'demo.describe': noInput,
  'demo.checkpoint': object({ step: integerBetween(0, OFFSET_MAX) }),
  'demo.act': object({ kind: picklist(DEMO_ACTION_KINDS), producer: picklist(['A', 'B']) }),
  'demo.reset': noInput,
  'scenarios.list': noInput,
  'scenarios.run': object({ scenario: scenarioId, variant: nullable(scenarioVariant) }),
  'scenarios.runAll': noInput,
  'scenarios.answer': object({ option: nullable(pipe(string(), maxLength(100))) }),
  'scenarios.evidence': object({ run: integerBetween(1, OFFSET_MAX) }),
  'scenarios.cancel': noInput,
  'experiments.describe': noInput,
  'experiments.run': object({ experiment: picklist(EXPERIMENTS) }),
  'experiments.cancel': noInput,
  'producers.list': noInput,
  'producers.validate': producerSettings,
  'producers.start': producerSettings,
  'producers.twin': processRef,
  'producers.freeze': processRef,
  'producers.thaw': processRef,
  'producers.kill': processRef,
  'producers.restart': processRef,
  'producers.begin': processRef,
  'producers.send': object({ ...processRef.entries, count: integerBetween(1, 10_000) }),
  'producers.commit': processRef,
  'producers.abort': processRef,
  'producers.close': processRef,
  'producers.setRate': object({
    ...processRef.entries,
    transactionsPerSecond: pipe(number(), minValue(0), maxValue(1000)),
  }),
  'producers.dismiss': processRef,
  'topics.create': object({ topic, partitions: integerBetween(1, 1000) }),
  'log.partitions': noInput,
  'log.lanes': object({ topics: array(topic), recordsMax: integerBetween(1, 5000) }),
  'log.batches': object({
    ...partition,
    fromOffset: integerBetween(0, OFFSET_MAX),
    direction: picklist(['up', 'down']),
    recordsMax: integerBetween(1, 5000),
    unit: optional(picklist(['records', 'batches'])),
  }),
  'log.record': object({ ...partition, ...recordQuery }),
  'log.rejectedWrite': object({ id: integerBetween(0, OFFSET_MAX) }),
  'log.rejectedWithoutLane': noInput,
  'log.batchBytes': object({ ...partition, baseOffset: integerBetween(0, OFFSET_MAX) }),
  'log.fileBytes': object({
    ...partition,
    segment: integerBetween(0, OFFSET_MAX),
    kind: fileKind,
    position: integerBetween(0, OFFSET_MAX),
  }),
  'log.offsetForTime': object({ ...partition, timestampMs: integerBetween(0, OFFSET_MAX) }),
  'opened.list': noInput,
  'opened.open': object({ path: pipe(string(), minLength(1), maxLength(4096)) }),
  'opened.close': object(sourceRef),
  'opened.refresh': object(sourceRef),
  'opened.partitions': object(sourceRef),
  'opened.census': object({ ...sourceRef, ...maybePartition }),
  'opened.cancel': object(sourceRef),
  'opened.records': object({
    ...sourcePartition,
    fromOffset: integerBetween(0, OFFSET_MAX),
    direction: picklist(['up', 'down']),
    recordsMax: integerBetween(1, 5000),
    unit: optional(picklist(['records', 'batches'])),
  }),
  'opened.offsetForTime': object({ ...sourcePartition, timestampMs: integerBetween(0, OFFSET_MAX) }),
  'opened.fileBytes': object({
    ...sourceRef,
    ...maybePartition,
    file: pipe(string(), regex(/^[A-Za-z0-9._-]{1,255}$/, 'is not the name of a file')),
    position: integerBetween(0, OFFSET_MAX),
  }),
  'opened.record': object({ ...batchPosition.entries, ...recordQuery }),
  'opened.holes': object(sourcePartition),
  'opened.batchBytes': batchPosition,
  'opened.nextBatch': batchPosition,
  'census.read': object(maybePartition),
  'census.cancel': noInput,
  'transactions.list': noInput,
  'transactions.skipToTimeout': object({ transactionalId }),
  'transactions.records': object({ transactionalId }),
  'config.examine': object({
    text: pipe(string(), maxLength(65_536)),
    profile: picklist(['2.x', '3.x', '4.x']),
    client: optional(picklist(['producer', 'consumer'])),
  }),
  'keys.place': object({
    keys: pipe(array(keyInput), maxLength(1000)),
    partitions: integerBetween(1, PARTITIONS_MAX),
    partitionsAfter: nullable(integerBetween(1, PARTITIONS_MAX)),
  }),
  'timeline.read': object({ sinceSeq: integerBetween(0, OFFSET_MAX) }),
  'wire.frameBytes': object({
    frame: integerBetween(1, OFFSET_MAX),
    side: picklist(['request', 'response']),
  }),
};
