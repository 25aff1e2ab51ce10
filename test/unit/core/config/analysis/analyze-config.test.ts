import { describe, expect, test } from 'vitest';
import { analyzeConfig } from '#core/config/analysis/analyze-config.ts';
import type { ClientProfile } from '#core/config/client/client-profile.ts';

const BASE = `bootstrap.servers=localhost:9092
key.serializer=org.apache.kafka.common.serialization.StringSerializer
value.serializer=org.apache.kafka.common.serialization.StringSerializer
`;

const analyze = (lines: string, profile: ClientProfile = '4.x') => analyzeConfig(BASE + lines, profile);
const findSetting = (lines: string, key: string, profile: ClientProfile = '4.x') =>
  analyze(lines, profile).settings.find((setting) => setting.key === key);
const getFindingCodes = (lines: string, profile: ClientProfile = '4.x') =>
  analyze(lines, profile).findings.map(({ code }) => code);

describe('idempotence', () => {
  test('is on by default since 3.0, and off before', () => {
    expect(analyze('', '4.x').idempotence).toMatchObject({ isOn: true, reason: 'default' });
    expect(analyze('', '3.x').idempotence).toMatchObject({ isOn: true, reason: 'default' });
    expect(analyze('', '2.x').idempotence).toMatchObject({ isOn: false, reason: 'default-off' });
  });

  test('is disabled with a warning when the default conflicts with other configs (C27)', () => {
    const { startupError, idempotence, notes, findings } = analyze('acks=1\nretries=0');
    expect(startupError).toBeNull();
    expect(idempotence).toEqual({ isOn: false, reason: 'disabled', because: ['retries', 'acks'] });
    expect(notes.map(({ sentence }) => sentence)).toEqual([
      'Idempotence will be disabled because retries is set to 0.',
      "Idempotence will be disabled because acks is set to 1, not set to 'all'.",
    ]);
    expect(findings[0]).toMatchObject({ code: 'idempotence-lost-silently', severity: 'warning', line: 5 });
    expect(findSetting('acks=1', 'enable.idempotence')).toMatchObject({
      value: 'false',
      source: 'changed',
      given: null,
    });
  });

  test.each([
    [
      'acks=1',
      'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.',
      'acks',
    ],
    ['retries=0', 'Must set retries to non-zero when using the idempotent producer.', 'retries'],
    [
      'max.in.flight.requests.per.connection=6',
      'To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. Current value is 6.',
      'max.in.flight.requests.per.connection',
    ],
  ])("fails with Java's message when explicitly enabled together with %s (C26)", (line, sentence, key) => {
    const { startupError, idempotence } = analyze(`enable.idempotence=true\n${line}`);
    expect(startupError).toEqual({
      exception: 'org.apache.kafka.common.config.ConfigException',
      sentence,
      cause: null,
      key,
      line: 5,
    });
    expect(idempotence).toBeNull();
  });

  test('with six in-flight requests fails in 4.x, is disabled in 3.x and is off by default in 2.x', () => {
    const text = 'max.in.flight.requests.per.connection=6';
    const { startupError, elsewhere } = analyze(text);
    expect(startupError?.sentence).toMatch(/must be set to at most 5/);
    expect(elsewhere.map(({ profile, idempotence }) => [profile, idempotence?.reason])).toEqual([
      ['2.x', 'default-off'],
      ['3.x', 'disabled'],
    ]);
  });

  test('is enabled by transactional.id in 2.x, which also overrides acks', () => {
    const { idempotence } = analyze('transactional.id=orders', '2.x');
    expect(idempotence).toMatchObject({ isOn: true, reason: 'transactional-id' });
    expect(findSetting('transactional.id=orders', 'acks', '2.x')).toMatchObject({
      value: '-1',
      source: 'changed',
    });
  });
});

describe('effective configs', () => {
  test('include type, value, source line and the default of each client version', () => {
    expect(findSetting('linger.ms= 20', 'linger.ms')).toEqual({
      key: 'linger.ms',
      type: 'long',
      value: '20',
      source: 'given',
      given: '20',
      line: 4,
      defaults: {
        '2.x': { exists: true, value: '0' },
        '3.x': { exists: true, value: '0' },
        '4.x': { exists: true, value: '5' },
      },
    });
  });

  test('omit keys that the client version does not define', () => {
    expect(findSetting('', 'partitioner.ignore.keys', '2.x')).toBeUndefined();
    expect(findSetting('', 'partitioner.ignore.keys')?.defaults['2.x']).toEqual({
      exists: false,
      value: null,
    });
  });

  test('hide passwords', () => {
    expect(findSetting('ssl.key.password=secret', 'ssl.key.password')).toMatchObject({
      value: '[hidden]',
      given: '[hidden]',
    });
  });

  test('keep acks=all as written and generate a client.id', () => {
    expect(findSetting('acks=all', 'acks')).toMatchObject({ value: 'all', source: 'given' });
    expect(findSetting('', 'client.id')).toMatchObject({ value: 'producer-1', source: 'changed' });
    expect(findSetting('transactional.id=t', 'client.id')).toMatchObject({ value: 'producer-t' });
  });

  test('raise the default delivery.timeout.ms, but reject an explicit value that is too low', () => {
    expect(findSetting('request.timeout.ms=200000', 'delivery.timeout.ms')).toMatchObject({
      value: '200005',
      source: 'changed',
    });
    expect(analyze('delivery.timeout.ms=100').startupError).toMatchObject({
      exception: 'org.apache.kafka.common.KafkaException',
      sentence: 'Failed to construct kafka producer',
      cause: {
        exception: 'org.apache.kafka.common.config.ConfigException',
        sentence: 'delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms',
      },
      key: 'delivery.timeout.ms',
      line: 4,
    });
  });
});

describe('unknown config keys', () => {
  test.each([
    ['schema.registry.url=http://a', '4.x', 'custom'],
    ['output.topic.name=orders', '4.x', 'custom'],
    ['session.timeout.ms=1', '4.x', 'consumer'],
    ['partitioner.ignore.keys=true', '2.x', 'later'],
    ['auto.include.jmx.reporter=true', '4.x', 'earlier'],
  ] as const)('classifies %s for %s as %s', (line, profile, reason) => {
    expect(analyze(line, profile)).toMatchObject({ starts: true, unknown: [{ reason, line: 4 }] });
  });

  test.each([
    ['linger=5', 'linger.ms'],
    ['lingerMs=5', 'linger.ms'],
    ['compresion.type=lz4', 'compression.type'],
    ['ENABLE_IDEMPOTENCE=true', 'enable.idempotence'],
    ['com.example.audit=yes', undefined],
  ])('gives no verdict for %s and suggests %s', (line, nearest) => {
    const { starts, findings } = analyze(line);
    expect([starts, findings.map(({ line, params }) => [line, params['nearest']])]).toEqual([
      null,
      [[4, nearest]],
    ]);
  });
});

describe('findings that the Java client does not report', () => {
  test.each([
    ['', []],
    ['acks=0', ['idempotence-lost-silently', 'acks-none']],
    ['enable.idempotence=false', ['order-at-risk', 'duplicates-possible']],
    ['enable.idempotence=false\nmax.in.flight.requests.per.connection=1', ['duplicates-possible']],
    ['retries=3', ['retries-bounded-by-timeout']],
    ['batch.size=0', ['batching-off']],
    ['batch.size=2000000', ['batch-over-request-size']],
    ['buffer.memory=1000', ['buffer-under-batch-size']],
    ['transaction.timeout.ms=1000', ['transaction-timeout-unused']],
    ['transactional.id=t\ntransaction.timeout.ms=900001', ['transaction-timeout-over-broker-max']],
    ['partitioner.class=com.example.Mine', ['class-not-of-kafka']],
    ['linger.ms=1\nlinger.ms=2', ['given-twice']],
    ['linger.ms=1  ', ['spaces-at-end']],
    ['security.protocol=SSL', ['security-unchecked']],
  ])('%j produces %j', (lines, codes) => {
    expect(getFindingCodes(lines)).toEqual(codes);
  });

  test('reports that unconfigured serializers must be passed to the constructor', () => {
    const { startupError, findings } = analyzeConfig('bootstrap.servers=localhost:9092', '4.x');
    expect(startupError).toBeNull();
    expect(findings.map(({ params }) => params['sentence'])).toEqual([
      'Invalid value null for configuration key.serializer: must be non-null.',
      'Invalid value null for configuration value.serializer: must be non-null.',
    ]);
  });
});

describe('comparison with other client versions', () => {
  test('lists differing defaults', () => {
    const { elsewhere } = analyze('');
    expect(elsewhere[1]).toMatchObject({
      profile: '3.x',
      startupError: null,
      differs: [{ key: 'linger.ms', here: '5', there: '0' }],
    });
    expect(elsewhere[0]?.differs).toContainEqual({ key: 'acks', here: 'all', there: '1' });
  });

  test('reports configs that only other versions reject', () => {
    const { startupError, elsewhere } = analyze(
      'partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner\nclient.dns.lookup=default',
      '2.x',
    );
    expect(startupError).toBeNull();
    expect(elsewhere.map((each) => each.startupError?.key)).toEqual([
      'client.dns.lookup',
      'client.dns.lookup',
    ]);
  });
});

test('names a malformed Unicode escape', () => {
  expect(analyze('linger.ms=\\u12')).toMatchObject({
    starts: null,
    findings: [{ code: 'malformed-escape', line: 4 }],
  });
});

describe('checks that need a network or a login', () => {
  const SASL = 'security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n';
  const getFinding = (text: string, code: string, profile: ClientProfile = '4.x') =>
    analyzeConfig(text, profile).findings.find((each) => each.code === code);

  test('reports host names as unchecked, except IP addresses and localhost', () => {
    const text =
      'bootstrap.servers=kafka-1:9092,10.0.0.1:9092,[::1]:9092,localhost:9092,kafka-2:9092,kafka-1:9093';
    expect(getFinding(text, 'hosts-unchecked')).toMatchObject({
      severity: 'notice',
      line: 1,
      params: {
        hosts: 'kafka-1, kafka-2',
        sentence: 'No resolvable bootstrap urls given in bootstrap.servers',
      },
    });
    for (const known of ['127.0.0.1:1', '[fe80::1%lo]:1', 'localhost:1', ':1']) {
      expect(getFinding(`bootstrap.servers=${known}`, 'hosts-unchecked')).toBeUndefined();
    }
  });

  test('reports a well-formed JAAS config as untested', () => {
    const jaas = 'sasl.jaas.config=com.example.Login required user="u";';
    expect(analyze(SASL + jaas).startupError).toBeNull();
    expect(getFinding(BASE + SASL + jaas, 'jaas-untried')).toMatchObject({
      params: { module: 'com.example.Login' },
    });
    expect(getFindingCodes(jaas)).not.toContain('jaas-untried');
  });

  test('reports that a missing JAAS config falls back to a system property', () => {
    expect(getFinding(BASE + SASL, 'jaas-elsewhere')?.params['sentence']).toBe(
      "Could not find a 'KafkaClient' entry in the JAAS configuration. System property 'java.security.auth.login.config' is not set",
    );
  });

  test("rejects a malformed JAAS config with Java's exception chain", () => {
    const { startupError } = analyze(`${SASL}sasl.jaas.config=com.example.Login required user="u"`);
    expect(startupError).toEqual({
      exception: 'org.apache.kafka.common.KafkaException',
      sentence: 'Failed to construct kafka producer',
      cause: {
        exception: 'org.apache.kafka.common.KafkaException',
        sentence: 'Failed to create new NetworkClient',
      },
      root: {
        exception: 'java.lang.IllegalArgumentException',
        sentence: 'JAAS config entry not terminated by semi-colon',
      },
      key: 'sasl.jaas.config',
      line: 6,
    });
  });
});

describe('a byte order mark', () => {
  test.each(['\ufeff', '\u00ef\u00bb\u00bf'])(
    'is reported as becoming part of the first key (%j)',
    (mark) => {
      const { startupError, findings } = analyzeConfig(`${mark}${BASE}`, '4.x');
      expect(startupError?.sentence).toBe(
        'Missing required configuration "bootstrap.servers" which has no default value.',
      );
      expect(findings).toContainEqual({
        code: 'byte-order-mark',
        severity: 'warning',
        keys: [`${mark}bootstrap.servers`],
        line: 1,
        params: { key: 'bootstrap.servers' },
      });
    },
  );

  test.each(['\ufeff# producer', '\u00ef\u00bb\u00bf!producer', '\ufeff'])(
    'is harmless in the line %j',
    (line) => {
      expect(analyzeConfig(`${line}\n${BASE}`, '4.x')).toMatchObject({ starts: true, unknown: [] });
    },
  );

  test('is not reported after the start of the file', () => {
    expect(getFindingCodes('client.id=\ufeffa')).not.toContain('byte-order-mark');
  });
});

describe('consumer config analysis', () => {
  const CONSUMER_BASE = 'bootstrap.servers=localhost:9092\ngroup.id=g\n';
  const analyze = (lines: string, profile: ClientProfile = '4.x') =>
    analyzeConfig(CONSUMER_BASE + lines, profile, { client: 'consumer' });

  test('lists consumer configs with the default of each client version', () => {
    const { settings, startupError, idempotence } = analyze('');
    expect([startupError, idempotence]).toEqual([null, null]);
    expect(settings.find(({ key }) => key === 'session.timeout.ms')).toMatchObject({
      value: '45000',
      defaults: { '2.x': { value: '10000' }, '3.x': { value: '45000' }, '4.x': { value: '45000' } },
    });
    expect(settings.find(({ key }) => key === 'client.id')?.value).toBe('consumer-g-1');
    expect(settings.some(({ key }) => key === 'acks')).toBe(false);
  });

  test("rejects invalid configs with the Java consumer's messages", () => {
    expect(analyze('group.protocol=consumer\nsession.timeout.ms=10000').startupError).toMatchObject({
      exception: 'org.apache.kafka.common.config.ConfigException',
      sentence: 'session.timeout.ms cannot be set when group.protocol=CONSUMER',
      line: 4,
    });
    expect(analyze('session.timeout.ms=3000').startupError).toMatchObject({
      sentence: 'Failed to construct kafka consumer',
      cause: { sentence: 'Heartbeat must be set lower than the session timeout' },
    });
  });

  test('reports commit, offset reset, isolation and group behaviour', () => {
    const codes = (lines: string): readonly string[] => analyze(lines).findings.map(({ code }) => code);
    const always = ['serializer-not-given', 'serializer-not-given'];
    expect(codes('')).toEqual(['auto-commit', 'begins-at-end', 'reads-uncommitted', ...always]);
    expect(
      codes(
        'group.protocol=consumer\nenable.auto.commit=false\nauto.offset.reset=earliest\nisolation.level=read_committed',
      ),
    ).toEqual(['coordinator-decides', ...always]);
    const { findings } = analyzeConfig('bootstrap.servers=localhost:9092', '4.x', { client: 'consumer' });
    expect(findings[0]?.code).toBe('no-group');
  });

  test('distinguishes producer keys from typos', () => {
    expect(analyze('acks=1').unknown).toMatchObject([{ key: 'acks', reason: 'producer' }]);
    expect(analyze('max.pol.records=5').findings).toMatchObject([
      { params: { nearest: 'max.poll.records' } },
    ]);
  });
});

describe('a misspelled key', () => {
  test('does not hide a failure that is independent of it', () => {
    const { starts, startupError, findings } = analyze('lingr.ms=5\nacks=1\nenable.idempotence=true');
    expect(starts).toBe(false);
    expect(startupError?.sentence).toContain('Must set acks to all');
    expect(findings).toContainEqual(expect.objectContaining({ code: 'misspelled', keys: ['lingr.ms'] }));
  });

  test.each(['lingr.ms=5', 'acks=1\nenable.idempotence=true\nACKS=all'])(
    'prevents a verdict on %j',
    (lines) => {
      expect(analyze(lines).starts).toBeNull();
    },
  );
});

test('takes the rack settings of Kafka 4.4 for a producer', () => {
  expect(analyzeConfig('partitioner.rack.aware=true\nclient.rack=a', '4.x')).toMatchObject({
    client: 'producer',
    starts: true,
    unknown: [{ reason: 'later' }, { reason: 'later' }],
  });
});
