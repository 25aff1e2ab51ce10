// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Spring placeholders use the same syntax.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { analyzeConfig, type ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';

const readFixture = (name: string) =>
  readFileSync(new URL(`../../../../fixtures/client-configs/${name}`, import.meta.url), 'utf8');
const toValues = ({ settings }: ConfigAnalysis) =>
  Object.fromEntries(settings.map(({ key, value }) => [key, value]));
const summarize = (text: string) => {
  const { format, starts, idempotence } = analyzeConfig(text, '4.x');
  return [format, starts, idempotence?.isOn ?? null];
};
const PRODUCER = 'spring.kafka.producer';

const LOG = readFixture('startup-log.txt');
const PRODUCER_LOG = LOG.slice(0, LOG.indexOf('\n\n'));

test.each([
  ['application.properties', 'spring-properties', true, false],
  ['application.yml', 'spring-yaml', true, true],
  ['startup-log.txt', 'client-log', true, false],
])('reads %s as %s (starts: %s, idempotent: %s) with either line ending', (name, ...expected) => {
  expect(summarize(readFixture(name))).toEqual(expected);
  expect(summarize(readFixture(name).replaceAll(/\r?\n/g, '\r\n'))).toEqual(expected);
});

test.each([
  ['binder-explicit.yml', 'binder', 12],
  ['compose.yml', 'compose', 5],
  ['connect.properties', 'connect', 9],
  ['factory.txt', 'code', 7],
  ['java.txt', 'code', 4],
  ['kotlin.txt', 'code', 6],
  ['librdkafka.properties', 'librdkafka', 3],
  ['python.txt', 'code', 3],
  ['quarkus.properties', 'quarkus', 4],
  ['spring.env', 'environment', 2],
  ['streams.properties', 'streams', 3],
])('declines %s, names the form %s and lists line %i', (name, otherForm, line) => {
  const analysis = analyzeConfig(readFixture(`declined/${name}`), '4.x');
  expect(analysis).toMatchObject({ starts: null, idempotence: null, settings: [], otherForm });
  expect(analysis.findings.map((finding) => finding.line)).toContain(line);
});

describe.each([
  ['properties', 'bootstrap.servers=localhost:9092\nacks=all\n'],
  ...['application.properties', 'application.yml', 'profiles.yml', 'startup-log.txt'].map((name) => [
    name,
    readFixture(name),
  ]),
])('%s', (name, text) => {
  const append = (block: string) =>
    `${text}\n${name.endsWith('.yml') ? block.replaceAll('=', ': ') : block}\n`;

  test.each([
    'spring.cloud.stream.kafka.binder.producer-properties.enable.idempotence=false',
    'spring.cloud.stream.bindings.out.destination=orders',
    'spring.kafka.tenants.a.acks=0',
    'spring.kafka.producer.enable-idempotence=false',
    'spring.kafka.template.transaction-id-prefix=t',
    'spring.kafka.streams.application-id=a',
    'spring.config.import=more.yml',
    'SPRING_KAFKA_PRODUCER_ACKS=0',
    'mp.messaging.outgoing.a.connector=smallrye',
    'billing.output.lingerMs=5',
    'kafka:\n  custom=1',
    'factory.setTransactionIdPrefix("billing-");',
  ])('loses its verdict when %j is added', (block) => {
    expect(analyzeConfig(text, '4.x').starts).toBe(true);
    const analysis = analyzeConfig(append(block), '4.x');
    expect(analysis).toMatchObject({ starts: null, idempotence: null, isTransactional: null });
    expect(analysis.findings.at(-1)?.line).toBeGreaterThan(text.split('\n').length);
  });
});

test.each([
  ['enable.idempotence=true\nacks=0', 'properties', false, null],
  ['acks=1', 'properties', true, false],
  ['acks: 1', 'properties', true, false],
  ['bootstrap.servers = [::1]:9092', 'properties', true, true],
  ['ssl.key.password="$a;\npartitioner.class=a.B$C', 'properties', true, true],
  [`${PRODUCER}.acks=1\n${PRODUCER}.transactionIdPrefix=t`, 'spring-properties', false, null],
  [`${PRODUCER}.properties[acks]=all\n${PRODUCER}.acks=1`, 'spring-properties', true, true],
  [`${PRODUCER}.acks=\${ACKS:1}`, 'spring-properties', true, false],
  [`app.acks=1\n${PRODUCER}.acks=\${app.acks}`, 'spring-properties', true, false],
  [`app.name: @project.name@\nspring.kafka:\n  producer.acks: 1`, 'spring-yaml', true, false],
  [`${PRODUCER}.acks: 1\n---\n${PRODUCER}.acks: 1\n---\n`, 'spring-yaml', true, false],
])('reads %j as %s (starts: %s, idempotent: %s)', (text, ...expected) => {
  expect(summarize(text)).toEqual(expected);
});

test.each([
  'server.ssl.protocol=TLS',
  'spring.application.name=kafka-demo',
  'logging.level.org.apache.kafka=INFO',
  'app.kafka.topic=orders',
  'shop.currency=EUR',
  'spring.kafka.ssl.trust-store-location=file:/etc/trust.jks',
  'spring.kafka.listener.ack-mode=manual',
  'spring.kafka.consumer.group-id=${GROUP}',
  `${PRODUCER}.properties.spring.json.add.type.headers=false`,
])('keeps the verdict for a Spring producer beside %s', (line) => {
  expect(summarize(`${PRODUCER}.acks=1\n${line}`)).toEqual(['spring-properties', true, false]);
});

test.each([
  ['', 'no-settings'],
  ['bootstrap.servers=${SERVERS}\nacks=1', 'unresolved-value'],
  ['acks=$ACKS', 'unresolved-value'],
  ['acks: "all"', 'unresolved-value'],
  ['acks: all # safest', 'unresolved-value'],
  ['retries=3,', 'unresolved-value'],
  ['cleanup.policy=compact\ncompression.type=producer', 'not-understood'],
  ['spring:\n  kafka:\n producer:\n    acks: 1', 'not-understood'],
  [`${PRODUCER}.acks=\${ACKS}`, 'unresolved-value'],
  [`${PRODUCER}.retries=`, 'unresolved-value'],
  [`${PRODUCER}.properties.enable.idempotence: no`, 'unresolved-value'],
  [`${PRODUCER}.properties.enable-idempotence=false`, 'misspelled'],
  [`${PRODUCER}.acks=1\ndir=C:\\users\n${PRODUCER}.acks=all`, 'malformed-escape'],
  [`${PRODUCER}.acks: 1\n---\n${PRODUCER}.acks: all`, 'documents-disagree'],
  ['AdminClientConfig values:\n bootstrap.servers = [a:1]', 'no-settings'],
])('declines %j with %s', (text, code) => {
  const { starts, findings } = analyzeConfig(text, '4.x');
  expect([starts, findings[0]?.code]).toEqual([null, code]);
});

const IDEMPOTENT_LOG = PRODUCER_LOG.replace('acks = 1', 'acks = -1').replace('ence = false', 'ence = true');
test.each([
  ['log-incomplete', PRODUCER_LOG.slice(0, PRODUCER_LOG.indexOf('\ttransaction.timeout'))],
  ['log-incomplete', PRODUCER_LOG.replace('\tenable.idempotence = false\n', '')],
  ['several-configs', `${PRODUCER_LOG}\n${IDEMPOTENT_LOG}`],
  ['logged-failure', `${PRODUCER_LOG}\nKafkaException: Failed to construct kafka producer`],
  ['log-unreliable', `${IDEMPOTENT_LOG}\nINFO Kafka version: 3.1.0`],
  ['not-understood', `${PRODUCER_LOG}\n\tacme.mode = fast`],
  ['not-understood', PRODUCER_LOG.replace('acks = 1', 'acks = 2')],
  ['not-understood', PRODUCER_LOG.replace('ence = false', 'ence = true')],
])('declines a log with %s (%#)', (code, text) => {
  expect(analyzeConfig(text, '4.x')).toMatchObject({ starts: null, findings: [{ code }] });
});

test.each(['internal.auto.downgrade.txn.commit = false', 'internal.new.setting = 1'])(
  'does not report the logged setting %j, which the table of its release lacks',
  (setting) => {
    const log = `${IDEMPOTENT_LOG}\nINFO Kafka version: 4.1.0`.replace(
      '\tkey.serializer',
      `\t${setting}\n$&`,
    );
    expect(analyzeConfig(log, '4.x')).toMatchObject({ starts: true, unknown: [] });
  },
);

test('reads a log with a prefix on each line, among other messages', () => {
  const text = `${IDEMPOTENT_LOG}\n\n* The consumer rebalance protocol (KIP-848) is production-ready!\nINFO Kafka version: 4.3.1\nINFO received acks = 7`;
  expect(summarize(text.replaceAll(/^/gm, 'app-1 | '))).toEqual(['client-log', true, true]);
});

test('lists a bounded number of unread lines and quotes no code', () => {
  const { findings } = analyzeConfig('p.put("password","hunter2");\n'.repeat(1000), '4.x');
  expect(findings.at(-1)).toMatchObject({ code: 'more-unread', line: 51, params: { count: '950' } });
  expect(JSON.stringify(findings)).not.toContain('hunter2');
});

test('converts Spring units and lists', () => {
  const analysis = analyzeConfig(
    'spring.kafka:\n  bootstrap-servers: [a:1, b:2]\n  consumer:\n    fetch-min-size: 2KB\n    fetch-max-wait: 2s',
    '4.x',
    { client: 'producer' },
  );
  expect(toValues(analysis)).toMatchObject({
    'bootstrap.servers': 'a:1,b:2',
    'fetch.min.bytes': '2048',
    'fetch.max.wait.ms': '2000',
  });
});

test('takes the version from a log and does not treat logged defaults as explicit', () => {
  expect(analyzeConfig(LOG, '2.x', { client: 'consumer' })).toMatchObject({
    profile: '4.x',
    startupError: null,
    unknown: [],
  });
  expect(analyzeConfig(LOG, '4.x').idempotence?.because).toEqual(['acks']);
});
