/** The faults of a simulation. Each one resolves when it has ended. */

import { sleep } from '#core/base/clock.ts';
import { findDiskError } from '#core/base/disk-error.ts';
import type { FaultKind } from '#core/lab-api/fault-kinds.ts';
import type { DiskOperation } from '../support/fakes/failing-disk.ts';
import type { Environment } from './environment.ts';
import type { SimClient } from './sim-client.ts';
import type { Machine, SimCluster } from './sim-cluster.ts';

const FAULT_PHASE_MS = 8000;
const INTERVAL_MS_MAX = 1000;
/** Exceeds the session, lag and request timeouts. */
const DURATION_MS_MAX = 4000;
const TRIGGER_TIMEOUT_MS = 500;
const MODIFYING_OPERATIONS = new Set<DiskOperation>(['write', 'truncate', 'replace', 'rename', 'remove']);

interface FaultContext {
  readonly environment: Environment;
  readonly cluster: SimCluster;
  readonly clients: readonly SimClient[];
}

type BrokerFault = (context: FaultContext, machine: Machine, durationMs: number) => Promise<void>;
type ClientFault = (context: FaultContext, client: SimClient, durationMs: number) => Promise<void>;

const BROKER_FAULTS: { readonly [Kind in FaultKind]?: BrokerFault } = {
  async 'crash-broker'(context, machine, durationMs) {
    await context.cluster.brokers.node(machine.nodeId).kill();
    await restart(context, machine, durationMs);
  },

  async 'crash-during-write'(context, machine, durationMs) {
    const { clock, random } = context.environment;
    await Promise.race([failDiskAfter(context, machine, random.nextInt(12)), sleep(clock, DURATION_MS_MAX)]);
    await context.cluster.brokers.node(machine.nodeId).kill();
    await restart(context, machine, durationMs);
  },

  async 'stop-broker'(context, machine, durationMs) {
    await context.cluster.brokers.node(machine.nodeId).stop();
    await sleep(context.environment.clock, durationMs);
    await context.cluster.brokers.node(machine.nodeId).start();
  },

  async 'pause-broker'({ cluster, environment }, { nodeId }, durationMs) {
    await cluster.brokers.node(nodeId).pause();
    await sleep(environment.clock, durationMs);
    await cluster.brokers.node(nodeId).resume();
  },

  async 'full-disk'({ environment }, { disk }, durationMs) {
    disk.tornBytes = environment.random.nextInt(60);
    disk.fails = (operation) => (operation === 'write' || operation === 'replace' ? 'ENOSPC' : undefined);
    await sleep(environment.clock, durationMs);
    disk.fails = () => undefined;
  },

  'network-partition': (context, { name }, durationMs) => partition(context, name, durationMs),
};

/** The faults that need three brokers. */
const REPLICATION_FAULTS: typeof BROKER_FAULTS = {
  /**
   * Connections are not reset until the machine is back. Rolled segments keep their data, because recovery, like Kafka's, cannot detect
   * that a segment other than the last has lost whole batches.
   */
  async 'power-loss'(context, machine, durationMs) {
    const { cluster, environment } = context;
    for (const peer of listPeers(context, machine.name))
      environment.network.block(machine.name, peer, durationMs);
    await cluster.brokers.node(machine.nodeId).kill();
    const root = cluster.brokers.node(machine.nodeId).directory;
    for (const { name } of cluster.disk.list(root).filter(({ isDirectory }) => isDirectory)) {
      const files = cluster.disk.list(`${root}/${name}`).map((file) => `${root}/${name}/${file.name}`);
      const activeSegment = files.findLast((path) => path.endsWith('.log'));
      for (const path of files) {
        if (path === activeSegment || !path.endsWith('.log'))
          cluster.disk.loseUnsyncedData(path, environment.random);
      }
    }
    await restart(context, machine, durationMs);
  },

  /** The broker is fenced and replaced, but keeps serving requests with stale metadata. */
  async 'isolate-broker'({ cluster, environment }, { nodeId }, durationMs) {
    cluster.brokers.node(nodeId).setIsolated(true);
    await sleep(environment.clock, durationMs);
    cluster.brokers.node(nodeId).setIsolated(false);
  },

  'preferred-election': async ({ cluster }) => cluster.brokers.controller.electLeaders('preferred'),
};

const CLIENT_FAULTS: { readonly [Kind in FaultKind]?: ClientFault } = {
  kill: async (_, client) => client.kill(client.process),

  pause({ environment }, client, durationMs) {
    client.process.pause(durationMs);
    return sleep(environment.clock, durationMs);
  },

  /** The paused instance resumes after its successor has started. */
  async zombie({ environment }, client, durationMs) {
    const zombie = client.process;
    zombie.pause(durationMs);
    client.startInstance();
    await sleep(environment.clock, durationMs + INTERVAL_MS_MAX);
    zombie.kill();
  },

  'network-partition': (context, { name }, durationMs) => partition(context, name, durationMs),
};

/**
 * Injects overlapping faults and resolves when all have ended. Each seed enables a random subset, so that rare combinations occur.
 * @param onFault Receives the name of each fault.
 * @see Groce et al., "Swarm Testing", 2012
 */
export async function injectFaults(context: FaultContext, onFault: (name: string) => void): Promise<void> {
  const { environment, cluster, clients } = context;
  const { clock, random, network } = environment;
  const applicable = { ...BROKER_FAULTS, ...(cluster.machines.length > 1 && REPLICATION_FAULTS) };
  const brokerFaults = Object.entries(applicable).filter(() => random.chance(0.6));
  const clientFaults = Object.entries(CLIENT_FAULTS).filter(() => random.chance(0.6));
  const hasPowerLoss = brokerFaults.some(([name]) => name === 'power-loss');
  network.delayProbability = random.pick([0, 0.002, 0.01]);
  network.resetProbability = random.pick([0, 0.005, 0.02]);

  const running: Promise<void>[] = [];
  const brokerFaultNames = new Map<Machine, string>();
  const announce = (kind: string, name: string, target: string): number => {
    const durationMs = random.between(0, random.pick([300, DURATION_MS_MAX]));
    environment.trace(`fault: ${name} of ${target} for ${durationMs} ms`);
    onFault(`${kind} ${name}`);
    return durationMs;
  };
  // With `min.insync.replicas=2`, Kafka tolerates the loss of unsynced data on one replica (KIP-966). The controller cannot tell
  // a power loss from a kill, so a run with power losses has one unclean shutdown at a time.
  const isTolerated = (name: string, target: Machine): boolean =>
    !(hasPowerLoss && isUnclean(name)) ||
    cluster.machines.every(
      (machine) =>
        machine === target || (cluster.isInSync(machine.nodeId) && !isUnclean(brokerFaultNames.get(machine))),
    );

  for (const endMs = clock.monotonicMs() + FAULT_PHASE_MS; clock.monotonicMs() < endMs;) {
    await sleep(clock, random.between(0, INTERVAL_MS_MAX));
    const activeNodeId = await awaitAppend(context);
    if (brokerFaults.length > 0 && random.chance(0.7)) {
      const [name, inject] = random.pick(brokerFaults);
      const machine =
        cluster.machines.find(({ nodeId }) => nodeId === activeNodeId && random.chance(0.7)) ??
        random.pick(cluster.machines);
      if (brokerFaultNames.has(machine) || !isTolerated(name, machine)) continue;
      cluster.checkReplicas();
      brokerFaultNames.set(machine, name);
      const ended = inject(context, machine, announce('broker', name, machine.name));
      running.push(ended.then(() => void brokerFaultNames.delete(machine), environment.fail));
    } else if (clientFaults.length > 0) {
      const [name, inject] = random.pick(clientFaults);
      const client = random.pick(clients);
      running.push(
        inject(context, client, announce('client', name, client.clientId)).catch(environment.fail),
      );
    }
  }
  network.delayProbability = 0;
  network.resetProbability = 0;
  await Promise.all(running);
}

function isUnclean(faultName = ''): boolean {
  return faultName.startsWith('crash-') || faultName === 'power-loss';
}

/** Resolves shortly after a leader's next append, with its node ID, so that faults hit unfinished operations. */
function awaitAppend({ environment: { clock, random }, cluster }: FaultContext): Promise<number | undefined> {
  return new Promise((resolve) => {
    let remaining = random.between(1, 6);
    const finish = (nodeId?: number): void => {
      unsubscribe();
      resolve(nodeId);
    };
    const unsubscribe = cluster.bus.subscribe((event) => {
      if (event.type === 'log.appended' && --remaining === 0)
        clock.schedule(random.nextInt(8), () => finish(event.nodeId));
    });
    clock.schedule(TRIGGER_TIMEOUT_MS, finish);
  });
}

/** Lets `count` more modifications succeed, tears the next one and rejects the rest, which leaves the files as a crash at that point would. */
function failDiskAfter({ environment }: FaultContext, { disk }: Machine, count: number): Promise<void> {
  let remaining = count;
  return new Promise((resolve) => {
    disk.fails = (operation) => {
      if (!MODIFYING_OPERATIONS.has(operation) || remaining-- > 0) return undefined;
      disk.tornBytes = remaining === -1 ? environment.random.nextInt(100) : 0;
      resolve();
      return 'EIO';
    };
  });
}

/** Starts a killed broker after a delay. Sometimes the first attempt crashes during recovery. */
async function restart(context: FaultContext, machine: Machine, delayMs: number): Promise<void> {
  const { clock, random } = context.environment;
  const node = context.cluster.brokers.node(machine.nodeId);
  await sleep(clock, delayMs);
  if (random.chance(0.2)) {
    void failDiskAfter(context, machine, random.nextInt(60));
    await node.start().catch((error) => {
      if (findDiskError(error) === undefined) throw error;
    });
    await node.kill();
  }
  machine.disk.fails = () => undefined;
  await node.start();
}

/** Cuts a process off from all or some of its peers, in one or both directions. */
function partition(context: FaultContext, name: string, durationMs: number): Promise<void> {
  const { clock, random, network } = context.environment;
  const isTotal = random.chance(0.5);
  for (const peer of listPeers(context, name)) {
    if (isTotal || random.chance(0.5)) network.block(name, peer, durationMs);
    if (isTotal || random.chance(0.5)) network.block(peer, name, durationMs);
  }
  return sleep(clock, durationMs);
}

function listPeers({ cluster, clients }: FaultContext, name: string): string[] {
  return [...cluster.machines, ...clients].map((peer) => peer.name).filter((peer) => peer !== name);
}
