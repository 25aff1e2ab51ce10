import type { Random } from '#core/base/random.ts';
import type {
  ExperimentName,
  ExperimentResults,
  TaggedExperimentResult,
} from '#core/lab-api/views/experiment-views.ts';
import { measureAcks } from './acks.ts';
import { measureBatching } from './batching.ts';
import { measureCodecs } from './codecs.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import { measureIdempotenceCost } from './idempotence-cost.ts';
import { measurePartitioners } from './partitioners.ts';
import { measureSlowBroker, SLOW_BROKER_DEFAULTS } from './slow-broker.ts';

/** An `ExperimentContext` with the random source that the codec experiment needs to generate data. */
export type ExperimentRunnerContext = ExperimentContext & { readonly platform: { readonly random: Random } };

/**
 * Runs the named experiment with its default options.
 * @throws {TaskCancelledError}
 */
export async function runExperiment(
  experiment: ExperimentName,
  context: ExperimentRunnerContext,
  control: ExperimentControl,
): Promise<TaggedExperimentResult> {
  switch (experiment) {
    case 'partitioner':
      return { experiment, result: await runPartitionerExperiment(context, control) };
    case 'batching':
      return { experiment, result: await measureBatching(context, {}, control) };
    case 'codecs':
      return { experiment, result: await measureCodecs(context, {}, control) };
    case 'acks':
      return { experiment, result: await measureAcks(context, {}, control) };
    case 'idempotence':
      return { experiment, result: await measureIdempotenceCost(context, {}, control) };
  }
}

/** Compares the partitioners without and then with a slow broker, reporting their combined progress. */
async function runPartitionerExperiment(
  context: ExperimentRunnerContext,
  { signal, progress }: ExperimentControl,
): Promise<ExperimentResults['partitioner']> {
  let baselineRuns = 0;
  const race = await measurePartitioners(
    context,
    {},
    {
      signal,
      progress: ({ done, total, label }) => {
        baselineRuns = total;
        progress?.({ done, total: total + countSlowBrokerRuns(), label });
      },
    },
  );
  const slowBroker = await measureSlowBroker(
    context,
    {},
    {
      signal,
      progress: ({ done, total, label }) =>
        progress?.({ done: baselineRuns + done, total: baselineRuns + total, label }),
    },
  );
  return { race, slowBroker };
}

/** Returns the number of slow-broker runs: three variants per round. */
function countSlowBrokerRuns(): number {
  return 3 * SLOW_BROKER_DEFAULTS.rounds;
}
