/** Sends the same records with several values of one producer setting, and measures each. */
import { requireNonNull } from '#core/base/assert.ts';
import { onAbort, type Task, type TaskControl } from '#core/base/task.ts';
import type { ComparePlan, CompareView } from '#core/lab-api/compare/compare-contract.ts';
import { countRecordBytes, LIST_BYTES_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LoadRecord } from '../../clients/producers/load-plan.ts';
import type { OutgoingRecord } from '../../clients/producers/producer-messages.ts';
import { withVariants } from '../benchmarks/run-benchmark.ts';
import type { LabContext } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { countPlannedRuns, measureRounds } from './measure-rounds.ts';
import { type BaseSettings, planVariants } from './plan-variants.ts';

const PACED_ROUND_SECONDS = 2;
const PATTERN_RECORDS = 5_000;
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
  // With one replica, acks=all would wait for no follower.
  const replicas = plan.setting === 'acks' ? 3 : 1;
  const topic = { partitions: plan.partitions, brokers: replicas, replicationFactor: replicas } as const;
  const report = (doneBytes: number, totalBytes: number) =>
    onProgress?.({ phase: 'compare', doneBytes, totalBytes });
  report(0, countPlannedRuns(plan));
  const { rounds, rows } = await withVariants(
    run,
    { experiment: 'compare', contenders: variants, ...topic, records: parts },
    (started) => measureRounds(run.lab.clock, started, { plan, workload }, report),
  );
  const noted = rows.map((row, index) => ({ ...row, configNotes: variants[index]?.configNotes ?? [] }));
  return { plan, producer, workload, rounds, replicas, ...stated, rows: noted };
}

/** Returns the records of one round, in parts. */
async function selectRecords(task: Task, source: RecordSource, { rate }: ComparePlan) {
  const isList = 'list' in source;
  const listed = isList ? source.list.length : PATTERN_RECORDS;
  const count = Math.min(listed, rate * PACED_ROUND_SECONDS || listed);
  const parts: LoadRecord[][] = [];
  let [records, keyed, bytes, hasDestinations] = [0, 0, 0, false];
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
    if (key !== null) keyed++;
    hasDestinations ||= topic !== undefined || typeof partition === 'number';
    await task.yieldIfDue();
  }
  const origin = isList
    ? ({ kind: 'list', fileName: source.fileName } as const)
    : ({ kind: 'pattern', fileName: null } as const);
  return { parts, workload: { ...origin, records, keyed, bytes, listed, hasDestinations } };
}
