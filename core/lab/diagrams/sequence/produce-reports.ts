import type { AnyEvent } from '#core/events/event-bus.ts';

/** A Produce request as its producer reported it. */
export interface ProduceReport {
  readonly clientId: string | null;
  /** The period in flight, as positions among the producer's own events. Empty unless both ends were reported. */
  sentSeq: number;
  endedSeq: number;
  isRetry: boolean;
}

/** Matches the Produce requests that brokers completed with the reports of the lab's producers, in either order. */
export class ProduceReports {
  readonly #byFrame = new Map<number, ProduceReport>();
  readonly #byRequest = new Map<string, ProduceReport>();
  readonly #byBatch = new Map<string, ProduceReport>();
  readonly #startSeqs = new Map<string | null, number>();

  get(frame: number): ProduceReport | undefined {
    return this.#byFrame.get(frame);
  }

  apply({ type, data, seq }: AnyEvent): void {
    if (type === 'process.started') this.#startSeqs.set(data.clientId, seq);
    else if (type === 'frame.exchanged' && data.api === 'Produce')
      this.#byFrame.set(data.frame, this.#getOrCreate(data.clientId, data.correlationId));
    else if (type === 'producer.batchSent') {
      const report = this.#getOrCreate(data.clientId, data.correlationId);
      report.sentSeq = seq;
      report.isRetry ||= data.attempt > 1;
      this.#byBatch.set(this.#toKey(data.clientId, data.batch), report);
    } else if (type === 'producer.batchRetried' || type === 'producer.batchCompleted') {
      const report = this.#byBatch.get(this.#toKey(data.clientId, data.batch));
      if (report !== undefined && report.endedSeq < 0) report.endedSeq = seq;
    }
  }

  #getOrCreate(clientId: string | null, correlationId: number): ProduceReport {
    const key = this.#toKey(clientId, correlationId);
    const report = this.#byRequest.get(key) ?? {
      clientId,
      sentSeq: Infinity,
      endedSeq: -Infinity,
      isRetry: false,
    };
    this.#byRequest.set(key, report);
    return report;
  }

  /** Correlation IDs and batch numbers restart with each OS process. */
  #toKey(clientId: string | null, id: number): string {
    return `${clientId} ${this.#startSeqs.get(clientId)} ${id}`;
  }
}
