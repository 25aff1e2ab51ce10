import { repeat, sleep } from '#core/base/clock.ts';
import type { Message } from '#core/base/message.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { ExperimentStep, Outcome } from '#core/lab-api/experiment/experiment.ts';
import { listActors, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import { isSameOutcome, NO_OUTCOME, renameClients } from '#core/lab-api/experiment/outcome.ts';
import type { MessageRef } from '#core/lab-api/experiment/step-inputs.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { describeFailure } from '../describe-failure.ts';
import type { Lab } from '../lab.ts';
import { createPresentState } from '../sources/lab-state.ts';
import { toProcessView } from '../views/process-views.ts';
import { AutoSends } from './auto-sends.ts';
import { lacksRecords } from './cut-lists.ts';
import { Judge } from './judge.ts';
import { hasIsrsOf, listWaiting, measureLogs } from './lab-condition.ts';
import { findMessage, performStep, type Stage } from './perform-step.ts';
import type { PlannedStep, Rerun, RerunPlan } from './rerun.ts';
import { isSameData } from './same-data.ts';
import { POLL_MS, StepWaiter } from './step-waiter.ts';

/** An experiment from a file can turn retention off and start an auto-send. */
const LOG_LIMIT = { bytes: 2 ** 30, checkMs: 500 };
/** The commands that a client offers only in some states, by the name under which it offers them. */
const OFFERS: { readonly [call: string]: string } = {
  'producers.begin': 'begin',
  'producers.send': 'send',
  'producers.sendTombstone': 'send',
  'producers.flush': 'send',
  'producers.commit': 'commit',
  'producers.abort': 'abort',
};

/** A recorded step that has begun in this lab. See `RecorderListener`. */
type Begun = Promise<readonly string[] | null>;

/**
 * Plays an experiment in an empty lab, one step at a time. The lab's recorder records this run like any
 * other, and tells the player of every step and outcome. After a step, the player waits for conditions: the lab has settled, and has
 * the original's outcome, waiting messages and ISRs. If the user did not wait that long in the original, it waits only for the
 * outcome so far.
 */
export class Player implements Rerun {
  readonly plan: RerunPlan;
  isStopped = false;
  readonly #lab: Lab;
  readonly #stage: Stage;
  readonly #clients = new Map<string, LabProcess>();
  readonly #autoSends: AutoSends;
  readonly #judge: Judge;
  readonly #waiter: StepWaiter;
  #playing: Promise<void> | undefined;
  /** Set while the player calls a handler, which tells the recorder at once. */
  #own: { begun?: Begun } | undefined;
  /** True while the outcomes belong to a command of the user's own. */
  #isAside = false;
  #isOverfull = false;
  #newTimeout: RerunView['newTimeout'] = null;
  #end: RerunView['end'] = null;

  constructor(lab: Lab, calls: LabHandlers, plan: RerunPlan) {
    this.plan = plan;
    this.#lab = lab;
    this.#autoSends = new AutoSends(lab.clock, this.#clients, plan.experiment.steps);
    this.#judge = new Judge(plan);
    this.#waiter = new StepWaiter(lab, {
      plan,
      isActive: () => this.#isActive,
      isLikelyDifferent: () => this.#isLikelyDifferent,
      toLetter: this.#toLetter,
    });
    const originals = listClients(plan.experiment.steps);
    this.#stage = {
      lab,
      calls,
      clients: this.#clients,
      lists: plan.lists,
      changes: plan.changes.settings,
      findOriginal: (letter) =>
        originals.findLast(({ process, index }) => process === letter && index < (this.#next?.number ?? 0))
          ?.settings,
    };
    lab.recorder.listener = {
      onStep: (step, begun) => this.#onStep(step, begun),
      onOutcome: (change) => this.#onOutcome(change),
    };
    lab.scope.add(repeat(lab.clock, LOG_LIMIT.checkMs, () => this.#limitLogs()));
    this.#run(async () => {
      while (this.#isActive && (this.#next?.number ?? Infinity) < plan.firstStop) await this.#play();
    });
  }

  describe(): RerunView {
    const { title, changes, experiment } = this.plan;
    return {
      title,
      changes: { ...changes, addedCount: this.#judge.addedCount },
      omissions: experiment.omissions,
      stepCount: experiment.steps.length,
      played: [...this.#judge.played],
      next: this.#next ?? null,
      isBusy: this.#playing !== undefined,
      processIds: Object.fromEntries([...this.#clients].map(([letter, { id }]) => [letter, id])),
      newTimeout: this.#newTimeout,
      end: this.#end,
    };
  }

  async next(number: number): Promise<void> {
    if (this.#playing === undefined && this.#isActive && this.#next?.number === number)
      this.#run(() => this.#play());
    await this.#playing;
  }

  stop(): void {
    this.isStopped = true;
    this.#autoSends.release();
    this.#lab.recorder.listener = undefined;
    this.#lab.bus.publish('rerun.changed', {});
  }

  get #next(): PlannedStep | undefined {
    return this.plan.steps[this.#judge.played.length];
  }

  get #isActive(): boolean {
    return !this.isStopped && !this.#lab.isStopped;
  }

  get #isLikelyDifferent(): boolean {
    return this.#judge.isChanged || this.#judge.verdict !== 'same';
  }

  #limitLogs(): void {
    if (this.#isOverfull || !this.#isActive || measureLogs(this.#lab) <= LOG_LIMIT.bytes) return;
    this.#isOverfull = true;
    for (const client of this.#lab.processes.all()) void client.kill();
  }

  #run(play: () => Promise<void>): void {
    const { bus, clock, history, stateReporter } = this.#lab;
    // A step that the user or a timer has begun arrives during an event, which must reach its other subscribers first.
    this.#playing = sleep(clock, 0)
      .then(() => bus.publish('rerun.changed', {}))
      .then(play)
      .finally(() => {
        this.#playing = undefined;
        if (!this.#isActive) return;
        if (this.#next === undefined) {
          this.#autoSends.release();
          this.#judge.compareFates();
          stateReporter.flush();
          this.#end = { verdict: this.#judge.verdict, seq: history.last };
        }
        bus.publish('rerun.changed', {});
      });
  }

  #toLetter = (label: string): string | undefined =>
    [...this.#clients].findLast(([, client]) => client.label === label)?.[0];

  #onOutcome(change: Partial<Outcome>): void {
    if (this.#isAside) return;
    const { cluster, recorder } = this.#lab;
    this.#judge.hasKeylessRecords ||= [...recorder.tracker.keylessTopics].some(
      (topic) => cluster.metadata.partitions(topic).length > 1,
    );
    this.#judge.observe(renameClients(change, this.#toLetter), this.#playing !== undefined);
  }

  #onStep(step: ExperimentStep, begun: Begun): void {
    const next = this.#next;
    if (this.#own) this.#own.begun = begun;
    if (this.#own || next === undefined) return;
    if (this.#playing === undefined && this.#isSameAction(step, next.step)) {
      this.#isAside = false;
      this.#judge.beginStep();
      this.#judge.hasLackedRecords ||= this.#lacksRecords(next.step);
      this.#autoSends.begin(next.step);
      this.#run(() => this.#play(begun));
    } else if (step.origin === 'timer') {
      this.#newTimeout ??= { number: next.number, step };
      this.#judge.hasOtherTiming = true;
      void sleep(this.#lab.clock, 0).then(() => this.#lab.bus.publish('rerun.changed', {}));
    } else if (step.call !== 'faults.startStepping' || !step.input.isTurn) {
      const wasAside = this.#isAside;
      this.#isAside = this.#playing === undefined;
      this.#judge.addedCount++;
      // The user's own auto-send must flow.
      if (step.call === 'producers.startAuto') this.#autoSends.release();
      void begun.then((started) => {
        if (started !== null) return;
        this.#judge.addedCount--;
        this.#isAside &&= wasAside;
      });
    }
  }

  /** Returns true if a step of this lab does what a step of the original does. One that starts a changed client does not. */
  #isSameAction(step: ExperimentStep, original: ExperimentStep): boolean {
    const rename = (key: string, value: unknown) =>
      key === 'process' ? this.#toLetter(String(value)) : value;
    return (
      step.call === original.call &&
      isSameData(JSON.parse(JSON.stringify(step.input, rename)), original.input) &&
      (original.started.length === 0 || this.plan.changes.settings.length === 0)
    );
  }

  /** @param begun Set if the user or a timer has already begun the step. */
  async #play(begun?: Begun): Promise<void> {
    const planned = this.#next as PlannedStep;
    const { number, step } = planned;
    if (this.#isOverfull) {
      const reason = labMessage('lab.rerun.overfull');
      this.#judge.played.push({ number, step, outcome: NO_OUTCOME, status: 'skipped', reason });
      return;
    }
    const outOfSync = this.plan.steps[this.#judge.played.length - 1]?.step.outOfSync;
    if (!this.#judge.isChanged && !hasIsrsOf(this.#lab, outOfSync)) this.#judge.hasOtherTiming = true;
    this.#judge.expect(step);
    let reason: Message | undefined;
    if (begun === undefined) {
      this.#isAside = false;
      // This wait cannot have taken longer than the step before.
      await this.#waiter.waitUntil(number - 2, () => this.#applies(step));
      this.#autoSends.begin(step);
      this.#judge.beginStep();
      if (this.#isActive) reason = await this.#perform(step);
    } else this.#adopt(step, await Promise.race([begun, this.#whenStarted(step)]));
    const isUnneeded =
      reason !== undefined && this.#isOptional(step) && isSameOutcome(step.outcome, NO_OUTCOME);
    if (!(await this.#settle(planned))) {
      this.#waiter.hasStalled = true;
      if (!this.#judge.isChanged) reason ??= labMessage('lab.rerun.stalled');
    }
    if (!this.#isActive) return;
    if (this.#isOverfull) return this.#play();
    const busy = this.#lab.recorder.findBusy()?.flatMap((label) => this.#toLetter(label) ?? []) ?? [];
    this.#judge.endStep(planned, isUnneeded ? undefined : reason, isUnneeded, busy);
    this.#judge.noteDeviations(this.#autoSends.listDeviations(step));
    this.#autoSends.release(step);
  }

  /** Returns true for a message, which the other protocol may lack, and for a consumer's commit, which markers alone can make available. */
  #isOptional({ call, input }: ExperimentStep): boolean {
    if (call !== 'producers.commit') return input !== null && 'message' in input;
    return this.#clients.get(input.process)?.settings.consumer?.role === 'consumer';
  }

  /** Returns false while a step's client does not offer its command, or its message does not wait. */
  #applies({ call, input }: ExperimentStep): boolean {
    if (call === 'faults.release' || call === 'faults.timeOut')
      return findMessage(this.#stage, input.message) !== undefined;
    const letter = input !== null && 'process' in input ? input.process : undefined;
    const client = this.#lab.history.processes.find(this.#clients.get(letter ?? '')?.id ?? '', PRESENT);
    const offer = OFFERS[call];
    if (offer === undefined || client === undefined) return true;
    return toProcessView(client, createPresentState(this.#lab)).availableCommands.some(
      (each) => each === offer,
    );
  }

  #lacksRecords(step: ExperimentStep): boolean {
    return lacksRecords(step, this.#clients.get(listActors(step)[0] ?? ''));
  }

  /** Begins a step, and returns the reason if it does not apply. A call that waits for a message or a broker continues. */
  async #perform(step: ExperimentStep): Promise<Message | undefined> {
    if (this.#lacksRecords(step)) {
      this.#judge.hasLackedRecords = true;
      return labMessage('lab.rerun.cutList');
    }
    const { result, begun } = this.#asOwn(() => performStep(this.#stage, step));
    const failure = result.then(
      () => undefined,
      (error: unknown) => describeFailure(error).localizable.message,
    );
    const started = await Promise.race([begun ?? null, this.#whenStarted(step)]);
    this.#adopt(step, started);
    return started === null ? failure : undefined;
  }

  /** Resolves soon for a client's call, which a waiting message can keep open. The lab refuses one at once. */
  #whenStarted({ call }: ExperimentStep): Begun {
    const canWait = call in OFFERS || call === 'producers.killInTransaction';
    return new Promise((resolve) => canWait && this.#lab.clock.schedule(POLL_MS, () => resolve([])));
  }

  #asOwn<Result>(call: () => Result): { readonly result: Result; readonly begun?: Begun } {
    const own = {};
    this.#own = own;
    const result = call();
    this.#own = undefined;
    return { result, ...own };
  }

  /** Gives the letters of a step to the clients that it has started. */
  #adopt(step: ExperimentStep, processIds: readonly string[] | null): void {
    for (const [index, letter] of step.started.entries()) {
      const client = this.#lab.processes.all().find(({ id }) => id === processIds?.[index]);
      this.#clients.delete(letter);
      if (client) this.#clients.set(letter, client);
    }
    this.#autoSends.hold(step);
  }

  /** Waits for the end of a step. Returns false if the lab is still busy after the player's patience. */
  async #settle({ number, step }: PlannedStep): Promise<boolean> {
    const lab = this.#lab;
    const hasWaiting = () => listWaiting(lab, lab.recorder.tracker).length >= step.waiting.length;
    const hasIsrs = () => hasIsrsOf(lab, step.outOfSync);
    let isBehind = false;
    const hasSettled = await this.#waiter.waitUntil(
      number - 1,
      (isQuiet, blocked) => {
        if (this.#deliverUnnamed(step)) return false;
        this.#autoSends.advance(step, isQuiet);
        isBehind = this.#autoSends.isBehind(step, blocked);
        return isQuiet && !isBehind && this.#judge.hasOutcomeOf(step) && hasWaiting() && hasIsrs();
      },
      // The controller takes seconds to notice a paused or lagging broker, and nothing is busy meanwhile.
      () => !isBehind && (hasIsrs() || (this.#isLikelyDifferent && !step.outOfSync)),
    );
    return hasSettled && !isBehind;
  }

  /** Delivers a stepped message that the original did not have here and that no later step names. Returns true if there was one. */
  #deliverUnnamed({ waiting }: ExperimentStep): boolean {
    const later = this.plan.steps
      .slice(this.#judge.played.length + 1)
      .flatMap(({ step: { input } }) => (input !== null && 'message' in input ? input.message : []));
    const isNamed = ({ process, api, phase }: MessageRef) =>
      [...waiting, ...later].some(
        (each) => each.process === this.#toLetter(process) && each.api === api && each.phase === phase,
      );
    const { hold } =
      listWaiting(this.#lab, this.#lab.recorder.tracker).find(
        ({ hold: { fault }, message }) =>
          fault.isStep && this.#toLetter(message.process) && !isNamed(message),
      ) ?? {};
    if (hold)
      this.#asOwn(() =>
        this.#stage.calls['faults.release']({ frame: hold.request.frame, outcome: 'released' }),
      );
    return hold !== undefined;
  }
}
