/**
 * Derives the demo's narration from observed state. There is no step counter, so it makes no difference whether a change came from
 * the demo's buttons, a process card, the operating system or a timeout.
 */
import type {
  DemoAction,
  DemoNarration,
  DemoRole,
  DemoSentence,
  DemoSituation,
  DemoValues,
} from '#core/lab-api/views/demo-views.ts';
import { errorName } from '#core/protocol/errors.ts';
import type { DemoObservation, ObservedProducer, ObservedTransaction } from './observation.ts';

/** A situation, the producer that it is about, and the actions that lead out of it. */
interface Classification {
  readonly situation: DemoSituation;
  readonly role: DemoRole;
  readonly actions: readonly DemoAction[];
}

type SupportedSentences = { readonly [Sentence in DemoSentence]?: boolean };

const ABORT_SENTENCES = ['abortedByInit', 'abortedByTimeout'] as const;
const INIT_SENTENCES = ['takeoverRaisedEpoch', 'initRaisedEpoch'] as const;
const EXIT_SENTENCES = ['endedBySignal', 'endedWithCode'] as const;
const CONSUMER_SENTENCES = ['consumerWaits', 'consumerContinued'] as const;

/**
 * Candidate sentences by situation. `checkSentences` drops those that the observation does not support. The most important
 * comes first, because a slide may show only that one.
 */
const SENTENCES: { readonly [Situation in DemoSituation]: readonly DemoSentence[] } = {
  ready: ['intro', 'newRun'],
  starting: ['initializing'],
  working: [],
  completing: [],
  polling: [],
  idle: ['holdsEpoch'],
  open: ['initializing', 'earlierCommit', 'firstCommitRaisedEpoch', 'noMarker', 'consumerWaits', 'newRun'],
  killed: ['killAbortsNothing', 'consumerWaits'],
  exited: [...EXIT_SENTENCES, 'killAbortsNothing', 'consumerWaits'],
  paused: ['pauseKeepsState', 'consumerWaits'],
  suspended: ['resumeToContinue', 'consumerWaits'],
  timedOut: ['timeoutRaisedEpoch', 'staleEpoch', 'abortedByTimeout', ...CONSUMER_SENTENCES],
  dead: [...EXIT_SENTENCES, ...ABORT_SENTENCES, 'restartToContinue'],
  restarted: [...INIT_SENTENCES, ...ABORT_SENTENCES, 'holdsEpoch', ...CONSUMER_SENTENCES],
  takenOver: [...INIT_SENTENCES, ...ABORT_SENTENCES, 'holdsEpoch', ...CONSUMER_SENTENCES],
  committed: ['commitRaisedEpoch', 'commitKeptEpoch', 'commitMarker', ...CONSUMER_SENTENCES],
  zombie: ['staleEpoch', 'abortedByTimeout', 'whyZombie'],
  rejected: ['partitionRejection', 'rejection', 'partitionEpochLags', 'endTxnRejected', 'endTxnAccepted'],
  recovered: ['whyNoZombie', 'commitRaisedEpoch', 'commitMarker'],
  comparing: [],
  compared: ['sameSteps'],
  notCompared: ['comparisonError', 'startOver'],
  stuck: ['clientError'],
  topicDeleted: ['startOver'],
  idTaken: ['startOver'],
  idExpired: ['startOver'],
};

/** Returns the situation, its explanation, the recorded values and the available actions. Pure. */
export function narrate(observed: DemoObservation): DemoNarration {
  const { situation, role, actions } =
    classifyLostResource(observed) ??
    classifyUnfinishedStep(observed) ??
    classifyOpenTransaction(observed) ??
    classifyZombie(observed) ??
    classifyRecovery(observed);
  const values = collectValues(observed, role);
  const supported: SupportedSentences = {
    ...checkSentences(observed, situation === 'restarted' ? findProducer(observed, role) : undefined),
    ...checkEpochSentences(observed, values.epoch),
    staleEpoch: observed.producers.some((each) => each.role === role && hasOldEpoch(each)),
    newRun: observed.isRerun === true,
    endedBySignal: values.exitSignal !== undefined,
    endedWithCode: values.exitCode !== undefined,
  };
  const sentences = SENTENCES[situation].filter((sentence) => supported[sentence] ?? true);
  return {
    situation,
    sentences,
    values,
    actions: actions.filter(({ kind }) => kind !== 'skipToTimeout' || !observed.mustAwaitTimeout),
  };
}

/** Returns the narration before a run, when its topic and transactional ID do not exist yet. */
export function narrateIntroduction(
  names: Pick<DemoObservation, 'topic' | 'transactionalId'>,
): DemoNarration {
  const observed = {
    ...names,
    log: undefined,
    consumerPosition: undefined,
    coordinator: undefined,
    isIdTaken: false,
    producers: [],
    transactions: [],
    rejection: undefined,
  };
  const { situation, role, actions } = classifyRecovery(observed);
  return { situation, sentences: ['intro'], values: collectValues(observed, role), actions };
}

function classifyLostResource({
  log,
  isIdTaken,
  isStale,
  coordinator,
  producers,
}: DemoObservation): Classification | undefined {
  if (log === undefined) return createClassification('topicDeleted', 'A');
  if (isStale) return undefined;
  if (isIdTaken) return createClassification('idTaken', 'A');
  const wasInitialized = producers.some(({ epoch }) => epoch !== undefined);
  return wasInitialized && coordinator === undefined ? createClassification('idExpired', 'A') : undefined;
}

function classifyUnfinishedStep(observed: DemoObservation): Classification | undefined {
  const live = observed.producers.filter(({ state }) => state !== 'dead');
  const busy = live.filter(({ isBusy, epoch }) => isBusy || epoch === undefined);
  const active = busy.find(({ state }) => state !== 'paused');
  if (active !== undefined)
    return createClassification(active.epoch === undefined ? 'starting' : 'working', active.role);
  if (observed.isStale) return createClassification('polling', 'A');
  const completing = findLatest(observed, 'completing');
  if (completing !== undefined) return createClassification('completing', completing.writer);
  if (busy[0] !== undefined) return createClassification('suspended', busy[0].role, 'resume', 'kill');
  const stuck = live.find(({ exception, wasRejected }) => exception !== undefined && !wasRejected);
  return stuck && createClassification('stuck', stuck.role, 'kill');
}

function classifyOpenTransaction(observed: DemoObservation): Classification | undefined {
  const role = findLatest(observed, 'open')?.writer;
  if (role === undefined) return undefined;
  const { state, unexpectedExit } = findProducer(observed, role) ?? {};
  if (state === 'dead')
    return createClassification(unexpectedExit ? 'exited' : 'killed', role, 'restart', 'skipToTimeout');
  if (state === 'paused')
    return addTakeoverAction(observed, createClassification('paused', role, 'skipToTimeout'));
  return createClassification('open', role, 'kill', 'pause');
}

function classifyZombie(observed: DemoObservation): Classification | undefined {
  if (observed.rejection !== undefined) return classifyRejection(observed, observed.rejection.producer);
  const stale = observed.producers.find(
    (candidate) => candidate.state === 'running' && hasOldEpoch(candidate),
  );
  if (stale === undefined) return undefined;
  return stale.fencedBy === 'timeout'
    ? addTakeoverAction(observed, createClassification('timedOut', stale.role, 'send'))
    : createClassification('zombie', stale.role, 'send');
}

/** The run without fencing repeats the pause path, so it is a fair comparison only for a run that kept to that path. */
function classifyRejection({ transactions, comparison }: DemoObservation, role: DemoRole): Classification {
  const endings = transactions.map(
    ({ writer, status, endCause }) => `${writer} ${status === 'aborted' ? endCause : status}`,
  );
  if (role !== 'A' || endings.join() !== 'A committed,A fence,B committed')
    return createClassification('rejected', role);
  return comparison
    ? createClassification(comparison.situation, role)
    : createClassification('rejected', role, 'compare');
}

/** Classifies the remaining states: no transaction is open, and any producer with an old epoch is paused. */
function classifyRecovery(observed: DemoObservation): Classification {
  const { producers, transactions, coordinator } = observed;
  const newest = producers.at(-1);
  if (newest === undefined) return createClassification('ready', 'A', 'start');
  const last = transactions.at(-1);
  const stale = producers.find(hasOldEpoch);
  if (last?.status === 'committed' && findLatest(observed, 'aborted') !== undefined) {
    if (stale === undefined) return createClassification('recovered', last.writer);
    return { situation: 'committed', role: last.writer, actions: [{ kind: 'resume', producer: stale.role }] };
  }
  const current = producers.find(
    ({ state, epoch }) => state !== 'dead' && epoch === coordinator?.producerEpoch,
  );
  if (current !== undefined) return classifyCurrentProducer(current, last);
  const dead = producers.findLast(({ state }) => state === 'dead');
  if (last?.endCause === 'timeout' && last.writer === (dead ?? newest).role) {
    if (dead !== undefined) return createClassification('timedOut', dead.role, 'restart');
    return addTakeoverAction(observed, createClassification('timedOut', last.writer, 'resume'));
  }
  if (dead !== undefined) return createClassification('dead', dead.role, 'restart');
  return createClassification('suspended', (stale ?? newest).role, 'resume', 'kill');
}

function classifyCurrentProducer(
  { role, state, isRestarted }: ObservedProducer,
  last: ObservedTransaction | undefined,
): Classification {
  if (state === 'paused') return createClassification('suspended', role, 'resume', 'kill');
  if (last?.status !== 'aborted') return createClassification('idle', role, 'open');
  if (isRestarted) return createClassification('restarted', role, 'commit');
  return createClassification(role === last.writer ? 'idle' : 'takenOver', role, 'commit');
}

function createClassification(
  situation: DemoSituation,
  role: DemoRole,
  ...kinds: readonly DemoAction['kind'][]
): Classification {
  return { situation, role, actions: kinds.map((kind) => ({ kind, producer: role })) };
}

/** Makes starting the other producer the first action, unless it is alive already. */
function addTakeoverAction(observed: DemoObservation, base: Classification): Classification {
  const producer = base.role === 'A' ? 'B' : 'A';
  const other = findProducer(observed, producer);
  if (other !== undefined && other.state !== 'dead') return base;
  return {
    ...base,
    actions: [{ kind: other === undefined ? 'start' : 'restart', producer }, ...base.actions],
  };
}

/** Returns true for a live producer that holds an old epoch and has not yet received an error for it. */
function hasOldEpoch({ state, fencedBy, wasRejected }: ObservedProducer): boolean {
  return state !== 'dead' && !wasRejected && fencedBy !== undefined;
}

function findProducer({ producers }: DemoObservation, role: DemoRole): ObservedProducer | undefined {
  return producers.find((producer) => producer.role === role);
}

function findLatest(
  { transactions }: DemoObservation,
  status: ObservedTransaction['status'],
): ObservedTransaction | undefined {
  return transactions.findLast((transaction) => transaction.status === status);
}

/** Evaluates the sentences that do not follow from the situation alone. */
function checkSentences(
  observed: DemoObservation,
  restarted: ObservedProducer | undefined,
): SupportedSentences {
  const { log, consumerPosition, coordinator, rejection } = observed;
  const last = observed.transactions.at(-1);
  const marker = last?.marker;
  const hasEndTxn = marker !== undefined && last?.endTxnVersion !== undefined;
  const consumerWaits =
    log !== undefined && consumerPosition === log.lastStableOffset && consumerPosition < log.highWatermark;
  return {
    earlierCommit: observed.transactions.at(-2)?.status === 'committed',
    noMarker: last?.firstOffset !== undefined,
    consumerWaits,
    consumerContinued:
      !consumerWaits &&
      marker !== undefined &&
      consumerPosition !== undefined &&
      consumerPosition > marker.offset,
    // An InitProducerId that aborts a transaction receives CONCURRENT_TRANSACTIONS and is retried. If this process made
    // no retry, an earlier process caused the abort.
    abortedByInit: marker !== undefined && last?.endCause === 'fence' && restarted?.initRetries !== 0,
    abortedByTimeout: marker !== undefined && last?.endCause === 'timeout',
    commitRaisedEpoch: hasEndTxn && marker.epoch > last.epoch,
    commitKeptEpoch: hasEndTxn && marker.epoch === last.epoch,
    partitionRejection: rejection?.isPartitionEpoch === true,
    rejection: !rejection?.isPartitionEpoch,
    partitionEpochLags:
      rejection?.isPartitionEpoch === true && rejection.requiredEpoch < (coordinator?.producerEpoch ?? 0),
    endTxnRejected: rejection?.endTxnCode !== undefined && rejection.endTxnCode !== 0,
    endTxnAccepted: rejection?.endTxnCode === 0,
  };
}

/** Evaluates the sentences that explain a rise of the epoch. `epoch` is held by the producer that the headline is about. */
function checkEpochSentences(
  { transactions }: DemoObservation,
  epoch: number | undefined,
): SupportedSentences {
  const raisedEpoch = (transaction: ObservedTransaction | undefined): boolean =>
    transaction?.marker !== undefined && transaction.marker.epoch > transaction.epoch;
  const commits = transactions.filter(({ status }) => status === 'committed');
  const last = transactions.at(-1);
  const isTakeover = raisedEpoch(last) && last?.endCause === 'fence' && epoch === last.epoch + 2;
  return {
    firstCommitRaisedEpoch: commits.length === 1 && raisedEpoch(commits[0]),
    takeoverRaisedEpoch: isTakeover,
    initRaisedEpoch: !isTakeover,
    timeoutRaisedEpoch: raisedEpoch(last) && last?.endCause === 'timeout',
  };
}

function collectValues(observed: DemoObservation, role: DemoRole): DemoValues {
  const { topic, transactionalId, coordinator, rejection } = observed;
  const producer = findProducer(observed, role);
  const aborted = findLatest(observed, 'aborted');
  const committed = findLatest(observed, 'committed');
  const uncommitted = findLatest(observed, 'open') ?? aborted;
  return {
    topic,
    partition: `${topic}-0`,
    transactionalId,
    producer: role,
    osPid: producer?.osPid,
    exitSignal: producer?.unexpectedExit?.signal ?? undefined,
    exitCode: producer?.unexpectedExit?.code ?? undefined,
    epoch: producer?.epoch,
    initRetries: producer?.initRetries,
    exception: producer?.exception,
    comparisonException: observed.comparison?.exception,
    producerId: coordinator?.producerId,
    coordinatorEpoch: coordinator?.producerEpoch,
    lso: observed.log?.lastStableOffset,
    consumerPosition: observed.consumerPosition,
    openFirst: uncommitted?.firstOffset,
    openLast: uncommitted?.lastOffset,
    abortOffset: aborted?.marker?.offset,
    abortEpoch: aborted?.marker?.epoch,
    commitFirst: committed?.firstOffset,
    commitLast: committed?.lastOffset,
    commitOffset: committed?.marker?.offset,
    commitEpoch: committed?.marker?.epoch,
    endTxnVersion: committed?.endTxnVersion,
    staleProducer: observed.producers.find(hasOldEpoch)?.role,
    rejectedApi: rejection?.api,
    rejectedEpoch: rejection?.epoch,
    requiredEpoch: rejection?.requiredEpoch,
    rejectedCode: rejection?.errorCode,
    rejectedError: rejection && errorName(rejection.errorCode),
    endTxnCode: rejection?.endTxnCode,
    endTxnError: rejection?.endTxnCode === undefined ? undefined : errorName(rejection.endTxnCode),
  };
}
