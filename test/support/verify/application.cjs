/** A KafkaJS consumer of `orders` and `refunds`. Its arguments are one of `HANDLERS` and the trial's folder. */
const fs = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const insert = require('./insert.cjs');

const [mode, directory] = process.argv.slice(2);
if (mode === 'ignores-aborts') require('./ignore-aborts.cjs');
const { Kafka, logLevel } = require('kafkajs');

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  logLevel: logLevel.NOTHING,
});
const consumer = kafka.consumer({
  groupId: 'billing',
  maxWaitTimeInMs: 300,
  heartbeatInterval: 300,
  readUncommitted: mode === 'read-uncommitted',
});
// NaN turns retries off, because KafkaJS rejects 0 for an idempotent producer.
const plain = kafka.producer(
  mode === 'reuses-sequence' ? { idempotent: true, retry: { retries: Number.NaN } } : {},
);
let transactionalId = mode === 'random-id' ? `billing-${process.pid}` : 'billing';
const transactionTimeout = mode === 'abandons-transaction' ? 20_000 : 60_000;
const isRestarted = fs.existsSync(`${directory}/started`);
let transactional;
let isStopping = false;
let latest;
let committing = Promise.resolve();
let sending = Promise.resolve();
let total = Number(readLines('total').at(-1) ?? 0);

const send = (messages, topic = 'invoices') => plain.send({ topic, messages });
const commit = (next) => consumer.commitOffsets([next]);
const append = async (file, line) => fs.appendFileSync(`${directory}/${file}`, `${line}\n`);
const store = (key, isUnique) => insert(`${directory}/rows`, key, isUnique);
const retry = (write) => write().catch(() => sleep(200).then(() => retry(write)));
const ignore = () => undefined;

function readLines(file) {
  const path = `${directory}/${file}`;
  return fs.existsSync(path) ? fs.readFileSync(path, 'utf8').trim().split('\n') : [];
}

async function transact(messages, next, { topic = 'invoices', abortsOnError = false } = {}) {
  if (transactional === undefined) {
    transactional = kafka.producer({ transactionalId, transactionTimeout });
    await transactional.connect();
  }
  const transaction = await transactional.transaction();
  try {
    await transaction.send({ topic, messages });
  } catch (error) {
    if (abortsOnError) return transaction.abort();
    throw error;
  }
  if (next)
    await transaction.sendOffsets({
      consumerGroupId: 'billing',
      topics: [{ topic: next.topic, partitions: [next] }],
    });
  await transaction.commit();
}

function discardProducer() {
  transactional = undefined;
}

async function atLeastOnce(messages, next) {
  await send(messages);
  await commit(next);
}

async function atMostOnce(messages, next) {
  await commit(next);
  await send(messages);
}

async function divertTo(topic, messages, next) {
  await send(messages).catch(() => send(messages, topic));
  await commit(next);
}

/** Sends the outbox's remaining keys once the test has created the file `sweep`. */
async function sweepOutbox() {
  while (!fs.existsSync(`${directory}/sweep`)) await sleep(100);
  for (const key of readLines('outbox'))
    if (!readLines('sent').includes(key)) await send([{ key, value: '' }]);
}

const toPrevious = (next) => ({ ...next, offset: String(next.offset - 1) });

const HANDLERS = {
  transactional: transact,
  'random-id': transact,
  'read-uncommitted': transact,
  'ignores-aborts': transact,
  'ignores-offsets': transact,
  'offsets-outside': (messages, next) => transact(messages).then(() => commit(next)),
  'offset-behind': (messages, next) => transact(messages, toPrevious(next)),
  'two-transactions': (messages, next) =>
    transact(messages).then(() => transact(messages, next, { topic: 'audit' })),
  'aborts-and-continues': (messages, next) => transact(messages, next, { abortsOnError: true }),
  'replaces-producer': (messages, next) => transact(messages, next).catch(discardProducer),
  'repeats-transaction': (messages, next) =>
    transact(messages, next).catch(() => {
      discardProducer();
      return transact(messages, next);
    }),
  'abandons-transaction': (messages, next) =>
    transact(messages, next).catch(() => {
      discardProducer();
      transactionalId = 'billing-2';
      return transact(messages, next);
    }),
  'hangs-on-error': (messages, next) => transact(messages, next).catch(() => new Promise(ignore)),
  'swallows-fencing': (messages, next) =>
    transact(messages, next).catch(() => consumer.seek(toPrevious(next))),

  'at-least-once': atLeastOnce,
  'single-instance': atLeastOnce,
  'slow-relay': (messages, next) => sleep(20).then(() => atLeastOnce(messages, next)),
  'at-most-once': atMostOnce,
  'loses-refunds': (messages, next) => (next.topic === 'refunds' ? atMostOnce : atLeastOnce)(messages, next),
  'starts-at-latest': (messages) => send(messages),
  'ignores-failure': (messages, next) =>
    send(messages)
      .catch(ignore)
      .then(() => commit(next)),
  'stops-sending'(messages, next) {
    sending = sending.then(() => send(messages));
    return sending.catch(ignore).then(() => commit(next));
  },
  'reuses-sequence': (messages, next) => HANDLERS['ignores-failure'](messages, next),
  'does-not-wait': (messages, next) => Promise.race([send(messages), sleep(3_000)]).then(() => commit(next)),
  'waits-ten-seconds': (messages, next) =>
    Promise.race([send(messages), sleep(10_000)]).then(() => commit(next)),
  'acks-1': (messages, next) => plain.send({ topic: 'invoices', messages, acks: 1 }).then(() => commit(next)),
  'weak-dead-letter': (messages, next) =>
    send(messages)
      .catch(() => plain.send({ topic: 'rejected', messages, acks: 1 }))
      .then(() => commit(next)),
  'tries-three-times': (messages, next) =>
    send(messages)
      .catch(() => send(messages))
      .catch(() => send(messages))
      .catch(ignore)
      .then(() => commit(next)),
  'dead-letter': (messages, next) => divertTo('rejected', messages, next),
  'retry-topic': (messages, next) => divertTo('retry', messages, next),
  async outbox(messages, next) {
    await append('outbox', messages[0].key);
    await atMostOnce(messages, next);
    await append('sent', messages[0].key);
  },

  sink: ([{ key }], next) => append('rows', key).then(() => commit(next)),
  'sink-commits-first': ([{ key }], next) => commit(next).then(() => append('rows', key)),
  'sink-with-unique-key': ([{ key }], next) =>
    readLines('rows').includes(String(key)) ? commit(next) : HANDLERS.sink([{ key }], next),
  'sink-forgets': (messages, next) => HANDLERS['sink-with-unique-key'](messages, next),
  async 'skips-when-stopping'(messages, next) {
    if (!isStopping) return atLeastOnce(messages, next);
    await commit(next);
    process.exit(0);
  },
  async 'commits-on-timer'([{ key }], next) {
    latest = next;
    // Stores wait for a pending commit, so that a kill loses them however long it takes.
    setTimeout(() => committing.then(() => append('rows', key)), 1_000);
    // The commit comes long after the step's own records are stored.
    if (next.offset === '2') setTimeout(() => (committing = commit(latest)), 3_000);
  },

  'retries-database': ([{ key }], next) => retry(() => store(key)).then(() => commit(next)),
  'worker-pool': async ([{ key }], next) => void store(key).then(() => commit(next)),
  'swallows-timeout': ([{ key }], next) =>
    Promise.race([store(key).catch(ignore), sleep(1_000)]).then(() => commit(next)),
  'swallows-second-error': ([{ key }], next) =>
    insert(`${directory}/seen`, key)
      .then(() => store(key).catch(ignore))
      .then(() => commit(next)),
  'retries-once-later': ([{ key }], next) =>
    store(key)
      .catch(
        () =>
          void sleep(10_000)
            .then(() => store(key))
            .catch(ignore),
      )
      .then(() => commit(next)),
  'repeats-insert': ([{ key }], next) => retry(() => store(key, false)).then(() => commit(next)),
  'crashes-then-swallows': ([{ key }], next) =>
    store(key)
      .catch(isRestarted ? ignore : undefined)
      .then(() => commit(next)),
  async 'marks-then-stores'([{ key }], next) {
    if (await retry(() => insert(`${directory}/seen`, key))) await store(key);
    await commit(next);
  },

  encodes: ([{ key }], next) => atLeastOnce([{ value: key.toString('hex') }], next),
  async 'ignores-repeats'(messages, next) {
    const key = String(messages[0].key);
    await (readLines('seen').includes(key) ? commit(next) : HANDLERS.encodes(messages, next));
    await append('seen', key);
  },
  async sums([{ value }], next) {
    total += Number(value);
    await append('total', total);
    await atLeastOnce([{ key: 'sum', value: String(total) }], next);
  },
  'random-output': (_, next) => atLeastOnce([{ value: String(Math.random()) }], next),
  'no-output': (_, next) => commit(next),
  flood: (messages) => send(Array(30_000).fill({ value: messages[0].key })),
};

function fail(error) {
  process.stderr.write(`${error}\n`, () => process.exit(1));
}

async function main() {
  if (mode === 'single-instance' && isRestarted) throw new Error('Another instance holds the lock');
  if (mode === 'sink-forgets') fs.writeFileSync(`${directory}/rows`, '');
  await append('started', process.pid);
  await Promise.all([plain.connect(), consumer.connect()]);
  const topics = [/^(orders|refunds)$/, ...(mode === 'retry-topic' ? ['retry'] : [])];
  await consumer.subscribe({ topics, fromBeginning: mode !== 'starts-at-latest' });
  await consumer.run({
    autoCommit: false,
    eachMessage: ({ topic, partition, message: { key, value, offset } }) => {
      process.stdout.write(`processing ${key}\n`);
      const next = { topic, partition, offset: String(Number(offset) + 1) };
      return HANDLERS[mode]([{ key, value }], next).catch(fail);
    },
  });
  if (mode === 'ignores-offsets' && isRestarted)
    consumer.seek({ topic: 'orders', partition: 0, offset: '0' });
  if (mode === 'outbox' && isRestarted) await sweepOutbox();
}

if (mode === 'skips-when-stopping')
  process.on('SIGTERM', () => {
    isStopping = true;
  });
consumer.on(consumer.events.CRASH, ({ payload }) => fail(payload.error));
main().catch(fail);
