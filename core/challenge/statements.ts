/** The statements of which challenges are written. Each pairs the Java on screen with the same call on the built-in clients. */
import { type Clock, sleep } from '#core/base/clock.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { StatementView } from '#core/lab-api/views/challenge-views.ts';

/** The partition that a processor reads. */
export const INPUT = { topic: 'orders', partition: 0 } as const;

/** The pause after a send that does not wait. Without it, Java's producer would put the next record in the same batch. */
const PAUSE_MS = 10;

/** The variables of a running program. */
export interface Variables {
  readonly clock: Clock;
  readonly producer: KafkaProducer;
  readonly consumer: KafkaConsumer;
  /** The value of the record that a processor polled last. */
  readonly order: string;
  /** Sends a value to the output topic, and resolves when it is acknowledged. */
  send(value: string): Promise<unknown>;
}

/** An executable step of a program. */
export interface Statement extends StatementView {
  /** True if it does not run until the learner enables it. */
  readonly isCommentedOut?: boolean;
  run(variables: Variables): unknown;
}

/** Returns a statement that sends a value and waits for its ACK. */
export function sendAndWait(value: string): Statement {
  return { code: `producer.send(record("${value}")).get();`, run: ({ send }) => send(value) };
}

/** Returns a statement that pauses and then runs another. */
export function delay(ms: number, { code, run }: Statement): Statement {
  return {
    code: `Thread.sleep(${ms}); // other work\n${code}`,
    run: (variables) => sleep(variables.clock, ms).then(() => run(variables)),
  };
}

/** Returns a statement that sends a value, ignores the result and pauses. */
export function sendAsync(value: string): Statement {
  return {
    code: `producer.send(record("${value}"));\nThread.sleep(${PAUSE_MS}); // other work`,
    run({ send, clock }) {
      send(value).catch(() => undefined);
      return sleep(clock, PAUSE_MS);
    },
  };
}

/** The statements without parameters. */
export const STATEMENTS = {
  assign: {
    code: 'consumer.assign(List.of(ordersPartition));',
    block: 'setup',
    run: ({ consumer }) => consumer.assign([INPUT]),
  },
  subscribe: {
    code: `consumer.subscribe(List.of("${INPUT.topic}"));`,
    block: 'setup',
    run: ({ consumer }) => consumer.subscribe([INPUT.topic]),
  },
  sendInvoice: {
    code: 'for (var order : records)\n  producer.send(invoice(order)).get();',
    run: ({ send, order }) => send(order),
  },
  flush: { code: 'producer.flush();', run: ({ producer }) => producer.flush() },
  begin: { code: 'producer.beginTransaction();', run: ({ producer }) => producer.beginTransaction() },
  commit: { code: 'producer.commitTransaction();', run: ({ producer }) => producer.commitTransaction() },
  abort: { code: 'producer.abortTransaction();', run: ({ producer }) => producer.abortTransaction() },
  sendOffsets: {
    code: 'producer.sendOffsetsToTransaction(\n  records.nextOffsets(), // client 4.x\n  consumer.groupMetadata());',
    run: ({ producer, consumer }) =>
      producer.sendOffsetsToTransaction(consumer.consumedOffsets(), consumer.groupMetadata()),
  },
  sendOffsetsWithGroupId: {
    code: 'producer.sendOffsetsToTransaction(\n  records.nextOffsets(), // client 4.x\n  new ConsumerGroupMetadata("billing"));',
    run: ({ producer, consumer }) =>
      producer.sendOffsetsToTransaction(consumer.consumedOffsets(), {
        ...consumer.groupMetadata(),
        generationId: -1,
        memberId: '',
      }),
  },
  commitSync: { code: 'consumer.commitSync();', run: ({ consumer }) => consumer.commitSync() },
  seekToBeginning: {
    code: 'consumer.seekToBeginning(\n  consumer.assignment());',
    run: ({ consumer }) => consumer.seekToBeginning(consumer.assignment()),
  },
  seekToCommitted: {
    code: `for (var p : consumer.assignment()) {
  var offset =
    consumer.committed(Set.of(p)).get(p);
  if (offset != null) consumer.seek(p, offset);
  else consumer.seekToBeginning(Set.of(p));
}`,
    async run({ consumer }) {
      for (const partition of consumer.assignment()) {
        const [committed] = await consumer.committed([partition]);
        if (committed !== undefined) consumer.seek(partition, committed.offset);
        else consumer.seekToBeginning([partition]);
      }
    },
  },
} as const satisfies Record<string, Statement>;
