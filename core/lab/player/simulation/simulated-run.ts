import { requireNonNull } from '#core/base/assert.ts';
import type { CpuMeter } from '#core/base/cpu-meter.ts';
import { type Message, MessageError } from '#core/base/message.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Task } from '#core/base/task.ts';
import { threadPool } from '#core/base/thread-pool.ts';
import type { Experiment, ExperimentStep, Outcome } from '#core/lab-api/experiment/experiment.ts';
import { addOutcomes, isSameOutcome, NO_OUTCOME, toRecorded } from '#core/lab-api/experiment/outcome.ts';
import type { StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { drainMicrotasks, SimClock } from '#core/sim/sim-clock.ts';
import { SimDisk } from '#core/sim/sim-disk.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import { createLabHandlers } from '../../calls/handlers.ts';
import { Lab, type LabOptions } from '../../lab.ts';
import { hasIsrsOf, isIdle, isOn, isOverfull, listWaiting } from '../../recorder/lab-condition.ts';
import { listFindings } from '../../result/findings.ts';
import { Ledger } from '../../result/ledger.ts';
import { readResult } from '../../result/read-result.ts';
import type { Replayed } from '../../result/rerun.ts';
import type { JudgedResult } from '../../result/result-slide.ts';
import { readScript, type Script } from '../../result/script.ts';
import { lacksSends } from '../auto-sends.ts';
import { Performer, POLL_MS } from '../performer.ts';
import { WorkerLauncher } from './worker-launcher.ts';

/** In simulated time. */
const LIMITS_MS = {
  /** The time between two steps. */
  gap: 15 * 60_000,
  /** The wait of a step for its busy client, whose button a user could not press either. */
  busyClient: 3_000,
  /** The wait for a recorded condition. It exceeds the period of the coordinator's check for timeouts, whose phase is not recorded. */
  condition: 12_000,
  /** The wait for an idle lab after the last step, which exceeds `delivery.timeout.ms`, and how long the lab must stay idle. */
  end: 150_000,
  idle: 1_000,
  /** How long the lab must stay settled after an added step. It covers a client's retry backoff. */
  settled: 150,
};
const CPU_SECONDS_MAX = 30;
const TIMERS_PER_CHECK = 100;

/** The process in which runs are simulated. */
export interface SimulationHost extends Pick<LabOptions, 'installation' | 'brokerConfig'> {
  readonly cpu: CpuMeter;
  readonly osPid: number;
}

/** Thrown if a run exceeds a limit, or needs a record that its script lacks. */
export class IncompleteRunError extends MessageError {
  override readonly name = 'IncompleteRunError';
}

/** How a script is simulated. */
export interface RunOptions {
  /** 0 gives the clients the random choices of an ordinary sandbox. */
  readonly seed?: number;
  /** The script's experiment before it was changed. */
  readonly base?: Experiment;
  /** The time from each step to the next, and from the last to the end of the auto-sends. By default they are the recorded ones. */
  readonly durationsMs?: readonly number[];
  /** Makes each step last until it has its recorded outcome. */
  readonly awaitsOutcomes?: boolean;
  /** Ends the run as soon as it has the recorded outcome, if the recording ended while a client was at work. */
  readonly endsAsRecorded?: boolean;
  /** Ends each step as soon as the lab has settled with its recorded outcome. */
  readonly skipsIdleTime?: boolean;
  /** The index of a step that is not performed. */
  readonly omittedIndex?: number | undefined;
  /** Adds steps that depend on the state of the lab. They are in the recording, but `isRepeated` is only about the script's own. */
  extend?(stage: Stage): Promise<void>;
}

/** The lab of a simulated run whose script has ended. */
export interface Stage {
  readonly performer: Performer;
  readonly ledger: Ledger;
  /** Performs an action, and then settles. */
  act(action: StepAction): Promise<void>;
  /** Lets time pass until nothing more happens without a delivery. */
  settle(): Promise<void>;
}

/** A simulated run that has ended. */
export interface SimulatedResult extends JudgedResult {
  /** For each step of the script. `reason` is set if it did not apply. */
  readonly steps: readonly { outcome: Outcome; reason?: Message | undefined; isOptional?: boolean }[];
  readonly durationsMs: readonly number[];
  /** True if the sum of its outcomes is that of the script's. */
  readonly isRepeated: boolean;
  readonly recording: Replayed;
}

/**
 * Performs a script in an empty lab on a simulated clock, network and disk. Timers fire by themselves, and compression takes no time.
 * The same script and options give the same result on any machine.
 * @throws {IncompleteRunError}
 */
export function simulateRun(
  host: SimulationHost,
  script: Script,
  options: RunOptions,
): Promise<SimulatedResult> {
  return threadPool.simulate(() => new SimulatedRun(host, script, options).play());
}

/** Returns the CPU time that the host has used. */
export function readCpuMs({ cpu }: SimulationHost): number {
  const { userMs, systemMs } = cpu.usage();
  return userMs + systemMs;
}

class SimulatedRun {
  readonly #host: SimulationHost;
  readonly #script: Script;
  readonly #options: RunOptions;
  readonly #clock = new SimClock();
  readonly #cpuLimitMs: number;
  readonly #played: SimulatedResult['steps'][number][];
  /** The index of the latest step that has begun. */
  #current = 0;
  #performer: Performer | undefined;
  /** The sums of the recorded outcomes and of this run's, up to the latest step. */
  #expected = NO_OUTCOME;
  #observed = NO_OUTCOME;
  #timerCount = 0;
  /** True if a message may be waiting that `deliverUnnamed` has not seen. */
  #mayHaveUnnamed = false;
  #isExtending = false;

  constructor(host: SimulationHost, script: Script, options: RunOptions) {
    this.#host = host;
    this.#script = script;
    this.#options = options;
    this.#played = script.experiment.steps.map(() => ({ outcome: NO_OUTCOME }));
    this.#cpuLimitMs = readCpuMs(host) + CPU_SECONDS_MAX * 1000;
  }

  async play(): Promise<SimulatedResult> {
    const { experiment } = this.#script;
    const lab = await this.#startLab();
    const ledger = new Ledger(lab, this.#options.seed);
    const performer = new Performer(lab, createLabHandlers(lab), this.#script, {
      // A timer can fire a little before its recorded time, and what follows still belongs to its step.
      onOtherStep: ({ call }) => {
        const next = experiment.steps[this.#current + 1];
        if (next?.origin === 'timer' && next.call === call) this.#current++;
      },
      onOutcome: (change) => {
        const played = requireNonNull(this.#played[this.#current], 'a step');
        played.outcome = addOutcomes(played.outcome, change);
        this.#observed = addOutcomes(this.#observed, change);
      },
    });
    this.#performer = performer;
    lab.bus.subscribe(({ type }) => {
      this.#mayHaveUnnamed ||= type === 'fault.applied' && !this.#isExtending;
    });
    const durationsMs: number[] = [];
    const seqs: number[] = [];
    for (const [index, step] of experiment.steps.entries()) {
      await this.#waitUntil(LIMITS_MS.busyClient, () => this.#isReady(performer, index));
      seqs.push(lab.history.last);
      this.#begin(performer, step, index);
      durationsMs.push(await this.#letStepLast(performer, index));
    }
    const isRepeated = await (this.#options.extend ? this.#extend(performer, ledger) : this.#finish(lab));
    const { base = experiment } = this.#options;
    const result = await readResult(lab, ledger, performer.toLetter, base, new Task({ clock: this.#clock }));
    const recorded = { ...lab.recorder.read(), omissions: experiment.omissions };
    const recording = {
      ...(await readScript(recorded, (list) => lab.processes.lists.load(list))),
      numbers: recorded.steps.map(({ seq }) => Math.max(1, seqs.findLastIndex((began) => began <= seq) + 1)),
    };
    return {
      result,
      findings: listFindings(result),
      steps: this.#played,
      durationsMs,
      isRepeated,
      recording,
    };
  }

  get #hasRecordedOutcome(): boolean {
    return isSameOutcome(toRecorded(this.#observed, this.#script.experiment), this.#expected);
  }

  async #startLab(): Promise<Lab> {
    const clock = this.#clock;
    const { brokerCount, transactionVersion } = this.#script.experiment;
    const random = new SeededRandom(1 + (this.#options.seed ?? 0));
    const platform = { clock, disk: new SimDisk(clock), network: new SimNetwork(clock), random };
    const { installation, brokerConfig = {} } = this.#host;
    const starting = Lab.start({
      ...{
        platform,
        installation,
        brokerConfig,
        brokerCount,
        transactionVersion,
        directory: '/lab',
        port: 0,
      },
      launcher: new WorkerLauncher(platform, this.#host),
      createClusterDirectory: () => requireNonNull<never>(undefined, 'a second cluster'),
    });
    let hasStarted = false;
    void Promise.allSettled([starting]).then(() => (hasStarted = true));
    await this.#waitUntil(Infinity, () => hasStarted);
    return starting;
  }

  /** Returns false while the previous command has yet to return as it had in the recording, or while a step waits for its busy client. */
  #isReady(performer: Performer, index: number): boolean {
    const { steps } = this.#script.experiment;
    const step = requireNonNull(steps[index], 'a step');
    const { recorder } = performer.lab;
    if (recorder.hasRunningCommand && steps[index - 1]?.busy === undefined) return false;
    const actor = performer.findActor(step);
    return !actor || performer.applies(step) || !(actor.isBusy || recorder.findBusy()?.includes(actor.label));
  }

  #begin(performer: Performer, step: ExperimentStep, index: number): void {
    if (performer.lacksRecords(step)) throw new IncompleteRunError(labMessage('lab.rerun.cutList'));
    const played = requireNonNull(this.#played[index], 'a step');
    this.#current = Math.max(this.#current, index);
    this.#expected = addOutcomes(this.#expected, step.outcome);
    this.#mayHaveUnnamed = true;
    if (step.origin === 'timer' || index === this.#options.omittedIndex) return;
    void performer.perform(step).then((reason) => {
      if (reason) Object.assign(played, { reason, isOptional: performer.isOptional(step) });
    });
  }

  /** Lets the time of a step pass, and returns how long that was. */
  async #letStepLast(performer: Performer, index: number): Promise<number> {
    const { durationsMs, awaitsOutcomes, skipsIdleTime } = this.#options;
    const { steps } = this.#script.experiment;
    const [step, next] = [requireNonNull(steps[index], 'a step'), steps[index + 1]];
    const beganAtMs = this.#clock.monotonicMs();
    // The steps that create what the lab already had are recorded when that is first used.
    const recordedMs = next && step.origin !== 'earlier' ? Math.max(0, next.atMs - step.atMs) : 0;
    const durationMs = durationsMs?.[index] ?? Math.min(recordedMs, LIMITS_MS.gap);
    if (skipsIdleTime && next?.origin !== 'timer') {
      const { lab } = performer;
      await this.#advance(POLL_MS);
      await this.#waitUntil(
        next ? Math.max(durationMs, LIMITS_MS.busyClient) : LIMITS_MS.condition,
        () =>
          (step.busy !== undefined || lab.recorder.findBusy() === undefined) &&
          this.#hasRecordedOutcome &&
          hasIsrsOf(lab, step.outOfSync) &&
          listWaiting(lab, lab.recorder.tracker).length >= step.waiting.length,
      );
    } else await this.#advance(durationMs);
    if (durationsMs === undefined) {
      // The recording has no time for its end, and a run that was played live has left out the idle time of its auto-sends.
      const lacksAutoSends = () =>
        step.autoSends?.some(({ process, sendCount }) => {
          const client = performer.clients.get(process);
          // The count of a client that the next step fences includes what it sent during that step.
          if (!client || !isOn(client) || client.isWaiting || next?.outcome.fenced.includes(process))
            return false;
          return client.state === 'starting' ? sendCount > 0 : lacksSends(client, sendCount);
        });
      await this.#waitUntil(next ? LIMITS_MS.gap : Infinity, () => !lacksAutoSends());
      await this.#waitUntil(LIMITS_MS.condition, () => !performer.awaitsMetadata(step));
      if (awaitsOutcomes && step.busy === undefined && next?.origin !== 'timer')
        await this.#waitUntil(LIMITS_MS.condition, () => this.#hasRecordedOutcome);
    }
    return this.#clock.monotonicMs() - beganAtMs;
  }

  /** Stops the auto-sends and waits for an idle lab. Returns true if the run has the recorded outcome, or had it where the recording ended. */
  async #finish(lab: Lab): Promise<boolean> {
    const wasBusy = this.#script.experiment.steps.at(-1)?.busy !== undefined;
    for (const client of lab.processes.all()) client.setAutoDriven(true);
    let hadOutcome = false;
    let idleMs = 0;
    await this.#waitUntil(LIMITS_MS.end, () => {
      hadOutcome ||= wasBusy && this.#hasRecordedOutcome;
      idleMs = !lab.recorder.hasRunningCommand && isIdle(lab, lab.recorder.tracker) ? idleMs + POLL_MS : 0;
      return idleMs > LIMITS_MS.idle || (hadOutcome && this.#options.endsAsRecorded === true);
    });
    return hadOutcome || this.#hasRecordedOutcome;
  }

  /** Runs the option `extend`. Returns true if the script had its recorded outcome before that. */
  async #extend(performer: Performer, ledger: Ledger): Promise<boolean> {
    const isRepeated = this.#hasRecordedOutcome;
    this.#isExtending = true;
    const settle = async () => {
      let settledMs = 0;
      await this.#waitUntil(LIMITS_MS.end, () => {
        settledMs = performer.lab.recorder.findBusy() === undefined ? settledMs + POLL_MS : 0;
        return settledMs > LIMITS_MS.settled;
      });
    };
    const act = (action: StepAction) => {
      const step = { started: [], topics: [], seq: 0, atMs: 0, outcome: NO_OUTCOME, waiting: [], ...action };
      if (performer.lacksRecords(step)) throw new IncompleteRunError(labMessage('lab.rerun.cutList'));
      void performer.perform(step);
      return settle();
    };
    await this.#options.extend?.({ performer, ledger, act, settle });
    return isRepeated;
  }

  async #waitUntil(limitMs: number, isMet: () => boolean): Promise<void> {
    for (let waitedMs = 0; waitedMs < limitMs && !isMet(); waitedMs += POLL_MS) await this.#advance(POLL_MS);
  }

  /** Runs the timers that become due. All that one of them starts ends before the next. */
  async #advance(byMs: number): Promise<void> {
    const clock = this.#clock;
    const untilMs = clock.monotonicMs() + byMs;
    do {
      do await Promise.resolve(threadPool.pending).then(drainMicrotasks);
      while (threadPool.pending !== undefined);
      if (++this.#timerCount % TIMERS_PER_CHECK === 0) this.#checkLimits();
      this.#mayHaveUnnamed &&= this.#performer?.deliverUnnamed(this.#current) === true;
    } while (this.#mayHaveUnnamed || clock.runNext(untilMs));
    clock.stall(untilMs - clock.monotonicMs());
  }

  #checkLimits(): void {
    if (readCpuMs(this.#host) > this.#cpuLimitMs)
      throw new IncompleteRunError(labMessage('lab.rerun.tooLong', { seconds: CPU_SECONDS_MAX }));
    if (this.#performer && isOverfull(this.#performer.lab))
      throw new IncompleteRunError(labMessage('lab.rerun.overfull'));
  }
}
