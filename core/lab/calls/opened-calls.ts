import { partitionName } from '#core/base/topic-partition.ts';
import { parseSegmentFileName } from '#core/format/file-names.ts';
import { findNextBatch } from '#core/inspect/pages/find-next-batch.ts';
import { readRecordAt } from '#core/inspect/pages/find-record.ts';
import { readBatchHexView, readFileHexView } from '#core/inspect/pages/hex-view.ts';
import { findOffsetByTimestamp } from '#core/inspect/pages/index-lookup.ts';
import type { ListedPartition } from '#core/inspect/pages/listing.ts';
import { detectFileKind } from '#core/inspect/pages/listing.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { baseName, dirName } from '#core/inspect/read/partition-files.ts';
import type { LivePartitionOffsets } from '#core/inspect/summary/offset-summary.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { Lab } from '../lab.ts';
import type { DirectoryLogSource } from '../opened/directory-log-source.ts';
import { withUserErrors } from '../opened/log-source-registry.ts';
import { type NamespaceHandlers, readWithSequence, withSequence } from './handler-support.ts';
import { createNoRecordError } from './log-calls.ts';

/**
 * Returns the handlers for external log directories (read-only) and for offset summaries, including that of the lab's
 * own logs.
 */
export function createOpenedCalls(lab: Lab): NamespaceHandlers<'opened' | 'summary'> {
  const { bus, opened } = lab;
  const { disk } = lab.platform;
  /** Runs `read` on one partition of an opened source, converting failures to user-facing errors. */
  const withPartition = <T>(
    { id, ...location }: { readonly id: string; readonly topic: string; readonly partition: number },
    read: (
      source: DirectoryLogSource,
      partition: Awaited<ReturnType<DirectoryLogSource['partition']>>,
    ) => Promise<T>,
  ): Promise<T> => {
    const source = opened.get(id);
    return withUserErrors(source.path, async () => read(source, await source.partition(location)));
  };
  return {
    'opened.list': () => withSequence(bus, opened.list()),
    'opened.open': async ({ path }) => (await opened.open(path)).view(),
    'opened.close': ({ id }) => {
      opened.close(id);
      return null;
    },
    'opened.partitions': ({ id }) => readWithSequence(bus, () => opened.get(id).partitions()),
    'opened.summary': ({ id, ...filter }, control) =>
      readWithSequence(bus, () => opened.summarize(id, filter, control)),
    'opened.records': (input) =>
      readWithSequence(bus, () =>
        withPartition(
          input,
          async (source, { listed: { files }, view: { logStartOffset }, loadFullState }) => {
            const openTransactions = async () => (await loadFullState()).openTransactions;
            const partition = { disk, files, logStartOffset, openTransactions };
            const views = await source.run((task) => readBatchPage(partition, input, task));
            return views.map((view) => ({
              ...view,
              transactionalId: source.findTransactionalId(view.producerId),
            }));
          },
        ),
      ),
    'opened.offsetForTime': (input) =>
      withPartition(input, async (source, { listed: { files }, view }) => {
        const target = { timestamp: input.timestampMs, fromOffset: view.logStartOffset };
        const found = await source.run((task) => findOffsetByTimestamp({ disk, files }, target, task));
        return { offset: found?.offset ?? null, timestampMs: found?.timestampMs ?? -1 };
      }),
    'opened.fileBytes': (input) => readOpenedFileBytes(lab, input),
    'opened.batchBytes': (input) =>
      withPartition(input, (source, { listed }) => {
        const { segment: baseOffset, position, topic } = input;
        const path = getSegmentPath(listed, baseOffset);
        const location = { path, kind: 'log', baseOffset, position, topic } as const;
        return source.run((task) => readBatchHexView(disk, location, task));
      }),
    'opened.record': (input) =>
      withPartition(input, async (source, { listed }) => {
        const { segment, position, topic, offset, bytesMax } = input;
        getSegmentPath(listed, segment);
        const location = { segment, position };
        const request = { topic, offset, bytesMax };
        const found = await source.run((task) =>
          readRecordAt(disk, listed.files, { location, request, task }),
        );
        if (found === null) throw createNoRecordError(partitionName(listed.files), offset);
        return found;
      }),
    'opened.nextBatch': (input) =>
      withPartition(input, (source, { listed }) => {
        const { segment, position } = input;
        getSegmentPath(listed, segment);
        return source.run((task) => findNextBatch(disk, listed.files, { segment, position, task }));
      }),
    'opened.offsetGaps': ({ id, ...location }) => withSequence(bus, opened.get(id).findKnownGaps(location)),
    'summary.read': (filter, control) =>
      readWithSequence(bus, () =>
        opened.summarizeLab({ path: lab.directory, ...filter, known: collectBrokerOffsets(lab) }, control),
      ),
  };
}

function getSegmentPath({ files }: ListedPartition, segment: number): string {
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

/** Reads a file of an opened source for the hex view. `input.file` is a file name, not a path. */
async function readOpenedFileBytes(lab: Lab, input: InputOf<'opened.fileBytes'>): Promise<ByteView> {
  const { id, topic, partition, file, position } = input;
  const { disk } = lab.platform;
  const source = lab.opened.get(id);
  const kind = detectFileKind(file);
  const folder =
    topic === null
      ? getSourceDirectory(source)
      : (await source.partition({ topic, partition })).listed.files.directory;
  const path = `${folder}/${file}`;
  if (kind === undefined || disk.stat(path)?.isDirectory !== false) {
    throw labError('NO_SUCH_FILE', labMessage('lab.noFile', { file }), 'hint.deleted');
  }
  const baseOffset = parseSegmentFileName(baseName(path))?.baseOffset ?? 0;
  const location = { path, kind, baseOffset, position, topic };
  return withUserErrors(path, () => source.run((task) => readFileHexView(disk, location, task)));
}

function getSourceDirectory(source: DirectoryLogSource): string {
  return source.view().kind === 'file' ? dirName(source.path) : source.path;
}

/** Returns the running broker's log start offset, high watermark and valid segment sizes for each partition. */
function collectBrokerOffsets(lab: Lab): { readonly [partition: string]: LivePartitionOffsets } {
  const logs = [...lab.broker.topics.all()].flatMap((topic) => lab.getLogs(topic.name));
  return Object.fromEntries(
    logs.map((log) => [
      partitionName(log.topicPartition),
      {
        logStartOffset: log.logStartOffset,
        highWatermark: log.highWatermark,
        sizes: Object.fromEntries(
          log.segments().map(({ baseOffset, sizeBytes }) => [String(baseOffset), sizeBytes]),
        ),
      },
    ]),
  );
}
