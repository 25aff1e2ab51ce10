/**
 * Derives the faults of a search from the requests of the clean runs: every fault, before and after every kind of request, except
 * where one of `OMISSIONS` gives a reason.
 */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { Random } from '#core/base/random.ts';
import { drawPairs } from '#core/checks/schedules.ts';
import {
  type FaultPoint,
  PHASES,
  type Phase,
  type Schedule,
  type ScheduledFault,
  SEARCH_FAULTS,
  type SearchFault,
} from '#core/lab-api/views/verify-views.ts';
import type { Workload } from './workload.ts';

/** The requests that store records, offsets or the outcome of a transaction. */
export const WRITE_APIS = ['Produce', 'OffsetCommit', 'EndTxn', 'TxnOffsetCommit'];
/** The requests that add a partition to a transaction before the write to it. */
const REGISTRATION_APIS = ['AddOffsetsToTxn', 'AddPartitionsToTxn'];
const START_APIS = ['InitProducerId', 'SyncGroup', 'OffsetFetch'];
const READ_APIS = ['Fetch', 'OffsetFetch'];
/** The requests at which faults are injected, most productive first. The others carry no records, offsets or transactions. */
export const POINT_APIS = [...WRITE_APIS, 'Fetch', ...REGISTRATION_APIS, ...START_APIS];

/** The faults that do not have both phases. Those with one have a counterpart with its own name; those with none need no request. */
const PHASES_BY_KIND: { readonly [Kind in SearchFault]?: readonly Phase[] } = {
  'lose-request': ['before'],
  'lose-response': ['after'],
  'delay-request': ['before'],
  'hold-response': ['after'],
  'retriable-error': ['before'],
  'error-after-write': ['after'],
  restart: [],
  'aborted-input': [],
  'open-input': [],
};
const SIGNAL_KINDS: readonly SearchFault[] = ['restart', 'zombie', 'transaction-timeout', 'session-timeout'];
const REJECTING_KINDS: readonly SearchFault[] = ['fatal-error', 'lasting-error', 'repeated-error'];
/** The faults that last until a client's timeout or its last retry. */
const SLOW_KINDS: readonly SearchFault[] = ['hold-response', 'repeated-error', 'lasting-error'];
const START_KINDS: readonly SearchFault[] = ['kill', 'zombie', 'lose-response', 'retriable-error'];
/** The faults that are also tried in the middle of a step, and before the group has committed any offset. */
const REPEATED_KINDS: readonly SearchFault[] = ['fatal-error', 'kill', 'zombie'];

/** The facts about the application and the machine that decide which faults apply. */
export interface PlanSettings extends Pick<Workload, 'guarantee' | 'brokerCount' | 'inputs'> {
  readonly points: readonly FaultPoint[];
  readonly hasGroup: boolean;
  readonly hasSignals: boolean;
}

type Cell = ScheduledFault & { readonly api: string };

/** The reasons to leave a fault out, in order of precedence. The message `verify.omitted.<name>` states each. */
const OMISSIONS = {
  signals: ({ kind }, { hasSignals }) => needsSignals(kind) && !hasSignals,
  inputTransactions: (cell, { guarantee, inputs }) =>
    isInputFault(cell) && (guarantee !== 'exactly-once' || inputs.length === 0),
  leaders: ({ kind }, { brokerCount }) => kind === 'lose-leader' && brokerCount === 1,
  noGroup: ({ kind }, { hasGroup }) => (kind === 'rebalance' || kind === 'session-timeout') && !hasGroup,
  noTransaction: (cell, { points }) =>
    (cell.kind === 'transaction-timeout' || cell.kind === 'kill-then-timeout') &&
    !(isInTransaction(cell) && points.some(({ api }) => api === 'EndTxn')),
  wholeTransaction: ({ kind, api }) => kind === 'kill-then-timeout' && api !== 'EndTxn',
  heldOutput: ({ kind, api, phase }) => kind === 'hold-then-kill' && (api !== 'Produce' || phase === 'after'),
  replicated: ({ kind, api, phase }) => kind === 'lose-leader' && (api !== 'Produce' || phase === 'before'),
  read: ({ kind, api, phase }) =>
    READ_APIS.includes(api) &&
    (phase === 'before' || ['error-after-write', 'hold-response', ...REJECTING_KINDS].includes(kind)),
  start: ({ kind, api, phase }) =>
    START_APIS.includes(api) && (!START_KINDS.includes(kind) || (kind === 'kill' && phase === 'before')),
  rejectedAfterWrite: ({ kind, phase }) => REJECTING_KINDS.includes(kind) && phase === 'after',
  registration: ({ kind, api, phase }) =>
    REGISTRATION_APIS.includes(api) &&
    (SLOW_KINDS.includes(kind) || (phase === 'after' && PHASES_BY_KIND[kind] === undefined)),
} satisfies Record<string, (cell: Cell, settings: PlanSettings) => boolean>;

export type OmissionReason = keyof typeof OMISSIONS;

/** The single faults of a search. */
export interface Plan {
  /** In the order in which to try them. */
  readonly faults: readonly ScheduledFault[];
  readonly omitted: readonly { readonly fault: ScheduledFault; readonly reason: OmissionReason }[];
}

/** One of several machines that divide the trials. `index` starts at 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** Returns every single fault, or the reason why it is left out. */
export function planFaults(settings: PlanSettings): Plan {
  const reasons = Object.keys(OMISSIONS) as OmissionReason[];
  const cells = SEARCH_FAULTS.flatMap((kind) => listPlaces(kind, settings)).map((fault) => ({
    fault,
    reason: reasons.find((name) => OMISSIONS[name]({ ...fault, api: fault.api ?? '' }, settings)),
  }));
  const faults = cells.flatMap(({ fault, reason }) => (reason === undefined ? fault : []));
  const main = faults.filter(isMain);
  // Each kind is tried once before any is tried again, and slow faults start early so that they do not end the search alone.
  const firsts = main.filter(({ kind }, index) => main[index - 1]?.kind !== kind);
  const slow = main.filter(({ kind }) => SLOW_KINDS.includes(kind));
  return {
    faults: [...new Set([...firsts, ...faults.filter(({ kind }) => kind === 'kill'), ...slow, ...faults])],
    omitted: cells.flatMap(({ fault, reason }) => (reason === undefined ? [] : { fault, reason })),
  };
}

/** Returns a fault in each phase of the first request of each kind, and at the later requests where it is repeated. */
function listPlaces(kind: SearchFault, { points, inputs }: PlanSettings): ScheduledFault[] {
  if (kind === 'restart') return [{ kind, step: 2, nth: 1 }];
  const phases = PHASES_BY_KIND[kind] ?? PHASES;
  if (phases.length === 0)
    return (inputs.length > 1 ? inputs.map(({ name }) => name) : [undefined]).map((input, index) => ({
      kind,
      step: 2 + index,
      ...(input && { input }),
      nth: 1,
    }));
  return POINT_APIS.flatMap((api) => points.filter((point) => point.api === api))
    .flatMap((point) => phases.map((phase) => ({ kind, phase, ...point })))
    .filter(({ api = '', phase, ...point }) =>
      START_APIS.includes(api)
        ? point.nth === 1
        : isMain(point) || (REPEATED_KINDS.includes(kind) && phase === 'before' && WRITE_APIS.includes(api)),
    );
}

function isMain({ step, nth }: FaultPoint): boolean {
  return step > 1 && nth === 1;
}

function isInTransaction({ api, phase }: Cell): boolean {
  return api === 'EndTxn'
    ? phase === 'before'
    : ['Produce', 'TxnOffsetCommit', ...REGISTRATION_APIS].includes(api);
}

/** Yields pairs of the main single faults in random order. The second fault hits the recovery from the first. */
export function* planPairs(faults: readonly ScheduledFault[], random: Random): Generator<Schedule, void> {
  const candidates = faults.filter((fault) => isMain(fault) && !SLOW_KINDS.includes(fault.kind));
  for (const [first, second] of drawPairs(candidates, random)) {
    if (
      isInputFault(second) ||
      first.step !== second.step ||
      [first, second].every(({ kind }) => kind === 'crash-broker' || kind === 'lose-leader')
    )
      continue;
    // These end only when their step has been processed, which would leave no request for the second fault.
    const usesStep = ['zombie', 'rebalance', 'restart'].includes(first.kind);
    yield [usesStep ? { ...first, step: 1, input: undefined } : first, second];
  }
}

/** Returns whether a schedule belongs to a shard. It depends only on the schedule, because machines can see different requests. */
export function isInShard(schedule: Schedule, { index, count }: Shard): boolean {
  const key = schedule.map(({ kind, phase, ...point }) => [kind, phase, toPointKey(point)]).join();
  return coordinatorPartition(key, count) === index - 1;
}

/** Returns a string that is equal for equal points. */
export function toPointKey({ api, topic, step, nth }: FaultPoint): string {
  return [api, topic, step, nth].join();
}

/** Returns whether a fault needs POSIX signals. */
export function needsSignals(kind: SearchFault): boolean {
  return SIGNAL_KINDS.includes(kind);
}

/** Returns whether a fault adds a transaction to the input. */
export function isInputFault({ kind }: ScheduledFault): boolean {
  return kind === 'aborted-input' || kind === 'open-input';
}

/** Moves faults at OffsetCommit to TxnOffsetCommit if the application now commits in its transaction, so that a fix can be replayed. */
export function adaptSchedule(schedule: Schedule, points: readonly FaultPoint[]): Schedule {
  const apis = new Set(points.map(({ api }) => api));
  if (apis.has('OffsetCommit') || !apis.has('TxnOffsetCommit')) return schedule;
  return schedule.map((fault) =>
    fault.api === 'OffsetCommit' ? { ...fault, api: 'TxnOffsetCommit' } : fault,
  );
}
