/** Uses a lab at random. Every record, name and note is a unique marker, so that a search of a file shows whose data it has. */
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { listTopicNotes, type StoryText, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { deleteRecords } from './delete-records.ts';
import type { ReplayLab } from './replay-lab.ts';
import { setList } from './set-list.ts';
import { StepLab } from './step-lab.ts';

/** The names of all topics. */
export const TOPIC_NAMES = ['invoices', 'refunds'];
const PARTITIONS = 2;
const NO_TEXT = { title: '', description: '', editedAtMs: 0, isExported: true };

/** Matches every marker. */
export const MARKER = /MK\d{4}[a-z]+/g;

/** One topic, from its creation to its deletion. */
export interface MarkedTopic {
  readonly name: string;
  readonly id: string;
  readonly createdAtMs: number | undefined;
  /** The log start offset of each partition. */
  readonly startOffsets: number[];
  deletedInVisit?: number;
}

/** A text that belongs to one topic. The contents of a record, and a note on it, also have its place. */
export interface Marker {
  readonly text: string;
  readonly kind:
    | 'key'
    | 'value'
    | 'header'
    | 'id'
    | 'group'
    | 'client'
    | 'note'
    | 'stepnote'
    | 'unsent'
    | 'question';
  readonly topic: MarkedTopic;
  readonly visit: number;
  place?: { readonly partition: number; readonly offset: number } | undefined;
}

/** Returns true if DeleteRecords has removed a marker's record. */
export function isOfDeletedRecord({ topic, place }: Marker): boolean {
  return place !== undefined && place.offset < (topic.startOffsets[place.partition] ?? 0);
}

/** A lab with a model of what was written to it. */
export class MarkedLab {
  readonly markers: Marker[] = [];
  readonly actions: string[] = [];
  visit = 0;
  readonly #driver: ReplayLab;
  readonly #keepsQuestions: boolean;
  readonly #random: SeededRandom;
  readonly #topics = new Map<string, MarkedTopic>();

  constructor(driver: ReplayLab, seed: number, keepsQuestions: boolean) {
    this.#keepsQuestions = keepsQuestions;
    this.#driver = driver;
    this.#random = new SeededRandom(seed);
  }

  /** Performs one random action on a topic, which it creates if necessary. */
  async act(): Promise<void> {
    const topic = await this.#requireTopic(this.pick(TOPIC_NAMES));
    const action = this.pick([
      ...(['write', 'transact', 'transact', 'useSandbox', 'consume', 'note'] as const),
      ...(['deleteRecords', 'deleteRecords', 'deleteTopic', 'deleteTopic', 'restart'] as const),
    ]);
    this.actions.push(`${action} ${topic.name}`);
    if (action !== 'restart' && action !== 'useSandbox' && action !== 'transact') await this.#write(topic);
    if (action === 'transact') await this.#transact(topic);
    else if (action === 'useSandbox') await this.#useSandbox(topic).then(() => this.#useList(topic));
    else if (action === 'consume') await this.#consume(topic);
    else if (action === 'note') await this.#note(topic);
    else if (action === 'deleteRecords') await this.#deleteRecords(topic);
    else if (action === 'deleteTopic') await this.#deleteTopic(topic);
    else if (action === 'restart') await this.restart();
    await this.#lab.think(10);
  }

  async restart(): Promise<void> {
    await this.#driver.relaunch();
    this.visit++;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.#random.nextInt(items.length)] as T;
  }

  /** Returns the notes and the kept questions that the Export dialog passes for the lab. */
  async readText(): Promise<StoryText> {
    const { calls } = this.#driver;
    const drafts = await calls['snapshots.listDrafts'](null);
    const topics = await calls['snapshots.listNoteTopics'](null);
    const { notes = [], questions } = drafts.find(({ key }) => key === this.#visitKey) ?? {};
    const all = [...notes, ...topics.flatMap((topic) => listTopicNotes(drafts, topic))];
    return { title: '', description: '', notes: all, questions };
  }

  get #lab(): StepLab {
    return new StepLab(this.#driver.sim);
  }

  get #visitKey(): string {
    return toVisitDraftKey('lab', this.#driver.sim.lab.startedAtMs);
  }

  #mark(kind: Marker['kind'], topic: MarkedTopic, place?: Marker['place']): Marker {
    const text = `MK${String(this.markers.length).padStart(4, '0')}${kind}`;
    const marker = { text, kind, topic, visit: this.visit, place };
    this.markers.push(marker);
    return marker;
  }

  #toOptions(topic: MarkedTopic, config: Record<string, string>) {
    const { platform, cluster } = this.#driver.sim.lab;
    const clientId = this.#mark('client', topic).text;
    return { platform, config: { 'bootstrap.servers': cluster.bootstrap, 'client.id': clientId, ...config } };
  }

  #findEndOffset({ name: topic }: MarkedTopic, partition: number): number {
    return this.#driver.sim.lab.cluster.metadata.partition({ topic, partition })?.highWatermark ?? 0;
  }

  async #requireTopic(name: string): Promise<MarkedTopic> {
    const { sim } = this.#driver;
    if (!this.#topics.has(name)) {
      await sim.settle(sim.lab.createTopic(name, PARTITIONS));
      const { id, createdAtMs } = requireNonNull(sim.lab.cluster.metadata.topic(name), name);
      this.#topics.set(name, { name, id, createdAtMs, startOffsets: new Array<number>(PARTITIONS).fill(0) });
    }
    return requireNonNull(this.#topics.get(name), name);
  }

  #createProducer(topic: MarkedTopic, config: Record<string, string> = {}): KafkaProducer {
    const compression = this.pick(['none', 'gzip']);
    return new KafkaProducer(
      this.#toOptions(topic, { 'linger.ms': '20', 'compression.type': compression, ...config }),
    );
  }

  /** Sends one batch of JSON records. */
  async #send(producer: KafkaProducer, topic: MarkedTopic): Promise<void> {
    const partition = this.#random.nextInt(PARTITIONS);
    const sends = Array.from({ length: 1 + this.#random.nextInt(4) }, async () => {
      const [key, value, header] = [
        this.#mark('key', topic),
        this.#mark('value', topic),
        this.#mark('header', topic),
      ];
      const { offset } = await producer.send({
        topic: topic.name,
        partition,
        key: key.text,
        value: JSON.stringify({ card: value.text, currency: 'KRW', lines: [{ sku: 'A-100', quantity: 2 }] }),
        headers: [{ key: 'trace', value: Buffer.from(header.text) }],
      });
      for (const marker of [key, value, header]) marker.place = { partition, offset };
    });
    await this.#driver.sim.settle(Promise.all(sends));
  }

  async #write(topic: MarkedTopic): Promise<void> {
    const producer = this.#createProducer(topic);
    await this.#send(producer, topic);
    await this.#driver.sim.settle(producer.close());
  }

  async #transact(topic: MarkedTopic): Promise<void> {
    const { sim } = this.#driver;
    const producer = this.#createProducer(topic, {
      'transactional.id': this.#mark('id', topic).text,
      'transaction.timeout.ms': '2000',
    });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await this.#send(producer, topic);
    if (this.pick([true, false])) {
      const groupId = this.#mark('group', topic).text;
      const group = { groupId, generationId: -1, memberId: '', groupInstanceId: null };
      const offsets = [{ topic: topic.name, partition: 0, offset: 0, metadata: '' }];
      await sim.settle(producer.sendOffsetsToTransaction(offsets, group));
    }
    // An open transaction times out later, possibly after its topic has been replaced.
    const ending = this.pick(['commitTransaction', 'abortTransaction', undefined] as const);
    if (ending) await sim.settle(producer[ending]());
    await sim.settle(producer.close(0));
  }

  /** Leaves a producer's card in the sandbox, which outlives the topic and the visit. */
  async #useSandbox(topic: MarkedTopic): Promise<void> {
    const { sim, calls } = this.#driver;
    // No internal record mentions the topic of a producer without a transactional ID.
    const transactionalId = this.pick([true, false]) ? this.#mark('id', topic).text : null;
    const names = { name: this.#mark('client', topic).text, transactionalId };
    const { id } = await sim.settle(
      Promise.resolve(calls['producers.start']({ ...DEFAULT_SETTINGS, ...names, topic: topic.name })),
    );
    const lab = this.#lab;
    await lab.think(400);
    const [key, value] = [this.#mark('key', topic), this.#mark('value', topic)];
    const template = { key: key.text, value: value.text, headers: [] };
    await lab.press('producers.setRecords', { process: id, records: { template } });
    // The experiment has each of these commands, also the rule that never applies.
    const match = {
      api: 'DeleteGroups',
      ...(transactionalId ? { transactionalId } : { topic: topic.name }),
    } as const;
    await lab.press('faults.add', { match, action: { kind: 'loseRequest' } });
    await this.#sendNext(id, topic, [key, value]);
    await lab.press(transactionalId ? 'producers.commit' : 'producers.flush', { process: id });
    const consumer = await this.#driver.call('consumers.start', {
      topic: topic.name,
      groupId: names.name,
      isolation: 'read_committed',
      commitMode: 'auto',
      output: null,
    });
    await lab.think(400);
    for (const process of [id, consumer.id]) await lab.press('producers.kill', { process });
    if (this.#keepsQuestions) await this.#keepQuestion(topic, consumer.id);
  }

  /** Keeps the visit's one question, because each export has to answer it. */
  async #keepQuestion(topic: MarkedTopic, processId: string): Promise<void> {
    const { calls } = this.#driver;
    const draft = (await calls['snapshots.listDrafts'](null)).find(({ key }) => key === this.#visitKey);
    const value = this.#mark('question', topic).text;
    const questions = [
      { topic: topic.name, settings: [{ process: toProcessLabel(processId), key: 'group.id', value }] },
    ];
    await calls['snapshots.saveDraft']({ ...NO_TEXT, key: this.#visitKey, notes: [], ...draft, questions });
  }

  /** Leaves a card with a list, whose first two records went to both topics in one transaction. It draws no random number. */
  async #useList(own: MarkedTopic): Promise<void> {
    const { call } = this.#driver;
    const lab = this.#lab;
    const other = await this.#requireTopic(TOPIC_NAMES.find((name) => name !== own.name) ?? '');
    const round = this.markers.filter(({ kind }) => kind !== 'question').length;
    const settings = { ...DEFAULT_SETTINGS, transactionalId: `list-${round}`, topic: own.name };
    const { id } = await call('producers.start', settings);
    await lab.think(400);
    const items = [own, other, own, other].map((topic, index) => ({
      topic,
      markers: (['key', 'value', 'header'] as const).map((kind) =>
        this.#mark(index < 2 ? kind : 'unsent', topic),
      ),
    }));
    const records = items.map(({ topic, markers }) => {
      const [key = '', value = '', header = ''] = markers.map(({ text }) => text);
      return {
        key,
        value,
        headers: [{ key: 'trace', value: header }],
        topic: topic === own ? undefined : topic.name,
      };
    });
    await setList(call, id, records, { name: this.#mark('unsent', other).text });
    for (const { topic, markers } of items.slice(0, 2)) await this.#sendNext(id, topic, markers);
    await lab.press('producers.commit', { process: id });
    if (round % 3 === 0)
      await lab.press('producers.configure', { process: id, settings: { ...settings, topic: other.name } });
    if (round % 3 === 1) {
      const template = { key: null, value: this.#mark('unsent', other).text, headers: [], topic: other.name };
      await lab.press('producers.setRecords', { process: id, records: { template } });
    }
    await lab.press('producers.kill', { process: id });
  }

  /** Sends a card's next record, and notes where it is stored. */
  async #sendNext(id: string, topic: MarkedTopic, markers: readonly Marker[]): Promise<void> {
    const before = topic.startOffsets.map((_, partition) => this.#findEndOffset(topic, partition));
    await this.#lab.press('producers.send', { process: id });
    await this.#lab.press('producers.flush', { process: id });
    const { files } = this.#driver.sim.lab.cluster;
    for (const [partition, fromOffset] of before.entries())
      for (const batch of files?.readBatches({ topic: topic.name, partition }, fromOffset) ?? [])
        if (!batch.isControl && batch.baseOffset >= fromOffset)
          for (const marker of markers) marker.place = { partition, offset: batch.baseOffset };
  }

  async #consume(topic: MarkedTopic): Promise<void> {
    const { sim } = this.#driver;
    const config = { 'group.id': this.#mark('group', topic).text, 'auto.offset.reset': 'earliest' };
    const consumer = new KafkaConsumer(this.#toOptions(topic, config));
    consumer.subscribe([topic.name]);
    while ((await sim.settle(consumer.poll(200))).length === 0);
    await sim.settle(consumer.commitSync());
    await sim.settle(consumer.close());
  }

  /** Adds a note to the latest record, and one to the step that wrote it. */
  async #note(topic: MarkedTopic): Promise<void> {
    const { sim, calls } = this.#driver;
    const place = requireNonNull(this.markers.findLast((each) => each.place)?.place, 'a record');
    const { seq } = requireNonNull(
      sim.lab
        .listEvents()
        .findLast(
          ({ type, data }) => type === 'log.appended' && data.topic === topic.name && data.marker === '',
        ),
      'an append',
    );
    const topics = await calls['snapshots.listNoteTopics'](null);
    for (const [key, note] of [
      [
        topics.findLast((each) => each.topic === topic.name)?.key ?? '',
        { topic: topic.name, ...place, text: this.#mark('note', topic, place).text },
      ],
      [this.#visitKey, { seq, text: this.#mark('stepnote', topic).text }],
    ] as const) {
      const { notes = [], questions } =
        (await calls['snapshots.listDrafts'](null)).find((each) => each.key === key) ?? {};
      await calls['snapshots.saveDraft']({ ...NO_TEXT, key, notes: [...notes, note], questions });
    }
  }

  async #deleteRecords(topic: MarkedTopic): Promise<void> {
    const { sim } = this.#driver;
    if (this.pick([true, false])) {
      const log = { topic: topic.name, partition: 0, isConfirmed: true };
      // An empty segment cannot be rolled.
      await this.#lab.press('topics.rollSegment', log).catch(() => undefined);
    }
    for (const [partition, start] of topic.startOffsets.entries())
      topic.startOffsets[partition] =
        start + this.#random.nextInt(this.#findEndOffset(topic, partition) - start + 1);
    await sim.settle(deleteRecords(sim.lab, topic.name, topic.startOffsets));
  }

  async #deleteTopic(topic: MarkedTopic): Promise<void> {
    const { sim } = this.#driver;
    await sim.settle(sim.lab.cluster.admin.deleteTopics([topic.name]));
    topic.deletedInVisit = this.visit;
    this.#topics.delete(topic.name);
  }
}
