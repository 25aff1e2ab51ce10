/** The progress of the recipes about fencing. */
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import { actOnMessage } from '../next/sandbox-action.ts';
import {
  command,
  deliver,
  findKill,
  findLiveInstance,
  findLostEpoch,
  listBatches,
  makeIdle,
  miss,
  openTransaction,
  type RecipeProgress,
  type RecipeState,
  type RecipeStep,
  reach,
  step,
} from './recipe-progress.ts';

/** Send, Pause, Second instance, Resume, Send. */
export function followZombie(state: RecipeState): RecipeProgress {
  const { process, instances } = state;
  const rejection = findRejection(state);
  if (rejection) return reach(rejection.values, findAborted(state));
  if (process.state === 'dead') return miss('killed');
  if (process.state === 'fenced') return miss('failed');
  if (instances.some((each) => each !== process && each.state === 'starting')) return step('replace');
  if (process.heldEpoch?.standing === 'replaced') {
    if (process.state === 'paused') return command('wake', 'resume', process);
    return makeIdle('wake', process) ?? command('wake', 'send', process);
  }
  if (process.state === 'paused') return command('replace', 'startSecondInstance', process);
  return openTransaction('open', state) ?? command('pause', 'pause', process);
}

/** Send, a stepped Send, Kill, Second instance, the takeover's messages, and then the write. */
export function followLateWrite(state: RecipeState): RecipeProgress {
  const { process, moments, waiting } = state;
  const [kill, rejection] = [findKill(state), findRejection(state)];
  const writes = listRequests(state, 'Produce').filter(({ from }) => from === `client:${process.id}`);
  if (kill === undefined)
    return writes[0] ? command('outlive', 'kill', process) : startSteppedCall('holdWrite', 'send', state);
  if (kill.name !== 'outlived') return miss('killed');
  if (rejection && rejection.seq > kill.seq && rejection.values['call'] === 'write') {
    const aborted = findAborted(state);
    const isByMarker = aborted !== undefined && rejection.values['checker'] === 'partition';
    return reach({ ...rejection.values, isByMarker: String(isByMarker) }, aborted);
  }
  const late = writes.filter(({ isAbandoned }) => isAbandoned);
  if (late.length === 0) {
    const since = moments.slice(moments.indexOf(kill)).map(({ name }) => name);
    if (since.includes('storedLate')) return miss('stored');
    if (isInBroker(state)) return step('arrive');
    if (kill.values['api'] !== 'Produce') return miss('killed');
    return miss(since.includes('fenced') ? 'timedOut' : 'lost');
  }
  const successor = findLiveInstance(state);
  if (successor === undefined)
    return command('overtake', 'startSecondInstance', state.instances.at(-1) ?? process);
  const other = waiting.find((each) => !late.includes(each));
  if (other === undefined && successor.clientState) return deliver('arrive', late[0]);
  return deliver(other?.api === 'WriteTxnMarkers' ? 'raiseEpoch' : 'overtake', other);
}

/** Send twice, a stepped Commit up to its decision, Kill, Second instance, and then the markers. */
export function followDecided(state: RecipeState): RecipeProgress {
  const { process, waiting, retries } = state;
  const kill = findKill(state);
  const batches = listBatches(state, kill?.atMs);
  const hasMarkers = listRequests(state, 'WriteTxnMarkers').some(({ marker }) => marker === 'COMMIT');
  const isCommitted = batches.at(-1)?.verdict === 'committed';
  if (kill === undefined) {
    if (hasMarkers) return command('decided', 'kill', process);
    return isCommitted ? miss('committed') : startSteppedCall('decide', 'commit', state);
  }
  if (kill.values['marker'] !== 'COMMIT') return miss('killed');
  const [successor, [init]] = [findLiveInstance(state), listRequests(state, 'InitProducerId')];
  if (hasMarkers && successor === undefined)
    return command('tooLate', 'startSecondInstance', state.instances.at(-1) ?? process);
  // The markers wait until the new instance has received CONCURRENT_TRANSACTIONS.
  if (hasMarkers && retries.length === 0 && state.isStepped) return deliver('tooLate', init);
  const isOpen = batches.some(({ verdict }) => verdict === 'open');
  if (isOpen && process.coordinatorState?.transaction === 'Ongoing') {
    const [endTxn] = listRequests(state, 'EndTxn');
    return endTxn || isInBroker(state) ? deliver('decide', endTxn) : miss('lost');
  }
  if (!isOpen && !isCommitted) return miss('aborted');
  if (isOpen || waiting[0] || successor?.state === 'starting')
    return deliver(waiting[0]?.api === 'InitProducerId' ? 'newEpoch' : 'finish', waiting[0]);
  const committed = batches.filter(({ verdict }) => verdict === 'committed');
  return reach({}, committed.at(-1));
}

/** Send, a stepped Commit that times out, its retry, another Send, and then the first EndTxn. */
export function followLateEndTxn(state: RecipeState): RecipeProgress {
  const { process, moments, waiting } = state;
  const batches = listBatches(state);
  const result = moments.findLast(({ name }) => name === 'lateApplied' || name === 'lateRejected');
  const ended = batches.findLast(({ markerOffset }) => markerOffset !== null);
  if (
    result?.name === 'lateApplied' ||
    (result?.values['isEarlier'] === 'true' && 'staleEpoch' in result.values)
  )
    return reach({ outcome: result.name }, ended);
  if (moments.some(({ name, values }) => name === 'decided' && values['cause'] === 'late'))
    return deliver('wrongEnd', waiting[0]);
  const lostEpoch = findLostEpoch(state);
  if (lostEpoch) return lostEpoch;
  const [late] = listRequests(state, 'EndTxn');
  if (!late?.isAbandoned) {
    if (isInBroker(state)) return step('strayEnd');
    if (ended || isPrepared(state)) return miss('noLateEndTxn');
    if (late?.canTimeOut && process.state === 'running') return step('delay', actOnMessage('timeOut', late));
    return startSteppedCall('holdEndTxn', 'commit', state);
  }
  const other = waiting.find((each) => each !== late);
  const isEnding = !ended || isPrepared(state);
  const reason = isEnding ? 'retry' : 'nextTransaction';
  if (other || (isEnding && process.state === 'running')) return deliver(reason, other);
  return openTransaction(reason, state) ?? deliver('strayEnd', late);
}

/** Leads to a stepped call in a transaction that has a record for each partition. Those records need no deliveries. */
function startSteppedCall(
  reason: RecipeStep['reason'],
  name: 'send' | 'commit',
  state: RecipeState,
): RecipeProgress {
  const { process, waiting, lanes, isStepped } = state;
  const lostEpoch = findLostEpoch(state);
  if (lostEpoch) return lostEpoch;
  const count = listBatches(state).filter(({ verdict }) => verdict === 'open').length;
  const opening = lanes.length > 1 ? 'openBoth' : 'open';
  const current = count < lanes.length ? opening : reason;
  if (waiting[0] && process.state !== 'paused')
    return deliver(waiting[0].api === 'EndTxn' ? reason : 'inTheWay', waiting[0]);
  if (isPrepared(state) && !waiting[0]) return step(current);
  if (count < lanes.length) return openTransaction(opening, state) ?? command(opening, 'send', process);
  const input = { process: process.id, isExclusive: true };
  const turnOn = step(reason, { name: 'startStepping', process, call: 'faults.startStepping', input });
  return openTransaction(reason, state) ?? (isStepped ? command(reason, name, process) : turnOn);
}

function isPrepared({ process }: RecipeState): boolean {
  return process.coordinatorState?.transaction.startsWith('Prepare') ?? false;
}

function listRequests({ waiting }: RecipeState, api: string): readonly WaitingMessage[] {
  return waiting.filter((each) => each.api === api && each.phase === 'request');
}

/** Returns true between the delivery of the process's request and its result, such as while a write is verified. */
function isInBroker({ moments, waiting }: RecipeState): boolean {
  const latest = moments.at(-1);
  const hasResponse = waiting.some(({ api, phase }) => api === latest?.values['api'] && phase === 'response');
  return latest?.name === 'delivered' && !hasResponse;
}

/** Returns the moment at which the broker rejected the process because it had been replaced. */
function findRejection({ moments }: RecipeState) {
  return moments.findLast(({ name, values }) => name === 'fenced' && values['cause'] !== 'timeout');
}

function findAborted(state: RecipeState) {
  return listBatches(state).findLast(
    ({ verdict, processId }) => verdict === 'aborted' && processId === state.process.id,
  );
}
