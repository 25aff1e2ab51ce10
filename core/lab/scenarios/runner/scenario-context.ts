import { type Cancel, sleep } from '#core/base/clock.ts';
import type { Scope } from '#core/base/scope.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type {
  ClaimConclusion,
  ClaimId,
  ResultSource,
  ScenarioCheckView,
  ScenarioVariant,
} from '#core/lab-api/views/scenario-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { PASS, type RequestHook, type ResponseHook } from '#core/protocol/interceptor.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ApiDefinition } from '#core/protocol/schema/api.ts';
import type { BrokerDirectory } from '../../brokers/broker-launcher.ts';
import { emulateBrokers } from '../../experiments/emulate-brokers.ts';
import type { LabProcess } from '../../producers/lab-process.ts';
import type { LabContext } from './lab-context.ts';
import { ScenarioFailure } from './scenario-errors.ts';
import type { ScenarioRun } from './scenario-run.ts';

const POLL_MS = 5;
/** Only a stuck run waits this long; it then ends as inconclusive. */
const WAIT_MS = 60_000;

type Config = { readonly [key: string]: string };

/** The journal's summary of a request and its response. */
export type JournalFrame = LabEvent<'frame.exchanged'>['data'];

/** The fields that checks and observations share. Values are Kafka's names and numbers, the same in every language. */
type CheckFields = Pick<ScenarioCheckView, 'claim' | 'id' | 'observed'> &
  Partial<Pick<ScenarioCheckView, 'refs' | 'sources'>>;

export interface ScenarioContextOptions {
  /** The emulation that the scenario's checks rest on. */
  readonly sources: readonly ResultSource[];
  readonly lab: LabContext;
  /**
   * The prefix of the run's topic names. Unique per run, so that clients left over from an earlier run cannot write to
   * its topics.
   */
  readonly prefix: string;
  readonly variant: ScenarioVariant;
  readonly scenarioRun: ScenarioRun;
  /** Shows the question and resolves when the run may continue. */
  readonly askQuestion: () => Promise<void>;
  /** Closed when the run ends. */
  readonly scope: Scope;
}

/**
 * The API that scenarios use to create topics, clients and hooks, and to record steps and checks. Everything started
 * through it is stopped when the run ends.
 */
export class ScenarioContext {
  readonly lab: LabContext;
  readonly variant: ScenarioVariant;
  readonly #options: ScenarioContextOptions;

  constructor(options: ScenarioContextOptions) {
    this.lab = options.lab;
    this.variant = options.variant;
    this.#options = options;
  }

  /**
   * The options, for operations that modify the lab.
   * @throws {TaskCancelledError} If the run has stopped.
   */
  get #activeOptions(): ScenarioContextOptions {
    this.#options.scenarioRun.throwIfStopped();
    return this.#options;
  }

  /** Values to interpolate into the scenario's localised text. */
  get textParams(): { [name: string]: number | string } {
    return this.#options.scenarioRun.facts;
  }

  /** Aborted when the run is cancelled. Pass it to long-running operations. */
  get signal(): AbortSignal {
    return this.#options.scenarioRun.signal;
  }

  /**
   * Runs one step.
   * @throws {TaskCancelledError} If the run was cancelled.
   */
  step<T>(id: string, action: () => Promise<T> | T): Promise<T> {
    return this.#options.scenarioRun.step(id, action);
  }

  /** Shows the question and waits for the user. That can take any time, so no transaction or request may be open meanwhile. */
  askQuestion(): Promise<void> {
    return this.#options.askQuestion();
  }

  /** Records which option of the quiz question is correct. */
  setCorrectAnswer(option: string): void {
    this.#options.scenarioRun.setCorrectAnswer(option);
  }

  /** Records a comparison whose result does not depend on the machine's speed. `ok` defaults to equality of the two values. */
  check({ ok, ...check }: CheckFields & { readonly expected: string; readonly ok?: boolean }): void {
    this.#record({ ...check, result: (ok ?? check.expected === check.observed) ? 'passed' : 'failed' });
  }

  /** Records a measurement that depends on timing. It cannot fail; outside its expected range it is inconclusive. */
  observe({
    isInRange = true,
    ...fields
  }: CheckFields & { readonly expected?: string; readonly isInRange?: boolean }): void {
    this.#record({ expected: '', ...fields, result: isInRange ? 'observed' : 'inconclusive' });
  }

  #record(check: CheckFields & Pick<ScenarioCheckView, 'expected' | 'result'>): void {
    const sources = new Set(check.sources ?? this.#options.sources);
    if (this.variant.profile !== '4.x') sources.add('emulated-client');
    this.#options.scenarioRun.check({
      refs: [],
      ...check,
      sources: sources.size > 0 ? [...sources] : ['measured'],
    });
  }

  /** Sets the conclusion that applies if a claim's checks pass. The default is that the claim holds. */
  setConclusion(claim: ClaimId, conclusion: ClaimConclusion): void {
    this.#options.scenarioRun.setConclusion(claim, conclusion);
  }

  /** Creates an empty topic for this run and returns its prefixed name. */
  createTopic(
    name: string,
    { partitions = 1, config = {} }: { partitions?: number; config?: Config } = {},
  ): string {
    const { lab, prefix, scenarioRun } = this.#activeOptions;
    const resolved = lab.workspaces.createTopic('scenario', {
      name: `${prefix}-${name}`,
      partitions,
      overrides: config,
    });
    lab.watch(resolved);
    scenarioRun.showTopic(resolved);
    return resolved;
  }

  /** Reserves and returns an unused transactional ID for this run. */
  reserveTransactionalId(name: string): string {
    const { lab, prefix } = this.#activeOptions;
    return lab.workspaces.reserveTransactionalId('scenario', `${prefix}-${name}`);
  }

  /** Reserves exactly this transactional ID. @throws {ScenarioFailure} If it is in use, because the run would fence its producer. */
  reserveExactId(transactionalId: string): void {
    if (
      this.#activeOptions.lab.workspaces.reserveTransactionalId('scenario', transactionalId) ===
      transactionalId
    )
      return;
    throw new ScenarioFailure(
      `The transactional.id ${transactionalId} is in use. Run this scenario from the command line instead.`,
    );
  }

  /** Reserves and returns an unused group ID for this run. */
  reserveGroupId(name: string): string {
    const { lab, prefix } = this.#activeOptions;
    return lab.workspaces.reserveGroupId('scenario', `${prefix}-${name}`);
  }

  /**
   * Starts a producer process with the variant's client profile and waits until it is initialised.
   * @param externalBootstrap The `bootstrap.servers` of a broker other than the lab's.
   */
  async startReadyProducer(
    settings: Pick<ProducerSettings, 'name' | 'topic'> & Partial<ProducerSettings>,
    externalBootstrap?: string,
  ): Promise<LabProcess> {
    const { process, ready } = await this.startProducer(settings, externalBootstrap);
    await ready;
    return process;
  }

  /** Like `startReadyProducer`, but does not wait for initialisation. Use it when initialisation may fail. */
  async startProducer(
    settings: Pick<ProducerSettings, 'name' | 'topic'> & Partial<ProducerSettings>,
    externalBootstrap?: string,
  ): Promise<{ readonly process: LabProcess; readonly ready: Promise<unknown> }> {
    const { lab, scenarioRun, scope, variant } = this.#activeOptions;
    const resolved = {
      transactionalId: null,
      recordsPerTransaction: 1,
      transactionsPerSecond: 0,
      transactionTimeoutMs: 60_000,
      config: {},
      profile: variant.profile,
      tellsOfBatches: true,
      ...settings,
    };
    const started = await lab.processes.start(resolved, { workspace: 'scenario', externalBootstrap });
    if (scenarioRun.isStopped) {
      started.ready.catch(() => undefined);
      await lab.processes.remove(started.process);
      throw new TaskCancelledError();
    }
    scenarioRun.showProcess(started.process.id);
    scope.add(() => {
      if (started.process.state !== 'dead') void started.process.kill();
    });
    return started;
  }

  /** Creates a producer in the lab's own process, for cases that do not need a separate process. */
  createProducer(config: Config, observer?: ClientObserver): KafkaProducer {
    const { scope } = this.#activeOptions;
    const { platform, bootstrap, workspaces } = this.lab;
    const clientId = workspaces.registerClient(config['client.id'] ?? 'scenario-producer');
    const producer = new KafkaProducer({
      platform,
      config: { ...config, 'bootstrap.servers': bootstrap, 'client.id': clientId },
      observer,
      clientVersion: this.variant.profile,
    });
    scope.add(() => void producer.close(0));
    return producer;
  }

  /** Creates a consumer in the lab's own process. It connects to the lab's broker unless `config` specifies another. */
  createConsumer(config: Config): KafkaConsumer {
    const { scope } = this.#activeOptions;
    const { platform, bootstrap } = this.lab;
    const consumer = new KafkaConsumer({
      platform,
      config: { 'bootstrap.servers': bootstrap, 'allow.auto.create.topics': 'false', ...config },
    });
    scope.add(() => void consumer.close(0).catch(() => undefined));
    return consumer;
  }

  createAdmin(bootstrap: string = this.lab.bootstrap): KafkaAdmin {
    const { scope } = this.#activeOptions;
    const admin = new KafkaAdmin({
      platform: this.lab.platform,
      config: { 'bootstrap.servers': bootstrap, 'client.id': 'scenario-admin' },
    });
    scope.add(() => void admin.close());
    return admin;
  }

  /** Creates a data directory for an additional broker. The directory and its broker are removed when the run ends. */
  createBrokerDirectory(): BrokerDirectory {
    const { scope } = this.#activeOptions;
    const directory = this.lab.brokers.createDirectory();
    scope.add(() => void directory.remove());
    return directory;
  }

  /** Intercepts one client's requests before they are handled, until the returned function is called or the run ends. */
  onRequest(api: ApiDefinition, clientId: string, hook: RequestHook): Cancel {
    const { scope, lab } = this.#activeOptions;
    const scoped: RequestHook = (exchange) => (exchange.clientId === clientId ? hook(exchange) : PASS);
    return addToScope(scope, lab.broker.interceptor.onRequest(api.key, scoped));
  }

  /** Intercepts the responses to one client after its requests have taken effect. */
  onResponse(api: ApiDefinition, clientId: string, hook: ResponseHook): Cancel {
    const { scope, lab } = this.#activeOptions;
    const scoped: ResponseHook = (exchange, response) =>
      exchange.clientId === clientId ? hook(exchange, response) : PASS;
    return addToScope(scope, lab.broker.interceptor.onResponse(api.key, scoped));
  }

  /** Advertises `count` brokers to one client until the run ends. */
  emulateBrokers(clientId: string, count: number): void {
    const { scope, lab } = this.#activeOptions;
    scope.add(emulateBrokers(lab.broker, new Set([clientId]), count));
  }

  log(topic: string, partition: number): PartitionLog {
    return this.lab.log(topic, partition);
  }

  /** Returns all stored batches of a partition, from the log start offset. */
  batches(topic: string, partition: number): readonly RecordBatch[] {
    const log = this.log(topic, partition);
    return log.logEndOffset > log.logStartOffset ? [...log.batchesFrom(log.logStartOffset)] : [];
  }

  /** Returns the current event sequence number, for use with `events` and `frames`. */
  mark(): number {
    return this.lab.bus.seq;
  }

  /** Returns the events after a mark. @throws {ScenarioFailure} If the journal has already dropped some of them. */
  events(sinceSeq: number): readonly AnyEvent[] {
    if (!this.lab.journal.hasAllSince(sinceSeq)) {
      throw new ScenarioFailure(
        'Traffic from other clients overflowed the event journal. Stop them and run the scenario again.',
      );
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
   * @throws {ScenarioFailure} With `timeoutMessage` after `waitMs`.
   */
  async eventually<T>(
    probe: () => T | undefined | false | Promise<T | undefined | false>,
    timeoutMessage: string,
    waitMs: number = WAIT_MS,
  ): Promise<T> {
    const { clock } = this.lab.platform;
    const untilMs = clock.monotonicMs() + waitMs;
    for (;;) {
      const value = await probe();
      if (value !== undefined && value !== false) return value;
      if (clock.monotonicMs() >= untilMs) throw new ScenarioFailure(timeoutMessage);
      this.#options.scenarioRun.throwIfStopped();
      await sleep(clock, POLL_MS);
    }
  }
}

/** Registers `cancel` to run when `scope` closes, and returns it. */
function addToScope(scope: Scope, cancel: Cancel): Cancel {
  scope.add(cancel);
  return cancel;
}
