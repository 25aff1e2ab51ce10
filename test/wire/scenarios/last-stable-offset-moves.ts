/** Covers long-polling fetches while the last stable offset (LSO) advances. */
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import type { TestClient } from '../../support/broker/broker-harness.ts';
import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import { createTopicAndWait } from '../../support/protocol/broker-under-test.ts';
import type { WireFetchResult } from '../../support/protocol/wire-consumer.ts';
import { listBatchKinds, toFetchResult, WireConsumer } from '../../support/protocol/wire-consumer.ts';
import type { ClientApiVersions } from '../../support/protocol/wire-producer.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../support/protocol/wire-producer.ts';
import type { WireScenario } from './scenario.ts';

const VERSION = 11;
const QUIET_MS = 250;

interface Poll {
  readonly offset: number;
  readonly isCommitted?: boolean;
  readonly maxWaitMs?: number;
  readonly minBytes?: number;
}

/** A connection that sends a fetch without waiting for the response. */
class LongPollClient {
  readonly #subject: BrokerUnderTest;
  readonly #client: TestClient;
  readonly #topic: string;
  #offset = 0;

  static async open(subject: BrokerUnderTest, topic: string): Promise<LongPollClient> {
    return new LongPollClient(subject, await subject.connect(), topic);
  }

  private constructor(subject: BrokerUnderTest, client: TestClient, topic: string) {
    this.#subject = subject;
    this.#client = client;
    this.#topic = topic;
  }

  sendFetch({ offset, isCommitted = true, maxWaitMs = 4000, minBytes = 1 }: Poll): void {
    this.#offset = offset;
    const partitions = [{ partition: 0, fetchOffset: offset, partitionMaxBytes: 1_000_000 }];
    this.#client.send(Fetch, VERSION, {
      maxWaitMs,
      minBytes,
      maxBytes: 1_000_000,
      isolationLevel: isCommitted ? 1 : 0,
      topics: [{ topic: this.#topic, partitions }],
    });
  }

  /** Returns whether the fetch is still pending after `QUIET_MS`. */
  async isPending(): Promise<boolean> {
    await this.#subject.advance(QUIET_MS);
    return (await this.#client.next(1)) === 'silent';
  }

  async receiveFetch(): Promise<WireFetchResult> {
    const response = await this.#subject.settle(this.#client.receive(Fetch, VERSION));
    return toFetchResult(this.#offset, response);
  }
}

class LongPollCase {
  readonly topic: string;
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #name: string;
  readonly #versions: ClientApiVersions;
  #count = 0;

  constructor(
    subject: BrokerUnderTest,
    transcript: Transcript,
    testCase: { readonly name: string; readonly versions: ClientApiVersions },
  ) {
    this.#subject = subject;
    this.#transcript = transcript;
    this.#name = testCase.name;
    this.#versions = testCase.versions;
    this.topic = subject.name(`lso-${testCase.name}`);
  }

  /** Creates a producer with one record in an open transaction. */
  async open(value: string): Promise<WireProducer> {
    const id = this.#subject.name(`${this.#name}-${this.#count++}`);
    const producer = await WireProducer.openAndInit(this.#subject, id, this.#versions);
    this.#transcript.id(producer.producerId);
    await this.write(producer, value);
    return producer;
  }

  async write(producer: WireProducer, value: string): Promise<void> {
    if (this.#versions.end < 5) await producer.add(this.topic);
    this.note('produce', await producer.produce(this.topic, [value]));
  }

  openPoller(): Promise<LongPollClient> {
    return LongPollClient.open(this.#subject, this.topic);
  }

  note(label: string, response: unknown): void {
    this.#transcript.note(`${this.#name} · ${label}`, response);
  }

  noteFetch(label: string, fetched: WireFetchResult): void {
    const { error, highWatermark, lastStableOffset, aborted } = fetched;
    const ids = aborted?.map((transaction) => ({
      ...transaction,
      producerId: this.#transcript.id(transaction.producerId),
    }));
    const kinds = listBatchKinds(fetched);
    this.note(label, { error, highWatermark, lastStableOffset, aborted: ids ?? null, kinds });
  }
}

/** Ending the later of two open transactions does not advance the LSO. */
async function endLaterTransactionFirst(subject: BrokerUnderTest, testCase: LongPollCase): Promise<void> {
  const [first, second] = [await testCase.open('a'), await testCase.open('b')];
  const poller = await testCase.openPoller();
  poller.sendFetch({ offset: 0 });
  testCase.note('silent while both are open', await poller.isPending());
  const plain = await WireProducer.openAndInit(subject, null);
  testCase.note('plain', await plain.produce(testCase.topic, ['plain']));
  testCase.note('silent after a plain record', await poller.isPending());
  testCase.note('commit', await second.end(true));
  testCase.note('silent after the later commit', await poller.isPending());
  const consumer = await WireConsumer.open(subject, testCase.topic, { isCommitted: true });
  testCase.note('committed end', await consumer.listOffset(-1));
  testCase.note('abort', await first.end(false));
  testCase.noteFetch('woken by the abort', await poller.receiveFetch());
  testCase.note('committed end', await consumer.listOffset(-1));
}

/** Ending a transaction advances the LSO only to the start of the next open one. */
async function advanceToNextTransaction(testCase: LongPollCase): Promise<void> {
  const third = await testCase.open('c');
  const committed = await testCase.openPoller();
  committed.sendFetch({ offset: 5 });
  const fourth = await testCase.open('d');
  testCase.note('silent while both are open', await committed.isPending());
  testCase.note('commit', await third.end(true));
  testCase.noteFetch('woken as far as the next', await committed.receiveFetch());
  committed.sendFetch({ offset: 6 });
  const uncommitted = await testCase.openPoller();
  uncommitted.sendFetch({ offset: 8, isCommitted: false });
  testCase.note('silent behind the open one', await committed.isPending());
  await testCase.write(fourth, 'd2');
  testCase.noteFetch('uncommitted is woken by the record', await uncommitted.receiveFetch());
  testCase.note('silent all the same', await committed.isPending());
  testCase.note('commit', await fourth.end(true));
  testCase.noteFetch('woken by the commit', await committed.receiveFetch());
}

/** A fetch below `minBytes` returns the available data when `maxWaitMs` expires. */
async function fetchBelowMinBytes(subject: BrokerUnderTest, testCase: LongPollCase): Promise<void> {
  const fifth = await testCase.open('e');
  const poller = await testCase.openPoller();
  poller.sendFetch({ offset: 10, minBytes: 100_000, maxWaitMs: 1000 });
  testCase.note('commit', await fifth.end(true));
  testCase.note('silent after the commit', await poller.isPending());
  await subject.advance(800);
  testCase.noteFetch('answered when the wait is over', await poller.receiveFetch());
  poller.sendFetch({ offset: 12, maxWaitMs: 400 });
  await subject.advance(500);
  testCase.noteFetch('nothing at the end', await poller.receiveFetch());
}

async function deleteTopicDuringFetch(subject: BrokerUnderTest, testCase: LongPollCase): Promise<void> {
  await testCase.open('f');
  const poller = await testCase.openPoller();
  poller.sendFetch({ offset: 12 });
  testCase.note('silent while it is open', await poller.isPending());
  const client = await subject.connect();
  await subject.settle(client.request(DeleteTopics, 4, { topicNames: [testCase.topic], timeoutMs: 5000 }));
  testCase.note('the topic is deleted', (await poller.receiveFetch()).error);
}

export const LAST_STABLE_OFFSET_MOVES: WireScenario = {
  title:
    'a read_committed long poll is woken when the last stable offset passes its own, and by nothing else',
  async run(subject, transcript, transactionVersion) {
    const cases = [{ name: 'old', versions: CLIENT_VERSIONS.platformatic as ClientApiVersions }];
    if (transactionVersion === 2) cases.push({ name: 'new', versions: CLIENT_VERSIONS.tv2 });
    for (const { name, versions } of cases) {
      const testCase = new LongPollCase(subject, transcript, { name, versions });
      await createTopicAndWait(subject, testCase.topic);
      await endLaterTransactionFirst(subject, testCase);
      await advanceToNextTransaction(testCase);
      await fetchBelowMinBytes(subject, testCase);
      await deleteTopicDuringFetch(subject, testCase);
    }
  },
};
