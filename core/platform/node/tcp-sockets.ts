import { readFileSync } from 'node:fs';
import { ignoreDiskError } from '#core/base/disk-error.ts';

const TABLES = ['/proc/net/tcp', '/proc/net/tcp6'];
const LISTEN_STATE = '0A';

/** A TCP socket of any process on this machine. */
export interface TcpSocket {
  readonly localPort: number;
  readonly remotePort: number;
  readonly isListening: boolean;
  readonly userId: number;
  readonly inode: string;
}

/** Returns the machine's TCP sockets on Linux, and none on other systems. */
export function listTcpSockets(): readonly TcpSocket[] {
  const parsePort = (address = ''): number => Number.parseInt(address.split(':')[1] ?? '', 16);
  // After the header, each line is one socket: `0: 0100007F:2384 00000000:0000 0A … uid timeout inode …`.
  return TABLES.flatMap(
    (table) => ignoreDiskError(() => readFileSync(table, 'utf8').trim().split('\n').slice(1)) ?? [],
  ).map((line) => {
    const [, local, remote, state, , , , userId, , inode = ''] = line.trim().split(/ +/);
    return {
      localPort: parsePort(local),
      remotePort: parsePort(remote),
      isListening: state === LISTEN_STATE,
      userId: Number(userId),
      inode,
    };
  });
}

/**
 * Returns whether the client of an accepted loopback connection may belong to another user. Root does not count, because it
 * relays connections into WSL 2. Returns false if the system does not list its sockets.
 */
export function isFromOtherUser(
  accepted: { readonly localPort?: number | undefined; readonly remotePort?: number | undefined },
  sockets = listTcpSockets(),
): boolean {
  if (!sockets.some(({ localPort }) => localPort === accepted.localPort)) return false;
  const clients = sockets.filter(
    ({ localPort, remotePort }) => localPort === accepted.remotePort && remotePort === accepted.localPort,
  );
  return clients.length === 0 || clients.some(({ userId }) => userId !== 0 && userId !== process.getuid?.());
}
