import fs from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';
import { hasFeature } from '../../../support/system/system-features.ts';

const topic = 'orders';
const WAIT = { timeout: 60_000, interval: 3 };

/** Returns this process's open files in a directory. Only Linux lists them. */
function listOpenFiles(directory: string): readonly string[] {
  if (!hasFeature('procfs')) return [];
  const links = fs.readdirSync('/proc/self/fd').map((fd) => `/proc/self/fd/${fd}`);
  return links
    .flatMap((link) => (fs.existsSync(link) ? fs.readlinkSync(link) : []))
    .filter((file) => file.startsWith(directory));
}

test.each([1, 2] as const)(
  'delivers every committed record once across crashes under load (TV%i)',
  async (version) => {
    const { lab, calls } = await SandboxLab.start(version);
    const { platform } = lab;
    const config = { 'bootstrap.servers': lab.cluster.bootstrap };
    // Frequent rolls keep background flushes in progress.
    await lab.cluster.admin.createTopic({ name: topic, partitions: 1, overrides: { 'segment.ms': '10' } });
    const producer = new KafkaProducer({ platform, config: { ...config, 'transactional.id': 'pay' } });
    onTestFinished(() => producer.close(0));
    await producer.initTransactions();
    const committed: string[] = [];
    let isProducing = true;
    const producing = (async () => {
      for (let n = 0; isProducing; n++) {
        producer.beginTransaction();
        await producer.send({ topic, value: String(n) });
        await (n % 3 === 0 ? producer.abortTransaction() : producer.commitTransaction());
        if (n % 3 !== 0) committed.push(String(n));
      }
    })();
    for (let round = 0; round < 8; round++) {
      const count = committed.length;
      await Promise.race([producing, vi.waitUntil(() => committed.length > count + 2, WAIT)]).catch(
        (cause) => {
          const events = lab
            .listEvents()
            .slice(-60)
            .map((event) => JSON.stringify(event));
          throw new Error(`Round ${round} did not finish. The last events were:\n${events.join('\n')}`, {
            cause,
          });
        },
      );
      await calls[round % 4 === 3 ? 'broker.stop' : 'broker.crash'](null);
      await calls['lanes.list']({ topics: [topic], recordsMax: 100 });
      (await lab.cluster.files?.capture())?.release();
      expect(listOpenFiles(lab.directory)).toEqual([]);
      await calls['broker.start'](null);
    }
    isProducing = false;
    await producing;
    const consumer = new KafkaConsumer({
      platform,
      config: { ...config, 'isolation.level': 'read_committed', 'auto.offset.reset': 'earliest' },
    });
    onTestFinished(() => consumer.close(0));
    consumer.assign([{ topic, partition: 0 }]);
    const received: string[] = [];
    while (received.at(-1) !== committed.at(-1))
      received.push(...(await consumer.poll(100)).map(({ value }) => String(value)));
    expect(received).toEqual(committed);
    expect(lab.journal.since(0).filter(({ type }) => type === 'broker.handlerFailed')).toEqual([]);
  },
);
