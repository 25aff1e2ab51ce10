import type { LaneView, ProcessView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type { OwnershipView } from '#core/lab-api/workspace.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';

/** An action on a process card: a process command, removing a dead process, or timing out its open transaction. */
export type ProcessAction = ProcessView['can'][number] | 'dismiss' | 'skipToTimeout';

/** Records loaded per lane, which is more than any window can show at once. */
const LANE_RECORDS = 200;

/** State of the Lab area: producer processes and partition lanes, for both the demo and the sandbox. */
export class LabStore {
  readonly processes: LiveView<readonly ProcessView[]>;
  /** Lanes of every topic that is not internal. */
  readonly lanes: LiveView<readonly LaneView[]>;
  /** Rejected writes to partitions that are internal or do not exist. */
  readonly rejectedWithoutLane: LiveView<readonly RejectedWriteView[]>;
  readonly ownership: LiveView<OwnershipView>;
  mode: 'demo' | 'sandbox' = $state('demo');
  /** Sandbox topics that the user has hidden. */
  hiddenTopics: readonly string[] = $state.raw([]);

  readonly #session: LabSession;

  constructor(session: LabSession) {
    this.#session = session;
    this.processes = new LiveView<readonly ProcessView[]>(
      [],
      async () => (await session.call('producers.list', null)).value,
    );
    this.rejectedWithoutLane = new LiveView<readonly RejectedWriteView[]>([], () =>
      session.call('rejectedWrites.withoutLane', null),
    );
    this.ownership = new LiveView<OwnershipView>({ topics: [], transactionalIds: [] }, () =>
      session.call('lab.ownership', null),
    );
    this.lanes = new LiveView<readonly LaneView[]>(
      [],
      async () => (await session.call('lanes.list', { topics: [], recordsMax: LANE_RECORDS })).value,
    );
  }

  readonly sandboxProcesses = $derived.by(() =>
    this.processes.value.filter(({ workspace }) => workspace === 'sandbox'),
  );

  /** The sandbox's topics. Those with a producer card come first, so that activity is visible without scrolling. */
  readonly topics = $derived.by(() => {
    const all = this.ownership.value.topics
      .filter(({ workspace }) => workspace === 'sandbox')
      .map(({ name }) => name)
      .sort();
    const written = new Set(this.sandboxProcesses.map((view) => view.settings.topic));
    return [...all.filter((topic) => written.has(topic)), ...all.filter((topic) => !written.has(topic))];
  });

  findProcess(process: string): ProcessView | null {
    return this.processes.value.find((view) => view.id === process) ?? null;
  }

  /** Returns the first unused ID among `name-1`, `name-2`, …, so that a new producer fences no other by accident. */
  suggestTransactionalId(name: string): string {
    const used = new Set([
      ...this.ownership.value.transactionalIds.map((id) => id.name),
      ...this.processes.value.map(({ settings }) => settings.transactionalId),
    ]);
    let number = 1;
    while (used.has(`${name}-${number}`)) number++;
    return `${name}-${number}`;
  }

  showTopic(topic: string, isShown: boolean): void {
    const others = this.hiddenTopics.filter((hidden) => hidden !== topic);
    this.hiddenTopics = isShown ? others : [...others, topic];
  }

  /** Times out the open transaction of a transactional ID now. */
  async skipToTimeout(transactionalId: string): Promise<void> {
    await this.#session.call('transactions.skipToTimeout', { transactionalId });
  }

  /** Performs an action of a process card. @throws {LabError} If the process cannot perform it in its current state. */
  async runCommand(process: string, action: ProcessAction): Promise<void> {
    const { recordsPerTransaction: count = 1, transactionalId = null } =
      this.findProcess(process)?.settings ?? {};
    if (action === 'send') await this.#session.call('producers.send', { process, count });
    else if (action !== 'skipToTimeout') await this.#session.call(`producers.${action}`, { process });
    else if (transactionalId !== null) await this.skipToTimeout(transactionalId);
    await this.processes.reload();
  }
}
