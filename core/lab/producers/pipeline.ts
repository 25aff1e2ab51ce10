import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { PartitionOffset } from '#core/client/offsets.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';

const POLL_MS = 5_000;

/** The parameters of one round. */
export type PipelinePlan = {
  readonly input: string;
  readonly groupId: string;
  /** Maximum records per round. The first round's value applies to all rounds. */
  readonly count: number;
  /** If false, the round stops between produce and commit, so that a crash can be simulated there. */
  readonly commits: boolean;
};

/** The result of one round. */
export type PipelineResult = {
  /** Keys of the records that were read, in order. */
  readonly keys: readonly string[];
  /** The next offset of each input partition, whether or not it was committed. */
  readonly nextOffsets: readonly number[];
};

export interface PipelineOptions {
  readonly producer: KafkaProducer;
  readonly consumer: KafkaConsumer;
  /** The output topic. */
  readonly output: string;
  readonly isTransactional: boolean;
  readonly print: (line: string) => void;
}

/** Returns the configuration of the pipeline's consumer. */
export function createPipelineConsumerConfig(
  { groupId, count }: PipelinePlan,
  { bootstrap, clientId }: { readonly bootstrap: string; readonly clientId: string },
): { readonly [key: string]: string } {
  return {
    'bootstrap.servers': bootstrap,
    'client.id': clientId,
    'group.id': groupId,
    'enable.auto.commit': 'false',
    'isolation.level': 'read_committed',
    'auto.offset.reset': 'earliest',
    'max.poll.records': String(count),
  };
}

/**
 * The consume-process-produce loop from the Kafka documentation. Each round polls records, writes one output per record
 * and commits the group's offsets: in the same transaction, or after the outputs if there is no transactional.id.
 */
export class Pipeline {
  readonly #options: PipelineOptions;
  #partitions: readonly TopicPartition[] = [];

  constructor(options: PipelineOptions) {
    this.#options = options;
  }

  /** Runs one round, which is empty if the input has no new records. Producer and consumer errors propagate. */
  async runRound({ input, commits }: PipelinePlan): Promise<PipelineResult> {
    const { producer, consumer, isTransactional, print } = this.#options;
    if (this.#partitions.length === 0) await this.#assign(input);
    const records = await consumer.poll(POLL_MS);
    print(`polled ${records.length} of ${input}: ${records.map(decodeKey).join(' ')}`);
    if (isTransactional && records.length > 0) producer.beginTransaction();
    await Promise.all(records.map((record) => this.#produce(record)));
    const offsets = await this.#nextOffsets();
    if (isTransactional && records.length > 0) {
      await producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
      print('produced, offsets are in the transaction');
      if (commits) await producer.commitTransaction();
    } else if (records.length > 0) {
      print('produced');
      if (commits) await consumer.commitSync(offsets);
    }
    print(commits ? 'committed' : 'not committed yet');
    return { keys: records.map(decodeKey), nextOffsets: offsets.map(({ offset }) => offset) };
  }

  /**
   * Assigns all partitions manually, because a killed group member would keep its partitions until its session timed
   * out.
   */
  async #assign(input: string): Promise<void> {
    const { consumer } = this.#options;
    const partitions = await consumer.partitionsFor(input);
    this.#partitions = partitions.map(({ partition }) => ({ topic: input, partition }));
    consumer.assign(this.#partitions);
  }

  #produce({ key, value }: ConsumerRecord): Promise<unknown> {
    const { producer, output } = this.#options;
    return producer.send({ topic: output, key, value: transformValue(value) });
  }

  #nextOffsets(): Promise<PartitionOffset[]> {
    const { consumer } = this.#options;
    return Promise.all(
      this.#partitions.map(async (partition) => ({
        ...partition,
        offset: await consumer.position(partition),
      })),
    );
  }
}

function transformValue(value: Buffer | null): string {
  return `done ${value?.toString('utf8') ?? ''}`;
}

function decodeKey({ key }: ConsumerRecord): string {
  return key?.toString('utf8') ?? '';
}
