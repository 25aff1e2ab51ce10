import { createContext } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { findFreeName } from '#core/base/free-name.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type { LogOutcome } from '#core/lab-api/views/cleanup-views.ts';
import type { ConsumerSettings, ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { createAdaptiveView, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import type { Guarantee } from '../../drawings/system/guarantee.ts';
import { ADDITIONAL_PRODUCER_NAMES, DEFAULT_SETTINGS } from './producer/producer-defaults.ts';
import { GUARANTEES } from './producer/producer-form.ts';
import { createDraft, parseDraft, type RecordDraft } from './producer/record-draft.ts';
import { describeBatching } from './status/describe-batching.ts';
import { listLastingTransactions } from './status/describe-sandbox.ts';
import { type Status, toStatus } from './status/status.ts';

/** The tabs of the main panel. */
export const TABS = ['system', 'sequence', 'batches', 'replicas'] as const;

/** Returns the diagram scope of one client's live events, including those of its application's consumer. */
export function createClientScope({ id, clientId }: Pick<ProcessView, 'id' | 'clientId'>): DiagramScope {
  return { clientIds: [clientId], process: id, topics: [] };
}

/** The sandbox's selection, unsent records and open dialogs, which are kept while another area is shown. */
export class SandboxStore {
  tab: (typeof TABS)[number] = $state('system');
  /** The process ID of each card that shows its faults and settings while it is open. */
  readonly expanded = new SvelteSet<string>();
  /** Whether a client is being started without a dialog. */
  isAdding = $state(false);
  selectedTopicName: string | null = $state(null);
  /** The initial values of the producer dialog, and the ID of the process to configure, if any. */
  producerDialog: {
    readonly settings: ProducerSettings;
    readonly processId?: string;
  } | null = $state.raw(null);
  readonly externalClients: SourceView<readonly ExternalClientView[]>;
  /** The result of the selected client's latest write. Not loaded in auto mode, where it changes too quickly to read. */
  readonly lastWrite: SourceView<{
    id: string;
    status: Status | undefined;
    batching: Status | undefined;
  } | null>;
  readonly logOutcome: SourceView<LogOutcome | null>;
  /** The position of the roll or clean-up from which the user has moved on. */
  #dismissedSeq: number | undefined = $state();
  readonly #drafts = new Map<string, RecordDraft>();
  readonly #labWindow: LabWindow;
  #lastShownTopic: string | undefined;

  constructor(labWindow: LabWindow) {
    this.#labWindow = labWindow;
    const { session, source } = labWindow;
    this.externalClients = new SourceView(
      source.cluster,
      [],
      async (ref) => (await session.call('clients.external', ref)).value,
    );
    this.lastWrite = createAdaptiveView(source.cluster, (ref) => this.#loadLastWrite(ref));
    this.logOutcome = createAdaptiveView(source.cluster, (ref) => session.call('diagrams.logOutcome', ref));
  }

  /** The selected client, if it is external. */
  readonly external = $derived.by(() => {
    const { sandboxProcesses, selectedProcessId } = this.#labWindow.labStore;
    const clients = this.externalClients.value;
    return (
      clients.find(({ id, consumer }) => id === selectedProcessId || consumer?.id === selectedProcessId) ??
      (sandboxProcesses.length === 0 ? clients.findLast(({ role }) => role !== null) : undefined)
    );
  });

  /** The selected lab process: the chosen one, or else the newest. */
  readonly process = $derived.by(() => {
    const { sandboxProcesses, selectedProcessId } = this.#labWindow.labStore;
    if (this.external !== undefined) return undefined;
    return sandboxProcesses.find(({ id }) => id === selectedProcessId) ?? sandboxProcesses.at(-1);
  });

  /** The process ID of the selected client. */
  readonly selectedId = $derived((this.process ?? this.external)?.id);

  /** The selected client's card. */
  readonly client = $derived.by(() =>
    this.#labWindow.labStore.system.value?.clients.find(({ id }) => id === this.selectedId),
  );

  /** The sandbox's open transactions that last long enough to be shown, the first to expire first. */
  readonly openTransactions = $derived.by(() => {
    const { labStore, transactions, ticker } = this.#labWindow;
    const ownIds = new Set(
      labStore.ownership.value.transactionalIds.flatMap(({ name, workspace }) =>
        workspace === 'sandbox' ? name : [],
      ),
    );
    const open = transactions.list.value.filter(
      ({ state, transactionalId }) => state === 'Ongoing' && ownIds.has(transactionalId),
    );
    // An idle sandbox does not depend on the clock.
    return open.length === 0 ? open : listLastingTransactions(open, labStore.sandboxProcesses, ticker.nowMs);
  });

  /**
   * The topic to show. In order of preference: the user's choice, the selected client's topic, or the topic shown
   * before.
   */
  readonly topic = $derived.by(() => {
    const topics = this.#labWindow.labStore.sandboxTopics.value;
    const find = (wanted: string | null | undefined) => topics.find(({ name }) => name === wanted);
    const clientTopic = this.process?.settings.topic ?? this.external?.topics[0];
    const topic =
      find(this.selectedTopicName) ?? find(clientTopic) ?? find(this.#lastShownTopic) ?? topics[0];
    this.#lastShownTopic = topic?.name;
    return topic;
  });

  /** The roll or clean-up that the status message explains. The broker's own clean-ups count only in the topic on screen. */
  readonly shownLogOutcome = $derived.by(() => {
    const outcome = this.logOutcome.value;
    if (outcome === null || (outcome.seq === this.#dismissedSeq && !this.#labWindow.cursor.isPast))
      return undefined;
    return outcome.isRequested || outcome.topic === this.topic?.name ? outcome : undefined;
  });

  /** Returns the status message to the selected client. */
  dismissLogOutcome(): void {
    this.#dismissedSeq = this.logOutcome.value?.seq;
  }

  /** Selects a client and shows its topic. */
  selectClient({ id }: { readonly id: string }): void {
    if (id !== this.selectedId) {
      this.#labWindow.selection.removeWhere(({ kind }) => kind === 'process');
      this.selectedTopicName = null;
    }
    this.dismissLogOutcome();
    this.#labWindow.labStore.selectedProcessId = id;
  }

  /** Returns the reactive composer fields of a producer. */
  getDraft({ id, settings }: ProcessView): RecordDraft {
    const draft = $state(this.#drafts.get(id) ?? createDraft(settings));
    this.#drafts.set(id, draft);
    return draft;
  }

  /** Sends a producer's draft, or starts sending it automatically. An invalid draft is not sent. */
  async sendDraft(process: ProcessView, call: 'producers.send' | 'producers.startAuto'): Promise<void> {
    const records = parseDraft(this.getDraft(process));
    if (typeof records === 'string') return;
    await this.#labWindow.attempt(() =>
      this.#labWindow.session.call(call, { process: process.id, ...records }),
    );
  }

  /** Sends one record with the key of a producer's draft and a null value. */
  async sendTombstone(process: ProcessView): Promise<void> {
    const template = { key: this.getDraft(process).key, value: null, headers: [] };
    this.selectClient(process);
    await this.#labWindow.attempt(() =>
      this.#labWindow.session.call('producers.send', { process: process.id, count: 1, template }),
    );
  }

  /** Applies an edited draft to a producer that is auto-sending. */
  updateAuto(process: ProcessView): void {
    if (process.settings.transactionsPerSecond > 0) void this.sendDraft(process, 'producers.startAuto');
  }

  /** Starts a producer with the suggested settings, and selects it. */
  addProducer(guarantee: Guarantee = 'transactional'): Promise<void> {
    return this.#add(() => this.#labWindow.session.call('producers.start', this.suggestSettings(guarantee)));
  }

  /** Starts a consumer with the suggested settings, and selects it. */
  addConsumer(): Promise<void> {
    return this.#add(() =>
      this.#labWindow.session.call('consumers.start', { ...this.suggestMember('consumer'), output: null }),
    );
  }

  /** Returns the settings of a new producer: an unused name, and the topic on screen or the selected processor's input. */
  suggestSettings(guarantee: Guarantee = 'transactional'): ProducerSettings {
    const { labStore } = this.#labWindow;
    const usedNames = labStore.sandboxProcesses.map((process) => process.name);
    const name =
      [DEFAULT_SETTINGS.name, ...ADDITIONAL_PRODUCER_NAMES].find(
        (candidate) => !usedNames.includes(candidate),
      ) ?? DEFAULT_SETTINGS.name;
    const input = this.selectedTopicName === null ? this.process?.settings.consumer?.topic : undefined;
    const topic = labStore.sandboxTopics.value.find((each) => each.name === input) ?? this.topic;
    return {
      ...DEFAULT_SETTINGS,
      name,
      // Writing to another application's topic is never the default.
      topic: topic && !topic.isForeign ? topic.name : labStore.suggestName(DEFAULT_SETTINGS.topic),
      transactionalId: guarantee === 'transactional' ? labStore.suggestTransactionalId(name) : null,
      config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES[guarantee] },
    };
  }

  /** Returns the settings of a new group member for the topic on screen. A consumer joins the selected or first consumer of that topic. */
  suggestMember(role: ConsumerSettings['role']): Omit<ConsumerSettings, 'role'> {
    const { labStore } = this.#labWindow;
    const topic = this.topic?.name ?? labStore.suggestName(DEFAULT_SETTINGS.topic);
    const members = [this.process, ...labStore.sandboxProcesses].flatMap(
      (each) => each?.settings.consumer ?? [],
    );
    const peer = members.find((member) => member.role === 'consumer' && member.topic === topic);
    if (role === 'consumer' && peer) return peer;
    const used = new Set([...members, ...this.externalClients.value].map(({ groupId }) => groupId));
    const name = labStore.suggestName(role === 'consumer' ? 'billing' : 'enricher');
    return {
      topic,
      groupId: findFreeName(name, (candidate) => used.has(candidate)),
      isolation: 'read_committed',
      commitMode: role === 'consumer' ? 'auto' : 'manual',
    };
  }

  /** One at a time, because two producers with the same suggested transactional ID would fence each other. */
  async #add(start: () => Promise<ProcessView>): Promise<void> {
    if (this.isAdding) return;
    this.isAdding = true;
    await this.#labWindow.attempt(async () => {
      const process = await start();
      await this.#labWindow.labStore.reloadClients();
      this.selectClient(process);
    });
    this.isAdding = false;
  }

  async #loadLastWrite(ref: SourceRef) {
    const { process } = this;
    const client = process ?? this.external;
    const { session, workspace } = this.#labWindow;
    if (
      workspace !== 'sandbox' ||
      client === undefined ||
      process?.role === 'consumer' ||
      process?.settings.transactionsPerSecond
    )
      return null;
    const [outcome, diagram] = await Promise.all([
      session.call('diagrams.outcome', { ...ref, clientId: client.clientId }),
      session.call('diagrams.producer', { ...ref, ...createClientScope(client) }),
    ]);
    return {
      id: client.id,
      status: outcome === null ? undefined : toStatus(outcome),
      batching: diagram === null ? undefined : describeBatching(diagram),
    };
  }

  /** Stops auto mode in every producer. */
  async stopAll(): Promise<void> {
    await Promise.all(
      this.#labWindow.labStore.autoProducers.map(({ id }) =>
        this.#labWindow.session.call('producers.stopAuto', { process: id }),
      ),
    );
  }
}

/** Gets and sets the `SandboxStore` in the Svelte context. */
export const [useSandbox, setSandbox] = createContext<SandboxStore>();
