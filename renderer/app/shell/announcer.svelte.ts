import { partitionName } from '#core/base/topic-partition.ts';
import { type LabEventBatch, listAppends } from '../connection/event-batch.ts';

const SUMMARY_INTERVAL_MS = 1000;

/** Appends and markers of one partition within a second. */
export interface AppendBurst {
  readonly partition: string;
  readonly appends: number;
  readonly markers: number;
}

/** Summarises appends for screen readers once per second, such as "4 appends, 1 marker on orders-0". */
export class Announcer {
  /** The counts for the latest second that had appends. */
  bursts: readonly AppendBurst[] = $state.raw([]);
  readonly #counts = new Map<string, { appends: number; markers: number }>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  handleEvents(batch: LabEventBatch): void {
    for (const append of listAppends(batch)) {
      if (append.topic.startsWith('__')) continue;
      const partition = partitionName(append);
      const count = this.#counts.get(partition) ?? { appends: 0, markers: 0 };
      if (append.isMarker) count.markers++;
      else count.appends++;
      this.#counts.set(partition, count);
    }
    if (this.#counts.size > 0) this.#timer ??= setTimeout(() => this.#flush(), SUMMARY_INTERVAL_MS);
  }

  #flush(): void {
    this.#timer = undefined;
    this.bursts = [...this.#counts].map(([partition, count]) => ({ partition, ...count }));
    this.#counts.clear();
  }
}
