/** The commands of `fencepost broker --control-stdin`. */
import { createInterface } from 'node:readline';
import type { BrokerCluster } from '#core/broker/broker-cluster.ts';
import type { BrokerNode } from '#core/broker/broker-node.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { printLine } from './command.ts';

/** The states in which a broker accepts each command. */
const REQUIRED_STATES = {
  kill: ['running', 'paused'],
  stop: ['running'],
  start: ['stopped', 'crashed'],
  pause: ['running'],
  resume: ['paused'],
} as const satisfies { readonly [command: string]: readonly BrokerNode['state'][] };

/**
 * Runs the commands on stdin one at a time and prints a result line for each. The cluster keeps running when
 * the input ends.
 * @param checkDirectory Throws if a broker may not start, as when other logs were copied into its directory.
 */
export async function serveControlCommands(
  cluster: BrokerCluster,
  checkDirectory: () => void,
): Promise<void> {
  for await (const line of createInterface({ input: process.stdin }))
    printLine(await runControlCommand(cluster, line, checkDirectory));
}

/** Runs a command such as `kill 2`. Returns `ok`, or `error` and the reason. */
export async function runControlCommand(
  cluster: BrokerCluster,
  line: string,
  checkDirectory?: () => void,
): Promise<string> {
  const [word = '', id, ...extra] = line.trim().split(/\s+/);
  const node = cluster.nodes.find(({ nodeId }) => String(nodeId) === id);
  if (!Object.hasOwn(REQUIRED_STATES, word) || node === undefined || extra.length > 0) {
    const ids = cluster.nodes.map(({ nodeId }) => nodeId);
    return `error expected ${Object.keys(REQUIRED_STATES).join('|')} and a broker ID (${ids.join('|')})`;
  }
  const command = word as keyof typeof REQUIRED_STATES;
  const required: readonly string[] = REQUIRED_STATES[command];
  if (!required.includes(node.state))
    return `error broker ${id} is ${node.state}; ${command} requires it to be ${required.join(' or ')}`;
  try {
    if (command === 'start') checkDirectory?.();
    await node[command]();
    return 'ok';
  } catch (error) {
    return `error ${formatStartFailure(error, { port: node.port, data: node.directory })}`;
  }
}
