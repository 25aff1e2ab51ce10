import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ProducerRecord } from '#core/client/producer/producer.ts';
import { isJson } from '#core/lab-api/records/split-json.ts';
import type { RecordOrigin } from './record-reporter.ts';

const POLL_MS = 5_000;

/** The parameters of one round. */
export type PipelinePlan = {
  readonly input: string;
  readonly groupId: string;
  /** Maximum records per round. The first round's value applies to all rounds. */
  readonly count: number;
  /** If false, the round stops between produce and commit, so that a crash can be simulated there. */
  readonly shouldCommit: boolean;
};

/** The result of one round. */
export type PipelineResult = {
  /** Keys of the records that were read, in order. */
  readonly keys: readonly string[];
  /** The next offset of each input partition, whether or not it was committed. */
  readonly nextOffsets: readonly number[];
};

/** The clients and output topic of a `Pipeline`. */
export interface PipelineOptions {
  readonly producer: KafkaProducer;
  /** Sends a record through `producer`. */
  readonly send: (record: ProducerRecord, origin: RecordOrigin) => Promise<unknown>;
  readonly consumer: KafkaConsumer;
  /** The output topic. */
  readonly output: string;
  readonly isTransactional: boolean;
  readonly print: (line: string) => void;
}

/** Returns the configuration of the pipeline's consumer. */
export function createPipelineConsumerConfig(
  { groupId, count }: Pick<PipelinePlan, 'groupId' | 'count'>,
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

  constructor(options: PipelineOptions) {
    this.#options = options;
  }

  /** True if a commit timed out. It may have succeeded, so it can only be retried. */
  get mustRetryCommit(): boolean {
    return this.#options.producer.timedOutCall === 'commit';
  }

  /** Runs one round, which is empty if the input has no new records. Producer and consumer errors propagate. */
  async runRound({ input, shouldCommit }: PipelinePlan): Promise<PipelineResult> {
    const { consumer, print } = this.#options;
    if (consumer.assignment().length === 0) await this.#assign(input);
    const records = await consumer.poll(POLL_MS);
    print(`polled ${records.length} of ${input}: ${records.map(decodeKey).join(' ')}`);
    if (records.length > 0) {
      await this.process(records);
      if (shouldCommit) await this.commit();
    }
    print(shouldCommit ? 'committed' : 'not committed yet');
    return {
      keys: records.map(decodeKey),
      nextOffsets: consumer.consumedOffsets().map(({ offset }) => offset),
    };
  }

  /** Writes one output per record. If transactional, begins a transaction when none is open and adds the consumer's offsets to it. */
  async process(records: readonly ConsumerRecord[]): Promise<void> {
    const { producer, consumer, isTransactional, print } = this.#options;
    if (isTransactional && producer.transactionState === 'READY') producer.beginTransaction();
    await Promise.all(records.map((record) => this.#produce(record)));
    if (isTransactional)
      await producer.sendOffsetsToTransaction(consumer.consumedOffsets(), consumer.groupMetadata());
    print(isTransactional ? 'produced, offsets are in the transaction' : 'produced');
  }

  /** Commits the transaction, or only the offsets if there is no transactional.id. */
  commit(): Promise<void> {
    const { producer, consumer, isTransactional } = this.#options;
    return isTransactional ? producer.commitTransaction() : consumer.commitSync();
  }

  /** Aborts the open transaction, if there is one. The caller must rewind the consumer. */
  async abort(): Promise<void> {
    const { producer, isTransactional, print } = this.#options;
    if (!isTransactional || (producer.transactionState === 'READY' && !producer.timedOutCall)) return;
    await producer.abortTransaction();
    print('aborted');
  }

  /**
   * Assigns all partitions manually, because a killed group member would keep its partitions until its session timed
   * out.
   */
  async #assign(input: string): Promise<void> {
    const { consumer } = this.#options;
    const partitions = await consumer.partitionsFor(input);
    consumer.assign(partitions.map(({ partition }) => ({ topic: input, partition })));
  }

  #produce({ key, value, partition, offset }: ConsumerRecord): Promise<unknown> {
    const { send, output } = this.#options;
    return send({ topic: output, key, value: transformValue(value) }, { partition, offset });
  }
}

/** Marks a value as processed. JSON stays valid, so that the user's own consumer can parse the output. */
function transformValue(value: Buffer | null): Buffer {
  const bytes = value ?? Buffer.of();
  const [before, after] = isJson(bytes.toString('utf8')) ? ['{"done":', '}'] : ['done ', ''];
  return Buffer.concat([Buffer.from(before), bytes, Buffer.from(after)]);
}

function decodeKey({ key }: ConsumerRecord): string {
  return key?.toString('utf8') ?? '';
}
