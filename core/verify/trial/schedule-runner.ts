import { sleep } from '#core/base/clock.ts';
import type { FaultInjector } from '#core/faults/fault-injector.ts';
import { createFaultInjector } from '#core/lab/sandbox/create-fault-injector.ts';
import type { FaultKind, Schedule, ScheduledFault } from '#core/lab-api/views/verify-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { isInputFault } from '../plan.ts';
import { LAST_STEP } from '../workload.ts';
import type { Baseline } from './clean-run.ts';
import type { Instance } from './instance.ts';
import type { Trial } from './trial.ts';

/** Exceeds the usual default of `request.timeout.ms`. */
const HOLD_MS = 32_000;
const REPEAT_MS = 15_000;
const DELAY_MS = 1_500;
const SHUTDOWN_MS = 10_000;
/** The times without progress that end a step: when its output is there, and after a fault, which may have lost some. */
const SETTLE_MS = { complete: 100, recovered: 600, incomplete: 3_000 };
/** The faults that apply to every matching request until they end. */
const LASTING_KINDS: readonly FaultKind[] = ['hold-then-kill', 'repeated-error'];

/** A fault that has been injected, and the position of the history at which it began. */
export interface InjectedFault {
  readonly fault: ScheduledFault;
  readonly seq: number;
}

/** Feeds a trial's input step by step and injects the faults of a schedule. */
export class ScheduleRunner {
  readonly #trial: Trial;
  readonly #baseline: Baseline;
  readonly #injector: FaultInjector;
  readonly #injected: InjectedFault[] = [];

  constructor(trial: Trial, baseline: Baseline) {
    this.#trial = trial;
    this.#baseline = baseline;
    this.#injector = createFaultInjector(
      trial.lab,
      (clientId, { api }, response) =>
        clientId !== trial.current.clientId || (api === Fetch && !hasRecords(response)),
    );
  }

  /** Resolves with the faults that were reached, once all have ended and the last step is released. */
  async run(schedule: Schedule): Promise<readonly InjectedFault[]> {
    const trial = this.#trial;
    await trial.startInstance();
    for (let step = 1; step < LAST_STEP; step++) {
      const faults = schedule.filter((fault) => fault.step === step);
      trial.resetQuiet();
      await Promise.all([
        this.#injectAll(faults.filter((fault) => !isInputFault(fault))),
        this.#release(step, faults.find(isInputFault)),
      ]);
      await this.#waitForStep(step, this.#injected.length > 0);
    }
    await trial.release(LAST_STEP);
    return this.#injected;
  }

  async #release(step: number, fault: ScheduledFault | undefined): Promise<void> {
    const trial = this.#trial;
    if (step === 1) await trial.waitUntilReady();
    if (fault === undefined) return trial.release(step);
    this.#injected.push({ fault, seq: trial.lab.bus.seq });
    const abort = await trial.topics.writeUncommitted(trial.input.filter(({ isAborted }) => isAborted));
    if (fault.kind === 'aborted-input') return abort().then(() => trial.release(step));
    await trial.release(step);
    await trial.wait(DELAY_MS);
    await abort();
    trial.resetQuiet();
  }

  /** Ending a step early or late moves the next fault, but cannot cause a false result. */
  async #waitForStep(step: number, isAfterFault: boolean): Promise<void> {
    const trial = this.#trial;
    const [completeMs, incompleteMs] = isAfterFault
      ? [SETTLE_MS.recovered, SETTLE_MS.incomplete]
      : [SETTLE_MS.complete, this.#baseline.patienceMs];
    await trial.waitUntil(() => trial.quietMs > (this.#hasOutput(step) ? completeMs : incompleteMs));
  }

  #hasOutput(step: number): boolean {
    const { inputs, outputCount } = this.#trial.topics;
    return (
      inputs.some((record) => record.step === step) &&
      outputCount >= (this.#baseline.outputCounts[step - 1] ?? 0)
    );
  }

  async #injectAll(faults: Schedule): Promise<void> {
    for (const fault of faults) {
      await (fault.api === undefined ? this.#restart(fault) : this.#injectAtRequest(fault));
      this.#injector.clear();
      this.#trial.resetQuiet();
    }
  }

  async #restart(fault: ScheduledFault): Promise<void> {
    const trial = this.#trial;
    await this.#waitForStep(fault.step, false);
    const instance = trial.current;
    this.#injected.push({ fault, seq: trial.lab.bus.seq });
    instance.terminate();
    await trial.waitUntil(() => instance.state === 'dead', SHUTDOWN_MS);
    await instance.kill();
  }

  async #injectAtRequest(fault: ScheduledFault): Promise<void> {
    const trial = this.#trial;
    const { kind, api, topic, nth, step } = fault;
    let applied: { readonly seq: number; readonly instance: Instance } | undefined;
    const unsubscribe = trial.lab.bus.subscribe(({ type, seq }) => {
      if (type === 'fault.applied') applied ??= { seq, instance: trial.current };
    });
    this.#injector.add({
      match: { api: api as FaultRule['match']['api'], ...(topic && { topic }) },
      action: toAction(fault),
      when: LASTING_KINDS.includes(kind) ? { kind: 'always' } : { kind: 'nth', n: nth },
    });
    const isOver = () =>
      trial.quietMs > (this.#hasOutput(step) && trial.isConsumed ? DELAY_MS : this.#baseline.patienceMs);
    await trial.waitUntil(() => applied !== undefined || isOver()).finally(unsubscribe);
    if (applied !== undefined && (await this.#complete(fault, applied.instance)))
      this.#injected.push({ fault, seq: applied.seq });
  }

  /** Performs the rest of a fault whose rule has applied. Returns false if the application was in no state for it. */
  async #complete({ kind, step }: ScheduledFault, instance: Instance): Promise<boolean> {
    const trial = this.#trial;
    const { topics } = trial;
    const isDead = () => instance.state === 'dead';
    const hasMovedOn = () =>
      isDead() || topics.inputs.some((record) => record.step === step && topics.isConsumed(record));
    switch (kind) {
      case 'hold-then-kill':
        await trial.waitUntil(hasMovedOn, this.#baseline.patienceMs);
        await instance.kill();
        return true;
      case 'kill-before':
      case 'kill-after':
      case 'kill-then-timeout':
        await instance.kill();
        return kind !== 'kill-then-timeout' || trial.expireTransactions(instance);
      case 'pause':
        return this.#whilePaused(instance, () => this.#runSecondInstance(step));
      case 'transaction-timeout':
        return this.#whilePaused(instance, async () => trial.expireTransactions(instance));
      case 'session-timeout':
        return this.#whilePaused(instance, async () => trial.expireSessions(instance));
      case 'hold-response':
      case 'delay-request':
        await trial.waitUntil(
          () => !this.#injector.held.some(({ exchange }) => this.#isAwaited(exchange)),
          kind === 'hold-response' ? HOLD_MS : DELAY_MS,
        );
        this.#releaseHeld();
        return true;
      case 'repeated-error':
        await trial.waitUntil(isDead, REPEAT_MS);
        return true;
      case 'crash-broker':
      case 'lose-leader':
        await this.#crashBroker(kind === 'lose-leader');
        return true;
      default:
        return true;
    }
  }

  /** The held message is delivered afterwards, as if the instance had been paused just before sending or reading it. */
  async #whilePaused(instance: Instance, action: () => Promise<boolean>): Promise<boolean> {
    const { clock } = this.#trial.lab;
    instance.pause();
    // Connections that are already queued must be accepted before another instance runs.
    await sleep(clock, SETTLE_MS.complete);
    const isReached = await action();
    await sleep(clock, SETTLE_MS.complete);
    instance.resume();
    this.#releaseHeld();
    return isReached;
  }

  /** The second instance is killed afterwards, so that it cannot hide a first one that never recovers. */
  async #runSecondInstance(step: number): Promise<boolean> {
    const trial = this.#trial;
    const second = await trial.startInstance();
    await this.#waitForStep(step, true);
    await second.kill();
    return trial.traffic.getActivity(second).readyMs !== undefined;
  }

  /** A single broker restarts. One of three stays down, so that its partitions and coordinators move. */
  async #crashBroker(stopsReplication: boolean): Promise<void> {
    const { control, lab } = this.#trial;
    const nodeId = this.#injector.held[0]?.exchange.nodeId;
    const replication = createFaultInjector(lab, (_, exchange) => exchange.nodeId !== nodeId);
    if (stopsReplication) {
      replication.add({
        match: { api: 'Fetch', fromBroker: true },
        action: { kind: 'hold', phase: 'response' },
        when: { kind: 'always' },
      });
      this.#releaseHeld();
      await this.#trial.wait(DELAY_MS);
    }
    const stopped = control.stop('crash', nodeId);
    this.#injector.dropHeld();
    replication.dropHeld();
    await stopped;
    replication.clear();
    if (lab.brokerCount === 1) await control.start();
  }

  /** A request whose client has disconnected is dropped, because a late EndTxn can break a correct application (KAFKA-17754). */
  #releaseHeld(): void {
    for (const { exchange } of this.#injector.held)
      this.#injector.release(exchange.frame, this.#isAwaited(exchange) ? 'released' : 'dropped');
  }

  #isAwaited({ connection }: Exchange): boolean {
    return this.#trial.traffic.connections.has(connection);
  }
}

/** Injects only errors that imply no change of state. Fencing errors come from causing them. */
function toAction({ kind, api }: ScheduledFault): FaultRule['action'] {
  switch (kind) {
    case 'fatal-error':
      return { kind: 'error', error: 'UNKNOWN_SERVER_ERROR' };
    case 'retriable-error':
    case 'repeated-error':
      return {
        kind: 'error',
        error: api === 'Produce' ? 'NOT_LEADER_OR_FOLLOWER' : 'COORDINATOR_LOAD_IN_PROGRESS',
      };
    case 'error-after-write':
      return { kind: 'error', error: 'REQUEST_TIMED_OUT', phase: 'response' };
    case 'lose-request':
      return { kind: 'disconnect' };
    case 'lose-response':
      return { kind: 'disconnect', phase: 'response' };
    case 'kill-after':
    case 'transaction-timeout':
    case 'hold-response':
    case 'crash-broker':
      return { kind: 'hold', phase: 'response' };
    default:
      return { kind: 'hold', phase: api === 'Fetch' ? 'response' : 'request' };
  }
}

function hasRecords(response: Exchange['request'] | undefined): boolean {
  const { responses = [] } = (response ?? {}) as Partial<ResponseData<typeof Fetch>>;
  return responses.some(({ partitions }) => partitions.some(({ records }) => records?.length));
}
