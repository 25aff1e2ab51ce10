import { requireNonNull } from '#core/base/assert.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { FaultInjector, HeldMessage } from '#core/faults/fault-injector.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ApiDefinition, EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import type { StartedProcess } from '../../clients/producers/process-manager.ts';
import {
  type ClusterPartition,
  getClientBootstrap,
  requireCapability,
  type TopicSpec,
} from '../../cluster/cluster.ts';
import { createFaultInjector } from '../../sandbox/create-fault-injector.ts';
import { Stepper } from '../../sandbox/stepper.ts';
import type { LabContext } from '../lab-context.ts';
import type { Probe, Run, RunProducerSettings } from '../runner.ts';
import { assignReplicas } from '../temporary-lab.ts';
import { sendRawRequest } from './raw-request.ts';
import { ScenarioFailure } from './scenario-run.ts';

type Config = { readonly [key: string]: string };

/** The journal's summary of a request and its response. */
export type JournalFrame = LabEvent<'frame.exchanged'>['data'];

interface TopicOptions {
  readonly partitions?: number;
  readonly config?: Config;
  /** Defaults to one replica per partition, on each broker in turn. */
  readonly replicas?: TopicSpec['replicas'];
}

interface ScriptOptions {
  readonly variant: ScenarioVariant;
  /** Defaults to 1. */
  readonly brokerCount: number | undefined;
  /** Starts the names of the script's topics, transactional IDs and groups. */
  readonly prefix: string;
}

/** The API with which lessons and scenarios create topics, clients and faults. All of them stop when the run ends. */
export class ScriptContext {
  readonly lab: LabContext;
  readonly variant: ScenarioVariant;
  /** The topics that the script has created. */
  readonly topics: string[] = [];
  readonly #run: Run;
  readonly #faults: FaultInjector;
  readonly #options: ScriptOptions;

  constructor(run: Run, options: ScriptOptions) {
    this.lab = run.lab;
    this.#run = run;
    this.#faults = createFaultInjector(this.lab);
    this.variant = options.variant;
    this.#options = options;
  }

  /** Creates an empty topic for this run and returns its prefixed name. */
  async createTopic(
    name: string,
    { partitions = 1, config = {}, replicas }: TopicOptions = {},
  ): Promise<string> {
    this.#run.task.throwIfCancelled();
    const topic = this.addPrefix(name);
    await this.lab.cluster.admin.createTopic({
      name: topic,
      partitions,
      overrides: config,
      replicas: replicas ?? assignReplicas(partitions, this.#options.brokerCount ?? 1),
    });
    this.lab.watch(topic);
    this.topics.push(topic);
    return topic;
  }

  /** Deletes one of `topics`. */
  async deleteTopic(topic: string): Promise<void> {
    await this.lab.cluster.admin.deleteTopics([topic]);
    this.topics.splice(this.topics.indexOf(topic), 1);
  }

  /** Returns the name of a topic, transactional ID or group with the script's prefix, such as `c17-shop`. */
  addPrefix(name: string): string {
    return this.#options.prefix + name;
  }

  /** Starts a producer process with the variant's client release, unless `settings` has a profile, and waits until it is initialised. */
  startReadyProducer(settings: RunProducerSettings): Promise<LabProcess> {
    return this.#run.startReadyProducer(this.#applyVariant(settings));
  }

  /** Like `startReadyProducer`, but does not wait for initialisation. Use it when initialisation may fail. */
  startProducer(settings: RunProducerSettings): Promise<StartedProcess> {
    return this.#run.startProducer(this.#applyVariant(settings));
  }

  #applyVariant(settings: RunProducerSettings): RunProducerSettings {
    const { profile, release } = this.variant;
    return settings.profile === undefined ? { profile, release, ...settings } : settings;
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
  createProducer(config: Config): KafkaProducer {
    const { platform, cluster, workspaces } = this.lab;
    const clientId = workspaces.registerClient(config['client.id'] ?? 'scenario-producer');
    const producer = new KafkaProducer({
      platform,
      config: {
        ...config,
        'bootstrap.servers': getClientBootstrap(cluster),
        'client.id': clientId,
      },
      clientVersion: this.variant.release ?? this.variant.profile,
    });
    this.#run.onStop(() => void producer.close(0));
    return producer;
  }

  /** Creates a consumer in the lab's own process. */
  createConsumer(config: Config): KafkaConsumer {
    const { platform, cluster, workspaces } = this.lab;
    const clientId = workspaces.registerClient(config['client.id'] ?? 'scenario-consumer');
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

  /** Holds each message of the next producer that sends, as the sandbox's Step by step does, until the returned stepper stops. */
  startStepping(): Pick<Stepper, 'stop'> {
    const { bus, cluster, history, processes } = this.lab;
    const stepper = new Stepper({ bus, cluster, history, processes, faults: this.#faults });
    this.#run.onStop(() => stepper.stop('dropped'));
    stepper.start();
    return stepper;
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
  batches(topic: string, partition: number): readonly RecordBatch[] {
    if (this.endOffset(topic, partition) <= 0) return [];
    return requireCapability(this.lab.cluster, 'files').readBatches({ topic, partition }, 0);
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
