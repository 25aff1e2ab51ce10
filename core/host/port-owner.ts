import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

const TCP_LISTEN_STATE = '0A';

/** An OS process that listens on a port. */
export interface PortOwner {
  readonly pid: number;
  readonly name: string;
}

/**
 * Finds the process that listens on a port. Returns undefined outside Linux or without permission to inspect the
 * process.
 */
export function findPortOwner(port: number): PortOwner | undefined {
  try {
    const inode = findListeningInode(port);
    return inode === undefined ? undefined : findSocketOwner(`socket:[${inode}]`);
  } catch {
    return undefined;
  }
}

/**
 * Finds the inode of a listening socket. Each line of /proc/net/tcp is one socket, with hexadecimal addresses: `0:
 * 0100007F:2384 00000000:0000 0A … inode …`.
 */
function findListeningInode(port: number): string | undefined {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  for (const table of ['/proc/net/tcp', '/proc/net/tcp6']) {
    for (const line of readFileSync(table, 'utf8').split('\n')) {
      const [, local, , state, , , , , , inode] = line.trim().split(/ +/);
      if (state === TCP_LISTEN_STATE && local?.endsWith(suffix)) return inode;
    }
  }
  return undefined;
}

function findSocketOwner(socket: string): PortOwner | undefined {
  for (const pid of readdirSync('/proc')) {
    if (!/^\d+$/.test(pid)) continue;
    try {
      const hasSocket = readdirSync(`/proc/${pid}/fd`).some(
        (fd) => readlinkSync(`/proc/${pid}/fd/${fd}`) === socket,
      );
      if (hasSocket) return { pid: Number(pid), name: readFileSync(`/proc/${pid}/comm`, 'utf8').trim() };
    } catch {
      // The process belongs to another user or has just exited.
    }
  }
  return undefined;
}
