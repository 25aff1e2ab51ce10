import { sleep } from '#core/base/clock.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { buildProducerDiagram } from '#core/lab/views/diagrams/producer-diagram.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import { LONG_LINGER_MS, VISIBLE_VALUE_SIZE } from './producer-helpers.ts';

const RECORD_INTERVAL_MS = 20;
/** The longest linger.ms that `finish` waits for. Above it, `finish` calls flush(). */
const AWAITED_LINGER_MS_MAX = 10_000;

/** One producer of an example, with a topic of its own. */
interface ExamplePanel {
  readonly partitions?: number;
  readonly release?: string;
  /** Overrides the lesson's settings, and is shown in the panel's header. */
  readonly settings?: LessonSettings;
}

/** Records with the values `record1`, `record2`, …, padded to `size` bytes and followed by `body`. */
interface ExampleRecords {
  readonly count?: number;
  readonly key?: string | null;
  readonly size?: number;
  readonly body?: string;
}

/**
 * Sends the same few records from one or two producers, so that a lesson can show each record in the producer diagram.
 * Unless linger.ms is set, batches stay open until they are full or `finish` is called, however slow the machine is.
 */
export class BatchingExample {
  readonly processes: readonly LabProcess[];
  readonly #context: ScenarioContext;
  #recordCount = 0;

  /** Starts the producers and adds their panels, which are shown during `steps`. */
  static async start(
    context: ScenarioContext,
    steps: readonly string[],
    panels: { readonly [id: string]: ExamplePanel },
  ): Promise<BatchingExample> {
    const processes: LabProcess[] = [];
    for (const [name, { partitions = 1, release, settings = {} }] of Object.entries(panels)) {
      const topic = await context.createTopic(name, { partitions });
      const config = { 'linger.ms': String(LONG_LINGER_MS), ...context.settings, ...settings };
      const process = await context.startReadyProducer({ name, topic, config, release });
      context.addPanel(name, { clients: [process], topics: [topic], settings, steps });
      processes.push(process);
    }
    return new BatchingExample(context, processes);
  }

  private constructor(context: ScenarioContext, processes: readonly LabProcess[]) {
    this.#context = context;
    this.processes = processes;
  }

  /** Returns the diagram of each producer that has appended a record. */
  buildDiagrams(): readonly ProducerDiagramView[] {
    const { history } = this.#context.lab;
    return this.processes.flatMap(
      ({ clientId }) => buildProducerDiagram(history, { clientIds: [clientId], topics: [] }) ?? [],
    );
  }

  /** Sends records in one event loop tick and waits until they are in batches. */
  async append({
    count = 1,
    key = null,
    size = VISIBLE_VALUE_SIZE,
    body = '',
  }: ExampleRecords = {}): Promise<void> {
    const template = { key, value: `record{n}${' '.repeat(size - 'record1'.length)}${body}`, headers: [] };
    await Promise.all(
      this.processes.map((process) => process.command({ kind: 'sendAsync', count, template })),
    );
    this.#recordCount += count;
    await this.#waitFor(({ accumulator }) => accumulator.appendedRecords === this.#recordCount);
  }

  /** Sends records one by one. After each, waits until every batch that is ready to send has completed. */
  async send({ count = 1, ...record }: ExampleRecords = {}): Promise<void> {
    for (let i = 0; i < count; i++) {
      await this.append(record);
      await this.settle();
      await sleep(this.#context.lab.clock, RECORD_INTERVAL_MS);
    }
  }

  /** Waits until every batch has completed or is waiting for more records. Batches of `heldPartition` are ignored. */
  settle(heldPartition?: number): Promise<void> {
    return this.#waitFor((view) =>
      view.batches.every((batch) => batch.partition === heldPartition || !isReadyOrInFlight(batch, view)),
    );
  }

  /** Waits until every batch has completed. Calls flush() if linger.ms is too long to wait for. */
  async finish(): Promise<void> {
    // Flush together, so that the waiting times of compared producers are comparable.
    await Promise.all(
      this.processes
        .filter(({ settings }) => Number(settings.config['linger.ms']) > AWAITED_LINGER_MS_MAX)
        .map((process) => process.command({ kind: 'flush' })),
    );
    await this.#waitFor(({ accumulator }) => accumulator.reservedBytes === 0);
  }

  async #waitFor(isReached: (view: ProducerDiagramView) => boolean): Promise<void> {
    await this.#context.eventually(
      () => this.buildDiagrams().filter(isReached).length === this.processes.length,
      'The producer did not report its batches.',
    );
  }
}

function isReadyOrInFlight(
  { state, filledBytes }: ProducerBatchView,
  { accumulator }: ProducerDiagramView,
): boolean {
  if (state === 'open') return accumulator.lingerMs === 0 || filledBytes === accumulator.batchSize;
  return state === 'closed' || state === 'inFlight';
}
