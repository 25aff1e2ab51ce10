import type { Clock } from '#core/base/clock.ts';
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { isOn } from '../recorder/lab-condition.ts';

/** How long an auto-send waits for a step's own work, which can in turn wait for it. */
const HEAD_START_MS = 5_000;

/**
 * Makes each auto-send send as often in a step as it did in the original. On its own timer, that would depend on the pace of the steps, and
 * later steps would send other records, to other partitions. Only the idle time between its sends is left out.
 */
export class AutoSends {
  readonly #clock: Clock;
  readonly #clients: ReadonlyMap<string, LabProcess>;
  /** The clients whose auto-send was on before the step. In the original, a last send can have crossed the command that ended it. */
  #wereOn: readonly LabProcess[] = [];
  #beganAtMs = 0;
  /** The monotonic time at which a client's next send is due although it is busy. It is infinite during a send. */
  readonly #dueAtMs = new Map<LabProcess, number>();

  constructor(clock: Clock, clients: ReadonlyMap<string, LabProcess>) {
    this.#clock = clock;
    this.#clients = clients;
  }

  /** Stops the timers of a step's auto-sends. Call it before the step, and again for the clients that it starts. */
  hold(step: ExperimentStep): void {
    for (const { client } of this.#list(step)) client.setAutoDriven(true);
  }

  /** Notes the auto-sends that are on before a step. */
  begin(step: ExperimentStep): void {
    this.#beganAtMs = this.#clock.monotonicMs();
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
    for (const { client, sendCount } of this.#list(step)) {
      const dueAtMs = this.#dueAtMs.get(client) ?? nowMs;
      if (!this.#mustSend(client, sendCount) || (client.isBusy && nowMs < dueAtMs)) continue;
      const { transactionsPerSecond, autoRate = 1 } = client.settings;
      this.#dueAtMs.set(client, Infinity);
      void client
        .command({ kind: 'runAuto' })
        // A failure appears in the outcome.
        .catch(() => undefined)
        .then(() => this.#dueAtMs.set(client, nowMs + 1000 / (transactionsPerSecond || autoRate)));
    }
  }

  /** Returns true while an auto-send has yet to begin or finish a send of this step. */
  isBehind(step: ExperimentStep): boolean {
    return this.#list(step).some(
      ({ client, sendCount, isSending }) =>
        this.#mustSend(client, sendCount) || (client.isBusy && !isSending),
    );
  }

  #mustSend(client: LabProcess, sendCount: number): boolean {
    return (isOn(client) || this.#wereOn.includes(client)) && lacksSends(client, sendCount);
  }

  #list({ autoSends = [] }: ExperimentStep) {
    return autoSends.flatMap((each) => {
      const client = this.#clients.get(each.process);
      return client ? { ...each, client } : [];
    });
  }
}

/** Returns true if a client can auto-send, and has done so less often than `sendCount`. */
export function lacksSends(client: LabProcess, sendCount: number): boolean {
  return client.state === 'running' && !client.isAtListEnd && client.autoSendCount < sendCount;
}
