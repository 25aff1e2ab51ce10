/**
 * Restarts the broker with a transactional ID in each stable state, then checks the recovered state and later requests.
 * See restart-in-prepare.ts for PrepareCommit and PrepareAbort.
 */

import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import {
  createTopicAndWait,
  fetchActiveProducers,
  fetchTransactionState,
  waitForCompletion,
  waitForLeader,
} from '../../support/protocol/broker-under-test.ts';
import { formatBatches, WireConsumer } from '../../support/protocol/wire-consumer.ts';
import type { ClientApiVersions } from '../../support/protocol/wire-producer.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../support/protocol/wire-producer.ts';
import type { WireScenario } from './scenario.ts';

const STATES = ['Empty', 'Ongoing', 'CompleteCommit', 'CompleteAbort'] as const;
type State = (typeof STATES)[number];

/** A transactional ID with its topic and its state at the time of the restart. */
class RestartCase {
  readonly state: State;
  readonly id: string;
  readonly topic: string;
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #label: string;
  readonly #isTransactionV2: boolean;
  #producer: WireProducer;

  static async open(
    context: { readonly subject: BrokerUnderTest; readonly transcript: Transcript },
    role: { readonly state: State; readonly client: string; readonly versions: ClientApiVersions },
  ): Promise<RestartCase> {
    const label = `${role.state} ${role.client}`;
    const name = context.subject.name(label.replace(' ', '-'));
    await createTopicAndWait(context.subject, name);
    const producer = await WireProducer.openAndInit(context.subject, name, role.versions);
    context.transcript.id(producer.producerId);
    return new RestartCase(context, {
      state: role.state,
      label,
      name,
      producer,
      isImplicit: role.versions.end >= 5,
    });
  }

  private constructor(
    context: { readonly subject: BrokerUnderTest; readonly transcript: Transcript },
    init: {
      readonly state: State;
      readonly label: string;
      readonly name: string;
      readonly producer: WireProducer;
      readonly isImplicit: boolean;
    },
  ) {
    this.#subject = context.subject;
    this.#transcript = context.transcript;
    this.state = init.state;
    this.#label = init.label;
    this.id = init.name;
    this.topic = init.name;
    this.#producer = init.producer;
    this.#isTransactionV2 = init.isImplicit;
  }

  /** Drives the transactional ID to its target state. */
  async reachState(): Promise<void> {
    if (this.state === 'Empty') return;
    await this.#write('before');
    if (this.state === 'Ongoing') return;
    await this.#producer.end(this.state.endsWith('Commit'));
    await waitForCompletion(this.#subject, this.#transcript, this.id);
  }

  async #write(value: string): Promise<void> {
    if (!this.#isTransactionV2) this.#note('add', await this.#producer.add(this.topic));
    this.#note('produce', await this.#producer.produce(this.topic, [value]));
  }

  /** Records the recovered state, then lets the producer continue and records the responses. */
  async resumeAfterRestart(): Promise<void> {
    await waitForLeader(this.#subject, this.topic);
    this.#note('state', await fetchTransactionState(this.#subject, this.#transcript, this.id));
    await this.#recordLog();
    await this.#producer.reconnect();
    await this.#continueRequests();
    this.#note('state', await waitForCompletion(this.#subject, this.#transcript, this.id));
    await this.#recordLog();
  }

  async #continueRequests(): Promise<void> {
    if (this.state === 'Ongoing') {
      this.#note('again', await this.#producer.produce(this.topic, ['before'], 0));
      await this.#write('after');
      await this.#end(true);
      return;
    }
    // Send EndTxn again, as a producer does if the response was lost in the restart.
    await this.#end(this.state !== 'CompleteAbort');
    const { error, epoch } = await this.#initSuccessor();
    this.#note('init', { error, epoch });
  }

  async #initSuccessor(): Promise<{ readonly error: string; readonly epoch: number }> {
    const versions = this.#isTransactionV2 ? CLIENT_VERSIONS.tv2 : CLIENT_VERSIONS.platformatic;
    const successor = await WireProducer.open(this.#subject, this.id, versions);
    const error = await successor.init();
    return { error, epoch: successor.producerEpoch };
  }

  async #end(isCommit: boolean): Promise<void> {
    const error = await this.#producer.end(isCommit);
    this.#note(isCommit ? 'commit' : 'abort', { error, epoch: this.#producer.producerEpoch });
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
    title: `after a ${mode} every transactional id is where it was, and every answer is as before`,
    async run(subject, transcript, transactionVersion) {
      const clients: [string, ClientApiVersions][] = [['old', CLIENT_VERSIONS.platformatic]];
      if (transactionVersion === 2) clients.push(['new', CLIENT_VERSIONS.tv2]);
      const cases: RestartCase[] = [];
      for (const [client, versions] of clients) {
        for (const state of STATES) {
          const testCase = await RestartCase.open({ subject, transcript }, { state, client, versions });
          await testCase.reachState();
          cases.push(testCase);
        }
      }
      await subject[mode]();
      for (const testCase of cases) await testCase.resumeAfterRestart();
    },
  };
}

export const RESTART_IN_EVERY_STATE = createScenario('restart');
export const CRASH_IN_EVERY_STATE = createScenario('crash');
