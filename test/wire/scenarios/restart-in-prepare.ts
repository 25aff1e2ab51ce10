/**
 * Restarts the broker with transactions stuck in PrepareCommit and PrepareAbort because their markers exceed
 * `max.message.bytes`. Records the recovered state, the responses, and completion after the limit is removed.
 */
import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import {
  createTopicAndWait,
  fetchActiveProducers,
  fetchTransactionState,
  setConfig,
  waitForCompletion,
  waitForLeader,
} from '../../support/protocol/broker-under-test.ts';
import { formatBatches, WireConsumer } from '../../support/protocol/wire-consumer.ts';
import type { ClientApiVersions } from '../../support/protocol/wire-producer.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../support/protocol/wire-producer.ts';
import type { WireScenario } from './scenario.ts';

/** Smaller than a batch with one marker. */
const TOO_SMALL = '70';
/** Time for Kafka to attempt the marker writes. */
const MARKER_WAIT_MS = 1000;

/** One transactional id and its topic. */
class PreparedCase {
  readonly topic: string;
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #label: string;
  readonly #isCommit: boolean;
  readonly #versions: ClientApiVersions;
  readonly #producer: WireProducer;

  static async open(
    context: { readonly subject: BrokerUnderTest; readonly transcript: Transcript },
    role: { readonly isCommit: boolean; readonly client: string; readonly versions: ClientApiVersions },
  ): Promise<PreparedCase> {
    const label = `${role.isCommit ? 'PrepareCommit' : 'PrepareAbort'} ${role.client}`;
    const name = context.subject.name(label.replace(' ', '-'));
    await createTopicAndWait(context.subject, name);
    const producer = await WireProducer.openAndInit(context.subject, name, role.versions);
    context.transcript.id(producer.producerId);
    return new PreparedCase(context, { ...role, label, name, producer });
  }

  private constructor(
    context: { readonly subject: BrokerUnderTest; readonly transcript: Transcript },
    init: {
      readonly isCommit: boolean;
      readonly versions: ClientApiVersions;
      readonly label: string;
      readonly name: string;
      readonly producer: WireProducer;
    },
  ) {
    this.#subject = context.subject;
    this.#transcript = context.transcript;
    this.topic = init.name;
    this.#label = init.label;
    this.#isCommit = init.isCommit;
    this.#versions = init.versions;
    this.#producer = init.producer;
  }

  /** Ends a transaction whose marker does not fit. */
  async prepare(): Promise<void> {
    if (this.#versions.end < CLIENT_VERSIONS.tv2.end) this.#note('add', await this.#producer.add(this.topic));
    this.#note('produce', await this.#producer.produce(this.topic, ['decided']));
    await setConfig(this.#subject, this.topic, 'max.message.bytes', TOO_SMALL);
    await this.#end();
    await this.#subject.advance(MARKER_WAIT_MS);
  }

  /** Records the state and responses while the transaction is still prepared. */
  async recordWhilePrepared(): Promise<void> {
    await waitForLeader(this.#subject, this.topic);
    this.#note('state', await fetchTransactionState(this.#subject, this.#transcript, this.topic));
    await this.#recordLog();
    await this.#producer.reconnect();
    await this.#end();
    this.#note('heir', await this.#initSuccessor());
  }

  async recordAfterCompletion(): Promise<void> {
    await waitForLeader(this.#subject, this.topic);
    this.#note('state', await waitForCompletion(this.#subject, this.#transcript, this.topic));
    await this.#recordLog();
    await this.#producer.reconnect();
    await this.#end();
    this.#note('heir', await this.#initSuccessor());
  }

  async #initSuccessor(): Promise<{ readonly error: string; readonly epoch: number }> {
    const successor = await WireProducer.open(this.#subject, this.topic, this.#versions);
    const error = await successor.init();
    return { error, epoch: successor.producerEpoch };
  }

  async #end(): Promise<void> {
    const error = await this.#producer.end(this.#isCommit);
    this.#note('end', { error, epoch: this.#producer.producerEpoch });
  }

  async #recordLog(): Promise<void> {
    const consumer = await WireConsumer.open(this.#subject, this.topic, { isCommitted: true });
    const { highWatermark, lastStableOffset, aborted } = await consumer.fetch(0);
    const log = await WireConsumer.open(this.#subject, this.topic);
    const batches = formatBatches(await log.fetchAll(), (id) => this.#transcript.id(id));
    const firsts = aborted?.map(({ firstOffset }) => firstOffset);
    this.#note('log', { batches, highWatermark, lastStableOffset, aborted: firsts });
    this.#note('producers', await fetchActiveProducers(this.#subject, this.#transcript, this.topic));
  }

  #note(label: string, response: unknown): void {
    this.#transcript.note(`${this.#label} · ${label}`, response);
  }
}

function createScenario(mode: 'restart' | 'crash'): WireScenario {
  return {
    title: `after a ${mode} a decided transaction stays decided, and is completed when its markers fit`,
    async run(subject, transcript, transactionVersion) {
      const clients: [string, ClientApiVersions][] = [['old', CLIENT_VERSIONS.platformatic]];
      if (transactionVersion === 2) clients.push(['new', CLIENT_VERSIONS.tv2]);
      const cases: PreparedCase[] = [];
      for (const [client, versions] of clients) {
        for (const isCommit of [true, false]) {
          const testCase = await PreparedCase.open({ subject, transcript }, { isCommit, client, versions });
          await testCase.prepare();
          cases.push(testCase);
        }
      }
      await subject[mode]();
      for (const testCase of cases) await testCase.recordWhilePrepared();
      for (const { topic } of cases) await setConfig(subject, topic, 'max.message.bytes', null);
      await subject[mode]();
      for (const testCase of cases) await testCase.recordAfterCompletion();
    },
  };
}

export const RESTART_IN_PREPARE = createScenario('restart');
/**
 * Kafka sometimes loses the marker if it is killed here (see test/compat/README.md), so the clean restart's recording is
 * expected.
 */
export const CRASH_IN_PREPARE: WireScenario = {
  ...createScenario('crash'),
  fixtureName: 'restart-in-prepare',
};
