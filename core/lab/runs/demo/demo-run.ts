import { assert, unreachable } from '#core/base/assert.ts';
import { PRESENT, type Seq, Timeline } from '#core/history/timeline.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { DemoAction, DemoRole } from '#core/lab-api/views/demo-views.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import { skipToTransactionTimeout } from '../../sandbox/skip-time.ts';
import { runTransaction, sendOrAbort } from '../producer-actions.ts';
import type { Run } from '../runner.ts';
import { type DemoScope, observeResponses, observeRun } from './demo-history.ts';
import { DemoPoller } from './demo-poller.ts';
import type { DemoObservation, ObservedComparison, ObservedProducer } from './observation.ts';
import { FIRST_ORDERS, OPEN_ORDERS, PRODUCER, SECOND_ORDERS, ZOMBIE_ORDERS } from './order-service.ts';
import { playUnfencedRun, prepareUnfencedRun, type UnfencedNames } from './unfenced-run.ts';

/** The state of the commands that the demo last gave to a producer. */
interface StepProgress {
  readonly isBusy: boolean;
  /** The exception that ended them, and the OS process that it concerns. */
  readonly failure?: { readonly exception: string; readonly osPid: number | null } | undefined;
}

type RunStart = Pick<RecordedRun, 'sinceSeq' | 'startedAtMs'>;

interface DemoProducer {
  readonly role: DemoRole;
  readonly process: LabProcess;
  readonly progress: Timeline<StepProgress>;
}

/** Returns the preferred transactional ID of a run. Each has its own, because Kafka would keep the PID of an ID that is used again. */
export function formatTransactionalId(runNumber: number): string {
  return `demo-${PRODUCER.name}${runNumber > 1 ? `-${runNumber}` : ''}`;
}

/** One run of the demo: its topic, transactional ID and producers. Performs actions and reports the observed state. */
export class DemoRun {
  readonly run: Run;
  readonly topic: string;
  readonly transactionalId: string;
  readonly #runStart: RunStart;
  readonly #roles = new Map<string, DemoRole>();
  readonly #runNumber: number;
  readonly #scope: DemoScope;
  readonly #poller: DemoPoller | undefined;
  /** The poller's results, which a remote cluster's history does not contain. */
  readonly #polled = new Timeline<ReturnType<DemoPoller['observe']>>();
  readonly #producers: DemoProducer[] = [];
  readonly #comparison = new Timeline<ObservedComparison>();
  #unfenced: UnfencedNames | undefined;
  /** Distinguishes the run's topic from a later one of the same name. */
  #topicId: string | undefined;

  /**
   * Reserves a transactional ID. `topic` must be empty.
   *
   * @param runNumber Counts from 1.
   */
  constructor(run: Run, start: RunStart, topic: string, runNumber: number) {
    this.run = run;
    this.#runStart = start;
    this.topic = topic;
    this.#runNumber = runNumber;
    this.transactionalId = run.lab.workspaces.reserveDemoTransactionalId(formatTransactionalId(runNumber));
    this.#scope = {
      startSeq: run.lab.history.last,
      topic,
      transactionalId: this.transactionalId,
      roles: this.#roles,
    };
    if (run.lab.cluster.brokerEvents === undefined) this.#poller = new DemoPoller(run, this.#scope);
  }

  /** Its topic and, once that has started, the topic of the run without fencing. */
  get topics(): readonly string[] {
    return this.#unfenced ? [this.topic, this.#unfenced.topic] : [this.topic];
  }

  /** The value by which stories, exports and drafts refer to the run. */
  get recorded(): RecordedRun {
    return { id: 'demo', topics: this.topics, ...this.#runStart };
  }

  /** Returns the process in a role, or undefined if it has not been started. */
  findProcess(role: DemoRole): LabProcess | undefined {
    return this.#findProducer(role)?.process;
  }

  /** Returns the state of the run at a position. */
  observe(at: Seq = PRESENT): DemoObservation {
    const { topic, transactionalId } = this;
    const { history, cluster } = this.run.lab;
    const isPresent = at === PRESENT;
    const partition = { topic, partition: 0 };
    const [current] = cluster.metadata.partitions(topic);
    this.#topicId ??= current?.topicId;
    const log = isPresent ? current : history.cluster.findPartition(partition, at);
    const topicId = isPresent ? current?.topicId : history.cluster.findTopic(topic, at)?.id;
    if (isPresent && this.#poller !== undefined) {
      this.#polled.set(history.last, this.#poller.observe());
      this.#polled.trim(history.first);
    }
    return {
      topic,
      transactionalId,
      consumerPosition: history.deliveries.find(partition, 'read_committed', at)?.position,
      log: topicId === this.#topicId ? log : undefined,
      coordinator: isPresent
        ? cluster.metadata.transaction(transactionalId)
        : history.cluster.transactionalIds.get(transactionalId, at),
      producers: this.#producers.flatMap((producer) => this.#observeProducer(producer, at) ?? []),
      ...observeRun(history, this.#scope, at),
      isRerun: this.#runNumber > 1,
      comparison: this.#comparison.at(at),
      mustAwaitTimeout: cluster.control === undefined,
      ...this.#polled.at(at),
    };
  }

  /** Returns true if the lab's consumers have received what they can of the run's latest transaction. */
  isDelivered(): boolean {
    const { history, cluster } = this.run.lab;
    const copies = history.transactions.findLatest(this.transactionalId, PRESENT)?.copies ?? [];
    return copies.every(({ append }) => {
      const { lastStableOffset = 0, highWatermark = 0 } = cluster.metadata.partition(append) ?? {};
      const hasRead = (isolation: 'read_committed' | 'read_uncommitted', limit: number) =>
        (history.deliveries.find(append, isolation)?.position ?? Infinity) >=
        Math.min(limit, append.lastOffset + 1);
      return hasRead('read_committed', lastStableOffset) && hasRead('read_uncommitted', highWatermark);
    });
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
        await this.run.lab.processes.restart(process);
        return;
      case 'skipToTimeout':
        return skipToTransactionTimeout(this.run.lab, this.transactionalId);
      case 'open':
        return this.#track(producer, this.#leaveOpen(process));
      case 'commit':
        return this.#track(producer, this.#commitNext(process));
      case 'send':
        return this.#track(producer, sendOrAbort(process, ZOMBIE_ORDERS));
      case 'compare':
        return this.#compare();
      default:
        return unreachable(kind);
    }
  }

  async #start(role: DemoRole): Promise<void> {
    const settings = { ...PRODUCER, transactionalId: this.transactionalId, topic: this.topic };
    const { process, ready } = await this.run.startProducer(settings, 'demo');
    const producer = { role, process, progress: new Timeline<StepProgress>() };
    this.#roles.set(process.id, role);
    this.#producers.push(producer);
    this.#track(producer, role === 'A' ? ready.then(() => this.#leaveOpen(process)) : ready);
  }

  async #compare(): Promise<void> {
    const names = await prepareUnfencedRun(this.run, formatTransactionalId(this.#runNumber));
    this.#unfenced = names;
    const update = (value: ObservedComparison) => this.#record(this.#comparison, value);
    update({ situation: 'comparing' });
    void playUnfencedRun(this.run, names).then(
      () => update({ situation: 'compared' }),
      (error: unknown) => update({ situation: 'notCompared', exception: nameError(error) }),
    );
  }

  #record<T>(timeline: Timeline<T>, value: T): void {
    const { bus } = this.run.lab;
    timeline.set(bus.seq + 1, value);
    bus.publish('demo.changed', {});
  }

  async #leaveOpen(process: LabProcess): Promise<void> {
    if (!this.#hasCommitted()) await this.#commitNext(process);
    await runTransaction(process, OPEN_ORDERS, 'open');
  }

  /** Commits the first orders that are not committed yet, as an application that resumes from its input would. */
  async #commitNext(process: LabProcess): Promise<void> {
    await runTransaction(process, this.#hasCommitted() ? SECOND_ORDERS : FIRST_ORDERS, 'commit');
  }

  #hasCommitted(): boolean {
    return this.observe().transactions.some(({ status }) => status === 'committed');
  }

  /** Marks a producer as busy until `step` settles. A failure becomes part of the observed state. */
  #track({ process, progress }: DemoProducer, step: Promise<unknown>): void {
    const update = (value: StepProgress) => this.#record(progress, value);
    const { osPid } = process;
    update({ isBusy: true });
    void step.then(
      () => update({ isBusy: false }),
      (error: unknown) => update({ isBusy: false, failure: { exception: nameError(error), osPid } }),
    );
  }

  #findProducer(role: DemoRole): DemoProducer | undefined {
    return this.#producers.find((producer) => producer.role === role);
  }

  #observeProducer({ role, process, progress }: DemoProducer, at: Seq): ObservedProducer | undefined {
    const { history } = this.run.lab;
    const recorded = history.processes.find(process.id, at);
    if (recorded === undefined) return undefined;
    const { change, reported, osPid } = recorded;
    const { isBusy = false, failure } = progress.at(at) ?? {};
    const state = change?.state ?? 'starting';
    const epoch = reported?.producerEpoch ?? -1;
    const { takeover, timeout } = history.epochs.findEndings(reported?.producerId ?? -1, epoch, at);
    return {
      role,
      state,
      isBusy,
      exception: failure?.osPid === osPid ? failure.exception : undefined,
      osPid: osPid ?? undefined,
      unexpectedExit: change?.isUnexpected ? { code: change.exitCode, signal: change.signal } : undefined,
      epoch: state === 'starting' || epoch < 0 ? undefined : epoch,
      fencedBy: (takeover ?? timeout)?.cause,
      ...observeResponses(history, this.#scope, process.id, at),
    };
  }
}

function nameError(error: unknown): string {
  return error instanceof LabError ? (error.failure.exception ?? error.failure.code) : String(error);
}
