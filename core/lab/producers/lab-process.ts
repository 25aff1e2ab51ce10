/**
 * The lab's handle on one producer process: its lifecycle state, output, reported producer state and pending commands.
 *
 *   starting → running ⇄ frozen      any → fenced (a fatal error; the process lives on)      any → dead → starting (restart)
 */

import { type Clock, sleep } from '#core/base/clock.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { OutputLine, ProcessState, ProcessView, ProducerSettings } from '#core/lab-api/views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { EventBus } from '#core/observe/event-bus.ts';
import type { Json } from '#core/observe/events.ts';
import { publishNotice } from './batch-notices.ts';
import type { LaunchedProcess, ProcessExit, ProcessLauncher, ProcessListener } from './launcher.ts';
import { toneOf } from './output-tone.ts';
import { type Answer, PendingCommands } from './pending-commands.ts';
import { goneError } from './process-errors.ts';
import type { Acknowledged, ProducerCommand, ProducerReport, ReportMessage } from './producer-messages.ts';
import { sensibleCommands } from './sensible-commands.ts';

/** Lines of output that are kept; older ones go. */
const LINES_MAX = 300;
/** Lines that a card is given: views are read many times a second. */
const SHOWN_LINES_MAX = 80;
/** A machine under load may need a while to run a process; nobody waits longer for it to say that it froze or awoke. */
const SAY_WAIT_MS = 1_000;

/** What one process believes about itself. */
export interface Belief {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly state: string;
}

export interface LabProcessOptions {
  readonly id: string;
  readonly workspace: Workspace;
  readonly clientId: string;
  readonly bootstrap: string;
  readonly settings: ProducerSettings;
  readonly clock: Clock;
  readonly bus: EventBus;
  /** The exchange that a line of output speaks of; null when none is known. */
  readonly frameOf: (clientId: string, line: string) => number | null;
}

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
type Command = Without<ProducerCommand, 'id'>;

export class LabProcess implements ProcessListener {
  readonly id: string;
  /** The display name, such as `A`. */
  readonly label: string;
  readonly workspace: Workspace;
  readonly clientId: string;
  /** Time of the first launch. */
  readonly startedAtMs: number;
  /** The state letter that the OS reported at the last pause, such as `T`; null if it reports none. */
  pausedOsState: string | null = null;
  readonly #bootstrap: string;
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #frameOf: LabProcessOptions['frameOf'];
  readonly #commands: PendingCommands;
  readonly #output: OutputLine[] = [];
  #settings: ProducerSettings;
  #launched: LaunchedProcess | undefined;
  #freezesBy: 'signal' | 'pipe' = 'signal';
  readonly #reports: ReportMessage[] = [];
  #linesArrived = 0;
  #state: ProcessState = 'starting';
  /** What a thaw goes back to. */
  #stateBeforeFreeze: ProcessState = 'running';
  #sinceMs: number;
  #belief: Belief | undefined;
  #exit: ProcessExit | null = null;
  #endedAtMs: number | null = null;
  #isKillRequested = false;
  #ended: Promise<void> = Promise.resolve();
  #resolveEnded: () => void = () => undefined;
  #onAwake: () => void = () => undefined;
  #onFrozen: () => void = () => undefined;

  constructor(options: LabProcessOptions) {
    this.id = options.id;
    this.label = toProcessLabel(options.id);
    this.workspace = options.workspace;
    this.#bootstrap = options.bootstrap;
    this.#commands = new PendingCommands(this.label);
    this.clientId = options.clientId;
    this.#settings = options.settings;
    this.#clock = options.clock;
    this.#bus = options.bus;
    this.#frameOf = options.frameOf;
    this.startedAtMs = this.#clock.nowMs();
    this.#sinceMs = this.startedAtMs;
  }

  get settings(): ProducerSettings {
    return this.#settings;
  }
  /** Transactions a second in auto mode, as the process was told. */
  set rate(transactionsPerSecond: number) {
    this.#settings = { ...this.#settings, transactionsPerSecond };
  }
  get state(): ProcessState {
    return this.#state;
  }
  get belief(): Belief | undefined {
    return this.#belief;
  }
  get osPid(): number | null {
    return this.#launched?.osPid ?? null;
  }
  /** How the OS process ended; null while it is alive. */
  get exit(): ProcessExit | null {
    return this.#exit;
  }
  get output(): readonly OutputLine[] {
    return this.#output;
  }

  /** Spawns the OS process, initially or after it has died. `ready` resolves when the producer is initialised. */
  async launch(launcher: ProcessLauncher): Promise<{ readonly ready: Promise<unknown> }> {
    this.#freezesBy = launcher.freezesBy;
    this.#prepareLaunch();
    try {
      this.#launched = await launcher.launch(this);
    } catch (error) {
      this.onExit({ code: null, signal: null });
      throw error;
    }
    this.#bus.publish('process.started', {
      process: this.id,
      osPid: this.#launched.osPid,
      name: this.settings.name,
      transactionalId: this.settings.transactionalId,
    });
    const { clientId, settings } = this;
    const ready = this.command({ kind: 'start', bootstrap: this.#bootstrap, clientId, settings }).then(() => {
      if (this.#state === 'starting') this.#enter('running');
      this.#stateBeforeFreeze = 'running';
    });
    // Callers need not await `ready`: a failure also appears in the process output.
    ready.catch(() => undefined);
    if (this.#isKillRequested) this.#launched.kill();
    return { ready };
  }

  /** Discards the state of the previous OS process, if there was one. */
  #prepareLaunch(): void {
    this.#state = 'starting';
    this.#sinceMs = this.#clock.nowMs();
    this.#launched = undefined;
    this.#belief = undefined;
    this.#exit = null;
    this.#endedAtMs = null;
    this.#linesArrived = 0;
    this.#isKillRequested = false;
    this.#ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
  }

  /** Sends a command; resolves when the process has done it. A frozen process does it when thawed. */
  async command(command: Command): Promise<readonly Acknowledged[]> {
    return (await this.#ask(command)).acknowledged;
  }

  /** Sends a command that answers something, e.g. `load`. */
  async request(command: Command): Promise<Json> {
    return (await this.#ask(command)).result;
  }

  #ask(command: Command): Promise<Answer> {
    if (this.#launched === undefined || this.#state === 'dead') return Promise.reject(goneError(this.label));
    return this.#commands.send((id) => this.#launched?.send({ ...command, id } as Json));
  }

  /** Stops the process; answers the state letter the system shows, null where there is none. */
  async freeze(): Promise<string | null> {
    this.#stateBeforeFreeze = this.#state;
    const stopped = new Promise<void>((resolve) => {
      this.#onFrozen = resolve;
    });
    const letter = await this.#live().freeze();
    this.pausedOsState = letter;
    if (this.#freezesBy === 'pipe') await this.#waitFor(stopped);
    const open = this.#belief?.state === 'IN_TRANSACTION' ? 'transaction open' : 'no transaction open';
    this.#print(`${this.#freezesBy === 'signal' ? 'SIGSTOP' : 'pause'}: stopped, ${open}`);
    if (this.#state !== 'dead') this.#enter('frozen');
    return letter;
  }

  /** Lets the process go on; resolves when it says that it is awake. */
  async thaw(): Promise<void> {
    const launched = this.#live();
    const awake = new Promise<void>((resolve) => {
      this.#onAwake = resolve;
    });
    // Before the signal: what the process does from then on must not find it frozen.
    this.#enter(this.#stateBeforeFreeze);
    await launched.thaw();
    await this.#waitFor(awake);
  }

  /** For something that the process is about to say; not for ever. */
  async #waitFor(said: Promise<void>): Promise<void> {
    await Promise.race([said, this.#ended, sleep(this.#clock, SAY_WAIT_MS)]);
  }

  /** Kills the process, even if it is still being spawned, and resolves when it has exited. Does nothing if it is dead. */
  kill(): Promise<void> {
    if (this.#state === 'dead' || this.#isKillRequested) return this.#ended;
    this.#isKillRequested = true;
    this.#launched?.kill();
    this.#print('SIGKILL: killed');
    return this.#ended;
  }

  onMessage(message: Json): void {
    this.#reports.push(message as ReportMessage);
    this.#takeReports();
  }

  onLine(text: string, stream: 'stdout' | 'stderr'): void {
    if (stream === 'stdout') this.#linesArrived++;
    this.#print(text, stream);
    this.#takeReports();
  }

  /** Takes the reports before which everything printed has arrived. */
  #takeReports(): void {
    for (let next = this.#reports[0]; next !== undefined; next = this.#reports[0]) {
      if (next.printedLines > this.#linesArrived) return;
      this.#reports.shift();
      this.#take(next.report);
    }
  }

  #take(report: ProducerReport): void {
    switch (report.kind) {
      case 'done':
        this.#commands.settle(report);
        return;
      case 'belief': {
        const { producerId, producerEpoch, state } = report;
        this.#belief = { producerId, producerEpoch, state };
        this.#bus.publish('process.belief', { process: this.id, producerId, producerEpoch, state });
        return;
      }
      case 'noticed':
        publishNotice(this.#bus, this.id, report.notice);
        return;
      case 'frozen':
        this.#onFrozen();
        return;
      case 'awake':
        this.#onAwake();
        return;
      case 'fatal':
        this.#enter('fenced');
        return;
    }
  }

  onExit(exit: ProcessExit): void {
    // Nothing more will arrive.
    this.#linesArrived = Infinity;
    this.#takeReports();
    this.#exit = exit;
    this.#endedAtMs = this.#clock.nowMs();
    this.#enter('dead');
    this.#commands.end();
    this.#resolveEnded();
  }

  view(brokerState: Pick<ProcessView, 'brokerKnows' | 'openTransaction'>): ProcessView {
    const belief = this.#belief;
    return {
      id: this.id,
      workspace: this.workspace,
      name: this.settings.name,
      osPid: this.osPid,
      state: this.#state,
      sinceMs: this.#sinceMs,
      startedAtMs: this.startedAtMs,
      endedAtMs: this.#endedAtMs,
      exit: this.#exit === null ? null : { code: this.#exit.code, signal: this.#exit.signal },
      settings: this.settings,
      believes:
        belief === undefined || belief.producerId < 0
          ? null
          : {
              producerId: belief.producerId,
              epoch: belief.producerEpoch,
              transaction: belief.state,
              lastMarker: null,
            },
      ...brokerState,
      freezesBy: this.#freezesBy,
      output: this.#output.slice(-SHOWN_LINES_MAX),
      can: this.can(),
    };
  }

  /** Commands that make sense now. */
  can(): ProcessView['can'] {
    const isTransactional = this.#settings.transactionalId !== null;
    return sensibleCommands({ state: this.#state, isTransactional, transaction: this.#belief?.state });
  }

  #live(): LaunchedProcess {
    if (this.#launched === undefined || this.#state === 'dead') throw goneError(this.label);
    return this.#launched;
  }

  #enter(state: ProcessState): void {
    if (state === this.#state) return;
    this.#state = state;
    this.#sinceMs = this.#clock.nowMs();
    this.#bus.publish('process.stateChanged', {
      process: this.id,
      state,
      exitCode: this.#exit?.code ?? null,
      signal: this.#exit?.signal ?? null,
    });
  }

  #print(text: string, stream: 'stdout' | 'stderr' = 'stdout'): void {
    const frame = this.#frameOf(this.clientId, text);
    const tone = stream === 'stderr' ? 'refused' : toneOf(text);
    this.#output.push({ atMs: this.#clock.nowMs(), text, tone, frame });
    if (this.#output.length > LINES_MAX) this.#output.shift();
    this.#bus.publish('process.output', { process: this.id, text });
  }
}
