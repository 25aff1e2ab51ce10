import { SvelteSet } from 'svelte/reactivity';
import type { Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { isSend, listActors } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { StepCall } from '#core/lab-api/experiment/step-inputs.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';

/** The commands that only prepare an experiment, if they come before any other. */
const SETUP_CALLS: readonly StepCall[] = [
  'topics.create',
  'topics.configure',
  'producers.start',
  'producers.setRecords',
  'consumers.start',
  'sandbox.load',
];

/** The user's choices in the Run again dialog. Steps are numbered from 1. */
export class RerunForm {
  readonly experiment: Experiment;
  /** The steps that the user has unticked. */
  readonly unticked = new SvelteSet<number>();
  readonly changes: Omit<WhatIf, 'topic'>;
  #firstStop: number;

  /** A changed run is offered as its base with those changes, unless a question replaces them. */
  constructor({ base, ...own }: Experiment, question?: WhatIf) {
    this.experiment = base?.experiment ?? own;
    this.changes = question ?? base?.changes ?? { settings: [] };
    const { steps } = this.experiment;
    this.#firstStop = $state(steps.findIndex((step) => !isSetup(step)) + 1 || 1);
  }

  /** Maps each step that is left out to the unticked step that causes this: itself, the one that starts its client, or the last send of its records. */
  readonly leftOut: ReadonlyMap<number, number> = $derived.by(() => {
    const causes = new Map<number, number>();
    const causesByClient = new Map<string, number | undefined>();
    for (const [index, step] of this.experiment.steps.entries()) {
      const number = index + 1;
      const inherited = listActors(step).map((process) => causesByClient.get(process));
      const own = this.unticked.has(number) ? number : undefined;
      const cause = (inherited.includes(undefined) ? undefined : inherited[0]) ?? own;
      if (cause !== undefined) causes.set(number, cause);
      for (const process of step.started) causesByClient.set(process, cause);
    }
    // The new run and its exports would still have the records, on the producer's card.
    for (const [index, { call, input }] of this.experiment.steps.entries()) {
      if (call !== 'producers.setRecords' || !input.records || causes.has(index + 1)) continue;
      const sends = this.experiment.steps.flatMap((step, later) =>
        later > index && usesRecords(step) && listActors(step).includes(input.process) ? later + 1 : [],
      );
      const cause = causes.get(sends.at(-1) ?? 0);
      if (cause !== undefined && sends.every((number) => causes.has(number))) causes.set(index + 1, cause);
    }
    return causes;
  });

  /** The numbers of the steps that will be played. */
  readonly ticked: readonly number[] = $derived.by(() =>
    this.experiment.steps.map((_, index) => index + 1).filter((number) => !this.leftOut.has(number)),
  );

  /** The first ticked step that waits for the user, or the number after the last step if none does. */
  get firstStop(): number {
    return this.ticked.find((number) => number >= this.#firstStop) ?? this.experiment.steps.length + 1;
  }

  set firstStop(number: number) {
    this.#firstStop = number;
  }

  get options(): RerunOptions {
    const started = this.experiment.steps.flatMap((step, index) =>
      this.leftOut.has(index + 1) ? [] : step.started,
    );
    return {
      ...this.changes,
      settings: this.changes.settings.filter(({ process }) => started.includes(process)),
      unticked: [...this.leftOut.keys()],
      firstStop: this.firstStop,
    };
  }
}

/** A second instance takes over its first one's records. */
function usesRecords(step: ExperimentStep): boolean {
  return isSend(step) || step.call === 'producers.startSecondInstance';
}

function isSetup({ origin, call, outcome }: ExperimentStep): boolean {
  return origin === 'earlier' || (SETUP_CALLS.includes(call) && outcome.fenced.length === 0);
}
