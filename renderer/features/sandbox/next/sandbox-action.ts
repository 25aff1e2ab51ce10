/** The actions that the sandbox can suggest. Each is a command of the lab, as a step of an experiment is, and has a control on screen. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import type { StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import type { sandboxContract } from '#core/lab-api/sandbox-contract.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';

/** A function that calls the lab. */
export type CallLab = <Name extends CallName>(name: Name, input: InputOf<Name>) => Promise<OutputOf<Name>>;

type SandboxCall = keyof typeof sandboxContract;
type Command = { [C in SandboxCall]: { readonly call: C; readonly input: InputOf<C> } }[SandboxCall];

/** The client or the waiting message that a command is about. */
interface Subject {
  readonly process?: ProcessView | undefined;
  readonly message?: WaitingMessage | undefined;
}

/** A command with the `name` of its button, which makes the `followUp` too. */
export type SandboxAction<Name extends string = string> = Command &
  Subject & { readonly name: Name; readonly followUp?: Command };

/** A command that has a control on screen, or may have one. */
export type ControlAction = (Command | StepAction) & Subject & { readonly name?: string };

/** Returns the `name` of the control that performs a command. It is unique on the screen. */
export function getControlName(action: ControlAction): string {
  const { call, input, process, message, name = getVerb(action) } = action;
  if (message) return `${name}-${message.frame}-${message.phase}`;
  // An action that rolls and then cleans a log rings the control of its first command.
  if (input && 'partition' in input) return `${getVerb(action)}-${partitionName(input)}`;
  if (input && 'nodeId' in input) return `${name}-${input.nodeId}`;
  if (input && 'id' in input) return `${name}-${input.id}`;
  return process ? `${name}-${call === 'faults.add' ? process.clientId : process.id}` : name;
}

/** Returns the usual name of a command's button. */
function getVerb({ call, input }: ControlAction): string {
  if (call === 'faults.release') return input.outcome === 'dropped' ? 'lose' : 'deliver';
  if (call === 'faults.add') return ('rule' in input ? input.rule : input).action.kind;
  const [area, verb = ''] = call.split('.');
  return area === 'broker' ? `${verb}${input ? 'Broker' : 'Brokers'}` : verb;
}

/**
 * Performs an action. A stepped commit or abort resolves only when its response has been delivered.
 * @throws {LabError} If the lab rejects the call.
 */
export async function performAction(call: CallLab, action: SandboxAction): Promise<void> {
  for (const each of [action, action.followUp]) if (each) await call(each.call, each.input);
}

/** Returns an action on a waiting message. The phase keeps a repeated command from reaching a response that is not on screen yet. */
export function actOnMessage<Name extends 'deliver' | 'lose' | 'timeOut'>(
  name: Name,
  message: WaitingMessage,
): SandboxAction<Name> {
  const { frame, phase } = message;
  if (name === 'timeOut') return { name, message, call: 'faults.timeOut', input: { frame } };
  const outcome = name === 'lose' ? 'dropped' : 'released';
  return { name, message, call: 'faults.release', input: { frame, phase, outcome } };
}
