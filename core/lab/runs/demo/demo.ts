import { describeUncreatable } from '#core/doctor/rules/internal-topic-rules.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  type DemoAction,
  type DemoStep,
  type DemoView,
  isInProgress,
} from '#core/lab-api/views/demo-views.ts';
import {
  createStory,
  type Story,
  type StorySubject,
  toDemoFigure,
  toDemoNarration,
} from '#core/lab-api/views/story-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { findUncreatableTopic } from '../../diagnosis/find-uncreatable-topic.ts';
import type { LabContext } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { DemoRun, formatTransactionalId } from './demo-run.ts';
import { narrate, narrateIntroduction } from './narrate.ts';
import { TOPIC, ZOMBIE_ORDERS } from './order-service.ts';

/** The fencing demo. Owns the current run and the narration of its steps, so that all windows share them and a reload loses nothing. */
export class Demo {
  /** The `sinceSeq` of each run, oldest first. The notes on an earlier run's steps belong only to that run's file. */
  readonly runStarts: Seq[] = [];
  readonly #lab: LabContext;
  #demoRun: DemoRun | undefined;
  /** The last view of each step. */
  #stepViews: readonly DemoView[] = [];
  /** Counts only the runs that started a producer, and the current one. */
  #runNumber = 1;
  readonly #runner: Runner;
  readonly #saveRun: () => Promise<void> | undefined;

  /** @param saveRun Called before another run replaces the current one. If it rejects, the current run stays. */
  constructor(lab: LabContext, saveRun: () => Promise<void> | undefined) {
    this.#saveRun = saveRun;
    this.#lab = lab;
    this.#runner = new Runner(lab);
  }

  /** The run that is on screen, if there is one. */
  get currentRun(): RecordedRun | undefined {
    return this.#demoRun?.recorded;
  }

  /** Returns the current state. Creates nothing: a run begins with `act` or `reset`. @throws {LabError} READ_ONLY, CONFIG */
  describe(): Promise<DemoView> {
    return this.#runner.enqueue(async () =>
      this.#demoRun ? this.#capture(this.#demoRun) : this.#introduce(),
    );
  }

  /** Returns the view at a position, with the steps up to the one then in progress. @throws {LabError} NO_HISTORY if there is no run. */
  getEarlierView(at: Seq): DemoView {
    const views = this.#stepViews;
    const view = views.find(({ steps }) => steps.some(({ seq }) => seq >= at)) ?? views.at(-1);
    if (view === undefined || this.#demoRun === undefined)
      throw labError('NO_HISTORY', labMessage('lab.noHistory'), 'hint.showPresent');
    // A step's own view remains available after its position has left the history.
    return view.steps.at(-1)?.seq === at ? view : toView(this.#demoRun, at, view.steps);
  }

  /** Returns the steps of the current run. Undefined for another subject and, unless the demo is requested, before its first action. */
  findStory(subject: StorySubject | undefined): Story | undefined {
    if (subject === undefined ? this.#stepViews.length < 2 : subject !== 'demo') return undefined;
    const steps = this.#stepViews.map((view) => ({
      seq: Math.min(view.steps.at(-1)?.seq ?? 0, this.#lab.history.last),
      narration: toDemoNarration(view),
      figure: toDemoFigure(view),
    }));
    return createStory('demo', steps);
  }

  /** Removes the current run, even in the middle of a step, and starts a new one. @throws The error of `saveRun`. */
  reset(): Promise<DemoView> {
    return this.#runner.enqueue(async () => this.#capture(await this.#startRun()));
  }

  /** Ends the current run without starting another. Its data remains until the workspace is cleared. */
  async stop(): Promise<void> {
    await this.#runner.cancel();
    this.#forgetRun();
    this.#runNumber = 1;
  }

  /** Removes the current run and its data, even in the middle of a step. */
  async clear(): Promise<void> {
    await this.#runner.enqueue(() => this.#removeRun());
  }

  /**
   * Performs an action and returns the resulting state once it has settled. An action that is no longer offered is ignored, because
   * the state can change between drawing a button and clicking it.
   *
   * @throws {LabError} If the cluster cannot run transactions, or a process cannot be spawned.
   */
  async act(action: DemoAction): Promise<DemoView> {
    await this.#runner.enqueue(async () => {
      if (this.#demoRun === undefined && action.kind !== 'start') return;
      const demoRun = this.#demoRun ?? (await this.#startRun());
      this.#capture(demoRun);
      const { actions } = narrate(demoRun.observe());
      if (!actions.some(({ kind, producer }) => kind === action.kind && producer === action.producer)) return;
      try {
        await demoRun.perform(action);
      } catch (error) {
        if (!(error instanceof LabError && error.failure.code === 'PROCESS_ENDED')) throw error;
      }
    });
    const demoRun = this.#demoRun;
    await demoRun?.run.waitFor(() => isSettled(demoRun));
    return this.describe();
  }

  /** Returns the view before the first run, with the names that it would use. */
  async #introduce(): Promise<DemoView> {
    const { workspaces, bus } = this.#lab;
    await requireUsableCluster(this.#lab);
    return {
      ...narrateIntroduction({
        topic: workspaces.chooseDemoTopic(TOPIC.name),
        transactionalId: workspaces.chooseDemoTransactionalId(formatTransactionalId(this.#runNumber)),
      }),
      currentRun: null,
      processIds: { A: null, B: null },
      pendingKeys: [],
      steps: [{ situation: 'ready', producer: 'A', seq: bus.seq }],
    };
  }

  #forgetRun(): void {
    if (this.#demoRun?.findProcess('A') !== undefined) this.#runNumber++;
    this.#demoRun = undefined;
    this.#stepViews = [];
  }

  /** Stops the current run and deletes its data. Returns the `Run` that replaces it. */
  async #removeRun(): Promise<Run> {
    const run = this.#runner.begin();
    this.#forgetRun();
    await this.#lab.workspaces.clear('demo');
    return run;
  }

  async #startRun(): Promise<DemoRun> {
    const lab = this.#lab;
    await requireUsableCluster(lab);
    await this.#saveRun();
    const run = await this.#removeRun();
    run.task.throwIfCancelled();
    // The run starts after the previous run's data was deleted, because both runs use the same topic name.
    lab.stateReporter.flush();
    const start = { sinceSeq: lab.bus.seq, startedAtMs: lab.clock.nowMs() };
    const topic = await lab.workspaces.createDemoTopic(TOPIC);
    run.task.throwIfCancelled();
    const demoRun = new DemoRun(run, start, topic, this.#runNumber);
    this.#demoRun = demoRun;
    this.runStarts.push(start.sinceSeq);
    lab.bus.publish('demo.changed', {});
    return demoRun;
  }

  /** Returns the current view and stores it as that of the latest step. Returning to an earlier step drops the steps after it. */
  #capture(demoRun: DemoRun): DemoView {
    this.#lab.stateReporter.flush();
    for (const topic of demoRun.topics) this.#lab.watch(topic);
    const current = toView(demoRun, PRESENT, this.#stepViews.at(-1)?.steps ?? []);
    const { situation, values, steps } = current;
    // The run is saved after the shutdown, which must not become one of its steps.
    if (isInProgress(situation) || this.#lab.isStopped) return current;
    const view = {
      ...current,
      steps: moveToStep(steps, { situation, producer: values.producer, seq: this.#lab.bus.seq }),
    };
    this.#stepViews = [...this.#stepViews.slice(0, view.steps.length - 1), view];
    return view;
  }
}

/** Fails if the cluster is read-only or too old, or if its readable settings show that `initTransactions()` could only time out. */
async function requireUsableCluster(lab: LabContext): Promise<void> {
  lab.requireWritable();
  if (lab.cluster.metadata.canListTransactions?.() === false)
    throw labError('CONFIG', labMessage('lab.demoNeedsKafka3'), 'hint.useEmbeddedBroker');
  const uncreatable = await findUncreatableTopic(lab.cluster, TRANSACTION_STATE).catch(() => undefined);
  if (uncreatable === undefined) return;
  const { observation: message, advice: hint } = describeUncreatable(uncreatable);
  throw new LabError(createLabFailure({ code: 'CONFIG', exception: null, message, hint }));
}

function toView(demoRun: DemoRun, at: Seq, steps: readonly DemoStep[]): DemoView {
  const observed = demoRun.observe(at);
  const narration = narrate(observed);
  return {
    ...narration,
    currentRun: demoRun.recorded,
    processIds: { A: demoRun.findProcess('A')?.id ?? null, B: demoRun.findProcess('B')?.id ?? null },
    pendingKeys: narration.situation === 'zombie' ? ZOMBIE_ORDERS.map(({ key }) => key) : [],
    ...(narration.situation === 'compared' && { unfencedTopic: demoRun.topics[1] }),
    steps,
  };
}

function moveToStep(steps: readonly DemoStep[], step: DemoStep): readonly DemoStep[] {
  const index = steps.findIndex(
    ({ situation, producer }) => situation === step.situation && producer === step.producer,
  );
  return [...(index < 0 ? steps : steps.slice(0, index)), step];
}

/** Returns true when no step is in progress and the consumers have read as much of the demo's records as they can. */
function isSettled(demoRun: DemoRun): boolean {
  const observed = demoRun.observe();
  const { log, consumerPosition } = observed;
  if (isInProgress(narrate(observed).situation) || !demoRun.isDelivered()) return false;
  const marker = observed.transactions.findLast((transaction) => transaction.marker !== undefined)?.marker;
  if (log === undefined || consumerPosition === undefined || marker === undefined) return true;
  return consumerPosition >= Math.min(log.lastStableOffset, marker.offset + 1);
}
