import {
  LANE_RECORDS,
  type LaneView,
  type ProcessView,
  type RejectedWriteView,
  type SandboxTopicView,
} from '#core/lab-api/views/lab-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { loadViews, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';

/** A process command that takes no arguments. */
export type ProcessAction =
  Exclude<ProcessView['availableCommands'][number], 'send'> | 'dismiss' | 'flush' | 'killInTransaction';

/** While a producer auto-sends, lanes reload continuously, so they load only enough to fill a wide window. */
const AUTO_LANE_RECORDS = 64;

/** The producer processes and partition lanes of the demo and the sandbox. */
export class LabStore {
  /** The processes of the selected source. Empty for files. */
  readonly processes: SourceView<readonly ProcessView[]>;
  /** Lanes of every topic that is not internal. In a large lab, most are `isUnread` until `holdRecords` is called. */
  readonly lanes: SourceView<readonly LaneView[]>;
  /** The sandbox's system view. */
  readonly system: SourceView<SystemView | null>;
  /** Rejected writes to partitions that are internal or do not exist. */
  readonly rejectedWithoutLane: SourceView<readonly RejectedWriteView[]>;
  readonly sandboxTopics: SourceView<readonly SandboxTopicView[]>;
  /** The process ID of the client that the user chose in the sandbox. */
  selectedProcessId: string | null = $state(null);

  #usedTransactionalIds: readonly string[] = [];
  /** Each hold of a topic's records. One without a topic is for all of them. */
  readonly #holds = new Set<{ readonly topic?: string }>();
  readonly #session: LabSession;

  constructor(session: LabSession, source: Pick<SourceStore, 'ref' | 'cluster'>) {
    this.#session = session;
    const { cluster } = source;
    this.processes = new SourceView(
      source,
      [],
      async (ref) => (await session.call('producers.list', ref)).value,
    );
    this.system = new SourceView(cluster, null, (ref) => session.call('diagrams.system', ref));
    this.rejectedWithoutLane = new SourceView(cluster, [], (ref) =>
      session.call('rejectedWrites.withoutLane', ref),
    );
    this.sandboxTopics = new SourceView(cluster, [], (ref) => session.call('topics.list', ref));
    this.lanes = new SourceView(cluster, [], async (ref) => {
      // Reading the derived `autoProducers` here would count as showing the processes.
      const recordsMax = this.processes.value.some(isAutoSending) ? AUTO_LANE_RECORDS : LANE_RECORDS;
      const held = [...this.#holds].map(({ topic }) => topic);
      const drawnTopics = held.every((topic) => topic !== undefined) ? [...new Set(held)] : undefined;
      const { seq, value } = await session.call('lanes.list', {
        ...ref,
        topics: [],
        drawnTopics,
        recordsMax,
      });
      const system = this.system.isShown ? this.system.value : null;
      // A record must not be drawn before the message that carried it is known. Under load, links have rates and nothing travels.
      if (ref.at === undefined && system && seq > system.seq && !system.links.some(({ rate }) => rate))
        await this.system.reload();
      return value;
    });
  }

  readonly sandboxProcesses = $derived.by(() =>
    this.processes.value.filter(({ workspace }) => workspace === 'sandbox'),
  );

  /** The live producers that are auto-sending. */
  readonly autoProducers = $derived(this.sandboxProcesses.filter(isAutoSending));

  /** Keeps the records of a topic in its lanes until the result is called. Call it in an effect. */
  holdRecords(topic: string): () => void {
    const hold = { topic };
    this.#holds.add(hold);
    if (this.lanes.value.some((lane) => lane.topic === topic && lane.isUnread)) this.lanes.invalidate();
    return () => this.#holds.delete(hold);
  }

  /** Runs an action while every lane has its records. */
  async withAllRecords<T>(action: () => Promise<T>): Promise<T> {
    const hold = {};
    this.#holds.add(hold);
    try {
      if (this.lanes.value.some(({ isUnread }) => isUnread)) await this.lanes.reload();
      return await action();
    } finally {
      this.#holds.delete(hold);
    }
  }

  findProcess(processId: string): ProcessView | null {
    return this.processes.value.find((view) => view.id === processId) ?? null;
  }

  /** Returns a name to suggest for a topic, group or transactional ID. On a remote cluster it gets the lab's prefix. */
  suggestName(name: string): string {
    const prefix = this.#session.lab?.namePrefix ?? '';
    return name.startsWith(prefix) ? name : prefix + name;
  }

  /** Loads the cluster's present transactional IDs. @throws {LabError} If the lab does not respond. */
  async loadTransactionalIds(): Promise<void> {
    const { transactionalIds } = await this.#session.call('lab.ownership', {});
    this.#usedTransactionalIds = transactionalIds.map(({ name }) => name);
  }

  /** Returns the first unused ID among `name-1`, `name-2`, …, so that a new producer fences no other by accident. Call `loadTransactionalIds` first. */
  suggestTransactionalId(service: string): string {
    const name = this.suggestName(service);
    const used = new Set([
      ...this.#usedTransactionalIds,
      ...this.processes.value.map(({ settings }) => settings.transactionalId),
    ]);
    let number = 1;
    while (used.has(`${name}-${number}`)) number++;
    return `${name}-${number}`;
  }

  /** Times out the open transaction of a transactional ID now. */
  async skipToTimeout(transactionalId: string): Promise<void> {
    await this.#session.call('transactions.skipToTimeout', { transactionalId });
  }

  /** Runs a process command. @throws {LabError} If it fails, unless the process's card shows that error. */
  async runCommand(processId: string, action: ProcessAction): Promise<void> {
    const [result] = await Promise.allSettled([
      this.#session.call(`producers.${action}`, { process: processId }),
    ]);
    await this.reloadClients();
    if (result.status === 'fulfilled') return;
    await loadViews(this.processes);
    const { workspace, timedOutCall, fatalException } = this.findProcess(processId) ?? {};
    const { code, exception } = toLabFailure(result.reason);
    const isShown = code === 'PROCESS_ENDED' || timedOutCall === action || fatalException === exception;
    if (workspace !== 'sandbox' || !isShown) throw result.reason;
  }

  /** Loads the processes and their cards now, so that the result of a command does not wait for a busy view. */
  async reloadClients(): Promise<void> {
    await Promise.all([this.processes.reload(), this.system.reload()]);
  }
}

function isAutoSending({ state, settings }: ProcessView): boolean {
  return settings.transactionsPerSecond > 0 && state !== 'dead' && state !== 'fenced';
}
