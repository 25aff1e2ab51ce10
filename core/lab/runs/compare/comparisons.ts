/** Sends the same records with several values of one producer setting, and measures each. */
import { requireNonNull } from '#core/base/assert.ts';
import { onAbort, type Task, type TaskControl } from '#core/base/task.ts';
import {
  COMPARE_ROUNDS,
  type ComparePlan,
  type CompareRow,
  type CompareView,
  type CompareWorkload,
} from '#core/lab-api/compare/compare-contract.ts';
import { countRecordBytes, LIST_BYTES_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LoadRecord } from '../../clients/producers/load-plan.ts';
import type { OutgoingRecord } from '../../clients/producers/producer-messages.ts';
import type { BenchmarkVariantView } from '../benchmarks/benchmark-results.ts';
import { runBenchmark } from '../benchmarks/run-benchmark.ts';
import { computeSummaryStats } from '../benchmarks/summary-stats.ts';
import type { LabContext } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { type BaseSettings, planVariants } from './plan-variants.ts';

const PACED_ROUND_SECONDS = 2;
const PATTERN_RECORDS = 5_000;
/** A round with less than this is over within a few timer ticks. */
const TIMED_MIN = { records: 500, bytes: 512 * 1024, pacedRecords: 20, pacedSeconds: 0.1 };
/** Records reach a process in messages of about this size, because serialising one blocks the event loop. */
const PART_BYTES = 128 * 1024;

/** The records of a comparison: a list, or a function that makes the record with a one-based number. */
export type RecordSource =
  | { readonly list: readonly ListRecord[]; readonly fileName: string | null }
  | { readonly pattern: (number: number) => OutgoingRecord };

interface CompareInput extends Pick<CompareView, 'plan' | 'producer'> {
  readonly settings: BaseSettings;
  readonly source: RecordSource;
}

/** Runs one comparison at a time, and keeps the last result. */
export class Comparisons {
  latest: CompareView | null = null;
  readonly #runner: Runner;

  constructor(lab: LabContext) {
    this.#runner = new Runner(lab);
  }

  /**
   * Cancels an earlier comparison and runs this one. Its cluster and processes are gone when it settles.
   * @throws {LabError} CONFIG
   * @throws {TaskCancelledError}
   */
  run(input: CompareInput, { signal, onProgress }: TaskControl = {}): Promise<CompareView> {
    const run = this.#runner.begin();
    const removeListener = onAbort(signal, () => run.stop());
    return this.#runner.enqueue(async () => {
      try {
        const view = await compare(run, input, onProgress);
        run.task.throwIfCancelled();
        this.latest = view;
        return view;
      } catch (error) {
        // Stopping kills the processes, which fails whatever waits for them.
        run.task.throwIfCancelled();
        throw error;
      } finally {
        removeListener();
        run.stop();
      }
    });
  }

  /** Cancels the running comparison and forgets the last result. */
  async clear(): Promise<void> {
    await this.#runner.cancel();
    this.latest = null;
  }
}

async function compare(
  run: Run,
  input: CompareInput,
  onProgress: TaskControl['onProgress'],
): Promise<CompareView> {
  const { plan, producer } = input;
  const { variants, ...stated } = await planVariants(run.lab.cluster, plan, input.settings);
  const { parts, workload } = await selectRecords(run.task, input.source, plan);
  const count = workload.records;
  let doneBytes = 0;
  const report = () =>
    onProgress?.({ phase: 'compare', doneBytes: doneBytes++, totalBytes: variants.length * COMPARE_ROUNDS });
  report();
  const results = await runBenchmark(run, {
    experiment: 'compare',
    contenders: variants,
    partitions: plan.partitions,
    rounds: COMPARE_ROUNDS,
    records: parts,
    load: { count, warmupCount: count, ratePerSecond: plan.rate },
    onRun: report,
  });
  const rows = results.map((result, index) => ({
    value: requireNonNull(plan.values[index], 'the value'),
    configNotes: variants[index]?.configNotes ?? [],
    ...summarize(result, plan, workload),
  }));
  return { plan, producer, workload, ...stated, rows };
}

/** Returns the records of one round, in parts. */
async function selectRecords(task: Task, source: RecordSource, { rate }: ComparePlan) {
  const isList = 'list' in source;
  const listed = isList ? source.list.length : PATTERN_RECORDS;
  const count = Math.min(listed, rate * PACED_ROUND_SECONDS || listed);
  const parts: LoadRecord[][] = [];
  let [records, bytes, hasDestinations] = [0, 0, false];
  for (; records < count && bytes <= LIST_BYTES_MAX; records++) {
    const {
      topic,
      partition,
      key,
      value,
      headers = [],
    } = isList ? requireNonNull(source.list[records], 'the record') : source.pattern(records + 1);
    const record = { key, value, headers };
    if (bytes >= parts.length * PART_BYTES) parts.push([]);
    parts.at(-1)?.push(record);
    bytes += countRecordBytes(record);
    hasDestinations ||= topic !== undefined || typeof partition === 'number';
    await task.yieldIfDue();
  }
  const origin = isList
    ? ({ kind: 'list', fileName: source.fileName } as const)
    : ({ kind: 'pattern', fileName: null } as const);
  return { parts, workload: { ...origin, records, bytes, listed, hasDestinations } };
}

function summarize(
  { runs, summary }: BenchmarkVariantView,
  { rate }: ComparePlan,
  { records, bytes }: CompareWorkload,
): Omit<CompareRow, 'value' | 'configNotes'> {
  const stats = (read: (run: (typeof runs)[number]) => number) => computeSummaryStats(runs.map(read));
  const hasRecords = runs.every((run) => run.stored > 0 && run.acknowledged > 0);
  // If no partition has a second batch, only the end of the list closed the batches.
  const isFilled =
    hasRecords && stats((run) => run.batches - run.recordsByPartition.filter(Boolean).length).median > 0;
  const isSlowed = rate > 0 && records >= Math.max(TIMED_MIN.pacedRecords, rate * TIMED_MIN.pacedSeconds);
  const isTimed = hasRecords && (isSlowed || records >= TIMED_MIN.records || bytes >= TIMED_MIN.bytes);
  return {
    records: summary.stored,
    batches: summary.batches,
    requests: summary.requests,
    bytesOnDisk: summary.bytesOnDisk,
    recordsPerBatch: isFilled ? summary.recordsPerBatch : null,
    ratio: isFilled ? summary.compressionRatio : null,
    latencyMs: isTimed ? summary.p50Ms : null,
    recordsPerSecond: isTimed ? summary.recordsPerSecond : null,
    // With acks=0, a rejected record has no error.
    failed: stats((run) => Math.max(run.failed, records - run.stored)).max,
    errors: [...new Set(runs.flatMap((run) => run.errors))],
  };
}
