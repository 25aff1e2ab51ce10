import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { CallName, InputOf, LabHandlers } from '#core/lab-api/contract.ts';
import { formatListLine } from '#core/lab-api/records/list-setting.ts';
import { HOLD_MARKERS, HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { DEFAULT_SETTINGS } from '../../renderer/features/sandbox/producer/producer-defaults.ts';
import type { attachPrograms } from '../support/lab/external-programs.ts';
import { ScriptedProducer } from '../support/lab/scripted-producer.ts';
import { sendRecords } from '../support/lab/send-records.ts';

type ProgramLab = ReturnType<typeof attachPrograms>;
type Program = ReturnType<ProgramLab['launch']> & { readonly producer: KafkaProducer; isOpen?: boolean };
type Options = { readonly [name: string]: string };
type Verbs = { readonly [verb: string]: (words: readonly string[], options: Options) => unknown };

const { topic } = DEFAULT_SETTINGS;
const FIRST_PARTITION = { topic, partition: 0, isConfirmed: true };
/** The simulated time between two actions. It exceeds a client's retry backoff. */
const CLICK_INTERVAL_MS = 500;

/**
 * Performs the actions of a transcript on simulated time. An action is a verb with words and `name=value` options. A capital letter
 * before the verb names a lab process, and `java1` or `java2` an external program.
 */
export class TranscriptUser {
  /** Replaced by `connect` and `relaunch`. */
  calls: LabHandlers;
  readonly #lab: ProgramLab;
  readonly #programs = new Map<string, Program>();
  #scripted: ScriptedProducer | undefined;
  #recordCount = 0;

  constructor(lab: ProgramLab) {
    this.#lab = lab;
    this.calls = lab.calls;
  }

  /** Performs an action and lets its immediate effects happen. */
  async perform(action: string): Promise<void> {
    const tokens = action.split(' ');
    const options = Object.fromEntries(
      tokens.filter((each) => each.includes('=')).map((each) => each.split('=')),
    );
    const client = /^([A-Z]|java\d) /.test(action) ? tokens.shift() : undefined;
    const [verb = '', ...words] = tokens.filter((each) => !each.includes('='));
    const verbs =
      client === undefined
        ? { ...this.#labVerbs, ...this.#faultVerbs }
        : client.length === 1
          ? this.#listButtons(client)
          : this.#listProgramCalls(client);
    const { sim, lab } = this.#lab;
    await sim.settle(Promise.resolve(requireNonNull(verbs[verb], `the verb of "${action}"`)(words, options)));
    await sim.settle(sleep(lab.clock, CLICK_INTERVAL_MS));
  }

  readonly #labVerbs: Verbs = {
    wait: ([seconds]) => sleep(this.#lab.lab.clock, Number(seconds) * 1_000),
    batch: ([values = ''], { sequence, pid = 7 }) => {
      this.#scripted ??= new ScriptedProducer(this.#lab.driver, topic);
      return this.#scripted.start(values.split('+'), {
        ...(sequence && { sequence: Number(sequence) }),
        producerId: Number(pid),
      });
    },
    TV1: () => this.#call('lab.setTransactionVersion', { transactionVersion: 1 }),
    connect: async () => {
      const { remote, cluster } = this.#lab.lab;
      this.calls = createLabHandlers(await remote.connect({ bootstrap: cluster.bootstrap }));
      await this.#call('remote.setWritable', { isWritable: true });
    },
    topic: ([partitions], { minIsr }) =>
      this.#call('topics.create', {
        topic,
        partitions: Number(partitions),
        ...(minIsr && { replication: { replicationFactor: 3, minIsr: Number(minIsr) } }),
      }),
    grow: ([partitions]) => this.#call('topics.grow', { topic, partitions: Number(partitions) }),
    configure: (_, configs) => this.#call('topics.configure', { topic, configs, isConfirmed: true }),
    roll: () => this.#call('topics.rollSegment', FIRST_PARTITION),
    clean: () => this.#call('topics.cleanLog', FIRST_PARTITION),
    deleteTopic: () => this.#call('topics.delete', { topic }),
    producer: ([transactionalId = null], { timeoutMs = DEFAULT_SETTINGS.transactionTimeoutMs, ...config }) =>
      this.#call('producers.start', {
        ...DEFAULT_SETTINGS,
        transactionalId,
        transactionTimeoutMs: Number(timeoutMs),
        config: { ...DEFAULT_SETTINGS.config, ...config },
      }),
    consumer: () => this.#startMember('billing', null),
    processor: ([transactionalId = null]) =>
      this.#startMember('enricher', { topic: 'receipts', transactionalId }),
    skipToTimeout: ([transactionalId = '']) => this.#call('transactions.skipToTimeout', { transactionalId }),
    relaunch: async () => {
      await this.#lab.sim.relaunch();
      this.calls = createLabHandlers(this.#lab.sim.lab);
    },
    abortAsAdmin: async () => {
      const { platform, cluster } = this.#lab.lab;
      const { producerId, producerEpoch } = requireNonNull(
        cluster.metadata.transactions()[0],
        'a transaction',
      );
      const admin = new KafkaAdmin({ platform, config: { 'bootstrap.servers': cluster.bootstrap } });
      await admin.abortTransaction({ topic, partition: 0, producerId, producerEpoch, coordinatorEpoch: 0 });
      await admin.close();
    },
  };

  readonly #faultVerbs: Verbs = {
    broker: async ([button, name]) => {
      const coordinator = (await this.calls['diagrams.system']({}))?.transactions[0]?.nodeId;
      const nodeId = Number(name === 'coordinator' ? coordinator : name);
      await this.#call(`broker.${button}` as 'broker.crash', name ? { nodeId } : null);
    },
    inject: ([api, kind], options) =>
      this.#call('faults.add', { match: { api }, action: { kind, ...options } } as FaultRule),
    delay: ([api = '', seconds]) =>
      this.#call('faults.add', {
        match: { api, ...(api === 'WriteTxnMarkers' && { fromBroker: true }) },
        action: { kind: 'delay', delayMs: Number(seconds) * 1_000 },
      }),
    hold: ([held]) => this.#call('faults.add', held === 'markers' ? HOLD_MARKERS : HOLD_REPLICATION),
    clearFaults: async () => {
      for (const { id } of (await this.calls['faults.list']({})).value.rules)
        await this.#call('faults.remove', { id });
    },
    stepping: ([state]) =>
      state === 'on' ? this.#call('faults.startStepping', {}) : this.#call('faults.stopStepping', null),
    deliver: async ([position]) =>
      this.#call('faults.release', { ...(await this.#findWaiting(position)), outcome: 'released' }),
    lose: async ([position]) =>
      this.#call('faults.release', { ...(await this.#findWaiting(position)), outcome: 'dropped' }),
    timeOut: async () => this.#call('faults.timeOut', await this.#findWaiting()),
  };

  #listButtons(processId: string): Verbs {
    const createRecords = (key: string, value: string | null, count = '1') => ({
      process: processId,
      count: Number(count),
      template: { key, value, headers: [] },
    });
    const plain = ['kill', 'pause', 'resume', 'restart', 'startSecondInstance', 'stopAuto'] as const;
    return {
      ...Object.fromEntries(
        plain.map((name) => [name, () => this.#call(`producers.${name}`, { process: processId })]),
      ),
      send: ([key = 'dave', count]) =>
        ignoreResult(sendRecords(this.calls, createRecords(key, this.#takeValue(), count))),
      list: ([topics = '']) => this.#setList(processId, topics.split('+')),
      sendNext: () => ignoreResult(this.#call('producers.send', { process: processId })),
      tombstone: ([key = 'dave']) => sendRecords(this.calls, createRecords(key, null)),
      startAuto: async ([rate]) => {
        const { template, ...input } = createRecords('dave', 'auto');
        await this.#call('producers.setRecords', {
          ...input,
          records: { template },
          perSecond: Number(rate),
        });
        await this.#call('producers.startAuto', { process: processId });
      },
      commit: () => ignoreResult(this.#call('producers.commit', { process: processId })),
      abort: () => ignoreResult(this.#call('producers.abort', { process: processId })),
      step: () => this.#call('faults.startStepping', { process: processId }),
    };
  }

  /** Gives a producer a list of which each Send writes one record to each topic. */
  async #setList(processId: string, topics: readonly string[]): Promise<void> {
    const records = Array.from({ length: 8 }, (_, index) =>
      topics.map((topic) => ({ topic, key: 'dave', value: `${topic}${index + 1}`, headers: [] })),
    );
    const bytes = Buffer.from(records.flat().map(formatListLine).join(''));
    const { upload } = await this.calls['snapshots.startUpload']({ name: 'list', sizeBytes: bytes.length });
    await this.#call('snapshots.uploadChunk', { upload, position: 0, base64: bytes.toString('base64') });
    await this.#call('producers.setRecords', {
      process: processId,
      records: { upload, name: '', reading: { form: 'jsonRecords' } },
      count: topics.length,
    });
  }

  #listProgramCalls(name: string): Verbs {
    const get = () => requireNonNull(this.#programs.get(name), name);
    const begin = () => {
      const program = get();
      if (program.isOpen === false) {
        program.producer.beginTransaction();
        program.isOpen = true;
      }
      return program.producer;
    };
    const end = (call: 'commitTransaction' | 'abortTransaction') => {
      get().isOpen = false;
      ignoreResult(get().producer[call]());
    };
    return {
      start: ([id]) => {
        const program = this.#lab.launch();
        const producer = program.createProducer(
          id ? { 'transactional.id': id, 'client.id': `producer-${id}` } : {},
        );
        this.#programs.set(name, { ...program, producer, ...(id && { isOpen: false }) });
        if (id) ignoreResult(producer.initTransactions());
      },
      poll: ([seconds, subscribed = topic]) => {
        const consumer = this.#lab.launch().createConsumer({ 'allow.auto.create.topics': 'false' });
        consumer.subscribe([subscribed]);
        return consumer.poll(Number(seconds) * 1_000);
      },
      send: () => ignoreResult(begin().send({ topic, partition: 0, value: this.#takeValue() })),
      sendOffsets: () =>
        begin().sendOffsetsToTransaction(
          [{ topic, partition: 0, offset: 1 }],
          get().createConsumer().groupMetadata(),
        ),
      commit: () => end('commitTransaction'),
      abort: () => end('abortTransaction'),
      close: () => get().producer.close(0),
      kill: () => get().kill(),
      dropConnections: () => get().dropConnections(),
    };
  }

  #startMember(groupId: string, output: InputOf<'consumers.start'>['output']) {
    return this.#call('consumers.start', {
      topic,
      groupId,
      isolation: 'read_committed',
      commitMode: 'manual',
      output,
    });
  }

  /** @param position Counted from 1, the oldest. */
  async #findWaiting(position = '1') {
    const { waiting } = (await this.calls['diagrams.system']({}))?.protocol ?? {};
    const { frame, phase } = requireNonNull(waiting?.[Number(position) - 1], 'a waiting message');
    return { frame, phase };
  }

  #takeValue(): string {
    return `v${++this.#recordCount}`;
  }

  async #call<Name extends CallName>(name: Name, input: InputOf<Name>): Promise<unknown> {
    return this.calls[name](input as never);
  }
}

/** Leaves a client's call running. A later action can delay it or make it fail, which the transcript shows. */
function ignoreResult(call: Promise<unknown>): void {
  call.catch(() => undefined);
}
