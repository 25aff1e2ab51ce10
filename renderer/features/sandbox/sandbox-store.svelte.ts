import { createContext } from 'svelte';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { ProcessView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { createAdaptiveView, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { ADDITIONAL_PRODUCER_NAMES, DEFAULT_SETTINGS } from './producer/producer-defaults.ts';
import { createDraft, type RecordDraft } from './producer/record-draft.ts';
import { describeBatching } from './status/describe-batching.ts';
import { type Status, toStatus } from './status/status.ts';

/** The tabs of the main panel. */
export const TABS = ['partitions', 'sequence', 'batches', 'replicas'] as const;

/** Returns the diagram scope of one client's live events, including those of its application's consumer. */
export function createClientScope(clientId: string, consumerClientId?: string | null): DiagramScope {
  return { clientIds: consumerClientId ? [consumerClientId, clientId] : [clientId], topics: [] };
}

/** The sandbox's selection, unsent records and open dialogs, which are kept while another area is shown. */
export class SandboxStore {
  tab: (typeof TABS)[number] = $state('partitions');
  selectedTopicName: string | null = $state(null);
  /** The initial values of the producer dialog, and the ID of the process to configure, if any. */
  producerDialog: {
    readonly settings: ProducerSettings;
    readonly processId?: string;
  } | null = $state.raw(null);
  readonly externalClients: SourceView<readonly ExternalClientView[]>;
  /** The result of the selected client's latest write. Not loaded in auto mode, where it changes too quickly to read. */
  readonly lastWrite: SourceView<{
    clientId: string;
    status: Status | undefined;
    batching: Status | undefined;
  } | null>;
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
  }

  /** The external clients, except those whose client.id a lab process has taken since. */
  readonly listedExternalClients = $derived.by(() => {
    const taken = new Set(this.#labWindow.labStore.sandboxProcesses.map(({ clientId }) => clientId));
    return this.externalClients.value.filter(({ clientId }) => !taken.has(clientId));
  });

  /** The selected client, if it is external. */
  readonly external = $derived.by(() => {
    const { sandboxProcesses, selectedClientId } = this.#labWindow.labStore;
    const clients = this.listedExternalClients;
    return (
      clients.find(({ clientId, consumerClientId }) =>
        [clientId, consumerClientId ?? clientId].some((id) => id === selectedClientId),
      ) ?? (sandboxProcesses.length === 0 ? clients[0] : undefined)
    );
  });

  /** The selected lab process: the chosen one, or else the newest. */
  readonly process = $derived.by(() => {
    const { sandboxProcesses, selectedClientId } = this.#labWindow.labStore;
    if (this.external !== undefined) return undefined;
    return sandboxProcesses.find(({ clientId }) => clientId === selectedClientId) ?? sandboxProcesses.at(-1);
  });

  readonly clientId = $derived((this.process ?? this.external)?.clientId);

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

  /** Selects a client and shows its topic. */
  selectClient({ clientId }: { readonly clientId: string }): void {
    this.#labWindow.labStore.selectedClientId = clientId;
    this.#labWindow.selection.removeWhere(({ kind }) => kind === 'process');
    this.selectedTopicName = null;
  }

  /** Returns the reactive composer fields of a producer. */
  getDraft({ id, settings }: ProcessView): RecordDraft {
    const draft = $state(this.#drafts.get(id) ?? createDraft(settings));
    this.#drafts.set(id, draft);
    return draft;
  }

  /** Opens the dialog for a new producer. */
  addProducer(): void {
    this.producerDialog = { settings: this.suggestSettings() };
  }

  /** Returns the settings of a new producer: an unused name, and the topic on screen if there is one. */
  suggestSettings(): ProducerSettings {
    const { labStore } = this.#labWindow;
    const usedNames = labStore.sandboxProcesses.map((process) => process.name);
    const name =
      [DEFAULT_SETTINGS.name, ...ADDITIONAL_PRODUCER_NAMES].find(
        (candidate) => !usedNames.includes(candidate),
      ) ?? DEFAULT_SETTINGS.name;
    return {
      ...DEFAULT_SETTINGS,
      name,
      topic: this.topic?.name ?? labStore.suggestName(DEFAULT_SETTINGS.topic),
    };
  }

  async #loadLastWrite(ref: SourceRef) {
    const { clientId, process } = this;
    const { session, workspace } = this.#labWindow;
    if (
      workspace !== 'sandbox' ||
      clientId === undefined ||
      process?.role === 'consumer' ||
      process?.settings.transactionsPerSecond
    )
      return null;
    const [outcome, diagram] = await Promise.all([
      session.call('diagrams.outcome', { ...ref, clientId }),
      session.call('diagrams.producer', { ...ref, ...createClientScope(clientId) }),
    ]);
    return {
      clientId,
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
