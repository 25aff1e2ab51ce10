import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';

/** Returns the ID of the process that uses a client ID. */
export type ProcessLookup = (clientId: string | null) => string | null;

/** Converts an event to its timeline items, if any. */
export function toTimelineItems(event: AnyEvent, findProcessId: ProcessLookup): readonly TimelineItem[] {
  const { seq, atMs } = event;
  const id = `e${seq}`;
  switch (event.type) {
    case 'process.started':
      return [{ kind: 'process', id, seq, atMs, process: event.data.process, state: 'starting' }];
    case 'process.stateChanged': {
      const { process, state } = event.data;
      return [{ kind: 'process', id, seq, atMs, process, state }];
    }
    case 'frame.exchanged':
      return [
        {
          kind: 'frame',
          id,
          seq,
          atMs: event.data.receivedAtMs,
          frame: toFrameView(event.data, findProcessId),
        },
      ];
    case 'produce.rejected': {
      const { topic, partition, producerId, producerEpoch } = event.data;
      const position = { topic, partition, baseOffset: -1, lastOffset: -1 };
      return [{ kind: 'append', id, seq, atMs, ...position, producerId, producerEpoch, mark: 'rejected' }];
    }
    case 'txn.stateChanged': {
      const { transactionalId, to, producerEpoch, producerId, cause } = event.data;
      return [
        { kind: 'state', id, seq, atMs, transactionalId, state: to, epoch: producerEpoch, producerId, cause },
      ];
    }
    case 'log.appended':
      return [toAppendItem(event)];
    case 'log.duplicate': {
      const { topic, partition, baseOffset, producerId, producerEpoch } = event.data;
      const position = { topic, partition, baseOffset, lastOffset: baseOffset };
      return [{ kind: 'append', id, seq, atMs, ...position, producerId, producerEpoch, mark: 'duplicate' }];
    }
    case 'broker.stateChanged':
      return ['starting', 'stopping'].includes(event.data.state) ? [] : [{ kind: 'cluster', id, ...event }];
    case 'partition.changed':
      // One broker failure changes all 100 partitions of the internal topics.
      if (isInternalTopic(event.data.topic) || ['created', 'clusterStarted'].includes(event.data.cause))
        return [];
      return [{ kind: 'cluster', id, ...event }];
    case 'log.truncated':
      return [{ kind: 'cluster', id, ...event }];
    default:
      return [];
  }
}

function toAppendItem({ seq, atMs, data }: LabEvent<'log.appended'>): TimelineItem {
  const { topic, partition, baseOffset, lastOffset, producerId, producerEpoch, marker, isTransactional } =
    data;
  const mark =
    marker === 'COMMIT'
      ? 'marker-commit'
      : marker === 'ABORT'
        ? 'marker-abort'
        : isTransactional
          ? 'transactional'
          : 'plain';
  const position = { topic, partition, baseOffset, lastOffset };
  return { kind: 'append', id: `e${seq}`, seq, atMs, ...position, producerId, producerEpoch, mark };
}

/** Converts an exchange to a row of the request list. */
export function toFrameView(
  data: LabEvent<'frame.exchanged'>['data'],
  findProcessId: ProcessLookup,
): FrameView {
  return {
    frame: data.frame,
    atMs: data.receivedAtMs,
    tookMs: data.tookMs,
    connection: data.connection,
    clientId: data.clientId,
    process: findProcessId(data.clientId),
    apiKey: data.apiKey,
    api: data.api,
    version: data.version,
    correlationId: data.correlationId,
    requestSize: data.requestSize,
    responseSize: data.responseSize,
    errorCode: findFirstErrorCode(data),
    transactionalId: data.transactionalId,
    producerId: data.producerId,
    producerEpoch: data.producerEpoch,
    partitions: data.partitions,
  };
}

/** Returns a response's top-level error code or, if that is 0, its first partition error. */
export function findFirstErrorCode(data: LabEvent<'frame.exchanged'>['data']): number {
  return data.errorCode !== 0 ? data.errorCode : (data.partitionErrors[0]?.errorCode ?? 0);
}
