import { assert, unreachable } from '#core/base/assert.ts';
import type { Cancel } from '#core/base/clock.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { DemoAction, DemoRole } from '#core/lab-api/views/demo-views.ts';
import type { PartitionedRecord } from '../lab-clients.ts';
import type { LabProcess } from '../producers/lab-process.ts';
import type { DemoContext } from './demo-context.ts';
import { type ClientRecord, DemoRecorder } from './demo-recorder.ts';
import type { DemoObservation, ObservedProducer } from './observation.ts';
import { FIRST_ORDERS, OPEN_ORDERS, ZOMBIE_ORDERS } from './orders.ts';

const SERVICE = 'order-service';
/** The default of transaction.max.timeout.ms, so that a speaker can stop and talk. */
const TRANSACTION_TIMEOUT_MS = 900_000;

/** The fields of `DemoProducer` that a restart resets. */
const INITIAL_STATE = { isBusy: false, exception: undefined, initRetries: 0, wasRejected: false };

interface DemoProducer extends ClientRecord {
  readonly process: LabProcess;
  isBusy: boolean;
  exception: string | undefined;
}

/** One run of the demo: its topic, transactional ID and producers. Performs actions and reports the observed state. */
export class DemoRun {
  readonly startedAtMs: number;
  readonly topic: string;
  readonly transactionalId: string;
  /** Stops recording. The run's resources are removed with the demo workspace. */
  readonly close: Cancel;
  readonly #lab: DemoContext;
  readonly #recorder: DemoRecorder;
  readonly #producers: DemoProducer[] = [];
  #isTopicDeleted = false;

  /** Creates an empty topic and reserves a transactional ID in the demo workspace. */
  constructor(lab: DemoContext) {
    this.#lab = lab;
    this.startedAtMs = lab.clock.nowMs();
    this.topic = lab.workspaces.createTopic('demo', { name: 'demo-orders', partitions: 2, overrides: {} });
    this.transactionalId = lab.workspaces.reserveTransactionalId('demo', `demo-${SERVICE}`);
    this.#recorder = new DemoRecorder(this.topic, this.transactionalId, (clientId) =>
      this.#producers.find(({ process }) => process.clientId === clientId),
    );
    this.close = lab.bus.subscribe((event) => this.#onEvent(event));
  }

  /** Returns the process in a role, or undefined if it has not been started. */
  findProcess(role: DemoRole): LabProcess | undefined {
    return this.#findProducer(role)?.process;
  }

  /** Returns the current state of the run. */
  observe(): DemoObservation {
    const { topic, transactionalId } = this;
    const { transactions, rejection, isIdTaken } = this.#recorder;
    return {
      topic,
      transactionalId,
      log: this.#isTopicDeleted ? undefined : this.#lab.getLogs(topic)[0],
      consumerPosition: this.#lab.delivery(topic, 0, 'read_committed')?.position,
      coordinator: this.#lab.transaction(transactionalId),
      producers: this.#producers.map(observeProducer),
      transactions,
      rejection,
      isIdTaken,
    };
  }

  /**
   * Starts an action. Does not wait for the producer's requests, because the process can be paused at any time.
   *
   * @throws {LabError} If a process cannot be spawned or has just exited.
   */
  async perform({ kind, producer: role }: DemoAction): Promise<void> {
    if (kind === 'start') return this.#start(role);
    const producer = this.#findProducer(role);
    assert(producer !== undefined, 'actions are offered only for started producers');
    const { process } = producer;
    switch (kind) {
      case 'kill':
        return process.kill();
      case 'pause':
        await process.pause();
        return;
      case 'resume':
        return process.resume();
      case 'restart':
        await this.#lab.processes.restart(process);
        return;
      case 'skipToTimeout':
        return this.#lab.skipToTimeout(this.transactionalId);
      case 'open':
        return this.#track(producer, this.#leaveOpen(process));
      case 'commit':
        return this.#track(producer, this.#commitNext(process));
      case 'send':
        return this.#track(producer, sendAsZombie(process));
      default:
        return unreachable(kind);
    }
  }

  async #start(role: DemoRole): Promise<void> {
    const settings = {
      name: SERVICE,
      transactionalId: this.transactionalId,
      topic: this.topic,
      recordsPerTransaction: OPEN_ORDERS.length,
      transactionsPerSecond: 0,
      transactionTimeoutMs: TRANSACTION_TIMEOUT_MS,
      // Keeps records that are sent together in one batch.
      config: { 'linger.ms': '20' },
    };
    const { process, ready } = await this.#lab.processes.start(settings, { workspace: 'demo' });
    const producer = { role, process, initCount: 0, ...INITIAL_STATE };
    this.#producers.push(producer);
    this.#track(producer, role === 'A' ? ready.then(() => this.#leaveOpen(process)) : ready);
  }

  async #leaveOpen(process: LabProcess): Promise<void> {
    if (!this.#hasCommitted()) await this.#commitNext(process);
    await send(process, OPEN_ORDERS);
  }

  /** Commits the first orders that are not committed yet, as an application that resumes from its input would. */
  async #commitNext(process: LabProcess): Promise<void> {
    await send(process, this.#hasCommitted() ? OPEN_ORDERS : FIRST_ORDERS);
    await process.command({ kind: 'commit' });
  }

  #hasCommitted(): boolean {
    return this.#recorder.transactions.some(({ status }) => status === 'committed');
  }

  /** Marks a producer as busy until `step` settles. A failure becomes part of the observed state. */
  #track(producer: DemoProducer, step: Promise<unknown>): void {
    producer.isBusy = true;
    void step
      .catch((error: unknown) => {
        producer.exception =
          error instanceof LabError ? (error.failure.exception ?? error.failure.code) : String(error);
      })
      .then(() => {
        producer.isBusy = false;
        this.#lab.bus.publish('demo.changed', {});
      });
  }

  #findProducer(role: DemoRole): DemoProducer | undefined {
    return this.#producers.find((producer) => producer.role === role);
  }

  #onEvent(event: AnyEvent): void {
    const { type, data } = event;
    this.#recorder.record(event);
    if (type === 'topic.deleted' && data.topic === this.topic) this.#isTopicDeleted = true;
    if (type === 'process.started') {
      const restarted = this.#producers.find(({ process }) => process.id === data.process);
      if (restarted !== undefined) Object.assign(restarted, INITIAL_STATE);
    }
  }
}

function observeProducer({ process, initCount, ...recorded }: DemoProducer): ObservedProducer {
  const { state, reportedState } = process;
  return {
    ...recorded,
    state,
    osPid: process.osPid ?? undefined,
    epoch:
      state === 'starting' || reportedState === undefined || reportedState.producerEpoch < 0
        ? undefined
        : reportedState.producerEpoch,
    isRestarted: initCount > 1,
  };
}

/** Sends records, beginning a transaction first unless the client has one open. */
async function send(process: LabProcess, records: readonly PartitionedRecord[]): Promise<void> {
  if (process.reportedState?.state === 'READY') await process.command({ kind: 'begin' });
  await process.command({ kind: 'send', count: 0, records });
}

/** Sends a batch and aborts on an abortable error, as the KafkaProducer documentation recommends. */
async function sendAsZombie(process: LabProcess): Promise<void> {
  try {
    await send(process, ZOMBIE_ORDERS);
  } catch (error) {
    if (process.reportedState?.state !== 'ABORTABLE_ERROR') throw error;
    await process.command({ kind: 'abort' });
  }
}
