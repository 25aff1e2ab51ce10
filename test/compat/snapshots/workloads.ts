/** Workloads that bring a Fencepost broker into the states that the snapshot checks export. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { createTopicAndWait } from '../../support/protocol/broker-under-test.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../support/protocol/wire-producer.ts';
import { KafkaSubject } from '../kafka-subject.ts';

const NO_COMMANDS = { stop: 'false', kill: 'false', boot: 'false' };

/** Returns a handle to the local broker on `port`. */
export function attachToBroker(port: number): KafkaSubject {
  return new KafkaSubject(port, NO_COMMANDS);
}

/** Produces records, retrying on CONCURRENT_TRANSACTIONS. */
export async function produceWithRetry(
  producer: WireProducer,
  topic: string,
  values: Parameters<WireProducer['produce']>[1],
): Promise<void> {
  for (;;) {
    const result = await producer.produce(topic, values);
    if (typeof result === 'number') return;
    if (result !== 'CONCURRENT_TRANSACTIONS') throw new Error(`Produce: ${result}`);
    await sleep(5);
  }
}

/**
 * Creates a topic and writes committed and aborted transactions, a transactional offset commit and non-transactional
 * records.
 */
export async function writeSampleData(subject: KafkaSubject, topic: string): Promise<void> {
  await createTopicAndWait(subject, topic);
  const producer = await WireProducer.openAndInit(subject, `${topic}-tx`, CLIENT_VERSIONS.tv2);
  for (let i = 0; i < 6; i++) {
    await produceWithRetry(producer, topic, [`committed ${i}`, 'and one more']);
    if (i === 2) {
      await producer.findGroupCoordinator(`${topic}-group`);
      await producer.addOffsets(`${topic}-group`);
      await producer.commitOffset(`${topic}-group`, topic, 3);
    }
    await producer.end(i % 3 !== 1);
  }
  const plain = await WireProducer.openAndInit(subject, null);
  for (let i = 0; i < 4; i++) await produceWithRetry(plain, topic, [`plain ${i}`]);
}

/** Begins a transaction and leaves it open. */
export async function leaveTransactionOpen(subject: KafkaSubject, topic: string, id = 'open'): Promise<void> {
  const producer = await WireProducer.openAndInit(subject, `${topic}-${id}`, CLIENT_VERSIONS.tv2);
  await produceWithRetry(producer, topic, ['open', 'still open']);
}

const WRITERS = 5;

/** A handle to producers running in the background. */
interface BackgroundProducers {
  /** Resolves once every producer is in its final, open transaction. */
  waitForFinalTransactions(): Promise<void>;
  /** Stops the producers and returns the number of completed transactions. */
  stop(): Promise<number>;
}

/**
 * Starts five transactional producers that write until stopped.
 *
 * With `ends`, each completes that many transactions and then stays in an open one. Killing the broker then leaves no
 * prepared transaction, for which Kafka would append markers at start-up.
 */
export function startProducers(
  subject: KafkaSubject,
  topic: string,
  { ends = Number.POSITIVE_INFINITY, valueSize = 200 } = {},
): BackgroundProducers {
  let isStopped = false;
  const inLast = new Set<number>();
  const loops = Array.from({ length: WRITERS }, async (_, n) => {
    const producer = await WireProducer.openAndInit(subject, `${topic}-${n}`, CLIENT_VERSIONS.tv2);
    let count = 0;
    while (!isStopped) {
      await produceWithRetry(producer, topic, [`${n}: ${count}`, 'x'.repeat(valueSize)]);
      await produceWithRetry(producer, topic, [`${n}: ${count}, second batch`]);
      if (count === ends) {
        inLast.add(n);
        continue;
      }
      await producer.end((count + n) % 4 !== 0);
      count++;
    }
    return count;
  });
  const all = Promise.all(loops);
  // Killing the broker fails the loops. Avoid an unhandled rejection; `stop` rethrows the error.
  all.catch(() => undefined);
  return {
    waitForFinalTransactions: async () => {
      while (inLast.size < WRITERS) await sleep(20);
    },
    stop: async () => {
      isStopped = true;
      return (await all).reduce((sum, count) => sum + count, 0);
    },
  };
}

/** Creates a compacted topic whose segments roll quickly, so that the cleaner runs soon. */
export async function createCompactedTopic(subject: KafkaSubject, name: string): Promise<void> {
  const client = await subject.connect();
  const configs = [
    { name: 'cleanup.policy', value: 'compact' },
    { name: 'segment.ms', value: '50' },
    { name: 'min.cleanable.dirty.ratio', value: '0.01' },
  ];
  await client.request(CreateTopics, 4, {
    topics: [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs }],
    timeoutMs: 10_000,
  });
  client.close();
}

/** Starts a broker as a child process, so that it can be killed. */
export async function spawnBroker(data: string, port: number): Promise<ChildProcess> {
  const child = spawn(
    process.execPath,
    ['core/cli/main.ts', 'broker', '--port', String(port), '--data', data],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  );
  await once(child.stdout, 'data');
  return child;
}

/** Sends SIGKILL and waits for the process to exit. */
export async function killAndWait(child: ChildProcess): Promise<void> {
  child.kill('SIGKILL');
  await once(child, 'exit');
  await sleep(50);
}
