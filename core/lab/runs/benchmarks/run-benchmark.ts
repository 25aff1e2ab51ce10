import type { Cancel } from '#core/base/clock.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import type { LoadRecord, LoadResult } from '../../clients/producers/load-plan.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { type Load, sendLoad } from '../producer-actions.ts';
import type { Run } from '../runner.ts';
import { assignReplicas } from '../temporary-lab.ts';
import type { BenchmarkVariantView, RunMetrics } from './benchmark-results.ts';
import { type BenchmarkVariantPlan, toVariantView } from './summary-stats.ts';

/** Maximum wait for the broker to append records sent with acks=0. */
const WRITE_WAIT_MS = 5_000;

/** A load that is preceded by `warmupCount` unmeasured records. */
export type BenchmarkLoad = Load & { readonly warmupCount?: number };

interface BenchmarkOptions {
  readonly experiment: string;
  readonly contenders: readonly BenchmarkVariantPlan[];
  readonly partitions: number;
  /** Defaults to 1. */
  readonly brokers?: BrokerCount;
  /** Defaults to 1. */
  readonly replicationFactor?: number;
  /** Injects a fault for the variants' client IDs and returns a function that removes it. */
  readonly injectFault?: (cluster: Cluster, clientIds: ReadonlySet<string | null>) => Cancel;
  /** Number of runs per variant. */
  readonly rounds: number;
  readonly load: BenchmarkLoad;
}

/**
 * Runs each variant once per round and returns the results in input order. The run order is reversed in every other
 * round, so that a drift in machine speed does not bias the comparison.
 * @throws {TaskCancelledError}
 */
export function runBenchmark(run: Run, options: BenchmarkOptions): Promise<readonly BenchmarkVariantView[]> {
  const { rounds, load } = options;
  return withVariants(run, options, async (variants) => {
    const entries = variants.map((variant) => ({ ...variant, runs: [] as RunMetrics[] }));
    for (let round = 0; round < rounds; round++) {
      for (const { measure, runs } of round % 2 === 0 ? entries : entries.toReversed()) {
        runs.push(await measure(round === 0 ? load : { ...load, warmupCount: 0 }));
      }
    }
    return entries.map(({ plan, runs }) => toVariantView(plan, runs));
  });
}

interface VariantOptions extends Omit<BenchmarkOptions, 'rounds' | 'load'> {
  /** Replace the generated records. Each part is one message to a process. A load must not ask for more than there are. */
  readonly records?: readonly (readonly LoadRecord[])[];
}

/** A started variant. Its process and topic are reused across runs, so that the process stays warmed up. */
export interface Variant {
  readonly plan: BenchmarkVariantPlan;
  readonly measure: (load: BenchmarkLoad) => Promise<RunMetrics>;
}

/** Starts a temporary cluster with a process and a topic for each variant, awaits `use`, and removes them again. */
export function withVariants<T>(
  run: Run,
  options: VariantOptions,
  use: (variants: readonly Variant[]) => Promise<T>,
): Promise<T> {
  return run.withCluster({ brokerCount: options.brokers }, (clusterRun) =>
    runVariants(clusterRun, options, use),
  );
}

async function runVariants<T>(
  run: Run,
  {
    experiment,
    contenders,
    partitions,
    brokers = 1,
    replicationFactor,
    injectFault,
    records = [],
  }: VariantOptions,
  use: (variants: readonly Variant[]) => Promise<T>,
): Promise<T> {
  const replicas = assignReplicas(partitions, brokers, replicationFactor);
  const clientIds = new Set<string>();
  let removeFault: Cancel | undefined;
  const starts = contenders.map(async (plan): Promise<Variant> => {
    const { id, config, release } = plan;
    const name = `${experiment}-${id}`;
    const topic = `experiment-${name}`;
    await run.lab.cluster.admin.createTopic({ name: topic, partitions, overrides: {}, replicas });
    const { process, ready } = await run.startProducer({
      name,
      topic,
      config,
      profile: '4.x',
      release,
      reportsBatches: false,
    });
    await run.task.race(ready);
    for (const part of records)
      await run.task.race(process.command({ kind: 'addLoadRecords', records: part }));
    clientIds.add(process.clientId);
    return { plan, measure: (load) => run.task.race(measureLoad(run, process, partitions, load)) };
  });
  try {
    const variants = await Promise.all(starts);
    removeFault = injectFault?.(run.lab.cluster, clientIds);
    return await use(variants);
  } finally {
    removeFault?.();
    await Promise.allSettled(starts);
  }
}

/** The totals of the appends to one topic. */
interface Appends {
  batches: number;
  bytes: number;
  records: number;
  readonly recordsByPartition: number[];
}

async function measureLoad(
  run: Run,
  process: LabProcess,
  partitions: number,
  { warmupCount = 0, ...load }: BenchmarkLoad,
): Promise<RunMetrics> {
  // Warm up in a separate load, and wait for its appends, so that they are not counted.
  if (warmupCount > 0)
    await measureLoad(run, process, partitions, { ...load, ratePerSecond: 0, count: warmupCount });
  const recordsByPartition = new Array<number>(partitions).fill(0);
  const written: Appends = { batches: 0, bytes: 0, records: 0, recordsByPartition };
  // Counts the appends as they happen, because the journal would drop events during a long load.
  const unsubscribe = run.lab.bus.subscribe(({ type, data }) => {
    if (type !== 'log.appended' || data.topic !== process.settings.topic) return;
    written.batches++;
    written.bytes += data.size;
    written.records += data.recordCount;
    recordsByPartition[data.partition] = (recordsByPartition[data.partition] ?? 0) + data.recordCount;
  });
  try {
    const result = await sendLoad(process, load);
    await run.waitFor(() => written.records >= result.acknowledged, WRITE_WAIT_MS);
    return toRunMetrics(result, written);
  } finally {
    unsubscribe();
  }
}

function toRunMetrics(result: LoadResult, written: Appends): RunMetrics {
  const { acknowledged, failed, elapsedMs, latencyMs, cpuUserMs, cpuSystemMs, bytes, requests } = result;
  const { batches, bytes: bytesOnDisk, recordsByPartition } = written;
  return {
    acknowledged,
    failed,
    errors: Object.keys(result.errors),
    stored: written.records,
    batches,
    recordsPerSecond: (acknowledged * 1000) / elapsedMs,
    p50Ms: latencyMs.p50,
    p99Ms: latencyMs.p99,
    cpuMs: cpuUserMs + cpuSystemMs,
    requests,
    recordsPerBatch: written.records / batches,
    bytesOnDisk,
    ratio: bytes / bytesOnDisk,
    compressionRatio: result.uncompressedBytes / bytesOnDisk,
    recordsByPartition,
  };
}
