/** Selects what a pass leaves untested for one application. The report's `notTried` has the details of the plan. */
import type { Message } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { isJudged, listDecisiveTrials } from '#core/lab-api/trial-attempts.ts';
import type { TrialView } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from './baseline.ts';
import { ROUND_TRIPS_MAX } from './fault-points.ts';
import { getOutageMs } from './faults/database-faults.ts';
import type { Plan, Shard } from './plan.ts';
import { listHandledIds } from './trial/clean-run.ts';
import type { UserCommands } from './trial/user-commands.ts';
import type { Workload } from './workload.ts';

/** A longer list would not be read. A store outside Kafka always has two risks, which must not hide those of the application. */
const RISKS_SHOWN = 3;

/** The settings and trials that determine what a search has covered. */
export interface SearchCoverage {
  readonly trialDetails: readonly TrialView[];
  /** Undefined before the baseline, and for a replay. */
  readonly plan: Plan | undefined;
  readonly workload: Pick<Workload, 'guarantee' | 'brokerCount'>;
  readonly commands: UserCommands;
  /** Set if the database is behind a proxy that can fail. */
  readonly database?: object | undefined;
  readonly shard: Shard;
  readonly settleMs: number;
}

/** A condition that returns its message if it holds. */
type Rule = (coverage: SearchCoverage, baseline: Baseline) => Message | false;

/** The parts of a full search that did not run. All that apply are shown. */
const SCOPE_LIMITS: readonly Rule[] = [
  ({ plan }) => plan === undefined && verifyMessage('verify.risk.replay'),
  ({ plan, shard }) => plan !== undefined && shard.count > 1 && verifyMessage('verify.risk.shard', shard),
  ({ trialDetails }) =>
    !listDecisiveTrials(trialDetails).some(isJudged) && verifyMessage('verify.risk.emptyShard'),
  describeSkipped,
  (_, baseline) => describeUnread(baseline),
  ({ plan }) =>
    (plan?.omitted ?? []).some(({ reason }) => reason === 'signals') && verifyMessage('verify.risk.signals'),
];

/** The risks that remain after a full search, from the most likely to hide a bug to the least. */
const RISKS: readonly Rule[] = [
  ({ database }) => database !== undefined && verifyMessage('verify.risk.sqlErrors'),
  describeUntestedDatabase,
  // Output to Kafka or through the proxy can be held, which decides the race. A replay's own limit already names timing.
  ({ plan, commands, database }) =>
    plan !== undefined &&
    commands.read !== undefined &&
    database === undefined &&
    verifyMessage('verify.risk.timing'),
  ({ trialDetails, settleMs }) =>
    trialDetails.some(({ schedule }) => schedule[0]?.kind === 'database-outage') &&
    verifyMessage('verify.risk.longOutage', { seconds: getOutageMs(settleMs) / 1000 }),
  (_, baseline) => describeDropped(baseline),
  (_, { backlog }) => backlog.count === 0 && verifyMessage('verify.risk.noBacklog'),
  (_, { roundTrips }) =>
    roundTrips.some((count) => count > ROUND_TRIPS_MAX) &&
    verifyMessage('verify.risk.laterStatements', { count: ROUND_TRIPS_MAX }),
  ({ workload: { guarantee }, commands }) =>
    guarantee !== 'exactly-once' && commands.check === undefined && verifyMessage(`verify.risk.${guarantee}`),
  ({ commands }) => verifyMessage(`verify.notTried.${commands.read === undefined ? 'external' : 'unread'}`),
  ({ workload, plan }) =>
    plan !== undefined && workload.brokerCount === 1 && verifyMessage('verify.risk.oneBroker'),
  ({ plan, trialDetails }) =>
    plan !== undefined &&
    !trialDetails.some((trial) => trial.purpose === 'pair' && isJudged(trial)) &&
    verifyMessage('verify.risk.pairs'),
];

/** Returns every limit of a search's scope, then its most important risks and the count of the `minor` ones. */
export function listRisks(
  coverage: SearchCoverage,
  baseline: Baseline,
): Record<'main' | 'minor', readonly Message[]> {
  const apply = (rules: readonly Rule[]) => rules.flatMap((rule) => rule(coverage, baseline) || []);
  const risks = apply(RISKS);
  const minor = risks.splice(RISKS_SHOWN);
  if (minor.length > 0) risks.push(verifyMessage('verify.risk.more', { count: minor.length }));
  return { main: [...apply(SCOPE_LIMITS), ...risks], minor };
}

function describeSkipped({ plan }: SearchCoverage): Message | false {
  const kinds = new Set(
    plan?.omitted.flatMap(({ fault, reason }) => (reason === 'skipped' ? fault.kind : [])),
  );
  return kinds.size > 0 && verifyMessage('verify.risk.skipped', { kinds: [...kinds].join(', ') });
}

/** Returns a message if the application has or may have a database that no fault could reach. */
export function describeUntestedDatabase({
  commands: { read, send },
  database,
}: SearchCoverage): Message | false {
  if (database !== undefined || (read ?? send) === undefined) return false;
  return verifyMessage(`verify.risk.${read === undefined ? 'anyDatabase' : 'database'}`, {
    database: '{database}',
  });
}

/** Returns a message if there are input partitions that the application never read. */
export function describeUnread({ inputs, partitions }: Baseline): Message | false {
  const written = new Set(inputs.flatMap(({ record }) => (record ? partitionName(record) : [])));
  const unread = [...written].filter((name) => !partitions.includes(name));
  return unread.length > 0 && verifyMessage('verify.summary.unread', { partitions: unread.join(', ') });
}

/** Returns a message if the application took inputs that had no output even without faults. */
export function describeDropped(baseline: Baseline): Message | false {
  const { expectation, inputs, partitions } = baseline;
  const handled = listHandledIds(baseline);
  const { length: count } = inputs.filter(
    ({ id, outcome, record }) =>
      outcome === 'accepted' && !handled.has(id) && (!record || partitions.includes(partitionName(record))),
  );
  return expectation?.matching === 'id' && count > 0 && verifyMessage('verify.note.dropped', { count });
}
