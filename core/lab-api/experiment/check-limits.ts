import { countRecordBytes } from '../records/record-list.ts';
import type { ProducerSettings, RecordTemplate } from '../views/lab-views.ts';
import { EXPERIMENT_LIMITS, type Experiment, type ExperimentStep } from './experiment.ts';
import { findStepList, listActors, listClients } from './experiment-clients.ts';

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
    ...countSent(steps),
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

/** Returns what decides the size of a producer's Sends. A list counts no bytes, because it has a limit of its own. */
function toSender({
  transactionalId,
  recordsPerTransaction,
  transactionsPerSecond,
  template,
}: ProducerSettings) {
  const isAuto = transactionsPerSecond > 0;
  return { transactionalId, count: recordsPerTransaction, recordBytes: countPatternBytes(template), isAuto };
}

const countPatternBytes = (template?: RecordTemplate) => (template ? countRecordBytes(template) : 0);

/** An auto-send has no end, so it counts only the bytes of one Send for each step of its producer. */
function countSent(steps: readonly ExperimentStep[]): { records: number; bytes: number } {
  const started = listClients(steps);
  const senders = new Map<string, ReturnType<typeof toSender>>();
  const sent = { records: 0, bytes: 0 };
  for (const [index, step] of steps.entries()) {
    const { call, input } = step;
    const [actor = ''] = listActors(step);
    const own = senders.get(actor);
    for (const { process, settings } of started.filter((client) => client.index === index))
      senders.set(process, own && call === 'producers.startSecondInstance' ? { ...own } : toSender(settings));
    if (own && call === 'producers.configure')
      Object.assign(own, toSender(input.settings), { recordBytes: own.recordBytes });
    if (own && call === 'producers.startAuto') own.isAuto = true;
    if (own && call === 'producers.setRecords') {
      const { records, count } = input;
      own.count = count ?? own.count;
      if (records) own.recordBytes = countPatternBytes('template' in records ? records.template : undefined);
      // The edit also applies to the producer's other instances.
      for (const each of own.transactionalId ? senders.values() : [])
        if (each.transactionalId === own.transactionalId) {
          each.count = Math.max(count ?? 0, each.count);
          each.recordBytes = Math.max(own.recordBytes, each.recordBytes);
        }
    }
    const isSend = call === 'producers.send' || call === 'producers.killInTransaction';
    for (const sender of [actor, ...step.started].flatMap((process) => senders.get(process) ?? [])) {
      if (isSend) sent.records += sender.count;
      if (isSend || sender.isAuto) sent.bytes += sender.count * sender.recordBytes;
    }
  }
  return sent;
}
