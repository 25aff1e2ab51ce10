/**
 * A load generator similar to kafka-producer-perf-test.
 *
 * Unthrottled, it keeps up to `inFlightMax` records unacknowledged and yields to the event loop between sends. At a
 * fixed rate, each timer sends all records that are due, so a late timer catches up. In burst mode, it sends a burst in
 * one tick and waits for all acknowledgements.
 */

import { requireNonNull } from '#core/base/assert.ts';
import { type Clock, sleep } from '#core/base/clock.ts';
import type { CpuMeter } from '#core/base/cpu-meter.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ProducerRecord } from '#core/client/producer/producer.ts';
import { LatencyHistogram } from './latency-histogram.ts';
import type { LoadPlan, LoadResult } from './load-plan.ts';
import type { LoadState } from './load-state.ts';
import { type LoadRandom, LoadValues } from './load-values.ts';

/** Maximum records sent per event loop tick; more would delay response handling. */
const RECORDS_PER_TICK_MAX = 500;

/** The producer that sends a load, and the clock and counters that measure it. */
export interface LoadContext {
  readonly clock: Clock;
  readonly random: LoadRandom;
  readonly cpu: CpuMeter;
  readonly producer: KafkaProducer;
  readonly state: LoadState;
}

/** The counters of a load. */
interface LoadCounters {
  acknowledged: number;
  failed: number;
  bytes: number;
  readonly errors: Map<string, number>;
  readonly latency: LatencyHistogram;
}

/** Sends the load to `topic`; resolves when every record is acknowledged or has failed. */
export function runLoad(context: LoadContext, topic: string, plan: LoadPlan): Promise<LoadResult> {
  return new LoadRun(context, topic, plan).measure();
}

class LoadRun {
  readonly #context: LoadContext;
  readonly #plan: LoadPlan;
  readonly #nextRecord: () => ProducerRecord;
  readonly #counters = createCounters();
  #outstanding = 0;
  #onCapacity: (() => void) | undefined;

  constructor(context: LoadContext, topic: string, plan: LoadPlan) {
    this.#context = context;
    this.#plan = plan;
    if (plan.compressionEstimate) context.producer.setCompressionEstimate(topic, plan.compressionEstimate);
    const { records } = context.state;
    if (records.length === 0) {
      const values = new LoadValues(context.random, plan.valueKind, plan.valueSize);
      this.#nextRecord = () => ({ topic, key: null, value: values.next() });
      return;
    }
    const list = records.values();
    this.#nextRecord = () => requireNonNull(list.next().value, 'a record that was not sent yet');
  }

  async measure(): Promise<LoadResult> {
    const { clock, cpu, state } = this.#context;
    const { count = Number.POSITIVE_INFINITY, durationMs = Number.POSITIVE_INFINITY } = this.#plan;
    const { requests, uncompressedBytes } = state;
    const cpuBefore = cpu.usage();
    const startedMs = clock.monotonicMs();
    await this.#send({ count, untilMs: startedMs + durationMs });
    const elapsedMs = clock.monotonicMs() - startedMs;
    const cpuAfter = cpu.usage();
    const { acknowledged, failed, bytes, errors, latency } = this.#counters;
    return {
      acknowledged,
      failed,
      errors: Object.fromEntries(errors),
      elapsedMs,
      cpuUserMs: cpuAfter.userMs - cpuBefore.userMs,
      cpuSystemMs: cpuAfter.systemMs - cpuBefore.systemMs,
      latencyMs: latency.summary(),
      bytes,
      uncompressedBytes: state.uncompressedBytes - uncompressedBytes,
      requests: state.requests - requests,
    };
  }

  /** Sends up to `count` records until the monotonic time `untilMs`, and waits for the last acknowledgement. */
  async #send({ count, untilMs }: { readonly count: number; readonly untilMs: number }): Promise<void> {
    const { clock } = this.#context;
    const { burst } = this.#plan;
    if (burst !== undefined) return this.#sendInBursts({ count, untilMs, burst });
    const { ratePerSecond, inFlightMax } = this.#plan;
    const startedMs = clock.monotonicMs();
    let sent = 0;
    // A process that was descheduled for the whole duration still sends once, so that the run has measurements.
    while (sent < count && (sent === 0 || clock.monotonicMs() < untilMs)) {
      const due =
        ratePerSecond === 0
          ? count
          : Math.min(count, 1 + Math.floor(((clock.monotonicMs() - startedMs) * ratePerSecond) / 1000));
      const sendCount = Math.min(due - sent, inFlightMax - this.#outstanding, RECORDS_PER_TICK_MAX);
      for (let i = 0; i < sendCount; i++) this.#sendOne();
      sent += Math.max(sendCount, 0);
      if (this.#outstanding >= inFlightMax) await this.#waitForOutstanding(inFlightMax - 1);
      else if (sent < due) await sleep(clock, 0);
      else if (sent < count)
        await sleep(clock, startedMs + (sent * 1000) / ratePerSecond - clock.monotonicMs());
    }
    if (this.#outstanding === 0) return;
    const { producer } = this.#context;
    await Promise.all([this.#waitForOutstanding(0), producer.flush()]);
  }

  async #sendInBursts(plan: {
    readonly count: number;
    readonly untilMs: number;
    readonly burst: number;
  }): Promise<void> {
    const { count, untilMs, burst } = plan;
    for (let sent = 0; sent < count && this.#context.clock.monotonicMs() < untilMs; sent += burst) {
      for (let i = Math.min(burst, count - sent); i > 0; i--) this.#sendOne();
      await this.#waitForOutstanding(0);
    }
  }

  #sendOne(): void {
    const { producer, clock } = this.#context;
    const record = this.#nextRecord();
    this.#outstanding++;
    const counters = this.#counters;
    const sentMs = clock.monotonicMs();
    producer.send(record).then(
      () => {
        counters.acknowledged++;
        counters.bytes += record.value?.length ?? 0;
        counters.latency.record(clock.monotonicMs() - sentMs);
        this.#onSendCompleted();
      },
      (error: unknown) => {
        counters.failed++;
        const name = getErrorName(error);
        counters.errors.set(name, (counters.errors.get(name) ?? 0) + 1);
        this.#onSendCompleted();
      },
    );
  }

  #onSendCompleted(): void {
    this.#outstanding--;
    this.#onCapacity?.();
  }

  /** Resolves when at most `outstanding` records are unacknowledged. */
  #waitForOutstanding(outstanding: number): Promise<void> {
    return new Promise((resolve) => {
      this.#onCapacity = () => {
        if (this.#outstanding > outstanding) return;
        this.#onCapacity = undefined;
        resolve();
      };
      this.#onCapacity();
    });
  }
}

function createCounters(): LoadCounters {
  return { acknowledged: 0, failed: 0, bytes: 0, errors: new Map(), latency: new LatencyHistogram() };
}

/** Returns the Java exception name if there is one, otherwise the JavaScript error name. */
function getErrorName(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { exception } = error as { readonly exception?: unknown };
  return typeof exception === 'string' ? exception : error.name;
}
