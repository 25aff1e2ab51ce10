/** Turns the requests of the clean runs into schedules. */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { Random } from '#core/base/random.ts';
import { drawPairs } from '#core/checks/schedules.ts';
import {
  FAULT_KINDS,
  type FaultKind,
  type FaultPoint,
  type Schedule,
  type ScheduledFault,
} from '#core/lab-api/views/verify-views.ts';
import type { Workload } from './workload.ts';

const WRITES = ['Produce', 'OffsetCommit', 'EndTxn', 'TxnOffsetCommit'];
const COMMITS_FIRST = ['OffsetCommit', 'EndTxn', 'Produce', 'TxnOffsetCommit'];
const TRANSACTION_APIS = ['Produce', 'TxnOffsetCommit', 'AddOffsetsToTxn', 'AddPartitionsToTxn'];
const START_APIS = ['InitProducerId', 'SyncGroup', 'OffsetFetch'];
/** The requests at which faults are injected, most productive first. */
export const POINT_APIS = [...WRITES, 'Fetch', 'AddOffsetsToTxn', 'AddPartitionsToTxn', ...START_APIS];

/** The requests at which each fault is tried. A request is left out where the fault would equal one at its neighbour. */
const APIS_BY_KIND: Record<FaultKind, readonly string[]> = {
  'hold-then-kill': ['Produce'],
  'aborted-input': [],
  restart: [],
  'fatal-error': ['Produce'],
  pause: [...WRITES, 'Fetch', 'AddOffsetsToTxn', 'InitProducerId'],
  'kill-before': COMMITS_FIRST,
  'kill-after': [...new Set([...COMMITS_FIRST, ...POINT_APIS])],
  'hold-response': COMMITS_FIRST,
  'lose-response': POINT_APIS,
  'transaction-timeout': TRANSACTION_APIS,
  'session-timeout': [...WRITES, 'Fetch'],
  'repeated-error': WRITES,
  'error-after-write': ['Produce'],
  'lose-leader': ['Produce'],
  'crash-broker': COMMITS_FIRST,
  'kill-then-timeout': ['EndTxn'],
  'retriable-error': [...WRITES, 'AddOffsetsToTxn', 'AddPartitionsToTxn', 'InitProducerId'],
  'lose-request': WRITES,
  'delay-request': ['Produce', 'OffsetCommit'],
  'open-input': [],
};
/** The faults that are also tried in the middle of a step, and before the group has committed any offset. */
const REPEATED_KINDS: readonly FaultKind[] = ['fatal-error', 'kill-before', 'pause'];
const SIGNAL_KINDS: readonly FaultKind[] = ['restart', 'pause', 'transaction-timeout', 'session-timeout'];
/** The faults that wait for a client's timeout, which would use up the budget for pairs. */
const SLOW_KINDS: readonly FaultKind[] = ['hold-response', 'repeated-error'];

/** One of several machines that divide the trials. `index` starts at 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** Returns every single fault that applies, most productive first. */
export function planFaults(
  points: readonly FaultPoint[],
  {
    guarantee,
    brokerCount,
    hasSignals,
  }: Pick<Workload, 'guarantee' | 'brokerCount'> & { readonly hasSignals: boolean },
): ScheduledFault[] {
  const isTransactional = points.some(({ api }) => api === 'EndTxn');
  const conditions: Partial<Record<FaultKind, boolean>> = {
    'aborted-input': guarantee === 'exactly-once',
    'open-input': guarantee === 'exactly-once',
    'transaction-timeout': isTransactional,
    'lose-leader': brokerCount > 1,
  };
  const faults = FAULT_KINDS.filter(
    (kind) => (conditions[kind] ?? true) && (hasSignals || !needsSignals(kind)),
  ).flatMap((kind): ScheduledFault[] => {
    const apis = APIS_BY_KIND[kind];
    if (apis.length === 0) return [{ kind, step: 2, nth: 1 }];
    return apis
      .flatMap((api) => points.filter((point) => point.api === api))
      .map((point) => ({ kind, ...point }));
  });
  const others = faults
    .filter((fault) => !isMain(fault))
    .filter(({ kind, api = '', nth }) =>
      START_APIS.includes(api)
        ? nth === 1
        : WRITES.includes(api) && api !== 'TxnOffsetCommit' && REPEATED_KINDS.includes(kind),
    );
  const main = faults.filter(isMain);
  // Each kind is tried once before any is tried again.
  const firsts = main.filter(({ kind }, index) => main[index - 1]?.kind !== kind);
  return [...new Set([...firsts, ...main, ...others])];
}

/** Yields pairs of the main single faults in random order. The second fault hits the recovery from the first. */
export function* planPairs(faults: readonly ScheduledFault[], random: Random): Generator<Schedule, void> {
  const candidates = faults.filter((fault) => isMain(fault) && !SLOW_KINDS.includes(fault.kind));
  for (const [first, second] of drawPairs(candidates, random)) {
    if (
      isInputFault(second) ||
      [first, second].every(({ kind }) => kind === 'crash-broker' || kind === 'lose-leader')
    )
      continue;
    // These end only when their step has been processed, which would leave no request for the second fault.
    const usesStep = first.kind === 'pause' || first.kind === 'restart';
    yield [usesStep ? { ...first, step: 1 } : first, second];
  }
}

/** Returns whether a schedule belongs to a shard. It depends only on the schedule, because machines can see different requests. */
export function isInShard(schedule: Schedule, { index, count }: Shard): boolean {
  const key = schedule.map(({ kind, api, topic, step, nth }) => [kind, api, topic, step, nth]).join();
  return coordinatorPartition(key, count) === index - 1;
}

/** Returns whether a fault needs POSIX signals. */
export function needsSignals(kind: FaultKind): boolean {
  return SIGNAL_KINDS.includes(kind);
}

/** Returns whether a fault adds a transaction to the input. */
export function isInputFault({ kind }: ScheduledFault): boolean {
  return kind === 'aborted-input' || kind === 'open-input';
}

function isMain({ step, nth }: FaultPoint): boolean {
  return step === 2 && nth === 1;
}

/** Moves faults at OffsetCommit to TxnOffsetCommit if the application now commits in its transaction, so that a fix can be replayed. */
export function adaptSchedule(schedule: Schedule, points: readonly FaultPoint[]): Schedule {
  const apis = new Set(points.map(({ api }) => api));
  if (apis.has('OffsetCommit') || !apis.has('TxnOffsetCommit')) return schedule;
  return schedule.map((fault) =>
    fault.api === 'OffsetCommit' ? { ...fault, api: 'TxnOffsetCommit' } : fault,
  );
}
