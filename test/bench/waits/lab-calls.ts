/** Calls of a running lab, for the set-up that is not timed through a window. */
import { on, once } from 'node:events';
import WebSocket from 'ws';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import type { Bench, Server } from './bench.ts';

/** Makes one call on its own connection. */
export async function call<N extends CallName>(
  lab: Server,
  name: N,
  input: InputOf<N>,
): Promise<OutputOf<N>> {
  const { host, hash } = new URL(lab.address);
  const socket = new WebSocket(`ws://${host}/socket?token=${encodeURIComponent(hash.slice(1))}`);
  await once(socket, 'open');
  socket.send(JSON.stringify({ kind: 'call', id: 1, name, input }));
  for await (const [data] of on(socket, 'message', { close: ['close'] })) {
    const message = JSON.parse(String(data));
    if (message.kind !== 'response') continue;
    socket.close();
    if (!message.ok) throw new Error(`${name} failed: ${data}`);
    return message.value;
  }
  throw new Error(`The lab closed the connection during ${name}.`);
}

/** Returns the `host:port` of a lab's broker. */
export async function findBroker(lab: Server): Promise<string> {
  return (await call(lab, 'lab.describe', null)).bootstrap;
}

/** Exports everything that a lab has, and returns the path of the log snapshot. */
export async function exportLab(bench: Bench, lab: Server): Promise<string> {
  const path = bench.createPath('run.fence');
  const everything = { topics: [], transactionalIds: [], fromMs: null, toMs: null, scenario: null };
  await call(lab, 'snapshots.export', { ...everything, path });
  return path;
}
