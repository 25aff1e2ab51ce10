import type { Message } from '#core/base/message.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { ExperimentStep, Outcome } from '#core/lab-api/experiment/experiment.ts';
import { isSend, listActors } from '#core/lab-api/experiment/experiment-clients.ts';
import { isSameOutcome, NO_OUTCOME, renameClients } from '#core/lab-api/experiment/outcome.ts';
import type { MessageRef } from '#core/lab-api/experiment/step-inputs.ts';
import { findTombstoneRecord, isOmitted } from '#core/lab-api/records/record-list.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { describeFailure } from '../cluster/describe-failure.ts';
import type { Lab } from '../lab.ts';
import { listWaiting } from '../recorder/lab-condition.ts';
import { createPresentState } from '../recording/lab-state.ts';
import type { Script } from '../result/script.ts';
import { toProcessView } from '../views/process-views.ts';
import { findMessage, performStep, type StepTarget } from './perform-step.ts';

/** How often a player looks at the lab. */
export const POLL_MS = 10;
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
export type Begun = Promise<readonly string[] | null>;

/** Follows a lab in which a script is performed. */
export interface PerformerListener {
  /** Called for a command of the user's, and for a timeout. */
  onOtherStep?(step: ExperimentStep, begun: Begun): void;
  /** Its clients have the script's letters. */
  onOutcome(change: Outcome): void;
}

/** Performs the steps of a script in an empty lab, live or simulated, and knows which client each letter stands for. */
export class Performer implements StepTarget {
  readonly lab: Lab;
  readonly calls: LabHandlers;
  readonly clients = new Map<string, LabProcess>();
  readonly lists: Script['lists'];
  readonly #steps: readonly ExperimentStep[];
  /** Set while it calls a handler, which tells the recorder at once. */
  #own: { begun?: Begun } | undefined;

  constructor(lab: Lab, calls: LabHandlers, { experiment, lists }: Script, listener: PerformerListener) {
    this.lab = lab;
    this.calls = calls;
    this.lists = lists;
    this.#steps = experiment.steps;
    lab.recorder.listener = {
      onStep: (step, begun) => {
        if (this.#own) this.#own.begun = begun;
        else listener.onOtherStep?.(step, begun);
      },
      onOutcome: (change) => listener.onOutcome(renameClients(change, this.toLetter)),
    };
  }

  /** Returns the script's letter for a client of this lab. A client that the user added gets a prime if its label is one of those. */
  readonly toLetter = (label: string): string =>
    [...this.clients].findLast(([, client]) => client.label === label)?.[0] ??
    (this.clients.has(label) ? `${label}'` : label);

  /** Returns the client that a step acts on, if any. */
  findActor(step: ExperimentStep): LabProcess | undefined {
    return this.clients.get(listActors(step)[0] ?? '');
  }

  /** Returns false while a step's client does not offer its command, or its message does not wait. */
  applies(step: ExperimentStep): boolean {
    const { call, input } = step;
    if (call === 'faults.release' || call === 'faults.timeOut')
      return findMessage(this, input.message) !== undefined;
    const client = this.lab.history.processes.find(this.findActor(step)?.id ?? '', PRESENT);
    const offer = OFFERS[call];
    if (offer === undefined || client === undefined) return true;
    return toProcessView(client, createPresentState(this.lab)).availableCommands.some(
      (each) => each === offer,
    );
  }

  /** Returns true if a step needs records that its list once had, but that the script lacks. */
  lacksRecords(step: ExperimentStep): boolean {
    const actor = this.findActor(step);
    if (actor?.state !== 'running' || !actor.settings.list || !isSend(step)) return false;
    const { list, recordsPerTransaction } = actor.settings;
    const records = this.lab.processes.lists.find(list.id) ?? [];
    if (step.call === 'producers.sendTombstone') {
      const record = findTombstoneRecord(records, actor.listPosition);
      return record ? isOmitted(record) && record.key === null : list.isCut === true;
    }
    if (records.slice(actor.listPosition).some(isOmitted)) return true;
    if (!list.isCut) return false;
    const isSending = step.call === 'producers.send' || step.call === 'producers.killInTransaction';
    return isSending && actor.listPosition + recordsPerTransaction > list.count;
  }

  /** Returns true for a step without an outcome that a run can do without: a message that the other protocol lacks, or a consumer's commit. */
  isOptional(step: ExperimentStep): boolean {
    const { call, input, outcome } = step;
    const isCommit =
      call === 'producers.commit' && this.findActor(step)?.settings.consumer?.role === 'consumer';
    return (isCommit || (input !== null && 'message' in input)) && isSameOutcome(outcome, NO_OUTCOME);
  }

  /** Returns true while a running client lacks the metadata that it got during a step. */
  awaitsMetadata({ refreshed = [] }: ExperimentStep): boolean {
    return refreshed.some((letter) => {
      const client = this.clients.get(letter);
      return client?.state === 'running' && this.lab.recorder.tracker.stale.has(client.id);
    });
  }

  /** Begins a step, and returns the reason if it does not apply. A call that waits for a message or a broker continues. */
  async perform(step: ExperimentStep): Promise<Message | undefined> {
    const { result, begun } = this.#asOwn(() => performStep(this, step));
    const failure = result.then(
      () => undefined,
      (error: unknown) => describeFailure(error).localizable.message,
    );
    return (await this.adopt(step, begun ?? Promise.resolve(null))) ? undefined : failure;
  }

  /** Maps a step's letters to the clients that it has started. Returns false if the lab rejects the step. */
  async adopt(step: ExperimentStep, begun: Begun): Promise<boolean> {
    // A waiting message can keep a client's call open, whereas the lab refuses one at once.
    const canWait = step.call in OFFERS || step.call === 'producers.killInTransaction';
    const accepted: Begun = new Promise(
      (resolve) => canWait && this.lab.clock.schedule(POLL_MS, () => resolve([])),
    );
    const processIds = await Promise.race([begun, accepted]);
    for (const [index, letter] of step.started.entries()) {
      const client = this.lab.processes.all().find(({ id }) => id === processIds?.[index]);
      this.clients.delete(letter);
      if (client) this.clients.set(letter, client);
    }
    return processIds !== null;
  }

  /** Delivers a stepped message that did not wait at this point of the script, and that no later step names. Returns true if there was one. */
  deliverUnnamed(index: number): boolean {
    const waiting = listWaiting(this.lab, this.lab.recorder.tracker).filter(({ hold }) => hold.fault.isStep);
    if (waiting.length === 0) return false;
    const named = [
      // The recorded message can have arrived just after the next step began.
      ...this.#steps.slice(index, index + (this.#steps[index]?.busy ? 2 : 1)).flatMap((step) => step.waiting),
      ...this.#steps
        .slice(index + 1)
        .flatMap(({ input }) => (input && 'message' in input ? input.message : [])),
    ];
    const isUnnamed = ({ process, api, phase }: MessageRef) =>
      this.clients.has(this.toLetter(process)) &&
      !named.some(
        (each) => each.process === this.toLetter(process) && each.api === api && each.phase === phase,
      );
    const frame = waiting.find(({ message }) => isUnnamed(message))?.hold.request.frame;
    if (frame !== undefined) this.#asOwn(() => this.calls['faults.release']({ frame, outcome: 'released' }));
    return frame !== undefined;
  }

  #asOwn<Result>(call: () => Result): { readonly result: Result; readonly begun?: Begun } {
    const own = {};
    this.#own = own;
    const result = call();
    this.#own = undefined;
    return { result, ...own };
  }
}
