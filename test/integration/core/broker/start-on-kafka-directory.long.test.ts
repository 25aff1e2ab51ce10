import { join } from 'pathe';
import { afterEach, describe, expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { Broker } from '#core/broker/broker.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { readTransactionLog } from '#core/inspect/transactions/transaction-log.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { summarizePartition } from '#core/snapshot/summary/summarize-partition.ts';
import { TestClient } from '../../../support/broker/broker-harness.ts';
import type { BrokerUnderTest } from '../../../support/protocol/broker-under-test.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../../support/protocol/wire-producer.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';

/** A few minutes after the fixtures were written, so that no data or transaction has expired. */
const NOW_MS = 1_796_050_000_000;

describe.each([
  ['txn-basic', 2, 'tv2'],
  ['txn-tv1', 1, 'librdkafka'],
  ['compacted', 2, 'tv2'],
] as const)(
  'a broker on a copy of %s, written by Java clients to a real Kafka',
  (set, transactionVersion, client) => {
    const directory = createTestDirectory();
    const machine = createNodePlatform();
    const { clock, disk } = machine;
    const startedMs = clock.monotonicMs();
    const platform = {
      ...machine,
      clock: {
        nowMs: () => NOW_MS + Math.floor(clock.monotonicMs() - startedMs),
        monotonicMs: () => clock.monotonicMs(),
        schedule: (delayMs: number, task: () => void) => clock.schedule(delayMs, task),
      },
    };
    let broker: Broker | undefined;

    afterEach(async () => {
      await broker?.stop();
      removeRecursively(directory);
    });

    function createSubject(port: number): BrokerUnderTest {
      const never = (): Promise<never> => Promise.reject(new Error('not in this test'));
      return {
        clock: platform.clock,
        connect: async () => new TestClient(await platform.network.connect('127.0.0.1', port)),
        settle: (promise) => promise,
        advance: (ms) => sleep(platform.clock, ms),
        restart: never,
        crash: never,
        forceEpoch: never,
        name: (base) => base,
      };
    }

    async function inspectPartitions(): Promise<ReadonlyMap<string, PartitionReport>> {
      const found = new Map<string, PartitionReport>();
      for await (const report of inspect(disk, directory))
        found.set(`${report.topic}-${report.partition}`, report);
      return found;
    }

    /** Returns all transactional IDs and the highest epoch of each producer ID in the logs and coordinator state. */
    async function readEpochs(): Promise<{
      readonly byProducer: ReadonlyMap<number, number>;
      readonly ids: readonly string[];
    }> {
      const byProducer = new Map<number, number>();
      const note = (producerId: number, epoch: number): void => {
        if (producerId >= 0) byProducer.set(producerId, Math.max(epoch, byProducer.get(producerId) ?? -1));
      };
      const partitions = findPartitions(disk, directory).filter(
        ({ topic }) => topic !== '__cluster_metadata',
      );
      for (const files of partitions) {
        await summarizePartition(disk, files, {
          checksCrc: false,
          yieldIfDue: () => undefined,
          onBatch: (batch) => note(batch.producerId, batch.producerEpoch),
        });
      }
      const task = { setRemaining: () => undefined, yieldIfDue: () => undefined };
      const ids = new Set<string>();
      for await (const { transactionalId, value } of readTransactionLog(disk, partitions, task)) {
        if (value === null) continue;
        note(value.producerId, value.producerEpoch);
        ids.add(transactionalId);
      }
      return { byProducer, ids: [...ids] };
    }

    it('preserves transaction outcomes and never reuses a producer ID and epoch (INV-05, INV-06)', async () => {
      copyRecursively(join(fixturePath(`log-dirs/${set}`), 'data'), directory);
      const before = await inspectPartitions();
      const { byProducer, ids } = await readEpochs();
      const producerIdMax = Math.max(...byProducer.keys());
      expect(ids.length).toBeGreaterThan(0);

      const bus = new EventBus(platform.clock);
      broker = await Broker.start({ platform, bus, directory, port: 0, config: {}, transactionVersion });
      const subject = createSubject(broker.port);
      const allocated = new Set<string>();
      const isNew = (producer: WireProducer): boolean => {
        const { producerId, producerEpoch } = producer;
        const name = `${producerId} ${producerEpoch}`;
        const wasAllocated = allocated.has(name);
        allocated.add(name);
        return (
          !wasAllocated &&
          (byProducer.has(producerId)
            ? producerEpoch > (byProducer.get(producerId) ?? 0)
            : producerId > producerIdMax)
        );
      };
      expect(isNew(await WireProducer.openAndInit(subject, null, CLIENT_VERSIONS[client]))).toBe(true);
      for (const id of ids) {
        const producer = await WireProducer.open(subject, id, CLIENT_VERSIONS[client]);
        // An open transaction of the old session is aborted first.
        let error = await producer.init();
        for (; error === 'CONCURRENT_TRANSACTIONS'; error = await producer.init()) await subject.advance(10);
        expect([id, error, isNew(producer)]).toEqual([id, 'NONE', true]);
      }
      const [topic] = [...before.values()].filter(
        (report) => !report.topic.startsWith('__') && report.partition === 0,
      );
      const plain = await WireProducer.openAndInit(subject, null, CLIENT_VERSIONS[client]);
      const values = [{ key: 'k', value: 'written here' }];
      expect(await plain.produce(topic?.topic ?? '', values)).toBeGreaterThanOrEqual(
        topic?.logEndOffset ?? 0,
      );
      await broker.stop();
      broker = undefined;

      const after = await inspectPartitions();
      for (const [name, { topic: of, records }] of before) {
        if (of.startsWith('__')) continue;
        const now = new Map(after.get(name)?.records.map((record) => [record.offset, record]));
        for (const record of records) {
          const { verdict } = now.get(record.offset) ?? {};
          // InitProducerId aborted the open transactions.
          expect([name, record.offset, verdict]).toEqual([
            name,
            record.offset,
            record.verdict === 'open' ? 'aborted' : record.verdict,
          ]);
        }
      }
    });
  },
);
