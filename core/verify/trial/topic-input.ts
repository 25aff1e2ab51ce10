import type { Message } from '#core/base/message.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SEED_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import type { Cluster } from '#core/lab/cluster/cluster.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { SubmittedInput } from '../observation.ts';
import { createInput, getLastStep, type InputRecord, type Workload } from '../workload.ts';
import { START_TIMEOUT_MS, type TrialInput } from './ends.ts';
import type { Instance } from './instance.ts';
import type { Traffic } from './traffic.ts';
import type { TrialTopics } from './trial-topics.ts';

/** The transactional ID that writes aborted input. */
export const UPSTREAM_ID = 'fencepost-upstream';

/** Writes the input to Kafka topics. The application's Fetch requests and committed offsets show how far it is. */
export class TopicInput implements TrialInput {
  readonly submitted: Required<SubmittedInput>[] = [];
  readonly #cluster: Cluster;
  readonly #topics: TrialTopics;
  readonly #traffic: Traffic;
  readonly #records: readonly InputRecord[];
  readonly #names: readonly string[];
  readonly #lastStep: number;
  readonly #producers: KafkaProducer[] = [];
  /** Each step has its own producer, which no earlier fault has left in a backoff. */
  readonly #stepProducers = new Map<number, KafkaProducer>();
  #pending: InputRecord[];
  #sending: Promise<unknown> = Promise.resolve();
  #releasedStep = 0;

  /** @param repeatsOne Writes one record twice, for a control run. */
  constructor(
    { cluster, topics, traffic }: { cluster: Cluster; topics: TrialTopics; traffic: Traffic },
    workload: Workload,
    repeatsOne: boolean,
  ) {
    const records = createInput(workload);
    // The application may read only the first partition.
    const repeated = repeatsOne ? records.find(({ partition }) => partition === 0) : undefined;
    this.#cluster = cluster;
    this.#topics = topics;
    this.#traffic = traffic;
    this.#records = records.flatMap((record) => (record === repeated ? [record, record] : record));
    this.#pending = this.#records.filter(({ isAborted }) => !isAborted).sort((a, b) => a.step - b.step);
    this.#names = workload.inputs.map(({ name }) => name);
    this.#lastStep = getLastStep(workload);
  }

  get assigned(): readonly Required<SubmittedInput>[] {
    return this.submitted.filter(
      ({ record, outcome }) => outcome === 'accepted' && this.#traffic.positions.has(partitionName(record)),
    );
  }

  get last(): readonly SubmittedInput[] | undefined {
    if (this.#releasedStep < this.#lastStep) return undefined;
    return this.submitted.filter(({ step }) => step === this.#lastStep);
  }

  get isDelivered(): boolean {
    const { positions } = this.#traffic;
    return this.assigned.every(({ record }) => (positions.get(partitionName(record)) ?? 0) > record.offset);
  }

  async release(step: number, backlogCount: number): Promise<void> {
    const isDue = (each: InputRecord) => each.step <= step && each.backlogNumber <= backlogCount;
    this.#enqueue(step, this.#pending.filter(isDue));
    // A backlog that was not used must not follow a later step.
    this.#pending = this.#pending.filter((each) => !isDue(each) && each.step >= step);
    await this.#sending;
    this.#releasedStep = step;
  }

  feed(step: number, backlogCount: number): void {
    const index = this.#pending.findIndex((each) => each.step === step && each.backlogNumber <= backlogCount);
    if (index >= 0) this.#enqueue(step, this.#pending.splice(index, 1));
  }

  countDeliveries({ record }: SubmittedInput): number {
    return record === undefined ? 0 : this.#traffic.listDeliveries(record).length;
  }

  async writeUncommitted(step: number): Promise<() => Promise<void>> {
    const producer = this.#createProducer({
      'transactional.id': UPSTREAM_ID,
      'transaction.timeout.ms': '600000',
    });
    await producer.initTransactions();
    producer.beginTransaction();
    await this.#send(
      producer,
      this.#records.filter((record) => record.isAborted && record.step === step),
    );
    return () => producer.abortTransaction();
  }

  isReleased(id: string): boolean {
    return this.#records.some((record) => record.id === id && record.step <= this.#traffic.step);
  }

  poll(): void {
    // The producers send by themselves.
  }

  isReady(instance: Pick<Instance, 'clientId'>): boolean {
    return this.#traffic.getActivity(instance).requested.size > 0;
  }

  isConfirmed({ record }: SubmittedInput): boolean {
    return record !== undefined && this.#topics.isConsumed(record);
  }

  isPassedOver({ record }: SubmittedInput, instance: Pick<Instance, 'clientId'>): boolean {
    if (record === undefined || this.#topics.findCommittedOffset(record) !== undefined) return false;
    return (
      (this.#traffic.getActivity(instance).lowestOffsets.get(partitionName(record)) ?? 0) > record.offset
    );
  }

  findStartError(current: Instance): Message | undefined {
    if (this.#traffic.positions.size > 0) return undefined;
    if (this.#traffic.getActivity(current).hasConnected) return this.#describeUnread(this.#names.join(', '));
    return current.exitStatus === undefined
      ? verifyMessage('verify.error.noConnection', { seconds: START_TIMEOUT_MS / 1000 })
      : verifyMessage('verify.error.exited', { status: current.exitStatus });
  }

  findEndError(): Message | undefined {
    const read = [...this.#traffic.positions.keys()].map((name) => parsePartitionName(name)?.topic);
    const unread = this.#names.find((name) => !read.includes(name));
    return unread === undefined ? undefined : this.#describeUnread(unread);
  }

  async close(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.close(0)));
  }

  #describeUnread(topic: string): Message {
    const { otherTopics } = this.#traffic;
    return otherTopics.size === 0
      ? verifyMessage('verify.error.noRead', { topic })
      : verifyMessage('verify.error.readsElsewhere', { topic, others: [...otherTopics].join(', ') });
  }

  #createProducer(config: { readonly [key: string]: string }): KafkaProducer {
    const { clientPlatform: platform, bootstrap } = this.#cluster;
    const producer = new KafkaProducer({
      platform,
      config: {
        'bootstrap.servers': bootstrap,
        'client.id': SEED_CLIENT_ID,
        // A restarted broker recognises only the retry of a producer's last batch.
        'max.in.flight.requests.per.connection': '1',
        ...config,
      },
    });
    this.#producers.push(producer);
    return producer;
  }

  /** Sends in turn, so that `submitted` has the order of the log. */
  #enqueue(step: number, records: readonly InputRecord[]): void {
    const producer = this.#stepProducers.getOrInsertComputed(step, () => this.#createProducer({}));
    this.#sending = this.#sending.then(() => this.#send(producer, records));
    // `release` reports the failure.
    this.#sending.catch(() => undefined);
  }

  async #send(producer: KafkaProducer, records: readonly InputRecord[]): Promise<void> {
    const sends = records.map(async ({ id, step, isAborted, backlogNumber: _, headers, ...record }) => {
      const { offset } = await producer.send({ ...record, headers });
      return {
        id,
        step,
        outcome: isAborted ? 'aborted' : 'accepted',
        record: { ...record, offset },
      } as const;
    });
    this.submitted.push(...(await Promise.all(sends)));
  }
}
