import { repeat, sleep } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Lab } from '../lab.ts';
import { inheritStepNote } from '../notes/drafts.ts';
import { hasIsrsOf, isIdle, isOverfull, listWaiting } from '../recorder/lab-condition.ts';
import { adoptTopics } from '../recorder/step-topics.ts';
import { digestFindings, listFindings } from '../result/findings.ts';
import { Ledger } from '../result/ledger.ts';
import { readResult } from '../result/read-result.ts';
import { type Rerun, type RerunPlan, toChanges } from '../result/rerun.ts';
import { createSlide } from '../result/result-slide.ts';
import { toResultStep } from '../result/result-step.ts';
import { isSameData } from '../result/same-data.ts';
import { listMoments } from '../views/moments/list-moments.ts';
import { listMomentTopics } from '../views/story/project-story.ts';
import { AutoSends } from './auto-sends.ts';
import { type Begun, Performer } from './performer.ts';
import { StepChecker } from './step-checker.ts';
import { StepWaiter } from './step-waiter.ts';

const LOG_CHECK_MS = 500;

/**
 * Plays a recording in an empty lab, one step at a time. The lab's recorder records this run like any other. After a step, the player waits
 * for conditions: the lab has settled, and has the recorded outcome, waiting messages, ISRs and metadata. If the recording did not wait
 * that long, it waits only for the outcome so far.
 */
export class Player implements Rerun {
  readonly plan: RerunPlan;
  isStopped = false;
  resultStep: StoryStep | undefined;
  readonly #lab: Lab;
  readonly #steps: readonly ExperimentStep[];
  readonly #performer: Performer;
  readonly #ledger: Ledger;
  readonly #autoSends: AutoSends;
  readonly #checker: StepChecker;
  readonly #waiter: StepWaiter;
  /** The position after which each played step began. */
  readonly #seqs: Seq[] = [];
  #playing: Promise<void> | undefined;
  /** The number of the user's own commands, also after the end. */
  #addedCount = 0;
  /** True while the outcomes belong to a command of the user's own. */
  #isAside = false;
  #isOverfull = false;
  #newTimeout: RerunView['newTimeout'] = null;
  #end: RerunView['end'] = null;

  constructor(lab: Lab, calls: LabHandlers, plan: RerunPlan) {
    this.plan = plan;
    this.#lab = lab;
    this.#steps = plan.experiment.steps;
    this.#ledger = new Ledger(lab);
    this.#checker = new StepChecker(plan.experiment);
    this.#performer = new Performer(lab, calls, plan, {
      onOtherStep: (step, begun) => this.#onOtherStep(step, begun),
      onOutcome: (change) => this.#checker.observe(change, !this.#isAside),
    });
    this.#autoSends = new AutoSends(lab.clock, this.#performer.clients);
    this.#waiter = new StepWaiter(this.#performer, {
      steps: this.#steps,
      isActive: () => this.#isActive,
      hasDeviated: () => this.#hasDeviated,
    });
    lab.scope.add(repeat(lab.clock, LOG_CHECK_MS, () => this.#limitLogs()));
    this.#run(async () => {
      while (this.#isActive && (this.#next?.number ?? Infinity) < plan.firstStop) await this.#play();
    });
  }

  describe(): RerunView {
    return {
      title: this.plan.title,
      stepCount: this.#steps.length,
      addedCount: this.#addedCount,
      played: [...this.#checker.played],
      next: this.#next ?? null,
      isBusy: this.#playing !== undefined,
      processIds: Object.fromEntries([...this.#performer.clients].map(([letter, { id }]) => [letter, id])),
      newTimeout: this.#newTimeout,
      end: this.#end,
    };
  }

  readBase(): Experiment['base'] {
    const { comparison } = this.plan;
    if (!comparison || !this.#end || this.#addedCount > 0) return undefined;
    const { base, numbers, changes } = comparison;
    const own = this.#lab.recorder.read().steps;
    const steps = base.experiment.steps.map((step, index) => {
      const seq = this.#seqs[numbers.findIndex((number) => number > index)] ?? this.#end?.seq ?? 0;
      return { ...step, seq, topics: adoptTopics(step.topics, own, seq) };
    });
    return { experiment: { ...base.experiment, steps }, changes: toChanges(changes) };
  }

  async next(number: number): Promise<void> {
    if (this.#playing === undefined && this.#isActive && this.#next?.number === number)
      this.#run(() => this.#play());
    await this.#playing;
  }

  stop(): void {
    this.isStopped = true;
    this.#ledger.close();
    this.#autoSends.release();
    this.#lab.bus.publish('rerun.changed', {});
  }

  get #next(): NonNullable<RerunView['next']> | undefined {
    const { length } = this.#checker.played;
    const step = this.#steps[length];
    return step && { number: length + 1, step };
  }

  get #isActive(): boolean {
    return !this.isStopped && !this.#lab.isStopped;
  }

  get #hasDeviated(): boolean {
    return this.#addedCount > 0 || this.#newTimeout !== null || this.#checker.hasDeviated;
  }

  #limitLogs(): void {
    if (this.#isOverfull || !this.#isActive || !isOverfull(this.#lab)) return;
    this.#isOverfull = true;
    for (const client of this.#lab.processes.all()) void client.kill();
  }

  #run(play: () => Promise<void>): void {
    const { bus, clock } = this.#lab;
    // A step that the user or a timer has begun arrives during an event, which must reach its other subscribers first.
    this.#playing = sleep(clock, 0)
      .then(() => bus.publish('rerun.changed', {}))
      .then(play)
      .then(() => (this.#isActive && this.#next === undefined ? this.#finish() : undefined))
      .finally(() => {
        this.#playing = undefined;
        if (this.#isActive) bus.publish('rerun.changed', {});
      });
  }

  /** Ends on the comparison if this run's own result is the predicted one, and otherwise on that result. */
  async #finish(): Promise<void> {
    const lab = this.#lab;
    const { comparison, experiment, isOriginal } = this.plan;
    lab.stateReporter.flush();
    const seq = lab.history.last;
    const { hasRecordedSum } = this.#checker;
    const base = comparison?.base.experiment ?? experiment;
    const reading = readResult(
      lab,
      this.#ledger,
      this.#performer.toLetter,
      base,
      new Task({ clock: lab.clock }),
    );
    this.#autoSends.release();
    const result = await reading;
    const findings = listFindings(result);
    const isAsExpected = comparison ? digestFindings(findings) === comparison.digest : hasRecordedSum;
    const remarks = isAsExpected ? (isOriginal ? (['repeated'] as const) : []) : (['deviated'] as const);
    const own = createSlide(
      { result, findings },
      { changes: comparison?.changes, omissions: experiment.omissions, remarks },
    );
    const predicted = comparison?.slide;
    const quotedTopics = [...own.quotedTopics, ...(predicted?.quotedTopics ?? [])];
    const slide = predicted && isAsExpected ? predicted : { ...own, quotedTopics };
    const { en, ko } = slide.text;
    this.resultStep = toResultStep(slide, lab.history, seq);
    this.#end = { seq, isAsExpected, headline: { en: en.headline, ko: ko.headline } };
  }

  #onOtherStep(step: ExperimentStep, begun: Begun): void {
    const next = this.#isActive ? this.#next : undefined;
    if (next && this.#playing === undefined && this.#isSameAction(step, next.step)) {
      this.#isAside = false;
      this.#begin(next.step);
      this.#run(() => this.#play(begun));
    } else if (step.origin === 'timer') {
      if (next) this.#newTimeout ??= { number: next.number, step };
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

  /** Returns true if a step of this lab does what a step of the recording does. */
  #isSameAction(step: ExperimentStep, recorded: ExperimentStep): boolean {
    const rename = (key: string, value: unknown) =>
      key === 'process' ? this.#performer.toLetter(String(value)) : value;
    return (
      step.call === recorded.call &&
      isSameData(JSON.parse(JSON.stringify(step.input, rename)), recorded.input)
    );
  }

  #begin(step: ExperimentStep): void {
    this.#seqs[this.#checker.played.length] = this.#lab.history.last;
    this.#autoSends.begin(step);
    this.#checker.beginStep();
  }

  /** @param begun Set if the user or a timer has already begun the step. */
  async #play(begun?: Begun): Promise<void> {
    const { number, step } = this.#next as NonNullable<RerunView['next']>;
    const performer = this.#performer;
    this.#checker.expect(step);
    let reason: Message | undefined;
    if (begun !== undefined) await performer.adopt(step, begun);
    else if (!this.#isOverfull) {
      this.#isAside = false;
      // This wait cannot have taken longer than the step before.
      await this.#waiter.waitUntil(number - 2, () => performer.applies(step));
      this.#begin(step);
      if (performer.lacksRecords(step)) reason = labMessage('lab.rerun.cutList');
      else if (this.#isActive) reason = await performer.perform(step);
    }
    this.#autoSends.hold(step);
    const isUnneeded = reason !== undefined && performer.isOptional(step);
    if (!this.#isOverfull && !(await this.#settle(step, number - 1))) {
      this.#waiter.hasStalled = true;
      reason ??= labMessage('lab.rerun.stalled');
    }
    if (!this.#isActive) return;
    if (this.#isOverfull) this.#checker.endStep(step, labMessage('lab.rerun.overfull'));
    else this.#checker.endStep(step, isUnneeded ? undefined : reason, isUnneeded);
    this.#autoSends.release(step);
    this.#inheritNotes(number);
  }

  /** Waits for the end of a step. Returns false if the lab is still busy after the player's patience. */
  async #settle(step: ExperimentStep, index: number): Promise<boolean> {
    const lab = this.#lab;
    const { tracker } = lab.recorder;
    const hasIsrs = () => hasIsrsOf(lab, step.outOfSync);
    const hasCondition = () =>
      listWaiting(lab, tracker).length >= step.waiting.length &&
      hasIsrs() &&
      // The result also has what the consumers of an auto-send receive.
      (index < this.#steps.length - 1 || step.busy !== undefined || isIdle(lab, tracker));
    let isBehind = false;
    const hasSettled = await this.#waiter.waitUntil(
      index,
      (isQuiet) => {
        if (this.#performer.deliverUnnamed(index)) return false;
        this.#autoSends.advance(step, isQuiet);
        isBehind = this.#autoSends.isBehind(step) || this.#performer.awaitsMetadata(step);
        return isQuiet && !isBehind && this.#checker.hasOutcomeOf(step) && hasCondition();
      },
      // The controller takes seconds to notice a paused or lagging broker, and nothing is busy meanwhile.
      () => !isBehind && (hasIsrs() || (this.#hasDeviated && !step.outOfSync)),
    );
    return hasSettled && !isBehind;
  }

  /** Pins the notes of a step that has ended to the same moment as before, or else to the latest that no export has without their topics. */
  #inheritNotes(number: number): void {
    const { history } = this.#lab;
    for (const { text, moment: name, topics } of this.plan.notes.filter((note) => note.number === number)) {
      const moments = listMoments(history).filter((moment) => {
        const own = listMomentTopics(moment);
        return topics.length === 0 || (own.length > 0 && own.every((topic) => topics.includes(topic)));
      });
      const sinceSeq = this.#seqs[number - 1] ?? 0;
      const moment = moments.find((each) => each.name === name && each.startSeq > sinceSeq) ?? moments.at(-1);
      const seq = moment?.startSeq ?? (topics.length === 0 ? history.last : undefined);
      if (seq !== undefined) ignoreDiskError(() => inheritStepNote(this.#lab, { seq, text }));
    }
  }
}
