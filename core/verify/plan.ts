/**
 * Derives the faults of a search from the requests of the clean runs: every fault, before and after every kind of request, except
 * where one of `OMISSIONS` gives a reason.
 */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { Random } from '#core/base/random.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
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
import type { Baseline } from './baseline.ts';
import {
  POINT_APIS,
  READ_APIS,
  REGISTRATION_APIS,
  ROUND_TRIPS_MAX,
  START_APIS,
  toPointKey,
  WRITE_APIS,
} from './fault-points.ts';
import { FAULTS, hasTrait, isKillAfterCommit, needs, releasesInput } from './faults/fault-table.ts';
import type { Workload } from './workload.ts';

/** The number of trials of each fault in a backlog. Each draws its moment from its own part of the backlog. */
const BACKLOG_MOMENTS = 4;
/** The number of trials of each kill that must win a race with the application to show a loss. */
const ROUNDS = { afterCommit: 5, inBacklog: 2 };

/** The facts about the application and the machine that decide which faults apply. */
export interface PlanSettings
  extends Pick<Workload, 'guarantee' | 'brokerCount' | 'inputs'>,
    Pick<Baseline, 'points' | 'hasGroup' | 'weakAckTopics' | 'roundTrips'> {
  readonly hasSignals: boolean;
  readonly skipped: readonly SearchFault[];
  readonly seed: number;
}

type Cell = ScheduledFault & { readonly api: string };

/** The reasons to leave a fault out, in order of precedence. The message `verify.omitted.<name>` states each. */
const OMISSIONS = {
  skipped: ({ kind }, { skipped }) => skipped.includes(kind),
  signals: (cell, { hasSignals }) => needs('signals', cell) && !hasSignals,
  noDatabase: (cell, { roundTrips }) => needs('database', cell) && roundTrips.length === 0,
  inputTransactions: (cell, { guarantee, inputs }) =>
    needs('inputTransactions', cell) && (guarantee !== 'exactly-once' || inputs.length === 0),
  leaders: (cell, { brokerCount, weakAckTopics }) =>
    needs('replicas', cell) && brokerCount === 1 && !weakAckTopics.includes(cell.topic ?? ''),
  noGroup: (cell, { hasGroup }) => needs('group', cell) && !hasGroup,
  noTransaction: (cell, { points }) =>
    needs('transaction', cell) && !(isInTransaction(cell) && points.some(({ api }) => api === 'EndTxn')),
  wholeTransaction: ({ kind, api }) => kind === 'kill-then-timeout' && api !== 'EndTxn',
  heldOutput: ({ kind, api, phase }) => kind === 'hold-then-kill' && (api !== 'Produce' || phase === 'after'),
  replicated: ({ kind, api, phase }) => kind === 'lose-leader' && (api !== 'Produce' || phase === 'before'),
  read: (cell) =>
    READ_APIS.includes(cell.api) &&
    (cell.phase === 'before' ||
      hasTrait('rejecting', cell) ||
      ['error-after-write', 'hold-response'].includes(cell.kind)),
  start: (cell) =>
    START_APIS.includes(cell.api) &&
    (!hasTrait('atStart', cell) || (cell.kind === 'kill' && cell.phase === 'before')),
  rejectedAfterWrite: (cell) => hasTrait('rejecting', cell) && cell.phase === 'after',
  registration: (cell) =>
    REGISTRATION_APIS.includes(cell.api) &&
    (hasTrait('slow', cell) || (cell.phase === 'after' && hasBothPhases(cell))),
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
  const random = new SeededRandom(settings.seed);
  const cells = SEARCH_FAULTS.flatMap((kind) => listPlaces(kind, settings, random)).map((fault) => ({
    fault,
    reason: reasons.find((name) => OMISSIONS[name]({ ...fault, api: fault.api ?? '' }, settings)),
  }));
  const faults = cells.flatMap(({ fault, reason }) => (reason === undefined ? fault : []));
  const main = faults.filter(isMain);
  // Each kind is tried once before any is tried again, and slow faults start early so that they do not end the search alone.
  const firsts = main.filter(({ kind }, index) => main[index - 1]?.kind !== kind);
  const slow = main.filter((fault) => hasTrait('slow', fault));
  return {
    faults: [
      ...new Set([...firsts, ...faults.filter(({ kind }) => kind === 'kill'), ...slow, ...faults]),
      ...faults.flatMap((fault) => listFurtherRounds(fault, random)),
    ],
    omitted: cells.flatMap(({ fault, reason }) => (reason === undefined ? [] : { fault, reason })),
  };
}

function listFurtherRounds(fault: ScheduledFault, random: Random): ScheduledFault[] {
  const repeat = (rounds: number) => countTo(rounds - 1).map((number) => ({ ...fault, round: number + 1 }));
  if (fault.kind === 'kill-in-backlog')
    return repeat(ROUNDS.inBacklog).map((each) => drawMoment(each, random));
  return isKillAfterCommit(fault) ? repeat(ROUNDS.afterCommit) : [];
}

function drawMoment(fault: ScheduledFault, random: Random): ScheduledFault {
  return { ...fault, moment: (fault.nth - random.nextFloat()) / BACKLOG_MOMENTS };
}

function countTo(length: number): number[] {
  return Array.from({ length }, (_, index) => index + 1);
}

function listPlaces(kind: SearchFault, settings: PlanSettings, random: Random): ScheduledFault[] {
  const { inputs, roundTrips, points } = settings;
  const definition = FAULTS[kind];
  const inEachStep = (listNumbers: (roundTripCount: number) => readonly number[]) =>
    (inputs.length > 1 ? inputs.map(({ name }) => name) : [undefined]).flatMap((input, index) =>
      listNumbers(Math.min(roundTrips[index] ?? 1, ROUND_TRIPS_MAX)).map((nth) => ({
        kind,
        step: 2 + index,
        ...(input && { input }),
        nth,
      })),
    );
  switch (definition.at) {
    case 'request':
      return listRequests(kind, definition.phases, points);
    case 'idle':
      return [{ kind, step: 2, nth: 1 }];
    case 'input':
      return inEachStep(() => [1]);
    case 'backlog':
      return inEachStep(() => countTo(BACKLOG_MOMENTS)).map((fault) => drawMoment(fault, random));
    case 'database':
      // A service can reject a request at its first statement, and still lose one that it has accepted and processes later.
      return inEachStep((count) =>
        countTo(count).filter((nth) => nth === 1 || (nth === count && inputs.length === 0)),
      );
    case 'roundTrip':
      return inEachStep(countTo);
  }
}

/** Returns a fault in each phase of the first request of each kind, and at the later requests where it is repeated. */
function listRequests(
  kind: SearchFault,
  phases: readonly Phase[],
  points: readonly FaultPoint[],
): ScheduledFault[] {
  return POINT_APIS.flatMap((api) => points.filter((point) => point.api === api))
    .flatMap((point) => phases.map((phase) => ({ kind, phase, ...point })))
    .filter(({ api = '', phase, ...fault }) =>
      START_APIS.includes(api)
        ? fault.nth === 1
        : isMain(fault) || (hasTrait('repeated', fault) && phase === 'before' && WRITE_APIS.includes(api)),
    )
    .flatMap((fault) => (isKillAfterCommit(fault) ? [fault, { ...fault, nth: 2 }] : fault));
}

function hasBothPhases({ kind }: ScheduledFault): boolean {
  const definition = FAULTS[kind];
  return definition.at === 'request' && definition.phases.length === PHASES.length;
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
  const candidates = faults.filter(
    (fault) =>
      isMain(fault) &&
      fault.round === undefined &&
      !hasTrait('slow', fault) &&
      (!releasesInput(fault) || FAULTS[fault.kind].at === 'input'),
  );
  for (const [first, second] of drawPairs(candidates, random)) {
    if (
      releasesInput(second) ||
      first.step !== second.step ||
      [first, second].every((fault) => hasTrait('crashesBroker', fault))
    )
      continue;
    yield [hasTrait('usesStep', first) ? { ...first, step: 1, input: undefined } : first, second];
  }
}

/** Returns whether a schedule belongs to a shard. It depends only on the schedule, because machines can see different requests. */
export function isInShard(schedule: Schedule, { index, count }: Shard): boolean {
  const key = schedule.map(({ kind, phase, ...point }) => [kind, phase, toPointKey(point)]).join();
  return coordinatorPartition(key, count) === index - 1;
}

/** Moves faults at OffsetCommit to TxnOffsetCommit if the application now commits in its transaction, so that a fix can be replayed. */
export function adaptSchedule(schedule: Schedule, points: readonly FaultPoint[]): Schedule {
  const apis = new Set(points.map(({ api }) => api));
  if (apis.has('OffsetCommit') || !apis.has('TxnOffsetCommit')) return schedule;
  return schedule.map((fault) =>
    fault.api === 'OffsetCommit' ? { ...fault, api: 'TxnOffsetCommit' } : fault,
  );
}
