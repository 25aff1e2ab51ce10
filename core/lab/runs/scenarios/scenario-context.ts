import { requireNonNull } from '#core/base/assert.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { FaultInjector, HeldMessage } from '#core/faults/fault-injector.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { LessonChart, LessonPanel, LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import type {
  CheckLink,
  ClaimConclusion,
  ClaimId,
  ResultSource,
  ScenarioCheckView,
  ScenarioVariant,
} from '#core/lab-api/views/scenario-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import type { StartedProcess } from '../../clients/producers/process-manager.ts';
import { createFaultInjector } from '../../sandbox/create-fault-injector.ts';
import {
  type ClusterPartition,
  getClientBootstrap,
  requireCapability,
  type TopicSpec,
} from '../../sources/cluster.ts';
import type { LabContext } from '../lab-context.ts';
import type { Probe, Run, RunProducerSettings } from '../runner.ts';
import { assignReplicas } from '../temporary-lab.ts';
import { EditedRunComplete } from './edited-run.ts';
import { sendRawRequest } from './raw-request.ts';
import { ScenarioFailure, type ScenarioOutline, type ScenarioRun } from './scenario-run.ts';

type Config = { readonly [key: string]: string };

const CATCH_UP_TIMEOUT_MS = 3000;

/** The journal's summary of a request and its response. */
export type JournalFrame = LabEvent<'frame.exchanged'>['data'];

/** An expected or observed value: Kafka identifiers and numbers only, as it is not translated. A missing value is shown as `null`. */
type CheckValue = string | number | null | undefined | readonly (string | number)[];

/** Captured exchanges. Undefined entries are skipped. */
type Frames = readonly ({ readonly frame: number } | undefined)[];

/** The data that the window can open from a check. */
interface CheckLinks {
  readonly process?: LabProcess;
  readonly transactionalId?: string | null;
  readonly requests?: Frames;
  readonly responses?: Frames;
  readonly refs?: readonly CheckLink[];
}

/** The fields that checks and observations share. */
interface CheckFields extends CheckLinks {
  /** Defaults to the scenario's first claim. */
  readonly claim?: ClaimId;
  /** Defaults to the scenario's `resultSources`. */
  readonly sources?: readonly ResultSource[];
  readonly observed: CheckValue;
}

interface PanelFields extends Partial<Pick<LessonPanel, 'topics' | 'settings' | 'steps' | 'usesDefaults'>> {
  /** Processes or client IDs. */
  readonly clients: readonly (LabProcess | string)[];
}

interface TopicOptions {
  readonly partitions?: number;
  readonly config?: Config;
  /** Defaults to one replica per partition, on each broker in turn. */
  readonly replicas?: TopicSpec['replicas'];
}

interface ScenarioContextOptions {
  readonly run: Run;
  readonly scenario: ScenarioOutline;
  readonly variant: ScenarioVariant;
  readonly scenarioRun: ScenarioRun;
}

/**
 * The API that scenarios use to create topics, clients and faults, and to record steps and checks. Everything started
 * through it is stopped when the run ends.
 */
export class ScenarioContext {
  readonly lab: LabContext;
  readonly variant: ScenarioVariant;
  readonly #run: Run;
  readonly #faults: FaultInjector;
  readonly #options: ScenarioContextOptions;

  constructor(options: ScenarioContextOptions) {
    this.lab = options.run.lab;
    this.#run = options.run;
    this.#faults = createFaultInjector(this.lab);
    this.variant = options.variant;
    this.#options = options;
  }

  /** Values to interpolate into the scenario's localised text. */
  get textParams(): { [name: string]: number | string } {
    return this.#options.scenarioRun.textParams;
  }

  /** The lesson's settings, including the user's edits. */
  get settings(): LessonSettings {
    return { ...this.#options.scenario.lesson.settings, ...this.configEdits };
  }

  /** True if the user has edited a producer config. Unlike a parameter change, such an edit can stall the script. */
  get hasConfigEdits(): boolean {
    return Object.keys(this.configEdits).length > 0;
  }

  /** The producer configs that the user has edited. */
  get configEdits(): LessonSettings {
    const { scenario, scenarioRun } = this.#options;
    return Object.fromEntries(
      Object.entries(scenarioRun.edits ?? {}).filter(([name]) => name in scenario.lesson.settings),
    );
  }

  /** Returns the user's choice for one of the lesson's parameters, or its scripted value. */
  getParameter(name: string): string {
    const { scenario, scenarioRun } = this.#options;
    return (
      scenarioRun.edits?.[name] ??
      requireNonNull(scenario.lesson.parameters?.[name], `the parameter ${name}`).value
    );
  }

  /** Adds a diagram of some clients. Two panels are shown side by side, and more as tabs. By default, one panel shows the whole run. */
  addPanel(id: string, { clients, topics = [], settings = {}, steps = [], ...rest }: PanelFields): void {
    const clientIds = clients.map((client) => (typeof client === 'string' ? client : client.clientId));
    this.#options.scenarioRun.panels.push({ id, clientIds, topics, settings, steps, ...rest });
  }

  /** Adds a bar chart, which replaces the diagram from the running step on. */
  addChart(id: string, bars: LessonChart['bars']): void {
    this.#options.scenarioRun.addChart(id, bars);
  }

  /**
   * Makes a step's diagram end at the event `untilSeq` instead of at the end of the step's code, in one panel or in all.
   * This lets a lesson stop where a client cannot, for example between a lost ACK and the retry.
   */
  setStepPosition(step: string, untilSeq: number, panel: string | null = null): void {
    this.#options.scenarioRun.positions.push({ step, panel, untilSeq });
  }

  /** Makes the lesson's result page show the diagram of `step` instead of the last step's. */
  setResultStep(step: string): void {
    this.#options.scenarioRun.resultStep = step;
  }

  /** Ends the run here if the user has edited its settings, because the remaining steps depend on the scripted ones. */
  endIfEdited(): void {
    if (this.#options.scenarioRun.edits !== null) throw new EditedRunComplete();
  }

  /**
   * Runs an experiment, which starts a cluster of its own. Edited producer configs do not reach an experiment, so a run that
   * has any ends here.
   */
  measure<O, R>(experiment: (run: Run, options: O) => Promise<R>, options: NoInfer<O>): Promise<R> {
    if (this.hasConfigEdits) this.endIfEdited();
    return experiment(this.#run, options);
  }

  /**
   * Runs one step.
   * @throws {TaskCancelledError} If the run was cancelled.
   */
  step<T>(id: string, action: () => Promise<T> | T): Promise<T> {
    return this.#options.scenarioRun.step(id, async () => {
      const value = await action();
      await this.recordStepEnd(id);
      return value;
    });
  }

  /** Records the event position at the end of a step. The runner also calls it for a step that failed. */
  async recordStepEnd(step: string): Promise<void> {
    const { scenario, scenarioRun } = this.#options;
    if (scenario.lesson.diagram === 'lanes') await this.#waitForLaneConsumers();
    this.lab.stateReporter.flush();
    // Inserted first, so that a position from `setStepPosition` overrides it.
    scenarioRun.positions.unshift({ step, panel: null, untilSeq: this.mark() });
  }

  /** Waits until the lanes' consumers have read all that they can, or gives up after a timeout. */
  async #waitForLaneConsumers(): Promise<void> {
    const { cluster, lanes } = this.#run.lab;
    await this.#run.waitFor(async () => {
      const partitions = this.#options.scenarioRun.topics.flatMap((topic) =>
        cluster.metadata.partitions(topic),
      );
      const views = await Promise.all(partitions.map((log) => lanes.read(log, 1)));
      return views.every(({ consumers, highWatermark }) =>
        consumers.every(({ position, blockingLso }) => blockingLso !== null || position >= highWatermark),
      );
    }, CATCH_UP_TIMEOUT_MS);
  }

  /** Places the lesson's question before the next step. The run does not wait for the user. */
  askQuestion(): void {
    this.#options.scenarioRun.askQuestion();
  }

  /** Records which option of the quiz question is correct. */
  setCorrectAnswer(option: string): void {
    this.#options.scenarioRun.setCorrectAnswer(option);
  }

  /** Records a comparison whose result does not depend on the machine's speed. `ok` defaults to equality of the two values. */
  check(id: string, fields: CheckFields & { readonly expected: CheckValue; readonly ok?: boolean }): void {
    const expected = formatValue(fields.expected);
    const ok = fields.ok ?? expected === formatValue(fields.observed);
    this.#record({ id, expected, result: ok ? 'passed' : 'failed' }, fields);
  }

  /** Records a measurement that depends on timing. It cannot fail; outside its expected range it is inconclusive. */
  observe(
    id: string,
    fields: CheckFields & { readonly expected?: string; readonly isInRange?: boolean },
  ): void {
    const { expected = '', isInRange = true } = fields;
    this.#record({ id, expected, result: isInRange ? 'observed' : 'inconclusive' }, fields);
  }

  #record(check: Pick<ScenarioCheckView, 'id' | 'expected' | 'result'>, fields: CheckFields): void {
    const { scenario } = this.#options;
    const sources = new Set(fields.sources ?? scenario.resultSources);
    if (this.variant.profile !== '4.x') sources.add('emulated-client');
    this.#options.scenarioRun.check({
      claim: requireNonNull(fields.claim ?? scenario.claims[0], 'a claim'),
      ...check,
      observed: formatValue(fields.observed),
      refs: toLinks(fields),
      sources: sources.size > 0 ? [...sources] : ['measured'],
    });
  }

  /** Sets the conclusion that applies if a claim's checks pass. The default is that the claim holds. */
  setConclusion(claim: ClaimId, conclusion: ClaimConclusion): void {
    this.#options.scenarioRun.setConclusion(claim, conclusion);
  }

  /** Creates an empty topic for this run and returns its prefixed name. */
  async createTopic(
    name: string,
    { partitions = 1, config = {}, replicas }: TopicOptions = {},
  ): Promise<string> {
    const { scenario, scenarioRun } = this.#options;
    this.#run.task.throwIfCancelled();
    const topic = this.addPrefix(name);
    await this.lab.cluster.admin.createTopic({
      name: topic,
      partitions,
      overrides: config,
      replicas: replicas ?? assignReplicas(partitions, scenario.brokerCount ?? 1),
    });
    this.lab.watch(topic);
    scenarioRun.addTopic(topic, partitions);
    return topic;
  }

  /** Returns the name of a topic, transactional ID or group with the scenario's first claim as its prefix, such as `c17-shop`. */
  addPrefix(name: string): string {
    const { id, claims } = this.#options.scenario;
    return `${(claims[0] ?? id).toLowerCase()}-${name}`;
  }

  /** Starts a producer process with the variant's client profile and waits until it is initialised. */
  async startReadyProducer(settings: RunProducerSettings): Promise<LabProcess> {
    const { process, ready } = await this.startProducer(settings);
    await ready;
    return process;
  }

  /** Like `startReadyProducer`, but does not wait for initialisation. Use it when initialisation may fail. */
  async startProducer(settings: RunProducerSettings): Promise<StartedProcess> {
    const { scenarioRun } = this.#options;
    const { 'transaction.timeout.ms': timeoutMs, ...edits } = this.configEdits;
    const resolved = {
      profile: this.variant.profile,
      ...settings,
      ...(timeoutMs === undefined ? {} : { transactionTimeoutMs: Number(timeoutMs) }),
      config: { ...settings.config, ...edits },
    };
    const started = await this.#run.startProducer(resolved);
    scenarioRun.clientIds.add(started.process.clientId);
    scenarioRun.addProcess(started.process.id, started.process.settings);
    return started;
  }

  /** Starts a closed or killed producer again under the same client ID, and waits until it is initialised. */
  async restartProducer(process: LabProcess): Promise<void> {
    await this.eventually(() => process.state === 'dead', `${process.clientId} did not exit.`);
    const { ready } = await this.lab.processes.restart(process);
    ready.catch(() => undefined);
    // The run may have stopped during the launch.
    this.#run.onStop(() => void process.kill());
    await ready;
  }

  /** Creates a producer in the lab's own process, for cases that do not need a separate process. */
  createProducer(config: Config, observer?: ClientObserver): KafkaProducer {
    const { platform, cluster, workspaces } = this.lab;
    const clientId = workspaces.registerClient(config['client.id'] ?? 'scenario-producer');
    this.#options.scenarioRun.clientIds.add(clientId);
    const producer = new KafkaProducer({
      platform,
      config: {
        ...config,
        ...this.configEdits,
        'bootstrap.servers': getClientBootstrap(cluster),
        'client.id': clientId,
      },
      observer,
      clientVersion: this.variant.profile,
    });
    this.#run.onStop(() => void producer.close(0));
    return producer;
  }

  /** Creates a consumer in the lab's own process. */
  createConsumer(config: Config): KafkaConsumer {
    const { platform, cluster, workspaces } = this.lab;
    const clientId = workspaces.registerClient(config['client.id'] ?? 'scenario-consumer');
    const { scenario, scenarioRun } = this.#options;
    // The replica diagram has a row for the consumed records. In other lessons, consumers only serve the checks.
    if (scenario.lesson.diagram === 'replicas') scenarioRun.clientIds.add(clientId);
    const consumer = new KafkaConsumer({
      platform,
      config: {
        'bootstrap.servers': getClientBootstrap(cluster),
        'allow.auto.create.topics': 'false',
        ...config,
        'client.id': clientId,
      },
    });
    this.#run.onStop(() => void consumer.close(0).catch(() => undefined));
    return consumer;
  }

  createAdmin(): KafkaAdmin {
    const admin = new KafkaAdmin({
      platform: this.lab.platform,
      config: {
        'bootstrap.servers': this.lab.cluster.bootstrap,
        'client.id': this.lab.workspaces.registerClient('scenario-admin'),
      },
    });
    this.#run.onStop(() => void admin.close());
    return admin;
  }

  /** Sends one request with an explicit version to the first broker. */
  sendRequest<A extends ApiDefinition>(
    api: A,
    version: number,
    body: EncodableRequest<A>,
    { clientId = 'scenario-admin' } = {},
  ): Promise<ResponseData<A>> {
    this.#run.task.throwIfCancelled();
    this.lab.workspaces.registerClient(clientId);
    this.#options.scenarioRun.clientIds.add(clientId);
    return sendRawRequest(this.lab.platform, { api, version, body, port: this.lab.cluster.port, clientId });
  }

  /**
   * Activates a fault rule and returns its ID. The rule must name a client ID or match only brokers, so that it cannot affect the
   * consumers of the lanes.
   */
  addFault(
    rule: FaultRule & { readonly match: { readonly clientId: string } | { readonly fromBroker: true } },
  ): number {
    this.#run.onStop(() => this.#faults.clear());
    return this.#faults.add(rule);
  }

  /** The run's fault rules and held messages. */
  get faults(): Pick<FaultInjector, 'held' | 'release' | 'remove'> {
    return this.#faults;
  }

  /** Waits until a `hold` rule has held a message, and returns it. */
  waitForHeld(faultId: number): Promise<HeldMessage> {
    return this.eventually(
      () => this.#faults.held.find((held) => held.faultId === faultId),
      'The request to hold was not sent.',
    );
  }

  /** Returns the offsets of a topic's partitions, in partition order. */
  partitions(topic: string): readonly ClusterPartition[] {
    return this.lab.cluster.metadata.partitions(topic);
  }

  /** Returns a partition's log end offset. */
  endOffset(topic: string, partition = 0): number {
    const found = this.lab.cluster.metadata.partition({ topic, partition });
    return requireNonNull(found, `partition ${partition} of ${topic}`).logEndOffset;
  }

  /** Returns the stored batches of a partition. */
  batches(topic: string, partition: number, fromOffset = 0): readonly RecordBatch[] {
    if (fromOffset >= this.endOffset(topic, partition)) return [];
    return requireCapability(this.lab.cluster, 'files').readBatches({ topic, partition }, fromOffset);
  }

  /** Returns the current event sequence number, for use with `events` and `frames`. */
  mark(): number {
    return this.lab.bus.seq;
  }

  /** Returns the events after a mark. @throws {LabError} If the journal has already dropped some of them. */
  events(sinceSeq: number): readonly AnyEvent[] {
    if (!this.lab.journal.hasAllSince(sinceSeq)) {
      throw labError('FAILED', labMessage('lab.scenarioEvicted'), 'hint.runAgain');
    }
    return this.lab.journal.since(sinceSeq);
  }

  /** Returns the requests after `sinceSeq`, oldest first, optionally filtered by client ID and API. */
  frames(
    sinceSeq: number,
    { clientId, api }: { readonly clientId?: string; readonly api?: string } = {},
  ): readonly JournalFrame[] {
    return this.events(sinceSeq)
      .flatMap((event) => (event.type === 'frame.exchanged' ? [event.data] : []))
      .filter((frame) => clientId === undefined || frame.clientId === clientId)
      .filter((frame) => api === undefined || frame.api === api);
  }

  /**
   * Polls `probe` until it returns a value other than undefined or false.
   * @throws {ScenarioFailure} With `timeoutMessage` after a minute.
   */
  async eventually<T>(probe: Probe<T>, timeoutMessage: string): Promise<T> {
    const value = await this.#run.waitFor(probe);
    this.#run.task.throwIfCancelled();
    if (value === undefined) throw new ScenarioFailure(timeoutMessage);
    return value;
  }
}

/** Formats a check value. List items are separated by spaces, and an empty list is `[]`. */
export function formatValue(value: CheckValue): string {
  return Array.isArray(value) ? value.join(' ') || '[]' : String(value ?? null);
}

function toLinks({ process, transactionalId, requests, responses, refs = [] }: CheckLinks): CheckLink[] {
  const links = [...refs];
  if (process) links.push({ kind: 'process', process: process.id });
  if (transactionalId) links.push({ kind: 'transaction', transactionalId });
  for (const sent of requests ?? [])
    if (sent) links.push({ kind: 'frame', frame: sent.frame, side: 'request' });
  for (const sent of responses ?? [])
    if (sent) links.push({ kind: 'frame', frame: sent.frame, side: 'response' });
  return links;
}
