/** A KafkaJS application that copies `orders` to `invoices`. Its argument selects one of `HANDLERS`. */
const { Kafka, logLevel } = require('kafkajs');

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  logLevel: logLevel.NOTHING,
});
const mode = process.argv[2];
const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 200 });
const plain = kafka.producer();
const transactionalId = mode === 'random-id' ? `billing-${process.pid}` : 'billing';
const transactional = kafka.producer({ transactionalId });

const send = (messages) => plain.send({ topic: 'invoices', messages });
const commit = (next) => consumer.commitOffsets([{ topic: 'orders', ...next }]);

async function transact(messages, next, topic = 'invoices') {
  const transaction = await transactional.transaction();
  await transaction.send({ topic, messages });
  if (next)
    await transaction.sendOffsets({
      consumerGroupId: 'billing',
      topics: [{ topic: 'orders', partitions: [next] }],
    });
  await transaction.commit();
}

const HANDLERS = {
  transactional: transact,
  'random-id': transact,
  'at-least-once': (messages, next) => send(messages).then(() => commit(next)),
  'at-least-once-dead-letter': (messages, next) =>
    (next.offset === '1' ? Promise.reject(new Error('Invalid order')) : send(messages))
      .catch(() => plain.send({ topic: 'audit', messages }))
      .then(() => commit(next)),
  'at-most-once': (messages, next) => commit(next).then(() => send(messages)),
  'offset-behind': (messages, next) => transact(messages, { ...next, offset: String(next.offset - 1) }),
  'two-transactions': (messages, next) => transact(messages).then(() => transact(messages, next, 'audit')),
  'hangs-on-error': (messages, next) => transact(messages, next).catch(() => new Promise(() => undefined)),
  'swallows-errors': (messages, next) =>
    transact(messages, next).catch(() =>
      consumer.seek({ topic: 'orders', ...next, offset: String(next.offset - 1) }),
    ),
  'random-output': (_, next) => transact([{ value: String(Math.random()) }], next),
  'no-output': (_, next) => commit(next),
  flood: (messages) => send(Array(30_000).fill({ value: messages[0].key })),
};

function fail(error) {
  process.stderr.write(`${error}\n`, () => process.exit(1));
}

async function main() {
  await Promise.all([plain.connect(), consumer.connect(), mode.startsWith('at-') || transactional.connect()]);
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachMessage: ({ partition, message: { key, value, offset } }) => {
      process.stdout.write(`processing ${key}\n`);
      return HANDLERS[mode]([{ key, value }], { partition, offset: String(Number(offset) + 1) }).catch(fail);
    },
  });
}

consumer.on(consumer.events.CRASH, ({ payload }) => fail(payload.error));
main().catch(fail);
