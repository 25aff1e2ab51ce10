/**
 * Forwards accumulator events from a producer process to the lab. Opt-in, because the reporting overhead would distort
 * benchmarks.
 */
import type { ClientObserver } from '#core/client/client-observer.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';

type NoticeType =
  | 'producer.batchCreated'
  | 'producer.batchClosed'
  | 'producer.batchSent'
  | 'producer.batchCompleted'
  | 'producer.memoryWaited';

/** An accumulator event as sent over IPC. */
export type BatchNotice = {
  [T in NoticeType]: { readonly type: T; readonly data: Omit<EventPayload<T>, 'process'> };
}[NoticeType];

/** Creates a client observer that reports batch lifecycle events and waits for buffer memory. */
export function createBatchObserver(report: (notice: BatchNotice) => void): ClientObserver {
  return {
    onBatchCreated: ({ topic, partition, batch, reservedBytes }) =>
      report({ type: 'producer.batchCreated', data: { topic, partition, batch, reservedBytes } }),
    onBatchClosed: ({ topic, partition, batch, reason, recordCount, estimatedBytes, waitedMs }) =>
      report({
        type: 'producer.batchClosed',
        data: { topic, partition, batch, reason, recordCount, sizeBytes: estimatedBytes, waitedMs },
      }),
    onBatchSent: ({ topic, partition, batch, attempt, correlationId, recordCount, sizeBytes }) =>
      report({
        type: 'producer.batchSent',
        data: { topic, partition, batch, attempt, correlationId, recordCount, sizeBytes },
      }),
    onBatchCompleted: ({ topic, partition, batch, error, baseOffset, attempts }) =>
      report({
        type: 'producer.batchCompleted',
        data: { topic, partition, batch, error, baseOffset, attempts },
      }),
    onBufferMemory: ({ what, bytes, waitedMs, availableBytes, waitingCount }) => {
      if (what === 'freed') return;
      report({
        type: 'producer.memoryWaited',
        data: { what, bytes, waitedMs, availableBytes, waitingCount },
      });
    },
  };
}

/** Publishes a process's accumulator event on the lab's event bus. */
export function publishNotice(bus: EventBus, process: string, { type, data }: BatchNotice): void {
  bus.publish(type, { process, ...data } as EventPayload<typeof type>);
}
