import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { type Accumulator, type BatchProgress, isIncomplete, type ProducerBatch } from '../accumulator.ts';
import type { AddEntry, ProcessInstance } from '../entry.ts';
import { isBy, type Seq, type Stamp, Timeline, trimList } from '../timeline.ts';
import type { Clients } from './clients.ts';

const RECORDS_PER_BATCH_MAX = 6;
/** A waiting batch gets a headline only from this linger.ms on. With a shorter one, it leaves before the user can read the headline. */
const NARRATED_LINGER_MS_MIN = 1000;

const EMPTY_BATCH: BatchProgress = {
  state: 'open',
  recordCount: 0,
  filledBytes: 0,
  sentBytes: null,
  closed: null,
  exception: null,
  baseOffset: null,
};

type BatchEvent = Extract<AnyEvent, { readonly data: { readonly batch: number } }>;

/** Follows the batches in the accumulators of the lab's producers. */
export class Accumulators {
  readonly #add: AddEntry;
  readonly #clients: Clients;
  readonly #getLingerMs: (processId: string) => number;
  readonly #byInstance = new Map<ProcessInstance | undefined, Accumulator>();

  constructor(add: AddEntry, clients: Clients, getLingerMs: (processId: string) => number) {
    this.#add = add;
    this.#getLingerMs = getLingerMs;
    this.#clients = clients;
  }

  /** Returns the accumulator of every OS process that has reported one. */
  list(): readonly Accumulator[] {
    return [...this.#byInstance.values()];
  }

  /** Returns a batch of a process's latest instance. */
  findBatch({ process: processId, batch }: BatchEvent['data']): ProducerBatch | undefined {
    return this.#getOrCreate(processId)?.batches.findLast(({ number }) => number === batch);
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'producer.accumulatorChanged') this.#getOrCreate(data.process)?.totals.set(seq, data);
    else if (type === 'producer.batchCreated') this.#onCreated(event);
    else if (type === 'producer.memoryWaited') {
      const blocked =
        data.what === 'granted' ? null : { sinceMs: atMs, hasFailed: data.what === 'exhausted' };
      this.#getOrCreate(data.process)?.blockedSend.set(seq, blocked);
    } else if (type === 'process.stateChanged' && data.state === 'dead') this.#onEnded(event, data.process);
    else if ('batch' in data) this.#onBatchEvent(event as BatchEvent);
  }

  trim(firstSeq: Seq): void {
    for (const accumulator of this.#byInstance.values()) {
      const { instance, totals, blockedSend, clockOffsetMs, batches, records, sends, ended } = accumulator;
      if (isBy(ended, firstSeq)) this.#byInstance.delete(instance);
      for (const timeline of [totals, blockedSend, clockOffsetMs]) timeline.trim(firstSeq);
      for (const items of [batches, records, sends]) trimList(items, firstSeq);
    }
  }

  #onCreated({ seq, atMs, data }: LabEvent<'producer.batchCreated'>): void {
    const progress = new Timeline<BatchProgress>();
    progress.set(seq, EMPTY_BATCH);
    const { topic, partition } = data;
    const batch = { seq, atMs: atMs - data.ageMs, number: data.batch, topic, partition, progress };
    this.#getOrCreate(data.process)?.batches.push({ ...batch, records: [] });
  }

  #onBatchEvent(event: BatchEvent): void {
    const { seq, atMs, type, data } = event;
    const accumulator = this.#getOrCreate(data.process);
    const batch = this.findBatch(data);
    if (accumulator === undefined || batch === undefined) return;
    update(batch, seq, toProgress(event));
    if (type === 'producer.batchSent') {
      const report = this.#clients.getReport({ ...data, api: 'Produce' });
      accumulator.sends.push({ seq, atMs, sent: data, batch, report });
    } else if (type === 'producer.recordAppended') {
      const { records, blockedSend, clockOffsetMs } = accumulator;
      const record = { seq, atMs, record: data, batch };
      records.push(record);
      if (batch.records.length < RECORDS_PER_BATCH_MAX) batch.records.push(record);
      blockedSend.set(seq, null);
      // Reports arrive with varying delays, so the smallest offset is the most accurate.
      const offsetMs =
        data.recordIndex === 0
          ? batch.atMs - data.monotonicMs
          : Math.min(clockOffsetMs.latest ?? 0, atMs - data.monotonicMs);
      clockOffsetMs.set(seq, offsetMs);
    }
    const record = type === 'producer.recordAppended' ? data : undefined;
    if (
      (record || type === 'producer.batchClosed') &&
      this.#getLingerMs(data.process) >= NARRATED_LINGER_MS_MIN
    )
      this.#add({ kind: 'batchChanged', seq, atMs, instance: accumulator.instance, record });
  }

  #onEnded({ seq, atMs }: Stamp, processId: string): void {
    const accumulator = this.#byInstance.get(this.#clients.findInstance(processId));
    if (accumulator === undefined) return;
    const { totals, blockedSend, batches } = accumulator;
    accumulator.ended = { seq, atMs };
    blockedSend.set(seq, null);
    if (totals.latest) totals.set(seq, { ...totals.latest, reservedBytes: 0, waitingRecords: 0 });
    for (const batch of batches) {
      const { latest = EMPTY_BATCH } = batch.progress;
      if (isIncomplete(latest))
        update(batch, seq, { state: latest.sentBytes === null ? 'lost' : 'abandoned' });
    }
  }

  #getOrCreate(processId: string): Accumulator | undefined {
    const instance = this.#clients.findInstance(processId);
    if (instance !== undefined && !this.#byInstance.has(instance)) {
      this.#byInstance.set(instance, {
        instance,
        totals: new Timeline(),
        blockedSend: new Timeline(),
        clockOffsetMs: new Timeline(),
        batches: [],
        records: [],
        sends: [],
      });
    }
    return this.#byInstance.get(instance);
  }
}

function update({ progress }: ProducerBatch, seq: Seq, changes: Partial<BatchProgress>): void {
  progress.set(seq, { ...(progress.latest ?? EMPTY_BATCH), ...changes });
}

function toProgress({ type, data }: BatchEvent): Partial<BatchProgress> {
  switch (type) {
    case 'producer.batchCreated':
      return {};
    case 'producer.recordAppended':
      return { recordCount: data.recordIndex + 1, filledBytes: data.batchSizeBytes };
    case 'producer.batchClosed': {
      const { reason, waitedMs, recordCount, sizeBytes: filledBytes, uncompressedBytes } = data;
      return { state: 'closed', closed: { reason, waitedMs }, recordCount, filledBytes, uncompressedBytes };
    }
    case 'producer.batchSent':
      return { state: 'inFlight', exception: null, sentBytes: data.sizeBytes };
    case 'producer.batchRetried':
      return { state: 'retrying', exception: data.exception ?? null };
    case 'producer.batchSplit':
      return { state: 'split' };
    case 'producer.batchCompleted':
      if (data.exception) return { state: 'failed', exception: data.exception };
      return data.baseOffset < 0
        ? { state: 'unconfirmed' }
        : { state: 'acknowledged', baseOffset: data.baseOffset };
  }
}
