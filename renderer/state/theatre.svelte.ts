/** The stage: producer processes and the lanes of the topics they write to, of the story or of the free lab. */
import type { LaneView, ProcessView, RejectedWriteView } from '#core/lab-api/views.ts';
import type { ProcessAction } from '../ui/process-action.ts';
import type { LabSession } from './lab-session.svelte.ts';
import { LiveView } from './live-view.svelte.ts';

/** Records read for each lane: more than fit on any window. */
const LANE_RECORDS = 200;

export class Theatre {
  readonly processes: LiveView<readonly ProcessView[]>;
  /** Lanes of every topic that is not internal. */
  readonly lanes: LiveView<readonly LaneView[]>;
  /** Rejected writes to partitions that are internal or do not exist. */
  readonly rejectedWithoutLane: LiveView<readonly RejectedWriteView[]>;
  mode: 'story' | 'lab' = $state('story');
  /** Topics that the person put away, in the free lab. */
  hiddenTopics: readonly string[] = $state.raw([]);

  readonly #session: LabSession;

  constructor(session: LabSession) {
    this.#session = session;
    this.processes = new LiveView<readonly ProcessView[]>(
      [],
      async () => (await session.call('producers.list', null)).value,
    );
    this.rejectedWithoutLane = new LiveView<readonly RejectedWriteView[]>([], () =>
      session.call('log.rejectedWithoutLane', null),
    );
    this.lanes = new LiveView<readonly LaneView[]>(
      [],
      async () => (await session.call('log.lanes', { topics: [], recordsMax: LANE_RECORDS })).value,
    );
  }

  /** Topics that somebody writes to now come first, so that what happens is seen without scrolling. */
  readonly topics = $derived.by(() => {
    const all = [...new Set(this.lanes.value.map((lane) => lane.topic))];
    const written = new Set(
      this.processes.value.filter((one) => one.state !== 'dead').map((one) => one.settings.topic),
    );
    return [...all.filter((topic) => written.has(topic)), ...all.filter((topic) => !written.has(topic))];
  });

  find(process: string): ProcessView | null {
    return this.processes.value.find((one) => one.id === process) ?? null;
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
  async command(process: string, action: ProcessAction): Promise<void> {
    const { recordsPerTransaction: count = 1, transactionalId = null } = this.find(process)?.settings ?? {};
    if (action === 'send') await this.#session.call('producers.send', { process, count });
    else if (action !== 'skipToTimeout') await this.#session.call(`producers.${action}`, { process });
    else if (transactionalId !== null) await this.skipToTimeout(transactionalId);
    await this.processes.reload();
  }
}
