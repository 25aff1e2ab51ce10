/** The statements of which challenges are written. Each pairs the Java on screen with the same call on the built-in clients. */
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { StatementView } from '#core/lab-api/views/challenge-views.ts';

/** The partition that a processor reads. */
export const INPUT = { topic: 'orders', partition: 0 } as const;

/** The variables of a running program. */
export interface Variables {
  readonly producer: KafkaProducer;
  readonly consumer: KafkaConsumer;
  /** The value of the record that a processor polled last. */
  readonly order: string;
  /** Sends a value to the output topic, and resolves when it is acknowledged. */
  send(value: string): Promise<unknown>;
}

/** An executable line of a program. */
export interface Statement extends StatementView {
  /** True if it is a comment until the learner enables it. */
  readonly isCommentedOut?: boolean;
  run(variables: Variables): unknown;
}

/** Returns a statement that sends a value and waits for its ACK. */
export function sendAndWait(value: string): Statement {
  return { code: `producer.send(record("${value}")).get();`, run: ({ send }) => send(value) };
}

/** Returns a statement that sends a value and ignores the result. */
export function sendAsync(value: string): Statement {
  return {
    code: `producer.send(record("${value}"));`,
    run: ({ send }) => void send(value).catch(() => undefined),
  };
}

/** The statements without parameters. */
export const STATEMENTS = {
  sendInvoice: { code: 'producer.send(invoice(order)).get();', run: ({ send, order }) => send(order) },
  flush: { code: 'producer.flush();', run: ({ producer }) => producer.flush() },
  begin: { code: 'producer.beginTransaction();', run: ({ producer }) => producer.beginTransaction() },
  commit: { code: 'producer.commitTransaction();', run: ({ producer }) => producer.commitTransaction() },
  abort: { code: 'producer.abortTransaction();', run: ({ producer }) => producer.abortTransaction() },
  sendOffsets: {
    code: 'producer.sendOffsetsToTransaction(…);',
    run: ({ producer, consumer }) =>
      producer.sendOffsetsToTransaction(consumer.consumedOffsets(), consumer.groupMetadata()),
  },
  commitSync: { code: 'consumer.commitSync();', run: ({ consumer }) => consumer.commitSync() },
  seekToBeginning: {
    code: 'consumer.seekToBeginning(orders);',
    run: ({ consumer }) => consumer.seekToBeginning([INPUT]),
  },
  seekToCommitted: {
    code: 'seekToCommitted(consumer);',
    async run({ consumer }) {
      const [committed] = await consumer.committed([INPUT]);
      consumer.seek(INPUT, committed?.offset ?? 0);
    },
  },
} as const satisfies Record<string, Statement>;
