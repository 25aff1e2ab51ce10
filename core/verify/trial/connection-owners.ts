import type { Network, NetworkSocket } from '#core/base/network.ts';
import type { VerifyHost } from '../verify-host.ts';
import type { Instance } from './instance.ts';

/**
 * Finds the instance behind each connection to a trial's brokers. Instances share their client IDs and the brokers' address, so a
 * connection belongs to the instance that runs when it opens. While two run, the operating system tells which process opened it.
 */
export class ConnectionOwners {
  /** The network on which the brokers must listen. */
  readonly network: Network;
  readonly #host: VerifyHost;
  /** The owners of the open connections, by the client's port. */
  readonly #owners = new Map<number, Instance | undefined>();
  readonly #getCurrent: () => Instance | undefined;
  /** The older of two running instances, and its OS processes. */
  #older: { readonly instance: Instance; readonly osPids: ReadonlySet<number> } | undefined;

  /** @param getCurrent Returns the latest running instance. */
  constructor(host: VerifyHost, getCurrent: () => Instance | undefined) {
    const { network } = host.platform;
    this.#host = host;
    this.#getCurrent = getCurrent;
    this.network = {
      connect: (...args) => network.connect(...args),
      listen: (port, accept, address) =>
        network.listen(port, (socket) => this.#accept(socket, accept), address),
    };
  }

  /** Returns the owner of an open connection. */
  find(remoteAddress: string): Instance | undefined {
    return this.#owners.get(parsePort(remoteAddress));
  }

  /** Prepares for a second instance beside a running one. Returns false if the system does not reveal the first one's processes. */
  async distinguish(instance: Instance): Promise<boolean> {
    const ports = [...this.#owners].flatMap(([port, owner]) => (owner === instance ? port : []));
    const osPids = new Set((await this.#host.findSocketOwners(ports)).values());
    this.#older = { instance, osPids };
    return osPids.size > 0;
  }

  #accept(socket: NetworkSocket, accept: (socket: NetworkSocket) => void): void {
    const port = parsePort(socket.remoteAddress);
    const [older, current] = [this.#older, this.#getCurrent()];
    const assign = (owner: Instance | undefined): void => {
      this.#owners.set(port, owner);
      socket.onClose(() => this.#owners.delete(port));
      accept(socket);
    };
    if (older?.instance.state !== 'running' || older.instance === current) assign(current);
    else
      void this.#host
        .findSocketOwners([port], [...older.osPids])
        .then((found) => assign(older.osPids.has(found.get(port) ?? -1) ? older.instance : current));
  }
}

function parsePort(address: string): number {
  return Number(address.slice(address.lastIndexOf(':') + 1));
}
