import fs from 'node:fs';
import { join } from 'pathe';
import { expect, it } from 'vitest';
import { type ClientProperties, parseClientProperties } from '#core/client/security/client-properties.ts';
import { loadConnectionSettings } from '#core/client/security/load-connection-settings.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import {
  readPem,
  TLS,
  TLS_FIXTURES,
  useSasl,
  useStore,
} from '../../../../support/client/security-properties.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

function load(properties: ClientProperties) {
  return loadConnectionSettings(
    new NodeDisk(),
    { 'bootstrap.servers': 'kafka:9093', ...properties },
    TLS_FIXTURES,
  );
}

it('resolves addresses, relative paths and escaped credentials', async () => {
  const settings = await load({
    ...useSasl('SCRAM-SHA-512', 'alice', 'a\\"b;\\\\'),
    'bootstrap.servers': 'SASL_SSL://kafka:9093, [::1]:9094',
    'ssl.truststore.location': 'ca.crt ',
  });
  expect(settings).toEqual({
    bootstrap: 'kafka:9093,[::1]:9094',
    sasl: { mechanism: 'SCRAM-SHA-512', username: 'alice', password: 'a"b;\\' },
    tls: { verifiesHostName: true, ca: readPem('ca.crt') },
  });
});

it.each<[string, ClientProperties]>([
  ['JKS stores are not supported', { ...TLS, ...useStore('truststore', 'truststore.jks') }],
  ['PKCS11 stores are not supported', { ...TLS, 'ssl.keystore.type': 'PKCS11' }],
  ['(Kerberos) is not supported', useSasl('GSSAPI')],
  ['(OAuth) is not supported', useSasl('OAUTHBEARER')],
  ['sasl.mechanism is not set', { 'security.protocol': 'SASL_SSL' }],
  ['ssl.ca.location is not supported', { ...TLS, 'ssl.ca.location': 'ca.crt' }],
  ['security.protocol must be', { 'security.protocol': 'TLS' }],
  ['location is set but security.protocol is not', useStore('truststore', 'ca.crt')],
  ['SSL:// is set but security.protocol is not', { 'bootstrap.servers': 'SSL://kafka:9093' }],
  ['bootstrap.servers is missing or invalid', { 'bootstrap.servers': 'alice:a-secret@kafka:9093' }],
  ['sasl.jaas.config is missing or invalid', useSasl('PLAIN', 'alice', 'un"quoted-secret')],
  ['cannot read', { ...TLS, ...useStore('truststore', 'missing.crt') }],
  ['not a regular file', { ...TLS, ...useStore('truststore', '.') }],
  ['malformed certificate', { ...TLS, 'ssl.truststore.certificates': 'text' }],
  ['no private key', { ...TLS, ...useStore('keystore', 'ca.crt') }],
  ['Check ssl.key.password', { ...TLS, ...useStore('keystore', 'client-encrypted.pem') }],
  [
    'Check ssl.keystore.password',
    { ...TLS, ...useStore('keystore', 'client.p12'), 'ssl.keystore.password': 'a-secret' },
  ],
])('reports "%s" without quoting a secret', async (reason, properties) => {
  const error = await load(properties).catch((thrown) => thrown);
  expect(error).toMatchObject({ kind: 'settings', message: expect.stringContaining(reason) });
  expect(JSON.stringify(error)).not.toContain('-secret');
});

it.each([
  ['{"security.protocol": "SASL_SSL"}', 'has no setting of a Java client'],
  ['KafkaClient {\n  PlainLoginModule required;\n};', 'has no setting of a Java client'],
  ['acks=all\nKAFKA_SECURITY_PROTOCOL=ssl', 'security.protocol is not'],
  ['acks: all\nsecurity:\n  protocol: SASL_SSL', 'security.protocol is not'],
])('does not connect in plaintext with the settings %j', async (text, reason) => {
  await expect(async () => load(parseClientProperties(text))).rejects.toThrow(reason);
});

it('reads a certificate that PowerShell saved as UTF-16', async ({ onTestFinished }) => {
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  const path = join(directory, 'ca.pem');
  fs.writeFileSync(path, `\ufeff${readPem('ca.crt')}`, 'utf16le');
  expect((await load({ ...TLS, 'ssl.truststore.location': path })).tls?.ca).toEqual(readPem('ca.crt'));
});
