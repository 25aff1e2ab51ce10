import type { Cancel } from '#core/base/clock.ts';
import { Scope } from '#core/base/scope.ts';
import type { BenchmarkVariantView, RunMetrics } from '#core/lab-api/views/experiment-views.ts';
import type { ClientMajorVersion } from '#core/lab-api/views/scenario-views.ts';
import type { LoadPlan } from '../producers/load-plan.ts';
import { BenchmarkVariant } from './benchmark-variant.ts';
import { emulateBrokers } from './emulate-brokers.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import { toVariantView } from './summary-stats.ts';

/** The producer configuration of one benchmark variant. */
export interface BenchmarkVariantPlan {
  readonly id: string;
  readonly config: { readonly [key: string]: string };
  /** The Java client generation whose defaults and behaviour the producer follows. Defaults to 4.x. */
  readonly profile?: ClientMajorVersion;
  /** A specific Java client release. Overrides `profile`. */
  readonly release?: string;
}

export interface BenchmarkOptions {
  readonly experiment: string;
  readonly contenders: readonly BenchmarkVariantPlan[];
  readonly partitions: number;
  /** Number of emulated partition leaders. If omitted, the producers see only the lab's broker. */
  readonly brokers?: number;
  /** Injects a fault for the variants' client IDs and returns a function that removes it. */
  readonly injectFault?: (clientIds: ReadonlySet<string | null>) => Cancel;
  /** Number of runs per variant. */
  readonly rounds: number;
  readonly load: LoadPlan;
}

/**
 * Runs each variant once per round and returns the results in input order. The run order is reversed in every other
 * round, so that a drift in machine speed does not bias the comparison.
 * @throws {TaskCancelledError}
 */
export async function runBenchmark(
  context: ExperimentContext,
  { experiment, contenders: plans, partitions, brokers, injectFault, rounds, load }: BenchmarkOptions,
  { signal, progress }: ExperimentControl,
): Promise<readonly BenchmarkVariantView[]> {
  const entries: { readonly variant: BenchmarkVariant; readonly runs: RunMetrics[] }[] = [];
  const total = plans.length * rounds;
  let done = 0;
  const hooks = new Scope();
  try {
    const starts = await Promise.allSettled(
      plans.map(({ profile = '4.x', ...plan }) =>
        BenchmarkVariant.start(context, { experiment, ...plan, profile, partitions }),
      ),
    );
    for (const start of starts) {
      if (start.status === 'fulfilled') entries.push({ variant: start.value, runs: [] });
    }
    const failed = starts.find((start) => start.status === 'rejected');
    if (failed !== undefined) throw failed.reason;
    const clientIds = new Set(entries.map(({ variant }) => variant.clientId));
    if (brokers !== undefined) hooks.add(emulateBrokers(context.broker, clientIds, brokers));
    if (injectFault !== undefined) hooks.add(injectFault(clientIds));
    for (let round = 0; round < rounds; round++) {
      const warmupCount = round === 0 ? load.warmupCount : 0;
      for (const { variant, runs } of round % 2 === 0 ? entries : entries.toReversed()) {
        progress?.({ done, total, label: variant.options.id });
        runs.push(await variant.run({ ...load, warmupCount: warmupCount ?? 0 }, signal));
        done++;
      }
    }
    progress?.({ done, total, label: '' });
  } finally {
    hooks.close();
    await Promise.all(entries.map(({ variant }) => variant.close()));
  }
  return entries.map(({ variant: { options }, runs }) => toVariantView(options, runs));
}
