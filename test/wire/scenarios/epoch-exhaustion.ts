/**
 * Covers each way of exceeding the maximum producer epoch, 32766: initialisation, commit, abort, fencing and timeout.
 */

import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import {
  createTopicAndWait,
  fetchActiveProducers,
  fetchTransactionState,
  waitForCompletion,
} from '../../support/protocol/broker-under-test.ts';
import { formatBatches, WireConsumer } from '../../support/protocol/wire-consumer.ts';
import type { ClientApiVersions } from '../../support/protocol/wire-producer.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../support/protocol/wire-producer.ts';
import type { WireScenario } from './scenario.ts';

const MAX_EPOCH = 32766;

class ExhaustionCase {
  readonly topic: string;
  readonly id: string;
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #name: string;

  constructor(subject: BrokerUnderTest, transcript: Transcript, name: string) {
    this.#subject = subject;
    this.#transcript = transcript;
    this.#name = name;
    this.topic = subject.name(`t-${name}`);
    this.id = subject.name(`x-${name}`);
  }

  /** Creates an empty topic and returns a producer at the maximum epoch. */
  async createProducerAtMaxEpoch(versions: ClientApiVersions, timeoutMs = 60_000): Promise<WireProducer> {
    await createTopicAndWait(this.#subject, this.topic);
    await WireProducer.open(this.#subject, this.id, versions);
    await this.#subject.forceEpoch(this.id, MAX_EPOCH - 1);
    const producer = await WireProducer.open(this.#subject, this.id, versions);
    await this.init(producer, timeoutMs);
    return producer;
  }

  async init(producer: WireProducer, timeoutMs = 60_000): Promise<void> {
    const error = await producer.init(timeoutMs);
    this.note('init', { error, ...this.#describeProducer(producer) });
  }

  #describeProducer({ producerId, producerEpoch }: WireProducer) {
    return { id: this.#transcript.id(producerId), epoch: producerEpoch };
  }

  async end(producer: WireProducer, isCommit: boolean): Promise<void> {
    const error = await producer.end(isCommit);
    this.note(isCommit ? 'commit' : 'abort', { error, ...this.#describeProducer(producer) });
  }

  note(label: string, response: unknown): void {
    this.#transcript.note(`${this.#name} · ${label}`, response);
  }

  async recordLog(): Promise<void> {
    this.note('settled', await waitForCompletion(this.#subject, this.#transcript, this.id));
    const consumer = await WireConsumer.open(this.#subject, this.topic);
    this.note(
      'log',
      formatBatches(await consumer.fetchAll(), (id) => this.#transcript.id(id)),
    );
    this.note('producers', await fetchActiveProducers(this.#subject, this.#transcript, this.topic));
  }

  async recordState(): Promise<void> {
    this.note('state', await fetchTransactionState(this.#subject, this.#transcript, this.id));
  }
}

async function initAgain(testCase: ExhaustionCase): Promise<void> {
  const producer = await testCase.createProducerAtMaxEpoch(CLIENT_VERSIONS.platformatic);
  await testCase.init(producer);
  await testCase.init(producer);
  await testCase.recordState();
}

async function commitOverOldProtocol(testCase: ExhaustionCase): Promise<void> {
  const producer = await testCase.createProducerAtMaxEpoch(CLIENT_VERSIONS.platformatic);
  testCase.note('add', await producer.add(testCase.topic));
  testCase.note('produce', await producer.produce(testCase.topic, ['a']));
  await testCase.end(producer, true);
  await testCase.recordLog();
  await testCase.end(producer, true);
  await testCase.init(producer);
  testCase.note('add', await producer.add(testCase.topic));
  testCase.note('produce', await producer.produce(testCase.topic, ['b']));
  await testCase.end(producer, false);
  await testCase.recordLog();
}

async function takeover(
  subject: BrokerUnderTest,
  testCase: ExhaustionCase,
  versions: ClientApiVersions,
): Promise<void> {
  const old = await testCase.createProducerAtMaxEpoch(versions);
  if (versions.end < 5) testCase.note('add', await old.add(testCase.topic));
  testCase.note('produce', await old.produce(testCase.topic, ['a']));
  const successor = await WireProducer.open(subject, testCase.id, versions);
  await testCase.init(successor);
  await testCase.recordLog();
  testCase.note('old produces', await old.produce(testCase.topic, ['b']));
  await testCase.init(successor);
  await testCase.end(old, true);
  testCase.note('old produces', await old.produce(testCase.topic, ['b']));
  await testCase.recordState();
}

async function timeout(
  subject: BrokerUnderTest,
  testCase: ExhaustionCase,
  versions: ClientApiVersions,
): Promise<void> {
  const producer = await testCase.createProducerAtMaxEpoch(versions, 1000);
  if (versions.end < 5) testCase.note('add', await producer.add(testCase.topic));
  testCase.note('produce', await producer.produce(testCase.topic, ['a']));
  await subject.advance(1500);
  await testCase.recordLog();
  await testCase.end(producer, true);
  await testCase.end(producer, false);
  await testCase.init(producer);
  await testCase.recordState();
}

async function commitOverNewProtocol(testCase: ExhaustionCase): Promise<void> {
  const producer = await testCase.createProducerAtMaxEpoch(CLIENT_VERSIONS.tv2);
  const { producerId } = producer;
  testCase.note('produce', await producer.produce(testCase.topic, ['a']));
  await testCase.end(producer, true);
  await testCase.recordLog();
  const { producerId: nextId } = producer;
  producer.impersonate(producerId, MAX_EPOCH);
  await testCase.end(producer, true);
  producer.impersonate(producerId, MAX_EPOCH);
  await testCase.end(producer, false);
  producer.impersonate(nextId, 0);
  testCase.note('produce', await producer.produce(testCase.topic, ['b']));
  await testCase.end(producer, true);
  await testCase.recordLog();
}

async function emptyAbort(testCase: ExhaustionCase): Promise<void> {
  const producer = await testCase.createProducerAtMaxEpoch(CLIENT_VERSIONS.tv2);
  await testCase.end(producer, false);
  await testCase.recordState();
  await testCase.end(producer, false);
  await testCase.recordState();
}

export const EPOCH_EXHAUSTION: WireScenario = {
  title: 'the last epoch is followed by a new producer id, whoever goes past it',
  config: { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': '200' },
  async run(subject, transcript, transactionVersion) {
    const testCase = (name: string): ExhaustionCase => new ExhaustionCase(subject, transcript, name);
    await initAgain(testCase('init'));
    await commitOverOldProtocol(testCase('old'));
    await takeover(subject, testCase('takeover-old'), CLIENT_VERSIONS.platformatic);
    await timeout(subject, testCase('timeout-old'), CLIENT_VERSIONS.platformatic);
    if (transactionVersion === 1) return;
    await commitOverNewProtocol(testCase('new'));
    await takeover(subject, testCase('takeover-new'), CLIENT_VERSIONS.tv2);
    await timeout(subject, testCase('timeout-new'), CLIENT_VERSIONS.tv2);
    await emptyAbort(testCase('empty'));
  },
};
