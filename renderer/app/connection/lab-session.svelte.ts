import { describeError } from '#core/base/message.ts';
import type { TaskControl } from '#core/base/task.ts';
import { changesCluster, LabClient } from '#core/lab-api/client.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabFailure, LabView, SourceStateView } from '#core/lab-api/views/lab-views.ts';
import { nextFrame } from '../../ui/next-frame.ts';
import { loadView, reloadPage, saveView } from '../saved-view.ts';
import { createConnector } from './connect.ts';
import { hasClusterChange, hasRemoval, hasReset, type LabEventBatch } from './event-batch.ts';
import { trackRefresh } from './refresh-failures.ts';
import type { Ticker } from './ticker.svelte.ts';

/**
 * The connection state. `noKey`: the URL has no access key. `rejected`: the first connection attempt failed. `ended`: an attempt to
 * reconnect failed. The lab is on this computer, so its process has ended, and the next one has another key.
 */
export type LabConnectionState = 'connecting' | 'connected' | 'lost' | 'ended' | 'rejected' | 'noKey';

interface SessionListener {
  /** Loads all state after each connection. */
  load(): Promise<void>;
  onEvents(batch: LabEventBatch): void;
}

const RETRY_INITIAL_MS = 400;
const RETRY_MAX_MS = 4000;

/** Converts any thrown value to a failure that can be displayed. */
export function toLabFailure(error: unknown): LabFailure {
  if (error instanceof Error && 'failure' in error) return error.failure as LabFailure;
  return labError('WINDOW', describeError(error)).failure;
}

/**
 * The connection to the lab, which carries calls and event batches. It reconnects with exponential backoff, after which
 * the listener reloads all state.
 */
export class LabSession {
  connectionState: LabConnectionState = $state('connecting');
  /** Returns whether the window shows an earlier state of the cluster, which commands must then not change. */
  isRewound = (): boolean => false;
  /** Returns the state of the cluster at the position on screen, or null in the present. */
  getPastState = (): SourceStateView | null => null;

  #lab: LabView | null = $state.raw(null);
  readonly #connector = createConnector(location);
  readonly #ticker: Ticker;
  #listener: SessionListener | undefined;
  #client: LabClient | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #wasConnected = false;
  #retryMs = RETRY_INITIAL_MS;
  #isSwitching = false;

  constructor(ticker: Ticker) {
    this.#ticker = ticker;
    ticker.onSetBack = () => {
      const client = this.#client;
      if (client !== undefined) void trackRefresh(this, () => this.#loadEverything(client));
    };
  }

  /** The lab at the position on screen. Null until it is known. */
  readonly lab: LabView | null = $derived.by(() => {
    const lab = this.#lab;
    const past = this.getPastState();
    if (lab === null || past === null) return lab;
    const { brokers, brokerState } = past;
    const transactionVersion = past.transactionVersion ?? lab.transactionVersion;
    return { ...lab, brokers, broker: { ...lab.broker, state: brokerState }, transactionVersion };
  });

  /** Whether the connection accepts calls. It becomes true before the initial load has finished. */
  get isOpen(): boolean {
    return this.#client !== undefined;
  }

  /** Whether the window was connected, and is not now. */
  get isDisconnected(): boolean {
    return this.connectionState === 'lost' || this.connectionState === 'ended';
  }

  /** Whether calls go to a remote cluster instead of the embedded broker. */
  get isRemote(): boolean {
    return this.lab?.remote?.isSelected === true;
  }

  /** The number of embedded brokers; 0 on a remote cluster or until the lab is known. */
  get brokerCount(): number {
    return this.lab?.brokers.length ?? 0;
  }

  /** Whether too few brokers run for clients to work. On a cluster, the transaction log has min.insync.replicas=2. */
  get isClusterDown(): boolean {
    const { broker, brokers = [] } = this.lab ?? {};
    const isAlone = brokers.length > 1 && brokers.filter(({ state }) => state === 'running').length === 1;
    return isAlone || (broker?.state ?? 'running') !== 'running';
  }

  /** Whether the selected cluster rejects writes until the user enables them. */
  get isReadOnly(): boolean {
    return this.isRemote && this.lab?.remote?.isWritable === false;
  }

  /** Returns whether the selected cluster lacks a capability. */
  lacks(capability: LabView['capabilities'][number]): boolean {
    return this.lab?.capabilities.includes(capability) === false;
  }

  /** Connects, and reconnects whenever the connection is lost. */
  start(listener: SessionListener): void {
    this.#listener = listener;
    if (this.#connector.canConnect) void this.#connect();
    else this.connectionState = 'noKey';
  }

  /**
   * Calls the lab.
   * @throws {LabError} If there is no connection, the lab rejects the call, or the call would change a cluster whose past is on screen.
   */
  async call<N extends CallName>(name: N, input: InputOf<N>, control?: TaskControl): Promise<OutputOf<N>> {
    if (this.#client === undefined) throw labError('DISCONNECTED', labMessage('lab.windowNotConnected'));
    if (changesCluster(name) && this.isRewound()) throw labError('WINDOW', labMessage('lab.rewound'));
    return this.#client.call(name, input, control);
  }

  async #connect(): Promise<void> {
    const transport = await this.#connector.open().catch(() => undefined);
    if (transport === undefined) return this.#onFailed('ended');
    try {
      const client = new LabClient(transport);
      this.#client = client;
      client.onClose(() => {
        if (client === this.#client) this.#onLost('lost');
      });
      await this.#loadEverything(client);
      this.#wasConnected = true;
      this.#retryMs = RETRY_INITIAL_MS;
      this.connectionState = 'connected';
    } catch {
      this.#onFailed('lost');
    }
  }

  #onFailed(state: 'lost' | 'ended'): void {
    if (this.#wasConnected) this.#onLost(state);
    else this.connectionState = 'rejected';
  }

  async #loadEverything(client: LabClient): Promise<void> {
    await this.describe();
    // Read before the views load, so that none of them misses an event.
    const sinceSeq = this.#lab?.seq ?? 0;
    await this.#listener?.load();
    client.subscribe({ sinceSeq, onBatch: (batch) => this.#onBatch(client, batch) });
  }

  /** Reloads the lab's description and synchronises the clock. */
  async describe(): Promise<void> {
    const lab = await this.call('lab.describe', null);
    if (this.lab !== null && this.lab.startedAtMs !== lab.startedAtMs) {
      if (this.#isSwitching) return;
      // The lab was reset or another cluster was selected. Reloading discards every selection and cache of the old data.
      if (!this.isRemote && !lab.remote?.isSelected) {
        // A recipe or an experiment can restart the lab in the middle of a talk.
        const { area, isPresenting } = loadView() ?? {};
        const staysPresenting = isPresenting && (area === 'sandbox' || lab.snapshotCopy?.isRerun);
        saveView(staysPresenting ? { area: 'sandbox', isPresenting } : null);
      }
      reloadPage();
      return;
    }
    this.#lab = lab;
    this.#ticker.synchronise(lab.nowMs);
  }

  /** Runs an action that may select another cluster, and defers the resulting page reload until it has finished. */
  async switchCluster(action: () => Promise<unknown>): Promise<void> {
    this.#isSwitching = true;
    try {
      await action();
    } finally {
      this.#isSwitching = false;
      await this.describe();
    }
  }

  /** Dispatches events and resolves after the next animation frame, which applies backpressure to the lab. */
  async #onBatch(client: LabClient, batch: LabEventBatch): Promise<void> {
    this.#listener?.onEvents(batch);
    if (hasClusterChange(batch) || hasReset(batch) || hasRemoval(batch))
      void trackRefresh(this, () => this.describe());
    if (batch.resync && client === this.#client) await this.#loadEverything(client);
    await nextFrame();
  }

  /** The attempts continue after `ended`, because a forwarded port can come back with the same lab behind it. */
  #onLost(state: 'lost' | 'ended'): void {
    const client = this.#client;
    this.#client = undefined;
    client?.close();
    this.connectionState = state;
    if (!this.#connector.canReconnect) return;
    // Cancel any pending retry: a socket that closes during the initial load is reported by both its listener and the
    // failed call.
    clearTimeout(this.#retryTimer);
    this.#retryTimer = setTimeout(() => void this.#connect(), this.#retryMs);
    this.#retryMs = Math.min(this.#retryMs * 2, RETRY_MAX_MS);
  }
}
