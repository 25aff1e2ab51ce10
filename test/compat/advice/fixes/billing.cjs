/** A billing program for KafkaJS, for the defects that the other clients do not have; see billing.ts. */
const [name, ...flags] = process.argv.slice(2);
if (flags.includes('ignores-aborts')) require('../../../support/verify/ignore-aborts.cjs');
const { Kafka } = require('kafkajs');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BOOTSTRAP_SERVERS] });
let producer;

function replaceProducer() {
  // NaN turns retries off, because KafkaJS rejects 0 for an idempotent producer.
  producer = kafka.producer({ idempotent: true, retry: { retries: Number.NaN } });
  return producer.connect();
}

async function send(value) {
  try {
    await producer.send({ topic: `${name}-invoices`, messages: [{ value }] });
  } catch {
    if (flags.includes('keeps-producer')) return;
    await replaceProducer();
    await send(value);
  }
}

async function main() {
  const consumer = kafka.consumer({ groupId: name, maxWaitTimeInMs: 300 });
  await Promise.all([replaceProducer(), consumer.connect()]);
  await consumer.subscribe({ topic: `${name}-orders`, fromBeginning: true });
  await consumer.run({ eachMessage: ({ message }) => send(message.value) });
}

void main();
