import { createContext } from 'svelte';
import { on } from 'svelte/events';
import { SvelteSet } from 'svelte/reactivity';
import { BoundedMap } from '#core/base/bounded-map.ts';
import { EXTERNAL_CLIENTS_MAX, isExternalProcess } from '#core/base/external-process.ts';
import { findFreeName } from '#core/base/free-name.ts';
import type { Known } from '#core/base/known.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type { Guarantee } from '#core/lab-api/guarantee.ts';
import type { ConsumerSettings, ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { HeadlineView, MomentName } from '#core/lab-api/views/moment-views.ts';
import { desktop } from '../../app/connection/desktop.ts';
import { combineKnown, loadViews, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { isPageReloading } from '../../app/saved-view.ts';
import { ADDITIONAL_PRODUCER_NAMES, DEFAULT_SETTINGS } from './producer/producer-defaults.ts';
import { GUARANTEES } from './producer/producer-form.ts';
import { KeptEdits } from './records/kept-edits.svelte.ts';
import { RecordsEditor, type RecordsMode } from './records/records-editor.svelte.ts';
import { SteppingStore } from './stepping/stepping-store.svelte.ts';

/** The tabs of the main panel. */
export const TABS = ['system', 'sequence', 'batches', 'compare', 'replicas', 'whatIf'] as const;

/** Returns the diagram scope of one client's live events, including those of its application's consumer. */
export function createClientScope({ id, clientId }: Pick<ProcessView, 'id' | 'clientId'>): DiagramScope {
  return { clientIds: [clientId], process: id, topics: [] };
}

/** The sandbox's selection and open dialogs, which are kept while another area is shown. */
export class SandboxStore {
  tab: (typeof TABS)[number] = $state('system');
  /** The process ID or external client.id of each card that shows its faults and settings while it is open. */
  readonly expanded = new SvelteSet<string>();
  /** The open editor of the selected producer's records. */
  recordsEditor: RecordsEditor | null = $state.raw(null);
  /** Whether a client is being started without a dialog. */
  isAdding = $state(false);
  selectedTopicName: string | null = $state(null);
  /** The initial values of the producer dialog, and the ID of the process to configure, if any. */
  producerDialog: {
    readonly settings: ProducerSettings;
    readonly processId?: string;
  } | null = $state.raw(null);
  readonly externalClients: SourceView<readonly ExternalClientView[]>;
  readonly headline: SourceView<HeadlineView>;
  readonly stepping: SteppingStore;
  readonly keptEdits: KeptEdits;
  /** Whether the user has chosen the selected card, so that the view no longer follows the headline. */
  #isPinned = $state(false);
  /** The clients that had a card when the user chose one. */
  #idsWhenPinned: readonly string[] = [];
  /** The external clients that a live headline has named, each with the kinds of its moments. */
  readonly #announced = new BoundedMap<string, Set<MomentName>>(EXTERNAL_CLIENTS_MAX);
  /** Resolves when the editor that was closed last has stored its edits. */
  #closing: Promise<unknown> | undefined;
  readonly #labWindow: LabWindow;
  #lastShownTopic: string | undefined;

  constructor(labWindow: LabWindow) {
    this.#labWindow = labWindow;
    this.stepping = new SteppingStore(labWindow, this);
    this.keptEdits = new KeptEdits(labWindow);
    const { session, source } = labWindow;
    this.externalClients = new SourceView(
      source.cluster,
      [],
      async (ref) => (await session.call('clients.external', ref)).value,
    );
    $effect(() => desktop?.setEditRejected(this.hasRejectedEdit('window')));
    $effect(() => on(window, 'beforeunload', (event) => this.#beforeUnload(event)));
    let expiresAtMs: number | undefined = $state();
    this.headline = new SourceView<HeadlineView>(
      source.cluster,
      { moment: null, condition: null },
      async (ref) => {
        const headline = await session.call('story.headline', {
          ...ref,
          isLive: ref.at === undefined,
          run: labWindow.storyRun,
        });
        expiresAtMs = headline.untilMs;
        return headline;
      },
    );
    $effect(() => {
      if (expiresAtMs === undefined || labWindow.ticker.nowMs < expiresAtMs) return;
      expiresAtMs = undefined;
      this.headline.invalidate();
    });
  }

  /** The state of the screen's views. */
  get known(): Known<unknown> | null {
    const { processes, system, lanes, sandboxTopics } = this.#labWindow.labStore;
    // The lanes load at the same time, but on a remote cluster they can take much longer.
    void lanes.known;
    const known = combineKnown(system, processes, sandboxTopics, this.externalClients, this.headline);
    return processes.isLoaded ? known : processes.known;
  }

  /** The process ID of the selected client, if the user chose its card and it is a connected external program. */
  get pinnedProgramId(): string | undefined {
    return this.#isPinned && this.external?.isConnected ? this.external.id : undefined;
  }

  /** The headline's second line. */
  readonly condition = $derived.by(() => {
    const { condition } = this.headline.value;
    const { cursor, ticker } = this.#labWindow;
    // An idle sandbox does not depend on the clock.
    return condition?.fromMs && !cursor.isPast && ticker.nowMs < condition.fromMs ? null : condition;
  });

  /** The headline of a lab that has only the logs with which it started. */
  get restoredTitle() {
    const { lab, isRemote } = this.#labWindow.session;
    return lab?.snapshotCopy && !isRemote ? 'status.restored.copy' : 'status.restored';
  }

  /** The process ID of the card to open. An earlier position follows its headline without changing the selection. */
  readonly #wantedId = $derived.by(() => {
    const { cursor, labStore } = this.#labWindow;
    const followed = cursor.isPast && !this.#isPinned ? this.headline.value.moment?.processId : null;
    return followed ?? labStore.selectedProcessId;
  });

  /** The selected client, if it is external. */
  readonly external = $derived.by(() => {
    const { sandboxProcesses } = this.#labWindow.labStore;
    const clients = this.externalClients.value;
    return (
      clients.find(({ id, consumer }) => id === this.#wantedId || consumer?.id === this.#wantedId) ??
      (sandboxProcesses.length === 0 ? clients.findLast(({ role }) => role !== null) : undefined)
    );
  });

  /** The selected lab process: the chosen one, or else the newest. */
  readonly process = $derived.by(() => {
    const { sandboxProcesses } = this.#labWindow.labStore;
    if (this.external !== undefined) return undefined;
    return sandboxProcesses.find(({ id }) => id === this.#wantedId) ?? sandboxProcesses.at(-1);
  });

  /** The process ID of the selected client. */
  readonly selectedId = $derived((this.process ?? this.external)?.id);

  /** The selected client's card. */
  readonly client = $derived.by(() =>
    this.#labWindow.labStore.system.value?.clients.find(({ id }) => id === this.selectedId),
  );

  /**
   * The topic to show. In order of preference: the user's choice, the headline's topic after a relaunch, the selected client's
   * topic, or the topic shown before.
   */
  readonly topic = $derived.by(() => {
    const topics = this.#labWindow.labStore.sandboxTopics.value;
    const find = (wanted: string | null | undefined) => topics.find(({ name }) => name === wanted);
    const clientTopic =
      this.process?.outputTopics[0] ?? this.process?.settings.topic ?? this.external?.topics.at(-1);
    const { isRestored, moment, condition } = this.headline.value;
    const restoredTopic =
      isRestored && !this.#isPinned ? (condition?.values['topic']?.toString() ?? moment?.topic) : null;
    const topic =
      find(this.selectedTopicName) ??
      find(restoredTopic) ??
      find(clientTopic) ??
      find(this.#lastShownTopic) ??
      topics[0];
    this.#lastShownTopic = topic?.name ?? this.#lastShownTopic;
    return topic;
  });

  /** Selects the client that the user operates, and shows its topic. */
  selectClient({ id }: { readonly id: string }): void {
    this.#select(id);
    this.stepping.follow(id);
  }

  #select(id: string): void {
    if (id !== this.selectedId) {
      this.#labWindow.selection.removeWhere(({ kind }) => kind === 'process');
      this.selectedTopicName = null;
      this.#isPinned = false;
    }
    this.#labWindow.labStore.selectedProcessId = id;
  }

  /** Selects a card, which then stays open. A lab process gives way only to an external program that appears later. */
  pinClient(client: { readonly id: string }): void {
    this.#pin(client.id);
    this.stepping.follow(client.id);
  }

  /** Opens the card of a step's client, with its topic. Step by step does not follow, because that would add a step to an experiment. */
  showClient({ id }: { readonly id: string }): void {
    this.#pin(id);
    this.selectedTopicName = null;
  }

  #pin(id: string): void {
    this.#select(id);
    this.#isPinned = true;
    this.#idsWhenPinned = this.#labWindow.labStore.system.value?.clients.map(({ id }) => id) ?? [];
  }

  /**
   * Selects the client of a new live headline. The user is pressing the buttons of a selected lab process, so only an external program
   * takes over from that, and only when it does something for the first time.
   */
  followHeadline(): void {
    const { cursor, labStore } = this.#labWindow;
    const { moment } = this.headline.value;
    if (!moment?.processId || cursor.isPast) return;
    const { processId: id, name } = moment;
    const names = isExternalProcess(id) ? (this.#announced.get(id) ?? new Set<MomentName>()) : undefined;
    const takesOver = this.#isPinned
      ? this.process !== undefined && names?.size === 0 && !this.#idsWhenPinned.includes(id)
      : this.process === undefined || names?.has(name) === false;
    if (names) this.#announced.set(id, names.add(name));
    if (takesOver || labStore.selectedProcessId !== this.selectedId) this.#select(id);
  }

  /** Selects a producer and opens the editor of its records. By default it shows what the producer has. */
  async editRecords(processId: string, mode?: RecordsMode): Promise<void> {
    this.closeRecords();
    await this.#closing;
    const process = this.#labWindow.labStore.findProcess(processId);
    if (process === null) return;
    this.pinClient(process);
    this.recordsEditor = new RecordsEditor(this.#labWindow, process);
    const { pattern, draft } = this.keptEdits.find(processId) ?? {};
    if (pattern && process.settings.list) this.recordsEditor.pattern = pattern;
    if (draft) this.recordsEditor.resume(draft);
    if (mode) this.recordsEditor.mode = mode;
  }

  /** Returns true while there is an edit with a mistake, which only this window has. */
  hasRejectedEdit(scope: 'lab' | 'window'): boolean {
    return this.recordsEditor?.isRejected || this.keptEdits.hasMistake(scope, this.recordsEditor);
  }

  /** Like `hasRejectedEdit`, for one producer. */
  hasRejectedEditOf(processId: string): boolean {
    if (this.recordsEditor?.processId === processId) return this.recordsEditor.isRejected;
    return Boolean(this.keptEdits.find(processId)?.draft?.rejected.length);
  }

  /** Closes the editor, and returns the IDs of the producers whose records the user has edited. */
  async listEditedIds(): Promise<readonly string[]> {
    this.closeRecords();
    await this.#closing;
    return this.#labWindow.labStore.sandboxProcesses.flatMap(({ id, settings }) =>
      settings.list || this.keptEdits.find(id) ? id : [],
    );
  }

  /** Closes the editor, unless another has replaced it. An edit that cannot be stored is reported, and kept for correction. */
  closeRecords(editor = this.recordsEditor): void {
    if (editor === null || editor !== this.recordsEditor) return;
    this.recordsEditor = null;
    this.#closing = this.#labWindow.attempt(() =>
      editor.save().finally(() => {
        this.keptEdits.keep(editor);
        // The editor also closes when its producer is removed.
        void this.keptEdits.prune();
      }),
    );
  }

  /** A browser asks before it leaves, which gives a pending edit time. The desktop application waits and asks by itself. */
  #beforeUnload(event: BeforeUnloadEvent): void {
    const editor = this.recordsEditor;
    const isAtRisk = editor?.isPending || (this.hasRejectedEdit('window') && !isPageReloading());
    if (isAtRisk && !desktop) event.preventDefault();
    if (editor === null) return;
    // The page can end before the lab answers, but not before the editor has found a mistake by itself.
    this.keptEdits.keep(editor);
    void editor.commit().then(() => this.keptEdits.keep(editor));
  }

  /** Resolves when the lab has what the user has typed for a producer. @throws {LabError} If that is invalid. */
  async saveRecords(processId: string): Promise<void> {
    await this.#closing;
    const editor = this.recordsEditor;
    if (editor && [editor.processId, ...editor.stoppedIds].includes(processId)) await editor.save();
  }

  /** Makes a call that depends on a producer's records, once the lab has what the user has typed. Returns false after a failure. */
  async useRecords(
    { id }: Pick<ProcessView, 'id'>,
    call: `producers.${'send' | 'sendTombstone' | 'startAuto' | 'rewindList'}`,
  ): Promise<boolean> {
    return this.#labWindow.attempt(async () => {
      await this.saveRecords(id);
      await this.#labWindow.session.call(call, { process: id });
      const editor = this.recordsEditor;
      if (editor && call === 'producers.startAuto')
        editor.stoppedIds = editor.stoppedIds.filter((each) => each !== id);
    });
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

  /** Loads the names that are in use. Call it before a method that suggests a name. @throws {LabError} If the lab does not respond. */
  async loadNames(): Promise<void> {
    const { labStore } = this.#labWindow;
    await labStore.loadTransactionalIds();
    await loadViews(labStore.processes, labStore.sandboxTopics, this.externalClients);
  }

  /** Opens the dialog that configures a process or, without one, starts a producer. */
  async openProducerDialog(process?: Pick<ProcessView, 'id' | 'settings'>): Promise<void> {
    this.closeRecords();
    await this.#closing;
    if (!(await this.#labWindow.attempt(() => this.loadNames()))) return;
    this.producerDialog = process
      ? {
          settings: (this.#labWindow.labStore.findProcess(process.id) ?? process).settings,
          processId: process.id,
        }
      : { settings: this.suggestSettings() };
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
      await this.loadNames();
      const process = await start();
      await this.#labWindow.labStore.reloadClients();
      this.selectClient(process);
    });
    this.isAdding = false;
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
