import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { Isolation } from '../../consumers/lab-consumer.ts';
import type { ScenarioContext } from '../runner/scenario-context.ts';

const POLL_MS = 100;

/** The records that a consumer received, and its final positions. */
export interface ConsumedTopic {
  readonly records: readonly ConsumerRecord[];
  /** Indexed by partition. */
  readonly positions: readonly number[];
  readonly endOffsets: readonly number[];
}

/** Consumes every partition from its start to the high watermark, or to the last stable offset for read_committed. */
export async function consumeToEnd(
  context: ScenarioContext,
  topic: string,
  isolation: Isolation,
  bootstrap: string = context.lab.bootstrap,
): Promise<ConsumedTopic> {
  const consumer = context.createConsumer({
    'bootstrap.servers': bootstrap,
    'client.id': `consumer-${isolation}`,
    'isolation.level': isolation,
    'enable.auto.commit': 'false',
    'auto.offset.reset': 'earliest',
  });
  const partitions = (await consumer.partitionsFor(topic)).map(({ partition }) => ({ topic, partition }));
  consumer.assign(partitions);
  consumer.seekToBeginning(partitions);
  const endOffsets = await consumer.endOffsets(partitions);
  const records: ConsumerRecord[] = [];
  return context.eventually(async () => {
    const positions = await getPositions(consumer, partitions);
    if (positions.every((position, i) => position >= (endOffsets[i] ?? 0))) {
      await consumer.close(0);
      return { records, positions, endOffsets };
    }
    records.push(...(await consumer.poll(POLL_MS)));
    return false;
  }, `The ${isolation} consumer did not reach the end of ${topic}.`);
}

function getPositions(
  consumer: KafkaConsumer,
  partitions: readonly { readonly topic: string; readonly partition: number }[],
): Promise<number[]> {
  return Promise.all(partitions.map((partition) => consumer.position(partition)));
}

/** Formats record keys, such as `o-1 o-2`. */
export function formatKeys(records: readonly ConsumerRecord[]): string {
  return records.map(({ key }) => key?.toString('utf8') ?? 'null').join(' ') || '[]';
}

/** Formats record offsets, such as `0 1 3`. */
export function formatOffsets(records: readonly { readonly offset: number }[]): string {
  return records.map(({ offset }) => offset).join(' ') || '[]';
}
