import type { AnyEvent } from '#core/events/event-bus.ts';
import type { AddEntry } from '../entry.ts';
import type { Accumulators } from './accumulators.ts';

/** Adds the entries for the responses that the lab's producers report from a remote cluster, whose brokers publish no events. */
export class RemoteReports {
  readonly #add: AddEntry;
  readonly #accumulators: Accumulators;
  #hasBrokerEvents = false;

  constructor(add: AddEntry, accumulators: Accumulators) {
    this.#add = add;
    this.#accumulators = accumulators;
  }

  handle({ seq, atMs, type, data }: AnyEvent): void {
    if (type === 'frame.exchanged' || type === 'broker.featuresChanged') this.#hasBrokerEvents = true;
    else if (type === 'process.responseReceived') this.#add({ kind: 'responseReported', seq, atMs, ...data });
    else if (type === 'producer.batchCompleted' && data.baseOffset >= 0 && !this.#hasBrokerEvents) {
      const recordCount = this.#accumulators.findBatch(data)?.progress.latest?.recordCount;
      if (recordCount) this.#add({ kind: 'ackReported', seq, atMs, ...data, recordCount });
    }
  }
}
