/** Runs single trials. Applications that differ only under faults share one clean run, which makes a case four times cheaper than a search. */
import type { TestContext } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { type Baseline, learnBaseline } from '#core/verify/baseline.ts';
import { runSchedule } from '#core/verify/run-schedule.ts';
import { Semaphore } from '#core/verify/semaphore.ts';
import { runClean } from '#core/verify/trial/clean-run.ts';
import { type Trial, type TrialContext, withTrial } from '#core/verify/trial/trial.ts';
import type { UserCommands } from '#core/verify/trial/user-commands.ts';
import type { Workload } from '#core/verify/workload.ts';
import { type FaultName, toFault, WORKLOAD } from './workload.ts';

/** The input and the output of a group of applications. */
export interface Shape {
  readonly workload?: Partial<Workload>;
  readonly commands?: UserCommands;
  /** The `--settle` of its clean run. */
  readonly settleMs?: number;
}

interface TrialOptions extends Omit<Shape, 'commands'> {
  readonly step?: number;
  /** Called when a loss is suspected, before the wait for late output. */
  readonly onSuspect?: (trial: Trial) => void;
}

const baselines = new Map<Shape, Promise<Baseline>>();

/** Runs `use` on a new cluster for an application. */
export function withApplication<T>(
  command: readonly string[],
  { workload, ...context }: Omit<Partial<TrialContext>, 'workload'> & Pick<Shape, 'workload'>,
  use: (trial: Trial) => Promise<T>,
): Promise<T> {
  const host = new ApplicationHost(command);
  const defaults = { commands: {}, settleMs: 60_000, port: 0, id: 1, repeatsInput: false };
  return withTrial(
    {
      ...defaults,
      host,
      gate: new Semaphore(1),
      isCancelled: () => false,
      workload: { ...WORKLOAD, ...workload },
      ...context,
    },
    use,
  ).finally(() => host.close());
}

/**
 * Injects one fault and judges the result. The first application of each shape also does the clean run.
 * @throws {MessageError} If the trial is inconclusive.
 */
export async function runTrial(
  { signal, skip }: TestContext,
  command: readonly string[],
  shape: Shape,
  fault: FaultName,
  { step, onSuspect, workload, settleMs = 60_000 }: TrialOptions = {},
) {
  skip(process.platform === 'win32' && /^(zombie|transaction-timeout)/.test(fault), 'needs SIGSTOP');
  const pending = baselines.get(shape) ?? learn(command, shape);
  baselines.set(shape, pending);
  const baseline = await pending;
  const context = {
    ...shape,
    settleMs,
    workload: { ...shape.workload, ...workload },
    isCancelled: () => signal.aborted,
  };
  return withApplication(command, context, async (trial) => {
    const verdict = await runSchedule(trial, baseline, [toFault(fault, step)], {
      allowsRestart: false,
      isKnown: () => false,
      onSuspicion: ({ anomaly }) => anomaly && onSuspect?.(trial),
    });
    return { ...verdict, baseline, trial };
  });
}

async function learn(command: readonly string[], shape: Shape): Promise<Baseline> {
  const run = await withApplication(command, shape, (trial) =>
    runClean(trial, { isBatched: false, first: undefined }),
  );
  return learnBaseline(async () => run, shape.commands ?? {}, false);
}
