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
  /** The log end offset at each rejected write. */
  readonly rejections: number[];
  /** The producer epoch at each offset, as kafkajs last read it. */
  epochs: readonly number[];
}

export interface ProducerIdentity {
  readonly producerId: number;
  readonly epoch: number;
}

/** The latest record of a transactional ID in `__transaction_state`, and the leader of its partition. */
export interface CoordinatorState extends ProducerIdentity {
  readonly state: string;
  readonly nodeId: number;
}

/** A group as its coordinator describes it. */
export interface GroupDescription {
  readonly state: string;
  readonly generation: number | undefined;
  readonly nodeId: number;
  readonly members: readonly {
    readonly label: string;
    readonly memberId: string;
    readonly partitions: readonly string[];
  }[];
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
  /** The latest write of this OS process to each partition. */
  readonly writes: Map<LedgerPartition, { readonly key: string; readonly outcome: string }>;
  /** Matches the latest request to the coordinator, or an empty string if a write has followed it. */
  request: RegExp;
}

/** A group whose members read one topic and commit after every poll. */
export interface LedgerGroup {
  readonly id: string;
  readonly topic: string;
  readonly isolation: 'read_committed' | 'read_uncommitted';
  /** The committed offset of each partition. */
  offsets: number[];
  /** As kafkajs last read it. Undefined if it may have changed since. */
  description?: GroupDescription | undefined;
}

/** A consumer process in the sandbox. */
export interface LedgerConsumer {
  readonly label: string;
  readonly group: LedgerGroup;
  state: 'running' | 'paused' | 'dead';
}

const NO_REQUEST = /^$/;
const partitioner = kafkajs.Partitioners.DefaultPartitioner();

/** The expected partitions, clients and faults, updated after each action. */
export class Ledger {
  readonly partitions: LedgerPartition[] = [];
  readonly producers: LedgerProducer[] = [];
  /** The transactional IDs that have an open transaction, oldest first. */
  readonly openIds = new Set<string | null>();
  readonly consumers: LedgerConsumer[] = [];
  /** By transactional ID, as kafkajs last read them. */
  coordinators = new Map<string, CoordinatorState>();
  /** The markers of each ID's latest transaction, and whether its producers have sent nothing since. */
  readonly markers = new Map<
    string | null,
    { readonly type: string; readonly partitions: readonly string[]; areLatest: boolean }
  >();
  transactionVersion: 1 | 2 = 2;
  brokerState: 'running' | 'stopped' | 'crashed' = 'running';
  brokerCount = 1;
  /** The node ID of the broker that is down while the others keep running. */
  killedBroker: number | undefined;
  /** The key of the record that the latest action sent, if it sent one. */
  sentKey: string | undefined;
  /** The EndTxn request that is held. */
  held: { readonly producer: LedgerProducer; readonly result: 'commit' | 'abort' } | undefined;
  /** The number of kafkajs producers, each of which takes a label. */
  externalCount = 0;
  #keyCount = 0;

  /** The producers and consumers in start order. */
  get processes(): (LedgerProducer | LedgerConsumer)[] {
    return [...this.producers, ...this.consumers].sort((a, b) => a.label.localeCompare(b.label));
  }

  /** The label of the next process. */
  get nextLabel(): string {
    const index = this.processes.length + this.externalCount;
    const letters = 'ABCDEFGHJKLMNOPQRSTUVWXYZ';
    const round = Math.floor(index / letters.length) + 1;
    return letters.charAt(index % letters.length) + (round === 1 ? '' : round);
  }

  get topics(): string[] {
    return [...new Set(this.partitions.map(({ topic }) => topic))];
  }

  get groups(): LedgerGroup[] {
    return [...new Set(this.consumers.map(({ group }) => group))];
  }

  listMembers(group: LedgerGroup): LedgerConsumer[] {
    return this.consumers.filter((consumer) => consumer.group === group);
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

  /** Moves the groups with a polling member to the last offset that their isolation level can read. */
  advanceConsumers(): void {
    for (const { group } of this.consumers.filter((candidate) => this.isPolling(candidate))) {
      const end = group.isolation === 'read_committed' ? 'lastStableOffset' : 'highWatermark';
      group.offsets = this.listPartitions(group.topic).map((partition) => predictFetch(partition)[end]);
    }
  }

  addTopic(topic: string, partitionCount: number): void {
    for (let index = 0; index < partitionCount; index++) {
      this.partitions.push({ topic, index, entries: [], rejections: [], epochs: [] });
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
      writes: new Map(),
      request: transactionalId === null ? NO_REQUEST : /^\(InitProducerId.*: delivered\)$/,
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
    this.markers.delete(transactionalId);
    if (status === 'open') this.openIds.add(transactionalId);
    this.#findPartition(topic, key).entries.push({ status, key, transactionalId });
  }

  /** Applies the send of a producer with a current epoch, which uses up its fault. */
  send(producer: LedgerProducer, key: string): void {
    const { topic, transactionalId, guarantee, fault } = producer;
    this.#recordWrite(producer, key, predictOutcome(producer));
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

  /** @param producer The sender, unless it is external. */
  reject(topic: string, key: string, producer?: LedgerProducer): void {
    const { rejections, entries } = this.#findPartition(topic, key);
    rejections.push(entries.length);
    if (producer) this.#recordWrite(producer, key, 'rejected, INVALID_PRODUCER_EPOCH');
  }

  /** Applies a producer's call of `commitTransaction` or `abortTransaction`. */
  complete(producer: LedgerProducer, result: 'commit' | 'abort'): void {
    const { transactionalId, transaction, isStale } = producer;
    producer.transaction = 'none';
    if (isStale) {
      this.failFatally(producer);
      return;
    }
    this.#outdateMarkers(transactionalId);
    this.endTransaction(transactionalId, result);
    // An empty transaction may end without a request, and an upgrade to TV2 adds an InitProducerId.
    producer.request =
      transaction === 'empty' ? /: delivered\)$/ : /^\((EndTxn|InitProducerId), e\d+: delivered\)$/;
  }

  /** Applies the coordinator's rejection of a zombie's request. */
  failFatally(producer: LedgerProducer): void {
    producer.state = 'fenced';
    producer.request = new RegExp(`^\\(\\w+, e${producer.identity?.epoch}: rejected, PRODUCER_FENCED\\)$`);
  }

  endTransaction(transactionalId: string | null, result: 'commit' | 'abort'): void {
    if (!this.openIds.delete(transactionalId)) return;
    const partitions: string[] = [];
    this.markers.set(transactionalId, { type: result.toUpperCase(), partitions, areLatest: true });
    for (const partition of this.partitions) {
      const { entries } = partition;
      const open = entries.filter(
        (entry) => entry.status === 'open' && entry.transactionalId === transactionalId,
      );
      if (open.length === 0) continue;
      partitions.push(formatName(partition));
      for (const entry of open) entry.status = result === 'commit' ? 'committed' : 'aborted';
      entries.push({
        status: result === 'commit' ? 'COMMIT marker' : 'ABORT marker',
        key: null,
        transactionalId,
      });
    }
  }

  #recordWrite(producer: LedgerProducer, key: string, outcome: string): void {
    producer.writes.set(this.#findPartition(producer.topic, key), { key, outcome });
    producer.request = NO_REQUEST;
    this.#outdateMarkers(producer.transactionalId);
  }

  #outdateMarkers(transactionalId: string | null): void {
    const markers = this.markers.get(transactionalId);
    if (markers) markers.areLatest = false;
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

function predictOutcome({ guarantee, fault }: LedgerProducer): string {
  if (fault === undefined) return 'stored';
  if (fault === 'Lose next request')
    return guarantee === 'At most once' ? 'request lost' : 'request lost, sent again, stored';
  return `ACK lost, sent again, ${guarantee === 'At least once' ? 'stored again' : 'deduplicated'}`;
}

/** Returns a name such as `orders-0`. */
export function formatName({ topic, index }: LedgerPartition): string {
  return `${topic}-${index}`;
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
