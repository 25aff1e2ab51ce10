import { join } from 'pathe';
import type { Disk } from '#core/base/disk.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';
import { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { LogConfig } from '#core/log/log-config.ts';
import { LogManager } from '#core/log/log-manager.ts';
import type { AppendOptions, AppendResult } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { copyRecursively, createTestDirectory, fixturePath, removeRecursively } from './system/files.ts';

/** The default start time of the clock and the default record timestamp. */
export const START_MS = 1_700_000_000_000;

export type ConfigOverrides = { readonly [key: string]: string };

/** Opens a `LogManager` in a temporary directory on the real disk, with a simulated clock. */
export class LogHarness {
  readonly directory = createTestDirectory({ prefersMemory: true });
  readonly clock: SimClock;
  readonly bus: EventBus;
  readonly events: { readonly type: EventType; readonly data: unknown }[] = [];
  disk: Disk = new NodeDisk();
  topicConfig: (topic: string) => LogConfig = () => topicConfig();

  constructor(startMs = START_MS) {
    this.clock = new SimClock(startMs);
    this.bus = new EventBus(this.clock);
    this.bus.subscribe(({ type, data }) => this.events.push({ type, data }));
  }

  /** Fills the data directory with a copy of `test/fixtures/<set>/data`. */
  copyFixture(set: string): this {
    copyRecursively(join(fixturePath(set), 'data'), this.directory);
    return this;
  }

  open(config: ConfigOverrides = {}, bus = this.bus): Promise<LogManager> {
    return LogManager.open({
      disk: this.disk,
      clock: this.clock,
      bus,
      random: new SeededRandom(7),
      directory: this.directory,
      config: brokerConfig(config),
      topicConfig: this.topicConfig,
    });
  }

  /** Returns the payloads of all events of a type, oldest first. */
  listEvents<T extends EventType>(type: T): EventPayload<T>[] {
    return this.events.filter((event) => event.type === type).map((event) => event.data as EventPayload<T>);
  }

  remove(): void {
    removeRecursively(this.directory);
  }
}

/** Parses a broker config. */
export function brokerConfig(overrides: ConfigOverrides = {}): BrokerConfig {
  return parseConfig(BROKER_CONFIG, overrides);
}

/**
 * Parses a topic config. Allows `segment.bytes` below Kafka's minimum, like `internal.segment.bytes` in Kafka's tests.
 */
export function topicConfig(overrides: ConfigOverrides = {}): LogConfig {
  const { 'segment.bytes': segmentBytes, ...others } = overrides;
  const config = parseConfig(TOPIC_CONFIG, others);
  return segmentBytes === undefined ? config : { ...config, 'segment.bytes': Number(segmentBytes) };
}

/** Creates a partition of `orders` and makes it the leader in epoch 0. */
export function createOrders(
  manager: LogManager,
  overrides: ConfigOverrides = {},
  partition = 0,
): PartitionLog {
  const log = manager.create(
    { topic: 'orders', partition },
    { topicId: 'k5T05MNcR3q2hykuMyem9A', config: topicConfig(overrides) },
  );
  log.becomeLeader(0);
  return log;
}

/** Options for a test batch. The default is one uncompressed record without a producer ID. */
export interface TestBatchOptions {
  readonly producerId?: number;
  readonly epoch?: number;
  readonly sequence?: number;
  readonly isTransactional?: boolean;
  /** Number of records. */
  readonly count?: number;
  readonly codec?: number;
  readonly timestamp?: number;
  /** Size of each value in bytes. */
  readonly valueSize?: number;
}

/** Builds a batch as a producer sends it, without assigned offsets. */
export function buildTestBatch(options: TestBatchOptions = {}): Buffer {
  const { count = 1, timestamp = START_MS, valueSize = 8 } = options;
  const records = Array.from({ length: count }, (_, i) => ({
    timestamp: timestamp + i,
    key: Buffer.from(`key-${i}`),
    value: Buffer.alloc(valueSize, 97 + (i % 26)),
    headers: [],
  }));
  return buildBatch({
    records,
    codec: options.codec,
    producerState: {
      producerId: options.producerId ?? -1,
      producerEpoch: options.epoch ?? (options.producerId === undefined ? -1 : 0),
      baseSequence: options.sequence ?? (options.producerId === undefined ? -1 : 0),
      isTransactional: options.isTransactional ?? false,
    },
  });
}

/** Builds a transaction marker batch. */
export function buildTestMarker(
  type: 'COMMIT' | 'ABORT',
  options: { readonly producerId: number; readonly epoch?: number; readonly coordinatorEpoch?: number },
): Buffer {
  return buildMarkerBatch({
    type,
    producerId: options.producerId,
    producerEpoch: options.epoch ?? 0,
    coordinatorEpoch: options.coordinatorEpoch ?? 0,
    timestamp: START_MS,
  });
}

/** Appends a batch, with client origin by default. Throws if the append does not complete synchronously. */
export function append(log: PartitionLog, batch: Buffer, options: Partial<AppendOptions> = {}): AppendResult {
  const result = log.append(batch, { origin: 'client', leaderEpoch: log.leaderEpoch, ...options });
  if (result instanceof Promise) throw new Error('the append was not made at once');
  return result;
}

/** Appends a transactional batch with a valid verification guard. */
export function appendVerified(
  log: PartitionLog,
  options: TestBatchOptions & { readonly producerId: number },
): AppendResult {
  const verificationGuard = log.startVerification({
    producerId: options.producerId,
    producerEpoch: options.epoch ?? 0,
    baseSequence: options.sequence ?? 0,
    supportsEpochBump: false,
  });
  return append(log, buildTestBatch({ ...options, isTransactional: true }), { verificationGuard });
}

/** Appends a transaction marker with coordinator origin. */
export function appendMarker(
  log: PartitionLog,
  type: 'COMMIT' | 'ABORT',
  options: { readonly producerId: number; readonly epoch?: number; readonly coordinatorEpoch?: number },
  transactionVersion = 0,
): AppendResult {
  return append(log, buildTestMarker(type, options), { origin: 'coordinator', transactionVersion });
}
