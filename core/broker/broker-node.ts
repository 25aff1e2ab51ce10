import { ignoreDiskError } from '#core/base/disk-error.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import type { EventPayload } from '#core/events/events.ts';
import { Broker } from './broker.ts';
import type { BrokerOptions } from './broker-options.ts';
import type { Controller } from './controller/controller.ts';
import { ControllerChannel } from './metadata/controller-channel.ts';
import { PausablePlatform } from './pausable-platform.ts';

export interface BrokerNodeOptions {
  /** Returns the options for a run of the broker. */
  getBrokerOptions(): BrokerOptions;
  /** The controller and node ID in a cluster with several brokers. */
  readonly member?: {
    readonly controller: Controller;
    readonly nodeId: number;
    readonly fencesOnKill: boolean;
  };
}

interface BrokerRun {
  readonly broker: Broker;
  readonly options: BrokerOptions;
  readonly pausable: PausablePlatform;
}

/**
 * One broker of a `BrokerCluster` across its restarts. Transitions run one at a time, and one that does not
 * apply to the current state does nothing.
 */
export class BrokerNode {
  /** Called before a stop or kill, while the broker's coordinators are still loaded. */
  onStopping: () => void = () => undefined;
  readonly #options: BrokerNodeOptions;
  readonly #queue = new SerialQueue();
  #run: BrokerRun;
  #state: EventPayload<'broker.stateChanged'>['state'] = 'running';
  #restartCount = 0;
  #isIsolated = false;
  #isClosed = false;

  /** @throws The errors of `Broker.start`. */
  static async start(options: BrokerNodeOptions): Promise<BrokerNode> {
    return new BrokerNode(options, await startRun(options.getBrokerOptions(), options));
  }

  private constructor(options: BrokerNodeOptions, run: BrokerRun) {
    this.#options = options;
    this.#run = run;
  }

  /**
   * The running broker, or the most recent one while it is down. A stopped broker's metadata and logs stay
   * readable.
   */
  get broker(): Broker {
    return this.#run.broker;
  }

  get nodeId(): number {
    return this.broker.nodeId;
  }

  /** The port, which stays the same across restarts. */
  get port(): number {
    return this.broker.port;
  }

  get directory(): string {
    return this.#run.options.directory;
  }

  get state(): EventPayload<'broker.stateChanged'>['state'] {
    return this.#state;
  }

  get restartCount(): number {
    return this.#restartCount;
  }

  /** Runs an operation after the pending transitions and before any later one. */
  enqueue<T>(operation: () => Promise<T>): Promise<T> {
    return this.#queue.enqueue(operation);
  }

  /** Resolves at once unless recovery is rebuilding the index files, and otherwise when it has finished. */
  async whenReadable(): Promise<void> {
    if (this.#state === 'starting') await this.#queue.whenSettled();
  }

  /**
   * Restarts a broker that is down.
   * @throws The errors of `Broker.start`.
   */
  start(): Promise<void> {
    return this.enqueue(async () => {
      const before = this.#state;
      if (this.#isUp || this.#isClosed) return;
      this.#setState('starting');
      // A restart uses the stored transaction.version, which may have changed since the launch.
      const { transactionVersion: _, ...options } = this.#options.getBrokerOptions();
      try {
        this.#run = await startRun({ ...options, port: this.port }, this.#options);
      } catch (error) {
        this.#setState(before);
        throw error;
      }
      this.#restartCount++;
      this.#updateConnection('running');
      this.#setState('running');
    });
  }

  /**
   * Moves the broker's leaderships to other brokers and shuts it down cleanly, resuming it first if it is
   * paused.
   * @throws On an I/O error. The broker is then down, and its next start runs recovery.
   */
  stop(): Promise<void> {
    return this.#shutDown('stopped', () => {
      this.#resume();
      return this.broker.stop();
    });
  }

  /** Stops the broker without warning, like SIGKILL. See `Broker.crash`. */
  kill(): Promise<void> {
    return this.#shutDown('crashed', () => {
      const crashed = this.broker.crash();
      // Run the callbacks that a pause deferred, so that they release their sockets.
      this.#run.pausable.resume();
      const { member } = this.#options;
      // Fence afterwards, so that the recorded events show the failure before the elections.
      return crashed.finally(() => {
        if (member?.fencesOnKill) ignoreDiskError(() => member.controller.failOver(member.nodeId));
      });
    });
  }

  /** Suspends the broker, like SIGSTOP. See `PausablePlatform`. */
  pause(): Promise<void> {
    return this.enqueue(async () => {
      if (this.#state !== 'running') return;
      this.#run.pausable.pause();
      this.#updateConnection('paused');
      this.#setState('paused');
    });
  }

  /** Resumes a paused broker. It receives the current metadata before it handles the requests that waited. */
  resume(): Promise<void> {
    return this.enqueue(async () => {
      if (this.#state !== 'paused') return;
      this.#setState('running');
      this.#resume();
    });
  }

  /**
   * Interrupts or restores the link to the controller. An isolated broker keeps serving requests with stale
   * metadata.
   */
  setIsolated(isIsolated: boolean): void {
    this.#isIsolated = isIsolated;
    if (this.#isUp) this.#updateConnection(this.#state);
  }

  /** Stops or kills the broker, and ignores later starts. */
  close(mode: 'clean' | 'crash'): Promise<void> {
    this.#isClosed = true;
    return mode === 'clean' ? this.stop() : this.kill();
  }

  get #isUp(): boolean {
    return this.#state === 'running' || this.#state === 'paused';
  }

  #resume(): void {
    this.#updateConnection('running');
    this.#run.pausable.resume();
  }

  #updateConnection(state: BrokerNode['state']): void {
    this.broker.channel.setConnected(state === 'running' && !this.#isIsolated);
  }

  #shutDown(state: 'stopped' | 'crashed', shutDown: () => Promise<void>): Promise<void> {
    return this.enqueue(async () => {
      if (!this.#isUp) return;
      this.onStopping();
      this.#setState('stopping', state === 'crashed' && this.#options.member !== undefined);
      try {
        await shutDown();
      } finally {
        this.#setState(state);
      }
    });
  }

  #setState(state: BrokerNode['state'], isKill = false): void {
    this.#state = state;
    this.#run.options.bus.publish('broker.stateChanged', { state, ...(isKill && { isKill }) });
  }
}

async function startRun(options: BrokerOptions, { member }: BrokerNodeOptions): Promise<BrokerRun> {
  const pausable = new PausablePlatform(options.platform);
  const channel = member && new ControllerChannel(member.controller, member.nodeId);
  try {
    return {
      broker: await Broker.start({ ...options, platform: pausable.platform, channel }),
      options,
      pausable,
    };
  } catch (error) {
    channel?.close();
    throw error;
  }
}
