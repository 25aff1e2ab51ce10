import { SvelteSet } from 'svelte/reactivity';
import type { Experiment, ExperimentStep, SettingChange } from '#core/lab-api/experiment/experiment.ts';
import {
  type ExperimentClient,
  isSend,
  listActors,
  listClients,
  toProperties,
} from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { StepCall } from '#core/lab-api/experiment/step-inputs.ts';
import type { ProducerSettings, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { toForm, toSettings } from '../../producer/producer-form.ts';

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
  transactionVersion: TransactionVersion;
  #firstStop: number;
  #changes: readonly SettingChange[] = $state.raw([]);

  /** A changed run is offered as its base with those changes, so that other changes replace them. */
  constructor({ base, ...own }: Experiment) {
    const experiment = base?.experiment ?? own;
    const { steps } = experiment;
    this.experiment = experiment;
    this.#changes = base?.changes.settings ?? [];
    this.transactionVersion = $state(base?.changes.transactionVersion ?? experiment.transactionVersion);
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

  /** The clients that will start. A change applies to a letter, so a letter that comes again is listed once. */
  readonly clients: readonly ExperimentClient[] = $derived.by(() =>
    listClients(this.experiment.steps)
      .filter(({ index }) => !this.leftOut.has(index + 1))
      .filter(({ process }, index, all) => all.findIndex((each) => each.process === process) === index),
  );

  /** The first ticked step that waits for the user, or the number after the last step if none does. */
  get firstStop(): number {
    return this.ticked.find((number) => number >= this.#firstStop) ?? this.experiment.steps.length + 1;
  }

  set firstStop(number: number) {
    this.#firstStop = number;
  }

  get options(): RerunOptions {
    const { transactionVersion } = this;
    return {
      unticked: [...this.leftOut.keys()],
      settings: this.clients.flatMap(({ process }) => this.listChanges(process)),
      firstStop: this.firstStop,
      ...(transactionVersion !== this.experiment.transactionVersion && { transactionVersion }),
    };
  }

  listChanges(process: string): readonly SettingChange[] {
    return this.#changes.filter((change) => change.process === process);
  }

  /** Replaces a client's changes with the differences between its original settings and `edited`. */
  configure({ process, settings }: ExperimentClient, edited: ProducerSettings): void {
    const [before, after] = [toComparable(settings), toComparable(edited)];
    const changes = Object.keys({ ...before, ...after })
      .filter((key) => before[key] !== after[key])
      .map((key) => ({ process, key, value: after[key] ?? null }));
    this.#changes = [...this.#changes.filter((change) => change.process !== process), ...changes];
  }

  undo(change: SettingChange): void {
    this.#changes = this.#changes.filter((each) => each !== change);
  }
}

/** A second instance takes over its first one's records. */
function usesRecords(step: ExperimentStep): boolean {
  return isSend(step) || step.call === 'producers.startSecondInstance';
}

function isSetup({ origin, call, outcome }: ExperimentStep): boolean {
  return origin === 'earlier' || (SETUP_CALLS.includes(call) && outcome.fenced.length === 0);
}

/** The producer form spells out the default of `acks`, and a producer keeps its timeout without transactions. Neither is a change. */
function toComparable(settings: ProducerSettings): ReturnType<typeof toProperties> {
  return {
    ...toProperties(toSettings(toForm(settings, ''), settings)),
    'transaction.timeout.ms': String(settings.transactionTimeoutMs),
  };
}
