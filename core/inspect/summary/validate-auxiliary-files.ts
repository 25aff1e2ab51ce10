/**
 * Validates a partition's index, producer snapshot, checkpoint and metadata files, and predicts how each problem
 * affects Kafka's startup.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { TXN_INDEX_VERSION, truncateTxnIndexVersion } from '#core/format/indexes.ts';
import {
  type AuxiliaryFile,
  describeAuxiliaryReadError,
  describeInvalidEntry,
  identifyAuxiliaryFile,
  readAuxiliaryEntries,
} from '../auxiliary/auxiliary-file.ts';
import { findOpenError, tryListDirectory, tryReadText } from '../read/file-access.ts';
import { baseName, dirName, type PartitionFiles } from '../read/partition-files.ts';
import { getSkippedEntryEffect, stringifyParams } from '../scan/corruption.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { StartUpEffect } from '../views/startup-messages.ts';

const ENTRIES_PER_YIELD = 256;
const CLEAN_SHUTDOWN_FILE = '.kafka_cleanshutdown';
const INDEX_KINDS = ['index', 'timeindex'] as const;
/** Reason reported for a missing file. A broker rebuilds missing indexes. */
const MISSING_REASON = corruptionMessage('lab.side.missing');

/** Effect of a corrupt file on startup after a clean shutdown, by file kind. */
const CLEAN_START_EFFECTS: { readonly [kind: string]: StartUpEffect } = {
  snapshot: 'older-snapshot',
  'partition.metadata': 'does-not-start',
  'leader-epoch-checkpoint': 'does-not-start',
};

/**
 * Returns the problems in a partition's auxiliary files, ignoring files below the first segment. Options:
 *
 * - `skipLogComparison`: skips comparing index entries with the log, which costs one read per entry.
 * - `corruptSegments`: base offsets of the segments whose `.log` is itself corrupt.
 * - `hasProducers`: the log contains producer IDs, so a missing producer snapshot matters.
 *
 * @throws {TaskCancelledError}
 */
export async function validateAuxiliaryFiles(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
  {
    skipLogComparison = false,
    corruptSegments = new Set(),
    hasProducers = false,
  }: {
    readonly skipLogComparison?: boolean;
    readonly corruptSegments?: ReadonlySet<number>;
    readonly hasProducers?: boolean;
  } = {},
): Promise<readonly CorruptionView[]> {
  const { directory, segments } = files;
  const first = BigInt(segments[0]?.baseOffset ?? 0);
  const corruptions: CorruptionView[] = [];
  const names = new Set<string>();
  for (const entry of tryListDirectory(disk, directory)) {
    const { name } = entry;
    names.add(name);
    const problem = describeInvalidEntry(disk, directory, entry);
    if (problem !== undefined) {
      corruptions.push(createInvalidEntryCorruption(name, problem));
      continue;
    }
    const file = entry.isFile ? identifyAuxiliaryFile(`${directory}/${name}`) : undefined;
    if (file === undefined || (matchSegmentFileName(name) !== undefined && file.baseOffset < first)) continue;
    const reason = await findCorruption(disk, file, { task, skipLogComparison });
    if (reason === null) continue;
    const corruption = createAuxiliaryCorruption(file, reason);
    const isNewest = corruption.segment === segments.at(-1)?.baseOffset;
    const cleanStart = adjustIndexEffect(
      corruption.cleanStart,
      isNewest,
      corruptSegments.has(corruption.segment),
    );
    corruptions.push({ ...corruption, cleanStart });
  }
  return [
    ...corruptions,
    ...checkMissingIndexes(disk, segments, names),
    ...(hasProducers ? checkMissingProducerSnapshot(disk, files, names) : []),
    ...checkMissingMetadata(disk, directory, names),
  ];
}

function adjustIndexEffect(effect: StartUpEffect, isNewest: boolean, isLogCorrupt: boolean): StartUpEffect {
  const isMismatch = effect === 'end-uncertain' || (effect === 'end-falls' && !isNewest);
  if (!isMismatch) return effect;
  // The mismatch results from the corrupt segment, which is reported separately.
  if (isLogCorrupt) return 'unnoticed';
  // An inactive segment's index does not determine the log end offset.
  return isNewest ? effect : 'seekers-miss';
}

/** Reports missing offset and time indexes. A broker creates both no later than a segment's first append. */
function checkMissingIndexes(
  disk: Disk,
  segments: PartitionFiles['segments'],
  names: ReadonlySet<string>,
): readonly CorruptionView[] {
  return segments.flatMap(({ baseOffset, path, size }) => {
    const missing = INDEX_KINDS.filter((kind) => !names.has(baseName(path).replace(/log$/, kind)));
    // A running broker may be deleting the segment's files one by one.
    if (size === 0 || missing.length === 0 || !disk.exists(path)) return [];
    return missing.map((kind) =>
      createAuxiliaryCorruption(
        { name: baseName(path).replace(/log$/, kind), kind, baseOffset: BigInt(baseOffset) },
        MISSING_REASON,
      ),
    );
  });
}

/**
 * Reports a cleanly shut down, non-empty log without a producer snapshot. A broker would assume that it predates
 * producer IDs and not rebuild the producer state.
 * @see Kafka's `UnifiedLog.rebuildProducerState`
 */
function checkMissingProducerSnapshot(
  disk: Disk,
  { directory, segments, checkpointedLogStart }: PartitionFiles,
  names: ReadonlySet<string>,
): readonly CorruptionView[] {
  const last = segments.at(-1);
  // No producer snapshot is expected if DeleteRecords removed all records, because it removes the producer snapshots
  // too.
  const isNeeded = segments.some(({ size, baseOffset }) => size > 0 && baseOffset >= checkpointedLogStart);
  if (last === undefined || !isNeeded || [...names].some((name) => name.endsWith('.snapshot'))) return [];
  if (!disk.exists(`${dirName(directory)}/${CLEAN_SHUTDOWN_FILE}`)) return [];
  // Kafka recovers a segment that has no offset index, and then writes a producer snapshot.
  if (segments.some(({ path }) => !names.has(baseName(path).replace(/log$/, 'index')))) return [];
  const file = { name: '*.snapshot', kind: 'snapshot', baseOffset: BigInt(last.baseOffset) } as const;
  return [{ ...createAuxiliaryCorruption(file, MISSING_REASON), cleanStart: 'producers-forgotten' }];
}

/**
 * Reports a missing `partition.metadata`, without which a KRaft broker treats the partition as stray. It is optional in
 * ZooKeeper mode.
 * @see Kafka's `BrokerMetadataPublisher`, `LogManager.isStrayReplica`
 */
function checkMissingMetadata(
  disk: Disk,
  directory: string,
  names: ReadonlySet<string>,
): readonly CorruptionView[] {
  const properties = tryReadText(disk, `${dirName(directory)}/meta.properties`) ?? '';
  if (names.size === 0 || names.has('partition.metadata') || !/^[ \t]*version[ \t=:]+1\s*$/m.test(properties))
    return [];
  const file = { name: 'partition.metadata', kind: 'partition.metadata', baseOffset: 0n } as const;
  return [
    {
      ...createAuxiliaryCorruption(file, MISSING_REASON),
      segment: -1,
      cleanStart: 'set-aside',
      uncleanStart: 'set-aside',
    },
  ];
}

/**
 * Detects a truncated log after a clean shutdown: the producer snapshot written at shutdown is above the log end offset
 * `end`.
 */
export function detectLostTail(
  disk: Disk,
  { directory, segments }: PartitionFiles,
  end: number,
): CorruptionView | undefined {
  if (!disk.exists(`${dirName(directory)}/${CLEAN_SHUTDOWN_FILE}`)) return undefined;
  const newest = tryListDirectory(disk, directory)
    .map(({ name }) => name)
    .sort()
    .map(identifyAuxiliaryFile)
    .findLast((file) => file?.kind === 'snapshot');
  if (newest === undefined || newest.baseOffset <= end) return undefined;
  const reason = corruptionMessage('lab.side.lostEnd', { offset: String(newest.baseOffset), end });
  const segment = segments.at(-1)?.baseOffset ?? 0;
  return {
    ...createAuxiliaryCorruption(newest, reason),
    segment,
    cleanStart: 'end-falls',
    uncleanStart: 'end-falls',
  };
}

/**
 * Returns the reason why a file outside a partition is skipped or corrupt, or null if it is valid or of an unknown kind.
 * @throws {TaskCancelledError}
 */
export async function validateAuxiliaryFile(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<Message | null> {
  const openError = findOpenError(disk, path);
  if (openError !== undefined) return corruptionMessage('lab.side.cannotRead', { reason: openError });
  const file = identifyAuxiliaryFile(path);
  return file === undefined ? null : findCorruption(disk, file, { task, skipLogComparison: false });
}

async function findCorruption(
  disk: Disk,
  file: AuxiliaryFile,
  { task, skipLogComparison }: { readonly task: YieldingTask; readonly skipLogComparison: boolean },
): Promise<Message | null> {
  try {
    const entries = readAuxiliaryEntries(disk, file, { skipLogComparison });
    for (let i = 1; ; i++) {
      const { done, value } = entries.next();
      if (done === true) return value;
      if (i % ENTRIES_PER_YIELD === 0) await task.yieldIfDue();
    }
  } catch (error) {
    return describeAuxiliaryReadError(error);
  }
}

/** Creates the corruption view for a directory entry with an invalid name or file type. */
export function createInvalidEntryCorruption(name: string, reason: Message): CorruptionView {
  const start: StartUpEffect = hasKey(reason, 'lab.side.noOffset')
    ? 'does-not-start'
    : getSkippedEntryEffect(reason);
  const corruption = createAuxiliaryCorruption({ name, kind: 'index', baseOffset: 0n }, reason);
  return { ...corruption, segment: -1, cleanStart: start, uncleanStart: start };
}

/** Creates the corruption view for an auxiliary file, including its startup effects. */
export function createAuxiliaryCorruption(
  { name, kind, baseOffset }: Pick<AuxiliaryFile, 'name' | 'kind' | 'baseOffset'>,
  reason: Message,
): CorruptionView {
  return {
    file: name,
    segment: Number(baseOffset),
    kind: 'side-file',
    position: 0,
    at: 0,
    expected: '',
    found: '',
    reason: reason.text,
    messages: { expected: null, found: stringifyParams(reason) },
    nextPosition: null,
    nextOffset: null,
    cleanStart: getCleanStartEffect({ kind, baseOffset }, reason),
    uncleanStart: isNeverRebuilt(kind) || hasUnknownVersion(reason) ? 'does-not-start' : 'rebuilt',
  };
}

function hasKey(reason: Message, ...keys: (keyof typeof corruptionMessage.templates)[]): boolean {
  return keys.some((key) => key === reason.key);
}

/** Returns true for files that recovery reads instead of rebuilding. */
function isNeverRebuilt(kind: AuxiliaryFile['kind']): boolean {
  return kind === 'partition.metadata' || kind === 'leader-epoch-checkpoint';
}

/**
 * Returns true if Kafka would reject a transaction index entry's version. It checks only the first of the two bytes.
 * @see Kafka's `AbortedTxn`
 */
function hasUnknownVersion(reason: Message): boolean {
  return (
    hasKey(reason, 'lab.side.entryVersion') &&
    truncateTxnIndexVersion(Number(reason.params['version'])) > TXN_INDEX_VERSION
  );
}

function getCleanStartEffect(
  { kind, baseOffset }: Pick<AuxiliaryFile, 'kind' | 'baseOffset'>,
  reason: Message,
): StartUpEffect {
  if (hasKey(reason, 'lab.side.missing')) return 'rebuilt';
  switch (kind) {
    case 'index':
      return getOffsetIndexEffect(reason);
    case 'timeindex':
      return hasPartialEntry(reason) ? 'rebuilt' : 'unnoticed';
    case 'txnindex':
      return getTransactionIndexEffect(baseOffset, reason);
    default:
      return CLEAN_START_EFFECTS[kind] ?? 'unnoticed';
  }
}

/**
 * Returns true if the index size is not a multiple of the entry size. Kafka rebuilds such an index on any startup.
 * @see Kafka's `AbstractIndex.sanityCheck`
 */
function hasPartialEntry(reason: Message): boolean {
  return hasKey(reason, 'lab.side.oddSize');
}

function getOffsetIndexEffect(reason: Message): StartUpEffect {
  if (hasPartialEntry(reason)) return 'rebuilt';
  // An entry that points past the end of the segment lowers the log end offset.
  if (hasKey(reason, 'lab.side.pastLog')) return 'end-falls';
  return hasKey(reason, 'lab.side.indexUnsorted', 'lab.side.noBatch', 'lab.side.otherBatch')
    ? 'end-uncertain'
    : 'unnoticed';
}

function getTransactionIndexEffect(baseOffset: bigint, reason: Message): StartUpEffect {
  if (hasUnknownVersion(reason)) return 'does-not-start';
  if (hasKey(reason, 'lab.side.entryVersion')) return 'unnoticed';
  // Apart from the version, Kafka checks on startup only that no aborted transaction ends below the segment's base
  // offset. See Kafka's `TransactionIndex.sanityCheck`.
  const endsBelowBase =
    hasKey(reason, 'lab.side.endsBelow') && BigInt(String(reason.params['offset'])) < baseOffset;
  return endsBelowBase ? 'rebuilt' : 'aborted-delivered';
}
