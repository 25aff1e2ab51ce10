import type { Disk } from '#core/base/disk.ts';
import { getOwn } from '#core/base/get-own.ts';
import { parseJaasOptions } from '#core/config/validation/jaas.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';
import { parseAddress } from '../network/cluster.ts';
import type { ClientProperties } from './client-properties.ts';
import { type ConnectionSettings, SASL_MECHANISMS, type SaslSettings } from './connection-settings.ts';
import { loadTlsSettings } from './load-tls-settings.ts';

const MECHANISM_NAMES = { GSSAPI: 'GSSAPI (Kerberos)', OAUTHBEARER: 'OAUTHBEARER (OAuth)' };

/**
 * Settings that supply credentials through Java plug-ins or librdkafka. They are rejected, because ignoring them would
 * make the connection fail with a misleading error.
 */
const UNSUPPORTED_SETTINGS = [
  'config.providers',
  'ssl.engine.factory.class',
  'ssl.ca.location',
  'ssl.key.location',
  'sasl.username',
];

/**
 * Resolves a Java client's connection properties and loads the key and trust stores. Other properties are ignored.
 * @param baseDirectory The directory that relative store paths are resolved against.
 * @throws {ConnectionError} If a setting is invalid or unsupported.
 */
export async function loadConnectionSettings(
  disk: Disk,
  raw: ClientProperties,
  baseDirectory: string,
): Promise<ConnectionSettings> {
  // Kafka's `ConfigDef` trims every value, including passwords.
  const properties = Object.fromEntries(Object.entries(raw).map(([key, value]) => [key, value.trim()]));
  const bootstrap = readBootstrap(properties);
  const protocol = readProtocol(properties);
  if (protocol === 'PLAINTEXT') return { bootstrap };
  const setting = UNSUPPORTED_SETTINGS.find((key) => properties[key]);
  if (setting !== undefined)
    throw new ConnectionError('settings', connectionMessage('connection.unsupportedSetting', { setting }));
  return {
    bootstrap,
    ...(protocol.startsWith('SASL_') && { sasl: readSaslSettings(properties) }),
    ...(protocol.endsWith('SSL') && { tls: await loadTlsSettings({ disk, properties, baseDirectory }) }),
  };
}

/** Returns the bootstrap addresses. As in Java, a listener prefix such as `SSL://` has no effect. */
function readBootstrap(properties: ClientProperties): string {
  const addresses = (properties['bootstrap.servers'] ?? '')
    .split(',')
    .map((address) => address.trim().replace(/^\w+:\/\//, ''))
    .filter((address) => address !== '');
  const isValid = (address: string): boolean =>
    !/[\s@/]/.test(address) && parseAddress(address) !== undefined;
  if (addresses.length > 0 && addresses.every(isValid)) return addresses.join(',');
  throw new ConnectionError('settings', connectionMessage('connection.invalidBootstrap'));
}

/** Returns `security.protocol`. Unlike in Java, it defaults to PLAINTEXT only if nothing indicates TLS or SASL. */
function readProtocol(properties: ClientProperties): string {
  const protocol = properties['security.protocol']?.toUpperCase();
  if (protocol !== undefined) {
    if (/^(SASL_)?(PLAINTEXT|SSL)$/.test(protocol)) return protocol;
    throw new ConnectionError('settings', connectionMessage('connection.invalidProtocol'));
  }
  // The setting can be in another notation, such as KAFKA_SECURITY_PROTOCOL, or YAML's `protocol: SSL`.
  const isAboutSecurity = ([key, value]: [string, string]): boolean =>
    (/(^|[\W_])(ssl|sasl|security)[\W_]/i.test(key) && value !== '') || /^\W?(SSL|SASL_\w+)\W*$/.test(value);
  const setting =
    Object.entries(properties).find(isAboutSecurity)?.[0] ??
    /\w*(SSL|SASL)\w*:\/\//i.exec(properties['bootstrap.servers'] ?? '')?.[0];
  if (setting === undefined) return 'PLAINTEXT';
  throw new ConnectionError('settings', connectionMessage('connection.missingProtocol', { setting }));
}

function readSaslSettings(properties: ClientProperties): SaslSettings {
  const name = properties['sasl.mechanism']?.toUpperCase();
  if (!name) throw new ConnectionError('settings', connectionMessage('connection.missingMechanism'));
  const mechanism = SASL_MECHANISMS.find((supported) => supported === name);
  if (mechanism === undefined) {
    const params = { mechanism: getOwn(MECHANISM_NAMES, name) ?? name };
    throw new ConnectionError('settings', connectionMessage('connection.unsupportedMechanism', params));
  }
  const options = parseJaasOptions(properties['sasl.jaas.config'] ?? '');
  if (options?.get('tokenauth') === 'true')
    throw new ConnectionError(
      'settings',
      connectionMessage('connection.unsupportedSetting', { setting: 'tokenauth' }),
    );
  const username = options?.get('username');
  const password = options?.get('password');
  if (username && password) return { mechanism, username, password };
  throw new ConnectionError('settings', connectionMessage('connection.invalidJaas'));
}
