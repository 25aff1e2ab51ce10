// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Spring placeholders use the same syntax.
/** The expected values are those of Spring Boot 3.5.0. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { analyzeConfig, type ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';

const readFixture = (name: string) =>
  readFileSync(new URL(`../../../../fixtures/client-configs/${name}`, import.meta.url), 'utf8');
const toValues = ({ settings }: ConfigAnalysis) =>
  Object.fromEntries(settings.map(({ key, value }) => [key, value]));
const analyze = (text: string) => analyzeConfig(text, '4.x');
const listCodes = (text: string) => analyze(text).findings.map(({ code }) => code);
const ACKS = 'spring.kafka.producer.acks';
const ON_PROFILE = 'spring.config.activate.on-profile';

describe('Spring', () => {
  test('gives the result for the active or the chosen profile', () => {
    const text = readFixture('profiles.yml');
    const springProfiles = { active: ['local'], available: ['local', 'loadtest'] };
    expect(analyze(text)).toMatchObject({ starts: true, idempotence: { isOn: true }, springProfiles });
    const chosen = analyzeConfig(text, '4.x', { springProfile: 'loadtest' });
    expect(chosen).toMatchObject({ starts: true, idempotence: { isOn: false }, isTransactional: false });
    expect(toValues(chosen)['acks']).toBe('0');
  });

  test.each([
    ['spring.profiles.active=a', 'default', '1'],
    ['spring.profiles.active=a', 'b, a', '0'],
    ['spring.profiles.active=${PROFILE:a}', 'a', '0'],
    ['', 'a', undefined],
    ['spring.profiles.active=b', 'b, !a', undefined],
    ['spring.profiles.active=a,b', 'a & b', undefined],
    ['spring.profiles.active=a,elsewhere', 'a', undefined],
    ['spring.profiles.default=a', 'a', undefined],
    ['spring.profiles.active=a\nspring.profiles.group.a=b', 'b', undefined],
  ])('with %j, a document for %j results in acks=%s', (base, condition, acks) => {
    const text = `${base}\n${ACKS}=1\n#---\n${ON_PROFILE}=${condition}\n${ACKS}=0\n#---\n${ON_PROFILE}=a`;
    const analysis = analyze(text);
    expect(analysis.starts === null ? undefined : toValues(analysis)['acks']).toBe(acks);
  });

  test.each([
    [`${ON_PROFILE}: [a, b]\n${ACKS}: 0\n---\nspring.profiles.active: b\n${ACKS}: 1`, '1'],
    ['spring.Kafka.Producer.ACKS=0', '0'],
    [`${ACKS}=1\nspring.kafka.properties.acks=0`, '1'],
    [`spring.kafka.producer.properties[acks]=0\n${ACKS}=1`, '0'],
    [`myApp.level=\${B:0}\n${ACKS}=\${A:\${my-app.level}}`, '0'],
    ['spring.kafka.admin: &base {acks: 0}\nspring.kafka.producer: {<<: *base, retries: 1}', '0'],
    ['spring.kafka.admin: &base {acks: 0}\nspring.kafka.producer: {acks: 1, <<: *base}', '1'],
  ])('reads %j as acks=%s', (text, acks) => {
    expect(toValues(analyze(text))['acks']).toBe(acks);
  });

  test('states its assumptions without revealing a password', () => {
    const { findings } = analyze(
      `${ACKS}=\${ACKS:1}\nspring.kafka.properties.ssl.key.password=\${P:hunter2}`,
    );
    expect(findings.filter(({ code }) => code === 'placeholder-default').map(({ params }) => params)).toEqual(
      [
        { name: 'P', value: '[hidden]' },
        { name: 'ACKS', value: '1' },
      ],
    );
    expect(listCodes(`spring.profiles.active=@env@\n${ACKS}=1`)).toContain('spring-profile-unresolved');
  });

  const repeat = (createLine: (index: number) => string) =>
    Array.from({ length: 30 }, (_, i) => createLine(i)).join('\n');
  test.each([
    ['a placeholder cycle', `a=\${a}\n${ACKS}=\${a}`],
    ['exponential placeholders', `${repeat((i) => `a${i}=\${a${i + 1}:}\${a${i + 1}:}`)}\n${ACKS}=\${a0}`],
    [
      'exponential aliases',
      `a0: &a0 x\n${repeat((i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`)}\nspring:\n  kafka: *a30`,
    ],
    ['an alias cycle', 'spring:\n  kafka: &a\n    producer: *a'],
    ['a deep expression', `${ON_PROFILE}=${'('.repeat(50_000)}\n${ACKS}=1`],
  ])('gives no result for %s', (_, text) => {
    expect(analyze(text).starts).toBeNull();
  });
});

test('does not attribute a default of Spring to the input', () => {
  const { settings } = analyzeConfig('spring.kafka.producer.acks=all', '4.x');
  expect(settings.filter(({ key }) => ['acks', 'bootstrap.servers'].includes(key))).toMatchObject([
    { source: 'spring', value: 'localhost:9092', given: null, line: null },
    { source: 'given', given: 'all', line: 1 },
  ]);
});

test.each([
  ['spring.kafka.producer.transaction-id-prefix=till-${random.uuid}-', 'random.uuid'],
  ['spring.kafka.producer.transaction-id-prefix=${HOSTNAME}', 'HOSTNAME'],
  ['tx=${random.int[1,9]}\nspring.kafka.producer.transaction-id-prefix=${tx}', 'random.int'],
  [
    readFileSync('docs/examples/spring-processor/src/main/resources/application.properties', 'utf8'),
    'random.uuid',
  ],
])('gives a verdict for an ID that differs for each instance: %j', (text, name) => {
  const { starts, isTransactional, findings } = analyzeConfig(text, '4.x', { client: 'producer' });
  expect({ starts, isTransactional }).toEqual({ starts: true, isTransactional: true });
  expect(findings).toContainEqual(expect.objectContaining({ code: 'placeholder-id', params: { name } }));
});

test.each([
  ['spring.kafka.consumer.isolation-level=read_uncommited', false],
  ['spring.kafka.consumer.unheard-of=1', null],
  ['spring.kafka.consumer.enable-auto-commit=true\nspring.kafka.listener.ack-mode=manual', null],
])('does not report that the producer starts beside %j', (consumer, starts) => {
  expect(analyze(`${ACKS}=all\n${consumer}`)).toMatchObject({ client: 'consumer', starts });
});

test.each([
  ['spring.kafka.producer.transaction-id-prefix=till-', true],
  ['app=till\nspring.kafka.producer.transaction-id-prefix=${app}-', true],
  ['spring.kafka.producer.transaction-id-prefix=till-${random.uuid}-', false],
  ['spring.kafka.producer.transaction-id-prefix=${HOSTNAME:local}-', false],
  [`${ACKS}=all`, false],
])('notes whether all instances share the prefix in %j', (text, isShared) => {
  expect(analyze(text).findings.some(({ code }) => code === 'shared-prefix')).toBe(isShared);
});
