import { sleep } from '#core/base/clock.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import type { Json } from '#core/events/events.ts';
import type { RunMetrics } from '#core/lab-api/views/experiment-views.ts';
import type { ClientMajorVersion } from '#core/lab-api/views/scenario-views.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import type { LoadPlan, LoadResult } from '../producers/load-plan.ts';
import { AppendCounter } from './append-counter.ts';
import type { ExperimentContext } from './experiment-context.ts';

/** Maximum wait for the broker to append records sent with acks=0. */
const WRITE_WAIT_MS = 5_000;

export interface BenchmarkVariantOptions {
  /** Identifies the variant in results and in its topic and process names. */
  readonly id: string;
  readonly experiment: string;
  readonly config: { readonly [key: string]: string };
  readonly profile: ClientMajorVersion;
  readonly release?: string;
  readonly partitions: number;
}

/**
 * One configuration in a benchmark, with its own producer process and topic. Both are reused across runs, so that the
 * process stays warmed up.
 */
export class BenchmarkVariant {
  readonly options: BenchmarkVariantOptions;
  readonly #context: ExperimentContext;
  readonly #topic: string;
  readonly #process: LabProcess;

  /** Creates the topic and starts the process. */
  static async start(
    context: ExperimentContext,
    options: BenchmarkVariantOptions,
  ): Promise<BenchmarkVariant> {
    const topic = context.workspaces.createTopic('experiment', {
      name: `experiment-${options.experiment}-${options.id}`,
      partitions: options.partitions,
      overrides: {},
    });
    const { process, ready } = await context.processes.start(
      {
        name: `${options.experiment}-${options.id}`,
        topic,
        transactionalId: null,
        recordsPerTransaction: 1,
        transactionsPerSecond: 0,
        transactionTimeoutMs: 60_000,
        config: options.config,
        profile: options.profile,
        release: options.release,
      },
      { workspace: 'experiment' },
    );
    const variant = new BenchmarkVariant(context, options, topic, process);
    try {
      await ready;
      return variant;
    } catch (error) {
      await variant.close();
      throw error;
    }
  }

  private constructor(
    context: ExperimentContext,
    options: BenchmarkVariantOptions,
    topic: string,
    process: LabProcess,
  ) {
    this.#context = context;
    this.options = options;
    this.#topic = topic;
    this.#process = process;
  }

  get clientId(): string {
    return this.#process.clientId;
  }

  /**
   * Runs the load once.
   * @throws {TaskCancelledError} If `signal` is aborted; the variant is then unusable.
   */
  async run(load: LoadPlan, signal?: AbortSignal): Promise<RunMetrics> {
    if (isAborted(signal)) throw new TaskCancelledError();
    const stop = (): void => void this.#process.kill();
    signal?.addEventListener('abort', stop);
    const { warmupCount = 0, ...measured } = load;
    try {
      // Warm up in a separate load, so that its appends are not counted.
      if (warmupCount > 0) await this.#load({ ...measured, ratePerSecond: 0, count: warmupCount });
      const written = new AppendCounter(this.#context.bus, this.#topic, this.options.partitions);
      try {
        const result = await this.#load(measured);
        await this.#waitForAppends(written, result.acknowledged);
        return toRunMetrics(result, written);
      } finally {
        written.close();
      }
    } catch (error) {
      throw isAborted(signal) ? new TaskCancelledError() : error;
    } finally {
      signal?.removeEventListener('abort', stop);
    }
  }

  async #load(load: LoadPlan): Promise<LoadResult> {
    return (await this.#process.request({ kind: 'load', load })) as LoadResult & Json;
  }

  /** Waits for the broker to append the records. With acks=0, the load finishes before that. */
  async #waitForAppends(written: AppendCounter, records: number): Promise<void> {
    const { clock } = this.#context;
    const untilMs = clock.monotonicMs() + WRITE_WAIT_MS;
    while (written.records < records && clock.monotonicMs() < untilMs) await sleep(clock, 5);
  }

  /** Kills the process and deletes the topic. */
  async close(): Promise<void> {
    await this.#context.processes.remove(this.#process);
    const { topics } = this.#context.broker;
    const topic = topics.get(this.#topic);
    if (topic !== undefined) topics.delete(topic);
  }
}

function isAborted(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true;
}

function toRunMetrics(result: LoadResult, written: AppendCounter): RunMetrics {
  const { acknowledged, failed, elapsedMs, latencyMs, cpuUserMs, cpuSystemMs, bytes, requests } = result;
  const { batches, bytes: bytesOnDisk, recordsByPartition } = written;
  return {
    acknowledged,
    failed,
    elapsedMs,
    recordsPerSecond: (acknowledged * 1000) / elapsedMs,
    megabytesPerSecond: bytes / 1000 / elapsedMs,
    p50Ms: latencyMs.p50,
    p90Ms: latencyMs.p90,
    p99Ms: latencyMs.p99,
    maxMs: latencyMs.max,
    cpuMs: cpuUserMs + cpuSystemMs,
    requests,
    batches,
    recordsPerBatch: written.records / batches,
    bytesOnDisk,
    ratio: bytes / bytesOnDisk,
    recordsByPartition,
  };
}
