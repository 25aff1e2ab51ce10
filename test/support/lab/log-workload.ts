/** Random changes of one partition, and the account of them with which tests compare Logs at an earlier position. */
import assert from 'node:assert/strict';
import type { Platform } from '#core/base/platform.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import type { CallName, InputOf } from '#core/lab-api/contract.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';

/** The partition that a workload changes. */
export const ORDERS = { topic: 'orders', partition: 0 };
const CONFIRMED = { ...ORDERS, isConfirmed: true };
const CONFIGS = {
  'cleanup.policy': 'compact,delete',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '1000',
};

/** Returns the seeds of `LOG_SEEDS`, such as `7` or `1-200`. */
export function listLogSeeds(defaults: string): readonly number[] {
  const [first = 1, last = first] = (process.env['LOG_SEEDS'] ?? defaults).split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** The present log. `offsets` are those of the records that a Fetch request could return. */
export interface LogState {
  readonly seq: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly offsets: readonly number[];
}

/** A simulated or a running lab with one broker. */
export interface WorkloadLab {
  readonly platform: Platform;
  readonly bootstrap: string;
  call<Name extends CallName>(name: Name, input: InputOf<Name>): unknown;
  /** Returns the log once a step has ended. */
  readLog(): Promise<LogState>;
}

/** The answer to a jump to a time. `unknownOffset` is set if it has a notice. */
interface Jump {
  readonly offset: number | null;
  readonly unknownOffset: number | undefined;
}

/** Changes one partition at random, and remembers what was written, what the log held and what removed each record. */
export class LogWorkload {
  /** Each offset's record, as the producer sent it. */
  readonly written = new Map<number, { key: string; value: string | null; timestampMs: number }>();
  /** The offsets of the records in the log after each step, by position. */
  readonly held = new Map<number, readonly number[]>();
  /** The offset of each transactional record's marker, and the outcome. */
  readonly endings = new Map<number, { markerOffset: number; verdict: string }>();
  /** What can have removed each record. One step can both compact a log and advance its start. */
  readonly removals = new Map<number, readonly string[]>();
  /** The offsets of the records that had a batch of their own. */
  readonly #singles = new Set<number>();
  readonly #lab: WorkloadLab;
  readonly #random: SeededRandom;
  readonly #producers: readonly KafkaProducer[];
  #log: LogState = { seq: 0, logStartOffset: 0, logEndOffset: 0, offsets: [] };
  #open: number[] = [];

  constructor(lab: WorkloadLab, seed: number) {
    this.#lab = lab;
    this.#random = new SeededRandom(seed);
    const create = (config: Record<string, string>) =>
      new KafkaProducer({
        platform: lab.platform,
        config: { 'bootstrap.servers': lab.bootstrap, 'batch.size': '200000', ...config },
      });
    this.#producers = [
      create({ 'client.id': 'checkout', 'transactional.id': 'checkout-1' }),
      create({ 'client.id': 'import', 'compression.type': 'lz4' }),
      create({ 'client.id': 'shop', 'compression.type': 'snappy', 'enable.idempotence': 'false' }),
    ];
  }

  /** The offsets of the records that are still in the log. */
  get remaining(): readonly number[] {
    return this.#log.offsets;
  }

  async run({
    steps,
    keyCount,
    hasLargeBatch = false,
  }: Record<'steps' | 'keyCount', number> & { hasLargeBatch?: boolean }): Promise<void> {
    await this.#lab.call('topics.create', { topic: ORDERS.topic, partitions: 1, configs: CONFIGS });
    await this.#producers[0]?.initTransactions();
    for (let step = 0; step < steps; step++) {
      // A page has only a slice of a batch of more than 500 records.
      if (hasLargeBatch && step === steps / 2) await this.#write(1, 3_000, 560);
      await this.#act(this.#random.nextInt(13), keyCount);
    }
    if (this.#open.length > 0) await this.#endTransaction();
    await Promise.all(this.#producers.map((producer) => producer.close()));
  }

  async deleteTopic(): Promise<void> {
    await this.#lab.call('topics.delete', { topic: ORDERS.topic });
    for (const offset of this.remaining) this.removals.set(offset, ['topicDeletion']);
    this.#log = { ...this.#log, offsets: [] };
  }

  /** Returns some times to jump to among records, and one after all of them. */
  pickTimes(offsets: readonly number[], count: number): number[] {
    const times = offsets.map((offset) => this.written.get(offset)?.timestampMs ?? 0);
    const picked = times.slice(0, count).map(() => times[this.#random.nextInt(times.length)] ?? 0);
    return [...picked, Math.max(0, ...times) + 1];
  }

  /** Checks that a jump in a log with these records found the first one at or after a time, or has a notice that is needed. */
  checkJump(offsets: readonly number[], timeMs: number, { offset, unknownOffset }: Jump): void {
    const first = offsets.find((each) => (this.written.get(each)?.timestampMs ?? 0) >= timeMs) ?? null;
    const label = `jump to ${timeMs}: offset ${offset}, notice ${unknownOffset}, expected ${first}`;
    if (unknownOffset === undefined) assert.equal(offset, first, label);
    else {
      assert(unknownOffset <= (first ?? Infinity), label);
      // The time of a batch is recorded, so that of its only record is known.
      assert(!this.remaining.includes(unknownOffset) && !this.#singles.has(unknownOffset), label);
    }
  }

  async #act(choice: number, keyCount: number): Promise<void> {
    const { logStartOffset, logEndOffset } = this.#log;
    if (choice < 6 || logStartOffset === logEndOffset) return this.#write(choice % 3, keyCount);
    if (choice === 6 && this.#open.length > 0) return this.#endTransaction();
    if (choice === 7)
      return this.#deleteRecords(
        logStartOffset + 1 + this.#random.nextInt(Math.min(12, logEndOffset - logStartOffset)),
      );
    await this.#write(1, keyCount);
    if (choice !== 8) await this.#lab.call('topics.rollSegment', CONFIRMED);
    if (choice === 9) await this.#limitSize('600');
    await this.#lab.call('topics.cleanLog', CONFIRMED);
    if (choice === 9) await this.#limitSize('-1');
    await this.#observe(['compaction', 'retention']);
  }

  async #limitSize(bytes: string): Promise<void> {
    const configs = { 'retention.bytes': bytes };
    await this.#lab.call('topics.configure', { topic: ORDERS.topic, configs, isConfirmed: true });
  }

  async #deleteRecords(offset: number): Promise<void> {
    const { platform, bootstrap } = this.#lab;
    const topics = [{ name: ORDERS.topic, partitions: [{ partitionIndex: ORDERS.partition, offset }] }];
    const port = Number(bootstrap.split(':').at(-1));
    const body = { topics, timeoutMs: 1_000 };
    await sendRawRequest(platform, { api: DeleteRecords, version: 2, body, port, clientId: 'admin' });
    await this.#observe(['deleteRecords']);
  }

  async #write(
    producerIndex: number,
    keyCount: number,
    count = Math.max(1, this.#random.nextInt(22) - 7),
  ): Promise<void> {
    const producer = this.#producers[producerIndex] as KafkaProducer;
    const isTransactional = producerIndex === 0;
    if (isTransactional && this.#open.length === 0) producer.beginTransaction();
    const sends = Array.from({ length: count }, async (_, index) => {
      const key = `order-${this.#random.nextInt(keyCount)}`;
      const value = this.#random.nextInt(10) === 0 ? null : `paid ${this.written.size + index}`;
      // Producers set the timestamps, which need not increase.
      const timestamp = this.#lab.platform.clock.nowMs() - this.#random.nextInt(900);
      const { offset } = await producer.send({ ...ORDERS, key, value, timestamp });
      this.written.set(offset, { key, value, timestampMs: timestamp });
      if (count === 1) this.#singles.add(offset);
      if (isTransactional) this.#open.push(offset);
    });
    await Promise.all(sends);
    await this.#observe();
    if (isTransactional && this.#random.nextInt(3) > 0) await this.#endTransaction();
  }

  async #endTransaction(): Promise<void> {
    const verdict = this.#random.nextInt(3) > 0 ? 'committed' : 'aborted';
    const markerOffset = this.#log.logEndOffset;
    await this.#producers[0]?.[verdict === 'committed' ? 'commitTransaction' : 'abortTransaction']();
    for (const offset of this.#open.splice(0)) this.endings.set(offset, { markerOffset, verdict });
    await this.#observe();
  }

  /** @param startCauses What can have removed the records that are now below the log start offset. */
  async #observe(startCauses: readonly string[] = []): Promise<void> {
    this.#log = await this.#lab.readLog();
    const { seq, offsets, logStartOffset } = this.#log;
    this.held.set(seq, offsets);
    for (const offset of new Set(this.written.keys()).difference(new Set(offsets)))
      this.removals.getOrInsert(offset, offset < logStartOffset ? startCauses : ['compaction']);
  }
}
