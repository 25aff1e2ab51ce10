/** Performs one step of an experiment in a lab, through the same handlers as the window's commands. */

import { describeError } from '#core/base/message.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { applyChange, findLaunched, listActors } from '#core/lab-api/experiment/experiment-clients.ts';
import type { MessageRef, StepAction, StepInput } from '#core/lab-api/experiment/step-inputs.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { setRecords, startProcess } from '../calls/producer-calls.ts';
import { omitLabFields } from '../calls/record-calls.ts';
import { Checkpoint } from '../clients/producers/checkpoint.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { createNoProcessError } from '../clients/producers/process-manager.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import { giveList } from '../commands/producer-records.ts';
import type { Lab } from '../lab.ts';
import { listWaiting } from '../recorder/lab-condition.ts';
import { isSameData } from '../result/same-data.ts';
import { skipToSessionTimeout } from '../sandbox/skip-time.ts';

/** The lab in which steps are performed, and what their letters and lists stand for there. */
export interface StepTarget {
  readonly lab: Lab;
  readonly calls: LabHandlers;
  /** Includes removed clients, whose transactions and messages can outlast them. */
  readonly clients: ReadonlyMap<string, LabProcess>;
  readonly lists: ReadonlyMap<string, readonly ListRecord[]>;
}

/** Returns the waiting message that a step names, if it exists. */
export function findMessage({ lab, clients }: StepTarget, wanted: MessageRef) {
  const process = clients.get(wanted.process)?.label;
  const waiting = listWaiting(lab, lab.recorder.tracker);
  return waiting.find(({ message }) => isSameData(message, { ...wanted, process }))?.hold.request;
}

/** @throws {LabError} If the step does not apply. */
export async function performStep(target: StepTarget, step: ExperimentStep): Promise<unknown> {
  const { lab, calls } = target;
  const { call, input } = step;
  const [letter = ''] = step.started;
  lab.processes.skipLabelsBefore(letter);
  for (const { name, replicas } of step.topics) if (replicas) lab.placements.set(name, replicas);
  const [actor = letter] = listActors(step);
  const launched = findLaunched(step, target.clients.get(actor)?.settings);
  if (launched && step.numbering) lab.processes.recordNumbers.adopt(launched, step.numbering);
  switch (call) {
    case 'producers.start':
      return calls[call](toSettings(letter, input));
    case 'sandbox.load': {
      const producers = input.producers.map((each, index) => toSettings(step.started[index] ?? '', each));
      return calls[call]({ ...input, producers });
    }
    case 'clients.restore':
      return restoreClient(target, letter, input);
    case 'producers.startSecondInstance':
      return startSecondInstance(target, letter, input);
    case 'topics.create':
      return step.origin === 'earlier' && lab.cluster.metadata.topic(input.topic) ? null : calls[call](input);
    case 'topics.rollSegment':
      try {
        return await calls[call]({ ...input, isConfirmed: true });
      } catch (error) {
        // The original's segment had earlier records, or ones that went to another partition this time.
        if (describeError(error).key === 'lab.emptySegment') return null;
        throw error;
      }
    case 'topics.configure':
    case 'topics.cleanLog':
      return calls[call]({ ...input, isConfirmed: true } as never);
    case 'sandbox.unload':
      return calls[call]({
        processes: input.processes.flatMap((each) => target.clients.get(each)?.id ?? []),
      });
    case 'faults.add':
      return calls[call](toRule(target, input));
    case 'faults.remove': {
      const rule = toRule(target, input);
      // A rule that applies once can be used up by now.
      const active = lab.faults.rules.find((each) => isSameData({ ...each.rule, process: undefined }, rule));
      return active && calls[call]({ id: active.id });
    }
    case 'faults.release':
    case 'faults.timeOut': {
      const request = findMessage(target, input.message);
      if (request === undefined)
        throw labError('NO_SUCH_FRAME', labMessage('lab.rerun.noMessage', { api: input.message.api }));
      return calls[call]({ ...input, frame: request.frame } as never);
    }
    default:
      return performOnClient(target, step);
  }
}

function performOnClient(target: StepTarget, action: StepAction): unknown {
  const { lab, calls } = target;
  const { call, input } = action;
  const handler = calls[call as keyof LabHandlers] as (input: unknown) => unknown;
  if (input === null || !('process' in input) || input.process === undefined) return handler(input);
  const client = getClient(target, input.process);
  const own = { ...input, process: client.id };
  const intent = {
    action: { call, input: { ...input, process: client.label } } as StepAction,
    processIds: [client.id],
  };
  if (call === 'producers.configure')
    return handler({ ...own, settings: toSettings(input.process, input.settings) });
  if (call === 'consumers.expireSession') {
    client.skipToHeartbeat();
    return lab.recorder.record(intent, () => skipToSessionTimeout(lab, client));
  }
  if (call === 'transactions.skipToTimeout') {
    const { transactionalId } = client.settings;
    return transactionalId === null ? null : handler({ transactionalId });
  }
  if (call !== 'producers.setRecords') return handler(own);
  // The handler would record the edit only at the next send.
  const { records, count, perSecond } = input;
  if (records === undefined || 'template' in records)
    return lab.recorder.record(intent, () =>
      setRecords(lab, { process: client.id, records, count, perSecond }),
    );
  const { list, position } = records;
  const { name, reading, isCut } = list;
  return lab.recorder.record({ ...intent, listPosition: position }, async () => {
    await setRecords(lab, { process: client.id, count, perSecond });
    const origin = { name, reading, position, ...(isCut && { isCut }) };
    await giveList(lab, client, target.lists.get(list.id) ?? [], origin);
  });
}

function getClient({ clients }: StepTarget, letter: string): LabProcess {
  const client = clients.get(letter);
  if (client === undefined) throw createNoProcessError(letter);
  return client;
}

/** The settings may come from a file, so they keep only what the sandbox's own dialogs can set. */
function toSettings(letter: string, stored: ProducerSettings): ProducerSettings {
  const settings = parseClientSettings(stored);
  if (settings === undefined) throw createNoProcessError(letter);
  return omitLabFields(settings);
}

function toRule(target: StepTarget, { rule, process }: StepInput<'faults.add'>): FaultRule {
  return process === undefined
    ? rule
    : { ...rule, match: { ...rule.match, clientId: getClient(target, process).clientId } };
}

function restoreClient(
  target: StepTarget,
  letter: string,
  { settings: stored, listPosition }: StepInput<'clients.restore'>,
) {
  const { recorder, processes } = target.lab;
  const records = (stored.list && target.lists.get(stored.list.id)) ?? [];
  const settings = toSettings(letter, stored);
  return recorder.record({ action: { call: 'clients.restore', input: { settings, listPosition } } }, () =>
    processes.addStopped({ settings, listPosition, records }),
  );
}

/** An instance with another transactional ID still begins where the first has committed, because it stands for the same program. */
function startSecondInstance(
  target: StepTarget,
  letter: string,
  { process, changes = [] }: StepInput<'producers.startSecondInstance'>,
): unknown {
  const { lab } = target;
  const first = getClient(target, process);
  const { config, transactionalId, transactionTimeoutMs, resendsUnconfirmed, consumer } = toSettings(
    letter,
    changes.reduce(applyChange, first.settings),
  );
  const settings = {
    ...first.settings,
    config,
    transactionalId,
    transactionTimeoutMs,
    resendsUnconfirmed,
    ...(consumer && { consumer }),
  };
  const input = { process: first.label, ...(changes.length > 0 && { changes }) };
  const intent = {
    action: { call: 'producers.startSecondInstance', input },
    processIds: [first.id],
  } as const;
  return lab.recorder.record(intent, () => {
    const [from, to] = [lab.processes.get(first.id).settings.transactionalId, settings.transactionalId];
    if (from !== to && from !== null && to !== null) lab.processes.recordNumbers.copy(from, to);
    const checkpoint = from === to ? first.listCheckpoint : new Checkpoint(first.listCheckpoint.decided);
    return startProcess(lab, settings, 'sandbox', checkpoint);
  });
}
