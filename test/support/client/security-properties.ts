/** Client properties that use the certificates in test/fixtures/tls. Every password contains "secret". */
import { readFileSync } from 'node:fs';
import type { ClientProperties } from '#core/client/security/client-properties.ts';
import { fixturePath } from '../system/files.ts';

/** The fixture directory, with forward slashes and a trailing one. */
export const TLS_FIXTURES = fixturePath('tls/');

/** Returns the text of a PEM fixture. */
export function readPem(name: string): string {
  return readFileSync(TLS_FIXTURES + name, 'utf8');
}

/** Returns the properties that select a fixture as a key or trust store. */
export function useStore(kind: 'keystore' | 'truststore', name: string): ClientProperties {
  return { [`ssl.${kind}.location`]: TLS_FIXTURES + name, [`ssl.${kind}.password`]: 'store-secret' };
}

/** TLS without a client certificate. */
export const TLS: ClientProperties = { 'security.protocol': 'SSL', ...useStore('truststore', 'ca.crt') };

/** Returns the properties for SASL over TLS. */
export function useSasl(
  mechanism: string,
  username = 'admin',
  password = `${username}-secret`,
): ClientProperties {
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  return {
    ...TLS,
    'security.protocol': 'SASL_SSL',
    'sasl.mechanism': mechanism,
    'sasl.jaas.config': `org.apache.kafka.common.security.${module} required username="${username}" password="${password}";`,
  };
}

const readInline = (name: string): string => readPem(name).replaceAll('\n', ' ');

/** A working mutual TLS configuration for each store format. */
export const MUTUAL_TLS = {
  'PEM files': { ...TLS, ...useStore('keystore', 'client.pem') },
  'an encrypted PEM key': {
    ...TLS,
    ...useStore('keystore', 'client-encrypted.pem'),
    'ssl.key.password': 'key-secret',
  },
  'inline PEM': {
    'security.protocol': 'ssl',
    'ssl.truststore.certificates': readInline('untrusted.pem') + readInline('ca.crt'),
    'ssl.keystore.key': readInline('client.pem'),
    'ssl.keystore.certificate.chain': readInline('ca.crt'),
  },
  'PKCS12 stores': {
    ...TLS,
    ...useStore('truststore', 'truststore.p12'),
    ...useStore('keystore', 'client.p12'),
  },
  'a PKCS12 store encrypted with RC2': { ...TLS, ...useStore('keystore', 'client-rc2.p12') },
  'a keytool store with an EC key and an intermediate CA': {
    ...TLS,
    ...useStore('keystore', 'client-ec-keytool.p12'),
  },
};
