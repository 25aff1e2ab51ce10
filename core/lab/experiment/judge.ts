import type { Message } from '#core/base/message.ts';
import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import type { PlayedStep, RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import { addOutcomes, hasReached, isSameOutcome, NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { AutoSendFates } from './auto-send-fates.ts';
import type { Deviation } from './auto-sends.ts';
import { Races } from './races.ts';
import { listChangedClients, type PlannedStep, type RerunPlan } from './rerun.ts';
import { canComeFromBatches, findUnrepeatedCause } from './unrepeated-cause.ts';

/**
 * Compares the outcomes of a run that is being played with the original's, and decides whether a difference can come from timing or from
 * something that is not repeated. A step that was unsettled in the original is compared together with the next one that had settled.
 */
export class Judge {
  readonly played: PlayedStep[] = [];
  /** The number of the user's own commands. */
  addedCount = 0;
  /** Set once time alone has done something that it did not do in the original: a timeout, an ISR change, or the progress of an auto-send. */
  hasOtherTiming = false;
  /** Set once a step has needed records that the plan lacks. */
  hasLackedRecords = false;
  /** Set once records without a key have gone to a topic with several partitions. */
  hasKeylessRecords = false;
  readonly #plan: RerunPlan;
  readonly #fates: AutoSendFates;
  readonly #races: Races;
  /** The outcomes since the last comparison, in the original and now, and of the latest step alone. */
  #expected = NO_OUTCOME;
  #observed = NO_OUTCOME;
  #latest = NO_OUTCOME;
  /** True once a step was unsettled in the original, so that a difference can come from the pace of the steps. */
  #isPaced = false;

  constructor(plan: RerunPlan) {
    this.#plan = plan;
    this.#fates = new AutoSendFates(plan);
    this.#races = new Races(plan);
  }

  get isChanged(): boolean {
    const { settings, transactionVersion } = this.#plan.changes;
    return settings.length > 0 || transactionVersion !== null || !this.#hasSameSteps;
  }

  /** The verdict on the steps so far. */
  get verdict(): NonNullable<RerunView['end']>['verdict'] {
    const status = this.played.find((each) => each.status !== 'same' && each.status !== 'unneeded')?.status;
    if (status === 'differs' || status === 'timing') return status;
    return status === 'skipped' ? 'incomplete' : 'same';
  }

  get #hasSameSteps(): boolean {
    return this.#plan.changes.unticked.length + this.addedCount === 0;
  }

  get #isAtLastStep(): boolean {
    return this.played.length === this.#plan.steps.length - 1;
  }

  /** Adds the outcome that the next step had in the original. */
  expect({ outcome }: ExperimentStep): void {
    this.#expected = addOutcomes(this.#expected, outcome);
  }

  /** Gives what follows to the next step. */
  beginStep(): void {
    this.#latest = NO_OUTCOME;
  }

  /** Adds an outcome of this run. Between two steps, it belongs to the earlier. */
  observe(change: Outcome, isPlaying: boolean): void {
    this.#fates.observe(Math.max(0, this.played.length - Number(!isPlaying)), change.records);
    this.#observed = addOutcomes(this.#observed, change);
    this.#latest = addOutcomes(this.#latest, change);
  }

  /** Returns true if the step that is playing has the original's outcome, or at least that if it was unsettled. */
  hasOutcomeOf({ autoSends, busy }: ExperimentStep): boolean {
    // An auto-send is not waited for, but driven.
    const records = this.#expected.records.filter(
      (row) => !row.isUncounted || !autoSends?.some(({ process }) => process === row.process),
    );
    return (
      hasReached(this.#observed, { ...this.#expected, records }) &&
      (busy !== undefined || isSameOutcome(this.#observed, this.#expected)) &&
      !(this.#isAtLastStep && this.#fates.findDifference(this.#hasSameSteps)?.isMissing)
    );
  }

  /**
   * Ends the step that is playing.
   * @param reason Why it failed, if it did.
   * @param isUnneeded True if this run has no use for it.
   * @param busy The letters of the clients that are still at work in this run.
   */
  endStep(
    { number, step }: PlannedStep,
    reason: Message | undefined,
    isUnneeded: boolean,
    busy: readonly string[],
  ): void {
    this.#isPaced ||= step.busy !== undefined;
    this.#races.follow(step, busy);
    const [expected, outcome] = [this.#expected, this.#observed];
    const isSame = isSameOutcome(expected, outcome);
    const isMerged = step.call === 'producers.send' && !isSameOutcome(expected, step.outcome);
    const isDeferred = reason === undefined && step.busy !== undefined && !this.#isAtLastStep && !isSame;
    if (!isDeferred) {
      // A client that is still at work can yet throw the exception of an error that it has got.
      const errors = isSame ? expected.errors.filter(({ process }) => step.busy?.includes(process)) : [];
      this.#expected = { ...NO_OUTCOME, errors };
      this.#observed = this.#expected;
    }
    this.played.push(
      isDeferred || (reason === undefined && isSame)
        ? { number, step, outcome: this.#latest, status: isUnneeded ? 'unneeded' : 'same' }
        : {
            number,
            step: { ...step, outcome: expected, ...(isMerged && { hasEarlierRecords: true }) },
            outcome,
            ...this.#explain(number, expected, outcome, reason),
          },
    );
  }

  /** Notes how the auto-sends ended the last step, which affects the later ones. */
  noteDeviations(deviations: readonly Deviation[]): void {
    // Other steps, or another transactional ID, make a producer continue elsewhere by themselves.
    const isExpected = !this.#hasSameSteps || listChangedClients(this.#plan, 'transactional.id').length > 0;
    this.hasLackedRecords ||= deviations.includes('cut');
    this.hasOtherTiming ||= deviations.includes('late') || (deviations.includes('misplaced') && !isExpected);
  }

  /** Call it after the last step. If all steps agree, it marks the one from which auto-sent records ended differently, and counts them there. */
  compareFates(): void {
    const found = this.verdict === 'same' && this.#fates.findDifference(this.#hasSameSteps);
    const played = found && this.played[found.index];
    if (!found || !played) return;
    const count = (outcome: Outcome, rows: readonly RecordChange[]): Outcome => ({
      ...outcome,
      records: [
        ...outcome.records.filter(({ isUncounted }) => !isUncounted),
        ...rows.map(({ isUncounted: _, ...row }) => row),
      ],
    });
    const [expected, outcome] = [
      count(played.step.outcome, found.original),
      count(played.outcome, found.observed),
    ];
    const isTiming = this.hasOtherTiming || !this.isChanged || !found.isCertain;
    // Only losses and duplicates depend on the partition.
    const dependsOnPartition = [...found.original, ...found.observed].some(({ copies }) => copies !== 1);
    const cause = this.#findCause(dependsOnPartition && this.#canComeFromPartitions(expected, outcome));
    this.played[found.index] = {
      ...played,
      step: { ...played.step, outcome: expected },
      outcome,
      ...(cause
        ? { status: 'skipped', reason: labMessage(`lab.rerun.${cause}`) }
        : { status: isTiming ? 'timing' : 'differs' }),
    };
  }

  /** Returns the reason why a difference in the records cannot be attributed to a change, if there is one. */
  #findCause(isKeyless: boolean): 'cutList' | 'keyless' | undefined {
    if (this.hasLackedRecords) return 'cutList';
    return isKeyless ? 'keyless' : undefined;
  }

  #canComeFromPartitions(expected: Outcome, observed: Outcome): boolean {
    const changes = { ...this.#plan.changes, addedCount: this.addedCount };
    return this.hasKeylessRecords && canComeFromBatches(changes, expected, observed);
  }

  /** Returns the status of a step that failed or has another outcome. */
  #explain(
    number: number,
    expected: Outcome,
    observed: Outcome,
    reason: Message | undefined,
  ): Pick<PlayedStep, 'status' | 'reason'> {
    const { experiment } = this.#plan;
    const isLoose = this.#isPaced || experiment.omissions.includes('autoSend');
    const isRaced = this.#races.canExplain(expected, observed);
    if (this.hasOtherTiming || isRaced || (!this.isChanged && isLoose)) return { status: 'timing', reason };
    // A change can make a command unavailable, as when an abortable error leaves nothing to commit.
    if (isSameOutcome(expected, observed) || (reason !== undefined && !this.isChanged))
      return { status: 'skipped', reason };
    const cause =
      this.#findCause(this.#canComeFromPartitions(expected, observed)) ??
      findUnrepeatedCause(experiment, number, this.isChanged);
    return cause
      ? { status: 'skipped', reason: labMessage(`lab.rerun.${cause}`) }
      : { status: 'differs', reason };
  }
}
