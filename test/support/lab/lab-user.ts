/** Uses a lab as its owner would over two launches. It needs only the lab API, so it runs on simulated time and against real processes. */

import assert from 'node:assert/strict';
import type { Platform } from '#core/base/platform.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { chooseAction, type DemoPath } from '#core/lab-api/views/demo-views.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { sendRecords } from './send-records.ts';

/** The names that the user's own application uses. Each contains `PRIVATE`. */
export const EXTERNAL_APP = {
  topic: 'PRIVATE-topic',
  groupId: 'PRIVATE-group',
  clientId: 'PRIVATE-client',
  transactionalId: 'PRIVATE-txn',
  metadata: 'PRIVATE-metadata',
} as const;

/** The sandbox's topic. Partition 0 is short, partition 1 is long and partition 2 is empty. */
export const USED_TOPIC = 'payments';
/** A key for each partition of `USED_TOPIC` that has records. */
const KEYS = { short: 'alice', long: 'dave' } as const;

/** Access to a lab and to its clock. */
export interface LabAccess {
  /** The platform on which an external client reaches the lab. */
  readonly platform: Platform;
  call<N extends CallName>(name: N, input: InputOf<N>): Promise<OutputOf<N>>;
  /** Lets time pass until `assertion` no longer rejects. */
  waitFor(assertion: () => Promise<void>): Promise<void>;
  /** Lets time pass until the promise settles. */
  settle<T>(promise: Promise<T>): Promise<T>;
  /** Quits the lab and starts it again on the same data. */
  relaunch(): Promise<void>;
}

/** The variable parts of `LabUser.use`. */
export interface Usage {
  readonly seed?: number;
  /** The number of routine transactions after the fencing. */
  readonly transactions?: number;
}

/** The actions of a user, each of which waits for its result. */
export class LabUser {
  readonly #lab: LabAccess;

  constructor(lab: LabAccess) {
    this.#lab = lab;
  }

  /**
   * Runs the external application and relaunches. Then kills producer A in a transaction, restarts it, fences it with B, rehearses the
   * demo's kill, runs the application again, and commits the routine transactions with B. The demo is left at its start.
   */
  async use({ seed = 1, transactions = 300 }: Usage = {}): Promise<void> {
    await this.#lab.call('topics.create', { topic: USED_TOPIC, partitions: 3 });
    await this.runExternalApp();
    await this.#lab.relaunch();
    const first = await this.startProducer();
    await this.killAndRestart(first);
    const second = await this.fence(first);
    await this.playDemo('kill');
    await this.#lab.call('demo.reset', null);
    await this.runExternalApp();
    await this.commitRoutinely(second, transactions, seed);
  }

  /** Starts a transactional producer and returns its process ID. */
  async startProducer(name = 'payment-service', config: Record<string, string> = {}): Promise<string> {
    const { id } = await this.#lab.call('producers.start', {
      name,
      transactionalId: `${name}-1`,
      topic: USED_TOPIC,
      recordsPerTransaction: 1,
      transactionsPerSecond: 0,
      transactionTimeoutMs: 600_000,
      config,
    });
    await this.#waitForCommand(id, 'begin');
    return id;
  }

  /** Kills a producer in a transaction, which its restart aborts. */
  async killAndRestart(processId: string): Promise<void> {
    await this.#beginAndSend(processId, KEYS.short, 2);
    await this.#lab.call('producers.kill', { process: processId });
    await this.#lab.call('producers.restart', { process: processId });
    await this.#waitForCommand(processId, 'begin');
  }

  /** Turns a producer into a zombie whose next write is rejected, and returns the process ID of its replacement. */
  async fence(processId: string): Promise<string> {
    await this.#beginAndSend(processId, KEYS.long, 1);
    await this.#lab.call('producers.pause', { process: processId });
    const { id } = await this.#lab.call('producers.startSecondInstance', { process: processId });
    await this.#waitForCommand(id, 'begin');
    await this.#lab.call('producers.resume', { process: processId });
    await this.#send(processId, KEYS.long, 1);
    await this.#waitForProcess(processId, ({ clientState }) => /ERROR/.test(clientState?.transaction ?? ''));
    return id;
  }

  /** Commits transactions of one to three records each. */
  async commitRoutinely(processId: string, transactions: number, seed = 1): Promise<void> {
    const random = new SeededRandom(seed);
    for (let count = 0; count < transactions; count++) {
      await this.#beginAndSend(processId, KEYS.long, 1 + random.nextInt(3));
      await this.#lab.call('producers.commit', { process: processId });
    }
  }

  /** Starts a new run of the demo and follows a path to its end. */
  async playDemo(path: DemoPath): Promise<void> {
    let action = chooseAction(await this.#lab.call('demo.reset', null), path);
    while (action !== undefined) action = chooseAction(await this.#lab.call('demo.act', action), path);
  }

  /** Commits a record and an offset in one transaction, as a client that does not belong to the lab. */
  async runExternalApp(): Promise<void> {
    const { topic, groupId, clientId, transactionalId, metadata } = EXTERNAL_APP;
    const { bootstrap } = await this.#lab.call('lab.describe', null);
    const producer = new KafkaProducer({
      platform: this.#lab.platform,
      config: { 'bootstrap.servers': bootstrap, 'client.id': clientId, 'transactional.id': transactionalId },
    });
    const run = async () => {
      await producer.initTransactions();
      producer.beginTransaction();
      await producer.send({ topic, partition: 0, key: 'PRIVATE-key', value: 'PRIVATE-value' });
      const group = { groupId, generationId: -1, memberId: '', groupInstanceId: null };
      await producer.sendOffsetsToTransaction([{ topic, partition: 0, offset: 1, metadata }], group);
      await producer.commitTransaction();
      await producer.close();
    };
    await this.#lab.settle(run());
  }

  async #beginAndSend(processId: string, key: string, count: number): Promise<void> {
    await this.#lab.call('producers.begin', { process: processId });
    await this.#send(processId, key, count);
    await this.#lab.call('producers.flush', { process: processId });
  }

  async #send(processId: string, key: string, count: number): Promise<void> {
    await sendRecords(this.#lab.call.bind(this.#lab), {
      process: processId,
      count,
      template: { key, value: 'p-{n}', headers: [] },
    });
  }

  #waitForCommand(processId: string, command: ProcessView['availableCommands'][number]): Promise<void> {
    return this.#waitForProcess(processId, ({ availableCommands }) => availableCommands.includes(command));
  }

  #waitForProcess(processId: string, isWanted: (view: ProcessView) => boolean): Promise<void> {
    return this.#lab.waitFor(async () => {
      const view = (await this.#lab.call('producers.list', {})).value.find(({ id }) => id === processId);
      assert(view && isWanted(view), `Process ${processId} is still ${view?.state}`);
    });
  }
}
