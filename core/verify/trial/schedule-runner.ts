import type { FaultInjector } from '#core/faults/fault-injector.ts';
import { createFaultInjector } from '#core/lab/sandbox/create-fault-injector.ts';
import type { Schedule, ScheduledFault } from '#core/lab-api/views/verify-views.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import type { Baseline } from '../baseline.ts';
import { toPointKey } from '../fault-points.ts';
import {
  FAULTS,
  hasTrait,
  isKillAfterCommit,
  type RequestTrigger,
  releasesInput,
  startsWithBacklog,
} from '../faults/fault-table.ts';
import { DELAY_MS, Injection } from '../faults/injection.ts';
import { getLastStep } from '../workload.ts';
import { InputStep } from './input-step.ts';
import type { Trial } from './trial.ts';

/** A fault that has been injected, and the position of the history at which it began. */
export interface InjectedFault {
  readonly fault: ScheduledFault;
  readonly seq: number;
}

/** The faults of a schedule that were injected. */
export interface ScheduleOutcome {
  readonly injected: readonly InjectedFault[];
  /** Set if any was not. */
  readonly missed: 'notReached' | 'notApplicable' | undefined;
  /** True if any began, even one that proved to be not applicable. */
  readonly hasBegun: boolean;
}

/** Feeds a trial's input step by step and injects the faults of a schedule. */
export class ScheduleRunner {
  readonly #trial: Trial;
  readonly #baseline: Baseline;
  readonly #injector: FaultInjector;
  readonly #injected: InjectedFault[] = [];
  #missed: ScheduleOutcome['missed'];
  #hasBegun = false;

  constructor(trial: Trial, baseline: Baseline) {
    this.#trial = trial;
    this.#baseline = baseline;
    this.#injector = createFaultInjector(
      trial.lab,
      (clientId, { api }, response) =>
        clientId !== trial.current.clientId || (api === Fetch && !hasRecords(response)),
    );
  }

  /**
   * Resolves once all faults have ended and the last step is released.
   * @throws {MessageError} If a fault needs a second instance, and none can run.
   */
  async run(schedule: Schedule): Promise<ScheduleOutcome> {
    const trial = this.#trial;
    const lastStep = getLastStep(trial.context.workload);
    await trial.start();
    for (let number = 1; number < lastStep; number++) {
      const step = new InputStep(trial, this.#baseline, number);
      const faults = schedule.filter((fault) => fault.step === number);
      trial.resetQuiet();
      await Promise.all([this.#injectDuringStep(step, faults), this.#release(step, faults)]);
      await step.waitForEnd(this.#injected.length > 0);
    }
    await trial.release(lastStep);
    return {
      injected: this.#injected.toSorted((a, b) => a.seq - b.seq),
      missed: this.#missed,
      hasBegun: this.#hasBegun,
    };
  }

  async #release(step: InputStep, faults: Schedule): Promise<void> {
    if (step.number === 1) await this.#trial.waitUntilReading(this.#baseline.partitions.length);
    for (const fault of faults.filter(releasesInput)) await this.#inject(step, fault);
    const backlogCount = faults.some(startsWithBacklog) ? this.#baseline.backlog.count : 0;
    await this.#trial.release(step.number, { backlogCount });
  }

  async #injectDuringStep(step: InputStep, faults: Schedule): Promise<void> {
    for (const fault of faults.filter((each) => !releasesInput(each))) {
      await this.#inject(step, fault);
      this.#injector.clear();
    }
  }

  async #inject(step: InputStep, fault: ScheduledFault): Promise<void> {
    const definition = FAULTS[fault.kind];
    const injection = new Injection(fault, step, this.#injector);
    if (definition.at !== 'request' || (await waitForRequest(injection, definition)))
      await definition.run?.(injection);
    const { outcome, hasBegun } = injection;
    this.#hasBegun ||= hasBegun;
    if (typeof outcome === 'number') this.#injected.push({ fault, seq: outcome });
    else if (this.#missed !== 'notReached') this.#missed = outcome;
    this.#trial.resetQuiet();
  }
}

/** Adds a fault's rule, and returns whether it has applied to a request. */
async function waitForRequest(injection: Injection, { toAction }: RequestTrigger): Promise<boolean> {
  const { trial, baseline, step, fault, injector, match } = injection;
  const unsubscribe = trial.lab.bus.subscribe(({ type }) => {
    if (type !== 'fault.applied') return;
    injection.begin();
    // The fault's action follows a poll, which can start `--read` and take longer than the application's write.
    if (isKillAfterCommit(fault)) injection.instance.sendKill();
  });
  injector.add({
    match,
    action: toAction(fault),
    when: hasTrait('lasting', fault) ? { kind: 'always' } : { kind: 'nth', n: fault.nth },
  });
  const isRegular = baseline.regularPoints.has(toPointKey(fault));
  const isOver = () => !isRegular && step.hasOutput && trial.isConfirmed && trial.quietMs > DELAY_MS;
  // The backlog lasts for one period of an automatic commit, so it is saved for the period before the fault.
  if (fault.nth > 1)
    await trial.waitUntil(() => injection.hasBegun || step.isPartlyConfirmed, baseline.patienceMs);
  await step.flowUntil(() => injection.hasBegun || isOver()).finally(unsubscribe);
  if (!injection.hasBegun && !isRegular) injection.abandon();
  return injection.hasBegun;
}

function hasRecords(response: Exchange['request'] | undefined): boolean {
  const { responses = [] } = (response ?? {}) as Partial<ResponseData<typeof Fetch>>;
  return responses.some(({ partitions }) => partitions.some(({ records }) => records?.length));
}
