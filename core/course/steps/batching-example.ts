import { requireNonNull } from '#core/base/assert.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { buildProducerDiagram } from '#core/lab/views/diagrams/producer-diagram.ts';
import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import { LONG_LINGER_MS, VISIBLE_VALUE_SIZE } from './producer-helpers.ts';

/**
 * Sends a few keyless records and follows them through the producer's batches. Unless linger.ms is set, batches stay open until
 * they are full or flushed, however slow the machine is.
 */
export class BatchingExample {
  readonly process: LabProcess;
  readonly #context: ScriptContext;
  #recordCount = 0;

  /** Starts a producer on a new topic, `orders`. */
  static async start(
    context: ScriptContext,
    settings: { readonly [config: string]: string },
    partitions = 1,
  ): Promise<BatchingExample> {
    const topic = await context.createTopic('orders', { partitions });
    const config = { 'linger.ms': String(LONG_LINGER_MS), ...settings };
    return new BatchingExample(
      context,
      await context.startReadyProducer({ name: 'producer', topic, config }),
    );
  }

  private constructor(context: ScriptContext, process: LabProcess) {
    this.#context = context;
    this.process = process;
  }

  /** The producer's recorded state. It exists once a record has been appended. */
  get view(): ProducerDiagramView {
    return requireNonNull(this.#findView(), 'an appended record');
  }

  /** Sends `record1`, `record2`, …, padded to `size` bytes and followed by `body`, in one tick. Waits until they are in batches. */
  async append({ count = 1, size = VISIBLE_VALUE_SIZE, body = '' } = {}): Promise<void> {
    const template = {
      key: null,
      value: `record{n}${' '.repeat(size - 'record1'.length)}${body}`,
      headers: [],
    };
    await this.process.command({ kind: 'sendAsync', count, template });
    this.#recordCount += count;
    await this.waitFor(({ accumulator }) => accumulator.appendedRecords === this.#recordCount);
  }

  /** Waits until every batch has completed or is waiting for more records. */
  settle(): Promise<void> {
    return this.waitFor(({ batches }) =>
      batches.every(({ state }) => state !== 'closed' && state !== 'inFlight'),
    );
  }

  /** Waits until every batch has completed. Calls flush() unless linger.ms was set. */
  async finish(): Promise<void> {
    if (this.view.accumulator.lingerMs === LONG_LINGER_MS) await this.process.command({ kind: 'flush' });
    await this.waitFor(({ accumulator }) => accumulator.reservedBytes === 0);
  }

  /** Waits for a state of the producer. */
  async waitFor(isReached: (view: ProducerDiagramView) => boolean): Promise<void> {
    await this.#context.eventually(() => {
      const view = this.#findView();
      return view !== null && isReached(view);
    }, 'The producer did not report its batches.');
  }

  #findView(): ProducerDiagramView | null {
    return buildProducerDiagram(this.#context.lab.history, {
      clientIds: [this.process.clientId],
      topics: [],
    });
  }
}
