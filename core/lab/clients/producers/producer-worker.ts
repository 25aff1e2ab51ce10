import { requireNonNull } from '#core/base/assert.ts';
import { type Cancel, repeat } from '#core/base/clock.ts';
import type { CpuMeter } from '#core/base/cpu-meter.ts';
import { describeError } from '#core/base/message.ts';
import { pluralize } from '#core/base/pluralize.ts';
import type { Random } from '#core/base/random.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import type { ClientObserver, ProducerStateNotice } from '#core/client/client-observer.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ProducerRecord, RecordMetadata } from '#core/client/producer/producer.ts';
import type { Json } from '#core/events/events.ts';
import { findTombstoneRecord, type ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LabFailure, ProducerSettings, RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import type { ResponseNotice } from '#core/protocol/client-connection.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { IllegalStateError } from '#core/protocol/kafka-error.ts';
import { describeClientFailure, getExceptionName } from '../../cluster/describe-failure.ts';
import { createMemberConfig, GroupMember, HEARTBEAT_INTERVAL_MS } from '../consumers/group-member.ts';
import { ScriptedMember } from '../consumers/scripted-member.ts';
import { BatchReporter } from './batch-reporter.ts';
import type { LoadPlan } from './load-plan.ts';
import { runLoad } from './load-run.ts';
import { LoadState } from './load-state.ts';
import { createPipelineConsumerConfig, Pipeline, type PipelinePlan } from './pipeline.ts';
import type {
  AcknowledgedRecord,
  AutoSettings,
  ClockCommand,
  OutgoingRecord,
  OutputDetails,
  ProducerCommand,
  ProducerReport,
} from './producer-messages.ts';
import { buildProducerConfig, createSampleOrder, expandTemplate, toProducerRecord } from './producer-plan.ts';
import { type RecordOrigin, RecordReporter } from './record-reporter.ts';
import { ResponseReporter } from './response-reporter.ts';
import { SuspendableClock } from './suspendable-clock.ts';

/** The platform of a producer process, and its channel to the lab. */
export interface ProducerWorkerContext extends ClientPlatform {
  readonly cpu: CpuMeter;
  readonly report: (report: ProducerReport) => void;
  /** Exits the process. */
  readonly exit: (code: number) => void;
}

type StartCommand = Extract<ProducerCommand, { kind: 'start' }>;

const CLOSE_TIMEOUT_MS = 5_000;
/** The least time that the delivery of a stepped message takes. It exceeds the default `linger.ms`, so that batches do not depend on the machine's speed. */
const DELIVERY_MS = 10;
/** Auto mode stops sending while this many records are unacknowledged, which bounds memory while the broker is down. */
const PENDING_RECORDS_MAX = 10_000;

/**
 * The application inside a producer or consumer process. It runs the commands that `LabProcess` sends, and
 * the lab displays its output.
 *
 * The `start` command creates the producer, the consumer or both, and the process exits if that fails. The
 * `continueAfter` command follows, and starts auto mode if the settings enable it. After an abortable error
 * the transaction can only be aborted, which auto mode does by itself. After a fatal error, such as fencing,
 * the worker closes its clients but keeps running, so that its output can be read. With a `ScriptedMember`
 * they stay open, so that the script can make its next call. A closed producer is never replaced; a restart
 * creates a new process.
 *
 * Commands and auto-mode transactions run one at a time, in order. Only `flush` and clock commands bypass
 * that queue, so that they can affect a command that is waiting. The records of `sendAsync` and the loop of a
 * `GroupMember` continue outside the queue. Every command except a clock command ends with exactly one `done`
 * report, whether it succeeded or failed.
 */
export class ProducerWorker {
  readonly #context: ProducerWorkerContext;
  readonly #batchReporter: BatchReporter;
  /** The clock of the producer and of auto mode. */
  readonly #producerClock: SuspendableClock;
  /** A consumer must keep sending heartbeats, so its clock is never suspended. */
  readonly #consumerClock: SuspendableClock;
  #producer: KafkaProducer | undefined;
  #recordReporter: RecordReporter | undefined;
  #startCommand: StartCommand | undefined;
  #pipeline: Pipeline | undefined;
  #member: GroupMember | undefined;
  #scriptedMember: ScriptedMember | undefined;
  readonly #commandQueue = new SerialQueue();
  #queuedCommandCount = 0;
  #transactionNumber = 0;
  #sentInTransaction = 0;
  #generatedCount = 0;
  #letter = '';
  #list: readonly ListRecord[] = [];
  #listPosition = 0;
  #autoSendCount = 0;
  #pendingRecords = 0;
  /** The `{n}` of each pending record of the pattern, and the index of each of the list, in ascending order. */
  readonly #pendingNumbers = new Set<number>();
  #pendingIndexes = new Set<number>();
  #isCountReportDue = false;
  #auto: AutoSettings = { transactionsPerSecond: 0, recordsPerTransaction: 1 };
  #stopAuto: Cancel = () => undefined;
  /** Set while auto mode is held. */
  #autoHold: { hasMissedTick: boolean } | undefined;
  #state: ProducerStateNotice | undefined;
  #lastStateKey = '';
  /** Whether `initTransactions()` has returned, which selects the transaction version. */
  #hasInitialized = false;
  readonly #loadState = new LoadState();

  constructor(context: ProducerWorkerContext) {
    this.#context = context;
    this.#producerClock = new SuspendableClock(context.clock);
    this.#consumerClock = new SuspendableClock(context.clock);
    this.#batchReporter = new BatchReporter(context.clock, (notices) =>
      context.report({ kind: 'batches', notices }),
    );
  }

  receive(command: ProducerCommand | ClockCommand): void {
    if (command.kind === 'clock') this.#setClock(command);
    else if (command.kind === 'flush' || command.kind === 'holdAuto') void this.#handleCommand(command);
    else this.#enqueue(() => this.#handleCommand(command));
  }

  #setClock({ action }: ClockCommand): void {
    if (action === 'skipToHeartbeat') this.#consumerClock.advance(HEARTBEAT_INTERVAL_MS);
    else if (action !== 'skipRequestTimeout') this.#producerClock.setSuspended(action === 'suspend');
    else this.#producerClock.advance(this.#producer?.config['request.timeout.ms'] ?? 0);
    if (action === 'resume') this.#producerClock.advance(DELIVERY_MS);
  }

  async #handleCommand(command: ProducerCommand): Promise<void> {
    const acknowledged: AcknowledgedRecord[] = [];
    let result: Json = null;
    const failure = await this.#attempt(async () => {
      result = await this.#execute(command, acknowledged);
    });
    this.#batchReporter.flush();
    this.#context.report({ kind: 'done', id: command.id, failure, acknowledged, result });
    if (command.kind === 'start' && failure !== null) this.#context.exit(1);
    if (command.kind === 'close') this.#context.exit(failure === null ? 0 : 1);
  }

  #print(text: string, details: OutputDetails = {}): void {
    this.#context.report({ kind: 'output', text, ...details });
  }

  #enqueue(task: () => Promise<void>): void {
    this.#queuedCommandCount++;
    void this.#commandQueue.enqueue(task).finally(() => {
      this.#queuedCommandCount--;
    });
  }

  /**
   * Runs a command or automatic transaction and returns its failure, if any. Closes the producer after a fatal error.
   */
  async #attempt(action: () => Promise<void>): Promise<LabFailure | null> {
    try {
      await action();
      return null;
    } catch (error) {
      const failure = describeClientFailure(error);
      const exception = failure.exception ?? 'Error';
      for (let thrown = error; thrown instanceof Error; thrown = thrown.cause) {
        const line = `${getExceptionName(thrown)}: ${describeError(thrown).text}`;
        this.#print(thrown === error ? line : `Caused by: ${line}`, { tone: 'rejected' });
      }
      // A script shows what the next call throws.
      if (this.#producer?.transactionState === 'FATAL_ERROR' && !this.#scriptedMember)
        await this.#closeAfterFatalError(exception);
      return failure;
    } finally {
      if (this.#producer) this.#reportState();
    }
  }

  async #closeAfterFatalError(exception: string): Promise<void> {
    this.#stopAuto();
    this.#print(`${exception}, closing`, { tone: 'rejected' });
    const producer = this.#producer;
    this.#producer = undefined;
    this.#context.report({ kind: 'fatal', exception });
    await producer?.close(0);
    await this.#member?.close();
  }

  async #execute(command: ProducerCommand, acknowledged: AcknowledgedRecord[]): Promise<Json> {
    if (this.#member?.accept(command) || command.kind === 'setCommitMode' || command.kind === 'rewind')
      return null;
    if (command.kind === 'consumerCall')
      return requireNonNull(this.#scriptedMember, 'a scripted consumer').call(command.call);
    if (command.kind === 'load') return this.#load(command.load);
    if (command.kind === 'pipeline') return this.#runPipeline(command.plan);
    if (command.kind === 'connectionCount') return this.#requireProducer().connectionCount;
    await this.#run(command, acknowledged);
    return null;
  }

  async #run(
    command: Exclude<
      ProducerCommand,
      { kind: 'consumerCall' | 'load' | 'pipeline' | 'connectionCount' | 'setCommitMode' | 'rewind' }
    >,
    acknowledged: AcknowledgedRecord[],
  ): Promise<void> {
    switch (command.kind) {
      case 'start':
        return this.#start(command);
      case 'continueAfter':
        this.#generatedCount = command.record.number;
        this.#letter = command.record.letter;
        return this.#setAuto(this.#auto);
      case 'begin':
        return this.#begin();
      case 'send':
        return this.#send(command.records ?? this.#generateRecords(command.count), acknowledged);
      case 'sendAsync':
        return this.#sendAndPrint(() => this.#generateRecords(command.count, command.template));
      case 'sendFromList':
        return this.#sendAndPrint(() =>
          command.isTombstone ? this.#createTombstone() : this.#takeFromList(),
        );
      case 'setList':
        this.#list = command.list ?? this.#list;
        this.#listPosition = command.position ?? this.#listPosition;
        if (command.position !== undefined) this.#pendingIndexes = new Set();
        return;
      case 'setAuto':
        return this.#setAuto(command.auto);
      case 'holdAuto':
        return this.#holdAuto(command.isHeld);
      case 'runAuto':
        return this.#runAutoTransaction();
      case 'haltInTransaction':
        await this.#sendAutoRecords();
        await this.#requireProducer().flush();
        return this.#stopAuto();
      case 'addLoadRecords':
        for (const record of command.records)
          this.#loadState.records.push(toProducerRecord(record, this.#settings?.topic ?? ''));
        return;
      case 'commit':
        return this.#endTransaction('commit');
      case 'abort':
        return this.#endTransaction('abort');
      case 'flush':
        return this.#requireProducer().flush();
      case 'close':
        this.#stopAuto();
        await this.#producer?.close(CLOSE_TIMEOUT_MS);
        this.#producer = undefined;
        this.#print('closed');
        return;
    }
  }

  async #start(command: StartCommand): Promise<void> {
    const { settings } = command;
    const { transactionalId } = settings;
    this.#startCommand = command;
    // A script's consumer may write dead letters.
    if (settings.consumer?.role === 'consumer' && !settings.scriptedConfig) return this.#startMember(command);
    this.#print(`started as ${transactionalId ?? `${command.clientId}, no transactional.id`}`);
    const batchObserver = settings.reportsBatches === false ? {} : this.#batchReporter.observer;
    const { report } = this.#context;
    if (command.reportsRecords)
      this.#recordReporter = new RecordReporter((records) => report({ kind: 'records', ...records }));
    const observer: ClientObserver = {
      ...this.#loadState.wrap(batchObserver),
      ...(command.reportsRecords && {
        onBatchSent: (notice) => {
          batchObserver.onBatchSent?.(notice);
          this.#recordReporter?.onBatchSent(notice);
        },
      }),
      onResponse: (notice) => {
        batchObserver.onResponse?.(notice);
        this.#onResponse(notice);
      },
      onStateChange: (notice) => {
        this.#state = notice;
        this.#reportState();
      },
    };
    this.#producer = new KafkaProducer({
      platform: { ...this.#platform, clock: this.#producerClock },
      config: buildProducerConfig(command),
      observer: command.reportsResponses
        ? new ResponseReporter(settings, (event) => report({ kind: 'response', event })).wrap(observer)
        : observer,
      clientVersion: settings.release ?? settings.profile,
      partitionRandom: this.#createRandom(),
    });
    for (const note of this.#producer.configNotes) report({ kind: 'configNote', note });
    this.#batchReporter.config = this.#producer.config;
    if (transactionalId !== null) {
      await this.#producer.initTransactions();
      this.#hasInitialized = true;
      const { producerId, epoch } = this.#producer.producerIdAndEpoch;
      this.#print(`initTransactions: PID ${producerId}, epoch ${epoch}`, {
        response: { api: 'InitProducerId', errorCode: 0 },
      });
    }
    this.#auto = settings;
    this.#startMember(command);
  }

  /** Creates the consumer of a consumer or processor, and starts its poll loop unless a script drives it. */
  #startMember(command: StartCommand): void {
    const { consumer: settings, scriptedConfig } = command.settings;
    if (settings === undefined) return;
    const { clock, report } = this.#context;
    if (scriptedConfig) {
      const config = {
        ...scriptedConfig,
        'bootstrap.servers': command.bootstrap,
        'client.id': command.clientId,
      };
      const getProducer = () => this.#requireProducer();
      this.#scriptedMember = new ScriptedMember({
        platform: this.#platform,
        settings,
        config,
        getProducer,
        report,
      });
      return;
    }
    const consumer = new KafkaConsumer({
      platform: { ...this.#platform, clock: this.#consumerClock },
      config: createMemberConfig(settings, command),
    });
    this.#print(`joining group ${settings.groupId}`);
    this.#member = new GroupMember({
      clock,
      settings,
      consumer,
      pipeline: settings.role === 'processor' ? this.#createPipeline(command, consumer) : undefined,
      report,
      attempt: async (action) => (await this.#attempt(action)) === null,
    });
    void this.#member.run();
  }

  async #begin(): Promise<void> {
    this.#requireProducer().beginTransaction();
    this.#transactionNumber++;
    this.#sentInTransaction = 0;
    this.#print(`txn ${this.#transactionNumber} begin (local, no request)`);
  }

  async #send(records: readonly OutgoingRecord[], acknowledged: AcknowledgedRecord[]): Promise<void> {
    const producer = this.#requireProducer();
    const topic = this.#settings?.topic ?? '';
    if (this.#transactionNumber > 0 && this.#sentInTransaction > 0) {
      this.#print(`txn ${this.#transactionNumber}: sending ${pluralize(records.length, 'more record')}`);
    }
    this.#sentInTransaction += records.length;
    // Give all records the same timestamp, so that record sizes and batch boundaries do not depend on the machine's speed.
    const timestamp = this.#context.clock.nowMs();
    const outcomes = await Promise.allSettled(
      records.map((record) => {
        const { origin = null } = record;
        const sending = this.#sendRecord(producer, { ...toProducerRecord(record, topic), timestamp }, origin);
        return sending.finally(this.#markPending(origin));
      }),
    );
    const metadata = outcomes.filter((outcome) => outcome.status === 'fulfilled').map(({ value }) => value);
    for (const { partition, offset } of metadata) acknowledged.push({ partition, offset });
    if (metadata.some(({ offset }) => offset < 0))
      this.#print(`sent ${pluralize(metadata.length, 'record')}, offset unknown`);
    else if (metadata.length > 0)
      this.#print(`acked ${formatAcknowledgedOffsets(metadata)}`, {
        response: { api: 'Produce', errorCode: 0 },
      });
    const rejected = outcomes.find((outcome) => outcome.status === 'rejected');
    if (rejected !== undefined) throw rejected.reason;
  }

  #sendRecord(
    producer: KafkaProducer,
    record: ProducerRecord,
    origin: RecordOrigin,
  ): Promise<RecordMetadata> {
    return this.#recordReporter?.send(producer, record, origin) ?? producer.send(record);
  }

  /** Begins a transaction if none is open, and does not wait for the ACKs. Returns the number of records. */
  async #sendAsync(take: () => readonly OutgoingRecord[]): Promise<number> {
    if (this.#settings?.transactionalId !== null && this.#producer?.transactionState === 'READY')
      await this.#begin();
    const records = take();
    void this.#attempt(() => this.#send(records, []));
    return records.length;
  }

  async #sendAndPrint(take: () => readonly OutgoingRecord[]): Promise<void> {
    this.#print(`send(): ${pluralize(await this.#sendAsync(take), 'record')}`);
  }

  /** Counts a record as pending until the result is called. */
  #markPending(origin: RecordOrigin): () => void {
    const name = origin && 'number' in origin ? origin : undefined;
    const pending = name?.letter === '' ? this.#pendingIndexes : this.#pendingNumbers;
    if (name) pending.add(name.number);
    this.#addPendingRecords(1);
    return () => {
      if (name) pending.delete(name.number);
      this.#addPendingRecords(-1);
    };
  }

  /** Reports the counts in a microtask, so that a completed batch causes one report instead of one per record. */
  #addPendingRecords(change: number): void {
    this.#pendingRecords += change;
    if (this.#isCountReportDue) return;
    this.#isCountReportDue = true;
    queueMicrotask(() => {
      this.#isCountReportDue = false;
      const [number = this.#generatedCount + 1] = this.#pendingNumbers;
      const [index = this.#listPosition] = this.#pendingIndexes;
      this.#context.report({
        kind: 'recordCounts',
        generated: this.#generatedCount,
        listPosition: this.#listPosition,
        autoSendCount: this.#autoSendCount,
        pending: this.#pendingRecords,
        unconfirmed: { generated: this.#generatedCount + 1 - number, listed: this.#listPosition - index },
      });
    });
  }

  async #load(plan: LoadPlan): Promise<Json> {
    const { clock, random, cpu } = this.#context;
    const topic = this.#settings?.topic ?? '';
    this.#print(`load to ${topic}`);
    const result = await runLoad(
      { clock, random, cpu, producer: this.#requireProducer(), state: this.#loadState },
      topic,
      plan,
    );
    const { acknowledged, failed, elapsedMs } = result;
    this.#print(`load: ${acknowledged} acked, ${failed} failed in ${Math.round(elapsedMs)} ms`);
    return result;
  }

  async #runPipeline(plan: PipelinePlan): Promise<Json> {
    const start = this.#startCommand;
    if (start === undefined) throw new IllegalStateError('The process was not started.');
    this.#pipeline ??= this.#createPipeline(
      start,
      new KafkaConsumer({ platform: this.#platform, config: createPipelineConsumerConfig(plan, start) }),
    );
    return this.#pipeline.runRound(plan);
  }

  #createPipeline({ settings }: StartCommand, consumer: KafkaConsumer): Pipeline {
    const producer = this.#requireProducer();
    return new Pipeline({
      producer,
      send: (record, origin) => this.#sendRecord(producer, record, origin),
      consumer,
      output: settings.topic,
      isTransactional: settings.transactionalId !== null,
      print: (text) => this.#print(text),
    });
  }

  async #endTransaction(action: 'commit' | 'abort'): Promise<void> {
    const producer = this.#requireProducer();
    const epochBefore = producer.producerIdAndEpoch.epoch;
    if (action === 'commit') await producer.commitTransaction();
    else await producer.abortTransaction();
    const { epoch } = producer.producerIdAndEpoch;
    const epochSuffix = epoch === epochBefore ? '' : `, epoch is now ${epoch}`;
    this.#print(
      `txn ${this.#transactionNumber} ${action === 'commit' ? 'committed' : 'aborted'}${epochSuffix}`,
      { tone: action === 'commit' ? 'good' : 'normal', response: { api: 'EndTxn', errorCode: 0 } },
    );
    this.#sentInTransaction = 0;
  }

  get #platform(): ClientPlatform {
    return { ...this.#context, random: this.#createRandom(), security: this.#startCommand?.security };
  }

  /** Each client and the partitioner get a sequence of their own, so that one's retries do not change the others' choices. */
  #createRandom(): Random {
    const seed = this.#startCommand?.randomSeed ?? null;
    return seed === null ? this.#context.random : new SeededRandom(seed);
  }

  get #settings(): ProducerSettings | undefined {
    return this.#startCommand?.settings;
  }

  /**
   * Returns the producer.
   * @throws {IllegalStateError} If it is closed.
   */
  #requireProducer(): KafkaProducer {
    if (this.#producer === undefined) {
      throw new IllegalStateError('This producer is closed. Start a new instance to continue.');
    }
    return this.#producer;
  }

  #generateRecords(count: number, template?: RecordTemplate): OutgoingRecord[] {
    return Array.from({ length: count }, () => {
      // A tombstone repeats the last number, so that it deletes a key that exists.
      const number = template?.value === null ? this.#generatedCount : ++this.#generatedCount;
      const name = { letter: this.#letter, number };
      const record = template === undefined ? createSampleOrder(number) : expandTemplate(template, name);
      return record.value === null ? record : { ...record, origin: name };
    });
  }

  #takeFromList(): readonly OutgoingRecord[] {
    const from = this.#listPosition;
    const records = this.#list.slice(from, from + this.#auto.recordsPerTransaction);
    this.#listPosition += records.length;
    return records.map((record, index) => ({ ...record, origin: { letter: '', number: from + index } }));
  }

  #createTombstone(): readonly OutgoingRecord[] {
    const last = findTombstoneRecord(this.#list, this.#listPosition);
    return last ? [{ ...last, value: null, headers: [] }] : [];
  }

  #setAuto(auto: AutoSettings): void {
    this.#stopAuto();
    this.#auto = auto;
    if (auto.transactionsPerSecond <= 0) return;
    this.#stopAuto = repeat(this.#producerClock, 1000 / auto.transactionsPerSecond, () => this.#tickAuto());
  }

  #tickAuto(): void {
    if (this.#autoHold) this.#autoHold.hasMissedTick = true;
    // Skip the tick while busy, so that transactions do not queue up when the broker is slower than the rate.
    if (this.#autoHold || this.#queuedCommandCount > 0 || this.#pendingRecords >= PENDING_RECORDS_MAX) return;
    if (this.#auto.list && this.#listPosition >= this.#list.length) return;
    this.#enqueue(() => this.#runAutoTransaction());
  }

  #holdAuto(isHeld: boolean): void {
    const isDue = this.#autoHold?.hasMissedTick && this.#auto.transactionsPerSecond > 0;
    this.#autoHold = isHeld ? { hasMissedTick: false } : undefined;
    if (isDue) this.#tickAuto();
  }

  async #sendAutoRecords(): Promise<void> {
    const timedOutCall = this.#producer?.timedOutCall;
    if (timedOutCall) await this.#endTransaction(timedOutCall);
    const { list, recordsPerTransaction, template } = this.#auto;
    await this.#sendAsync(() =>
      list ? this.#takeFromList() : this.#generateRecords(recordsPerTransaction, template),
    );
  }

  /**
   * Runs one auto-mode transaction, or only sends its records if the producer is not transactional. Aborts on an
   * abortable error.
   */
  async #runAutoTransaction(): Promise<void> {
    const settings = this.#settings;
    if (settings === undefined || this.#producer === undefined) return;
    const isTransactional = settings.transactionalId !== null;
    this.#autoSendCount++;
    const failure = await this.#attempt(async () => {
      await this.#sendAutoRecords();
      if (isTransactional) await this.#endTransaction('commit');
    });
    if (failure === null) return;
    // It may have failed before it had a record, so that it has not been reported.
    this.#addPendingRecords(0);
    if (this.#producer?.transactionState === 'ABORTABLE_ERROR')
      await this.#attempt(() => this.#endTransaction('abort'));
  }

  #onResponse({ api, errors, sizeBytes }: ResponseNotice): void {
    if (sizeBytes === 0 && errors[0]) {
      this.#print(
        `${api}: no response, ${errors[0].error === 'REQUEST_TIMED_OUT' ? 'timed out' : 'disconnected'}`,
      );
      return;
    }
    // Print each error once, even if several partitions returned it.
    for (const error of new Set(errors.map((entry) => entry.error))) {
      const { code, retriable } = ERRORS[error];
      this.#print(`${api}: ${code} ${error}${retriable ? ', retriable' : ''}`, {
        tone: retriable ? 'normal' : 'rejected',
        response: { api, errorCode: code },
      });
    }
  }

  #reportState(): void {
    const producer = this.#producer;
    if (this.#state === undefined) return;
    const { producerId, producerEpoch, state } = this.#state;
    const report = {
      producerId,
      producerEpoch,
      state,
      ...(producer?.timedOutCall && { timedOutCall: producer.timedOutCall }),
      ...(producer && this.#hasInitialized && { transactionVersion: producer.isTransactionV2 ? 2 : 1 }),
    };
    const stateKey = JSON.stringify(report);
    if (stateKey === this.#lastStateKey) return;
    this.#lastStateKey = stateKey;
    this.#context.report({ kind: 'producerState', ...report });
  }
}

/** Formats the offset range of acknowledged records per partition, such as `orders-0 @5..6, orders-1 @3`. */
function formatAcknowledgedOffsets(metadata: readonly RecordMetadata[]): string {
  const spans = new Map<string, { first: number; last: number }>();
  for (const { topic, partition, offset } of metadata) {
    const span = spans.getOrInsertComputed(`${topic}-${partition}`, () => ({ first: offset, last: offset }));
    span.first = Math.min(span.first, offset);
    span.last = Math.max(span.last, offset);
  }
  return [...spans]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { first, last }]) => `${name} @${first === last ? first : `${first}..${last}`}`)
    .join(', ');
}
