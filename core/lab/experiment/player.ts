import { repeat, sleep } from '#core/base/clock.ts';
import type { Message } from '#core/base/message.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import { listActors, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { PlayedStep, RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import {
  addOutcomes,
  hasReached,
  isSameOutcome,
  NO_OUTCOME,
  renameClients,
} from '#core/lab-api/experiment/outcome.ts';
import type { MessageRef } from '#core/lab-api/experiment/step-inputs.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { describeFailure } from '../describe-failure.ts';
import type { Lab } from '../lab.ts';
import { createPresentState } from '../sources/lab-state.ts';
import { toProcessView } from '../views/process-views.ts';
import { AutoSendFates, type FateDifference } from './auto-send-fates.ts';
import { AutoSends } from './auto-sends.ts';
import { lacksRecords } from './cut-lists.ts';
import { hasIsrsOf, listWaiting, measureLogs } from './lab-condition.ts';
import { findMessage, performStep, type Stage } from './perform-step.ts';
import type { Rerun, RerunPlan } from './rerun.ts';
import { isSameData } from './same-data.ts';
import { findUnrepeatedCause } from './unrepeated-cause.ts';

const POLL_MS = 10;
/** An experiment from a file can turn retention off and start an auto-send. */
const LOG_LIMIT = { bytes: 2 ** 30, checkMs: 500 };
/**
 * How long a settled lab may take to show an expected outcome, because a request without a waiting sender keeps nothing busy. It is
 * short where another outcome is likely.
 */
const GRACE_MS = { unchanged: 8_000, changed: 600 };
/** How long a step may keep the lab busy beyond the time that it had in the original, and at most. The latter exceeds `delivery.timeout.ms`. */
const PATIENCE_MS = { extra: 30_000, max: 150_000, afterStall: 3_000 };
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
 * Plays an experiment in an empty lab, one step at a time, and compares the outcomes. The lab's recorder records this run like any
 * other, and tells the player of every step and outcome. After a step, the player waits for conditions: the lab has settled, and has
 * the original's outcome, waiting messages and ISRs. If the user did not wait that long in the original, it waits only for the
 * outcome so far, and compares the steps together at the next one that had settled.
 */
export class Player implements Rerun {
  readonly plan: RerunPlan;
  isStopped = false;
  readonly #lab: Lab;
  readonly #stage: Stage;
  readonly #clients = new Map<string, LabProcess>();
  readonly #autoSends: AutoSends;
  readonly #fates: AutoSendFates;
  readonly #played: PlayedStep[] = [];
  #playing: Promise<void> | undefined;
  /** Set while the player calls a handler, which tells the recorder at once. */
  #own: { begun?: Begun } | undefined;
  /** The outcomes since the last comparison, in the original and now, and of the latest step alone. */
  #expected = NO_OUTCOME;
  #observed = NO_OUTCOME;
  #latest = NO_OUTCOME;
  /** True while the outcomes belong to a command of the user's own. */
  #isAside = false;
  /** True once a step was unsettled in the original, so that a difference can come from the pace of the steps. */
  #isPaced = false;
  /** True once time alone has done something that it did not do in the original: a timeout, an ISR change, or the progress of an auto-send. */
  #hasOtherTiming = false;
  #hasStalled = false;
  #isOverfull = false;
  /** True once a step has needed records that the plan lacks. */
  #hasLackedRecords = false;
  #addedCount = 0;
  #newTimeout: RerunView['newTimeout'] = null;
  #end: RerunView['end'] = null;

  constructor(lab: Lab, calls: LabHandlers, plan: RerunPlan) {
    this.plan = plan;
    this.#lab = lab;
    this.#autoSends = new AutoSends(lab.clock, this.#clients);
    this.#fates = new AutoSendFates(plan);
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
      changes: { ...changes, addedCount: this.#addedCount },
      omissions: experiment.omissions,
      stepCount: experiment.steps.length,
      played: [...this.#played],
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

  get #next(): RerunPlan['steps'][number] | undefined {
    return this.plan.steps[this.#played.length];
  }

  get #isAtLastStep(): boolean {
    return this.#played.length === this.plan.steps.length - 1;
  }

  get #isActive(): boolean {
    return !this.isStopped && !this.#lab.isStopped;
  }

  get #isChanged(): boolean {
    const { settings, transactionVersion, unticked } = this.plan.changes;
    return settings.length + unticked.length + this.#addedCount > 0 || transactionVersion !== null;
  }

  get #isLikelyDifferent(): boolean {
    return this.#isChanged || this.#judge() !== 'same';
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
          if (this.#judge() === 'same') this.#compareFates();
          stateReporter.flush();
          this.#end = { verdict: this.#judge(), seq: history.last };
        }
        bus.publish('rerun.changed', {});
      });
  }

  #judge(): NonNullable<RerunView['end']>['verdict'] {
    const status = this.#played.find((each) => each.status !== 'same' && each.status !== 'unneeded')?.status;
    if (status === 'differs' || status === 'timing') return status;
    return status === 'skipped' ? 'incomplete' : 'same';
  }

  #findOtherFate(): FateDifference | undefined {
    return this.#fates.findDifference(this.plan.changes.unticked.length + this.#addedCount === 0);
  }

  /** Marks the step from which auto-sent records ended differently, and counts them there. */
  #compareFates(): void {
    const found = this.#findOtherFate();
    const played = found && this.#played[found.index];
    if (!found || !played) return;
    const count = (outcome: Outcome, rows: readonly RecordChange[]): Outcome => ({
      ...outcome,
      records: [
        ...outcome.records.filter(({ isUncounted }) => !isUncounted),
        ...rows.map(({ isUncounted: _, ...row }) => row),
      ],
    });
    const isTiming = this.#hasOtherTiming || !this.#isChanged || !found.isCertain;
    this.#played[found.index] = {
      ...played,
      step: { ...played.step, outcome: count(played.step.outcome, found.original) },
      outcome: count(played.outcome, found.observed),
      ...(this.#hasLackedRecords
        ? { status: 'skipped', reason: labMessage('lab.rerun.cutList') }
        : { status: isTiming ? 'timing' : 'differs' }),
    };
  }

  #toLetter = (label: string): string | undefined =>
    [...this.#clients].findLast(([, client]) => client.label === label)?.[0];

  #onOutcome(change: Partial<Outcome>): void {
    if (this.#isAside) return;
    const renamed = renameClients(change, this.#toLetter);
    this.#fates.observe(Math.max(0, this.#played.length - Number(!this.#playing)), renamed.records);
    this.#observed = addOutcomes(this.#observed, renamed);
    this.#latest = addOutcomes(this.#latest, renamed);
  }

  #onStep(step: ExperimentStep, begun: Begun): void {
    const next = this.#next;
    if (this.#own) this.#own.begun = begun;
    if (this.#own || next === undefined) return;
    if (this.#playing === undefined && this.#isSameAction(step, next.step)) {
      this.#isAside = false;
      this.#latest = NO_OUTCOME;
      this.#hasLackedRecords ||= this.#lacksRecords(next.step);
      this.#autoSends.begin(next.step);
      this.#run(() => this.#play(begun));
    } else if (step.origin === 'timer') {
      this.#newTimeout ??= { number: next.number, step };
      this.#hasOtherTiming = true;
      void sleep(this.#lab.clock, 0).then(() => this.#lab.bus.publish('rerun.changed', {}));
    } else if (step.call !== 'faults.startStepping' || !step.input.isTurn) {
      const wasAside = this.#isAside;
      this.#isAside = this.#playing === undefined;
      this.#addedCount++;
      // The user's own auto-send must flow.
      if (step.call === 'producers.startAuto') this.#autoSends.release();
      void begun.then((started) => {
        if (started !== null) return;
        this.#addedCount--;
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
    const { number, step } = this.#next as RerunPlan['steps'][number];
    if (this.#isOverfull) {
      const reason = labMessage('lab.rerun.overfull');
      this.#played.push({ number, step, outcome: NO_OUTCOME, status: 'skipped', reason });
      return;
    }
    const outOfSync = this.plan.steps[this.#played.length - 1]?.step.outOfSync;
    if (!this.#isChanged && !hasIsrsOf(this.#lab, outOfSync)) this.#hasOtherTiming = true;
    this.#expected = addOutcomes(this.#expected, step.outcome);
    let reason: Message | undefined;
    if (begun === undefined) {
      this.#isAside = false;
      await this.#waitUntil(() => this.#applies(step), true);
      this.#autoSends.begin(step);
      this.#latest = NO_OUTCOME;
      if (this.#isActive) reason = await this.#perform(step);
    } else this.#adopt(step, await Promise.race([begun, this.#whenStarted(step)]));
    const isUnneeded =
      reason !== undefined && this.#isOptional(step) && isSameOutcome(step.outcome, NO_OUTCOME);
    if (!(await this.#settle(step))) {
      this.#hasStalled = true;
      if (!this.#isChanged) reason ??= labMessage('lab.rerun.stalled');
    }
    if (!this.#isActive) return;
    if (this.#isOverfull) return this.#play();
    this.#played.push({
      number,
      ...this.#compare(number, step, isUnneeded ? undefined : reason, isUnneeded),
    });
    for (const { isAtListCut } of this.#autoSends.listMisplaced(step)) {
      this.#hasLackedRecords ||= isAtListCut;
      this.#hasOtherTiming ||= !isAtListCut;
    }
    this.#autoSends.release(step);
  }

  #compare(
    number: number,
    step: ExperimentStep,
    reason: Message | undefined,
    isUnneeded: boolean,
  ): Omit<PlayedStep, 'number'> {
    const [expected, outcome] = [this.#expected, this.#observed];
    this.#isPaced ||= step.busy !== undefined;
    const hasAutoSend = this.plan.experiment.omissions.includes('autoSend');
    const isTiming = this.#hasOtherTiming || (!this.#isChanged && (this.#isPaced || hasAutoSend));
    const isSame = isSameOutcome(expected, outcome);
    const agreed = isUnneeded ? 'unneeded' : 'same';
    if (reason === undefined && step.busy && !this.#isAtLastStep && !isSame)
      return { step, outcome: this.#latest, status: agreed };
    // A client that is still at work can yet throw the exception of an error that it has got.
    const errors =
      step.busy && isSame ? expected.errors.filter(({ process }) => step.busy?.includes(process)) : [];
    this.#expected = { ...NO_OUTCOME, errors };
    this.#observed = this.#expected;
    if (reason === undefined && isSame) return { step, outcome: this.#latest, status: agreed };
    // A change can make a command unavailable, as when an abortable error leaves nothing to commit.
    const isDifference = !isSame && (reason === undefined || this.#isChanged);
    const cause =
      isDifference &&
      !isTiming &&
      (this.#hasLackedRecords
        ? 'cutList'
        : findUnrepeatedCause(this.plan.experiment, number, this.#isChanged));
    const status = isTiming ? 'timing' : isDifference && !cause ? 'differs' : 'skipped';
    return {
      step: { ...step, outcome: expected },
      outcome,
      status,
      reason: cause ? labMessage(`lab.rerun.${cause}`) : reason,
    };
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
      this.#hasLackedRecords = true;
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
  async #settle(step: ExperimentStep): Promise<boolean> {
    const lab = this.#lab;
    // An auto-send from a list is not waited for, but driven.
    const isAwaited = ({ process, isUncounted }: RecordChange) =>
      !isUncounted || this.#clients.get(process)?.settings.list === undefined;
    const isReached = () =>
      hasReached(this.#observed, { ...this.#expected, records: this.#expected.records.filter(isAwaited) }) &&
      !(this.#isAtLastStep && this.#findOtherFate()?.isMissing) &&
      listWaiting(lab, lab.recorder.tracker).length >= step.waiting.length;
    const hasIsrs = () => hasIsrsOf(lab, step.outOfSync);
    const isBehind = () => this.#autoSends.isBehind(step);
    const hasSettled = await this.#waitUntil(
      (isQuiet) => {
        if (this.#deliverUnnamed(step)) return false;
        this.#autoSends.advance(step, isQuiet);
        return (
          !isBehind() &&
          isReached() &&
          hasIsrs() &&
          isQuiet &&
          (step.busy !== undefined || isSameOutcome(this.#observed, this.#expected))
        );
      },
      false,
      // The controller takes seconds to notice a paused or lagging broker, and nothing is busy meanwhile.
      () => !isBehind() && (hasIsrs() || (this.#isLikelyDifferent && !step.outOfSync)),
    );
    return hasSettled && !isBehind();
  }

  /**
   * Waits for a condition, or until the lab has been settled for the grace period. Returns false if neither happens in time.
   * @param isMet Is told whether only the clients are at work that were in the original.
   * @param isBefore True before the next step, whose wait cannot have taken longer than the step before it.
   */
  async #waitUntil(
    isMet: (isQuiet: boolean) => boolean,
    isBefore: boolean,
    canGiveUp = () => true,
  ): Promise<boolean> {
    const { clock, recorder } = this.#lab;
    const { steps } = this.plan.experiment;
    const index = (this.#next?.number ?? 0) - (isBefore ? 2 : 1);
    const tookMs = Math.max(0, (steps[index + 1]?.atMs ?? Infinity) - (steps[index]?.atMs ?? Infinity) || 0);
    const graceMs = this.#isLikelyDifferent ? GRACE_MS.changed : GRACE_MS.unchanged;
    const patienceMs = this.#hasStalled
      ? PATIENCE_MS.afterStall
      : Math.min(tookMs + PATIENCE_MS.extra, PATIENCE_MS.max);
    // Counting polls instead of reading the clock keeps a stalled machine or a sleeping laptop from using up the time.
    let settledMs = 0;
    let quietMs = 0;
    for (let waitedMs = 0; this.#isActive && waitedMs < patienceMs; waitedMs += POLL_MS) {
      const busy = recorder.findBusy();
      const isAsThen =
        busy?.every((label) => steps[index]?.busy?.includes(this.#toLetter(label) ?? '')) ?? true;
      settledMs = busy === undefined ? settledMs + POLL_MS : 0;
      quietMs = isAsThen ? quietMs + POLL_MS : 0;
      if (isMet(quietMs > 2 * POLL_MS) || (settledMs > graceMs && canGiveUp())) return true;
      await sleep(clock, POLL_MS);
    }
    return quietMs > 0;
  }

  /** Delivers a stepped message that the original did not have here and that no later step names. Returns true if there was one. */
  #deliverUnnamed({ waiting }: ExperimentStep): boolean {
    const later = this.plan.steps
      .slice(this.#played.length + 1)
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
