// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Spring placeholders use the same syntax.
/** The expected values are those of Spring Boot 3.5.0 and kafka-streams 4.3.1. */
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
    ['', 'default', '0'],
    ['', '!a', '0'],
    ['spring.profiles.default=a', 'a', '0'],
    ['spring.profiles.active=a', 'default', '1'],
    ['spring.profiles.active=a', 'b, a', '0'],
    ['spring.profiles.active=a', 'a & b', '1'],
    ['spring.profiles.active=a,b', 'a & !(c | d)', '0'],
    ['spring.profiles.active=${PROFILE:a}', 'a', '0'],
    ['spring.profiles.include=b', 'b & !default', '0'],
    ['spring.profiles.active=a\nspring.profiles.group.a=b\nspring.profiles.group.b[0]=c', 'c', '0'],
    ['spring.profiles.active=a', 'a & b | c', undefined],
  ])('with %j, a document for %j results in acks=%s', (base, condition, acks) => {
    const text = `${base}\n${ACKS}=1\n#---\n${ON_PROFILE}=${condition}\n${ACKS}=0`;
    const analysis = analyze(text);
    expect(analysis.starts === null ? undefined : toValues(analysis)['acks']).toBe(acks);
  });

  test.each([
    [`${ON_PROFILE}: [a, default]\n${ACKS}: 0\n---\n${ACKS}: 1`, '1'],
    [`${ACKS}: 1\n---\nspring.profiles: default\n${ACKS}: 0`, '0'],
    ['spring.Kafka.Producer.ACKS=0', '0'],
    [`${ACKS}=1\nspring.kafka.properties.acks=0`, '1'],
    [`spring.kafka.producer.properties[acks]=0\n${ACKS}=1`, '0'],
    [`myApp.level=\${B:0}\n${ACKS}=\${A:\${my-app.level}}`, '0'],
    ['base: &base {acks: 0}\nspring.kafka.producer: {<<: *base, retries: 1}', '0'],
    ['base: &base {acks: 0}\nspring.kafka.producer: {acks: 1, <<: *base}', '1'],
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

describe('Kafka Streams', () => {
  const BASE = 'application.id=a\nbootstrap.servers=localhost:9092';
  const EXACTLY_ONCE = `${BASE}\nprocessing.guarantee=exactly_once_v2`;

  test('rejects a commit interval above the transaction timeout, and derives the producer otherwise', () => {
    const text = readFixture('streams.properties');
    expect(analyze(text)).toMatchObject({
      library: 'kafka-streams',
      starts: false,
      startupError: { exception: 'java.lang.IllegalArgumentException', line: 4 },
    });
    const accepted = analyze(text.replace('30000', '100'));
    expect(accepted).toMatchObject({
      starts: true,
      idempotence: { isOn: true },
      isTransactional: true,
      unknown: [],
    });
    expect(toValues(accepted)).toMatchObject({ 'transaction.timeout.ms': '10000', 'linger.ms': '100' });
  });

  test.each([
    [`${EXACTLY_ONCE}\ncommit.interval.ms=30000\nproducer.transaction.timeout.ms=30000`, true],
    [`${EXACTLY_ONCE}\ncommit.interval.ms=30000\ntransaction.timeout.ms=60000`, false],
    [`${EXACTLY_ONCE}\nproducer.enable.idempotence=false`, true],
    [`${EXACTLY_ONCE}\nproducer.acks=1\nacks=all`, false],
    [`${EXACTLY_ONCE}\nmax.in.flight.requests.per.connection=6`, false],
    [`${EXACTLY_ONCE}\ncommit.interval.ms=\${INTERVAL}`, null],
    [`${BASE}\nprocessing.guarantee=exactly_once`, false],
    [`${BASE}\ncommit.interval.ms=30000\nacks=1`, true],
    ['spring.application.name=a\nspring.kafka.streams.properties.commit.interval.ms=30000', true],
    [
      'spring.kafka.streams:\n  application-id: a\n  properties: {processing.guarantee: exactly_once_v2, commit.interval.ms: 30000}',
      false,
    ],
  ])('with %j, starts is %s', (text, starts) => {
    expect(analyze(text)).toMatchObject({ library: 'kafka-streams', starts });
  });

  test('is checked separately from the producer of the same Spring application', () => {
    const text = `${ACKS}=1\nspring.kafka.streams.application-id=a`;
    expect(listCodes(text)).toContain('streams-separate');
    expect(analyzeConfig(text, '4.x', { client: 'streams' }).idempotence?.isOn).toBe(true);
  });
});
