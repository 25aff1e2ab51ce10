import { requireNonNull } from '#core/base/assert.ts';
import { type Cancel, sleep } from '#core/base/clock.ts';
import { MessageError } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import type { Lab } from '#core/lab/lab.ts';
import { CLUSTER_CONFIG } from '#core/lab/runs/temporary-lab.ts';
import { type BrokerControl, requireCapability } from '#core/lab/sources/cluster.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import type { Semaphore } from '../semaphore.ts';
import type { VerifyHost } from '../verify-host.ts';
import { createInput, type InputRecord, type Workload } from '../workload.ts';
import { Instance } from './instance.ts';
import { type Activity, Traffic } from './traffic.ts';
import { TrialTopics, UPSTREAM_ID, type WrittenInput } from './trial-topics.ts';

const POLL_MS = 30;
/** The time that an instance may take to request its input. */
export const START_TIMEOUT_MS = 60_000;
/** The time after which an instance that has not connected is taken to be waiting, not computing. */
const START_PERMIT_MS = 5_000;
const TRIAL_TIMEOUT_MS = 240_000;
const INSTANCES_MAX = 10;
/** The time that a successor gets to fence a dead instance's transaction before it times out. */
const FENCING_WAIT_MS = 1_000;
/** The time that a consumer gets to find its position in the remaining partitions. */
const ASSIGNMENT_WAIT_MS = 1_500;
const OPEN_STATES: readonly string[] = ['Ongoing', 'PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'];

const BROKER_CONFIG = {
  ...CLUSTER_CONFIG,
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.assignment.interval.ms': '0',
  'group.consumer.min.heartbeat.interval.ms': '500',
  'group.consumer.heartbeat.interval.ms': '500',
};

/** The services and settings that the trials of a search share. */
export interface TrialContext {
  readonly host: VerifyHost;
  readonly workload: Workload;
  /**
   * Limits the instances that start at once. Starting takes most of a trial's CPU time and the rest is mostly waiting, so there can be
   * more trials than cores without making healthy applications time out.
   */
  readonly gate: Semaphore;
  /** 0 picks a free port. */
  readonly port: number;
  /** The user's own check, which replaces the built-in one. */
  readonly checkCommand?: string | undefined;
  readonly signal: AbortSignal | undefined;
}

/** Runs `use` on a new cluster, then kills the application and deletes the cluster's data. */
export async function withTrial<T>(context: TrialContext, use: (trial: Trial) => Promise<T>): Promise<T> {
  const { host, port, workload } = context;
  const { brokerCount, transactionVersion } = workload;
  const home = host.createDirectory();
  let trial: Trial | undefined;
  try {
    const lab = await host.startLab({
      directory: `${home.path}/data`,
      port,
      brokerCount,
      transactionVersion,
      brokerConfig: BROKER_CONFIG,
    });
    trial = new Trial(context, lab, home.path);
    await trial.topics.create();
    return await use(trial);
  } finally {
    await trial?.close();
    home.remove();
  }
}

/**
 * A cluster and the instances of the application on it. While a caller waits, it acts as the application's supervisor: it restarts
 * the application if no instance is alive, and skips the timeouts of instances that are dead or paused.
 */
export class Trial {
  readonly context: TrialContext;
  readonly lab: Lab;
  readonly control: BrokerControl;
  readonly topics: TrialTopics;
  readonly traffic: Traffic;
  readonly input: readonly InputRecord[];
  readonly instances: Instance[] = [];
  /** The longest time for which the application made no progress and then continued. */
  longestPauseMs = 0;
  /** The position of the history before the final kill, which is not a fault. */
  endSeq: number | undefined;
  readonly #directory: string;
  readonly #startedMs: number;
  #progress = '';
  #progressMs: number;
  #hasNewInput = false;
  #releasePermit: Cancel | undefined;
  #poll: Promise<void> | undefined;

  constructor(context: TrialContext, lab: Lab, directory: string) {
    this.context = context;
    this.lab = lab;
    this.control = requireCapability(lab.cluster, 'control');
    this.topics = new TrialTopics(lab.cluster, context.workload);
    this.traffic = new Traffic(lab, context.workload.input.name, () => this.#findCurrent());
    this.input = createInput(context.workload);
    this.#directory = directory;
    this.#startedMs = this.nowMs;
    this.#progressMs = this.nowMs;
  }

  /** Monotonic time. */
  get nowMs(): number {
    return this.lab.clock.monotonicMs();
  }

  /** The running instance, or else the latest. */
  get current(): Instance {
    return requireNonNull(this.#findCurrent(), 'instance');
  }

  get activity(): Activity {
    return this.traffic.getActivity(this.current);
  }

  /** The time since the last input, fault, committed output or committed offset. It stays 0 while an instance starts. */
  get quietMs(): number {
    return this.#isStarting ? 0 : this.nowMs - this.#progressMs;
  }

  /** The committed input in the partitions that the application reads. */
  get assignedInputs(): readonly WrittenInput[] {
    return this.topics.inputs.filter(
      ({ partition, isAborted }) => !isAborted && this.traffic.positions.has(partition),
    );
  }

  /** True if the committed offsets are past all input. */
  get isConsumed(): boolean {
    return this.assignedInputs.every((record) => this.topics.isConsumed(record));
  }

  /** The transactional IDs of the application whose transactions have not completed. */
  get openTransactions(): readonly ClusterTransaction[] {
    return this.lab.cluster.metadata
      .transactions()
      .filter(({ transactionalId, state }) => transactionalId !== UPSTREAM_ID && OPEN_STATES.includes(state));
  }

  get #isStarting(): boolean {
    const { state, startedMs } = this.current;
    return (
      state === 'running' && this.activity.readyMs === undefined && this.nowMs - startedMs < START_TIMEOUT_MS
    );
  }

  /** Starts an instance. One that runs beside a paused instance gets its own directory, as on another machine. */
  async startInstance(): Promise<Instance> {
    this.#releasePermit?.();
    const release = await this.context.gate.acquire();
    const cancel = this.lab.clock.schedule(START_PERMIT_MS, release);
    this.#releasePermit = () => {
      cancel();
      release();
    };
    this.#throwIfEnded();
    const instance = new Instance(this.lab, this.instances.length + 1);
    const machine = this.instances.some(({ state }) => state === 'paused') ? instance.number : 1;
    this.instances.push(instance);
    this.#hasNewInput = false;
    await instance.launch(this.context.host, `${this.#directory}/tmp-${machine}`);
    this.resetQuiet();
    return instance;
  }

  /** Waits until the application requests its input, so that one that starts at the latest offset misses nothing. */
  async waitUntilReady(): Promise<void> {
    await this.waitUntil(() => {
      const { readyMs } = this.activity;
      if (readyMs === undefined)
        return (
          this.instances.some(({ exitStatus }) => exitStatus !== undefined) || this.quietMs > FENCING_WAIT_MS
        );
      return (
        this.traffic.positions.size === this.context.workload.input.partitions ||
        this.nowMs - readyMs > ASSIGNMENT_WAIT_MS
      );
    });
  }

  /** Writes the committed input of the steps from `firstStep` to `step`. */
  async release(step: number, firstStep = step): Promise<void> {
    this.traffic.step = step;
    this.resetQuiet();
    await this.topics.write(
      this.input.filter((record) => !record.isAborted && firstStep <= record.step && record.step <= step),
    );
    this.#hasNewInput = true;
    this.resetQuiet();
  }

  resetQuiet(): void {
    this.#progressMs = this.nowMs;
  }

  /**
   * Supervises the application until a condition holds, and returns false if that takes longer than `timeoutMs`.
   * @throws {MessageError} If the trial cannot reach a result.
   * @throws {TaskCancelledError}
   */
  async waitUntil(condition: () => boolean, timeoutMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    const deadlineMs = this.nowMs + timeoutMs;
    do {
      this.#poll ??= this.#supervise().finally(() => {
        this.#poll = undefined;
      });
      await this.#poll;
      if (condition()) return true;
    } while (this.nowMs < deadlineMs);
    return false;
  }

  /** Supervises the application for a fixed time. */
  async wait(durationMs: number): Promise<void> {
    await this.waitUntil(() => false, durationMs);
  }

  /** Expires the group sessions of an instance that cannot send heartbeats. Returns false if it has none. */
  expireSessions({ clientId }: Instance): boolean {
    const members = this.lab.cluster.metadata
      .groups()
      .flatMap(({ groupId, members }) =>
        members
          .filter((member) => member.clientId === clientId)
          .map(({ memberId }) => ({ groupId, memberId })),
      );
    for (const { groupId, memberId } of members) this.control.skipToSessionTimeout(groupId, memberId);
    return members.length > 0;
  }

  /** Times out the open transactions of an instance whose timeout is at most `elapsedMs`. Returns false if it has none. */
  expireTransactions(instance: Instance, elapsedMs = Number.POSITIVE_INFINITY): boolean {
    const due = this.openTransactions.filter(
      ({ transactionalId, state, timeoutMs }) =>
        state === 'Ongoing' &&
        timeoutMs <= elapsedMs &&
        this.traffic.transactionOwners.get(transactionalId) === instance,
    );
    for (const { transactionalId } of due) this.control.skipToTimeout(transactionalId);
    return due.length > 0;
  }

  /** Kills the application for good. The cluster stays readable. */
  async stopApplication(): Promise<void> {
    this.endSeq ??= this.lab.history.last;
    await Promise.allSettled([this.#poll]);
    await Promise.all(this.instances.map((instance) => instance.kill())).finally(this.#releasePermit);
  }

  async close(): Promise<void> {
    try {
      await this.stopApplication();
    } finally {
      await this.topics.close();
      await this.lab.cluster.close('crash');
      await this.lab.stop();
    }
  }

  #findCurrent(): Instance | undefined {
    return this.instances.find(({ state }) => state === 'running') ?? this.instances.at(-1);
  }

  #throwIfEnded(): void {
    if (this.endSeq !== undefined || this.context.signal?.aborted) throw new TaskCancelledError();
    if (this.nowMs - this.#startedMs > TRIAL_TIMEOUT_MS)
      throw new MessageError(verifyMessage('verify.error.endless', { seconds: TRIAL_TIMEOUT_MS / 1000 }));
  }

  async #supervise(): Promise<void> {
    await sleep(this.lab.clock, POLL_MS);
    this.#throwIfEnded();
    if (this.activity.hasConnected || !this.#isStarting) this.#releasePermit?.();
    if (this.instances.every(({ state }) => state === 'dead')) await this.#restart();
    if (this.control.state() !== 'running') return;
    await this.topics.refresh();
    const progress = [
      this.topics.outputCount,
      this.topics.inputs.filter((record) => this.topics.isConsumed(record)).length,
    ].join();
    if (progress !== this.#progress) this.longestPauseMs = Math.max(this.longestPauseMs, this.quietMs);
    if (progress !== this.#progress || this.#isStarting) this.resetQuiet();
    this.#progress = progress;
    try {
      for (const instance of this.instances)
        if (instance.state === 'dead' || (instance.state === 'paused' && this.current.state === 'running'))
          this.#skipTimeouts(instance);
    } catch (error) {
      // A coordinator is moving or loading. The next poll tries again.
      if (!(error instanceof LabError)) throw error;
    }
  }

  async #restart(): Promise<void> {
    const { exitStatus = 'SIGKILL' } = this.current;
    // An application that ends with its input has nothing to do until there is more.
    if (exitStatus === 0 && !this.#hasNewInput) return;
    if (
      this.instances.length >= INSTANCES_MAX ||
      (this.instances.length > 1 &&
        !this.instances.some((each) => this.traffic.getActivity(each).hasConnected))
    )
      throw new MessageError(
        verifyMessage(this.activity.hasConnected ? 'verify.error.keepsExiting' : 'verify.error.exited', {
          status: exitStatus,
        }),
      );
    await this.startInstance();
  }

  /** Fires the timeouts of a replaced instance in their real order. A transaction stays open for as long as nothing waits for it. */
  #skipTimeouts(instance: Instance): void {
    const isAwaited =
      this.activity.isBlocked || (instance.state === 'dead' && this.quietMs > FENCING_WAIT_MS);
    this.expireTransactions(
      instance,
      isAwaited ? undefined : this.traffic.getActivity(instance).sessionTimeoutMs,
    );
    this.expireSessions(instance);
  }
}
