import { EXPERIMENT_LIMITS, type Experiment, type ExperimentStep } from './experiment.ts';
import { findStepList, listSendCounts } from './experiment-clients.ts';

/** Returns true if running an experiment stays within `EXPERIMENT_LIMITS`. What a step removes again still counts. */
export function isWithinLimits({ steps }: Experiment): boolean {
  const totals: typeof EXPERIMENT_LIMITS = {
    steps: steps.length,
    // A file can list fewer letters in `started` than its steps start.
    clients: sum(steps, ({ call, input }) =>
      call === 'sandbox.load' ? input.producers.length : Number(STARTS_CLIENT.test(call)),
    ),
    partitions: countPartitions(steps),
    records: sum(listSendCounts(steps), (count) => count),
    lists: new Set(steps.flatMap((step) => findStepList(step)?.id ?? [])).size,
  };
  return Object.entries(EXPERIMENT_LIMITS).every(([name, max]) => totals[name as keyof typeof totals] <= max);
}

const STARTS_CLIENT = /^(producers\.start|producers\.startSecondInstance|consumers\.start|clients\.restore)$/;

function sum<T>(items: readonly T[], count: (item: T) => number): number {
  return items.reduce((total, item) => total + count(item), 0);
}

function countPartitions(steps: readonly ExperimentStep[]): number {
  const sizes = new Map<string, number>();
  return sum(steps, ({ call, input }) => {
    if (call === 'sandbox.load') return sum(input.topics, ({ partitions }) => partitions);
    if (call === 'topics.delete') sizes.delete(input.topic);
    if (call !== 'topics.create' && call !== 'topics.grow') return 0;
    // A creation can fail, so only an earlier `topics.grow` shows that the partitions are already counted.
    const counted = call === 'topics.grow' ? (sizes.get(input.topic) ?? 0) : 0;
    if (call === 'topics.grow') sizes.set(input.topic, Math.max(counted, input.partitions));
    return Math.max(0, input.partitions - counted);
  });
}
