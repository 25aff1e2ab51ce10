import { EXPERIMENT_LIMITS, type Experiment, type ExperimentStep } from './experiment.ts';
import { findStepList, listClients } from './experiment-clients.ts';

/** Returns true if running an experiment stays within `EXPERIMENT_LIMITS`. What a step removes again still counts. */
export function isWithinLimits({ steps, base }: Experiment): boolean {
  if (base && !isWithinLimits(base.experiment)) return false;
  const totals: typeof EXPERIMENT_LIMITS = {
    steps: steps.length,
    // A file can list fewer letters in `started` than its steps start.
    clients: sum(steps, ({ call, input }) =>
      call === 'sandbox.load' ? input.producers.length : Number(STARTS_CLIENT.test(call)),
    ),
    partitions: countPartitions(steps),
    records: countRecords(steps),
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
  return sum(steps, ({ call, input, topics }) => {
    if (call === 'sandbox.load') return sum(input.topics, ({ partitions }) => partitions);
    if (call === 'topics.delete') sizes.delete(input.topic);
    // A topic that is created for a client gets one partition for each list of replicas.
    if (call !== 'topics.create' && call !== 'topics.grow')
      return sum(topics, (each) => each.replicas?.length ?? 0);
    // A creation can fail, so only an earlier `topics.grow` shows that the partitions are already counted.
    const counted = call === 'topics.grow' ? (sizes.get(input.topic) ?? 0) : 0;
    if (call === 'topics.grow') sizes.set(input.topic, Math.max(counted, input.partitions));
    return Math.max(0, input.partitions - counted);
  });
}

function countRecords(steps: readonly ExperimentStep[]): number {
  const started = listClients(steps);
  const clients = new Map<string, { transactionalId: string | null; recordsPerTransaction: number }>();
  return sum([...steps.entries()], ([index, { call, input }]) => {
    for (const each of started.filter((client) => client.index === index)) {
      const first = call === 'producers.startSecondInstance' ? clients.get(input.process) : undefined;
      clients.set(each.process, { ...(first ?? each.settings) });
    }
    if (call === 'producers.configure') clients.set(input.process, { ...input.settings });
    if (call === 'producers.setRecords' && input.count !== undefined) {
      const own = clients.get(input.process);
      if (own) own.recordsPerTransaction = input.count;
      // The count also applies to the producer's other instances.
      for (const each of own?.transactionalId ? clients.values() : [])
        if (each.transactionalId === own?.transactionalId)
          each.recordsPerTransaction = Math.max(input.count, each.recordsPerTransaction);
    }
    const isSend = call === 'producers.send' || call === 'producers.killInTransaction';
    return isSend ? (clients.get(input.process)?.recordsPerTransaction ?? 0) : 0;
  });
}
