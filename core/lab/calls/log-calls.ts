import type { TaskControl } from '#core/base/task.ts';
import { onAbort, type Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { parseSegmentFileName, segmentFileName } from '#core/format/file-names.ts';
import { readRecordAt } from '#core/inspect/pages/find-record.ts';
import { readFileHexView, toFetchedHexView } from '#core/inspect/pages/hex-view.ts';
import { detectFileKind } from '#core/inspect/pages/listing.ts';
import { readPreviewedPage } from '#core/inspect/pages/read-page.ts';
import { type LogPosition, walkBatches } from '#core/inspect/pages/walk-batches.ts';
import { previewAlone, readContent } from '#core/inspect/payload/preview-contents.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { searchRecords } from '#core/inspect/search-records.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { isLogArchiveName } from '#core/lab-api/views/log-source-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import type { DirectoryLogSource } from '../backends/files/directory-log-source.ts';
import { withUserErrors } from '../backends/files/log-source-registry.ts';
import type { LogFiles, LogSource } from '../cluster/logs/log-source.ts';
import type { Lab } from '../lab.ts';
import { requirePresent } from '../sources/source.ts';
import { readBatchTransaction } from '../views/batch-transaction.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';
import { requireSnapshots } from './snapshot-calls.ts';
import type { SourceAccess, SourceQueries } from './source-queries.ts';

const SEARCH_MATCHES_MAX = 1000;

/**
 * Opens a file, a directory or an archive of log directories.
 * @throws {LabError} If it cannot be opened.
 */
export function openLogPath(lab: Lab, path: string, control?: TaskControl): Promise<DirectoryLogSource> {
  const isArchive = isLogArchiveName(path) && tryStat(lab.platform.disk, path)?.isFile;
  return isArchive
    ? requireSnapshots(lab).archives.openLogs({ path, upload: null, control })
    : lab.opened.open(path);
}

/** Returns the handlers that open and close external log sources. */
export function createOpenedCalls(lab: Lab): NamespaceHandlers<'opened'> {
  const { bus, opened, recentPaths, installation } = lab;
  return {
    'opened.list': () => withSequence(bus, opened.list()),
    'opened.open': async ({ path }, control) =>
      (await recentPaths.track(path, () => openLogPath(lab, path, control))).view(),
    'opened.openUpload': async ({ upload }, control) =>
      (await requireSnapshots(lab).archives.openLogs({ path: null, upload, control })).view(),
    'opened.openSample': async () => (await opened.open(installation.sampleDirectory)).view(),
    'opened.close': ({ id }) => opened.close(id),
    'opened.time': ({ id }) => withUserErrors(opened.get(id).path, opened.get(id).readTimeMs),
    'opened.offsetGaps': ({ id, ...location }) => opened.get(id).findKnownGaps(location),
  };
}

/** The queries that read the logs of any source. */
export const LOG_QUERIES: SourceQueries<'logs'> = {
  'logs.partitions': (_, { readSequenced }) => readSequenced((source, task) => source.listPartitions(task)),
  'logs.batches': (input, access) =>
    access.readSequenced(async (source, task) =>
      readPreviewedPage(await openDecoded(access, source, input), input, task),
    ),
  'logs.record': (input, access) =>
    access.read(async (source, task) => {
      const record = await readRecordAt(await openDecoded(access, source, input), input, task);
      if (record !== null) return record;
      const message = labMessage('lab.noRecord', { partition: partitionName(input), offset: input.offset });
      throw labError('NO_SUCH_RECORD', message, 'hint.offsetGap');
    }),
  'logs.transaction': (input, { read }, control) =>
    read((source, task) => readBatchTransaction(source, input, task), control),
  'logs.search': ({ text, topic }, access, control) =>
    access.read(async (source, task) => {
      const partitions = (await source.listPartitions(task)).filter((view) =>
        topic === null ? isUserTopic(view.topic) : view.topic === topic,
      );
      const open = (partition: TopicPartition) => openDecoded(access, source, partition);
      return searchRecords(
        {
          text,
          matchesMax: SEARCH_MATCHES_MAX,
          partitions,
          open,
          preview: (bytes, context) => bytes && previewAlone(readContent(bytes, context)),
        },
        task,
      );
    }, control),
  'logs.offsetForTime': (input, { read }) =>
    read(async (source, task) => {
      const reader = await source.openPartition(input);
      return (
        (await reader.findOffsetByTimestamp(input.timestampMs, task)) ?? { offset: null, timestampMs: -1 }
      );
    }),
  'logs.batchBytes': (input, { read }) => read((source, task) => readBatchBytes(source, input, task)),
  'logs.fileBytes': ({ topic, partition, file, position, ...input }, { read }) =>
    read(async (source, task) => {
      const files = requireFiles(source, input);
      const { directory } = topic === null ? files : await files.findPartition({ topic, partition });
      const path = `${directory}/${file}`;
      const kind = detectFileKind(baseName(file));
      if (kind === undefined || files.disk.stat(path)?.isDirectory !== false)
        throw labError('NO_SUCH_FILE', labMessage('lab.noFile', { file }), 'hint.deleted');
      const baseOffset = parseSegmentFileName(file)?.baseOffset ?? 0;
      return withUserErrors(path, () =>
        readFileHexView(files.disk, { path, kind, baseOffset, position, topic }, task),
      );
    }),
  'logs.nextBatch': (input, { read }) =>
    read(async (source, task) => {
      const { disk, findPartition } = requireFiles(source, input);
      const files = await findPartition(input);
      // Rejects a position in a segment that no longer exists.
      getSegmentPath(files, input.segment);
      const from = { segment: input.segment, position: input.position + 1 };
      for await (const { segment, scanner } of walkBatches(disk, files, { from, depth: 'contents', task }))
        return { segment, position: scanner.head.position, baseOffset: scanner.head.baseOffset };
      return null;
    }),
  'logs.summary': (input, access, control) =>
    access.readSequenced((source) => summarize(source, input, access, control)),
  'logs.gaps': (input, access, control) =>
    access.read(async (source, task) => {
      const reader = await source.openPartition(input);
      if (reader.listGaps) return reader.listGaps(task);
      const [summary] = (await summarize(source, input, access, control)).partitions;
      return { gaps: summary?.holes ?? [], omittedCount: summary?.holesLeftOut ?? 0 };
    }, control),
};

function summarize(
  source: LogSource,
  { topic, partition, ...ref }: InputOf<'logs.summary'>,
  { scanWorker }: SourceAccess,
  { signal, onProgress = () => undefined }: TaskControl = {},
) {
  return requireFiles(source, ref).summarize((options) => {
    const { result, cancel } = scanWorker.startSummary({ ...options, topic, partition }, onProgress);
    return { result: result.finally(onAbort(signal, cancel)), cancel };
  });
}

async function openDecoded({ loadSchemas }: SourceAccess, source: LogSource, partition: TopicPartition) {
  const schemas = await loadSchemas(source);
  return { ...(await source.openPartition(partition)), schemas };
}

function requireFiles({ files, path }: LogSource, ref: SourceRef = {}): LogFiles {
  requirePresent(ref);
  if (files !== undefined) return files;
  const message = labMessage('lab.missingCapability', { bootstrap: path, capability: 'files' });
  throw labError('MISSING_CAPABILITY', message, 'hint.useEmbeddedBroker');
}

/**
 * Returns the hex view of a batch. Given both, it uses the byte position in opened files, whose offsets can be corrupt, and the
 * base offset in a live log, where compaction can move batches.
 */
async function readBatchBytes(
  source: LogSource,
  input: InputOf<'logs.batchBytes'>,
  task: Task,
): Promise<ByteView> {
  const readFile = async ({ segment, position }: LogPosition): Promise<ByteView> => {
    const { disk, findPartition } = requireFiles(source);
    const path = getSegmentPath(await findPartition(input), segment);
    return readFileHexView(
      disk,
      { path, kind: 'log', baseOffset: segment, position: Math.max(0, position), topic: input.topic },
      task,
    );
  };
  const reader = await source.openPartition(input);
  if (!('baseOffset' in input)) requirePresent(input);
  if (!('baseOffset' in input) || ('position' in input && !reader.isLive)) return readFile(input);
  const { baseOffset } = input;
  for await (const { head, segment, load, isKept } of reader.scan(baseOffset, task).batches) {
    if (head.baseOffset === baseOffset) {
      if (isKept) throw labError('EVICTED', labMessage('lab.batchChanged', { offset: baseOffset }));
      const fetched = reader.isLive || source.files === undefined ? await load() : undefined;
      const { position } = head;
      if (fetched === undefined || (source.files !== undefined && input.at === undefined))
        return readFile({ segment, position });
      // At an earlier position, the batch may be in a segment that compaction has since replaced.
      const view = await toFetchedHexView(
        fetched.bytes.subarray(fetched.start, fetched.start + fetched.size),
        input,
        task,
      );
      return position < 0 ? view : { ...view, file: segmentFileName(segment, 'log'), position };
    }
    if (head.lastOffset >= baseOffset) break;
  }
  throw labError('NO_SUCH_BATCH', labMessage('lab.noBatch', { offset: baseOffset }), 'hint.deleted');
}

function getSegmentPath(files: PartitionFiles, segment: number): string {
  const found = files.segments.find(({ baseOffset }) => baseOffset === segment);
  if (found === undefined) {
    throw labError(
      'NO_SUCH_SEGMENT',
      labMessage('lab.noSegment', { partition: partitionName(files), segment }),
      'hint.deleted',
    );
  }
  return found.path;
}
