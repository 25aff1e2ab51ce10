/** The views of the lab's processes and of external clients. */
import { unreachable } from '#core/base/assert.ts';
import { listOutput, listOutputTopics, type Process } from '#core/history/handlers/processes.ts';
import type { ProcessState, ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { LabState } from '../recording/lab-state.ts';
import { compareEpoch, findProcessStatus } from './client-status.ts';
import { toConsumptionView } from './consumer-views.ts';
import { findLastMarker } from './transaction-views.ts';

type Commands = ProcessView['availableCommands'];

/** Combines what a process reported with the coordinators' state for its transactional ID and its group. */
export function toProcessView(process: Process, labState: LabState): ProcessView {
  const { history, metadata, at } = labState;
  const { id, workspace, clientId, settings, osPid, change, sinceMs, reported } = process;
  const state = change?.state ?? 'starting';
  const { transactionalId } = settings;
  const held =
    reported && reported.producerId >= 0
      ? { producerId: reported.producerId, epoch: reported.producerEpoch }
      : null;
  const heldEpoch =
    held && transactionalId !== null ? compareEpoch(id, transactionalId, held, labState) : null;
  return {
    id,
    status: findProcessStatus(process, heldEpoch, labState),
    heldEpoch,
    workspace,
    name: settings.name,
    role: settings.consumer?.role ?? 'producer',
    clientId,
    outputTopics: listOutputTopics(process),
    consumption: toConsumptionView(process, metadata),
    fencing: reported && history.epochs.findFencing(reported.producerId, reported.producerEpoch, at),
    osPid,
    state,
    fatalException: change?.exception,
    sinceMs,
    startedAtMs: process.startedAtMs,
    endedAtMs: state === 'dead' ? sinceMs : null,
    exit: change?.state === 'dead' ? { code: change.exitCode, signal: change.signal } : null,
    settings,
    pendingRecords: process.pendingRecords,
    lastRecord: process.lastRecord,
    list: describeList(process, state),
    timedOutCall: reported?.timedOutCall,
    transactionVersion: reported?.transactionVersion,
    clientState: held && reported ? { ...held, transaction: reported.state, lastMarker: null } : null,
    pauseMethod: process.pauseMethod,
    output: listOutput(process, at).map(({ atMs, text, tone = 'normal', frame = null }) => ({
      atMs,
      text,
      tone,
      frame,
    })),
    availableCommands: listCommands(process, state),
    ...describeCoordinator(process, labState),
  };
}

function describeList(
  { settings: { list }, listPosition }: Process,
  state: ProcessState,
): ProcessView['list'] {
  const position = listPosition?.[state === 'running' || state === 'paused' ? 'next' : 'committed'] ?? 0;
  return list && { position, isAtEnd: position >= list.count };
}

function describeCoordinator(
  { id, settings: { transactionalId } }: Process,
  { history, metadata, at }: LabState,
): Pick<ProcessView, 'coordinatorState' | 'openTransaction'> {
  const transaction = transactionalId === null ? undefined : metadata.transaction(transactionalId);
  if (transaction === undefined) return { coordinatorState: null, openTransaction: null };
  const { producerId, producerEpoch: epoch, state, startedAtMs, timeoutMs } = transaction;
  const lastMarker = findLastMarker(history, transaction.transactionalId, id, at);
  const isOwnTransaction = state === 'Ongoing' && history.producerIds.findOwner(producerId, epoch, at) === id;
  return {
    coordinatorState: { producerId, epoch, transaction: state, lastMarker },
    openTransaction: isOwnTransaction ? { startedAtMs, timeoutMs } : null,
  };
}

/** Returns the commands that are valid in a process's state. */
function listCommands({ settings, member, reported }: Process, state: ProcessState): Commands {
  const isTransactional = settings.transactionalId !== null;
  const secondInstance = isTransactional ? (['startSecondInstance'] as const) : [];
  switch (state) {
    case 'starting':
    case 'fenced':
      return ['pause', 'kill', ...secondInstance];
    case 'running':
      if (settings.consumer !== undefined) {
        const endings = isTransactional ? (['commit', 'abort'] as const) : (['commit'] as const);
        // A processor aborts after an error, and retries a call that timed out, by itself.
        const isOpen = !isTransactional || reported?.state === 'IN_TRANSACTION';
        return ['pause', 'kill', ...secondInstance, ...(member?.canCommit && isOpen ? endings : [])];
      }
      return ['pause', 'kill', ...secondInstance, ...listProducerCalls(isTransactional, reported)];
    case 'paused':
      return ['resume', 'kill', ...secondInstance];
    case 'dead':
      return ['restart', ...secondInstance];
    case 'notStarted':
      return secondInstance;
    default:
      return unreachable(state);
  }
}

/** Returns the producer API calls that are valid in a transaction state. */
function listProducerCalls(isTransactional: boolean, reported: Process['reported']): Commands {
  if (!isTransactional) return ['send'];
  if (reported?.timedOutCall) return [reported.timedOutCall];
  const transaction = reported?.state;
  if (transaction === 'READY') return ['begin', 'send'];
  if (transaction === 'IN_TRANSACTION') return ['send', 'commit', 'abort'];
  return transaction === 'ABORTABLE_ERROR' ? ['abort'] : [];
}
