/** Schema and parser of `pack.json`, the manifest of a snapshot archive. */
import {
  array,
  boolean,
  check,
  fallback,
  finite,
  type GenericSchema,
  getDotPath,
  type InferOutput,
  literal,
  maxEntries,
  maxLength,
  maxValue,
  minValue,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  record,
  regex,
  safeInteger,
  safeParse,
  string,
  transform,
  unknown,
} from 'valibot';
import { StoredFormat } from '#core/base/stored-format.ts';
import { partitionName, TOPIC_NAME } from '#core/base/topic-partition.ts';
import { EXPERIMENT, MISSING_REASONS } from '#core/lab-api/experiment/experiment.ts';
import { SNAPSHOT_ARCHIVE_PARTS, type SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import type { LogSnapshot } from '../source/log-snapshot.ts';
import { ARCHIVE_FILES } from './entries.ts';
import { parseStoredChecks } from './stored-checks.ts';
import { tryParseJson } from './text-entry.ts';

const FORMAT = 'fencepost-evidence';
const VERSION = 1;
/** The manifest's revision stands for every entry of the archive. */
const MANIFEST_FORMAT = new StoredFormat();

/** The contents of `pack.json`. */
export interface SnapshotManifest
  extends Readonly<Omit<InferOutput<typeof manifestSchema>, 'selection' | CapturedField>>,
    Pick<LogSnapshot, CapturedField> {
  readonly selection: SnapshotSelection;
}

type CapturedField = 'partitions' | 'checks' | 'decided';

const DATE_MS_MAX = 8_640_000_000_000_000;
const NAME_LENGTH_MAX = 32_767;
const LIST_ITEMS_MAX = 100_000;
const COUNTS_MAX = 1_000;
/** A validation message quotes the invalid value. */
const DETAIL_LENGTH_MAX = 200;

/** Epoch ms within the range of `Date`. */
const timeSchema = pipe(number(), minValue(-DATE_MS_MAX), maxValue(DATE_MS_MAX));
const offsetSchema = pipe(number(), safeInteger(), minValue(-1));
const countSchema = pipe(number(), safeInteger(), minValue(0));
const nameSchema = pipe(string(), maxLength(NAME_LENGTH_MAX));
const namesSchema = pipe(array(nameSchema), maxLength(LIST_ITEMS_MAX));
/** Counts by event type or API. */
const countsSchema = pipe(record(nameSchema, countSchema), maxEntries(COUNTS_MAX));

function uniqueArray<T>(item: GenericSchema<unknown, T>, toKey: (item: T) => string) {
  return pipe(
    array(item),
    check((items) => new Set(items.map(toKey)).size === items.length, 'an item is listed twice'),
  );
}

const partitionSchema = object({
  topic: pipe(string(), regex(TOPIC_NAME, 'a topic has a name that Kafka does not allow')),
  partition: countSchema,
  isInternal: boolean(),
  logStartOffset: offsetSchema,
  lastStableOffset: offsetSchema,
  highWatermark: offsetSchema,
  logEndOffset: offsetSchema,
  sizeBytes: countSchema,
});

const manifestSchema = object({
  format: literal(FORMAT),
  version: literal(VERSION),
  writtenBy: nameSchema,
  createdAtMs: timeSchema,
  /** The kind of source; see `LogSnapshot.point`. */
  point: picklist(['turn', 'closed', 'crashed', 'fetched']),
  clusterId: nameSchema,
  selection: object({
    topics: namesSchema,
    transactionalIds: namesSchema,
    deletedTopics: optional(namesSchema),
    fromMs: nullable(pipe(number(), finite())),
    toMs: nullable(pipe(number(), finite())),
    parts: optional(array(picklist(SNAPSHOT_ARCHIVE_PARTS))),
  }),
  partitions: uniqueArray(partitionSchema, partitionName),
  checks: pipe(
    array(unknown()),
    transform((stored) => parseStoredChecks(ARCHIVE_FILES.manifest, stored)),
  ),
  // The prepared transactions. Absent in older snapshots.
  decided: optional(
    array(
      object({
        transactionalId: nameSchema,
        producerId: pipe(number(), finite()),
        epoch: offsetSchema,
        outcome: picklist(['committed', 'aborted']),
        partitions: namesSchema,
      }),
    ),
    [],
  ),
  timeline: object({
    events: countSchema,
    firstMs: nullable(timeSchema),
    lastMs: nullable(timeSchema),
    /** The time from which the exporting window counted. Absent in older snapshots. */
    originMs: optional(timeSchema),
    byType: countsSchema,
  }),
  frames: object({
    count: countSchema,
    packets: countSchema,
    /** The port to pass to tshark's `-d tcp.port==`. */
    brokerPort: countSchema,
    byApi: countsSchema,
  }),
  /** Scenario ID, or null if the snapshot has no scenario. */
  scenario: nullable(nameSchema),
  /** Why the snapshot has no `experiment.json`. Older snapshots have neither. A later release can have other reasons. */
  missingExperiment: optional(fallback(picklist(MISSING_REASONS), 'invalid')),
  /** Without `experiment.json`, that file's field of this name. */
  unsentTopics: EXPERIMENT.entries.unsentTopics,
});

/** Format name, version and revision written to every manifest. */
export const MANIFEST_HEADER = {
  format: FORMAT,
  version: VERSION,
  revision: MANIFEST_FORMAT.revision,
} as const;

/**
 * Parses and validates a manifest. Unknown and invalid checks are skipped and reported.
 * @throws {InvalidSnapshotError} If it is malformed or has an unsupported version.
 * @throws {NewerRevisionError}
 */
export function parseManifest(bytes: Buffer): SnapshotManifest {
  const value = tryParseJson(bytes);
  if (value === undefined)
    throw new InvalidSnapshotError(snapshotMessage('snapshot.invalidJson', { name: ARCHIVE_FILES.manifest }));
  const { version } = validate(object({ format: literal(FORMAT), version: unknown() }), value);
  const upgraded = MANIFEST_FORMAT.upgrade(ARCHIVE_FILES.manifest, value);
  if (version !== VERSION) {
    const shown = JSON.stringify(version).slice(0, DETAIL_LENGTH_MAX);
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.version', { version: shown, supported: VERSION }),
    );
  }
  return validate(manifestSchema, upgraded);
}

function validate<T>(schema: GenericSchema<unknown, T>, value: unknown): T {
  const result = safeParse(schema, value, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const path = getDotPath(issue);
  const detail = `${issue.message}${path === null ? '' : ` (${path})`}`.slice(0, DETAIL_LENGTH_MAX);
  throw new InvalidSnapshotError(
    snapshotMessage('snapshot.invalidManifest', { name: ARCHIVE_FILES.manifest, detail }),
  );
}
