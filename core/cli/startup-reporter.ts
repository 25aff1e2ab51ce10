import type { Cancel } from '#core/base/clock.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { formatTruncation } from '#core/host/format-truncation.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';

/** Formats the progress of log recovery as one line. */
export function formatRecoveryProgress(recovering: EventPayload<'log.recovering'>): string {
  const { number, count, doneBytes, totalBytes } = recovering;
  const percent = Math.floor((100 * doneBytes) / totalBytes);
  return escapeUnprintable(
    `recovering ${partitionName(recovering)}, partition ${number} of ${count}: ${percent} %`,
  );
}

/** Formats a coordinator's failure to load a partition as one line. */
function formatLoadFailure(failed: EventPayload<'coordinator.loadFailed'>): string {
  const affected = failed.topic === TRANSACTION_STATE ? 'transactional IDs' : 'groups';
  return escapeUnprintable(
    `${partitionName(failed)} could not be loaded: ${failed.message}; its ${affected} are unavailable. Examine it with fencepost inspect`,
  );
}

/**
 * Reports recovery progress, log truncations and load failures during broker startup. Unsubscribes once the
 * coordinators have loaded, because publishing events slows the broker only while the bus has subscribers.
 */
export class StartupReporter {
  readonly #loadedPartitions = new Set<string>();
  readonly #unsubscribe: Cancel;
  /** The names of the coordinator partitions to wait for. Undefined until `awaitLoads` is called. */
  #expectedPartitions: readonly string[] | undefined;

  /** `print` writes a permanent line. `show` writes a progress line, which the next one overwrites. */
  constructor(
    bus: EventBus,
    directory: string,
    { print, show }: { readonly print: (line: string) => void; readonly show: (line: string) => void },
  ) {
    this.#unsubscribe = bus.subscribe(({ type, data, nodeId }) => {
      switch (type) {
        case 'log.recovering':
          show(formatRecoveryProgress(data));
          return;
        case 'log.recovered':
          if (data.truncatedBytes > 0) print(formatTruncation(data, directory, nodeId));
          return;
        case 'coordinator.loadFailed':
          print(formatLoadFailure(data));
          this.#onLoaded(data);
          return;
        case 'coordinator.loaded':
          this.#onLoaded(data);
      }
    });
  }

  /** Sets the coordinator partitions to wait for. Call it once the broker is ready. */
  awaitLoads(partitions: Iterable<TopicPartition>): void {
    this.#expectedPartitions = [...partitions].map(partitionName);
    this.#unsubscribeIfLoaded();
  }

  #onLoaded(topicPartition: TopicPartition): void {
    this.#loadedPartitions.add(partitionName(topicPartition));
    this.#unsubscribeIfLoaded();
  }

  #unsubscribeIfLoaded(): void {
    if (this.#expectedPartitions?.every((name) => this.#loadedPartitions.has(name)) === true)
      this.#unsubscribe();
  }
}
