import { type Clock, sleep } from '#core/base/clock.ts';
import { murmur2 } from '#core/client/producer/partitioning/partitioner.ts';
import { RECEIVED_RECORDS_MAX, toOffsetRuns } from '#core/events/client-fields.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { Json } from '#core/events/events.ts';
import { LabError, labError } from '#core/lab-api/lab-error.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ConsumerSettings } from '#core/lab-api/views/client-views.ts';
import type {
  LabFailure,
  ProcessState,
  ProducerSettings,
  RecordName,
} from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import { Checkpoint } from './checkpoint.ts';
import {
  type LaunchedProcess,
  LINE_CHARACTERS_MAX,
  type ProcessExit,
  type ProcessLauncher,
  type ProcessListener,
} from './launcher.ts';
import { advance, type Life, type LifeEvent } from './process-life.ts';
import type {
  AcknowledgedRecord,
  AutoSettings,
  ClockCommand,
  OutputDetails,
  ProcessConnection,
  ProducerCommand,
  ProducerReport,
} from './producer-messages.ts';
import type { RecordLists } from './record-lists.ts';

/** Maximum wait for a process to confirm a pause or resume, which can be slow on a loaded machine. */
const CONFIRMATION_TIMEOUT_MS = 1_000;
const KILL_TIMEOUT_MS = 15_000;

/** The producer ID, epoch and transaction state that a process last reported. */
export interface ReportedProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly state: string;
}

/** The options of the clients in a lab that plays an experiment. */
export interface Playing {
  /** Varies their random choices. With 0, those are the ones of an ordinary sandbox. */
  readonly seed: number;
  /** Receives all their reports, which then include every record that they send. */
  onReport(process: LabProcess, report: ProducerReport): void;
}

/** The identity, settings and dependencies of a `LabProcess`. */
export interface LabProcessOptions {
  readonly id: string;
  readonly workspace: Workspace;
  readonly clientId: string;
  readonly connection: ProcessConnection;
  readonly settings: ProducerSettings;
  readonly clock: Clock;
  readonly bus: EventBus;
  /** Returns the number of a client's latest frame with this API and error code, or null. */
  readonly findFrame: (clientId: string, api: string, errorCode: number) => number | null;
  /** Its list must have been loaded before the launch. */
  readonly lists: Pick<RecordLists, 'find'>;
  /** Called when the producer is initialised. Returns the record after which it continues. */
  readonly takeOver: (process: LabProcess) => RecordName;
  readonly getPlaying: () => Playing | undefined;
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
type Command = DistributiveOmit<ProducerCommand, 'id'>;
type CommandResult = Extract<ProducerReport, { kind: 'done' }>;

/**
 * The lab's handle on one producer or consumer process. It sends commands to the `ProducerWorker` in that
 * process, and publishes the worker's reports as events for the window. `process-life.ts` has its states.
 *
 * A handle has at most one OS process at a time, because `ProcessManager` launches it again only when it is
 * dead. The ID, the label and the client ID stay the same across launches, but the reported producer state is
 * discarded. A dead process has no pending commands: its exit rejects them, and new commands are rejected.
 */
export class LabProcess implements ProcessListener {
  readonly id: string;
  /** The display name, such as `A`. */
  readonly label: string;
  readonly workspace: Workspace;
  readonly clientId: string;
  /** The settings for the next launch. */
  settings: ProducerSettings;
  /** The state letter that the OS reported at the last pause, such as `T`; null if it reports none. */
  pausedOsState: string | null = null;
  /** Where a restart continues its list. Its other instances share it. */
  listCheckpoint = new Checkpoint();
  /** Where a restart continues its pattern, unless a transactional ID decides that. */
  readonly ownNumbers = new Checkpoint();
  readonly #options: LabProcessOptions;
  /** The commands that await a response, by command ID. */
  readonly #pending = new Map<
    number,
    { resolve(result: CommandResult): void; reject(error: LabError): void }
  >();
  #nextCommandId = 1;
  #launchCount = 0;
  #generatedCount = 0;
  #listPosition = 0;
  #autoSendCount = 0;
  /** The number of `setList` commands that await their response. Until then, the process reports positions in its former list. */
  #listChanges = 0;
  #publishedCheckpoint = 0;
  /** Undefined until it is initialised. */
  #letter: string | undefined;
  #pendingRecords = 0;
  #launched: LaunchedProcess | undefined;
  #pauseMethod: 'signal' | 'pipe' = 'signal';
  #configNotes: string[] = [];
  #life: Life = { phase: 'active', state: 'starting' };
  #reportedState: ReportedProducerState | undefined;
  #fatalException: string | undefined;
  #isHalting = false;
  #isAutoDriven = false;
  #isWaiting = false;
  #isMemberBusy = false;
  #ended = Promise.withResolvers<void>();
  /** The confirmations of the latest pause and resume. */
  #paused: PromiseWithResolvers<void> | undefined;
  #resumed: PromiseWithResolvers<void> | undefined;

  constructor(options: LabProcessOptions) {
    this.id = options.id;
    this.label = toProcessLabel(options.id);
    this.workspace = options.workspace;
    this.clientId = options.clientId;
    this.settings = options.settings;
    this.#options = options;
  }

  get state(): ProcessState {
    return this.#life.state;
  }
  get reportedState(): ReportedProducerState | undefined {
    return this.#reportedState;
  }
  /** True if the process goes on without another command: it is in a call, has unacknowledged records, or commits by itself. */
  get isWorking(): boolean {
    const { transactionsPerSecond, consumer } = this.settings;
    const isAutomatic = transactionsPerSecond > 0 || consumer?.commitMode === 'auto';
    return (
      this.state === 'running' &&
      !this.#isWaiting &&
      (this.#pending.size > 0 || this.hasPendingRecords || isAutomatic)
    );
  }
  /** True while it has work that ends without the user: its start, a pause or resume, a call, unacknowledged records, or a poll's records or commit. */
  get isBusy(): boolean {
    const hasWork = this.#pending.size > 0 || this.hasPendingRecords || this.#isMemberBusy || this.#isHalting;
    const { phase, state } = this.#life;
    if (phase === 'pausing' || phase === 'resuming') return true;
    return !this.#isWaiting && (state === 'starting' || (state === 'running' && hasWork));
  }
  /** True while it is busy, or has unacknowledged records or a transaction that has not ended. */
  get isSending(): boolean {
    return (
      this.isBusy || this.hasPendingRecords || (this.#reportedState?.state.endsWith('_TRANSACTION') ?? false)
    );
  }
  /** True while records that it has sent await their results. */
  get hasPendingRecords(): boolean {
    return this.#pendingRecords > 0;
  }
  /** True while its clock stands still, because one of its messages waits for the user. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }
  /** True from the start of `killInTransaction` until the process has exited. */
  get isHalting(): boolean {
    return this.#isHalting;
  }
  /** The number of the last record that it generated. */
  get generatedCount(): number {
    return this.#generatedCount;
  }
  /** The index of the next record of its list. */
  get listPosition(): number {
    return this.#listPosition;
  }
  /** The index at which a restart would continue its list. */
  get restartPosition(): number {
    return this.listCheckpoint.findStart(this.settings);
  }
  /** The number of sends that auto mode has begun since the launch. */
  get autoSendCount(): number {
    return this.#autoSendCount;
  }
  get isAtListEnd(): boolean {
    return this.#listPosition >= (this.settings.list?.count ?? Infinity);
  }
  /** True at the end of what a rerun has of its list. An auto-send stays on there, for the edit that came next in the original. */
  get isAtListCut(): boolean {
    return this.isAtListEnd && this.settings.list?.isCut === true;
  }
  get osPid(): number | null {
    return this.#launched?.osPid ?? null;
  }
  /** How the OS process ended; null while it is alive. */
  get exit(): ProcessExit | null {
    return this.#life.phase === 'dead' ? this.#life.exit : null;
  }
  /** The exit of a process that the lab did not kill, or null. */
  get unexpectedExit(): ProcessExit | null {
    return this.#life.phase === 'dead' && !this.#life.wasKilled ? this.#life.exit : null;
  }
  /** The notes that the producer logged about its configuration. */
  get configNotes(): readonly string[] {
    return this.#configNotes;
  }

  /** Spawns the OS process, initially or after it has died. `ready` resolves when the producer is initialised. */
  async launch(launcher: ProcessLauncher): Promise<{ readonly ready: Promise<unknown> }> {
    this.#pauseMethod = launcher.pauseMethod;
    this.#prepareLaunch();
    this.#publishSettings({ isLaunch: true });
    try {
      this.#launched = await launcher.launch(this);
    } catch (error) {
      this.onExit({ code: null, signal: null });
      throw error;
    }
    this.#options.bus.publish('process.started', {
      process: this.id,
      clientId: this.clientId,
      osPid: this.#launched.osPid,
      name: this.settings.name,
      transactionalId: this.settings.transactionalId,
    });
    const { connection, clientId, takeOver } = this.#options;
    const settings = this.#workerSettings;
    // A keyless record's partition and a retry's backoff can decide a fate, so an experiment that is run again must choose the same.
    const isOwn = this.workspace === 'sandbox';
    const playing = isOwn ? this.#options.getPlaying() : undefined;
    const seedText = `${this.label}-${this.#launchCount++}${playing?.seed ? `-${playing.seed}` : ''}`;
    const randomSeed = isOwn ? murmur2(Buffer.from(seedText)) : null;
    const start = { ...connection, clientId, settings, randomSeed, reportsRecords: playing !== undefined };
    const ready = this.command({ kind: 'start', ...start }).then(() => {
      // Until now, an older instance could still commit.
      const record = takeOver(this);
      this.#generatedCount = record.number;
      this.ownNumbers.report(record.number);
      this.#letter = record.letter;
      this.listCheckpoint.report(this.restartPosition);
      if (this.settings.list) this.#sendList(this.restartPosition, true);
      if (this.workspace === 'sandbox' && !settings.consumer) this.#publishCounts();
      this.command({ kind: 'continueAfter', record }).catch(() => undefined);
      this.#advance({ kind: 'initialised' });
      this.#stopAutoAtEnd();
    });
    // Callers need not await `ready`: a failure also appears in the process output.
    ready.catch(() => undefined);
    if (this.#life.phase === 'killing') this.#launched.kill();
    return { ready };
  }

  /** Publishes the settings of a process that is not launched, and marks it as dead. */
  announceStopped(): void {
    this.#publishSettings({ isLaunch: true });
    this.onExit(null);
    this.#listPosition = this.restartPosition;
    this.noteCheckpoint();
    this.#print('settings restored; not started');
  }

  /** Publishes the checkpoint of its list if a commit has moved it. */
  noteCheckpoint(): void {
    if (this.settings.list && this.restartPosition !== this.#publishedCheckpoint) this.#publishCounts();
  }

  #publishCounts(): void {
    const committed = this.restartPosition;
    this.#publishedCheckpoint = committed;
    this.#options.bus.publish('process.counted', {
      process: this.id,
      pendingRecords: this.#pendingRecords,
      lastRecord:
        this.#letter === undefined ? undefined : { letter: this.#letter, number: this.#generatedCount },
      ...(this.settings.list && { listPosition: { next: this.#listPosition, committed } }),
    });
  }

  /** Discards the state of the previous OS process, if there was one. */
  #prepareLaunch(): void {
    this.#life = { phase: 'active', state: 'starting' };
    this.#launched = undefined;
    this.#reportedState = undefined;
    this.#configNotes = [];
    this.#pendingRecords = 0;
    this.#autoSendCount = 0;
    this.#isWaiting = false;
    this.#isMemberBusy = false;
    this.#ended = Promise.withResolvers();
  }

  /** Sends a command and resolves when it completes. A paused process runs it after resuming. */
  async command(command: Command): Promise<readonly AcknowledgedRecord[]> {
    return (await this.#send(command)).acknowledged;
  }

  /** Sends a command, such as `load`, and returns its result. */
  async request(command: Command): Promise<Json> {
    return (await this.#send(command)).result;
  }

  /** Changes and publishes its settings, without telling the process. */
  amend(changes: Partial<ProducerSettings>): void {
    this.settings = { ...this.settings, ...changes };
    this.#publishSettings({ isLaunch: false });
  }

  /** Changes its records or auto mode without waiting: a paused or busy process applies the change later, and a dead one at its restart. */
  setAuto(changes: Partial<AutoSettings>): void {
    this.amend(changes);
    this.#sendAuto();
    const rate = changes.transactionsPerSecond;
    if (rate !== undefined) this.#print(rate > 0 ? `auto mode: ${rate} per second` : 'auto mode off');
  }

  /** While it is driven, an auto-send has no timer, and sends only on the command `runAuto`. */
  setAutoDriven(isDriven: boolean): void {
    if (isDriven === this.#isAutoDriven) return;
    this.#isAutoDriven = isDriven;
    if (this.settings.transactionsPerSecond > 0) this.#sendAuto();
  }

  get #workerSettings(): ProducerSettings {
    const { settings } = this;
    return this.#isAutoDriven ? { ...settings, transactionsPerSecond: 0 } : settings;
  }

  #sendAuto(): void {
    this.command({ kind: 'setAuto', auto: this.#workerSettings }).catch(() => undefined);
  }

  /**
   * Continues at an index of its list, or else where it is, with the other records of new `settings` or else in the same list. Like
   * `setAuto`, it does not wait.
   */
  setRecords(position: number | undefined, checkpoint: Checkpoint, settings?: ProducerSettings): void {
    const hadList = this.settings.list !== undefined;
    this.listCheckpoint = checkpoint;
    this.settings = settings ?? this.settings;
    if (hadList || this.settings.list) this.#sendList(position, settings !== undefined);
    if (settings) this.setAuto({});
    if (this.settings.list) this.#publishCounts();
  }

  #sendList(position: number | undefined, hasChanged: boolean): void {
    const list = hasChanged ? (this.#options.lists.find(this.settings.list?.id ?? '') ?? []) : undefined;
    this.#listPosition = position ?? this.#listPosition;
    if (this.#launched === undefined || this.state === 'dead') return;
    if (position === undefined) return void this.command({ kind: 'setList', list }).catch(() => undefined);
    this.#listChanges++;
    // A promise would settle only after the reports that arrive together with the response.
    const done = () => void this.#listChanges--;
    const id = this.#nextCommandId++;
    this.#pending.set(id, { resolve: done, reject: done });
    this.#launched.send({ kind: 'setList', id, position, list } as Json);
  }

  /** A list never repeats by itself, because a repeat would look like a duplicate. */
  #stopAutoAtEnd(): void {
    if (!this.isAtListEnd || this.isAtListCut || this.settings.transactionsPerSecond === 0) return;
    this.setAuto({ transactionsPerSecond: 0 });
  }

  /** Changes when a consumer or processor commits. Like `setAuto`, it does not wait for the process. */
  setCommitMode(commitMode: ConsumerSettings['commitMode']): void {
    const { consumer } = this.settings;
    if (consumer === undefined) return;
    this.amend({ consumer: { ...consumer, commitMode } });
    this.command({ kind: 'setCommitMode', commitMode }).catch(() => undefined);
    this.#print(`commit mode: ${commitMode}`);
  }

  /** Stops the producer's clock while it waits for the user, so that none of its timeouts expire. */
  setWaiting(isWaiting: boolean): void {
    if (isWaiting !== this.#isWaiting) this.#setClock(isWaiting ? 'suspend' : 'resume');
    this.#isWaiting = isWaiting;
  }

  /** Makes the producer's requests in flight time out now. */
  skipRequestTimeout(): void {
    this.#setClock('skipRequestTimeout');
  }

  /** Makes the consumer's next heartbeat due, as it is after a pause that has outlasted its session. */
  skipToHeartbeat(): void {
    this.#setClock('skipToHeartbeat');
  }

  #setClock(action: ClockCommand['action']): void {
    if (this.state !== 'dead') this.#launched?.send({ kind: 'clock', action } satisfies ClockCommand);
  }

  #publishSettings({ isLaunch }: { readonly isLaunch: boolean }): void {
    const { id: processId, workspace, clientId } = this;
    // A process that is restored from a recording has no script.
    const { scriptedConfig: _, ...settings } = this.settings;
    const pauseMethod = this.#pauseMethod;
    this.#options.bus.publish('process.configured', {
      process: processId,
      workspace,
      clientId,
      pauseMethod,
      isLaunch,
      ...settings,
    });
  }

  #send(command: Command): Promise<CommandResult> {
    const launched = this.#requireAlive();
    const id = this.#nextCommandId++;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      launched.send({ ...command, id } as Json);
    });
  }

  #settle(result: CommandResult): void {
    const pending = this.#pending.get(result.id);
    this.#pending.delete(result.id);
    if (result.failure === null) pending?.resolve(result);
    else pending?.reject(createCommandError(this.label, result.failure));
  }

  /** Pauses the process. Returns the state letter that the OS reports, or null if unavailable. */
  async pause(): Promise<string | null> {
    // On resuming, an overdue timer runs before the commands that have waited, and would send a record that an edit has removed.
    const holdsAuto =
      this.state === 'running' && this.settings.transactionsPerSecond > 0 && !this.settings.consumer;
    if (holdsAuto) await this.#waitFor(this.#holdAuto(true));
    this.#advance({ kind: 'pause', sinceMs: this.#options.clock.monotonicMs(), holdsAuto });
    this.#paused = Promise.withResolvers();
    const osState = await this.#requireAlive().pause();
    this.pausedOsState = osState;
    if (this.#pauseMethod === 'pipe') await this.#waitFor(this.#paused.promise);
    const open = this.#reportedState?.state === 'IN_TRANSACTION' ? 'transaction open' : 'no transaction open';
    const text = `${this.#pauseMethod === 'signal' ? 'SIGSTOP' : 'pause'}: stopped, ${open}`;
    this.#options.bus.publish('process.signalled', { process: this.id, text });
    this.#advance({ kind: 'paused' });
    return osState;
  }

  /** Resumes the process and waits for its confirmation. */
  async resume(): Promise<void> {
    const launched = this.#requireAlive();
    this.#resumed = Promise.withResolvers();
    // Update the state before signalling, because the process may report a state change immediately.
    this.#advance({ kind: 'resume' });
    if (this.#life.phase === 'resuming' && this.#life.holdsAuto) void this.#holdAuto(false);
    await launched.resume();
    await this.#waitFor(this.#resumed.promise);
  }

  async #holdAuto(isHeld: boolean): Promise<void> {
    await this.command({ kind: 'holdAuto', isHeld }).catch(() => undefined);
  }

  /** Prints the length of the pause, which is unknown if another program sent the signals. */
  #noteResumed(): void {
    const sinceMs = 'sinceMs' in this.#life ? this.#life.sinceMs : undefined;
    this.#advance({ kind: 'resumed' });
    const nowMs = this.#options.clock.monotonicMs();
    const text = sinceMs === undefined ? 'resumed' : `paused for ${((nowMs - sinceMs) / 1000).toFixed(2)} s`;
    this.#print(`${this.#pauseMethod === 'signal' ? 'SIGCONT' : 'resume'}: ${text}`, { tone: 'signal' });
  }

  /** Waits for a confirmation, the process's exit or a timeout, whichever comes first. */
  async #waitFor(confirmation: Promise<void>): Promise<void> {
    await Promise.race([
      confirmation,
      this.#ended.promise,
      sleep(this.#options.clock, CONFIRMATION_TIMEOUT_MS),
    ]);
  }

  /**
   * Kills the process, even if it is still being spawned, and resolves when it has exited. Does nothing if it is dead.
   * @throws {LabError} If the operating system does not end it.
   */
  kill(): Promise<void> {
    if (this.state === 'dead') return this.#ended.promise;
    if (this.#life.phase !== 'killing') {
      this.#advance({ kind: 'kill' });
      this.#launched?.kill();
      this.#options.bus.publish('process.signalled', { process: this.id, text: 'SIGKILL: killed' });
    }
    const exited = new Promise<void>((resolve, reject) => {
      const cancel = this.#options.clock.schedule(KILL_TIMEOUT_MS, () =>
        reject(labError('PROCESS_RUNNING', labMessage('lab.processNotKilled', { process: this.label }))),
      );
      void this.#ended.promise.then(resolve).then(cancel);
    });
    // Callers that only clean up do not await the exit.
    exited.catch(() => undefined);
    return exited;
  }

  /** Kills the process once it has written the records of one more transaction. */
  async killInTransaction(): Promise<void> {
    this.#isHalting = true;
    try {
      await this.command({ kind: 'haltInTransaction' });
      await this.kill();
    } finally {
      this.#isHalting = false;
    }
  }

  /** Records output of the runtime itself, such as a stack trace. The producer's own lines arrive as reports. */
  onLine(text: string, stream: 'stdout' | 'stderr'): void {
    this.#print(text, { tone: stream === 'stderr' ? 'rejected' : 'normal' });
  }

  onMessage(message: Json): void {
    const report = message as ProducerReport;
    this.#options.getPlaying()?.onReport(this, report);
    switch (report.kind) {
      case 'output':
        this.#print(report.text.slice(0, LINE_CHARACTERS_MAX), report);
        return;
      case 'configNote':
        this.#configNotes.push(report.note);
        this.#print(`note: ${report.note}`);
        return;
      case 'done':
        this.#settle(report);
        return;
      case 'producerState': {
        const { kind: _, ...reported } = report;
        const { producerId, producerEpoch, state } = reported;
        this.#reportedState = { producerId, producerEpoch, state };
        this.#options.bus.publish('process.belief', { process: this.id, ...reported });
        return;
      }
      case 'recordCounts':
        this.#count(report);
        return;
      case 'batches':
        for (const { type, data } of report.notices) {
          this.#options.bus.publish(type, { process: this.id, clientId: this.clientId, ...data });
        }
        return;
      case 'response': {
        const { type, data } = report.event;
        this.#options.bus.publish(type, { process: this.id, clientId: this.clientId, ...data });
        return;
      }
      case 'polled':
        this.#options.bus.publish('process.polled', {
          process: this.id,
          recordCount: report.records.length,
          topic: this.settings.consumer?.topic,
          status: report.status,
          runs: toOffsetRuns(report.records),
          records: report.records.slice(-RECEIVED_RECORDS_MAX),
        });
        return;
      case 'records':
        return;
      case 'memberBusy':
        this.#isMemberBusy = report.isBusy;
        return;
      case 'paused':
        this.#paused?.resolve();
        return;
      case 'resumed':
        this.#noteResumed();
        this.#resumed?.resolve();
        return;
      case 'fatal':
        this.#fatalException = report.exception;
        this.#advance({ kind: 'fatal' });
        return;
    }
  }

  #count(report: Extract<ProducerReport, { kind: 'recordCounts' }>): void {
    const { generated, pending, listPosition, unconfirmed } = report;
    this.#autoSendCount = report.autoSendCount;
    const position = this.#listChanges > 0 ? this.#listPosition : listPosition;
    if (
      pending === this.#pendingRecords &&
      generated === this.#generatedCount &&
      position === this.#listPosition
    )
      return;
    this.#generatedCount = generated;
    this.#pendingRecords = pending;
    this.#listPosition = position;
    this.ownNumbers.report(generated, unconfirmed.generated);
    if (this.settings.transactionalId === null)
      this.listCheckpoint.report(position, this.#listChanges > 0 ? 0 : unconfirmed.listed);
    this.#publishCounts();
    this.#stopAutoAtEnd();
  }

  onExit(exit: ProcessExit | null): void {
    this.#advance({ kind: 'exit', exit });
    for (const { reject } of this.#pending.values()) reject(createProcessEndedError(this.label));
    this.#pending.clear();
    this.#ended.resolve();
  }

  #requireAlive(): LaunchedProcess {
    if (this.#launched === undefined || this.state === 'dead') throw createProcessEndedError(this.label);
    return this.#launched;
  }

  #advance(event: LifeEvent): void {
    const before = this.state;
    this.#life = advance(this.#life, event);
    const { state, exit } = this;
    if (state === before) return;
    this.#options.bus.publish('process.stateChanged', {
      process: this.id,
      state,
      ...(this.unexpectedExit && { isUnexpected: true }),
      exitCode: exit?.code ?? null,
      signal: exit?.signal ?? null,
      exception: state === 'fenced' ? this.#fatalException : undefined,
    });
  }

  #print(text: string, { tone, response }: OutputDetails = {}): void {
    const { bus, findFrame } = this.#options;
    const frame = (response && findFrame(this.clientId, response.api, response.errorCode)) ?? undefined;
    bus.publish('process.output', { process: this.id, text, tone, frame });
  }
}

/** Creates the error for a command sent to a process that has exited. */
function createProcessEndedError(label: string): LabError {
  return labError(
    'PROCESS_ENDED',
    labMessage('lab.processExited', { process: label }),
    'hint.restartProcess',
  );
}

/** Converts a command failure to a `LabError`, prefixing its message with the process label. */
export function createCommandError(label: string, failure: LabFailure): LabError {
  const message = labMessage('lab.commandFailed', { process: label, reason: failure.localizable.message });
  return new LabError({
    ...failure,
    message: message.text,
    localizable: { ...failure.localizable, message },
  });
}
