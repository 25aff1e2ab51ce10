import type { Completion } from '#core/history/entities.ts';
import type { Entry, Gap } from '#core/history/entry.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { GapView } from '#core/lab-api/views/sequence-views.ts';

/** Converts an entry of the history to its timeline item, if it has one. At most one entry of each position does. */
export function toTimelineItem(entry: Entry): TimelineItem | undefined {
  const stamp = { seq: entry.seq, atMs: entry.atMs };
  switch (entry.kind) {
    case 'processChanged':
      // A restored client is dead without ever having run.
      if (entry.state === 'dead' && entry.change === undefined) return undefined;
      return { kind: 'process', ...stamp, processId: entry.processId, state: entry.state };
    case 'requestCompleted': {
      const frame = toFrameView(entry.completion, entry.request.processId);
      return { kind: 'frame', ...stamp, atMs: frame.atMs, frame };
    }
    case 'appended': {
      const { topic, partition, baseOffset } = entry.copy.append;
      return { kind: 'append', ...stamp, topic, partition, baseOffset };
    }
    case 'rejected':
      return { kind: 'rejection', ...stamp };
    default:
      return undefined;
  }
}

/** Converts a gap for the window. */
export function toGapView({ id, clientId, fromMs, atMs, produceRequests, fetchRequests }: Gap): GapView {
  return { id, clientId, fromMs, toMs: atMs, requestCount: produceRequests + fetchRequests };
}

/** Converts an exchange to a row of the request list. */
export function toFrameView(data: Completion, processId: string | null): FrameView {
  return {
    frame: data.frame,
    atMs: data.receivedAtMs,
    tookMs: data.tookMs,
    connection: data.connection,
    clientId: data.clientId,
    processId,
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
