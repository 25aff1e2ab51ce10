import { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { annotateFile } from '#core/inspect/annotate/annotate-file.ts';
import { explainBatch } from '#core/inspect/annotate/explain-batch.ts';
import { findRecord } from '#core/inspect/pages/find-record.ts';
import { type RecordContentsRequest, toRecordContentsView } from '#core/inspect/record-contents.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { FileKind, PartitionView } from '#core/inspect/views/log-views.ts';
import type { RecordContentsView } from '#core/inspect/views/record-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { Lab } from '../lab.ts';
import { readBatchWindow, readBatchWindowBefore } from '../logs/batch-window.ts';
import { PARTITION_FILES, toPartitionView } from '../views/partition-view.ts';
import { type NamespaceHandlers, readWithSequence } from './handler-support.ts';

const HEX_VIEW_BYTES_MAX = 64 * 1024;
/**
 * Maximum bytes read for annotation. Decoding a batch or verifying a checksum can need more bytes than the hex view
 * shows.
 */
const READ_BYTES_MAX = 16 * 1024 * 1024;

/** Returns the handlers of the `log.*` and `topics.*` calls, which operate on the running broker's logs. */
export function createLogCalls(lab: Lab): NamespaceHandlers<'log' | 'topics'> {
  const { bus, history } = lab;
  return {
    'topics.create': async ({ topic, partitions }) => {
      if (isInternalTopic(topic)) {
        throw labError('BAD_INPUT', labMessage('lab.internalTopic', { topic }), 'hint.differentName');
      }
      lab.workspaces.checkAccess('sandbox', { topic, transactionalId: null });
      await lab.createTopic(topic, partitions);
      return null;
    },
    'log.partitions': () => readWithSequence(bus, () => listPartitionViews(lab)),
    'log.lanes': ({ topics, recordsMax }) =>
      readWithSequence(bus, () => {
        const topicNames = topics.length === 0 ? lab.topicNames() : topics;
        for (const topic of topicNames) lab.watch(topic);
        return Promise.all(
          topicNames.flatMap((topic) => lab.getLogs(topic)).map((log) => lab.lanes.read(log, recordsMax)),
        );
      }),
    'log.batches': ({ topic, partition, direction, ...request }) =>
      readWithSequence(bus, () => {
        const read = direction === 'up' ? readBatchWindow : readBatchWindowBefore;
        const task = new Task({ clock: lab.platform.clock });
        return read({ log: lab.log(topic, partition), history, yieldIfDue: task.yieldIfDue }, request);
      }),
    'log.rejectedWrite': ({ id }) => lab.rejectedWrites.find(id),
    'log.rejectedWithoutLane': () =>
      lab.rejectedWrites
        .listLatest()
        .filter(({ clientId }) => !lab.workspaces.isTemporaryClient(clientId))
        .filter((write) => isInternalTopic(write.topic) || lab.broker.topics.log(write) === undefined),
    'log.record': ({ topic, partition, offset, bytesMax }) =>
      readRecordContents(lab, lab.log(topic, partition), { topic, offset, bytesMax }),
    'log.batchBytes': ({ topic, partition, baseOffset }) =>
      readBatchBytes(lab, lab.log(topic, partition), { topic, baseOffset }),
    'log.fileBytes': ({ topic, partition, segment, kind, position }) =>
      readFileBytes(lab, lab.log(topic, partition), { segment, kind, position }),
    'log.offsetForTime': async ({ topic, partition, timestampMs }) => {
      const found = await lab.log(topic, partition).offsetForTimestamp(timestampMs, 'log-end');
      return { offset: found?.offset ?? null, timestampMs: found?.timestamp ?? -1 };
    },
  };
}

/**
 * Lists all partitions, sorted by topic and partition. Yields periodically, because the internal topics alone have 100
 * partitions and every file needs a stat call.
 */
async function listPartitionViews(lab: Lab): Promise<readonly PartitionView[]> {
  const { disk, clock } = lab.platform;
  const task = new Task({ clock });
  const views: PartitionView[] = [];
  for (const log of [...lab.broker.topics.all()].flatMap((topic) => lab.getLogs(topic.name))) {
    // The topic may have been deleted meanwhile.
    if (lab.broker.topics.log(log.topicPartition) !== log) continue;
    views.push(toPartitionView(log, lab.history, (path) => disk.stat(path)?.size));
    const pause = task.yieldIfDue();
    if (pause !== undefined) await pause;
  }
  return views.sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
}

async function readRecordContents(
  lab: Lab,
  log: PartitionLog,
  request: RecordContentsRequest,
): Promise<RecordContentsView> {
  const { offset } = request;
  const task = new Task({ clock: lab.platform.clock });
  const [batch] = log.batchesFrom(offset);
  const name = partitionName(log.topicPartition);
  const record = batch === undefined ? null : await findRecord(batch, offset, task.yieldIfDue);
  if (batch === undefined || record === null) throw createNoRecordError(name, offset);
  return toRecordContentsView(record, { ...request, isControl: batch.isControl });
}

/** Creates the error for an offset that has no record. */
export function createNoRecordError(partition: string, offset: number): Error {
  return labError('NO_SUCH_RECORD', labMessage('lab.noRecord', { partition, offset }), 'hint.offsetGap');
}

async function readBatchBytes(
  lab: Lab,
  log: PartitionLog,
  { topic, baseOffset }: { readonly topic: string; readonly baseOffset: number },
): Promise<ByteView> {
  const task = new Task({ clock: lab.platform.clock });

  const location = log.locate(baseOffset);
  const [batch] = log.batchesFrom(baseOffset);
  if (location === undefined || batch?.baseOffset !== baseOffset) {
    throw labError('NO_SUCH_BATCH', labMessage('lab.noBatch', { offset: baseOffset }), 'hint.deleted');
  }
  const segment = log.segments().find((candidate) => candidate.baseOffset === location.segment);
  const bytes = batch.batchBytes.subarray(0, HEX_VIEW_BYTES_MAX);
  return {
    file: segment?.files.find((file) => file.kind === 'log')?.name ?? '',
    position: location.position,
    fileSize: segment?.sizeBytes ?? 0,
    wholeSize: batch.batchBytes.length,
    hex: bytes.toString('hex'),
    ...(await explainBatch(batch.batchBytes, {
      shownMax: HEX_VIEW_BYTES_MAX,
      topic,
      yieldIfDue: task.yieldIfDue,
    })),
  };
}

function readFileBytes(
  lab: Lab,
  log: PartitionLog,
  request: { readonly segment: number; readonly kind: FileKind; readonly position: number },
): ByteView {
  const { segment, kind, position } = request;
  const segmentFiles = log.segments().find((candidate) => candidate.baseOffset === segment)?.files ?? [];
  const name = [...segmentFiles, ...PARTITION_FILES].find((file) => file.kind === kind)?.name;
  const { disk } = lab.platform;
  const path = `${log.directory}/${name ?? ''}`;
  if (name === undefined || !disk.exists(path)) {
    throw labError(
      'NO_SUCH_FILE',
      labMessage('lab.noSegmentFile', { segment, kind }),
      'hint.createdOnDemand',
    );
  }
  const file = disk.open(path, 'read');
  try {
    const fileSize = file.size();
    const wholeSize = Math.max(0, fileSize - position);
    const bytes = Buffer.alloc(Math.min(READ_BYTES_MAX, wholeSize));
    file.read(position, bytes, 0, bytes.length);
    const context = { baseOffset: segment, position, shownMax: HEX_VIEW_BYTES_MAX };
    const hex = bytes.toString('hex', 0, Math.min(bytes.length, HEX_VIEW_BYTES_MAX));
    const explained = kind === 'log' ? sliceFirstBatch(bytes) : bytes;
    return { file: name, position, fileSize, wholeSize, hex, ...annotateFile(kind, explained, context) };
  } finally {
    file.close();
  }
}

/** Returns the first batch in a buffer of `.log` data. The batch may be truncated. */
function sliceFirstBatch(bytes: Buffer): Buffer {
  if (bytes.length < BATCH_HEADER_SIZE) return bytes;
  return bytes.subarray(0, Math.max(BATCH_HEADER_SIZE, new RecordBatch(bytes).size));
}
