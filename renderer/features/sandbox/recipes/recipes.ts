/** The sandbox's guided exercises. Each derives its next step from the recorded state, so it recovers from other actions. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LogConfigs } from '#core/lab-api/views/cleanup-views.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import type {
  BrokerView,
  LabView,
  LaneView,
  ProcessView,
  ProducerSettings,
  SandboxTopicView,
} from '#core/lab-api/views/lab-views.ts';
import type { MomentName, MomentText } from '#core/lab-api/views/moment-views.ts';
import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import type { ProtocolView, WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import { isTombstone } from '../../../drawings/record-facts.ts';
import { findPreset, holdsReplication } from '../../faults/fault-rules.ts';
import { GUARANTEES } from '../producer/producer-form.ts';

/** The recorded state of a recipe's process and of the topic that it writes to. */
export interface RecipeState extends Pick<ProtocolView, 'waiting' | 'retries'> {
  readonly isStepping: boolean;
  readonly process: ProcessView;
  readonly processes: readonly ProcessView[];
  /** The process's moments, oldest first. */
  readonly moments: readonly MomentText[];
  readonly stickyRuns: ProducerDiagramView['stickyRuns'];
  readonly rules: FaultsView['rules'];
  readonly brokers: readonly BrokerView[];
  readonly topic: SandboxTopicView | undefined;
  readonly lanes: readonly LaneView[];
  /** The batch of that topic that the inspector shows. */
  readonly selected: BatchView | undefined;
}

/** The user's next action, or `wait` or `done`. */
export interface RecipeStep {
  readonly name:
    | 'wait'
    | 'done'
    | 'loseResponse'
    | 'loseRequest'
    | 'send'
    | 'fill'
    | 'sendTombstone'
    | 'rollSegment'
    | 'cleanLog'
    | 'selectMarker'
    | 'commit'
    | 'abort'
    | 'kill'
    | 'restart'
    | 'pause'
    | 'resume'
    | 'startSecondInstance'
    | 'startStepping'
    | 'deliver'
    | 'timeOut'
    | 'holdReplication'
    | 'releaseReplication'
    | 'killBroker'
    | 'startBroker'
    | 'resumeBroker';
  /** The client to act on, if it is not the recipe's process. */
  readonly processId?: string;
  /** The broker to act on. */
  readonly nodeId?: number;
  /** The message to act on. */
  readonly message?: WaitingMessage;
}

/** An exercise under "Things to try", with the producer settings that differ from the defaults. */
export interface Recipe extends Partial<Pick<ProducerSettings, 'config' | 'template'>> {
  readonly id:
    | 'duplicate'
    | 'idempotence'
    | 'loss'
    | 'batch'
    | 'lso'
    | 'zombie'
    | 'lateWrite'
    | 'decided'
    | 'lateEndTxn'
    | 'processor'
    | 'failover'
    | 'segments'
    | 'compaction';
  readonly subject: 'fencing' | 'transactions' | 'delivery' | 'storage';
  /** Whether its result depends on the transaction version, so that it offers a second run. */
  readonly comparesVersions?: boolean;
  readonly isTransactional?: boolean;
  /** Whether a processor reads the producer's topic. The processor is then the recipe's process. */
  readonly hasProcessor?: boolean;
  /** The name of its topic in a sandbox that already has one. Defaults to `id`. */
  readonly topic?: string;
  /** Defaults to 1. */
  readonly partitionCount?: number;
  readonly topicConfigs?: LogConfigs;
  /** The tab that shows the outcome. Defaults to `system`. `replicas` needs three brokers. */
  readonly tab?: 'batches' | 'replicas';
  /** Whether a step uses a control that only the client's expanded card has. */
  readonly expandsCard?: boolean;
  /** A capability that a remote cluster lacks. */
  readonly needs?: LabView['capabilities'][number];
  readonly findStep: (state: RecipeState) => RecipeStep;
}

const WAIT: RecipeStep = { name: 'wait' };
const DONE: RecipeStep = { name: 'done' };
const STEPPED = { isTransactional: true, needs: 'control' } as const;
const LATE_RESULTS: readonly MomentName[] = ['lateApplied', 'lateRejected', 'lateIgnored'];

/** The recipes, in the order shown. */
export const RECIPES: readonly Recipe[] = [
  { id: 'zombie', subject: 'fencing', isTransactional: true, findStep: findZombieStep },
  { id: 'lateWrite', subject: 'fencing', topic: 'invoices', ...STEPPED, findStep: findLateWriteStep },
  {
    id: 'decided',
    subject: 'fencing',
    topic: 'receipts',
    partitionCount: 2,
    ...STEPPED,
    findStep: findDecidedStep,
  },
  {
    id: 'lateEndTxn',
    subject: 'fencing',
    topic: 'refunds',
    comparesVersions: true,
    ...STEPPED,
    findStep: findLateEndTxnStep,
  },
  { id: 'lso', subject: 'transactions', isTransactional: true, findStep: findLsoStep },
  {
    id: 'processor',
    subject: 'transactions',
    hasProcessor: true,
    needs: 'brokerEvents',
    findStep: findProcessorStep,
  },
  {
    id: 'duplicate',
    subject: 'delivery',
    config: GUARANTEES.atLeastOnce,
    needs: 'faults',
    expandsCard: true,
    findStep: (state) => findFaultStep(state, 'loseResponse', 'duplicated'),
  },
  {
    id: 'idempotence',
    subject: 'delivery',
    config: GUARANTEES.idempotent,
    needs: 'faults',
    expandsCard: true,
    findStep: (state) => findFaultStep(state, 'loseResponse', 'deduplicated'),
  },
  {
    id: 'loss',
    subject: 'delivery',
    config: GUARANTEES.atMostOnce,
    needs: 'faults',
    expandsCard: true,
    findStep: (state) => findFaultStep(state, 'loseRequest', 'recordsLost'),
  },
  {
    id: 'batch',
    subject: 'storage',
    config: { 'batch.size': '120', 'linger.ms': '60000' },
    template: { key: null, value: 'item-{n}', headers: [] },
    partitionCount: 4,
    tab: 'batches',
    findStep: ({ process, stickyRuns }) =>
      stickyRuns.length > 1 ? DONE : (findRecoveryStep(process) ?? { name: 'fill' }),
  },
  {
    id: 'failover',
    subject: 'delivery',
    config: { ...GUARANTEES.atLeastOnce, acks: '1' },
    tab: 'replicas',
    needs: 'faults',
    findStep: findFailoverStep,
  },
  {
    id: 'segments',
    subject: 'storage',
    topic: 'transfers',
    isTransactional: true,
    needs: 'control',
    findStep: findSegmentsStep,
  },
  {
    id: 'compaction',
    subject: 'storage',
    topic: 'profiles',
    template: { key: 'alice', value: 'v{n}', headers: [] },
    // With the defaults, a second clean-up would often be skipped, and the tombstone would stay for a day.
    topicConfigs: {
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '0',
      'delete.retention.ms': '0',
    },
    needs: 'control',
    expandsCard: true,
    findStep: findCompactionStep,
  },
];

/** Returns the `name` of the button that performs a step, if there is one. */
export function getControlName(step: RecipeStep): string | undefined {
  if (step.message) return `${step.name}-${step.message.frame}-${step.message.phase}`;
  if (step.nodeId !== undefined) return `${step.name}-${step.nodeId}`;
  if (step.name === 'holdReplication' || step.name === 'releaseReplication') return 'replication';
  if (step.name === 'wait' || step.name === 'done' || step.name === 'selectMarker') return undefined;
  return step.name === 'fill' ? 'send' : step.name;
}

/** Returns the step that makes a process usable again, or undefined if it is running. */
function findRecoveryStep({ state, clientState }: ProcessView): RecipeStep | undefined {
  if (state === 'dead') return { name: 'restart' };
  if (state === 'paused') return { name: 'resume' };
  if (state === 'fenced') return { name: 'kill' };
  if (state !== 'running') return WAIT;
  return clientState?.transaction === 'ABORTABLE_ERROR' ? { name: 'abort' } : undefined;
}

/** Returns the step towards an open transaction with a stored record, or undefined if the running process has one. */
function findOpeningStep(process: ProcessView): RecipeStep | undefined {
  const recovery = findRecoveryStep(process);
  if (recovery !== undefined) return recovery;
  if (process.pendingRecords > 0 || !process.availableCommands.includes('send')) return WAIT;
  return process.openTransaction ? undefined : { name: 'send' };
}

function findFaultStep(
  { process, moments, rules }: RecipeState,
  fault: 'loseResponse' | 'loseRequest',
  goal: MomentName,
): RecipeStep {
  if (moments.some(({ name }) => name === goal)) return DONE;
  const isArmed = rules.some(
    (each) => each.rule.match.clientId === process.clientId && findPreset(each)?.kind === fault,
  );
  return (
    findRecoveryStep(process) ?? (process.pendingRecords > 0 ? WAIT : { name: isArmed ? 'send' : fault })
  );
}

function findLsoStep({ process, lanes }: RecipeState): RecipeStep {
  const isUnblocked = lanes.some(({ batches }) => batches.at(-1)?.verdict === 'marker-abort');
  return isUnblocked ? DONE : (findOpeningStep(process) ?? { name: 'kill' });
}

function findSegmentsStep({ process, lanes: [lane], selected }: RecipeState): RecipeStep {
  const endsAcrossSegments = ({ verdict, transactionFirstOffset, segment }: BatchView) =>
    verdict === 'marker-abort' && (transactionFirstOffset ?? segment) < segment;
  const marker = lane?.batches.findLast(endsAcrossSegments);
  if (marker) return selected?.baseOffset === marker.baseOffset ? DONE : { name: 'selectMarker' };
  const open = lane?.openTransactions.find((each) => each.process === process.id);
  const active = lane?.segments.at(-1);
  // The marker is written after the producer has left its transaction.
  if (open && !process.openTransaction) return findRecoveryStep(process) ?? WAIT;
  const opening = findOpeningStep(process);
  if (opening || !open || !active) return opening ?? WAIT;
  if (open.firstOffset >= active.baseOffset) return { name: 'rollSegment' };
  return { name: active.sizeBytes === 0 ? 'send' : 'abort' };
}

function findCompactionStep({ process, lanes: [lane] }: RecipeState): RecipeStep {
  if (lane === undefined) return WAIT;
  const records = lane.batches.flatMap((batch) => batch.records);
  const tombstone = records.findLast((record) => isTombstone(record) && record.offset > 0);
  if (process.pendingRecords > 0) return findRecoveryStep(process) ?? WAIT;
  if (tombstone === undefined)
    return findRecoveryStep(process) ?? { name: lane.logEndOffset < 2 ? 'send' : 'sendTombstone' };
  if (tombstone.offset >= (lane.segments.at(-1)?.baseOffset ?? 0)) return { name: 'rollSegment' };
  const hasOlderValue = records.some(({ key, offset }) => key === tombstone.key && offset < tombstone.offset);
  return lane.isCompacted && !hasOlderValue ? DONE : { name: 'cleanLog' };
}

function findZombieStep({ process, processes }: RecipeState): RecipeStep {
  const { heldEpoch, state, clientState } = process;
  if (heldEpoch?.standing === 'replaced' && state !== 'dead') {
    if (state === 'fenced' || clientState?.transaction === 'ABORTABLE_ERROR') return DONE;
    return findOpeningStep(process) ?? WAIT;
  }
  const isBeingReplaced = findSuccessor({
    process,
    processes: processes.filter(({ id }) => id !== process.id),
  });
  if (isBeingReplaced && state !== 'dead') return WAIT;
  if (state === 'paused' && process.openTransaction) return { name: 'startSecondInstance' };
  return findOpeningStep(process) ?? { name: 'pause' };
}

/** Returns the step that delivers a message, if there is one. */
function toDelivery(message: WaitingMessage | undefined): RecipeStep | undefined {
  return message && { name: 'deliver', message };
}

function findRequest({ waiting }: RecipeState, api: string): WaitingMessage | undefined {
  return waiting.find((each) => each.api === api && each.phase === 'request');
}

/** Returns the newest instance of the recipe's transactional ID that is neither dead nor fenced. */
function findSuccessor({
  process,
  processes,
}: Pick<RecipeState, 'process' | 'processes'>): ProcessView | undefined {
  return processes.findLast(
    ({ state, settings, fencing }) =>
      state !== 'dead' &&
      fencing === undefined &&
      settings.transactionalId === process.settings.transactionalId,
  );
}

/** Returns the step towards a stepped call in an open transaction. The records before it need no deliveries. */
function findSteppedCall(
  { process, waiting, lanes, isStepping }: RecipeState,
  name: 'send' | 'commit',
): RecipeStep {
  if (waiting.length > 0 || process.coordinatorState?.transaction.startsWith('Prepare'))
    return toDelivery(waiting[0]) ?? WAIT;
  const needsRecords = lanes.reduce((sum, { logEndOffset }) => sum + logEndOffset, 0) < lanes.length;
  return (
    findOpeningStep(process) ??
    (needsRecords ? { name: 'send' } : { name: isStepping ? name : 'startStepping' })
  );
}

function findLateWriteStep(state: RecipeState): RecipeStep {
  if (state.moments.some(({ name, values }) => name === 'fenced' && values['call'] === 'write')) return DONE;
  const [late, successor] = [findRequest(state, 'Produce'), findSuccessor(state)];
  if (late === undefined) return findSteppedCall(state, 'send');
  if (successor === undefined) return { name: 'startSecondInstance' };
  if (!late.isAbandoned && state.process.state !== 'dead') return { name: 'kill' };
  return (
    toDelivery(state.waiting.find((each) => each !== late)) ??
    (successor.state === 'starting' ? WAIT : { name: 'deliver', message: late })
  );
}

function findDecidedStep(state: RecipeState): RecipeStep {
  const { process, moments, waiting, retries } = state;
  const hasMarkers = findRequest(state, 'WriteTxnMarkers')?.marker === 'COMMIT';
  const wasKilled = moments.some(
    ({ name, values }) =>
      name === 'outlived' && values['api'] === 'WriteTxnMarkers' && values['marker'] === 'COMMIT',
  );
  if (!wasKilled)
    return hasMarkers && process.state !== 'dead' ? { name: 'kill' } : findSteppedCall(state, 'commit');
  const successor = findSuccessor(state);
  if (successor === undefined) return { name: 'startSecondInstance' };
  if (successor.clientState) return DONE;
  // The markers wait until the new instance has received CONCURRENT_TRANSACTIONS.
  return (
    toDelivery(hasMarkers && retries.length === 0 ? findRequest(state, 'InitProducerId') : waiting[0]) ?? WAIT
  );
}

function findLateEndTxnStep(state: RecipeState): RecipeStep {
  const { process, moments, waiting } = state;
  if (moments.some(({ name }) => LATE_RESULTS.includes(name))) return DONE;
  const late = findRequest(state, 'EndTxn');
  if (late?.canTimeOut) return { name: 'timeOut', message: late };
  if (!late?.isAbandoned) return findSteppedCall(state, 'commit');
  return (
    toDelivery(waiting.find((each) => each !== late)) ??
    findOpeningStep(process) ?? { name: 'deliver', message: late }
  );
}

function findProcessorStep({ process, processes, moments }: RecipeState): RecipeStep {
  if (moments.some(({ name, values }) => name === 'processed' && values['readCount'] !== 1)) return DONE;
  const recovery = findRecoveryStep(process);
  if (recovery !== undefined) return recovery;
  if (process.availableCommands.includes('commit')) {
    const names = moments.map(({ name }) => name);
    const since = names.slice(names.lastIndexOf('decided') + 1);
    if (since.includes('reprocessing')) return { name: 'commit' };
    return since.includes('stored') ? { name: 'kill' } : WAIT;
  }
  const producer = processes.find(({ settings }) => settings.topic === process.settings.consumer?.topic);
  const { lag, hasJoined } = process.consumption ?? {};
  if (producer === undefined || producer.pendingRecords > 0 || !hasJoined || lag) return WAIT;
  return { ...(findRecoveryStep(producer) ?? { name: 'send' }), processId: producer.id };
}

function findFailoverStep({ process, moments, rules, brokers, topic, lanes }: RecipeState): RecipeStep {
  const [partition] = topic?.replication?.partitions ?? [];
  const isHeld = rules.some(holdsReplication);
  const isLost = moments.some(({ name }) => name === 'lostInFailover');
  const isInSync = partition !== undefined && partition.isr.length === partition.replicas.length;
  const absent = brokers.find(({ state }) => state !== 'running');
  if (absent !== undefined || isLost || !isInSync) {
    // The followers must elect a leader before they fetch again, or they could still get the record.
    if (absent?.nodeId === partition?.leader && absent?.state !== 'paused') return WAIT;
    if (isHeld) return { name: 'releaseReplication' };
    if (absent === undefined) return isLost && isInSync ? DONE : WAIT;
    if (absent.state === 'starting' || absent.state === 'stopping') return WAIT;
    return { name: absent.state === 'paused' ? 'resumeBroker' : 'startBroker', nodeId: absent.nodeId };
  }
  if (!isHeld) return { name: 'holdReplication' };
  if (process.pendingRecords > 0) return findRecoveryStep(process) ?? WAIT;
  if (lanes.some(({ logEndOffset, highWatermark }) => logEndOffset > highWatermark))
    return { name: 'killBroker', nodeId: partition.leader };
  return findRecoveryStep(process) ?? { name: 'send' };
}
