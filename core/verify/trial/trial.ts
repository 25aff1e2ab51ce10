import { requireNonNull } from '#core/base/assert.ts';
import { type Cancel, repeat } from '#core/base/clock.ts';
import { MessageError } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { formatAddress } from '#core/client/network/cluster.ts';
import { type BrokerControl, requireCapability } from '#core/lab/cluster/cluster.ts';
import type { Lab } from '#core/lab/lab.ts';
import { CLUSTER_CONFIG } from '#core/lab/runs/temporary-lab.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { Observation } from '../observation.ts';
import type { Semaphore } from '../semaphore.ts';
import type { Placeholders, VerifyHost } from '../verify-host.ts';
import { findInputIds, type Workload } from '../workload.ts';
import { CommandInput } from './command-input.ts';
import { CommandOutput } from './command-output.ts';
import { ConnectionOwners } from './connection-owners.ts';
import { type DatabaseAddress, DatabaseProxy } from './database-proxy.ts';
import { START_TIMEOUT_MS, type TrialInput, type TrialOutput } from './ends.ts';
import { Instance } from './instance.ts';
import { TopicInput, UPSTREAM_ID } from './topic-input.ts';
import { type Activity, Traffic } from './traffic.ts';
import { TrialTopics } from './trial-topics.ts';
import { CommandRunner, type UserCommands } from './user-commands.ts';

/** The interval at which a waiting trial checks its conditions. */
export const POLL_MS = 50;
/** A cancelled trial kills its commands, because nothing supervises it while it waits for `--reset` or `--check`. */
const CANCEL_POLL_MS = 500;
/** An instance that has not connected after this time, on a machine that is not busy, is taken to be waiting, not computing. */
const START_PERMIT = { afterMs: 5_000, machineLoadMax: 0.9 };
/** A trial may take this long, plus the waits that depend on `--settle`. */
const TRIAL_TIMEOUT = { baseMs: 240_000, settles: 4 };
const COMMAND_TIMEOUT_MS_MIN = 10_000;
/** The interval between runs of `--read`, which grows while nothing happens. */
const READ_INTERVAL_MS = { min: 400, max: 3_000 };
const INSTANCES_MAX = 10;
/** The time that a successor gets to fence a dead instance's transaction before it times out. */
const FENCING_WAIT_MS = 1_000;
/** The time that the application gets to find its position in a further partition. */
const ASSIGNMENT_WAIT_MS = { unknown: 3_000, expected: 20_000 };
const OPEN_STATES: readonly string[] = ['Ongoing', 'PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'];

const BROKER_CONFIG = {
  ...CLUSTER_CONFIG,
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.assignment.interval.ms': '0',
  'group.consumer.min.heartbeat.interval.ms': '500',
  'group.consumer.heartbeat.interval.ms': '500',
};

/** The services and settings of a trial. */
export interface TrialContext {
  readonly host: VerifyHost;
  readonly workload: Workload;
  readonly commands: UserCommands;
  /** The database to which the application connects through a proxy. */
  readonly database?: DatabaseAddress | undefined;
  /** Runs three brokers even if the workload has one. The application still gets one address. */
  readonly needsReplicas?: boolean;
  /** The longest time for which the application may delay an output. */
  readonly settleMs: number;
  /**
   * Limits the instances that start at once. Starting takes most of a trial's CPU time and the rest is mostly waiting, so there can be
   * more trials than cores without making healthy applications time out.
   */
  readonly gate: Semaphore;
  /** 0 picks a free port. */
  readonly port: number;
  readonly id: number;
  /** True for a control run, which writes one input record twice. */
  readonly repeatsInput: boolean;
  readonly isCancelled: () => boolean;
}

/** Runs `use` on a new cluster, then kills the application and deletes the cluster's data. */
export async function withTrial<T>(context: TrialContext, use: (trial: Trial) => Promise<T>): Promise<T> {
  const { host, port, workload } = context;
  const { transactionVersion } = workload;
  const brokerCount = context.needsReplicas ? 3 : workload.brokerCount;
  const home = host.createDirectory();
  let trial: Trial | undefined;
  const owners = new ConnectionOwners(host, () => trial?.findCurrent());
  try {
    const lab = await host.startLab(
      { directory: `${home.path}/data`, port, brokerCount, transactionVersion, brokerConfig: BROKER_CONFIG },
      owners.network,
    );
    trial = new Trial(context, lab, home.path, owners);
    await trial.topics.create(brokerCount);
    await trial.database?.listen();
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
  readonly directory: string;
  readonly control: BrokerControl;
  readonly owners: ConnectionOwners;
  readonly topics: TrialTopics;
  readonly traffic: Traffic;
  readonly commands: CommandRunner;
  readonly input: TrialInput;
  /** Undefined without `--read`. */
  readonly rows: CommandOutput | undefined;
  /** Undefined without `--database`. */
  readonly database: DatabaseProxy | undefined;
  readonly instances: Instance[] = [];
  /** The longest time for which the application made no progress and then continued. */
  longestPauseMs = 0;
  /** The monotonic time at which the output last changed. */
  outputMs = 0;
  /** The position of the history before the restart of a stalled application, which is not a fault. */
  restartSeq: number | undefined;
  /** The instance that was alive but made no progress until that restart. */
  stalled: Instance | undefined;
  /** The position of the history before the final kill, which is not a fault. */
  endSeq: number | undefined;
  readonly #outputs: readonly TrialOutput[];
  readonly #startedMs: number;
  #progress = { outputCount: 0, confirmedCount: 0 };
  #progressMs: number;
  /** An observation of the output that began before this time is not good enough. */
  #staleMs = 0;
  #hasNewInput = false;
  #releasePermit: Cancel | undefined;
  #endPause: (() => void) | undefined;
  #poll: Promise<void> | undefined;

  constructor(context: TrialContext, lab: Lab, directory: string, owners: ConnectionOwners) {
    const { host, workload, commands, settleMs, repeatsInput, database } = context;
    const commandTimeoutMs = Math.max(settleMs, COMMAND_TIMEOUT_MS_MIN);
    this.context = context;
    this.lab = lab;
    this.directory = directory;
    this.owners = owners;
    this.control = requireCapability(lab.cluster, 'control');
    this.topics = new TrialTopics(lab.cluster, workload);
    this.traffic = new Traffic(lab, workload, owners);
    this.database = database && new DatabaseProxy(host.platform, database, lab.bus);
    this.commands = new CommandRunner(host, commands, commandTimeoutMs);
    this.input =
      commands.send === undefined
        ? new TopicInput(
            { cluster: lab.cluster, topics: this.topics, traffic: this.traffic },
            workload,
            repeatsInput,
          )
        : new CommandInput(lab, this.commands, workload);
    this.rows = commands.read === undefined ? undefined : new CommandOutput(this, commandTimeoutMs);
    lab.scope.add(repeat(lab.clock, CANCEL_POLL_MS, () => context.isCancelled() && this.commands.close()));
    this.#outputs = this.rows ? [this.topics, this.rows] : [this.topics];
    this.#startedMs = this.nowMs;
    this.#progressMs = this.nowMs;
  }

  /** Monotonic time. */
  get nowMs(): number {
    return this.lab.clock.monotonicMs();
  }

  /** The latest running instance, or else a paused one, or else the latest. */
  get current(): Instance {
    return requireNonNull(this.findCurrent(), 'instance');
  }

  get activity(): Activity {
    return this.traffic.getActivity(this.current);
  }

  /** The time since the last input, fault, committed output or committed offset. It stays 0 while an instance starts. */
  get quietMs(): number {
    return this.isStarting ? 0 : this.nowMs - this.#progressMs;
  }

  /** The input and the output so far. */
  get observation(): Observation {
    return {
      inputs: [...this.input.submitted],
      output: this.#outputs.flatMap(({ output }) => output),
      deadLetters: this.topics.deadLetters,
    };
  }

  /** The number of outputs and dead letters. If any names an input, the others do not count, because they may never stop. */
  get outputCount(): number {
    const { output, deadLetters } = this.observation;
    const all = [...output, ...deadLetters];
    return all.filter((record) => findInputIds(record).length > 0).length || all.length;
  }

  /** True if the application has confirmed all input that was released. */
  get isConfirmed(): boolean {
    const { input } = this;
    return input.isDelivered && input.assigned.every((each) => input.isConfirmed(each));
  }

  /** The transactional IDs of the application whose transactions have not completed. */
  get openTransactions(): readonly ClusterTransaction[] {
    return this.lab.cluster.metadata
      .transactions()
      .filter(({ transactionalId, state }) => transactionalId !== UPSTREAM_ID && OPEN_STATES.includes(state));
  }

  /** True until an instance takes input. One beside a running instance may never get a partition, so it does not count. */
  get isStarting(): boolean {
    const { current } = this;
    return (
      current.state === 'running' &&
      !this.instances.some((each) => each.state === 'running' && this.input.isReady(each)) &&
      this.nowMs - current.startedMs < START_TIMEOUT_MS
    );
  }

  /** Like `current`, but undefined before the first instance. */
  findCurrent(): Instance | undefined {
    const find = (state: Instance['state']) => this.instances.findLast((each) => each.state === state);
    return find('running') ?? find('paused') ?? this.instances.at(-1);
  }

  /**
   * Runs `--reset` and starts the first instance.
   * @throws {MessageError} If either fails.
   */
  async start(): Promise<void> {
    this.lab.platform.disk.makeDirectory(this.#getTemporaryDirectory(1));
    if (this.context.commands.reset !== undefined) {
      const { failure } = await this.commands.run('reset', await this.#createPlaceholders());
      if (failure) throw new MessageError(verifyMessage('verify.error.reset', { reason: failure }));
    }
    await this.startInstance();
  }

  /**
   * Starts an instance. One that runs beside another gets its own directory for temporary files, as on another machine, unless the
   * application's database may be there.
   */
  async startInstance(): Promise<Instance> {
    const { host, gate, commands } = this.context;
    this.#releasePermit?.();
    this.#releasePermit = await gate.acquire();
    const instance = new Instance(this.lab, this.instances.length + 1, await this.#createPlaceholders());
    // `stopApplication` has released only the previous permit, and other trials would wait for this one for ever.
    if (this.endSeq !== undefined) this.#releasePermit();
    this.#throwIfEnded();
    const isBeside = this.instances.some(({ state }) => state !== 'dead');
    const machine =
      isBeside && commands.read === undefined && commands.send === undefined ? instance.number : 1;
    this.instances.push(instance);
    this.#hasNewInput = false;
    const proxy = this.database && toDatabasePlaceholders({ host: '127.0.0.1', port: this.database.port });
    await instance.launch(host, this.#getTemporaryDirectory(machine), { ...instance.placeholders, ...proxy });
    this.resetQuiet();
    return instance;
  }

  /**
   * Waits until the application requests its input topics, so that one that starts at the latest offset misses nothing.
   * @param partitionCount The number of partitions that it is known to read.
   */
  async waitUntilReading(partitionCount?: number): Promise<void> {
    const { positions } = this.traffic;
    const total = this.context.workload.inputs.reduce((sum, { partitions }) => sum + partitions, 0);
    const hasEnded = () => this.current.exitStatus === 0;
    const hasTimedOut = () => this.current.state === 'running' && this.quietMs > FENCING_WAIT_MS;
    const waitMs = ASSIGNMENT_WAIT_MS[partitionCount === undefined ? 'unknown' : 'expected'];
    if (total === 0) return;
    await this.waitUntil(() => positions.size > 0 || hasEnded() || hasTimedOut());
    for (let size = 0; size < positions.size && positions.size < (partitionCount ?? total);) {
      size = positions.size;
      await this.waitUntil(() => positions.size > size, waitMs);
    }
  }

  /** @see TrialInput.release */
  async release(step: number, { backlogCount = 0 } = {}): Promise<void> {
    this.traffic.step = step;
    this.resetQuiet();
    await this.input.release(step, backlogCount);
    this.#hasNewInput = true;
    this.resetQuiet();
  }

  /** @see TrialInput.feed */
  feed(step: number, backlogCount: number): void {
    this.traffic.step = step;
    this.input.feed(step, backlogCount);
    this.#hasNewInput = true;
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

  /** Makes the waiting callers check their conditions now. */
  wake(): void {
    this.#endPause?.();
  }

  /** Waits until a condition holds, and still does once the output has been observed again. A verdict must not rest on an old read. */
  async waitForEvidence(condition: () => boolean): Promise<void> {
    do {
      await this.waitUntil(condition);
      this.#staleMs = this.nowMs;
      await this.waitUntil(() => this.#outputs.every(({ observedMs }) => observedMs > this.#staleMs));
    } while (!condition());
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
  expireTransactions({ clientId }: Instance, elapsedMs = Number.POSITIVE_INFINITY): boolean {
    const due = this.openTransactions.filter(
      ({ transactionalId, state, timeoutMs }) =>
        state === 'Ongoing' &&
        timeoutMs <= elapsedMs &&
        this.traffic.transactionOwners.get(transactionalId) === clientId,
    );
    for (const { transactionalId } of due) this.control.skipToTimeout(transactionalId);
    return due.length > 0;
  }

  /** Kills the application and the user's commands for good. The cluster stays readable. */
  async stopApplication(): Promise<void> {
    this.endSeq ??= this.lab.history.last;
    await Promise.allSettled([this.#poll]);
    await this.input.close();
    this.commands.close();
    await Promise.all(this.instances.map((instance) => instance.kill())).finally(this.#releasePermit);
  }

  async close(): Promise<void> {
    try {
      await this.stopApplication();
    } finally {
      await this.database?.close();
      await this.lab.cluster.close('crash');
      await this.lab.stop();
    }
  }

  #getTemporaryDirectory(machine: number): string {
    return `${this.directory}/tmp-${machine}`;
  }

  async #createPlaceholders(): Promise<Placeholders> {
    const { workload, database } = this.context;
    return {
      ...(database && toDatabasePlaceholders(database)),
      bootstrap: this.lab.cluster.bootstrap.split(',', workload.brokerCount).join(),
      tmp: this.#getTemporaryDirectory(1),
      trial: String(this.context.id),
      port: String(await this.context.host.findFreePort()),
    };
  }

  #throwIfEnded(): void {
    const { isCancelled, settleMs } = this.context;
    if (this.endSeq !== undefined || isCancelled()) throw new TaskCancelledError();
    if (this.database?.error) throw this.database.error;
    const timeoutMs = TRIAL_TIMEOUT.baseMs + TRIAL_TIMEOUT.settles * settleMs;
    if (this.nowMs - this.#startedMs - (this.database?.outageMs ?? 0) > timeoutMs)
      throw new MessageError(verifyMessage('verify.error.endless', { seconds: timeoutMs / 1000 }));
  }

  async #supervise(): Promise<void> {
    const { promise: paused, resolve } = Promise.withResolvers<void>();
    this.#endPause = resolve;
    this.lab.clock.schedule(POLL_MS, resolve);
    await paused;
    this.#throwIfEnded();
    if (!this.#isComputing) this.#releasePermit?.();
    if (this.instances.every(({ state }) => state === 'dead')) await this.#restart();
    this.input.poll(this.current);
    if (this.control.state() !== 'running') return;
    await this.#observe();
    try {
      for (const instance of this.instances)
        if (instance.state === 'dead' || (instance.state === 'paused' && this.current.state === 'running'))
          this.#skipTimeouts(instance);
    } catch (error) {
      // A coordinator is moving or loading. The next poll tries again.
      if (!(error instanceof LabError)) throw error;
    }
  }

  /** True while the current instance probably spends its time on starting. */
  get #isComputing(): boolean {
    const { current, activity, input } = this;
    if (current.state !== 'running' || activity.hasConnected || input.isReady(current)) return false;
    const ageMs = this.nowMs - current.startedMs;
    const isBusy = this.context.host.measureLoad().machine > START_PERMIT.machineLoadMax;
    return ageMs < (isBusy ? START_TIMEOUT_MS : START_PERMIT.afterMs);
  }

  async #observe(): Promise<void> {
    const { input } = this;
    const { min, max } = READ_INTERVAL_MS;
    const intervalMs = this.isStarting ? max : Math.min(Math.max(this.quietMs / 2, min), max);
    for (const output of this.#outputs)
      await output.refresh(Math.max(this.#staleMs, this.nowMs - intervalMs));
    const { outputCount } = this;
    const confirmedCount = input.submitted.filter((each) => input.isConfirmed(each)).length;
    const hasOutput = outputCount !== this.#progress.outputCount;
    const hasProgress = hasOutput || confirmedCount !== this.#progress.confirmedCount;
    if (hasOutput) this.outputMs = this.nowMs;
    if (hasProgress) this.longestPauseMs = Math.max(this.longestPauseMs, this.quietMs);
    if (hasProgress || this.isStarting) this.resetQuiet();
    this.#progress = { outputCount, confirmedCount };
  }

  async #restart(): Promise<void> {
    const { exitStatus = 'SIGKILL' } = this.current;
    // An application that ends with its input has nothing to do until there is more.
    if (exitStatus === 0 && !this.#hasNewInput) return;
    const hasWorked = this.instances.some(
      (each) => this.traffic.getActivity(each).hasConnected || this.input.isReady(each),
    );
    if (this.instances.length > 1 && !hasWorked)
      throw new MessageError(verifyMessage('verify.error.exited', { status: exitStatus }));
    if (this.instances.filter((each) => each.exitStatus !== 0).length >= INSTANCES_MAX)
      throw new MessageError(
        verifyMessage('verify.error.keepsExiting', { count: INSTANCES_MAX, status: exitStatus }),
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

function toDatabasePlaceholders(address: DatabaseAddress): Partial<Placeholders> {
  return { database: formatAddress(address), 'database-port': String(address.port) };
}
