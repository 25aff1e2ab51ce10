import { isExternalProcess } from '#core/base/external-process.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Entry } from '#core/history/entry.ts';
import {
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentStep,
  type Omission,
  STEP_ITEMS_MAX,
} from '#core/lab-api/experiment/experiment.ts';
import {
  continueAutoSends,
  findLaunched,
  findStepList,
  mergeRefreshed,
  withSentCounts,
} from '#core/lab-api/experiment/experiment-clients.ts';
import { addOutcomes, NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import type { StepAction, StepCall, StepInput } from '#core/lab-api/experiment/step-inputs.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { LIST_TOPICS_MAX } from '#core/lab-api/records/list-setting.ts';
import type { ProcessView, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { toLabelIndex } from '../clients/producers/process-manager.ts';
import type { ClusterTopic } from '../cluster/cluster.ts';
import { describeFailure } from '../cluster/describe-failure.ts';
import type { ObservedLab } from '../recording/lab-state.ts';
import {
  describeAutoSend,
  hasEnded,
  listAutoSends,
  listBusyClients,
  listOutOfSync,
  listWaiting,
} from './lab-condition.ts';
import { type OutcomeListener, OutcomeTracker } from './outcome-tracker.ts';
import { dateTopics, listClientTopics, listTopicNames, mergeTopics, toCreation } from './step-topics.ts';

/** A lab with its recorder. */
export type RecordingLab = ObservedLab & { readonly recorder: Recorder };

/** A command that is about to run. */
export interface Intent {
  readonly action: StepAction;
  /** The process IDs of the clients that it acts on. */
  readonly processIds?: readonly string[];
  /** Set if it gives its client a list, which is known only afterwards. */
  readonly listPosition?: number;
  /** Returns true afterwards if it changed nothing. */
  isVoid?(): boolean;
}

/** Follows the steps and their outcomes while they are recorded. */
export interface RecorderListener {
  /** `done` resolves with the process IDs of the clients that the step added, or with null if it proves to be no step. */
  onStep(step: ExperimentStep, done: Promise<readonly string[] | null>): void;
  readonly onOutcome: OutcomeListener;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };
type OpenStep = Writable<ExperimentStep>;

type StartedClient = Pick<ProcessView, 'id' | 'settings'>;

/** The steps that one command can add: its own, and one for each topic of its client. */
const SET_UP_ROOM = LIST_TOPICS_MAX + 3;
/** The calls that return the clients which they add. */
const STARTING_CALLS: readonly StepCall[] = [
  'producers.start',
  'producers.startSecondInstance',
  'consumers.start',
  'sandbox.load',
  'clients.restore',
];
/** The calls in which a client's own failure is an outcome. Any other failure means that the lab refused the command. */
const CLIENT_CALL = /^producers\.(begin|commit|abort|flush|send|sendTombstone|killInTransaction)$/;

/**
 * Records the sandbox's commands since the lab was started or emptied. A step lasts until the next begins, and has the outcome of that
 * time. A command is added when it arrives, because a stepped commit returns only after later steps, and is removed if the lab refuses it.
 */
export class Recorder {
  listener: RecorderListener | undefined;
  tracker: OutcomeTracker;
  readonly #lab: ObservedLab;
  /** The steps that create what the lab had before the first of the others. */
  #setUp: OpenStep[] = [];
  #steps: OpenStep[] = [];
  /** The steps whose commands have not returned, so that they are incomplete. A client's call can wait for the user, and is not among them. */
  readonly #running = new Set<OpenStep>();
  readonly #omissions = new Set<Omission>();
  /** The IDs of the topics that a step creates. */
  readonly #createdTopics = new Set<string>();
  #start: { readonly topicIds: ReadonlySet<string>; transactionVersion: TransactionVersion } | undefined;
  #lastEntry: Entry | undefined;
  /** The clients whose timeouts the latest step skips to. */
  #skipping: readonly string[] = [];
  /** The clients that were fenced or dead when the latest step began. */
  #endedIds: readonly string[] = [];
  #isClosed = false;

  constructor(lab: ObservedLab) {
    this.#lab = lab;
    this.tracker = this.#createTracker();
  }

  /** Returns the steps so far. After `close`, it returns those at that time. */
  read(): Experiment {
    const { cluster, processes } = this.#lab;
    if (!this.#isClosed) this.#endStep();
    // Letters are given in order.
    const setUp = this.#setUp.toSorted(
      (a, b) => toLabelIndex(a.started[0] ?? '') - toLabelIndex(b.started[0] ?? ''),
    );
    const steps = [...setUp, ...this.#steps].flatMap((step) => (this.#running.has(step) ? [] : { ...step }));
    return {
      brokerCount: cluster.control?.brokers().length === 3 ? 3 : 1,
      transactionVersion: this.#start?.transactionVersion ?? 2,
      steps: withSentCounts(steps, (id) => processes.lists.describeSent(id)),
      omissions: [...this.#omissions],
      countsReceived: true,
    };
  }

  /** Runs a command as the next step. */
  async record<Result>(intent: Intent, run: () => Result): Promise<Awaited<Result>> {
    const { action, processIds = [] } = intent;
    const step = this.#begin(intent);
    const isClientCall = CLIENT_CALL.test(action.call);
    const earlierTopicIds = isClientCall ? undefined : this.#listTopicIds();
    const { promise: finished, resolve: finish } = Promise.withResolvers<readonly string[] | null>();
    this.listener?.onStep(step, finished);
    if (!isClientCall) this.#running.add(step);
    try {
      const result = await run();
      this.#running.delete(step);
      // A change of a log that needs confirmation returns the reason instead.
      if (intent.isVoid?.() || typeof result === 'string') this.#remove(step);
      else finish(earlierTopicIds ? this.#complete(step, intent, result, earlierTopicIds) : []);
      return result;
    } catch (error) {
      const { code, exception } = describeFailure(error);
      if (isClientCall && (exception !== null || code === 'PROCESS_ENDED')) finish([]);
      else this.#remove(step);
      if (isClientCall && exception !== null) this.tracker.addError(processIds[0] ?? null, exception);
      throw error;
    } finally {
      this.#running.delete(step);
      finish(null);
    }
  }

  /** Adds a step whose command has already run. */
  add(intent: Intent): void {
    const step = this.#begin(intent);
    this.listener?.onStep(step, Promise.resolve([]));
    this.#complete(step, intent, undefined, this.#listTopicIds());
  }

  /** Returns the clients that are still at work, or undefined if the lab has settled. Without any, a command has yet to return. */
  findBusy(timedOutId?: string): readonly string[] | undefined {
    const busy = listBusyClients(this.#lab, this.tracker, timedOutId);
    return busy.length + this.#running.size > 0 ? busy : undefined;
  }

  /** True until the lab's own commands have returned. A client's call does not count. */
  get hasRunningCommand(): boolean {
    return this.#running.size > 0;
  }

  /** Notes something that running the experiment again would not repeat. */
  omit(omission: Omission): void {
    this.#omissions.add(omission);
  }

  /** Reads an event that the history has just received, and its entries. */
  handle({ type, data }: AnyEvent): void {
    if (this.#start === undefined) return;
    if (type === 'process.polled') this.tracker.addReceived(data.process, data.recordCount);
    if (type === 'frame.exchanged' && data.api === 'Metadata') this.#onMetadata(data.clientId);
    const entries = this.#lab.history.listEntriesAfter(this.#lastEntry);
    this.#lastEntry = entries.at(-1) ?? this.#lastEntry;
    for (const entry of entries) {
      if (entry.kind === 'transactionChanged' && entry.decision?.seq === entry.seq) {
        const { processId = null, transactionalId } = entry.transaction ?? {};
        if (entry.decision.cause === 'timeout')
          this.#onTimeout('transactions.skipToTimeout', processId, transactionalId);
      } else if (entry.kind === 'sessionExpired') this.#onSessionExpired(entry);
      else if (entry.kind === 'requestReceived' && isExternalProcess(entry.request.processId ?? ''))
        this.omit('external');
      this.tracker.handle(entry);
    }
  }

  /** Ends the last step, before the lab's shutdown kills its clients. */
  close(): void {
    this.#endStep();
    this.#isClosed = true;
  }

  /** Begins another experiment. */
  clear(): void {
    this.#setUp = [];
    this.#steps = [];
    this.#start = undefined;
    this.tracker = this.#createTracker();
    for (const each of [this.#omissions, this.#createdTopics, this.#lab.processes.lists.heldIds])
      each.clear();
  }

  #createTracker(): OutcomeTracker {
    return new OutcomeTracker(this.#lab.history, (change) => {
      const step = this.#steps.at(-1);
      if (step && this.#isRecording) step.outcome = addOutcomes(step.outcome, change);
      for (const letter of change.fenced ?? []) this.#onFenced(letter);
      this.listener?.onOutcome(change);
    });
  }

  /** Notes when a client learns of added partitions, because it sends keys to other partitions from then on. */
  #onMetadata(clientId: string | null): void {
    const processId = this.#lab.processes.findProcessId(clientId) ?? '';
    const step = this.#steps.at(-1);
    if (this.tracker.stale.delete(processId) && step && this.#isRecording)
      step.refreshed = mergeRefreshed(step.refreshed, [toProcessLabel(processId)]);
  }

  /** Gives the previous step what an auto-send committed while its successor was starting, because the player performs a step before it sends. */
  #onFenced(letter: string): void {
    const [previous, step] = this.#steps.slice(-2);
    const client = this.#lab.processes.all().find(({ label }) => label === letter);
    const wasOn = previous?.autoSends?.some(({ process }) => process === letter);
    if (!previous || !step || !client || !wasOn || !this.#isRecording) return;
    const progress = describeAutoSend(client);
    const isSending = progress.isSending || client.state === 'fenced';
    previous.autoSends = continueAutoSends(previous.autoSends, [{ ...progress, isSending }]);
    const records = step.outcome.records.filter(
      (row) => row.process === letter && row.isUncounted && row.status === 'committed',
    );
    previous.outcome = addOutcomes(previous.outcome, { records });
    step.outcome = addOutcomes(step.outcome, {
      records: records.map((row) => ({ ...row, count: -row.count })),
    });
  }

  get #isRecording(): boolean {
    return !this.#isClosed && !this.#omissions.has('laterSteps');
  }

  #listTopicIds(): ReadonlySet<string> {
    return new Set(this.#lab.cluster.metadata.topics().map(({ id }) => id));
  }

  #begin({ action, processIds = [] }: Intent, timedOutId?: string): OpenStep {
    const { cluster, history, processes } = this.#lab;
    if (this.#start === undefined) {
      this.#start = {
        topicIds: this.#listTopicIds(),
        transactionVersion: cluster.metadata.transactionVersion(),
      };
      this.#lastEntry = history.listEntries().at(-1);
    }
    this.#endStep(timedOutId);
    this.#endedIds = processes.all().flatMap((client) => (hasEnded(client) ? client.id : []));
    const actors = processes.all().filter(({ id }) => processIds.includes(id));
    const step = this.#createStep(action, dateTopics(cluster, listTopicNames(action, actors)));
    const launched = findLaunched(action, actors[0]?.settings);
    if (launched) step.numbering = processes.recordNumbers.describe(launched);
    if (action.call === 'producers.send' && actors[0]?.hasPendingRecords) step.hasEarlierRecords = true;
    this.#followAutoSend(action, processIds);
    this.#skipping = /skipToTimeout|expireSession/.test(action.call) ? processIds : [];
    // Only a client of an earlier visit or of a log snapshot has no step, and those are stopped.
    const earlier = actors.filter(({ id }) => !this.tracker.clients.has(id));
    for (const { id } of earlier) this.tracker.clients.add(id);
    const isFull =
      this.#setUp.length + this.#steps.length + earlier.length + SET_UP_ROOM > EXPERIMENT_LIMITS.steps ||
      (action.call === 'producers.setRecords' && processes.lists.heldIds.size >= EXPERIMENT_LIMITS.lists);
    if (isFull) this.omit('laterSteps');
    if (!this.#isRecording) return step;
    this.#steps.push(step);
    this.#setUpTopics(step);
    for (const client of earlier) {
      const { settings, listCheckpoint, label } = client;
      const restore: StepAction = {
        call: 'clients.restore',
        input: { settings, listPosition: listCheckpoint.decided },
      };
      const topics = dateTopics(cluster, listTopicNames(restore, [client]));
      this.#setUp.push({ ...this.#createStep(restore, topics), origin: 'earlier', started: [label] });
      if (settings.list) processes.lists.heldIds.add(settings.list.id);
    }
    return step;
  }

  #createStep(action: StepAction, topics: ExperimentStep['topics']): OpenStep {
    const { history, clock } = this.#lab;
    return {
      ...action,
      started: [],
      topics,
      seq: history.last,
      atMs: clock.nowMs(),
      outcome: NO_OUTCOME,
      waiting: [],
    };
  }

  /**
   * Adds a step for each of a step's topics that none has created. A topic that appeared during the experiment may have replaced a deleted
   * one, so its step cannot be among the first.
   */
  #setUpTopics(step: OpenStep): void {
    const { cluster } = this.#lab;
    for (const topic of step.topics.flatMap(({ name }) => cluster.metadata.topic(name) ?? [])) {
      const isOld = this.#start?.topicIds.has(topic.id);
      const index = this.#steps.indexOf(step);
      // A command that is still running may have created it.
      if (index < 0 || this.#createdTopics.has(topic.id) || (!isOld && this.#running.size > 0)) continue;
      this.#createdTopics.add(topic.id);
      const creation = this.#createStep(toCreation(cluster, topic), dateTopics(cluster, [], [topic]));
      const { autoSends, waiting = [], outOfSync, busy } = this.#steps[index - 1] ?? {};
      if (isOld) this.#setUp.push({ ...creation, origin: 'earlier' });
      else
        this.#steps.splice(index, 0, { ...creation, origin: 'earlier', autoSends, waiting, outOfSync, busy });
      if (cluster.metadata.partitions(topic.name).some(({ logEndOffset }) => logEndOffset > 0))
        this.omit('earlierData');
    }
  }

  /** A client's records are counted again once its auto-send is off and its last transaction has ended. */
  #followAutoSend({ call }: StepAction, processIds: readonly string[]): void {
    const { automatic } = this.tracker;
    for (const { id, settings, isSending, state } of this.#lab.processes.all()) {
      const isStarting = call === 'producers.startAuto' && processIds.includes(id);
      if (isStarting || settings.transactionsPerSecond > 0) automatic.add(id);
      else if (state === 'running' && !isSending) automatic.delete(id);
    }
  }

  /** Notes the lab's condition at the end of the latest step. */
  #endStep(timedOutId?: string): void {
    const step = this.#steps.at(-1);
    if (step === undefined || !this.#isRecording) return;
    const outOfSync = listOutOfSync(this.#lab);
    step.waiting = listWaiting(this.#lab, this.tracker)
      .slice(0, STEP_ITEMS_MAX)
      .map(({ message }) => message);
    step.autoSends = continueAutoSends(
      step.autoSends,
      listAutoSends(this.#lab, this.tracker, this.#endedIds),
    );
    step.outOfSync = outOfSync.length > 0 ? outOfSync : undefined;
    step.busy = this.findBusy(timedOutId);
  }

  /** Adds what is known once a command has returned, and returns the process IDs of the clients that it started. */
  #complete(
    step: OpenStep,
    { processIds = [], listPosition }: Intent,
    result: unknown,
    earlierTopicIds: ReadonlySet<string>,
  ) {
    const { cluster, processes } = this.#lab;
    const started = STARTING_CALLS.includes(step.call) ? ([result].flat() as StartedClient[]) : [];
    const ids = started.map(({ id }) => id);
    const clients = processes.all().filter(({ id }) => ids.includes(id) || processIds.includes(id));
    const created = cluster.metadata
      .topics()
      .filter(({ id, isInternal }) => !isInternal && !earlierTopicIds.has(id));
    for (const id of ids) this.tracker.clients.add(id);
    for (const { id } of created) this.#createdTopics.add(id);
    this.#followAutoSend(step, processIds);
    if (step.call === 'topics.grow')
      for (const client of processes.all())
        if (!hasEnded(client) && listClientTopics(client.settings).includes(step.input.topic))
          this.tracker.stale.add(client.id);
    step.started = ids.map((id) => toProcessLabel(id));
    if (!this.#steps.includes(step)) return ids;
    if (clients.some(({ settings }) => settings.transactionsPerSecond > 0)) this.omit('autoSend');
    const list = clients[0]?.settings.list;
    if (step.call === 'producers.setRecords' && list && listPosition !== undefined)
      step.input = { ...step.input, records: { list, position: Math.min(listPosition, list.count) } };
    if (step.call === 'sandbox.load') step.input = withGivenNames(step.input, created, started);
    const dated = step.topics.filter(({ name }) => !created.some((each) => each.name === name));
    const added = dateTopics(cluster, listTopicNames(step, clients), created);
    step.topics = mergeTopics(dated, added);
    this.#setUpTopics(step);
    const held = findStepList(step);
    if (held) processes.lists.heldIds.add(held.id);
    // A version that no client has used is taken as the first.
    if (step.call === 'lab.setTransactionVersion' && this.#start && this.tracker.clients.size === 0) {
      this.#start.transactionVersion = step.input.transactionVersion;
      this.#remove(step);
    }
    return ids;
  }

  /** Gives a step's time back to the one before it. */
  #remove(step: OpenStep): void {
    const index = this.#steps.indexOf(step);
    if (index < 0) return;
    const { outcome, autoSends, waiting, outOfSync, busy, refreshed } = step;
    const previous = this.#steps[index - 1];
    this.#steps.splice(index, 1);
    if (previous)
      Object.assign(previous, {
        outcome: addOutcomes(previous.outcome, outcome),
        waiting,
        autoSends: continueAutoSends(previous.autoSends, autoSends),
        outOfSync,
        busy,
        refreshed: mergeRefreshed(previous.refreshed, refreshed),
      });
    // The player keeps following the tracker.
    else if (this.#steps.length === 0 && this.listener === undefined) this.clear();
  }

  #onSessionExpired({ groupId, memberId }: Entry<'sessionExpired'>): void {
    const { cluster, processes } = this.#lab;
    const group = cluster.metadata.groups().find((each) => each.groupId === groupId);
    const clientId = group?.members.find((each) => each.memberId === memberId)?.clientId ?? null;
    this.#onTimeout('consumers.expireSession', processes.findProcessId(clientId));
  }

  #onTimeout(
    call: 'transactions.skipToTimeout' | 'consumers.expireSession',
    processId: string | null,
    timedOutId?: string,
  ): void {
    if (processId === null || !this.tracker.clients.has(processId) || this.#skipping.includes(processId))
      return;
    // The clients that a recipe has removed are no longer part of the experiment.
    if (call === 'consumers.expireSession' && !this.#lab.history.processes.find(processId)) return;
    const step = this.#begin(
      { action: { call, input: { process: toProcessLabel(processId) } }, processIds: [processId] },
      timedOutId,
    );
    this.#skipping = [];
    step.origin = 'timer';
    this.listener?.onStep(step, Promise.resolve([]));
  }
}

/** Returns a set-up with the names that it got, because those that were taken get a numeric suffix. */
function withGivenNames(
  { topics, producers }: StepInput<'sandbox.load'>,
  created: readonly ClusterTopic[],
  started: readonly StartedClient[],
): StepInput<'sandbox.load'> {
  const findName = (wanted: string) =>
    created.find(({ name }) => name.startsWith(wanted) && /^\d*$/.test(name.slice(wanted.length)))?.name;
  return {
    topics: topics.map((topic) => ({ ...topic, name: findName(topic.name) ?? topic.name })),
    producers: producers.map((settings, index) => {
      const { topic, transactionalId } = started[index]?.settings ?? settings;
      return { ...settings, topic, transactionalId };
    }),
  };
}
