/** The one definition of each fault of a search: where it is planned, what it needs, and what it does. */
import {
  type FaultPlace,
  PHASES,
  type Phase,
  type Schedule,
  type ScheduledFault,
  type SearchFault,
} from '#core/lab-api/views/verify-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import {
  crashBroker,
  delayRequest,
  holdResponse,
  loseLeader,
  outlastRetries,
  repeatError,
} from './broker-faults.ts';
import {
  holdDatabaseThenKill,
  holdStatementThenKill,
  interruptDatabase,
  killBetweenStatements,
  loseDatabaseRequest,
  loseDatabaseResponse,
  takeDatabaseDown,
} from './database-faults.ts';
import type { FaultAction } from './injection.ts';
import { abortInput, inBacklog, keepInputOpen } from './input-faults.ts';
import {
  expireSession,
  expireTransaction,
  kill,
  killOnceConfirmed,
  killThenExpire,
  rebalance,
  restartWhenIdle,
  runZombie,
  terminate,
} from './process-faults.ts';

/** A property of the machine, the cluster or the application without which a fault cannot occur. */
export type Need = 'signals' | 'inputTransactions' | 'replicas' | 'group' | 'transaction' | 'database';

/**
 * - `slow`: it lasts until a client's timeout or its last retry.
 * - `rejecting`: it fails a request in a way that implies that the request had no effect.
 * - `lasting`: its rule applies to every matching request until it ends.
 * - `atStart`: it is also tried at the start-up requests.
 * - `repeated`: it is also tried in the middle of a step, and before the group has committed any offset.
 * - `usesStep`: it ends only when its step has been processed, which leaves no request for a second fault.
 * - `crashesBroker`: two of these could leave too few brokers.
 * - `revealsBuffering`: right after an automatic commit, it shows that the commit covered buffered records. It gets further trials
 *   there, because one commit can find the buffer empty.
 * - `hidesStoredOutput`: after a write, it leaves the application unaware of stored output, which a timer may send again.
 */
export type Trait =
  | 'slow'
  | 'rejecting'
  | 'lasting'
  | 'atStart'
  | 'repeated'
  | 'usesStep'
  | 'crashesBroker'
  | 'revealsBuffering'
  | 'hidesStoredOutput';

/** A fault that begins when a rule applies to a Kafka request. */
export interface RequestTrigger {
  readonly at: 'request';
  /** A fault with one phase has a counterpart with its own name. */
  readonly phases: readonly Phase[];
  readonly toAction: (fault: ScheduledFault) => FaultRule['action'];
}

/** The definition of a fault. */
export type FaultDefinition = {
  readonly needs?: readonly Need[];
  readonly traits?: readonly Trait[];
} & (
  | (RequestTrigger & {
      /** Runs once the rule has applied. Null if the rule is the whole fault. */
      readonly run: FaultAction | null;
    })
  | {
      /** Except for `idle`, `run` releases the input. */
      readonly at: Exclude<FaultPlace, 'request'>;
      readonly run: FaultAction;
    }
);

const hold = (...phases: Phase[]): RequestTrigger => ({
  at: 'request',
  phases,
  toAction: ({ phase }) => ({ kind: 'hold', phase: phase === 'after' ? 'response' : 'request' }),
});
const disconnect = (phase: Phase): RequestTrigger => ({
  at: 'request',
  phases: [phase],
  toAction: () => ({ kind: 'disconnect', phase: phase === 'after' ? 'response' : 'request' }),
});
const HOLD = hold(...PHASES);
// Only errors that imply no change of state are injected. Fencing errors come from causing them.
const FATAL_ERROR: RequestTrigger = {
  at: 'request',
  phases: PHASES,
  toAction: () => ({ kind: 'error', error: 'UNKNOWN_SERVER_ERROR' }),
};
const RETRIABLE_ERROR: RequestTrigger = {
  at: 'request',
  phases: PHASES,
  toAction: ({ api }) => ({
    kind: 'error',
    error: api === 'Produce' ? 'NOT_LEADER_OR_FOLLOWER' : 'COORDINATOR_LOAD_IN_PROGRESS',
  }),
};
const WRITE_TIMEOUT: RequestTrigger = {
  at: 'request',
  phases: ['after'],
  // A coordinator reports a write to its own log that timed out as COORDINATOR_NOT_AVAILABLE.
  toAction: ({ api }) => ({
    kind: 'error',
    error: api === 'Produce' ? 'REQUEST_TIMED_OUT' : 'COORDINATOR_NOT_AVAILABLE',
    phase: 'response',
  }),
};

/** The faults by name. `FaultKind` describes each. */
export const FAULTS: Readonly<Record<SearchFault, FaultDefinition>> = {
  kill: { ...HOLD, traits: ['atStart', 'repeated', 'revealsBuffering', 'hidesStoredOutput'], run: kill },
  'hold-then-kill': { ...HOLD, traits: ['lasting', 'slow'], run: killOnceConfirmed },
  'kill-then-timeout': { ...HOLD, needs: ['transaction'], run: killThenExpire },
  'kill-in-backlog': { at: 'backlog', run: inBacklog(kill) },
  terminate: { ...HOLD, needs: ['signals'], run: terminate },
  'terminate-in-backlog': { at: 'backlog', needs: ['signals'], run: inBacklog(terminate) },
  restart: { at: 'idle', needs: ['signals'], traits: ['usesStep'], run: restartWhenIdle },
  zombie: { ...HOLD, needs: ['signals'], traits: ['atStart', 'repeated', 'usesStep'], run: runZombie },
  rebalance: { ...HOLD, needs: ['group'], traits: ['usesStep'], run: rebalance },
  'session-timeout': { ...HOLD, needs: ['signals', 'group'], run: expireSession },
  'transaction-timeout': { ...HOLD, needs: ['signals', 'transaction'], run: expireTransaction },

  'lose-request': { ...disconnect('before'), run: null },
  'lose-response': { ...disconnect('after'), traits: ['atStart'], run: null },
  'delay-request': { ...hold('before'), run: delayRequest },
  'hold-response': { ...hold('after'), traits: ['slow'], run: holdResponse },
  'retriable-error': { ...RETRIABLE_ERROR, phases: ['before'], traits: ['atStart'], run: null },
  'repeated-error': { ...RETRIABLE_ERROR, traits: ['rejecting', 'lasting', 'slow'], run: repeatError },
  'error-after-write': { ...WRITE_TIMEOUT, run: null },
  'fatal-error': { ...FATAL_ERROR, traits: ['rejecting', 'repeated'], run: null },
  'lasting-error': { ...FATAL_ERROR, traits: ['rejecting', 'lasting', 'slow'], run: outlastRetries },
  'crash-broker': { ...HOLD, traits: ['crashesBroker'], run: crashBroker },
  'lose-leader': {
    ...HOLD,
    // Replication must stop before the leader handles the request.
    toAction: () => ({ kind: 'hold', phase: 'request' }),
    needs: ['replicas'],
    traits: ['crashesBroker'],
    run: loseLeader,
  },

  'aborted-input': { at: 'input', needs: ['inputTransactions'], run: abortInput },
  'open-input': { at: 'input', needs: ['inputTransactions'], run: keepInputOpen },

  'database-outage': { at: 'database', needs: ['database'], traits: ['slow'], run: takeDatabaseDown },
  'brief-database-outage': { at: 'database', needs: ['database'], run: interruptDatabase },
  'hold-statement-then-kill': { at: 'database', needs: ['database'], run: holdStatementThenKill },
  'hold-database-then-kill': { at: 'database', needs: ['database'], run: holdDatabaseThenKill },
  'lose-database-request': { at: 'roundTrip', needs: ['database'], run: loseDatabaseRequest },
  'lose-database-response': { at: 'roundTrip', needs: ['database'], run: loseDatabaseResponse },
  'kill-between-statements': { at: 'roundTrip', needs: ['database'], run: killBetweenStatements },
};

/** Returns whether any of some faults has a need. */
export function needs(need: Need, ...faults: Schedule): boolean {
  return faults.some(({ kind }) => FAULTS[kind].needs?.includes(need));
}

export function hasTrait(trait: Trait, { kind }: ScheduledFault): boolean {
  return FAULTS[kind].traits?.includes(trait) ?? false;
}

/** Returns whether a fault decides when the input of its step is released. */
export function releasesInput({ kind }: ScheduledFault): boolean {
  return FAULTS[kind].at !== 'request' && FAULTS[kind].at !== 'idle';
}

/** Returns whether a fault races with the writes that an early commit has left unfinished. */
export function isKillAfterCommit(fault: ScheduledFault): boolean {
  return hasTrait('revealsBuffering', fault) && fault.phase === 'after' && fault.api === 'OffsetCommit';
}

/** Returns whether a fault gets its backlog at once. A steady flow leaves the application idle at most commits. */
export function startsWithBacklog(fault: ScheduledFault): boolean {
  return isKillAfterCommit(fault) && fault.round !== undefined && fault.nth === 1;
}

/** Returns whether a trial must wait for a duplicate that a timer of the application sends after a fault. */
export function invitesLateDuplicate(fault: ScheduledFault): boolean {
  const { phase, api } = fault;
  return hasTrait('hidesStoredOutput', fault) && phase === 'after' && (api === 'Produce' || api === 'EndTxn');
}
