import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import type { Disk } from '#core/base/disk.ts';
import type { TlsSettings } from '#core/base/network.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';
import { type ClientProperties, readSettingsFile } from './client-properties.ts';

const JAVA_STORES_BY_MAGIC: { readonly [hex: string]: string } = { feedfeed: 'JKS', cececece: 'JCEKS' };
/** The first byte of a PKCS12 store, or of any other DER structure. */
const DER_SEQUENCE = 0x30;
const PEM_BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----([\s\S]*?)-----END \1-----/g;

interface StoreContext {
  readonly disk: Disk;
  readonly properties: ClientProperties;
  readonly baseDirectory: string;
}

/** The contents of a key or trust store, and the setting that errors refer to. */
interface Store {
  readonly setting: string;
  readonly pem: string;
}

/**
 * Loads the `ssl.*` settings. Every store is converted to unencrypted PEM, the one format that Node's OpenSSL and
 * Electron's BoringSSL treat alike.
 * @throws {ConnectionError} If a store is unreadable or unsupported.
 * @see Kafka's `DefaultSslEngineFactory`
 */
export async function loadTlsSettings(context: StoreContext): Promise<TlsSettings> {
  const { properties } = context;
  const trustStore =
    readInlineStore(properties, ['ssl.truststore.certificates']) ??
    (await readStoreFile(context, 'ssl.truststore'));
  const keyStore =
    readInlineStore(properties, ['ssl.keystore.key', 'ssl.keystore.certificate.chain']) ??
    (await readStoreFile(context, 'ssl.keystore'));
  return {
    verifiesHostName: properties['ssl.endpoint.identification.algorithm'] !== '',
    ...(trustStore && { ca: parseCertificates(trustStore).join('') }),
    ...(keyStore && parseIdentity(keyStore, properties['ssl.key.password'] ?? '')),
  };
}

function readInlineStore(properties: ClientProperties, keys: readonly string[]): Store | undefined {
  if (!keys.some((key) => properties[key])) return undefined;
  return { setting: keys.join(' / '), pem: keys.map((key) => properties[key] ?? '').join('\n') };
}

/** Detects the format from the contents, because Java also opens PKCS12 files under the default type, JKS. */
async function readStoreFile(
  { disk, properties, baseDirectory }: StoreContext,
  prefix: 'ssl.truststore' | 'ssl.keystore',
): Promise<Store | undefined> {
  const setting = `${prefix}.location`;
  const declaredType = properties[`${prefix}.type`]?.toUpperCase();
  if (declaredType && !['JKS', 'PKCS12', 'PEM'].includes(declaredType))
    throw createUnsupportedStoreError(`${prefix}.type`, declaredType);
  const location = properties[setting];
  if (!location) return undefined;
  const path = resolve(baseDirectory, location);
  const contents = readSettingsFile(disk, path, setting, (bytes) => {
    const javaType = JAVA_STORES_BY_MAGIC[bytes.toString('hex', 0, 4)];
    if (javaType !== undefined) throw createUnsupportedStoreError(setting, javaType);
    return bytes[0] === DER_SEQUENCE && !bytes.includes('-----BEGIN ') ? bytes : decodeUserText(bytes, path);
  });
  if (typeof contents === 'string') return { setting, pem: contents };
  const { convertPkcs12ToPem } = await import('./pkcs12.ts');
  try {
    return { setting, pem: convertPkcs12ToPem(contents, properties[`${prefix}.password`] ?? '') };
  } catch {
    throw new ConnectionError(
      'settings',
      connectionMessage('connection.unreadableStore', { path, setting: `${prefix}.password` }),
    );
  }
}

function createUnsupportedStoreError(setting: string, type: string): ConnectionError {
  return new ConnectionError('settings', connectionMessage('connection.unsupportedStore', { setting, type }));
}

/** Returns the PEM blocks whose label ends with `suffix`, restoring the line breaks that a properties file removes. */
function findPemBlocks(pem: string, suffix: string): readonly string[] {
  return [...pem.matchAll(PEM_BLOCK)].flatMap(([block, label = '', body = '']) => {
    if (!label.endsWith(suffix)) return [];
    // Leave a key in OpenSSL's traditional encrypted format unchanged, because rewrapping would break its header lines.
    if (body.includes(':')) return block;
    const lines = body.replaceAll(/\s/g, '').replaceAll(/.{1,64}/g, '$&\n');
    return `-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n`;
  });
}

function parseCertificates({ setting, pem }: Store): readonly X509Certificate[] {
  try {
    const certificates = findPemBlocks(pem, 'CERTIFICATE').map((block) => new X509Certificate(block));
    if (certificates.length > 0) return certificates;
  } catch {
    // Report a malformed certificate with the same error as a missing one.
  }
  throw new ConnectionError('settings', connectionMessage('connection.noCertificate', { setting }));
}

function parsePrivateKey({ setting, pem }: Store, passphrase: string): KeyObject {
  const [key] = findPemBlocks(pem, 'PRIVATE KEY');
  if (key === undefined)
    throw new ConnectionError('settings', connectionMessage('connection.noKey', { setting }));
  try {
    return createPrivateKey({ key, passphrase });
  } catch {
    throw new ConnectionError('settings', connectionMessage('connection.unreadableKey', { setting }));
  }
}

/** Returns a key store's first key and its certificate chain. A store lists certificates in any order. */
function parseIdentity(store: Store, password: string): { key: string; cert: string } {
  const key = parsePrivateKey(store, password);
  const certificates = parseCertificates(store);
  const leaf = certificates.find((certificate) => certificate.checkPrivateKey(key));
  if (leaf === undefined)
    throw new ConnectionError(
      'settings',
      connectionMessage('connection.keyMismatch', { setting: store.setting }),
    );
  const chain = new Set([leaf]);
  for (const { issuer } of chain) {
    const next = certificates.find(({ subject }) => subject === issuer);
    if (next !== undefined) chain.add(next);
  }
  return { key: key.export({ type: 'pkcs8', format: 'pem' }).toString(), cert: [...chain].join('') };
}
