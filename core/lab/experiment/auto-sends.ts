import type { Clock } from '#core/base/clock.ts';
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';

/** How long an auto-send waits for a step's own work, which can in turn wait for it. */
const HEAD_START_MS = 5_000;

/** How long a pattern's send may take before the next step follows. It exceeds the sandbox's `request.timeout.ms`. */
const SEND_WAIT_MS = 10_000;

/**
 * Makes each auto-send from a list get as far in a step as it did in the original. On its own timer, its position would depend on the pace
 * of the steps, and later steps would send other records. Only the idle time between its sends is left out. A pattern keeps its
 * timer, but sends at once in each step in which it did in the original.
 */
export class AutoSends {
  readonly #clock: Clock;
  readonly #clients: ReadonlyMap<string, LabProcess>;
  /** The clients whose auto-send was on before the step. In the original, a last send can have crossed the command that ended it. */
  #wereOn: readonly LabProcess[] = [];
  #beganAtMs = 0;
  /** The clients with a pattern that have been made to send in this step. */
  readonly #prompted = new Set<LabProcess>();
  /** The monotonic time at which a client's next send is due although it is busy. It is infinite during a send. */
  readonly #dueAtMs = new Map<LabProcess, number>();

  constructor(clock: Clock, clients: ReadonlyMap<string, LabProcess>) {
    this.#clock = clock;
    this.#clients = clients;
  }

  /** Stops the timers of the auto-sends that a step has a position for. Call it before the step, and again for the clients that it starts. */
  hold(step: ExperimentStep): void {
    for (const { client } of this.#list(step)) client.setAutoDriven(true);
  }

  /** Notes the auto-sends that are on before a step. */
  begin(step: ExperimentStep): void {
    this.#beganAtMs = this.#clock.monotonicMs();
    this.#prompted.clear();
    this.#wereOn = [...this.#clients.values()].filter(isOn);
    this.hold(step);
  }

  /** Gives the other auto-sends their timers back, or all of them without a step. */
  release(step?: ExperimentStep): void {
    for (const [letter, client] of this.#clients)
      if (!step?.autoSends?.some(({ process }) => process === letter)) client.setAutoDriven(false);
  }

  /** Begins the sends that are due. The step's own work comes first, because it can be what fences an auto-send. */
  advance(step: ExperimentStep, isQuiet: boolean): void {
    const nowMs = this.#clock.monotonicMs();
    if (!isQuiet && nowMs < this.#beganAtMs + HEAD_START_MS) return;
    for (const client of this.#listPatterns(step)) {
      if (!this.#prompted.has(client)) void runAuto(client);
      this.#prompted.add(client);
    }
    for (const { client, position } of this.#list(step)) {
      const dueAtMs = this.#dueAtMs.get(client) ?? nowMs;
      if (!this.#mustSend(client, position) || (client.isBusy && nowMs < dueAtMs)) continue;
      const { transactionsPerSecond, autoRate = 1 } = client.settings;
      this.#dueAtMs.set(client, Infinity);
      void runAuto(client).then(() =>
        this.#dueAtMs.set(client, nowMs + 1000 / (transactionsPerSecond || autoRate)),
      );
    }
  }

  /** Returns true while an auto-send has yet to begin or finish a send of this step. */
  isBehind(step: ExperimentStep): boolean {
    const canWait = this.#clock.monotonicMs() < this.#beganAtMs + SEND_WAIT_MS;
    const isDue = (client: LabProcess) => !this.#prompted.has(client) || (canWait && client.isBusy);
    return (
      this.#listPatterns(step).some(isDue) ||
      this.#list(step).some(
        ({ client, position, isSending }) =>
          this.#mustSend(client, position) || (client.isBusy && !isSending),
      )
    );
  }

  /** Returns the clients that are at another position than at the end of this step in the original. */
  listMisplaced(step: ExperimentStep): LabProcess[] {
    return this.#list(step).flatMap(({ client, position }) =>
      client.state === 'running' && client.listPosition !== position ? client : [],
    );
  }

  #mustSend(client: LabProcess, position: number): boolean {
    const { state, settings, listPosition } = client;
    return (
      state === 'running' &&
      (isOn(client) || this.#wereOn.includes(client)) &&
      listPosition < Math.min(position, settings.list?.count ?? 0)
    );
  }

  #listPatterns({ outcome }: ExperimentStep): LabProcess[] {
    return outcome.records
      .flatMap(
        ({ process, isUncounted, count }) => (isUncounted && count > 0 && this.#clients.get(process)) || [],
      )
      .filter((client) => client.state === 'running' && isOn(client) && !client.settings.list);
  }

  #list({ autoSends = [] }: ExperimentStep) {
    return autoSends.flatMap((each) => {
      const client = this.#clients.get(each.process);
      return client ? { ...each, client } : [];
    });
  }
}

/** A failure appears in the outcome. */
async function runAuto(client: LabProcess): Promise<void> {
  await client.command({ kind: 'runAuto' }).catch(() => undefined);
}

function isOn({ settings }: LabProcess): boolean {
  return settings.transactionsPerSecond > 0;
}
