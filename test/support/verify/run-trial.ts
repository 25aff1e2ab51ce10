/** Runs single trials. Applications that differ only under faults share one clean run, which makes a case four times cheaper than a search. */
import type { TestContext } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import type { Schedule } from '#core/lab-api/views/verify-views.ts';
import { type Baseline, learnBaseline } from '#core/verify/baseline.ts';
import { needs } from '#core/verify/faults/fault-table.ts';
import { runSchedule } from '#core/verify/run-schedule.ts';
import { Semaphore } from '#core/verify/semaphore.ts';
import { type CleanRunOptions, runClean } from '#core/verify/trial/clean-run.ts';
import { type Trial, type TrialContext, withTrial } from '#core/verify/trial/trial.ts';
import type { UserCommands } from '#core/verify/trial/user-commands.ts';
import type { Workload } from '#core/verify/workload.ts';
import { requireFeature } from '../system/system-features.ts';
import { startDatabase } from './database.ts';
import { type FaultName, toFault, WORKLOAD } from './workload.ts';

/** The input and the output of a group of applications. */
export interface Shape {
  readonly workload?: Partial<Workload>;
  readonly commands?: UserCommands;
  /** Starts a test database for each trial, behind the proxy. */
  readonly hasDatabase?: boolean;
  /** Learns a backlog, which takes a second clean run. */
  readonly isBusy?: boolean;
  /** The `--settle` of its clean run. */
  readonly settleMs?: number;
}

interface TrialOptions extends Pick<Shape, 'workload' | 'settleMs'> {
  readonly step?: number;
  /** Called when a loss is suspected, before the wait for late output. */
  readonly onSuspect?: (trial: Trial) => void;
}

const baselines = new Map<Shape, Promise<Baseline>>();

/** Runs `use` on a new cluster for an application. */
export async function withApplication<T>(
  command: readonly string[],
  {
    workload,
    hasDatabase,
    ...context
  }: Omit<Partial<TrialContext>, 'workload'> & Pick<Shape, 'workload' | 'hasDatabase'>,
  use: (trial: Trial) => Promise<T>,
): Promise<T> {
  const host = new ApplicationHost(hasDatabase ? [...command, '{database-port}'] : command);
  const database = hasDatabase ? await startDatabase() : undefined;
  const defaults = { commands: {}, settleMs: 60_000, port: 0, id: 1, repeatsInput: false };
  return withTrial(
    {
      ...defaults,
      host,
      database: database?.address,
      gate: new Semaphore(1),
      isCancelled: () => false,
      workload: { ...WORKLOAD, ...workload },
      ...context,
    },
    use,
  ).finally(() => {
    host.close();
    database?.close();
  });
}

/**
 * Injects one fault and judges the result.
 * @throws {MessageError} If the trial is inconclusive.
 */
export function runTrial(
  context: TestContext,
  command: readonly string[],
  shape: Shape,
  fault: FaultName,
  { step, onSuspect, ...options }: TrialOptions = {},
) {
  const schedule = [toFault(fault, step)];
  return withBaseline(context, command, shape, { ...options, schedule }, async (trial, baseline) => {
    const verdict = await runSchedule(trial, baseline, schedule, {
      allowsRestart: false,
      allowsWeakAcks: false,
      isKnown: () => false,
      onSuspicion: ({ anomaly }) => anomaly && onSuspect?.(trial),
    });
    return { ...verdict, baseline, trial };
  });
}

/** Runs `use` on a new cluster that suits a schedule. The first application of each shape also does the clean run. */
export async function withBaseline<T>(
  { signal, skip }: TestContext,
  command: readonly string[],
  shape: Shape,
  { schedule, workload, settleMs = 60_000 }: TrialOptions & { readonly schedule: Schedule },
  use: (trial: Trial, baseline: Baseline) => Promise<T>,
): Promise<T> {
  if (needs('signals', ...schedule)) requireFeature({ skip }, 'signals');
  const pending = baselines.get(shape) ?? learn(command, shape);
  baselines.set(shape, pending);
  const baseline = await pending;
  const context = {
    ...shape,
    settleMs,
    workload: { ...shape.workload, ...workload },
    needsReplicas: needs('replicas', ...schedule),
    isCancelled: () => signal.aborted,
  };
  return withApplication(command, context, (trial) => use(trial, baseline));
}

async function learn(command: readonly string[], shape: Shape): Promise<Baseline> {
  const { commands = {}, workload, isBusy } = shape;
  const run = (options: CleanRunOptions) =>
    withApplication(command, shape, (trial) => runClean(trial, options));
  const baseline = await learnBaseline(
    async (_, options) => (isBusy && options.backlog ? run(options) : (options.first ?? run(options))),
    { commands, workload: { ...WORKLOAD, ...workload } },
    false,
  );
  return isBusy ? baseline : { ...baseline, backlog: { ...baseline.backlog, count: 0 } };
}
