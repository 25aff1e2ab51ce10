// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Spring placeholders use the same syntax.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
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

test.each([
  ['application.properties', 'spring-properties', true, false],
  ['application.yml', 'spring-yaml', true, true],
  ['java.txt', 'java', true, false],
  ['startup-log.txt', 'client-log', true, false],
  ['python.txt', 'unsupported', null, null],
])('reads %s as %s (starts: %s, idempotent: %s) with either line ending', (name, ...expected) => {
  expect(summarize(readFixture(name))).toEqual(expected);
  expect(summarize(readFixture(name).replaceAll(/\r?\n/g, '\r\n'))).toEqual(expected);
});

test.each([
  ['enable.idempotence=true\nacks=0', 'properties', false, null],
  ['acks=1', 'properties', true, false],
  ['bootstrap.server=a:1\nacks=1', 'properties', false, null],
  ['bootstrap.servers = [::1]:9092', 'properties', true, true],
  ['acks=${ACKS}', 'properties', null, null],
  ['bootstrap.servers=${SERVERS}\nacks=1', 'properties', null, false],
  ['p.put("acks", 1);', 'java', false, null],
  ['p.put("batch.size", 1L);', 'java', false, null],
  ['p.put("acks", acks);', 'java', null, null],
  ['p.put(ProducerConfig.ACKS_CONFIG, ACKS);', 'java', null, null],
  ['p.put("acks", "1")\np.put("enable.idempotence", true)', 'java', false, null],
  ['p.put("linger.ms", 1); // p.put("acks", "1");\n/* p.put("retries", 0); */', 'java', true, true],
  ['if (fast) { p.put("acks", "0"); }', 'java', null, null],
  ['p.put("acks", "1"); p.putAll(other);', 'java', null, null],
  ['var p = defaults(); p.put("linger.ms", 1);', 'java', null, null],
  ['p.put("bootstrap.servers", host); p.put("acks", "2");', 'java', false, null],
  [`${PRODUCER}.acks=1\n${PRODUCER}.transactionIdPrefix=t`, 'spring-properties', false, null],
  [`${PRODUCER}.properties[acks]=all\n${PRODUCER}.acks=1`, 'spring-properties', true, true],
  [`${PRODUCER}.enable-idempotence=false`, 'spring-properties', true, true],
  [`${PRODUCER}.acks=\${ACKS:1}`, 'spring-properties', true, false],
  [`${PRODUCER}.acks=\${ACKS}`, 'spring-properties', null, null],
  [`app.acks=1\n${PRODUCER}.acks=\${app.acks}`, 'spring-properties', true, false],
  [
    `${PRODUCER}.acks: 1\n---\nspring.config.activate.on-profile: prod\n${PRODUCER}.acks: all`,
    'spring-yaml',
    true,
    false,
  ],
  [`base: &base {acks: 1}\n${PRODUCER}: *base`, 'spring-yaml', true, false],
  ['spring:\n  kafka:\n producer:\n    acks: 1', 'unsupported', null, null],
  ['bootstrap.servers=a:1\nqueue.buffering.max.ms=5', 'unsupported', null, null],
  ["acks='all',\nretries=3,", 'unsupported', null, null],
  ['kafka.producer({ idempotent: true })', 'unsupported', null, null],
  ['', 'unsupported', null, null],
  ['acks: 1', 'properties', true, false],
  ['acks: "all"', 'unsupported', null, null],
  ['acks: all # safest', 'unsupported', null, null],
  ['acks: 1\ntransaction-id-prefix: tx', 'unsupported', null, null],
  ['group.id=connect\nkey.converter=JsonConverter', 'unsupported', null, null],
  ['cleanup.policy=compact\ncompression.type=producer', 'unsupported', null, null],
  ['acks=all\nstatistics.interval.ms=100', 'unsupported', null, null],
  ['p.put("application.id", "a"); p.put("retries", 1);', 'unsupported', null, null],
  ['p.put("acks", "1"); applyOverrides(p);', 'java', null, null],
  ['p.put("acks", "1"); var producer = new KafkaProducer<>(p);', 'java', true, false],
  ['p.put("acks", "all")\np["retries"] = 0', 'java', null, null],
  ['p.put("bootstrap.servers", "$host:$port")', 'java', null, true],
  ['var s = "a"; s += ":1"; p.put("bootstrap.servers", s);', 'java', null, true],
  ['var p = new Properties() {{ put("acks", "1"); }}; p.put("linger.ms", 5);', 'java', true, false],
  [`app.name: @project.name@\nspring.kafka:\n  producer.acks: 1`, 'spring-yaml', true, false],
  ['ProducerConfig values:\n\n acks = -1\n ...\n enable.idempotence = false', 'client-log', true, false],
  ['ProducerConfig values:\n retries = 5\n\nINFO received acks = 7', 'client-log', true, true],
  ['AdminClientConfig values:\n bootstrap.servers = [a:1]', 'unsupported', null, null],
])('reads %j as %s (starts: %s, idempotent: %s)', (text, ...expected) => {
  expect(summarize(text)).toEqual(expected);
});

test('evaluates Java constants and keeps two clients of one class apart', () => {
  const source = `static final String HOST = "localhost";
    Properties props = new Properties();
    props.setProperty(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
        HOST + ":" + 9092);
    props.setProperty(BATCH_SIZE_CONFIG, Integer.toString(32 * 1_024));
    props.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Integer.MAX_VALUE);
    Map<String, Object> props = new HashMap<>();
    props.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, LongDeserializer.class);`;
  const producer = analyzeConfig(source, '4.x');
  expect(producer.unknown).toEqual([]);
  expect(toValues(producer)).toMatchObject({
    'bootstrap.servers': 'localhost:9092',
    'batch.size': '32768',
    'transaction.timeout.ms': '2147483647',
  });
  expect(analyzeConfig(source, '4.x', { client: 'consumer' }).settings).toContainEqual(
    expect.objectContaining({ value: 'org.apache.kafka.common.serialization.LongDeserializer', line: 8 }),
  );
});

test('converts Spring units and lists, and reports properties that Spring ignores', () => {
  const analysis = analyzeConfig(
    'spring.kafka:\n  bootstrap-servers: [a:1, b:2]\n  consumer:\n    fetch-min-size: 2KB\n    fetch-max-wait: 2s\n    session-timeout-ms: 5',
    '4.x',
    { client: 'producer' },
  );
  expect(toValues(analysis)).toMatchObject({
    'bootstrap.servers': 'a:1,b:2',
    'fetch.min.bytes': '2048',
    'fetch.max.wait.ms': '2000',
  });
  expect(analysis.findings).toContainEqual(expect.objectContaining({ code: 'spring-ignores', line: 6 }));
});

test('takes the version from a log and does not treat logged defaults as explicit', () => {
  const log = readFixture('startup-log.txt');
  expect(analyzeConfig(log, '2.x', { client: 'consumer' })).toMatchObject({
    profile: '4.x',
    startupError: null,
    unknown: [],
  });
  expect(analyzeConfig(log, '4.x').idempotence?.because).toEqual(['acks']);
});
