/**
 * Starts Apache Kafka with TLS, SASL and an authorizer, and checks connections, re-authentication and missing
 * permissions. Exits with 1 if a check fails.
 *
 *   node test/compat/security-on-kafka.ts
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ClientProperties } from '#core/client/security/client-properties.ts';
import { loadConnectionSettings } from '#core/client/security/load-connection-settings.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { MUTUAL_TLS, TLS, TLS_FIXTURES, useSasl, useStore } from '../support/client/security-properties.ts';
import { runCli } from '../support/system/cli.ts';
import { startKafka } from './support/clusters.ts';
import { fetchKafka } from './support/java.ts';

const PORT = 19290;
const LISTENERS = {
  PLAINTEXT: `127.0.0.1:${PORT}`,
  CONTROLLER: `127.0.0.1:${PORT + 1}`,
  SSL: `127.0.0.1:${PORT + 2}`,
  SASL_SSL: `127.0.0.1:${PORT + 3}`,
  SASL_PLAINTEXT: `127.0.0.1:${PORT + 4}`,
};
const { PLAINTEXT, SSL, SASL_SSL, SASL_PLAINTEXT } = LISTENERS;
const SCRAM = ['SCRAM-SHA-256', 'SCRAM-SHA-512'];
/** `admin` is a super user, `viewer` may read the topic `orders`, and `guest` has no permissions. */
const USERS = ['admin', 'viewer', 'guest'].map((name) => `user_${name}="${name}-secret"`).join(' ');
const SETTINGS = [
  `listeners=${Object.entries(LISTENERS).map((listener) => listener.join('://'))}`,
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
  'ssl.keystore.type=PEM',
  `ssl.keystore.location=${TLS_FIXTURES}broker.pem`,
  'ssl.truststore.type=PEM',
  `ssl.truststore.location=${TLS_FIXTURES}ca.crt`,
  'listener.name.ssl.ssl.client.auth=required',
  'sasl.enabled.mechanisms=PLAIN',
  `listener.name.sasl_ssl.sasl.enabled.mechanisms=PLAIN,${SCRAM}`,
  ...['sasl_ssl', 'sasl_plaintext'].map(
    (name) =>
      `listener.name.${name}.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ${USERS};`,
  ),
  ...SCRAM.map(
    (name) =>
      `listener.name.sasl_ssl.${name.toLowerCase()}.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;`,
  ),
  'connections.max.reauth.ms=10000',
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS;User:admin',
  'transaction.state.log.num.partitions=1',
];

const platform = createNodePlatform();
const kafka = await startKafka(PORT, SETTINGS, {
  formatArguments: SCRAM.map((name) => `--add-scram=${name}=[name=admin,password=admin-secret]`),
});

async function check(title: string, action: () => Promise<unknown>): Promise<void> {
  try {
    await action();
    process.stdout.write(`pass  ${title}\n`);
  } catch (error) {
    process.stdout.write(`FAIL  ${title}: ${error}\n`);
    process.exitCode = 1;
  }
}

/** Runs a command and returns its output. It must succeed, or fail in one line that contains `reason`. */
async function run(
  command: string,
  bootstrap: string,
  properties: ClientProperties,
  reason?: string,
): Promise<string> {
  const file = join(kafka.logDirectory, '../client.properties');
  writeFileSync(
    file,
    Object.entries(properties)
      .map((entry) => entry.join('='))
      .join('\n'),
  );
  const { status, out, err } = await runCli(
    ...command.split(' '),
    '--bootstrap',
    bootstrap,
    '--command-config',
    file,
  );
  assert.doesNotMatch(out + err, /-secret|PRIVATE KEY/);
  assert.equal(status, reason === undefined ? 0 : 1, err);
  if (reason !== undefined) assert.match(err, new RegExp(`^.*${reason}.*\n$`));
  return out;
}

async function checkConnections(): Promise<void> {
  const connect = (title: string, bootstrap: string, properties: ClientProperties, reason?: string) =>
    check(title, () => run('transactions list', bootstrap, properties, reason));
  const mutual = MUTUAL_TLS['PEM files'];
  const localhost = SSL.replace('127.0.0.1', 'localhost');
  const noTls = { 'security.protocol': 'SASL_PLAINTEXT' };
  for (const [title, properties] of Object.entries(MUTUAL_TLS)) await connect(title, SSL, properties);
  for (const mechanism of ['PLAIN', ...SCRAM]) {
    await connect(mechanism, SASL_SSL, useSasl(mechanism));
    await connect(
      `wrong ${mechanism} password`,
      SASL_SSL,
      useSasl(mechanism, 'admin', 'a-secret'),
      'invalid credentials',
    );
  }
  await connect('SASL without TLS', SASL_PLAINTEXT, { ...useSasl('PLAIN'), ...noTls });
  await connect(
    'disabled mechanism',
    SASL_PLAINTEXT,
    { ...useSasl('SCRAM-SHA-256'), ...noTls },
    'offers PLAIN',
  );
  await connect('no host name check', localhost, { ...mutual, 'ssl.endpoint.identification.algorithm': '' });
  await connect('wrong host name', localhost, mutual, 'host name does not match');
  await connect('wrong CA', SSL, { ...mutual, ...useStore('truststore', 'untrusted.pem') }, 'not trusted');
  await connect('no client certificate', SSL, TLS, 'client certificate');
  await connect(
    'wrong client certificate',
    SSL,
    { ...TLS, ...useStore('keystore', 'untrusted.pem') },
    'client certificate',
  );
  await connect('plaintext on a TLS port', SSL, {}, 'requires TLS');
  await connect('TLS on a plaintext port', PLAINTEXT, TLS, 'not a TLS listener');
  await connect('no SASL on a SASL port', SASL_SSL, TLS, 'requires SASL');
  await connect(
    'SASL on a plaintext port',
    PLAINTEXT,
    { ...useSasl('PLAIN'), ...noTls },
    'not a SASL listener',
  );
}

async function checkReadOnly(): Promise<void> {
  await run('doctor', PLAINTEXT, {});
  await run('transactions describe --transactional-id unknown', PLAINTEXT, {}, 'not found');
  await run('transactions find-hanging --topic unknown', PLAINTEXT, {}, 'UNKNOWN_TOPIC');
  const admin = new KafkaAdmin({ platform, config: { 'bootstrap.servers': PLAINTEXT } });
  assert.deepEqual(await admin.listTopics({ listInternal: true }).finally(() => admin.close()), []);
}

/** Produces until the session has been renewed twice, and leaves the transaction open in orders-0. */
async function checkReauthentication(): Promise<void> {
  const security = await loadConnectionSettings(
    platform.disk,
    { ...useSasl('SCRAM-SHA-512'), 'bootstrap.servers': SASL_SSL },
    '.',
  );
  let handshakes: string[] = [];
  const observer: ClientObserver = {
    onRequest: ({ api }) => {
      if (api === 'ApiVersions' || api === 'SaslHandshake') handshakes.push(api);
    },
  };
  const config = {
    'bootstrap.servers': SASL_SSL,
    'transactional.id': 'payments',
    'transaction.timeout.ms': '900000',
    'batch.size': '0',
  };
  const producer = new KafkaProducer({ platform: { ...platform, security }, config, observer });
  const send = () => producer.send({ topic: 'orders', partition: 0, value: 'v' });
  try {
    await producer.initTransactions();
    producer.beginTransaction();
    await send();
    handshakes = [];
    while (handshakes.length < 2) await Promise.all(Array.from({ length: 20 }, send));
    assert.deepEqual(handshakes, ['SaslHandshake', 'SaslHandshake']);
  } finally {
    await producer.close(0);
  }
}

async function checkPermissions(): Promise<void> {
  const runAs = (user: string, command: string, reason?: string) =>
    check(`${user}: ${command}`, () => run(command, SASL_SSL, useSasl('PLAIN', user), reason));
  const abort = 'transactions abort --topic orders --partition 0 --start-offset 0 --yes';
  const describe = 'transactions describe --transactional-id payments';
  const describeProducers = 'transactions describe-producers --topic orders --partition 0';
  await runAs('guest', 'doctor');
  await runAs('guest', describeProducers, 'TOPIC_AUTHORIZATION_FAILED');
  await runAs('guest', 'demo', 'AUTHORIZATION_FAILED');
  await check('viewer: doctor finds the blocked LSO', async () =>
    assert.match(await run('doctor --json', SASL_SSL, useSasl('PLAIN', 'viewer')), /lso-blocked/),
  );
  await runAs('viewer', describeProducers);
  await runAs('viewer', describe, 'Describe permission');
  await runAs('viewer', abort, 'CLUSTER_AUTHORIZATION_FAILED');
  await runAs('admin', describe);
  await runAs('admin', abort);
  await runAs('admin', abort, 'no matching open transaction');
  await runAs('admin', 'transactions abort --transactional-id payments --yes');
  await runAs('admin', 'demo');
}

try {
  const acl = `--bootstrap-server ${PLAINTEXT} --add --allow-principal User:viewer --operation Read --topic orders`;
  execFileSync('java', ['-cp', `${fetchKafka()}/*`, 'org.apache.kafka.tools.AclCommand', ...acl.split(' ')]);
  await checkConnections();
  await check('read-only commands create no topic', checkReadOnly);
  await check('re-authentication with requests in flight', checkReauthentication);
  await checkPermissions();
} finally {
  await kafka.stop();
}
