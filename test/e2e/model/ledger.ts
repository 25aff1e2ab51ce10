/** The expected state of the sandbox, derived from the actions performed and Kafka's rules. Uses no code from `core`. */
import kafkajs from 'kafkajs';

/** One offset of a partition. */
export interface LedgerEntry {
  status: 'non-transactional' | 'open' | 'committed' | 'aborted' | 'COMMIT marker' | 'ABORT marker';
  /** Null for a marker. */
  readonly key: string | null;
  readonly transactionalId: string | null;
  readonly isDuplicate?: boolean;
}

export interface LedgerPartition {
  readonly topic: string;
  readonly index: number;
  readonly entries: LedgerEntry[];
  rejectedCount: number;
  /** The producer epoch at each offset, as kafkajs last read it. */
  epochs: readonly number[];
}

export interface ProducerIdentity {
  readonly producerId: number;
  readonly epoch: number;
}

/** A producer process in the sandbox. */
export interface LedgerProducer {
  readonly label: string;
  readonly topic: string;
  readonly transactionalId: string | null;
  readonly guarantee: 'At most once' | 'At least once' | 'Idempotent' | 'Transactional';
  /** The pressed fault button, which applies to the next Produce request. */
  fault: 'Lose next ACK' | 'Lose next request' | undefined;
  state: 'running' | 'paused' | 'fenced' | 'dead';
  /** The client's own view of its transaction, which is out of date in a zombie. */
  transaction: 'none' | 'empty' | 'written' | 'failed';
  /** Whether a newer instance or a timeout has raised the epoch. */
  isStale: boolean;
  /** The coordinator's PID and epoch when this producer was last current. */
  identity: ProducerIdentity | undefined;
  /** The coordinator's PID and epoch, as kafkajs last read them. */
  coordinator: ProducerIdentity | undefined;
}

/** A consumer process, alone in a group named after its label, that commits after every poll. */
export interface LedgerConsumer {
  readonly label: string;
  readonly topic: string;
  readonly isolation: 'read_committed' | 'read_uncommitted';
  state: 'running' | 'paused' | 'dead';
  /** The committed offset of each partition. */
  offsets: number[];
}

const partitioner = kafkajs.Partitioners.DefaultPartitioner();

/** The expected partitions, clients and faults, updated after each action. */
export class Ledger {
  readonly partitions: LedgerPartition[] = [];
  readonly producers: LedgerProducer[] = [];
  /** The transactional IDs that have an open transaction, oldest first. */
  readonly openIds = new Set<string | null>();
  readonly consumers: LedgerConsumer[] = [];
  transactionVersion: 1 | 2 = 2;
  brokerState: 'running' | 'stopped' | 'crashed' = 'running';
  brokerCount = 1;
  /** The node ID of the broker that is down while the others keep running. */
  killedBroker: number | undefined;
  /** The EndTxn request that is held. */
  held: { readonly producer: LedgerProducer; readonly result: 'commit' | 'abort' } | undefined;
  #keyCount = 0;

  /** The producers and consumers in start order. */
  get processes(): (LedgerProducer | LedgerConsumer)[] {
    return [...this.producers, ...this.consumers].sort((a, b) => a.label.localeCompare(b.label));
  }

  get topics(): string[] {
    return [...new Set(this.partitions.map(({ topic }) => topic))];
  }

  /** Returns a record key that has not been used. */
  nextKey(): string {
    return `o-${++this.#keyCount}`;
  }

  listPartitions(topic: string): LedgerPartition[] {
    return this.partitions.filter((partition) => partition.topic === topic);
  }

  /** Returns whether a consumer can fetch and commit. */
  isPolling({ state }: LedgerConsumer): boolean {
    return state === 'running' && this.brokerState === 'running';
  }

  /** Moves the polling consumers to the last offset that their isolation level can read. */
  advanceConsumers(): void {
    for (const consumer of this.consumers.filter((candidate) => this.isPolling(candidate))) {
      const end = consumer.isolation === 'read_committed' ? 'lastStableOffset' : 'highWatermark';
      consumer.offsets = this.listPartitions(consumer.topic).map((partition) => predictFetch(partition)[end]);
    }
  }

  addTopic(topic: string, partitionCount: number): void {
    for (let index = 0; index < partitionCount; index++) {
      this.partitions.push({ topic, index, entries: [], rejectedCount: 0, epochs: [] });
    }
  }

  /** Starts or restarts a producer, which fences the earlier instances of its transactional ID. */
  startProducer({
    label,
    topic,
    transactionalId,
    guarantee,
  }: Pick<LedgerProducer, 'guarantee' | 'label' | 'topic' | 'transactionalId'>): void {
    this.fence(transactionalId);
    const index = this.producers.findIndex((producer) => producer.label === label);
    this.producers[index < 0 ? this.producers.length : index] = {
      label,
      topic,
      transactionalId,
      guarantee,
      fault: this.producers[index]?.fault,
      state: 'running',
      transaction: 'none',
      isStale: false,
      identity: undefined,
      coordinator: undefined,
    };
  }

  /** Aborts the open transaction of a transactional ID and marks its producers as stale. */
  fence(transactionalId: string | null): void {
    if (transactionalId === null) return;
    this.endTransaction(transactionalId, 'abort');
    for (const producer of this.producers) producer.isStale ||= producer.transactionalId === transactionalId;
  }

  append(topic: string, key: string, transactionalId: string | null): void {
    const status = transactionalId === null ? 'non-transactional' : 'open';
    if (status === 'open') this.openIds.add(transactionalId);
    this.#findPartition(topic, key).entries.push({ status, key, transactionalId });
  }

  /** Applies the send of a producer with a current epoch, which uses up its fault. */
  send(producer: LedgerProducer, key: string): void {
    const { topic, transactionalId, guarantee, fault } = producer;
    producer.fault = undefined;
    if (guarantee === 'At most once' && fault === 'Lose next request') return;
    this.append(topic, key, transactionalId);
    if (guarantee === 'Transactional') producer.transaction = 'written';
    if (guarantee === 'At least once' && fault === 'Lose next ACK')
      this.#findPartition(topic, key).entries.push({
        status: 'non-transactional',
        key,
        transactionalId,
        isDuplicate: true,
      });
  }

  reject(topic: string, key: string): void {
    this.#findPartition(topic, key).rejectedCount++;
  }

  endTransaction(transactionalId: string | null, result: 'commit' | 'abort'): void {
    this.openIds.delete(transactionalId);
    for (const { entries } of this.partitions) {
      const open = entries.filter(
        (entry) => entry.status === 'open' && entry.transactionalId === transactionalId,
      );
      if (open.length === 0) continue;
      for (const entry of open) entry.status = result === 'commit' ? 'committed' : 'aborted';
      entries.push({
        status: result === 'commit' ? 'COMMIT marker' : 'ABORT marker',
        key: null,
        transactionalId,
      });
    }
  }

  #findPartition(topic: string, key: string): LedgerPartition {
    const partitions = this.listPartitions(topic);
    const partitionMetadata = partitions.map(({ index }) => ({
      partitionId: index,
      partitionErrorCode: 0,
      leader: 1,
      replicas: [1],
      isr: [1],
    }));
    return partitions[
      partitioner({ topic, partitionMetadata, message: { key, value: null } })
    ] as LedgerPartition;
  }
}

/** Returns the offsets of a partition and the keys that each isolation level must receive. */
export function predictFetch({ entries }: LedgerPartition) {
  const firstOpen = entries.findIndex(({ status }) => status === 'open');
  const lastStableOffset = firstOpen < 0 ? entries.length : firstOpen;
  const stable = entries.slice(0, lastStableOffset).filter(({ status }) => status !== 'aborted');
  return {
    lastStableOffset,
    highWatermark: entries.length,
    readCommitted: stable.flatMap(({ key }) => key ?? []),
    readUncommitted: entries.flatMap(({ key }) => key ?? []),
  };
}
