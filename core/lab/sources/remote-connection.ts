import { SerialQueue } from '#core/base/serial-queue.ts';
import { Task } from '#core/base/task.ts';
import { type ConnectionSettings, getSecurityProtocol } from '#core/client/security/connection-settings.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  type LabView,
  REMOTE_CLEANUP_TIMEOUT_MS,
  type RemoteLeftoversView,
  type RemoteView,
} from '#core/lab-api/views/lab-views.ts';
import { RemoteCluster } from '../backends/remote/remote-cluster.ts';
import type { Cluster, ClusterTopic } from '../cluster/cluster.ts';
import { hasForeignRecords } from '../runs/demo/foreign-records.ts';
import type { LabContext } from '../runs/lab-context.ts';

/** The parts of `Lab` that `RemoteConnection` uses. */
interface ConnectedLab extends Pick<LabContext, 'platform' | 'bus' | 'processes' | 'workspaces'> {
  readonly demo: { stop(): Promise<void> };
  stop(): Promise<void>;
}

/**
 * Owns the second lab, which runs on a remote cluster, and selects the lab that windows show.
 *
 * There is either no connection, a read-only connection or a writable connection. The `remote.*` calls and
 * the CLI change this state through `connect`, `setWritable` and `disconnect`, whose changes are queued and
 * applied one at a time. The local lab calls `close` when it stops, and no connection can be made after that.
 * `select` switches the windows between the two labs at once, and does not affect the connection.
 *
 * There is at most one remote lab in use, and it always starts read-only. It replaces the previous one only
 * after its cluster has responded, so a failed attempt changes nothing. Disabling writing, disconnecting and
 * replacing a writable connection all take the same steps: new writes are rejected, the remote lab's
 * processes are killed, the demo's data is deleted and the lab's open transactions are aborted. If the last
 * two steps fail, time out or are skipped, the change still completes and `leftovers` lists what remains.
 */
export class RemoteConnection<Lab extends ConnectedLab> {
  readonly #local: Lab;
  readonly #createLab: (cluster: RemoteCluster, bus: EventBus) => Lab;
  readonly #closed = new AbortController();
  #current: { readonly lab: Lab; readonly cluster: RemoteCluster } | undefined;
  #isSelected = false;
  #isWritable = false;
  #leftovers: RemoteLeftoversView | null = null;
  #keptTopic: LabView['keptRemoteTopic'] = null;
  readonly #queue = new SerialQueue();

  constructor(local: Lab, createLab: (cluster: RemoteCluster, bus: EventBus) => Lab) {
    this.#local = local;
    this.#createLab = createLab;
  }

  /** The lab that handles the windows' calls. */
  get selected(): Lab {
    return this.#isSelected && this.#current !== undefined ? this.#current.lab : this.#local;
  }

  /** The data that the last cleanup could not remove, until the next connection or until writing is enabled again. */
  get leftovers(): RemoteLeftoversView | null {
    return this.#leftovers;
  }

  /** The last demo topic that was kept because another client wrote to it, until the next connection or until writing is enabled again. */
  get keptTopic(): LabView['keptRemoteTopic'] {
    return this.#keptTopic;
  }

  /** Returns a function that decides whether a demo topic on `cluster` must be kept, and reports it in `keptTopic` if so. */
  createDemoTopicCheck(cluster: Cluster): (topic: ClusterTopic, task: Task | undefined) => Promise<boolean> {
    return async (topic, task = new Task({ clock: cluster.clientPlatform.clock })) => {
      if (!(await hasForeignRecords(cluster, topic, task))) return false;
      this.#keptTopic = { bootstrap: cluster.bootstrap, topic: topic.name };
      this.selected.bus.publish('cluster.refreshed', {});
      return true;
    };
  }

  /** Returns the state of the connection, or null if there is none. */
  view(): RemoteView | null {
    if (this.#current === undefined) return null;
    const { bootstrap, failure, clientPlatform } = this.#current.cluster;
    return {
      bootstrap,
      securityProtocol: getSecurityProtocol(clientPlatform.security ?? {}),
      isSelected: this.#isSelected,
      isWritable: this.#isWritable,
      failure,
    };
  }

  /**
   * Connects read-only, selects the cluster and returns its lab.
   * @throws {LabError} The error of `RemoteCluster.connect`. An earlier connection then stays open.
   */
  async connect(settings: ConnectionSettings, cancelled?: AbortSignal): Promise<Lab> {
    const { platform } = this.#local;
    const bus = new EventBus(platform.clock);
    const signal = AbortSignal.any(cancelled ? [this.#closed.signal, cancelled] : [this.#closed.signal]);
    const cluster = await RemoteCluster.connect({ platform, bus, settings, signal });
    return this.#queue.enqueue(async () => {
      if (signal.aborted) {
        await cluster.close();
        throw labError('CANCELLED', labMessage('lab.cancelled'));
      }
      const lab = this.#createLab(cluster, bus);
      this.#clearCleanupReport();
      await this.#replace({ lab, cluster });
      return lab;
    });
  }

  /** @throws {LabError} NOT_CONNECTED if there is no cluster to select. */
  select(isSelected: boolean): void {
    if (isSelected) this.#requireCurrent();
    const shown = this.selected;
    this.#isSelected = isSelected;
    shown.bus.publish('remote.changed', {});
  }

  /**
   * Enables writing, or ends the lab's clients, cleans up and disables it.
   * @param skipCleanup Ends the cleanup early. See `leftovers`.
   * @throws {LabError} NOT_CONNECTED
   */
  setWritable(isWritable: boolean, skipCleanup?: AbortSignal): Promise<void> {
    return this.#queue.enqueue(async () => {
      const { cluster } = this.#requireCurrent();
      if (isWritable) this.#clearCleanupReport();
      else await this.#stopWriting(skipCleanup);
      this.#isWritable = isWritable;
      cluster.setWritable(isWritable);
      this.selected.bus.publish('remote.changed', {});
    });
  }

  /** Closes the connection, if there is one, and selects the local lab. It first disables writing as `setWritable` does. */
  disconnect(skipCleanup?: AbortSignal): Promise<void> {
    return this.#queue.enqueue(() => this.#replace(undefined, skipCleanup));
  }

  /** Disconnects and cancels any attempt to connect. */
  close(): Promise<void> {
    this.#closed.abort();
    return this.disconnect();
  }

  async #replace(
    next: { readonly lab: Lab; readonly cluster: RemoteCluster } | undefined,
    skipCleanup?: AbortSignal,
  ): Promise<void> {
    const previous = this.#current;
    if (previous === next) return;
    await this.#stopWriting(skipCleanup);
    const shown = this.selected;
    this.#current = next;
    this.#isSelected = next !== undefined;
    shown.bus.publish('remote.changed', {});
    await previous?.lab.stop();
  }

  async #stopWriting(skipCleanup: AbortSignal | undefined): Promise<void> {
    if (!this.#isWritable) return;
    const { lab, cluster } = this.#requireCurrent();
    // Reject new commands from now on. The cluster connection itself stays writable until the cleanup ends.
    this.#isWritable = false;
    // `clear` would reuse their labels, although the sandbox's records remain.
    await Promise.all(lab.processes.all().map((process) => lab.processes.remove(process)));
    try {
      await cleanUp(lab, cluster, skipCleanup);
    } catch {
      this.#leftovers = findLeftovers(lab, cluster);
    }
  }

  #clearCleanupReport(): void {
    this.#leftovers = null;
    this.#keptTopic = null;
  }

  #requireCurrent() {
    if (this.#current === undefined) throw labError('NOT_CONNECTED', labMessage('lab.notConnected'));
    return this.#current;
  }
}

/** Removes the demo's data and aborts the lab's transactions. @throws If that fails, times out or is skipped, or once the cluster is down. */
async function cleanUp(
  { platform: { clock }, bus, demo, workspaces }: ConnectedLab,
  cluster: RemoteCluster,
  skip: AbortSignal | undefined,
): Promise<void> {
  const abort = new AbortController();
  const task = new Task({ clock, signal: skip ? AbortSignal.any([abort.signal, skip]) : abort.signal });
  const abortIfDown = (): void => {
    if (cluster.isDown) abort.abort();
  };
  const cancelTimeout = clock.schedule(REMOTE_CLEANUP_TIMEOUT_MS, () => abort.abort());
  const unsubscribe = bus.subscribe(abortIfDown);
  abortIfDown();
  try {
    await task.race(demo.stop());
    await task.race(workspaces.leave(task));
  } finally {
    cancelTimeout();
    unsubscribe();
  }
}

function findLeftovers(
  { workspaces }: ConnectedLab,
  { bootstrap, metadata }: RemoteCluster,
): RemoteLeftoversView | null {
  const owned = workspaces.describe();
  const demoTopics = owned.topics.filter(({ workspace }) => workspace === 'demo').map(({ name }) => name);
  const transactionalIds = owned.transactionalIds
    .map(({ name }) => name)
    .filter((id) => metadata.transaction(id)?.state === 'Ongoing');
  return demoTopics.length + transactionalIds.length > 0 ? { bootstrap, demoTopics, transactionalIds } : null;
}
