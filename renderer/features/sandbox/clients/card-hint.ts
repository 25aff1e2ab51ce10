import type { LabView, ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { ProducerCall } from '#core/lab-api/views/protocol-views.ts';

type Cluster = Pick<LabView, 'broker' | 'transactionVersion'>;
type Facts = ReturnType<typeof listFacts> & { readonly call: ProducerCall | undefined };
type Rule = readonly [name: string, tone: 'error' | 'note', applies: (facts: Facts) => unknown];

/** The hints of each process state, most important first. Their texts are `hint.<name>`. */
const HINTS = {
  notStarted: [],
  starting: [['brokerDown', 'note', (it) => it.isBrokerDown]],
  dead: [
    ['wouldFence', 'note', (it) => it.standing === 'replaced'],
    ['bufferLost', 'error', (it) => it.pendingRecords > 0 && !it.call],
    // Its EndTxn can still arrive.
    ['leftOpen', 'note', (it) => it.openTransaction && it.call?.name !== 'commitTransaction'],
    ['noHeartbeats', 'note', (it) => it.consumption && it.osPid !== null],
  ],
  paused: [['noHeartbeats', 'note', (it) => it.consumption]],
  fenced: [
    ['fatalReplaced', 'error', (it) => it.standing === 'replaced'],
    ['fatal', 'error', () => true],
  ],
  running: [
    ['callRetried', 'error', (it) => it.timedOutCall && (it.isAutomatic || it.consumption)],
    ['callTimedOut', 'error', (it) => it.timedOutCall],
    ['replaced', 'note', (it) => it.standing === 'replaced'],
    ['timedOutV1', 'error', (it) => it.standing === 'timedOut' && it.transactionVersion === 1],
    [
      'timedOutV2',
      'error',
      (it) =>
        it.standing === 'timedOut' && it.transactionVersion === 2 && it.availableCommands.includes('abort'),
    ],
    ['mustAbort', 'error', (it) => it.status === 'mustAbort' && !it.isAutomatic && !it.consumption],
    [
      'endWaits',
      'note',
      (it) =>
        it.pendingRecords > 0 &&
        (it.call?.name === 'commitTransaction' || it.call?.name === 'abortTransaction'),
    ],
    ['queued', 'note', (it) => it.call?.queuedRecords],
    ['unacknowledged', 'note', (it) => it.pendingRecords > 0 && it.call],
    // In automatic mode, a count changes too quickly to read.
    ['pending', 'note', (it) => it.pendingRecords > 0 && (!it.isAutomatic || it.isBrokerDown)],
    ['otherVersion', 'note', (it) => it.transactionVersion && it.transactionVersion !== it.versionAtRestart],
    // After Begin, and after a delayed EndTxn has ended the transaction.
    ['begun', 'note', (it) => it.isOnlyBegun && !it.call && !it.isAutomatic && !it.consumption],
    ['lag', 'note', (it) => it.consumption?.lag],
  ],
} as const satisfies Record<ProcessView['state'], readonly Rule[]>;

/**
 * Returns the line below the buttons of a process's card, if any: what is true of the process now, and how to continue.
 * @param call Its latest call, if it is stepped.
 */
export function findCardHint(process: ProcessView, cluster: Cluster, call?: ProducerCall) {
  const facts = { ...listFacts(process, cluster), call };
  const rule = HINTS[process.state].find(([, , applies]) => applies(facts));
  const params = {
    count: process.pendingRecords,
    queued: call?.queuedRecords ?? 0,
    error: process.fatalException ?? 'KafkaException',
    call: process.timedOutCall ?? '',
    version: process.transactionVersion ?? 0,
    selected: cluster.transactionVersion,
    lag: process.consumption?.lag ?? 0,
  };
  return rule && { name: rule[0], tone: rule[1], params };
}

function listFacts(process: ProcessView, { broker, transactionVersion }: Cluster) {
  const { transactionsPerSecond, consumer, profile = '4.x' } = process.settings;
  return {
    ...process,
    standing: process.heldEpoch?.standing,
    isAutomatic: transactionsPerSecond > 0 || consumer?.commitMode === 'auto',
    isOnlyBegun: process.clientState?.transaction === 'IN_TRANSACTION' && process.openTransaction === null,
    isBrokerDown: broker.state !== 'running',
    versionAtRestart: transactionVersion === 2 && profile === '4.x' ? 2 : 1,
  };
}
