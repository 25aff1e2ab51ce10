import { type Clock, sleep } from '#core/base/clock.ts';
import { createInstanceId } from '#core/base/external-process.ts';
import { findFreeName } from '#core/base/free-name.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { isInstanceOf } from '#core/lab-api/instances.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { createProcessId, PROCESS_LABEL, toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import { dateSettings, type FindTopic } from '../date-settings.ts';
import { Checkpoint } from './checkpoint.ts';
import { LabProcess, type LabProcessOptions, type Playing } from './lab-process.ts';
import type { ProcessLauncher } from './launcher.ts';
import type { RecordLists } from './record-lists.ts';
import { RecordNumbers } from './record-numbers.ts';
import { RecordTrail } from './record-trail.ts';

/** Without I, which a sentence such as "I fenced H" turns into a pronoun. */
const LETTERS = 'ABCDEFGHJKLMNOPQRSTUVWXYZ';
/** The maximum number of running processes. Each uses about 50 MB of memory. */
export const LIVE_PROCESSES_MAX = 24;

/** Dependencies of {@link ProcessManager}. */
export interface ProcessManagerOptions {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly launcher: ProcessLauncher;
  readonly connection: LabProcessOptions['connection'];
  readonly findFrame: LabProcessOptions['findFrame'];
  readonly findTopic: FindTopic;
  readonly lists: RecordLists;
  /** Called before a process is launched. Throws to prevent the launch. */
  readonly admit: (workspace: Workspace, settings: ProducerSettings) => void;
}

interface StartOptions {
  readonly workspace: Workspace;
  /** That of the instance whose list it continues. */
  readonly listCheckpoint?: Checkpoint | undefined;
}

/** A sandbox client of an earlier visit or of a log snapshot. */
export interface StoppedClient {
  readonly settings: ProducerSettings;
  /** It gets this label unless a later one is in use. */
  readonly label?: string;
  /** The records of its list, unless they are stored in the data directory. */
  readonly records?: readonly ListRecord[];
  /** Where it continues its list. */
  readonly listPosition?: number | undefined;
}

/** A launched process whose producer may still be initialising. */
export interface StartedProcess {
  readonly process: LabProcess;
  /** Resolves when the producer is initialised; rejects if initialisation fails or the process exits first. */
  readonly ready: Promise<unknown>;
}

/** The registry of the lab's producer processes. Process IDs and client IDs are never reused. */
export class ProcessManager {
  readonly recordNumbers = new RecordNumbers();
  readonly trail: RecordTrail;
  readonly lists: RecordLists;
  /** Set while the lab plays an experiment. */
  playing: Playing | undefined;
  /** Stops watching for commits and deletions. */
  readonly close: () => void;
  readonly #options: ProcessManagerOptions;
  readonly #processes = new Map<string, LabProcess>();
  /** Includes removed processes, because their requests and batches remain visible. */
  readonly #idByClientId = new Map<string, string>();
  /** Each workspace's current run and the number of labels it has used. */
  readonly #runs = new Map<Workspace, { readonly number: number; labelCount: number }>([
    ['sandbox', { number: 0, labelCount: 0 }],
  ]);
  #lastRunNumber = 0;

  constructor(options: ProcessManagerOptions) {
    this.#options = options;
    this.lists = options.lists;
    this.trail = new RecordTrail(options.findTopic, options.lists);
    this.close = options.bus.subscribe((event) => {
      this.recordNumbers.handle(event);
      this.trail.handle(event);
      const { type, data } = event;
      // An event that is published here would reach later subscribers before this one.
      if (type === 'log.recordsDeleted')
        options.clock.schedule(0, () => {
          for (const process of this.all()) this.trail.noteDeletedRecords(process, data.topic);
        });
      if (
        (type === 'txn.stateChanged' || type === 'process.belief') &&
        this.all().some(({ settings }) => settings.list)
      )
        options.clock.schedule(0, () => {
          for (const process of this.all()) process.noteCheckpoint();
        });
      if (type === 'topic.created')
        options.clock.schedule(0, () => {
          for (const process of this.all()) this.trail.noteCreatedTopic(process, data.topic);
        });
      if (type !== 'topic.deleted') return;
      if (this.#countWriters(data.topic) === 0) this.recordNumbers.forgetTopic(data.topic);
      for (const process of this.all()) {
        if (process.settings.consumer?.topic !== data.topic) continue;
        // The command fails for a dead process, which has no positions.
        process.command({ kind: 'rewind' }).catch(() => undefined);
      }
    });
  }

  /** Returns the processes of all workspaces in start order, including dead ones that have not been removed. */
  all(): readonly LabProcess[] {
    return [...this.#processes.values()];
  }

  /** @throws {LabError} NO_SUCH_PROCESS */
  get(id: string): LabProcess {
    const process = this.#processes.get(id);
    if (process === undefined) throw createNoProcessError(id);
    return process;
  }

  /** Returns the ID of the process that uses a client ID, or null for any other client. */
  findProcessId(clientId: string | null): string | null {
    return clientId === null ? null : (this.#idByClientId.get(clientId) ?? null);
  }

  /**
   * Starts a process with the workspace's next label.
   *
   * @throws {LabError} TOO_MANY_PROCESSES, PROCESS_NOT_STARTED, or the error thrown by `admit`.
   */
  async start(
    settings: ProducerSettings,
    { workspace, listCheckpoint }: StartOptions,
  ): Promise<StartedProcess> {
    this.#checkCapacity();
    this.#options.admit(workspace, settings);
    const process = this.#register(settings, workspace);
    if (listCheckpoint) process.listCheckpoint = listCheckpoint;
    try {
      return await this.#launch(process);
    } catch (error) {
      this.#unregister(process.id);
      throw error;
    }
  }

  /** Lists a sandbox client without running it. `restart` runs it. */
  addStopped({ settings, label, records, listPosition }: StoppedClient): LabProcess {
    if (settings.list && records) this.lists.keep(settings.list.id, records);
    const process = this.#register(dateSettings(settings, this.#options.findTopic, false), 'sandbox', label);
    const other = this.listInstances(process).find(
      (each) => each !== process && each.settings.list?.id === settings.list?.id,
    );
    process.listCheckpoint = other?.listCheckpoint ?? new Checkpoint(listPosition);
    process.announceStopped();
    // A log snapshot or an earlier version's folder has records, but no stored letters.
    this.recordNumbers.reserveLetters(settings.topic, this.#countWriters(settings.topic));
    return process;
  }

  /** Returns a producer and its other instances. */
  listInstances(process: LabProcess): readonly LabProcess[] {
    return this.all().filter((each) => isInstanceOf(process, each));
  }

  /** Removes the lists that no process has. */
  pruneLists(): void {
    this.lists.prune(this.all().map(({ settings }) => settings.list?.id));
  }

  #countWriters(topic: string): number {
    return this.all().filter(
      ({ settings }) => settings.topic === topic && settings.consumer?.role !== 'consumer',
    ).length;
  }

  /** Returns the process ID of a new external instance, which takes the sandbox's next label. */
  createExternalId(clientId: string): string {
    return createInstanceId(...this.#takeLabel('sandbox'), clientId);
  }

  #register(settings: ProducerSettings, workspace: Workspace, label?: string): LabProcess {
    const { clock, bus, connection, findFrame } = this.#options;
    const id = createProcessId(...this.#takeLabel(workspace, label));
    const clientId = this.#findFreeClientId(`${settings.name}-${toProcessLabel(id)}`);
    const process = new LabProcess({
      id,
      workspace,
      clientId,
      connection,
      settings,
      clock,
      bus,
      findFrame,
      lists: this.lists,
      takeOver: (holder) => this.recordNumbers.takeOver(holder),
      getPlaying: () => this.playing,
    });
    this.#processes.set(id, process);
    this.#idByClientId.set(clientId, id);
    return process;
  }

  /**
   * Runs a dead producer again in a new OS process. It keeps its ID, label, settings and earlier output.
   *
   * @throws {LabError} PROCESS_RUNNING, TOO_MANY_PROCESSES, PROCESS_NOT_STARTED, or the error thrown by `admit`.
   */
  async restart(process: LabProcess): Promise<StartedProcess> {
    checkDead(process);
    this.#checkCapacity();
    this.#options.admit(process.workspace, process.settings);
    return await this.#launch(process);
  }

  /** Removes a dead process. @throws {LabError} NO_SUCH_PROCESS, PROCESS_RUNNING */
  dismiss(id: string): void {
    checkDead(this.get(id));
    this.#unregister(id);
  }

  /** Removes a process, killing it if necessary. Resolves when it has exited. */
  async remove(process: LabProcess): Promise<void> {
    await this.#killAndDrain(process);
    this.#unregister(process.id);
  }

  /** Like `remove`, but the process leaves the lab before it is killed, so that no story reports that as a fault. */
  async discard(process: LabProcess): Promise<void> {
    this.#unregister(process.id);
    await this.#killAndDrain(process);
  }

  /** Lets the broker read the process's last request. A Metadata request would otherwise create a topic that is deleted next. */
  async #killAndDrain(process: LabProcess): Promise<void> {
    const wasAlive = process.state !== 'dead';
    await process.kill();
    if (wasAlive) await sleep(this.#options.clock, 1);
  }

  /** Begins another run in a workspace, whose first process is labelled A. */
  restartLabels(workspace: Workspace): void {
    this.#runs.delete(workspace);
  }

  /** Makes a label the sandbox's next, unless it or a later one has been used. */
  skipLabelsBefore(label: string): void {
    const run = this.#getRun('sandbox');
    run.labelCount = Math.max(run.labelCount, toLabelIndex(label));
  }

  /** Continues the sandbox's labels after the last one that is still in use: by its processes, or by those with `otherIds`. */
  reuseLabels(otherIds: readonly string[]): void {
    const ids = this.all().flatMap(({ id, workspace }) => (workspace === 'sandbox' ? id : []));
    const labelCount =
      Math.max(-1, ...[...ids, ...otherIds].map((id) => toLabelIndex(toProcessLabel(id)))) + 1;
    if (labelCount < (this.#runs.get('sandbox')?.labelCount ?? 0))
      this.#runs.set('sandbox', { number: ++this.#lastRunNumber, labelCount });
  }

  /** Removes all processes of a workspace. The workspace's next process is labelled A again. */
  async clear(workspace: Workspace): Promise<void> {
    this.restartLabels(workspace);
    const owned = this.all().filter((process) => process.workspace === workspace);
    // `discard` is not narrated, so stopping the demo's producers does not appear as a fault.
    await Promise.all(owned.map((each) => (workspace === 'demo' ? this.discard(each) : this.remove(each))));
  }

  #unregister(id: string): void {
    const list = this.#processes.get(id)?.settings.list;
    if (this.#processes.delete(id)) this.#options.bus.publish('process.removed', { process: id });
    if (list) this.pruneLists();
  }

  async #launch(process: LabProcess): Promise<StartedProcess> {
    try {
      process.settings = this.trail.date(process);
      return { process, ...(await process.launch(this.#options.launcher)) };
    } catch (error) {
      throw createStartError(process.label, error);
    }
  }

  #checkCapacity(): void {
    const live = this.all().filter((process) => process.state !== 'dead').length;
    if (live >= LIVE_PROCESSES_MAX) {
      throw labError(
        'TOO_MANY_PROCESSES',
        labMessage('lab.tooManyProcesses', { count: live }),
        'hint.stopOneProducer',
      );
    }
  }

  /** Labels run from A to Z, then from A2 to Z2, and so on. */
  #takeLabel(workspace: Workspace, lowestLabel = 'A'): [label: string, run: number] {
    const run = this.#getRun(workspace);
    const index = Math.max(run.labelCount, toLabelIndex(lowestLabel));
    run.labelCount = index + 1;
    const round = Math.floor(index / LETTERS.length) + 1;
    return [`${LETTERS[index % LETTERS.length]}${round === 1 ? '' : round}`, run.number];
  }

  #getRun(workspace: Workspace): { readonly number: number; labelCount: number } {
    return this.#runs.getOrInsertComputed(workspace, () => ({
      number: ++this.#lastRunNumber,
      labelCount: 0,
    }));
  }

  #findFreeClientId(wanted: string): string {
    return findFreeName(wanted, (clientId) => this.#idByClientId.has(clientId));
  }
}

/** Returns 0 for A, and −1 for a text that is not a label. */
export function toLabelIndex(label: string): number {
  const [, letter, round] = PROCESS_LABEL.exec(label) ?? [];
  return letter === undefined ? -1 : LETTERS.indexOf(letter) + (Number(round || 1) - 1) * LETTERS.length;
}

/** Creates the error for a process that does not exist. */
export function createNoProcessError(id: string): Error {
  return labError(
    'NO_SUCH_PROCESS',
    labMessage('lab.noProcess', { process: toProcessLabel(id) }),
    'hint.selectAnother',
  );
}

function checkDead({ state, label }: LabProcess): void {
  if (state !== 'dead')
    throw labError(
      'PROCESS_RUNNING',
      labMessage('lab.processRunning', { process: label }),
      'hint.stopProducer',
    );
}

function createStartError(label: string, error: unknown): Error {
  const code = (error as { readonly code?: unknown }).code;
  const reason = typeof code === 'string' ? code : String(error);
  return labError(
    'PROCESS_NOT_STARTED',
    labMessage('lab.processNotStarted', { process: label, reason }),
    'hint.closePrograms',
  );
}
