/** Generates one experiment of "a kill at every moment": the steps before a transaction, a kill during it, and the restart. */
import { requireNonNull } from '#core/base/assert.ts';
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { isSend } from '#core/lab-api/experiment/experiment-clients.ts';
import { listTransactions } from '#core/lab-api/experiment/experiment-parts.ts';
import type { MessageRef, StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import type { KillChoice } from '#core/lab-api/experiment/what-if.ts';
import { getAcks } from '#core/lab-api/guarantee.ts';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import { isOn, listWaiting } from '../../recorder/lab-condition.ts';
import type { KillTrial } from '../../result/kill-table.ts';
import type { KillQuestion } from '../../result/rerun.ts';
import {
  IncompleteRunError,
  type SimulatedResult,
  type SimulationHost,
  type Stage,
  simulateRun,
} from './simulated-run.ts';

/** Simulates a question's transaction with one kill or, to find its messages and records, without any. @throws {IncompleteRunError} */
export async function simulateKill(
  host: SimulationHost,
  { experiment, lists, kill: { process, transaction } }: KillQuestion,
  choice?: KillChoice,
): Promise<KillTrial & SimulatedResult> {
  const own = requireNonNull(listTransactions(experiment.steps, process)[transaction], 'the transaction');
  const steps = experiment.steps.slice(0, experiment.steps.indexOf(own[0] as ExperimentStep));
  let trial: Trial | undefined;
  const run = await simulateRun(
    host,
    { experiment: { ...experiment, steps }, lists },
    {
      skipsIdleTime: true,
      extend(stage) {
        trial = new Trial(stage, process, own);
        return trial.play(choice);
      },
    },
  );
  return { ...run, ...requireNonNull(trial, 'the trial').describe() };
}

class Trial {
  readonly #stage: Stage;
  readonly #letter: { readonly process: string };
  readonly #client: LabProcess;
  /** The sends, and the edits between them. */
  readonly #actions: readonly StepAction[];
  readonly #messages: MessageRef[] = [];
  #firstSend = 0;
  #hasReturned = false;
  #isCommitted = false;
  #resendsByDefault = false;

  constructor(stage: Stage, process: string, steps: readonly ExperimentStep[]) {
    const client = stage.performer.clients.get(process);
    if (client?.state !== 'running') throw new IncompleteRunError(labMessage('lab.whatIf.notDelivered'));
    this.#stage = stage;
    this.#letter = { process };
    this.#client = client;
    // An auto-send's transaction is one Send.
    this.#actions = steps.map((step) =>
      isSend(step) && step.call !== 'producers.sendTombstone'
        ? { call: 'producers.send', input: { process } }
        : step,
    );
  }

  describe(): Omit<KillTrial, 'result'> {
    const { label, settings } = this.#client;
    return {
      isTransactional: settings.transactionalId !== null,
      awaitsAcks: getAcks(settings) !== '0',
      resendsByDefault: this.#resendsByDefault,
      messages: this.#messages,
      hasReturned: this.#hasReturned,
      sends: this.#stage.ledger.sends.slice(this.#firstSend).filter((send) => send.label === label),
    };
  }

  async play(choice: KillChoice | undefined): Promise<void> {
    const { performer, ledger, act } = this.#stage;
    const { lab } = performer;
    await this.#clearStage();
    const { settings, listPosition } = this.#client;
    const { transactionalId, list, template = DEFAULT_TEMPLATE, recordsPerTransaction: count } = settings;
    const records = list ? { list, position: listPosition } : { template };
    const undoEdits: StepAction = {
      call: 'producers.setRecords',
      input: { ...this.#letter, records, count },
    };
    // Both send a batch that still lingers.
    const end: StepAction = {
      call: transactionalId === null ? 'producers.flush' : 'producers.commit',
      input: this.#letter,
    };
    this.#firstSend = ledger.sends.length;
    this.#resendsByDefault = settings.resendsUnconfirmed === true;
    lab.bus.subscribe(({ type, data }) => {
      if (type === 'txn.stateChanged' && data.transactionalId === transactionalId)
        this.#isCommitted ||= data.to === 'CompleteCommit';
    });
    await act({ call: 'faults.startStepping', input: { ...this.#letter, isExclusive: true } });
    const message = await this.#stepThrough([...this.#actions, end], choice?.message);
    if (!choice || !message) return;
    const countSent = () => (list ? this.#client.listPosition : this.#client.generatedCount);
    const sentCount = countSent();
    await this.#killAndRestart(message, choice);
    if (transactionalId === null) {
      const unsent = sentCount - countSent();
      if (unsent > 0 && unsent !== count)
        await act({ call: 'producers.setRecords', input: { ...this.#letter, count: unsent } });
      if (unsent > 0) await act({ call: 'producers.send', input: this.#letter });
      if (this.#client.hasPendingRecords) await act(end);
    } else if (!(choice.resends ? this.#hasReturned : this.#isCommitted)) {
      const edits = this.#actions.every(isSend) ? [] : [undoEdits];
      for (const action of [...edits, ...this.#actions, end]) await act(action);
    }
  }

  /** Makes the kill the only fault, and the transaction the only work. */
  async #clearStage(): Promise<void> {
    const { performer, settle } = this.#stage;
    const { lab, calls } = performer;
    for (const { id } of lab.processes.all().filter(isOn)) await calls['producers.stopAuto']({ process: id });
    for (const { id } of [...lab.faults.rules]) await calls['faults.remove']({ id });
    await calls['faults.stopStepping'](null);
    for (const { exchange } of [...lab.faults.held])
      await calls['faults.release']({ frame: exchange.frame, outcome: 'released' });
    await settle();
  }

  /** Performs actions and delivers their messages, oldest first. Returns the one at `index`, which it leaves waiting. */
  async #stepThrough(actions: readonly StepAction[], index = Infinity): Promise<MessageRef | undefined> {
    const { performer, act } = this.#stage;
    const findWaiting = () => listWaiting(performer.lab, performer.lab.recorder.tracker)[0]?.message;
    for (const action of actions) {
      await act(action);
      for (let waiting = findWaiting(); waiting; waiting = findWaiting()) {
        const message = { ...waiting, process: performer.toLetter(waiting.process) };
        this.#hasReturned =
          this.#client.reportedState?.state === 'READY' && action.call === 'producers.commit';
        if (this.#messages.push(message) > index) return message;
        await act({ call: 'faults.release', input: { message, outcome: 'released' } });
      }
    }
    return undefined;
  }

  async #killAndRestart(message: MessageRef, { outcome, resends }: KillChoice): Promise<void> {
    const { act } = this.#stage;
    const settings = { ...this.#client.settings, resendsUnconfirmed: resends };
    await act({ call: 'producers.kill', input: this.#letter });
    await act({ call: 'faults.release', input: { message, outcome } });
    await act({ call: 'faults.stopStepping', input: null });
    await act(
      resends === this.#resendsByDefault
        ? { call: 'producers.restart', input: this.#letter }
        : { call: 'producers.configure', input: { ...this.#letter, settings } },
    );
  }
}
