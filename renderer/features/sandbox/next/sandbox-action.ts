/** The actions that the sandbox can suggest, as data. Each has a control on screen and a call to the lab. */
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';

/** A function that calls the lab. */
export type CallLab = <Name extends CallName>(name: Name, input: InputOf<Name>) => Promise<OutputOf<Name>>;

/** An action on a lab process, or on the first partition of its topic. */
export interface ClientAction {
  readonly name:
    | Exclude<ProcessView['availableCommands'][number], 'begin'>
    | 'sendTombstone'
    | 'loseResponse'
    | 'loseRequest'
    | 'startStepping'
    | 'rollSegment'
    | 'rollAndClean'
    | 'cleanLog';
  readonly process: ProcessView;
}

export type SandboxAction =
  | ClientAction
  | { readonly name: 'deliver' | 'timeOut'; readonly message: WaitingMessage }
  | { readonly name: 'killBroker' | 'startBroker' | 'resumeBroker'; readonly nodeId: number }
  | { readonly name: 'clearFault' | 'releaseReplication'; readonly faultId: number }
  | { readonly name: 'startBrokers' | 'holdReplication' };

/** An action that has a control on screen. The further ones are only ringed, as steps of an experiment. */
export type ControlAction =
  | SandboxAction
  | { readonly name: 'rollSegment' | 'cleanLog'; readonly log: TopicPartition }
  | { readonly name: 'lose'; readonly message: WaitingMessage };

/** Returns the `name` of the control that performs an action. It is unique on the screen. */
export function getControlName(action: ControlAction): string {
  const { name } = action;
  if ('log' in action) return `${name}-${partitionName(action.log)}`;
  if ('message' in action) return `${name}-${action.message.frame}-${action.message.phase}`;
  if ('nodeId' in action) return `${name}-${action.nodeId}`;
  if (action.name === 'clearFault') return `${name}-${action.faultId}`;
  if (!('process' in action) || name === 'startStepping') return name;
  const { id, clientId, settings } = action.process;
  if (name === 'rollAndClean') return getControlName({ ...action, name: 'rollSegment' });
  if (name === 'rollSegment' || name === 'cleanLog') return `${name}-${settings.topic}-0`;
  return `${name}-${name === 'loseResponse' || name === 'loseRequest' ? clientId : id}`;
}

/**
 * Performs an action. A stepped commit or abort resolves only when its response has been delivered.
 * @throws {LabError} If the lab rejects the call.
 */
export function performAction(call: CallLab, action: SandboxAction): Promise<unknown> {
  if ('message' in action) return actOnMessage(call, action.name, action.message);
  if ('nodeId' in action)
    return call(action.name === 'killBroker' ? 'broker.crash' : 'broker.start', { nodeId: action.nodeId });
  if ('faultId' in action) return call('faults.remove', { id: action.faultId });
  if (!('process' in action))
    return action.name === 'startBrokers' ? call('broker.start', null) : call('faults.add', HOLD_REPLICATION);
  const { id: processId, clientId, settings } = action.process;
  switch (action.name) {
    case 'loseResponse':
    case 'loseRequest':
      return call('faults.add', { match: { api: 'Produce', clientId }, action: { kind: action.name } });
    case 'startStepping':
      return call('faults.startStepping', { process: processId, isExclusive: true });
    case 'rollSegment':
    case 'cleanLog':
      return call(`topics.${action.name}`, { topic: settings.topic, partition: 0, isConfirmed: false });
    case 'rollAndClean':
      return performAction(call, { ...action, name: 'rollSegment' }).then(() =>
        performAction(call, { ...action, name: 'cleanLog' }),
      );
    default:
      return call(`producers.${action.name}`, { process: processId });
  }
}

/** Acts on a waiting message. The phase keeps a repeated command from reaching a response that is not on screen yet. */
export function actOnMessage(
  call: CallLab,
  action: 'deliver' | 'lose' | 'timeOut',
  { frame, phase }: Pick<WaitingMessage, 'frame' | 'phase'>,
): Promise<unknown> {
  if (action === 'timeOut') return call('faults.timeOut', { frame });
  return call('faults.release', { frame, phase, outcome: action === 'lose' ? 'dropped' : 'released' });
}
