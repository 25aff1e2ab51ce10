import { isExternalProcess } from '#core/base/external-process.ts';
import { TOPIC_NAME } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import {
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentStep,
  type Omission,
  STEP_ITEMS_MAX,
} from '#core/lab-api/experiment/experiment.ts';
import { findStepList } from '#core/lab-api/experiment/experiment-clients.ts';
import type { StepAction, StepCall } from '#core/lab-api/experiment/step-inputs.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { ProcessView, ProducerSettings, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { describeFailure } from '../describe-failure.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { isSettled, listOutOfSync, listWaiting } from './lab-condition.ts';
import { addOutcomes, isSameOutcome, NO_OUTCOME } from './outcome.ts';
import { type OutcomeListener, OutcomeTracker } from './outcome-tracker.ts';
import { describeEarlierClient, describeEarlierTopic } from './set-up-steps.ts';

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
  readonly #lab: Pick<LabContext, 'clock' | 'cluster' | 'history' | 'processes'>;
  /** The steps that create what the lab had before the first of the others. */
  #setUp: OpenStep[] = [];
  #steps: OpenStep[] = [];
  /** The steps whose input is not complete until their command returns. */
  readonly #unfinished = new Set<OpenStep>();
  readonly #omissions = new Set<Omission>();
  /** The IDs of the topics that a step creates. */
  readonly #createdTopics = new Set<string>();
  #start: { readonly topicIds: ReadonlySet<string>; transactionVersion: TransactionVersion } | undefined;
  #lastEntry: Entry | undefined;
  /** The clients whose timeouts the latest step skips to. */
  #skipping: readonly string[] = [];
  #isClosed = false;

  constructor(lab: Pick<LabContext, 'clock' | 'cluster' | 'history' | 'processes'>) {
    this.#lab = lab;
    this.tracker = this.#createTracker();
  }

  /** Returns the steps so far. After `close`, it returns those at that time. */
  read(): Experiment {
    const { cluster } = this.#lab;
    if (!this.#isClosed) this.#endStep();
    // Letters are given in order.
    const rank = ({ started: [letter = ''] }: OpenStep) => letter.slice(1).padStart(4) + letter;
    const setUp = this.#setUp.toSorted((a, b) => rank(a).localeCompare(rank(b), 'en'));
    return {
      brokerCount: cluster.control?.brokers().length === 3 ? 3 : 1,
      transactionVersion: this.#start?.transactionVersion ?? 2,
      steps: [...setUp, ...this.#steps].flatMap((step) => (this.#unfinished.has(step) ? [] : { ...step })),
      omissions: [...this.#omissions],
    };
  }

  /** Runs a command as the next step. */
  async record<Result>(intent: Intent, run: () => Result): Promise<Awaited<Result>> {
    const { action, processIds = [] } = intent;
    const step = this.#begin(intent);
    const isOpenEnded = STARTING_CALLS.includes(action.call) || action.call === 'producers.setRecords';
    if (isOpenEnded) this.#unfinished.add(step);
    const earlierTopics = new Set(this.#lab.cluster.metadata.topics().map(({ id }) => id));
    let finish: (started: readonly string[] | null) => void = () => undefined;
    this.listener?.onStep(step, new Promise((resolve) => (finish = resolve)));
    try {
      const result = await run();
      // A change of a log that needs confirmation returns the reason instead.
      if (intent.isVoid?.() || (action.call.startsWith('topics.') && typeof result === 'string'))
        this.#remove(step);
      else
        finish(
          this.#complete(
            step,
            intent,
            result,
            isOpenEnded || action.call === 'topics.create' ? earlierTopics : undefined,
          ),
        );
      return result;
    } catch (error) {
      const { code, exception } = describeFailure(error);
      if (!CLIENT_CALL.test(action.call) || (exception === null && code !== 'PROCESS_ENDED'))
        this.#remove(step);
      else {
        if (exception !== null) this.tracker.addError(processIds[0] ?? null, exception);
        finish([]);
      }
      throw error;
    } finally {
      this.#unfinished.delete(step);
      finish(null);
    }
  }

  /** Notes something that running the experiment again would not repeat. */
  omit(omission: Omission): void {
    this.#omissions.add(omission);
  }

  /** Reads the history's new entries. */
  catchUp(): void {
    if (this.#start === undefined) return;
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
      this.listener?.onOutcome(change);
    });
  }

  get #isRecording(): boolean {
    return !this.#isClosed && !this.#omissions.has('laterSteps');
  }

  #begin({ action, processIds = [] }: Intent, timedOutId?: string): OpenStep {
    const { cluster, history, processes } = this.#lab;
    if (this.#start === undefined) {
      const topicIds = new Set(cluster.metadata.topics().map(({ id }) => id));
      this.#start = { topicIds, transactionVersion: cluster.metadata.transactionVersion() };
      this.#lastEntry = history.listEntries().at(-1);
    }
    this.#endStep(timedOutId);
    const actors = processes.all().filter(({ id }) => processIds.includes(id));
    const names = [
      ...listInputTopics(action),
      ...actors.flatMap(({ settings }) => listClientTopics(settings)),
    ];
    const step = this.#createStep(action, names);
    this.#followAutoSend(action, processIds);
    this.#skipping = /skipToTimeout|expireSession/.test(action.call) ? processIds : [];
    const earlier = actors.filter(({ id }) => !this.tracker.clients.has(id));
    for (const { id } of earlier) this.tracker.clients.add(id);
    const added = 1 + earlier.length + step.topics.length;
    const isFull =
      this.#setUp.length + this.#steps.length + added > EXPERIMENT_LIMITS.steps ||
      (action.call === 'producers.setRecords' && processes.lists.heldIds.size >= EXPERIMENT_LIMITS.lists);
    if (isFull) this.omit('laterSteps');
    if (!this.#isRecording) return step;
    for (const { name } of step.topics) this.#setUpTopic(name);
    for (const process of earlier) {
      const restored = this.#createStep(describeEarlierClient(process), listClientTopics(process.settings));
      this.#setUp.push({ ...restored, origin: 'earlier', started: [process.label] });
      if (process.settings.list) processes.lists.heldIds.add(process.settings.list.id);
    }
    this.#steps.push(step);
    return step;
  }

  #createStep(action: StepAction, topicNames: readonly string[]): OpenStep {
    const { history, clock } = this.#lab;
    const topics = this.#dateTopics(topicNames);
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

  /** @param createdNames The topics that the step creates. */
  #dateTopics(names: readonly string[], createdNames: readonly string[] = []): ExperimentStep['topics'] {
    const { metadata, control } = this.#lab.cluster;
    const isPlaced = (name: string) => createdNames.includes(name) && control?.brokers().length !== 1;
    return [...new Set(names)]
      .filter((name) => TOPIC_NAME.test(name) && !isInternalTopic(name))
      .slice(0, STEP_ITEMS_MAX)
      .map((name) => ({
        name,
        createdAtMs: metadata.topic(name)?.createdAtMs ?? 0,
        ...(isPlaced(name) && {
          replicas: metadata
            .partitions(name)
            .slice(0, 1000)
            .map(({ replicas }) => replicas),
        }),
      }));
  }

  /** Adds a step for a topic that none has created. One that appeared during the experiment may have replaced a deleted one. */
  #setUpTopic(name: string): void {
    const { metadata } = this.#lab.cluster;
    const topic = metadata.topic(name);
    if (topic === undefined || this.#createdTopics.has(topic.id) || this.#unfinished.size > 0) return;
    this.#createdTopics.add(topic.id);
    const step: OpenStep = {
      ...this.#createStep(describeEarlierTopic(metadata, topic), []),
      topics: this.#dateTopics([name], [name]),
      origin: 'earlier',
    };
    const { waiting = [], outOfSync, isUnsettled } = this.#steps.at(-1) ?? {};
    if (this.#start?.topicIds.has(topic.id)) this.#setUp.push(step);
    else this.#steps.push({ ...step, waiting, outOfSync, isUnsettled });
    if (metadata.partitions(name).some(({ logEndOffset }) => logEndOffset > 0)) this.omit('earlierData');
  }

  /** A client's records are counted again once its auto-send is off and its last transaction has ended. */
  #followAutoSend({ call }: StepAction, processIds: readonly string[]): void {
    const { automatic } = this.tracker;
    for (const { id, settings, isBusy, reportedState, state } of this.#lab.processes.all()) {
      const isStarting = call === 'producers.startAuto' && processIds.includes(id);
      if (isStarting || settings.transactionsPerSecond > 0) automatic.add(id);
      else if (state === 'running' && !isBusy && !reportedState?.state.endsWith('_TRANSACTION'))
        automatic.delete(id);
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
    step.outOfSync = outOfSync.length > 0 ? outOfSync : undefined;
    step.isUnsettled = isSettled(this.#lab, this.tracker, timedOutId) ? undefined : true;
  }

  /** Adds what is known once a command has returned, and returns the process IDs of the clients that it started. */
  #complete(
    step: OpenStep,
    { processIds = [], listPosition }: Intent,
    result: unknown,
    earlierTopics?: ReadonlySet<string>,
  ) {
    const { cluster, processes } = this.#lab;
    const views = STARTING_CALLS.includes(step.call)
      ? ([result].flat() as Pick<ProcessView, 'id' | 'settings'>[])
      : [];
    const ids = views.map(({ id }) => id);
    const clients = processes.all().filter(({ id }) => ids.includes(id) || processIds.includes(id));
    const created = earlierTopics
      ? cluster.metadata.topics().filter(({ id, isInternal }) => !isInternal && !earlierTopics.has(id))
      : [];
    for (const id of ids) this.tracker.clients.add(id);
    for (const { id } of created) this.#createdTopics.add(id);
    this.#followAutoSend(step, processIds);
    if (clients.some(({ settings }) => settings.transactionsPerSecond > 0) && this.#isRecording)
      this.omit('autoSend');
    step.started = ids.map((id) => toProcessLabel(id));
    const list = clients[0]?.settings.list;
    if (step.call === 'producers.setRecords' && list && listPosition !== undefined)
      step.input = { ...step.input, records: { list, position: Math.min(listPosition, list.count) } };
    // The names that were taken got a suffix.
    if (step.call === 'sandbox.load')
      step.input = {
        topics: step.input.topics.map((topic) => ({
          ...topic,
          name: created.find(({ name }) => name.replace(topic.name, '').match(/^\d*$/))?.name ?? topic.name,
        })),
        producers: step.input.producers.map((settings, index) => {
          const { topic, transactionalId } = views[index]?.settings ?? settings;
          return { ...settings, topic, transactionalId };
        }),
      };
    if (earlierTopics) {
      const names = [
        ...listInputTopics(step),
        ...clients.flatMap(({ settings }) => listClientTopics(settings)),
      ];
      step.topics = this.#dateTopics(
        names,
        created.map(({ name }) => name),
      );
      this.#unfinished.delete(step);
      if (this.#steps.at(-1) === step) {
        this.#steps.pop();
        for (const { name } of step.topics) this.#setUpTopic(name);
        this.#steps.push(step);
      }
    }
    const held = findStepList(step);
    if (held && this.#steps.includes(step)) processes.lists.heldIds.add(held.id);
    this.#fold(step);
    return ids;
  }

  /** Makes one step of consecutive edits of a producer's records, and takes a version that no client has used as the first. */
  #fold(step: OpenStep): void {
    const previous = this.#steps.at(-1) === step ? this.#steps.at(-2) : undefined;
    if (step.call === 'lab.setTransactionVersion' && this.#start && this.tracker.clients.size === 0) {
      this.#start.transactionVersion = step.input.transactionVersion;
      this.#remove(step);
    }
    if (step.call !== 'producers.setRecords' || previous?.call !== step.call) return;
    const { process, records } = step.input;
    const isEdit =
      records !== undefined && 'position' in records && records.position > 0 && previous.input.records;
    if (previous.input.process !== process || isEdit || !isSameOutcome(previous.outcome, NO_OUTCOME)) return;
    const replaced = records && findStepList(previous);
    if (replaced) this.#lab.processes.lists.heldIds.delete(replaced.id);
    previous.input = { ...previous.input, ...step.input };
    previous.topics = this.#dateTopics([...previous.topics, ...step.topics].map(({ name }) => name));
    this.#remove(step);
  }

  /** Gives a step's time back to the one before it. */
  #remove(step: OpenStep): void {
    const index = this.#steps.indexOf(step);
    if (index < 0) return;
    const { outcome, waiting, outOfSync, isUnsettled } = step;
    const previous = this.#steps[index - 1];
    this.#steps.splice(index, 1);
    if (previous)
      Object.assign(previous, {
        outcome: addOutcomes(previous.outcome, outcome),
        waiting,
        outOfSync,
        isUnsettled,
      });
    else if (this.#steps.length === 0) this.#forgetSetUp();
  }

  /** Without a step, nothing needs to be set up. */
  #forgetSetUp(): void {
    if (this.listener === undefined) this.clear();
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

function listClientTopics(settings: ProducerSettings): readonly string[] {
  return [settings.topic, settings.consumer?.topic ?? [], listNamedTopics(settings)].flat();
}

function listInputTopics({ call, input }: StepAction): readonly string[] {
  if (call === 'producers.start') return listClientTopics(input);
  if (call === 'producers.configure' || call === 'clients.restore') return listClientTopics(input.settings);
  if (call === 'consumers.start') return [input.topic, input.output?.topic ?? input.topic];
  if (call === 'faults.add' || call === 'faults.remove') return [input.rule.match.topic ?? []].flat();
  if (call === 'sandbox.load') return input.topics.map(({ name }) => name);
  return input !== null && 'topic' in input ? [input.topic] : [];
}
