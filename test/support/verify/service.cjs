/** A KafkaJS service that publishes the ID in each request's path. Its arguments are one of `HANDLERS`, the trial's folder and a port. */
const fs = require('node:fs');
const http = require('node:http');
const { Kafka, logLevel } = require('kafkajs');
const insert = require('./insert.cjs');

const [mode, directory, port] = process.argv.slice(2);
const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
const outbox = `${directory}/outbox`;

const send = (id) => producer.send({ topic: 'invoices', messages: [{ value: id }] });

async function flushOutbox() {
  for (const id of fs.readdirSync(outbox)) {
    await send(id);
    fs.unlinkSync(`${outbox}/${id}`);
  }
}

const HANDLERS = {
  waits: send,
  'does-not-wait': async (id) => void send(id),
  'ignores-failure': (id) => send(id).catch(() => undefined),
  'stores-then-sends'(id) {
    fs.appendFileSync(`${directory}/rows`, `${id}\n`);
    return send(id);
  },
  'swallows-database-error': (id) =>
    insert(`${directory}/rows`, id).then(
      () => send(id),
      () => undefined,
    ),
  async 'timer-outbox'(id) {
    fs.writeFileSync(`${outbox}/${id}`, '');
    await send(id);
    fs.rmSync(`${outbox}/${id}`, { force: true });
  },
  outbox(id) {
    fs.writeFileSync(`${outbox}/${id}`, '');
    return flushOutbox();
  },
};

async function main() {
  fs.mkdirSync(outbox, { recursive: true });
  await producer.connect();
  if (mode !== 'timer-outbox') await flushOutbox();
  else if (fs.readdirSync(outbox).length > 0) setTimeout(flushOutbox, 8_000);
  const server = http.createServer(({ url }, response) =>
    HANDLERS[mode](url.slice(1)).then(
      () => response.end(),
      () => response.writeHead(500).end(),
    ),
  );
  server.listen(Number(port), '127.0.0.1');
}

void main();
