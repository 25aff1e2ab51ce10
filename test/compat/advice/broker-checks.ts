/** Checks the lessons' code that needs brokers of its own, to kill them or to change their version of the transaction protocol. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { requireNonNull } from '#core/base/assert.ts';
import { assertEqual, CompatHarness } from '../own-client/compat-harness.ts';
import { type Cluster, startKafka } from '../support/clusters.ts';
import { findHarm } from './advice-check.ts';
import { FaultProxy } from './fault-proxy.ts';
import type { Program } from './program.ts';
import {
  complete,
  listPrinted,
  ORDERS_FROM_INPUT,
  type StarterCheck,
  type StartProgram,
  waitForSends,
} from './starter.ts';
import { runZombies, WITHOUT_IDEMPOTENCE, ZOMBIE } from './starter-checks.ts';
import type { Trial } from './trial.ts';

const PORT = 19290;
/** The topic that the lesson on min.insync.replicas creates. */
const TOPIC = 'payouts';
/** Makes the producer send the orders of its input to that topic. */
const WORKLOAD = [ORDERS_FROM_INPUT, ['"orders", order', `"${TOPIC}", 0, order`]] as const;
/** The duration of a fault in which the advised producer gets no ACK, so that there is no condition to wait for. */
const FAULT_DURATION_MS = 3000;

type Run = StarterCheck['run'];

async function startOwnKafka(trial: Trial, ...args: Parameters<typeof startKafka>): Promise<Cluster> {
  const kafka = await startKafka(...args);
  trial.onClose(kafka.stop);
  return kafka;
}

function connect(trial: Trial, { bootstrap }: Cluster): CompatHarness {
  const harness = new CompatHarness(bootstrap);
  trial.onClose(() => harness.closeAll());
  return harness;
}

/** Starts a controller and three brokers, and a producer on the topic that its first run has created. */
async function startReplicated(trial: Trial, start: StartProgram) {
  const controller = `127.0.0.1:${PORT + 1}`;
  // Without an unclean election, a partition whose only complete replica is gone would stay offline.
  const shared = [`controller.quorum.voters=3@${controller}`, 'unclean.leader.election.enable=true'];
  const startNode = (nodeId: number, port: number, role: string, listener: string) =>
    startOwnKafka(trial, port, [
      ...shared,
      `node.id=${nodeId}`,
      `process.roles=${role}`,
      `listeners=${listener}`,
    ]);
  await startNode(3, PORT, 'controller', `CONTROLLER://${controller}`);
  const brokers = await Promise.all(
    [PORT + 2, PORT + 3, PORT + 4].map((port, nodeId) =>
      startNode(nodeId, port, 'broker', `PLAINTEXT://127.0.0.1:${port}`),
    ),
  );
  const getBroker = (nodeId = -1) => requireNonNull(brokers[nodeId], `broker ${nodeId}`);
  const servers = `bootstrap.servers=${brokers.map(({ bootstrap }) => bootstrap)}`;
  await (await complete(start('producer', servers), 'end')).waitForLine(/^Stored paid/);
  const producer = start('producer', servers);
  producer.writeLine('o-1');
  await waitForSends(producer, 1);
  const [leader, first, second] = (await describePartition(trial, getBroker(0))).replicas;
  return { producer, leader: getBroker(leader), followers: [getBroker(first), getBroker(second)] as const };
}

async function describePartition(trial: Trial, broker: Cluster) {
  const [topic] = await connect(trial, broker).admin().describeTopics([TOPIC]);
  return requireNonNull(
    topic?.partitions.find(({ partition }) => partition === 0),
    'the first partition',
  );
}

/** Waits until a broker reports that a follower has become the leader. */
function waitForElection(trial: Trial, broker: Cluster): Promise<void> {
  return trial.waitUntil(async () => {
    const { leader, replicas } = await describePartition(trial, broker);
    return replicas.indexOf(leader) > 0;
  });
}

/** Sends a fourth order, and then compares the log with the orders, all of which must have been acknowledged. */
async function judgeLog(trial: Trial, producer: Program, broker: Cluster): ReturnType<Run> {
  producer.writeLine('o-4');
  await waitForSends(producer, 4);
  const orders = listPrinted(producer, 'Stored');
  assertEqual(orders, ['o-1', 'o-2', 'o-3', 'o-4'], 'the acknowledged orders');
  const read = async () => (await connect(trial, broker).readValues(TOPIC, 'read_uncommitted')).map(String);
  await trial.waitUntil(async () => (await read()).includes('o-4'));
  return findHarm(await read(), ['paid', ...orders]);
}

const killLeaderAheadOfFollowers: Run = async (trial, start) => {
  const { producer, leader, followers } = await startReplicated(trial, start);
  for (const follower of followers) follower.signal('SIGSTOP');
  // The followers' pending fetches can still receive this order, but not the next.
  producer.writeLine('o-2');
  const segment = join(leader.logDirectory, `${TOPIC}-0`, `${'0'.repeat(20)}.log`);
  await trial.waitUntil(async () => (await readFile(segment)).includes('o-2'));
  producer.writeLine('o-3');
  await setTimeout(FAULT_DURATION_MS);
  await leader.stop();
  for (const follower of followers) follower.signal('SIGCONT');
  return judgeLog(trial, producer, followers[0]);
};

const killLastInSyncReplica: Run = async (trial, start) => {
  const { producer, leader, followers } = await startReplicated(trial, start);
  await followers[0].shutDown();
  producer.writeLine('o-2');
  await waitForSends(producer, 2);
  await followers[1].shutDown();
  producer.writeLine('o-3');
  await setTimeout(FAULT_DURATION_MS);
  await leader.stop();
  await followers[1].restart();
  await waitForElection(trial, followers[1]);
  await followers[0].restart();
  return judgeLog(trial, producer, followers[1]);
};

const crashBeforeAck: Run = async (trial, start) => {
  const kafka = await startOwnKafka(trial, PORT);
  const proxy = await FaultProxy.start(kafka.bootstrap);
  trial.onClose(() => proxy.close());
  const producer = start('producer', `bootstrap.servers=${proxy.bootstrap}`);
  producer.writeLine('o-1');
  await waitForSends(producer, 1);
  const fault = proxy.inject({ api: 'Produce', phase: 'response', action: 'hold', times: 1 });
  producer.writeLine('o-2');
  await fault.applied;
  await kafka.shutDown('SIGKILL');
  producer.writeLine('o-3');
  await kafka.restart();
  await waitForSends(producer, 3);
  const stored = await connect(trial, kafka).readValues(TOPIC, 'read_uncommitted');
  return findHarm(stored.map(String), ['o-1', 'o-2', 'o-3']);
};

const CHECKS: readonly StarterCheck[] = [
  {
    name: 'own brokers: acks=all survives the loss of the leader',
    covers: ['leader-failure', 'verify.fix.weakAcks'],
    without: ['"acks", "all"', '"acks", "1"'],
    harm: 'lost',
    paste: ['leader-failure', 'min-insync-replicas'],
    edits: WORKLOAD,
    run: killLeaderAheadOfFollowers,
  },
  {
    name: 'own brokers: min.insync.replicas=2 survives the loss of the last in-sync replica',
    covers: ['min-insync-replicas', 'term.minIsr', 'term.elr'],
    without: ['topic.configs(Map.of("min.insync.replicas", "2"));', ''],
    harm: 'lost',
    paste: ['leader-failure', 'min-insync-replicas'],
    edits: WORKLOAD,
    run: killLastInSyncReplica,
  },
  {
    name: 'own brokers: idempotence survives a crash',
    covers: ['batch-bytes'],
    without: WITHOUT_IDEMPOTENCE,
    harm: 'duplicate',
    paste: ['batch-bytes'],
    edits: WORKLOAD,
    run: crashBeforeAck,
  },
  {
    name: 'own brokers: delivery.timeout.ms outlasts a restart',
    covers: ['batch-bytes'],
    without: [
      '"delivery.timeout.ms", 120000',
      // A client that has discarded its metadata would wait in send(), before the timeout starts.
      '"metadata.recovery.strategy", "none"); props.put("request.timeout.ms", 2000); props.put("delivery.timeout.ms", 2005',
    ],
    harm: 'lost',
    paste: ['batch-bytes'],
    edits: WORKLOAD,
    run: crashBeforeAck,
  },
  {
    name: 'own brokers: a zombie closes its producer under TV1',
    covers: ['zombie-producer'],
    ...ZOMBIE,
    async run(trial, start) {
      const formatArguments = ['--feature', 'transaction.version=1'];
      const kafka = await startOwnKafka(trial, PORT, [], { formatArguments });
      return runZombies(
        (...args) => start(...args, `bootstrap.servers=${kafka.bootstrap}`),
        connect(trial, kafka),
        trial.id,
      );
    },
  },
];

/** The checks that start brokers, all on the same ports. */
export const BROKER_CHECKS = CHECKS.map((check) => ({ ...check, hasFixedNames: true }));
