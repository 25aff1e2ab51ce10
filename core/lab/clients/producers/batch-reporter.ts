import type { Cancel, Clock } from '#core/base/clock.ts';
import { preview } from '#core/base/preview.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { ClientObserver, RecordAppendedNotice } from '#core/client/client-observer.ts';
import type { ProducerConfig } from '#core/config/client/producer-config.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { getExceptionName } from '../../cluster/describe-failure.ts';

type NoticeType = Extract<EventType, `producer.${string}`>;

/** A `producer.*` event as sent over IPC. The lab adds the process and client ID. */
export type BatchNotice = {
  [T in NoticeType]: { readonly type: T; readonly data: Omit<EventPayload<T>, 'process' | 'clientId'> };
}[NoticeType];

/** The sustained reporting rate. */
const NOTICES_PER_MS = 0.2;
/** Unused rate accumulates for this long, so that a short burst is reported without delay. */
const BURST_MS = 5_000;
/** The maximum number of new batches per report. Older batches are omitted entirely, except for the newest of each partition. */
const NEW_BATCHES_MAX = 48;
/** The number of records reported individually: this many from the start of each batch, and this many of the latest. */
const DETAILED_RECORDS = 6;
const PENDING_NOTICES_MAX = 4_096;
const SHORT_PREVIEW = { lengthMax: 32 };

/**
 * Reports a producer's accumulator activity to the lab, in one message per event loop tick.
 *
 * Under load, reports are delayed to limit their rate, and omit older records and batches. A batch is reported either
 * through its whole life or not at all. The totals that end each report are always exact.
 */
export class BatchReporter {
  readonly #clock: Clock;
  readonly #send: (notices: readonly BatchNotice[]) => void;
  /** The producer's configuration. Must be set before it sends a record. */
  config: ProducerConfig | undefined;
  #pending: BatchNotice[] = [];
  readonly #createdAtMs = new WeakMap<BatchNotice, number>();
  #compactAtLength = PENDING_NOTICES_MAX;
  /** The incomplete batches, by number. */
  readonly #batches = new Map<
    number,
    { createdMs: number; reservedBytes: number; waitingRecords: number; isOmitted: boolean }
  >();
  readonly #totals = { reservedBytes: 0, appendedRecords: 0, waitingRecords: 0, sentRecords: 0 };
  #nextReportMs = Number.NEGATIVE_INFINITY;
  #isScheduled = false;
  #cancelTimer: Cancel | undefined;

  constructor(clock: Clock, send: (notices: readonly BatchNotice[]) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /** The hooks to pass to the producer. */
  readonly observer: ClientObserver = {
    onRecordAppended: (notice) => this.#onRecordAppended(notice),
    onRecordRejected: (error) =>
      this.#add({
        type: 'producer.recordRejected',
        data: { error: getExceptionName(error) },
      }),
    onBatchCreated: ({ topic, partition, batch, reservedBytes }) => {
      const createdMs = this.#clock.monotonicMs();
      this.#batches.set(batch, { createdMs, reservedBytes, waitingRecords: 0, isOmitted: false });
      this.#totals.reservedBytes += reservedBytes;
      const notice = {
        type: 'producer.batchCreated',
        data: { topic, partition, batch, reservedBytes, ageMs: 0 },
      } as const;
      this.#createdAtMs.set(notice, createdMs);
      this.#add(notice);
    },
    onBatchClosed: ({
      topic,
      partition,
      batch,
      reason,
      recordCount,
      estimatedBytes: sizeBytes,
      uncompressedBytes,
      waitedMs,
    }) =>
      this.#add({
        type: 'producer.batchClosed',
        data: { topic, partition, batch, reason, recordCount, sizeBytes, uncompressedBytes, waitedMs },
      }),
    onBatchSent: ({ topic, partition, batch, attempt, correlationId, nodeId, recordCount, sizeBytes }) => {
      this.#totals.sentRecords += this.#takeWaitingRecords(batch);
      this.#add({
        type: 'producer.batchSent',
        data: { topic, partition, batch, attempt, correlationId, nodeId, recordCount, sizeBytes },
      });
    },
    onBatchRetried: ({ topic, partition, batch, error }) =>
      this.#add({
        type: 'producer.batchRetried',
        data: { topic, partition, batch, exception: ERRORS[error].exception },
      }),
    onBatchSplit: ({ topic, partition, batch }) => {
      this.#add({ type: 'producer.batchSplit', data: { topic, partition, batch } });
      this.#release(batch);
    },
    onBatchCompleted: ({ topic, partition, batch, exception, baseOffset, attempts }) => {
      const result = { exception: exception && getExceptionName(exception), baseOffset, attempts };
      this.#add({ type: 'producer.batchCompleted', data: { topic, partition, batch, ...result } });
      this.#release(batch);
    },
    onResponse: ({ api, correlationId, nodeId, sizeBytes, errors: [failure] }) => {
      if (sizeBytes === 0 && failure)
        this.#add({
          type: 'producer.requestFailed',
          data: { api, correlationId, nodeId, error: failure.error },
        });
    },
    onBufferMemory: ({ what, bytes, waitedMs, availableBytes, waitingCount }) => {
      if (what === 'freed') return;
      this.#add({
        type: 'producer.memoryWaited',
        data: { what, bytes, waitedMs, availableBytes, waitingCount },
      });
    },
  };

  /** Sends the pending notices now, regardless of the rate limit. */
  flush(): void {
    const { config } = this;
    if (!this.#isScheduled || config === undefined) return;
    this.#isScheduled = false;
    this.#cancelTimer?.();
    this.#compact();
    const nowMs = this.#clock.monotonicMs();
    const notices = this.#pending.splice(0).map((notice): BatchNotice => {
      if (notice.type !== 'producer.batchCreated') return notice;
      return { ...notice, data: { ...notice.data, ageMs: nowMs - (this.#createdAtMs.get(notice) ?? nowMs) } };
    });
    notices.push({
      type: 'producer.accumulatorChanged',
      data: {
        ...this.#totals,
        batchSize: config['batch.size'],
        lingerMs: config['linger.ms'],
        bufferMemory: config['buffer.memory'],
        maxBlockMs: config['max.block.ms'],
        compressionType: config['compression.type'],
      },
    });
    const startMs = Math.min(nowMs, Math.max(this.#nextReportMs, nowMs - BURST_MS));
    this.#nextReportMs = startMs + notices.length / NOTICES_PER_MS;
    this.#send(notices);
  }

  #onRecordAppended({ key, value, ...notice }: RecordAppendedNotice): void {
    const batch = this.#batches.get(notice.batch);
    if (batch !== undefined) batch.waitingRecords++;
    this.#totals.waitingRecords++;
    const record = ++this.#totals.appendedRecords;
    const monotonicMs = notice.recordIndex === 0 && batch ? batch.createdMs : this.#clock.monotonicMs();
    this.#add({
      type: 'producer.recordAppended',
      data: {
        ...notice,
        record,
        monotonicMs,
        key: preview(key, SHORT_PREVIEW),
        value: preview(value, SHORT_PREVIEW),
      },
    });
  }

  #takeWaitingRecords(number: number): number {
    const batch = this.#batches.get(number);
    if (batch === undefined) return 0;
    const count = batch.waitingRecords;
    batch.waitingRecords = 0;
    this.#totals.waitingRecords -= count;
    return count;
  }

  #release(number: number): void {
    this.#takeWaitingRecords(number);
    this.#totals.reservedBytes -= this.#batches.get(number)?.reservedBytes ?? 0;
    this.#batches.delete(number);
  }

  #add(notice: BatchNotice): void {
    const isOmitted = 'batch' in notice.data && this.#batches.get(notice.data.batch)?.isOmitted;
    if (!isOmitted) this.#pending.push(notice);
    if (this.#pending.length >= this.#compactAtLength) this.#compact();
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const delayMs = this.#nextReportMs - this.#clock.monotonicMs();
    if (delayMs > 0) this.#cancelTimer = this.#clock.schedule(delayMs, () => this.flush());
    else queueMicrotask(() => this.flush());
  }

  #compact(): void {
    const created = this.#pending.filter((notice) => notice.type === 'producer.batchCreated');
    const omitted = new Set(created.slice(0, -NEW_BATCHES_MAX).map(({ data }) => data.batch));
    const newest = new Map(created.map(({ data }) => [partitionName(data), data.batch]));
    for (const number of newest.values()) omitted.delete(number);
    for (const number of omitted) {
      const batch = this.#batches.get(number);
      if (batch !== undefined) batch.isOmitted = true;
    }
    const records = this.#pending.filter((notice) => notice.type === 'producer.recordAppended');
    const lastRecords = new Map(records.map(({ data }) => [data.batch, data.record]));
    const lastUnbatched = this.#pending.filter(({ data }) => !('batch' in data)).slice(-DETAILED_RECORDS);
    this.#pending = this.#pending.filter((notice) => {
      const { type, data } = notice;
      if (!('batch' in data)) return lastUnbatched.includes(notice);
      if (omitted.has(data.batch)) return false;
      return (
        type !== 'producer.recordAppended' ||
        data.recordIndex < DETAILED_RECORDS ||
        data.record > this.#totals.appendedRecords - DETAILED_RECORDS ||
        data.record === lastRecords.get(data.batch)
      );
    });
    this.#compactAtLength = this.#pending.length + PENDING_NOTICES_MAX;
  }
}
