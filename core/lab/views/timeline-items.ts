import { findDuplicateEvidence } from '#core/history/batch.ts';
import type { Completion, Copy } from '#core/history/entities.ts';
import type { Entry, Gap } from '#core/history/entry.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { GapView } from '#core/lab-api/views/sequence-views.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

type AppendItem = Extract<TimelineItem, { kind: 'append' }>;

/** Converts an entry of the history to its timeline item, if it has one. At most one entry of each position does. */
export function toTimelineItem(entry: Entry): TimelineItem | undefined {
  const stamp = { seq: entry.seq, atMs: entry.atMs };
  const toAppendItem = (
    mark: AppendItem['mark'],
    {
      topic,
      partition,
      producerId,
      producerEpoch,
    }: Pick<AppendItem, 'topic' | 'partition' | 'producerId' | 'producerEpoch'>,
    baseOffset: number,
    lastOffset = baseOffset,
  ): AppendItem => ({
    kind: 'append',
    ...stamp,
    topic,
    partition,
    baseOffset,
    lastOffset,
    producerId,
    producerEpoch,
    mark,
  });
  switch (entry.kind) {
    case 'processChanged':
      // A restored client is dead without ever having run.
      if (entry.state === 'dead' && entry.change === undefined) return undefined;
      return { kind: 'process', ...stamp, process: entry.process, state: entry.state };
    case 'requestCompleted': {
      const frame = toFrameView(entry.completion, entry.request.process);
      return { kind: 'frame', ...stamp, atMs: frame.atMs, frame };
    }
    case 'appended': {
      const { append } = entry.copy;
      return toAppendItem(toMark(entry.copy), append, append.baseOffset, append.lastOffset);
    }
    case 'deduplicated':
      return toAppendItem('deduplicated', entry.duplicate, entry.duplicate.baseOffset);
    case 'rejected':
      return toAppendItem('rejected', entry.write, NONE);
    default:
      return undefined;
  }
}

/** Returns the mark of a copy as of its append, because the window loads each item only once. */
function toMark(copy: Copy): AppendItem['mark'] {
  if (findDuplicateEvidence(copy, copy.seq) !== null) return 'duplicate';
  const { marker, isTransactional } = copy.append;
  if (marker !== '') return marker === 'COMMIT' ? 'marker-commit' : 'marker-abort';
  return isTransactional ? 'transactional' : 'plain';
}

/** Converts a gap for the window. */
export function toGapView({ id, clientId, fromMs, atMs, produceRequests, fetchRequests }: Gap): GapView {
  return { id, clientId, fromMs, toMs: atMs, requestCount: produceRequests + fetchRequests };
}

/** Converts an exchange to a row of the request list. */
export function toFrameView(data: Completion, process: string | null): FrameView {
  return {
    frame: data.frame,
    atMs: data.receivedAtMs,
    tookMs: data.tookMs,
    connection: data.connection,
    clientId: data.clientId,
    process,
    apiKey: data.apiKey,
    api: data.api,
    version: data.version,
    correlationId: data.correlationId,
    requestSize: data.requestSize,
    responseSize: data.responseSize,
    errorCode: findErrorCode(data),
    transactionalId: data.transactionalId,
    producerId: data.producerId,
    producerEpoch: data.producerEpoch,
    partitions: data.partitions,
  };
}
