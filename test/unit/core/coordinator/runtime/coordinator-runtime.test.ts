import { beforeEach, describe, expect, test } from 'vitest';
import { AssertionError } from '#core/base/assert.ts';
import type { ShardContext } from '#core/coordinator/runtime/coordinator-runtime.ts';
import { CoordinatorRuntime } from '#core/coordinator/runtime/coordinator-runtime.ts';
import type {
  CoordinatorShard,
  EncodedRecord,
  ReplayContext,
  TransactionEnd,
} from '#core/coordinator/runtime/coordinator-shard.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { InMemoryCoordinatorLog } from '../../../../support/coordinator/in-memory-coordinator-log.ts';

const TOPIC = '__sums';
const TOPIC_PARTITION = { topic: TOPIC, partition: 0 };

/** A test shard whose records are numbers and whose state is their sum. */
class SumShard implements CoordinatorShard<number> {
  sum = 0;
  readonly places: ReplayContext[] = [];
  readonly ends: TransactionEnd[] = [];
  readonly life: string[] = [];
  readonly context: ShardContext;

  constructor(context: ShardContext) {
    this.context = context;
  }

  encode(record: number): EncodedRecord {
    return { key: Buffer.from('n'), value: Buffer.from(String(record)) };
  }

  decode(key: Buffer, value: Buffer | null): number | undefined {
    if (key.toString() === 'other') return undefined;
    if (value === null) throw new RangeError('no number');
    return Number(value.toString());
  }

  replay(record: number, place: ReplayContext): void {
    this.sum += record;
    this.places.push(place);
  }

  replayTransactionEnd(end: TransactionEnd): void {
    this.ends.push(end);
  }

  onLoaded(): void {
    this.life.push(`loaded ${this.sum}`);
  }

  onUnloaded(): void {
    this.life.push('unloaded');
  }
}

let clock: SimClock;
let log: InMemoryCoordinatorLog;
let events: AnyEvent[];
let shards: SumShard[];
let runtime: CoordinatorRuntime<number, SumShard>;

function newRuntime(): CoordinatorRuntime<number, SumShard> {
  const bus = new EventBus(clock);
  bus.subscribe((event) => events.push(event));
  return new CoordinatorRuntime({
    clock,
    bus,
    log,
    topic: TOPIC,
    baseSequence: -1,
    commitTimeoutMs: 5000,
    createShard: (context) => {
      const shard = new SumShard(context);
      shards.push(shard);
      return shard;
    },
  });
}

function add(...records: number[]): ReturnType<typeof runtime.write<number>> {
  return runtime.write(0, ({ sum }) => ({ records, response: sum }));
}

beforeEach(() => {
  clock = new SimClock();
  log = new InMemoryCoordinatorLog(clock);
  events = [];
  shards = [];
  runtime = newRuntime();
});

describe('a coordinator write operation', () => {
  beforeEach(async () => {
    runtime.start();
    await runtime.onElection(0, 3);
  });

  test("appends and replays the handler's records and returns its response", () => {
    expect(add(1, 2)).toEqual({ error: 'NONE', response: 0, baseOffset: 0 });
    expect(add(4)).toEqual({ error: 'NONE', response: 3, baseOffset: 2 });
    expect(shards[0]?.sum).toBe(7);
    const atMs = clock.nowMs();
    expect(shards[0]?.places).toEqual(
      [0, 1, 2].map((offset) => ({ offset, timestampMs: atMs, producerId: -1, producerEpoch: -1 })),
    );
  });

  test('writes batches with CreateTime and no producer ID or sequence, as Kafka does', () => {
    add(1, 2);
    const [batch] = log.readAll(TOPIC_PARTITION);
    expect(batch).toMatchObject({
      attributes: 0,
      producerId: -1,
      producerEpoch: -1,
      baseSequence: -1,
      recordCount: 2,
      baseTimestamp: clock.nowMs(),
      maxTimestamp: clock.nowMs(),
      isCrcValid: true,
    });
  });

  test('appends nothing if there are no records', () => {
    expect(add()).toEqual({ error: 'NONE', response: 0, baseOffset: -1 });
    expect(log.endOffset(TOPIC_PARTITION)).toBe(0);
  });

  test('writes a transactional batch for a producer', () => {
    const producer = { producerId: 7, producerEpoch: 2 };
    const guard = {};
    runtime.write(0, () => ({ records: [5], response: null, producer }), { verificationGuard: guard });
    const [batch] = log.readAll(TOPIC_PARTITION);
    expect(batch).toMatchObject({ isTransactional: true, isControl: false, ...producer });
    expect(shards[0]?.places).toMatchObject([producer]);
    expect(log.options).toEqual([{ verificationGuard: guard }]);
  });

  test('leaves the state unchanged and returns a client error if the append fails', () => {
    log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    expect(add(1)).toEqual({ error: 'COORDINATOR_NOT_AVAILABLE' });
    expect(shards[0]?.sum).toBe(0);
    expect(add(1)).toMatchObject({ error: 'NONE' });
  });

  test('cannot be nested', () => {
    const nested = (): unknown => runtime.write(0, () => ({ records: [], response: add(1) }));
    expect(nested).toThrow(AssertionError);
    expect(add(1).error).toBe('NONE');
  });

  test('writes markers and applies them', () => {
    const end = { producerId: 7, producerEpoch: 2, commit: true, coordinatorEpoch: 4 };
    expect(runtime.writeMarker(0, end, { transactionVersion: 2 })).toMatchObject({ response: 0 });
    expect(shards[0]?.ends).toEqual([end]);
    expect(log.options).toEqual([{ transactionVersion: 2 }]);
    log.injectedErrors.push('INVALID_PRODUCER_EPOCH');
    expect(runtime.writeMarker(0, end)).toEqual({ error: 'INVALID_PRODUCER_EPOCH' });
    expect(shards[0]?.ends).toHaveLength(1);
  });
});

describe('a coordinator partition', () => {
  test('serves requests only while it is elected and loaded and the runtime is started', async () => {
    await runtime.onElection(0, 1);
    expect(add(1)).toEqual({ error: 'COORDINATOR_NOT_AVAILABLE' });
    runtime.start();
    expect(add(1).error).toBe('NONE');
    expect(runtime.read(1, () => 'seen')).toEqual({ error: 'NOT_COORDINATOR' });
    expect(runtime.read(0, ({ sum }) => sum)).toEqual({ error: 'NONE', response: 1, baseOffset: -1 });
    runtime.onResignation(0);
    expect(add(1)).toEqual({ error: 'NOT_COORDINATOR' });
    runtime.close();
    expect(add(1)).toEqual({ error: 'COORDINATOR_NOT_AVAILABLE' });
  });

  test('restores the same state by replaying its log (INV-10)', async () => {
    runtime.start();
    await runtime.onElection(0, 1);
    add(1, 2);
    const end = { producerId: 7, producerEpoch: 2, commit: false, coordinatorEpoch: 4 };
    runtime.writeMarker(0, end);
    runtime.write(0, () => ({ records: [9], response: 0, producer: { producerId: 7, producerEpoch: 3 } }));
    const before = shards[0];

    runtime = newRuntime();
    runtime.start();
    await runtime.onElection(0, 2);
    expect(shards[1]).toMatchObject({ sum: before?.sum, places: before?.places, ends: [end] });
    expect(shards[1]?.life).toEqual(['loaded 12']);
    expect(shards[1]?.context).toMatchObject({ partition: 0, coordinatorEpoch: 2 });
    expect(events.at(-1)).toMatchObject({
      type: 'coordinator.loaded',
      data: { topic: TOPIC, partition: 0, records: 3 },
    });
  });

  test('loads a long log over several ticks and returns COORDINATOR_LOAD_IN_PROGRESS meanwhile', async () => {
    runtime.start();
    await runtime.onElection(0, 1);
    for (let i = 0; i < 2500; i++) add(1);
    runtime = newRuntime();
    runtime.start();
    const loaded = runtime.onElection(0, 2);
    expect(runtime.isLoading).toBe(true);
    expect(add(1)).toEqual({ error: 'COORDINATOR_LOAD_IN_PROGRESS' });
    expect([...runtime.shards()]).toEqual([]);
    await clock.advance(1);
    await loaded;
    expect(runtime.isLoading).toBe(false);
    expect(add()).toMatchObject({ response: 2500 });
  });

  test('abandons loading on resignation', async () => {
    runtime.start();
    await runtime.onElection(0, 1);
    for (let i = 0; i < 2500; i++) add(1);
    runtime = newRuntime();
    const loaded = runtime.onElection(0, 2);
    runtime.onResignation(0);
    await clock.advance(1);
    await loaded;
    expect(shards[1]?.life).toEqual(['unloaded']);
    expect(runtime.coordinatorEpoch(0)).toBeUndefined();
  });

  test('skips unknown and keyless records', async () => {
    const record = (key: string | null, value: string) => ({
      timestamp: 1,
      key: key === null ? null : Buffer.from(key),
      value: Buffer.from(value),
      headers: [],
    });
    log.append(
      TOPIC_PARTITION,
      buildBatch({ records: [record('other', '1'), record(null, '2'), record('n', '4')] }),
    );
    await runtime.onElection(0, 1);
    expect(shards[0]?.sum).toBe(4);
  });

  test('emits an event and returns NOT_COORDINATOR if a record cannot be decoded', async () => {
    log.append(
      TOPIC_PARTITION,
      buildBatch({ records: [{ timestamp: 1, key: Buffer.from('n'), value: null, headers: [] }] }),
    );
    runtime.start();
    await runtime.onElection(0, 1);
    expect(add(1)).toEqual({ error: 'NOT_COORDINATOR' });
    expect(events).toMatchObject([{ type: 'coordinator.loadFailed', data: { topic: TOPIC, partition: 0 } }]);
  });

  test('reloads only for a newer epoch', async () => {
    await runtime.onElection(0, 5);
    await runtime.onElection(0, 5);
    await runtime.onElection(0, 4);
    expect(shards).toHaveLength(1);
    await runtime.onElection(0, 6);
    expect(shards.map(({ life }) => life)).toEqual([['loaded 0', 'unloaded'], ['loaded 0']]);
    expect(runtime.coordinatorEpoch(0)).toBe(6);
  });

  test('cancels its timers on resignation', async () => {
    await runtime.onElection(0, 1);
    const fired: string[] = [];
    shards[0]?.context.timer.schedule('a', 10, () => fired.push('a'));
    runtime.onResignation(0);
    await clock.advance(20);
    expect(fired).toEqual([]);
  });
});

describe('a response (INV-23)', () => {
  const whenCommitted = (response: string) => runtime.whenCommitted<string>(0, response, (error) => error);
  const whenDescribable = (response: string) =>
    runtime.whenDescribable<string>([0], response, (error) => error);

  beforeEach(async () => {
    runtime.start();
    await runtime.onElection(0, 3);
  });

  test('is returned synchronously if the state is committed', () => {
    add(1);
    expect([whenCommitted('write'), whenDescribable('describe')]).toEqual(['write', 'describe']);
  });

  test('waits for the records before it, but not for later ones', async () => {
    log.setHighWatermark(0);
    const released: string[] = [];
    const track = async (response: string | Promise<string>) => released.push(await response);
    add(1, 2);
    void track(whenCommitted('first'));
    add(3);
    void track(whenCommitted('second'));
    void track(whenDescribable('describe'));
    for (const [highWatermark, expected] of [
      [1, []],
      [2, ['first']],
      [3, ['first', 'second', 'describe']],
    ] as const) {
      log.setHighWatermark(highWatermark);
      await clock.advance(1);
      expect(released).toEqual(expected);
    }
  });

  test('fails with COORDINATOR_NOT_AVAILABLE on a timeout, and the records stay applied', async () => {
    log.setHighWatermark(0);
    add(1);
    const response = whenCommitted('write');
    await clock.advance(5000);
    expect(await response).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(shards[0]?.sum).toBe(1);
  });

  test('fails with NOT_COORDINATOR if the shard was replaced, whatever the high watermark', async () => {
    log.setHighWatermark(0);
    add(1);
    const response = whenCommitted('write');
    await runtime.onElection(0, 5);
    log.setHighWatermark(1);
    expect(await response).toBe('NOT_COORDINATOR');
  });

  test('waits for loaded records above the high watermark, unless it only describes them', async () => {
    log.setHighWatermark(0);
    add(1);
    await runtime.onElection(0, 4);
    expect(whenDescribable('describe')).toBe('describe');
    const response = whenCommitted('read');
    expect(response).toBeInstanceOf(Promise);
    log.setHighWatermark(1);
    expect(await response).toBe('read');
  });
});
