import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { expireSession } from './timeouts.ts';
import { listStateRecords } from './transaction-helpers.ts';

const POLL_MS = 50;
/** The metadata of `new ConsumerGroupMetadata("billing")`, which identifies no member. */
const GROUP_ID_ONLY = { groupId: 'billing', generationId: -1, memberId: '', groupInstanceId: null };

/** One instance of the loop in docs/examples/java-processor, on the built-in clients. It stops between its writes and its commit. */
export class BillingInstance {
  readonly clientId: string;
  readonly #context: ScriptContext;
  readonly #removed: string;
  readonly #consumer: KafkaConsumer;
  readonly #producer: KafkaProducer;

  /** @param removed The safeguard to leave out: `isolation`, `rewind` or `metadata`. Any other value keeps all of them. */
  constructor(context: ScriptContext, name: string, removed: string) {
    this.clientId = `billing-${name}`;
    this.#context = context;
    this.#removed = removed;
    this.#producer = context.createProducer({
      'client.id': this.clientId,
      'transactional.id': this.clientId,
    });
    this.#consumer = context.createConsumer({
      'client.id': this.clientId,
      'group.id': 'billing',
      'enable.auto.commit': 'false',
      'isolation.level': removed === 'isolation' ? 'read_uncommitted' : 'read_committed',
      'auto.offset.reset': 'earliest',
    });
  }

  async start(): Promise<this> {
    await this.#producer.initTransactions();
    this.#consumer.subscribe(['orders']);
    return this;
  }

  /** Polls until there are orders, begins a transaction and sends their invoices. A failed send is reported by `commit`. */
  async sendInvoices(): Promise<void> {
    const orders = await this.#context.eventually(async () => {
      const records = await this.#consumer.poll(POLL_MS);
      return records.length > 0 && records;
    }, `${this.clientId} received no orders.`);
    this.#producer.beginTransaction();
    await Promise.allSettled(
      orders.map(({ key, value }) => this.#producer.send({ topic: 'invoices', key, value })),
    );
  }

  /** Commits the offsets and the transaction, or else aborts and rewinds. Returns `NONE` or the name of the exception. */
  async commit(): Promise<string> {
    const metadata = this.#removed === 'metadata' ? GROUP_ID_ONLY : this.#consumer.groupMetadata();
    let result = 'NONE';
    try {
      await this.#producer.sendOffsetsToTransaction(this.#consumer.consumedOffsets(), metadata);
      await this.#producer.commitTransaction();
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
      result = error.exception;
      await this.#producer.abortTransaction();
      if (this.#removed !== 'rewind') await this.#rewind();
    }
    await this.#context.eventually(
      () =>
        !/Ongoing|Prepare/.test(listStateRecords(this.#context, this.clientId).at(-1)?.value?.state ?? ''),
      `The transaction of ${this.clientId} did not end.`,
    );
    return result;
  }

  /** Disconnects without ending the transaction, and skips the wait for the session timeout. */
  async crash(): Promise<void> {
    await Promise.allSettled([this.#producer.close(0), this.#consumer.close(0)]);
    expireSession(this.#context, this.clientId);
  }

  async #rewind(): Promise<void> {
    const partitions = this.#consumer.assignment();
    const committed = await this.#consumer.committed(partitions);
    for (const [index, partition] of partitions.entries()) {
      const offset = committed[index]?.offset;
      if (offset === undefined) this.#consumer.seekToBeginning([partition]);
      else this.#consumer.seek(partition, offset);
    }
  }
}
