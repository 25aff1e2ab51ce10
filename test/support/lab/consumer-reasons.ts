/**
 * Plays random transactions, restarts and new groups, and checks the reason on the card of each idle consumer. The oracle is a model of the
 * logs, the records that the consumers received and the coordinator's own state. It runs on simulated time and against real programs.
 */

import assert from 'node:assert/strict';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { Lab } from '#core/lab/lab.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ConsumerWait } from '#core/lab-api/views/system-views.ts';
import type { LabAccess } from './lab-user.ts';
import { createProducerSettings } from './running-lab.ts';

const TOPIC = 'orders';
const PARTITIONS = [0, 1];
const IDLE_MS = 5_000;
const CONSUMERS_MAX = 4;

/** The settings of a consumer. */
export interface Subscription {
  readonly topic: string;
  readonly groupId: string;
  readonly isolation: 'read_committed' | 'read_uncommitted';
  readonly reset: 'earliest' | 'latest';
}

/** A running consumer. */
export interface Program {
  /** Returns the values that its application has received. */
  listReceived(): Promise<readonly string[]>;
  stop(isKill: boolean): Promise<unknown>;
}

/** A lab, and a way to start one kind of consumer. */
export interface Access extends Pick<LabAccess, 'call' | 'waitFor'> {
  readonly lab: Lab;
  sleep(durationMs: number): Promise<unknown>;
  /** Returns the settings that it applied, because the lab's own consumers lack some. */
  start(subscription: Subscription): Promise<Program & Subscription>;
}

type Consumer = Program & Subscription & { card?: string | undefined };
type Producer = {
  readonly id: string;
  readonly isTransactional: boolean;
  state: 'running' | 'paused' | 'dead';
};
type Entry = { readonly value: string | null; openBy?: Producer | undefined; isAborted?: boolean };

/** One random sequence. */
export class ReasonCheck {
  /** The name of each reason that was checked, and `followed <name>` for each advice that delivered a record. */
  readonly results: string[] = [];
  readonly #access: Access;
  readonly #random: SeededRandom;
  /** By partition and offset. A marker has no value. */
  readonly #logs: Entry[][] = PARTITIONS.map(() => []);
  readonly #producers: Producer[] = [];
  readonly #running = new Set<Consumer>();
  readonly #all: Consumer[] = [];
  #count = 0;

  constructor(access: Access, seed: number) {
    this.#access = access;
    this.#random = new SeededRandom(seed);
  }

  async run(rounds: number): Promise<void> {
    const { call, sleep } = this.#access;
    await call('topics.create', { topic: TOPIC, partitions: PARTITIONS.length });
    for (const transactionalId of [null, 'till-1', 'till-2']) {
      const settings = { transactionalId, recordsPerTransaction: 1, transactionTimeoutMs: 900_000 };
      const { id } = await call('producers.start', createProducerSettings(settings));
      this.#producers.push({ id, isTransactional: transactionalId !== null, state: 'running' });
    }
    for (let round = 0; round < rounds; round++) {
      for (let count = this.#random.nextInt(3); count >= 0; count--) await this.#write();
      await this.#changeConsumers();
      const before = await Promise.all(this.#all.map((each) => each.listReceived()));
      await sleep(IDLE_MS);
      const idle = [];
      for (const consumer of this.#running) {
        if ((await consumer.listReceived()).length > (before[this.#all.indexOf(consumer)]?.length ?? 0))
          continue;
        const wait = requireNonNull(await this.#readWait(consumer), `the reason of ${consumer.card}`);
        assert(await this.#isTrue(consumer, wait), `${JSON.stringify([consumer, wait])} is false`);
        this.results.push(wait.name);
        idle.push({ consumer, wait });
      }
      const missing = idle.find(({ wait }) => wait.name === 'missingTopic');
      const followed = missing ?? idle[this.#random.nextInt(idle.length + 1)];
      if (followed && (await this.#follow(followed.consumer, followed.wait)))
        this.results.push(`followed ${followed.wait.name}`);
    }
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#random.nextInt(items.length)] as T;
  }

  async #press(
    { id }: Producer,
    name: 'send' | 'commit' | 'abort' | 'kill' | 'restart' | 'pause' | 'resume',
  ) {
    const { call, waitFor, sleep } = this.#access;
    await waitFor(async () => {
      const process = (await call('producers.list', {})).value.find((each) => each.id === id);
      assert(process?.availableCommands.includes(name), `${id} cannot ${name}`);
    });
    await call(`producers.${name}`, { process: id });
    await sleep(200);
  }

  async #send(producer: Producer, partition: number): Promise<string> {
    const value = `order-${++this.#count}`;
    const template = { key: null, value, headers: [], partition };
    await this.#access.call('producers.setRecords', { process: producer.id, records: { template } });
    await this.#press(producer, 'send');
    this.#logs[partition]?.push({ value, openBy: producer.isTransactional ? producer : undefined });
    await this.#waitForLogs();
    return value;
  }

  async #end(producer: Producer, name: 'commit' | 'abort' | 'restart'): Promise<void> {
    if (producer.state === 'paused') await this.#press(producer, 'resume');
    await this.#press(producer, name);
    producer.state = 'running';
    for (const log of this.#logs) {
      const open = log.filter(({ openBy }) => openBy === producer);
      for (const entry of open) Object.assign(entry, { openBy: undefined, isAborted: name !== 'commit' });
      if (open.length > 0) log.push({ value: null });
    }
    await this.#waitForLogs();
  }

  #waitForLogs(): Promise<void> {
    const { lab, waitFor } = this.#access;
    const listEnds = () => lab.cluster.metadata.partitions(TOPIC).map(({ highWatermark }) => highWatermark);
    const ends = this.#logs.map(({ length }) => length);
    return waitFor(async () => assert.deepEqual(listEnds(), ends));
  }

  async #write(): Promise<void> {
    const producer = this.#pick(this.#producers);
    const isOpen = this.#logs.flat().some(({ openBy }) => openBy === producer);
    const action = isOpen
      ? this.#pick(['send', 'commit', 'commit', 'abort', 'kill', 'pause'] as const)
      : 'send';
    if (producer.state !== 'running')
      await this.#end(producer, producer.state === 'dead' ? 'restart' : 'commit');
    else if (action === 'send') await this.#send(producer, this.#pick(PARTITIONS));
    else if (action === 'commit' || action === 'abort') await this.#end(producer, action);
    else {
      await this.#press(producer, action);
      producer.state = action === 'kill' ? 'dead' : 'paused';
    }
  }

  async #changeConsumers(): Promise<void> {
    const running = [...this.#running];
    const peer = this.#pick(running);
    const action =
      running.length === 0 ? 'newGroup' : this.#pick(['newGroup', 'join', 'restart', 'restart', 'none']);
    if (action === 'none') return;
    if (action === 'restart') {
      for (let count = this.#pick([1, 1, 2]), last = peer; count > 0; count--) {
        await this.#stop(last, this.#pick([true, true, false]));
        last = await this.#start(peer);
      }
      return;
    }
    if (running.length >= CONSUMERS_MAX) await this.#stop(this.#pick(running), false);
    const subscription: Subscription = {
      topic: this.#random.nextInt(6) === 0 ? 'order' : TOPIC,
      groupId: `billing-${++this.#count}`,
      isolation: this.#pick(['read_committed', 'read_committed', 'read_uncommitted']),
      reset: this.#pick(['earliest', 'latest']),
    };
    await this.#start(action === 'join' ? peer : subscription);
  }

  async #start({ topic, groupId, isolation, reset }: Subscription): Promise<Consumer> {
    const known = new Set((await this.#listCards()).flatMap(({ id, role }) => (role ? id : [])));
    const consumer: Consumer = await this.#access.start({ topic, groupId, isolation, reset });
    const findCard = async () => {
      const card = (await this.#listCards()).findLast(({ id, wait }) => wait && !known.has(id));
      consumer.card = requireNonNull(card, 'a new card').id;
    };
    await this.#access.waitFor(findCard);
    // A client whose topic is missing has a provisional card until it joins.
    await this.#access.sleep(consumer.topic === TOPIC ? 1_000 : IDLE_MS);
    await findCard();
    this.#running.add(consumer);
    this.#all.push(consumer);
    return consumer;
  }

  async #stop(consumer: Consumer, isKill: boolean): Promise<void> {
    this.#running.delete(consumer);
    await consumer.stop(isKill);
  }

  async #listCards() {
    return (await this.#access.call('diagrams.system', {}))?.clients ?? [];
  }

  async #readWait({ card }: Consumer): Promise<ConsumerWait | undefined> {
    return (await this.#listCards()).find(({ id }) => id === card)?.wait;
  }

  #findGroup({ groupId }: Consumer) {
    return this.#access.lab.cluster.metadata.groups().find((each) => each.groupId === groupId);
  }

  /** Returns the partitions that the coordinator has assigned to a consumer. */
  #listOwned(consumer: Consumer): number[] {
    const { externalClients } = this.#access.lab.history;
    const member = this.#findGroup(consumer)?.members.find(
      (each) => externalClients.findMember(each) === consumer.card,
    );
    return member?.assignment?.map(({ partition }) => partition) ?? [];
  }

  async #isTrue(consumer: Consumer, { name, values }: ConsumerWait): Promise<boolean> {
    const { groupId, isolation, reset } = consumer;
    const { members = [], state } = this.#findGroup(consumer) ?? {};
    const peers = this.#all.filter((each) => each.groupId === groupId);
    const received = (await Promise.all(peers.map((each) => each.listReceived()))).flat();
    const owned = this.#listOwned(consumer);
    const named = owned.find(
      (partition) => partitionName({ topic: TOPIC, partition }) === values['partition'],
    );
    const findOpen = (log: readonly Entry[] = []) =>
      isolation === 'read_committed' ? log.findIndex(({ openBy }) => openBy) : -1;
    const logs = owned.map((partition) => this.#logs[partition] ?? []);
    const isRead = logs.every((log) => {
      const visible = log
        .slice(0, findOpen(log) < 0 ? undefined : findOpen(log))
        .filter(({ value, isAborted }) => value && !(isAborted && isolation === 'read_committed'));
      const last = visible.at(-1)?.value;
      // A group that starts at the end skips records, also after a restart before its first commit.
      return reset === 'latest' || !last || received.includes(last);
    });
    const isAtEnd = named !== undefined && isRead && logs.every((log) => findOpen(log) < 0);
    const log = this.#logs[named ?? -1] ?? [];
    const stopped = peers.filter((each) => !this.#running.has(each));
    switch (name) {
      case 'missingTopic':
        return consumer.topic !== TOPIC && values['topic'] === consumer.topic;
      case 'silentMember':
        return (
          members.length > peers.length - stopped.length &&
          stopped.some(({ card = '' }) => toProcessLabel(card) === values['member'])
        );
      case 'joining':
        return state !== 'Stable' || owned.length === 0;
      case 'noPartition':
        return owned.length === 0;
      case 'surplusMember':
        return owned.length === 0 && members.length > PARTITIONS.length;
      case 'blocked': {
        const owner = log[findOpen(log)]?.openBy;
        const next = owner && { running: 'commit', paused: 'resume', dead: 'restart' }[owner.state];
        return isRead && toProcessLabel(owner?.id ?? null) === values['owner'] && next === values['next'];
      }
      case 'startedAtEnd': {
        // It can have received records of a partition that another member has since taken over.
        const own = await consumer.listReceived();
        const hasReceived = logs.flat().some(({ value }) => value !== null && own.includes(value));
        return isAtEnd && reset === 'latest' && log.length > 0 && !hasReceived;
      }
      case 'caughtUp':
        return isAtEnd;
      default:
        return name === 'unknown';
    }
  }

  /** Follows the advice of a reason and expects a record. Returns false if the reason has no advice. */
  async #follow(consumer: Consumer, { name, values, expiresAtMs = 0 }: ConsumerWait): Promise<boolean> {
    const { lab, sleep, waitFor } = this.#access;
    const partition = Number(String(values['partition']).split('-')[1]);
    let [reader, expected] = [consumer, ''];
    if (name === 'blocked') {
      const { value, openBy } = requireNonNull(
        this.#logs[partition]?.find((each) => each.openBy),
        'an open record',
      );
      await this.#end(
        requireNonNull(openBy, 'its producer'),
        values['next'] === 'restart' ? 'restart' : 'commit',
      );
      if (values['needsRecord'] === 'false') expected = value ?? '';
    } else if (name === 'silentMember') {
      await sleep(Math.max(0, expiresAtMs - lab.clock.nowMs()) + 1_000);
      assert.notEqual((await this.#readWait(consumer))?.name, name, 'The countdown started again.');
    } else if (name === 'missingTopic' || name === 'surplusMember') {
      await this.#stop(consumer, false);
      reader = await this.#start({ ...consumer, topic: TOPIC, groupId: `billing-${++this.#count}` });
    } else if (name !== 'startedAtEnd' && name !== 'caughtUp') return false;
    if (expected === '') {
      // Each further obstacle has its own reason, which other rounds check.
      for (const producer of new Set(this.#logs.flat().flatMap(({ openBy }) => openBy ?? [])))
        await this.#end(producer, producer.state === 'dead' ? 'restart' : 'commit');
      await waitFor(async () =>
        assert.match((await this.#readWait(reader))?.name ?? '', /caughtUp|startedAtEnd|surplus/),
      );
      const [owned] = this.#listOwned(reader);
      if (owned === undefined) return false;
      expected = await this.#send(
        this.#producers[0] as Producer,
        name === 'startedAtEnd' ? partition : owned,
      );
    }
    await waitFor(async () =>
      assert((await reader.listReceived()).includes(expected), `${name}: no ${expected}`),
    );
    return true;
  }
}
