/** Finds the OS process at the client end of a loopback connection. */
import { execFile } from 'node:child_process';
import { readdir, readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { listTcpSockets } from './tcp-sockets.ts';

const TOOL_OPTIONS = { timeout: 10_000, maxBuffer: 16 << 20, windowsHide: true };

/** A TCP socket and the process that has it open. */
interface OwnedSocket {
  readonly localPort: number;
  readonly remotePort: number;
  readonly osPid: number;
}

/**
 * Returns the OS process IDs of the clients that are connected to this process, by their port. A port is omitted if the system does
 * not reveal its owner, as for another user's process. Never rejects.
 * @param candidates If given, any other owner may be omitted, which makes the lookup much faster on Linux.
 */
export async function findSocketOwners(
  ports: readonly number[],
  candidates?: readonly number[],
): Promise<ReadonlyMap<number, number>> {
  const sockets = await listOwnedSockets(ports, candidates).catch(() => []);
  const accepted = sockets.filter(
    ({ osPid, remotePort }) => osPid === process.pid && ports.includes(remotePort),
  );
  // The system may use one local port for connections to several servers.
  const clients = sockets.filter((client) =>
    accepted.some(
      ({ localPort, remotePort }) => localPort === client.remotePort && remotePort === client.localPort,
    ),
  );
  return new Map(clients.map(({ localPort, osPid }) => [localPort, osPid]));
}

async function listOwnedSockets(
  ports: readonly number[],
  candidates?: readonly number[],
): Promise<readonly OwnedSocket[]> {
  if (process.platform === 'linux') return readProcSockets(ports, candidates);
  const run = async (tool: string, ...args: string[]) =>
    (await promisify(execFile)(tool, args, TOOL_OPTIONS)).stdout;
  if (process.platform !== 'win32') return parseLsof(await run('/usr/sbin/lsof', '-nPw', '-iTCP', '-Fpn'));
  return parseNetstat(
    await run(join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'netstat.exe'), '-no'),
  );
}

async function readProcSockets(
  ports: readonly number[],
  candidates?: readonly number[],
): Promise<readonly OwnedSocket[]> {
  const byLink = new Map(
    listTcpSockets()
      .filter(({ localPort, remotePort }) => ports.includes(localPort) || ports.includes(remotePort))
      .map((socket) => [`socket:[${socket.inode}]`, socket]),
  );
  const osPids = candidates
    ? [process.pid, ...candidates]
    : (await readdir('/proc')).map(Number).filter(Number.isInteger);
  // One process after another would take seconds while the event loop is busy.
  const owned = osPids.map(async (osPid) => {
    const descriptors = await readdir(`/proc/${osPid}/fd`).catch(() => []);
    const links = await Promise.all(
      descriptors.map((fd) => readlink(`/proc/${osPid}/fd/${fd}`).catch(() => '')),
    );
    return links.flatMap((link) => byLink.get(link) ?? []).map((socket) => ({ ...socket, osPid }));
  });
  return (await Promise.all(owned)).flat();
}

/** Parses `lsof -Fpn`, in which a line `pPID` precedes a line `nLOCAL->REMOTE` for each of that process's connections. */
export function parseLsof(output: string): readonly OwnedSocket[] {
  return output.split(/^p/m).flatMap((section) =>
    [...section.matchAll(/^n.*:(\d+)->.*:(\d+)$/gm)].map(([, local, remote]) => ({
      localPort: Number(local),
      remotePort: Number(remote),
      osPid: Number.parseInt(section, 10),
    })),
  );
}

/** Parses `netstat -no` on Windows, where the headings and states may be translated. Closed sockets, with process 0, are omitted. */
export function parseNetstat(output: string): readonly OwnedSocket[] {
  return [...output.matchAll(/^ *TCP +\S+:(\d+) +\S+:(\d+) .* ([1-9]\d*)$/gm)].map(
    ([, local, remote, osPid]) => ({
      localPort: Number(local),
      remotePort: Number(remote),
      osPid: Number(osPid),
    }),
  );
}
