import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { ProcessState } from '#core/events/process-state.ts';
import type { CallerReport } from '../entities.ts';
import type { AddEntry, ProcessChange, ProcessInstance } from '../entry.ts';
import { type Seq, TimelineMap } from '../timeline.ts';

const PROCESSES_MAX = 1_000;
/** A report is needed only until the broker's and the producer's events about its request have all arrived. */
const REPORTS_MAX = 4_096;
const LAST_FRAMES_MAX = 4_096;

/** Returns the lab process that now uses a client.id, or the ID that stands for an external client.id; null for an internal one. */
export type ProcessLookup = (clientId: string | null) => string | null;

interface LatestState {
  /** The exit of a process that was removed first is not part of the experiment. */
  isRemoved?: boolean;
  readonly instance: ProcessInstance;
  state: ProcessState;
  transactionState?: string;
}

type RequestKey = {
  readonly clientId: string | null;
  readonly api: string;
  readonly correlationId?: number | undefined;
};

/** Follows the lab's processes, and collects what they report about their requests. */
export class Clients {
  readonly findProcessId: ProcessLookup;
  readonly #add: AddEntry;
  readonly #processes = new BoundedMap<string | null, LatestState>(PROCESSES_MAX);
  readonly #ended = new TimelineMap<string, true>();
  readonly #reports = new BoundedMap<string, CallerReport>(REPORTS_MAX);
  /** The report of each batch's latest attempt. */
  readonly #batchReports = new BoundedMap<string, CallerReport>(REPORTS_MAX);
  readonly #lastFrames = new BoundedMap<string, number>(LAST_FRAMES_MAX);

  constructor(add: AddEntry, findProcessId: ProcessLookup) {
    this.#add = add;
    this.findProcessId = findProcessId;
  }

  /** Returns the lab process or external client that sent the request which an event is about. */
  findSender({
    process: processId,
    data,
  }: Pick<LabEvent, 'process'> & { readonly data: Pick<RequestKey, 'clientId'> }): string | null {
    return processId ?? this.findProcessId(data.clientId);
  }

  /** Returns the latest instance of a lab process, or undefined for any other client. */
  findInstance(processId: string | null): ProcessInstance | undefined {
    return this.#processes.get(processId)?.instance;
  }

  /** Returns true if a lab process was dead at a position, also if it had been removed by then. */
  hasEnded(processId: string, at: Seq): boolean {
    return this.#ended.get(processId, at) ?? false;
  }

  trim(firstSeq: Seq): void {
    this.#ended.trim(firstSeq);
  }

  /** Returns the report about a request, which is empty until the producer reports. Undefined unless a lab process sent it. */
  getReport({ clientId, api, correlationId }: RequestKey): CallerReport | undefined {
    const instance = this.findInstance(this.findProcessId(clientId));
    if (instance === undefined || correlationId === undefined) return undefined;
    const key = `${instance.seq} ${api} ${correlationId}`;
    const report = this.#reports.get(key) ?? {};
    this.#reports.set(key, report);
    return report;
  }

  /** Returns the number of a lab process's latest request to `api` whose response had an error code, or 0, at any level. */
  findLastFrame(clientId: string, api: string, errorCode: number): number | null {
    return this.#lastFrames.get(`${api} ${errorCode} ${clientId}`) ?? null;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'process.started') this.#onStarted(event);
    else if (type === 'process.stateChanged') this.#onStateChanged(event);
    else if (type === 'process.removed' || (type === 'process.configured' && data.isLaunch))
      this.#onReplaced(event);
    else if (type === 'process.belief') this.#onReported(event);
    else if (type === 'process.output')
      this.#add({ kind: 'processPrinted', seq, atMs, processId: data.process, text: data.text });
    else if (type === 'command.observed')
      this.#add({ kind: 'commandObserved', seq, atMs, observation: data });
    else if (type === 'database.changed') this.#add({ kind: 'databaseChanged', seq, atMs, ...data });
    else if (type === 'time.skipped') this.#add({ kind: 'timeSkipped', seq, atMs, ...data });
    else if (type === 'frame.exchanged') this.#onExchanged(event);
    else if (type === 'producer.batchSent') this.#onBatchSent(event);
    else if (type === 'producer.batchRetried' || type === 'producer.batchCompleted') this.#endAttempt(event);
    if (type === 'producer.recordRejected') this.#onSendFailed(event, data.error);
    else if (type === 'producer.batchCompleted' && data.exception) this.#onSendFailed(event, data.exception);
  }

  #onSendFailed(
    { seq, atMs, data }: LabEvent<'producer.recordRejected' | 'producer.batchCompleted'>,
    exception: string,
  ): void {
    const { process: processId, clientId } = data;
    const topic = 'topic' in data ? data.topic : undefined;
    this.#add({ kind: 'sendFailed', seq, atMs, processId, clientId, topic, exception });
  }

  #onExchanged({ data }: LabEvent<'frame.exchanged'>): void {
    if (this.findInstance(this.findProcessId(data.clientId)) === undefined) return;
    for (const { errorCode } of [data, ...data.partitionErrors])
      this.#lastFrames.set(`${data.api} ${errorCode} ${data.clientId}`, data.frame);
  }

  #onStarted({
    seq,
    atMs,
    data: { process: processId, clientId, osPid },
  }: LabEvent<'process.started'>): void {
    const instance = { seq, atMs, processId, clientId, osPid };
    const change = this.#processes.delete(processId) ? 'restarted' : undefined;
    const state = 'starting';
    this.#ended.set(processId, seq, undefined);
    this.#processes.set(processId, { instance, state });
    this.#add({ kind: 'processChanged', seq, atMs, processId, change, state, instance, signal: null });
  }

  #onReplaced({
    seq,
    atMs,
    type,
    data: { process: processId },
  }: LabEvent<'process.removed'> | LabEvent<'process.configured'>): void {
    const latest = this.#processes.get(processId);
    if (latest) latest.isRemoved = type === 'process.removed';
    this.#add({ kind: 'processReplaced', seq, atMs, processId });
  }

  #onStateChanged({ seq, atMs, data }: LabEvent<'process.stateChanged'>): void {
    const { process: processId, state, signal } = data;
    // A log snapshot may begin after the process did.
    const latest: LatestState = this.#processes.get(processId) ?? {
      instance: { seq, atMs, processId, clientId: '', osPid: -1 },
      state,
    };
    // A restored client is dead without ever having been launched.
    const isOnlyListed = latest.state === 'dead' && signal === null && data.exitCode === null;
    const change = isOnlyListed || latest.isRemoved ? undefined : toChange(data, latest.state);
    latest.state = state;
    if (state === 'dead') this.#ended.set(processId, seq, true);
    this.#processes.set(processId, latest);
    this.#add({
      kind: 'processChanged',
      seq,
      atMs,
      processId,
      change,
      state,
      instance: latest.instance,
      signal,
    });
  }

  #onReported({ seq, atMs, data: { process: processId, state } }: LabEvent<'process.belief'>): void {
    const latest = this.#processes.get(processId);
    if (latest === undefined || latest.transactionState === state) return;
    latest.transactionState = state;
    if (state === 'IN_TRANSACTION') this.#add({ kind: 'transactionBegun', seq, atMs, processId });
  }

  #onBatchSent({ seq, data }: LabEvent<'producer.batchSent'>): void {
    const report = this.getReport({ ...data, api: 'Produce' });
    if (report === undefined) return;
    report.sentSeq = seq;
    report.isRetry ||= data.attempt > 1;
    this.#batchReports.set(this.#toBatchKey(data), report);
  }

  #endAttempt({ seq, data }: LabEvent<'producer.batchRetried' | 'producer.batchCompleted'>): void {
    const key = this.#toBatchKey(data);
    const report = this.#batchReports.get(key);
    this.#batchReports.delete(key);
    if (report !== undefined) report.endedSeq ??= seq;
  }

  #toBatchKey({ process: processId, batch }: { readonly process: string; readonly batch: number }): string {
    return `${this.findInstance(processId)?.seq} ${batch}`;
  }
}

function toChange(
  { state, signal }: LabEvent<'process.stateChanged'>['data'],
  previous: ProcessState,
): ProcessChange | undefined {
  if (state === 'dead') return signal === null ? 'exited' : 'killed';
  if (state === 'paused') return 'paused';
  if (previous === 'paused') return 'resumed';
  return state === 'fenced' ? 'failed' : undefined;
}
