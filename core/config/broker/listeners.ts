import { ConfigException } from '../definition/config-exception.ts';

/** The address on which the broker always accepts connections. */
export const LOOPBACK_HOST = '127.0.0.1';

/** Kafka's default port. */
export const DEFAULT_PORT = 9092;

/** The broker configs that `parseListeners` reads. */
export const LISTENER_KEYS = [
  'listeners',
  'advertised.listeners',
  'listener.security.protocol.map',
  'controller.listener.names',
] as const;

/** A host name or an IP address without brackets, and a port. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** An address to bind. Without `advertised`, clients are given the address that they connected to. */
export interface ListenerConfig extends Endpoint {
  readonly advertised?: Endpoint | undefined;
}

type ListenerSettings = { readonly [Key in (typeof LISTENER_KEYS)[number]]?: string | undefined };

const LISTENER = /^(\w[\w-]*):\/\/(?:\[([\w:.%]+)\]|([\w.-]*)):(\d+)$/;
const WILDCARD_HOSTS = ['0.0.0.0', '::'];
/** The highest TCP port. */
export const PORT_MAX = 65_535;

/**
 * Returns the listeners to bind. The first accepts connections on 127.0.0.1:`port`, and is added unless a configured one
 * covers that address. Controller listeners are skipped because there is no separate controller.
 *
 * @throws {ConfigException} If an entry is malformed, needs TLS or SASL, or is advertised without being bound.
 * @see Kafka's `SocketServerConfigs`, KIP-103
 */
export function parseListeners(
  settings: ListenerSettings,
  port: number,
): readonly [ListenerConfig, ...ListenerConfig[]] {
  const bound = parseEndpoints('listeners', {
    ...settings,
    listeners: settings.listeners || `PLAINTEXT://${LOOPBACK_HOST}:${port}`,
  });
  const advertised = parseEndpoints('advertised.listeners', settings);
  for (const [name, { host }] of advertised) {
    const reject = (reason: string) =>
      ConfigException.invalidValue('advertised.listeners', settings['advertised.listeners'], reason);
    if (!bound.has(name)) throw reject(`add a listener named ${name} to listeners`);
    if (WILDCARD_HOSTS.includes(host)) throw reject('use a host that clients can connect to');
  }
  const listeners = [...bound].map(([name, endpoint]) => ({
    host: endpoint.host === 'localhost' ? LOOPBACK_HOST : endpoint.host,
    port: endpoint.port,
    advertised: advertised.get(name),
  }));
  const onPort = listeners.filter((listener) => listener.port === port);
  const first = onPort.find(({ host }) => host === LOOPBACK_HOST || WILDCARD_HOSTS.includes(host)) ?? {
    host: LOOPBACK_HOST,
    port,
    advertised: onPort[0]?.advertised,
  };
  return [first, ...listeners.filter((listener) => listener !== first)];
}

/** Returns the port of the first configured listener, if any. @throws {ConfigException} If `listeners` is invalid. */
export function findListenerPort(settings: ListenerSettings): number | undefined {
  return [...parseEndpoints('listeners', settings).values()][0]?.port;
}

function parseEndpoints(
  key: 'listeners' | 'advertised.listeners',
  settings: ListenerSettings,
): ReadonlyMap<string, Endpoint> {
  const split = (list = ''): string[] => list.split(/[\s,]+/).filter((item) => item !== '');
  const controllers = split(settings['controller.listener.names']?.toUpperCase() ?? 'CONTROLLER');
  const protocols = split(settings['listener.security.protocol.map']?.toUpperCase());
  const endpoints = new Map<string, Endpoint>();
  for (const entry of split(settings[key])) {
    const reject = (reason: string) => ConfigException.invalidValue(key, entry, reason);
    const [, label, ipv6, host, port] = LISTENER.exec(entry) ?? [];
    if (label === undefined || Number(port) > PORT_MAX) throw reject('expected NAME://host:port');
    const name = label.toUpperCase();
    if (controllers.includes(name)) continue;
    const protocol = protocols.find((pair) => pair.startsWith(`${name}:`))?.split(':')[1] ?? name;
    if (/SSL|SASL/.test(protocol)) throw reject('this broker supports only PLAINTEXT');
    if (endpoints.has(name)) throw reject('each listener must have a different name');
    endpoints.set(name, { host: ipv6 ?? (host || '0.0.0.0'), port: Number(port) });
  }
  return endpoints;
}
