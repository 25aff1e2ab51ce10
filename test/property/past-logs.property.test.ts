/** Checks Logs and Search at every position against the broker's own log. `LOG_SEEDS=1-200` runs more seeds. */
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { validateRecords } from '#core/inspect/read/inspected-batch.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { buildLogRows, getRowRecord } from '../../renderer/features/logs/paging/log-rows.ts';
import { deleteRecords } from '../support/lab/delete-records.ts';
import { getPartitionLog } from '../support/lab/embedded-broker.ts';
import { ReplayLab } from '../support/lab/replay-lab.ts';
import { SimLab } from '../support/lab/sim-lab.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['LOG_SEEDS'] ?? '1-4').split('-').map(Number);
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);
const ORDERS = { topic: 'orders', partition: 0 };
const CONFIRMED = { ...ORDERS, isConfirmed: true };
const CONFIGS = {
  'cleanup.policy': 'compact,delete',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '1000',
};
const STEPS = 24;

/** Changes one partition at random, and remembers what was written and what the broker's log held. */
class Workload {
  /** The key and value of each offset, as the producer sent them. */
  readonly written = new Map<number, { key: string; value: string | null }>();
  /** The offsets of the records in the log after each step, by position. */
  readonly held = new Map<number, readonly number[]>();
  /** The offset of each transactional record's marker, and the outcome. */
  readonly endings = new Map<number, { markerOffset: number; verdict: string }>();
  readonly #driver: ReplayLab;
  readonly #random: SeededRandom;
  readonly #producers: readonly KafkaProducer[];
  #open: number[] = [];

  constructor(driver: ReplayLab, seed: number) {
    this.#driver = driver;
    this.#random = new SeededRandom(seed);
    const { platform, cluster } = driver.sim.lab;
    const create = (config: Record<string, string>) =>
      new KafkaProducer({
        platform,
        config: { 'bootstrap.servers': cluster.bootstrap, 'batch.size': '200000', ...config },
      });
    this.#producers = [
      create({ 'client.id': 'checkout', 'transactional.id': 'checkout-1' }),
      create({ 'client.id': 'import', 'compression.type': 'lz4' }),
      create({ 'client.id': 'shop', 'compression.type': 'snappy', 'enable.idempotence': 'false' }),
    ];
  }

  get #log() {
    return getPartitionLog(this.#driver.sim.lab, ORDERS.topic, ORDERS.partition);
  }

  async run(hasLargeBatch: boolean): Promise<void> {
    const { lab } = this.#driver.sim;
    await this.#producers[0]?.initTransactions();
    for (let step = 0; step < STEPS; step++) {
      // A page has only a slice of a batch of more than 500 records.
      if (hasLargeBatch && step === STEPS / 2) await this.#write(1, 560, 3_000);
      await this.#act(this.#random.nextInt(10));
      await sleep(lab.clock, 600);
      this.held.set(lab.bus.seq, await this.listOffsets());
    }
  }

  /** Returns the offsets of the records that a Fetch request could now return. */
  async listOffsets(): Promise<number[]> {
    const offsets: number[] = [];
    const { logStartOffset } = this.#log;
    for (const batch of this.#log.batchesFrom(logStartOffset))
      if (!batch.isControl) for (const { offset } of (await validateRecords(batch))()) offsets.push(offset);
    return offsets.filter((offset) => offset >= logStartOffset);
  }

  async #act(choice: number): Promise<void> {
    const { calls, sim } = this.#driver;
    const { logStartOffset, logEndOffset } = this.#log;
    if (choice < 6 || logStartOffset === logEndOffset) return this.#write(choice % 3);
    if (choice === 6 && this.#open.length > 0) return this.#endTransaction();
    if (choice === 7) {
      const count = 1 + this.#random.nextInt(Math.min(12, logEndOffset - logStartOffset));
      return deleteRecords(sim.lab, ORDERS.topic, [logStartOffset + count]);
    }
    await this.#write(1);
    await calls['topics.rollSegment'](CONFIRMED);
    await calls['topics.cleanLog'](CONFIRMED);
  }

  async #write(producerIndex: number, count = 1 + this.#random.nextInt(14), keyCount = 40): Promise<void> {
    const producer = this.#producers[producerIndex] as KafkaProducer;
    const isTransactional = producerIndex === 0;
    if (isTransactional && this.#open.length === 0) producer.beginTransaction();
    const sends = Array.from({ length: count }, async (_, index) => {
      const key = `order-${this.#random.nextInt(keyCount)}`;
      const value = this.#random.nextInt(10) === 0 ? null : `paid ${this.written.size + index}`;
      const { offset } = await producer.send({ ...ORDERS, key, value });
      this.written.set(offset, { key, value });
      if (isTransactional) this.#open.push(offset);
    });
    await Promise.all(sends);
    if (isTransactional && this.#random.nextInt(3) > 0) await this.#endTransaction();
  }

  async #endTransaction(): Promise<void> {
    const verdict = this.#random.nextInt(3) > 0 ? 'committed' : 'aborted';
    const markerOffset = this.#log.logEndOffset;
    await this.#producers[0]?.[verdict === 'committed' ? 'commitTransaction' : 'abortTransaction']();
    for (const offset of this.#open.splice(0)) this.endings.set(offset, { markerOffset, verdict });
  }
}

/** Returns the records that the table of Logs has at a position, and the log's end. */
async function readTable({ calls }: ReplayLab, ref: SourceRef, direction: 'up' | 'down') {
  const partition = (await calls['logs.partitions'](ref)).value.find(({ topic }) => topic === ORDERS.topic);
  const { logStartOffset: start = 0, logEndOffset: end = 0 } = partition ?? {};
  const page = { ...ref, ...ORDERS, direction, fromOffset: direction === 'up' ? 0 : end, recordsMax: 2000 };
  const batches: readonly BatchView[] = (await calls['logs.batches'](page)).value;
  const rows = buildLogRows(
    { batches: direction === 'up' ? batches : batches.toReversed(), from: start, to: end - 1 },
    { unit: 'records', range: { start, end }, isNewestFirst: false, lastStableOffset: null },
  );
  const records = rows.flatMap((row) => {
    const record = row.kind === 'record' && getRowRecord(row);
    return record ? { ...record, batch: row.batch } : [];
  });
  return { records, end };
}

async function expectAgreement(driver: ReplayLab, workload: Workload, ref: SourceRef): Promise<void> {
  const label = JSON.stringify(ref);
  const { records, end } = await readTable(driver, ref, (ref.at ?? 0) % 2 === 0 ? 'up' : 'down');
  const expected = (await workload.listOffsets())
    .filter((offset) => offset < end)
    .map((offset) => {
      const ending = workload.endings.get(offset);
      const verdict =
        ending && ending.markerOffset < end ? ending.verdict : expect.stringMatching(/plain|open/);
      return { offset, ...workload.written.get(offset), verdict };
    });
  const present = records.filter(({ isRemoved }) => !isRemoved);
  expect(
    present.map(({ offset, key, value, batch: { verdict } }) => ({ offset, key, value, verdict })),
    label,
  ).toEqual(expected);
  for (const { offset, key, value } of records) {
    expect({ key, value }, label).toEqual(workload.written.get(offset));
    expect(workload.held.get(ref.at ?? -1) ?? [offset], label).toContain(offset);
  }
  const { matches, failures } = await driver.calls['logs.search']({ ...ref, topic: null, text: 'ORDER-' });
  expect(matches, label).toMatchObject(expected);
  for (const { reason } of failures) expect(JSON.stringify(reason), label).toContain('search.changedLog');
  if (ref.at === undefined) expect(failures).toEqual([]);
  // The inspector reads the whole record of a row.
  for (const { offset, key, batch } of present.slice(0, 2)) {
    const request = { ...ref, ...ORDERS, segment: batch.segment, position: batch.position, bytesMax: 99 };
    expect((await driver.calls['logs.record']({ ...request, offset })).key?.text, label).toBe(key);
  }
}

test.each(SEEDS)('shows and finds the remaining records at every position of random run %i', async (seed) => {
  const driver = new ReplayLab(await SimLab.start());
  const { sim } = driver;
  await driver.call('topics.create', { topic: ORDERS.topic, partitions: 1, configs: CONFIGS });
  const changes: number[] = [];
  sim.lab.bus.subscribe(({ seq, type }) => type.startsWith('log.') && changes.push(seq));
  const workload = new Workload(driver, seed);
  await sim.settle(workload.run(seed % 4 === 0));
  const positions = [...changes, ...workload.held.keys(), undefined];
  for (const source of [{}, await driver.open(await driver.export())])
    for (const at of positions) await expectAgreement(driver, workload, { ...source, at });
});
