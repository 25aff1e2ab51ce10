import type { ClientProfile } from '../client/client-profile.ts';
import { ConfigException } from '../definition/config-exception.ts';

const KEY = 'bootstrap.servers';
const ADDRESS_SINCE_4 = /^(?:[0-9a-zA-Z\-%._]*:\/\/)?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$/;
const ADDRESS_BEFORE_4 = /^.*?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$/;
const MAX_PORT = 65_535;

/**
 * Validates the syntax of `bootstrap.servers`, without resolving host names.
 * @throws {ConfigException} If an address is invalid or the list is empty.
 * @see Kafka's `ClientUtils.parseAndValidateAddresses`
 */
export function validateBootstrapServers(addresses: readonly string[], profile: ClientProfile): void {
  const pattern = profile === '4.x' ? ADDRESS_SINCE_4 : ADDRESS_BEFORE_4;
  const nonEmpty = addresses.filter((address) => address !== '');
  for (const address of nonEmpty) {
    const match = pattern.exec(address);
    if (match === null) throw createBootstrapError(`Invalid url in ${KEY}: ${address}`);
    if (Number(match[2]) > MAX_PORT) throw createBootstrapError(`Invalid port in ${KEY}: ${address}`);
  }
  if (nonEmpty.length === 0) throw createBootstrapError(`No resolvable bootstrap urls given in ${KEY}`);
}

/** Returns the host of each validated address. */
export function parseHosts(addresses: readonly string[]): readonly string[] {
  return addresses.map((address) => ADDRESS_BEFORE_4.exec(address)?.[1] ?? '');
}

function createBootstrapError(message: string): ConfigException {
  return new ConfigException(message, KEY, { isWrapped: true });
}
