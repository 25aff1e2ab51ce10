import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';
import type { MarkerChannel, TransactionMarkers } from '#core/coordinator/transaction/marker-sender.ts';
import type { ProducerIdAllocator } from '#core/coordinator/transaction/producer-id-manager.ts';
import { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { TransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import {
  decodeTransactionRecord,
  encodeTransactionRecord,
} from '#core/coordinator/transaction/transaction-record.ts';
import { type AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { InMemoryCoordinatorLog } from './in-memory-coordinator-log.ts';

/** A `MarkerChannel` that records markers and can be made to reject them. */
export class InMemoryMarkerChannel implements MarkerChannel {
  readonly written: (Omit<TransactionMarkers, 'partitions'> & { readonly partition: string })[] = [];
  /** Queue of errors for the next write attempts, by partition name. Writes succeed once it is empty. */
  readonly injectedErrors = new Map<string, ErrorName[]>();
  /** An error returned for every write attempt, by partition name. */
  readonly permanentErrors = new Map<string, ErrorName>();
  readonly deletedTopics = new Set<string>();
  /** Leaders by partition name. The default is broker 1. */
  readonly leaders = new Map<string, number>();
  /** Promises that delay the responses of brokers, by node ID. */
  readonly responseGates = new Map<number, Promise<void>>();
  attempts = 0;

  send(leader: number, { partitions, ...marker }: TransactionMarkers): MaybePromise<ErrorName[]> {
    const errors = partitions.map((entry) => {
      this.attempts++;
      const partition = partitionName(entry);
      const error =
        this.permanentErrors.get(partition) ?? this.injectedErrors.get(partition)?.shift() ?? 'NONE';
      if (error === 'NONE') this.written.push({ ...marker, partition });
      return error;
    });
    return this.responseGates.get(leader)?.then(() => errors) ?? errors;
  }

  findLeader(partition: TopicPartition): number | undefined {
    return this.deletedTopics.has(partition.topic)
      ? undefined
      : (this.leaders.get(partitionName(partition)) ?? 1);
  }
}

/** A producer ID block allocator that survives coordinator restarts. */
export class InMemoryProducerIds implements ProducerIdAllocator {
  next = 1000;
  isAvailable = true;

  allocateBlock(size: number): number | undefined {
    if (!this.isAvailable) return undefined;
    this.next += size;
    return this.next - size;
  }
}

export type TransactionVersion = 0 | 1 | 2;

/** Runs a transaction coordinator on a simulated clock. Its logs survive restarts. */
export class TransactionHarness {
  readonly clock = new SimClock();
  readonly bus = new EventBus(this.clock);
  readonly log = new InMemoryCoordinatorLog(this.clock);
  readonly markers = new InMemoryMarkerChannel();
  readonly producerIds = new InMemoryProducerIds();
  readonly events: AnyEvent[] = [];
  transactionVersion: TransactionVersion;
  markerDelayMs = 0;
  coordinator: TransactionCoordinator;
  readonly #settings: { readonly [key: string]: string };
  readonly #partitionCount: number;
  #epoch = 0;

  constructor(
    transactionVersion: TransactionVersion,
    settings: { readonly [key: string]: string } = {},
    partitionCount = 1,
  ) {
    this.transactionVersion = transactionVersion;
    this.#settings = settings;
    this.#partitionCount = partitionCount;
    this.bus.subscribe((event) => this.events.push(event));
    this.coordinator = this.#createCoordinator();
  }

  #createCoordinator(): TransactionCoordinator {
    return new TransactionCoordinator({
      clock: this.clock,
      bus: this.bus,
      config: parseConfig(BROKER_CONFIG, this.#settings),
      log: this.log,
      markers: this.markers,
      producerIds: this.producerIds,
      partitionCount: () => this.#partitionCount,
      transactionVersion: () => this.transactionVersion,
      markerDelayMs: () => this.markerDelayMs,
    });
  }

  /** Starts the coordinator as the leader of every partition. */
  async start(): Promise<this> {
    this.coordinator.start();
    for (let partition = 0; partition < this.#partitionCount; partition++) {
      await this.coordinator.onElection(partition, this.#epoch);
    }
    return this;
  }

  /** Simulates a crash: discards the coordinator and loads a new one from the log. */
  async restart(): Promise<void> {
    this.coordinator.close();
    this.#epoch++;
    this.coordinator = this.#createCoordinator();
    await this.start();
  }

  /** Advances simulated time so that pending timers run. */
  async settle(byMs = 5): Promise<void> {
    await this.clock.advance(byMs);
  }

  /** Puts a record into the log as if an earlier coordinator had written it. Call before `start`. */
  store(metadata: TransactionMetadata, version: 0 | 1 = 1): void {
    const { transactionalId } = metadata;
    const { key, value } = encodeTransactionRecord({ transactionalId, metadata, version });
    const timestamp = this.clock.nowMs();
    const batch = buildBatch({ records: [{ timestamp, key, value, headers: [] }] });
    this.log.append({ topic: TRANSACTION_STATE, partition: 0 }, batch);
  }

  /** Returns the decoded records of a partition, with null for a tombstone. */
  records(partition = 0): (TransactionMetadata | null)[] {
    return [...this.log.readAll({ topic: TRANSACTION_STATE, partition })].flatMap((batch) =>
      [...readRecords(batch)].map(({ key, value }) => {
        const record = key === null ? undefined : decodeTransactionRecord(key, value);
        return record?.metadata ?? null;
      }),
    );
  }

  /** Formats the newest `last` records as `state producerId/epoch`, such as `Ongoing 1000/0`. */
  history(last = 99): string[] {
    return this.records()
      .slice(-last)
      .map((entry) =>
        entry === null
          ? 'tombstone'
          : [
              `${entry.state} ${entry.producerId}/${entry.producerEpoch}`,
              entry.previousProducerId === entry.producerId || entry.previousProducerId === -1
                ? ''
                : ` previous ${entry.previousProducerId}`,
              entry.nextProducerId === -1 ? '' : ` next ${entry.nextProducerId}`,
            ].join(''),
      );
  }

  listEvents<T extends EventType>(type: T): EventPayload<T>[] {
    return this.events.flatMap((event) =>
      event.type === type ? [event.data as unknown as EventPayload<T>] : [],
    );
  }
}
