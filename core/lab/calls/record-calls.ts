/** The one place at which the lab records the user's commands. */

import { isExternalProcess } from '#core/base/external-process.ts';
import type { CallName, InputOf, LabHandlers } from '#core/lab-api/contract.ts';
import { STEP_INPUTS, type StepAction, type StepCall } from '#core/lab-api/experiment/step-inputs.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import type { Lab } from '../lab.ts';
import { listWaiting } from '../recorder/lab-condition.ts';
import type { Intent } from '../recorder/recorder.ts';
import { keepEdit, recordUsedEdits } from '../recorder/unused-edits.ts';

/** The commands on the lab's cluster that are no steps, with the reason. */
export const UNRECORDED_COMMANDS = {
  'sandbox.recordRecipe': 'It only marks where a recipe begins.',
  'sandbox.endRecipe': 'It marks where a recipe ends. If it also ends stepping, that is the step.',
  'doctor.abort': 'It names an offset, so the experiment lists it as an omission.',
  'lab.reset': 'It begins another experiment.',
  'lab.startAfresh': 'It begins another experiment.',
  'lab.setBrokerCount': 'It begins another experiment, which has that number of brokers.',
  'lab.updateWindowSettings': 'It changes only the window.',
} satisfies { readonly [Name in CallName]?: string };

type RecordedCall = Extract<StepCall, CallName> | 'sandbox.endRecipe';
type Command = {
  [Name in RecordedCall]: { readonly call: Name; readonly input: InputOf<Name> };
}[RecordedCall];

const STOP_STEPPING: Intent = { action: { call: 'faults.stopStepping', input: null } };

/** Returns handlers that also record the sandbox's commands. A remote cluster has no experiment. */
export function recordCalls(lab: Lab, handlers: LabHandlers): LabHandlers {
  if (lab.cluster.control === undefined) return handlers;
  const calls = [...Object.keys(STEP_INPUTS), 'sandbox.endRecipe'].filter((call) => call in handlers);
  const recording = (calls as RecordedCall[]).map((call) => [
    call,
    (input: never) => {
      const intent = toIntent(lab, { call, input } as Command);
      const run = () => handlers[call](input);
      if (intent) recordUsedEdits(lab, intent);
      return intent ? lab.recorder.record(intent, run) : run();
    },
  ]);
  return {
    ...handlers,
    ...Object.fromEntries(recording),
    async 'producers.setRecords'(input) {
      const view = await handlers['producers.setRecords'](input);
      // A player would otherwise take the edit for a part of its next step.
      keepEdit(lab, input, lab.rerun?.isStopped === false && lab.rerun.resultStep === undefined);
      return view;
    },
    async 'doctor.abort'(input, control) {
      await handlers['doctor.abort'](input, control);
      lab.recorder.omit('doctor');
    },
  };
}

/** Returns undefined for a command that does nothing, or is about a client of the demo or another program. */
function toIntent(lab: Lab, command: Command): Intent | undefined {
  const { call, input } = command;
  const isStepping = lab.history.faults.stepping.latest?.isOn;
  switch (call) {
    case 'sandbox.endRecipe':
      return lab.stepper.isExclusive ? STOP_STEPPING : undefined;
    case 'faults.stopStepping':
      return isStepping ? STOP_STEPPING : undefined;
    case 'sandbox.unload': {
      const processIds = input.processes.filter((id) => isSandboxClient(lab, id));
      if (processIds.length === 0) return isStepping ? STOP_STEPPING : undefined;
      return {
        action: { call, input: { processes: processIds.map((id) => toProcessLabel(id)) } },
        processIds,
      };
    }
    case 'faults.startStepping': {
      const before = lab.history.faults.stepping.latest;
      const isVoid = () => lab.history.faults.stepping.latest === before;
      const { process: processId, ...others } = input;
      const own =
        processId === undefined
          ? undefined
          : forClient(lab, { call, input: { ...others, process: processId } });
      return own ? { ...own, isVoid } : { action: { call, input: others }, isVoid };
    }
    case 'faults.add':
      return toFaultIntent(lab, call, input);
    case 'faults.remove': {
      const rule = lab.history.faults.rules.get(input.id)?.rule;
      return rule && toFaultIntent(lab, call, rule);
    }
    case 'faults.release':
    case 'faults.timeOut': {
      const { message } =
        listWaiting(lab, lab.recorder.tracker).find(({ hold }) => hold.request.frame === input.frame) ?? {};
      if (message === undefined) return undefined;
      if (call === 'faults.timeOut') return { action: { call, input: { message } } };
      const isWaiting = (input.phase ?? message.phase) === message.phase;
      return isWaiting ? { action: { call, input: { message, outcome: input.outcome } } } : undefined;
    }
    case 'transactions.skipToTimeout': {
      const open = lab.history.transactions.findLatest(input.transactionalId, lab.history.last);
      const processId = open?.decision ? null : open?.processId;
      return processId && lab.recorder.tracker.clients.has(processId)
        ? { action: { call, input: { process: toProcessLabel(processId) } }, processIds: [processId] }
        : undefined;
    }
    default:
      return toClientIntent(lab, command);
  }
}

function toClientIntent(lab: Lab, command: Command): Intent | undefined {
  const { call, input } = command;
  if (call === 'producers.start') return { action: { call, input: omitLabFields(input) } };
  if (call === 'sandbox.load')
    return { action: { call, input: { ...input, producers: input.producers.map(omitLabFields) } } };
  if (call === 'producers.configure') {
    // The producer keeps its records.
    const { template: _, ...settings } = omitLabFields(input.settings);
    return forClient(lab, { call, input: { ...input, settings } });
  }
  const action = command as StepAction;
  return input !== null && 'process' in input ? forClient(lab, action as ClientAction) : { action };
}

type ClientAction = StepAction & { readonly input: { readonly process: string } };

/** Replaces the process ID in an input by its letter. */
function forClient(lab: Lab, { call, input }: ClientAction): Intent | undefined {
  if (!isSandboxClient(lab, input.process)) return undefined;
  const action = { call, input: { ...input, process: toProcessLabel(input.process) } } as StepAction;
  return { action, processIds: [input.process] };
}

function isSandboxClient({ processes }: Lab, processId: string): boolean {
  return processes.all().some(({ id, workspace }) => id === processId && workspace === 'sandbox');
}

function toFaultIntent(
  lab: Lab,
  call: 'faults.add' | 'faults.remove',
  { process: card, ...rule }: FaultRule,
): Intent | undefined {
  const { clientId, ...match } = rule.match;
  if (card !== undefined && isExternalProcess(card)) return undefined;
  const processId = lab.processes.findProcessId(clientId ?? null);
  if (processId === null) return { action: { call, input: { rule } } };
  if (!lab.recorder.tracker.clients.has(processId) && !isSandboxClient(lab, processId)) return undefined;
  const input = { rule: { ...rule, match }, process: toProcessLabel(processId) };
  return { action: { call, input }, processIds: [processId] };
}

/** Removes the fields with which the lab ties settings to its own topics. */
export function omitLabFields<Settings extends ProducerSettings>({
  recordTopics: _,
  launchTopics: __,
  ...settings
}: Settings) {
  return settings;
}
