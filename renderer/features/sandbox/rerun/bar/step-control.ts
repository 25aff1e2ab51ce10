/** Finds the control on screen that does the same as a step of an experiment. */
import type { MessageRef, StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import type { ControlAction } from '../../next/sandbox-action.ts';

const CARD_COMMANDS = [
  ...(['send', 'sendTombstone', 'commit', 'abort', 'pause'] as const),
  ...(['resume', 'kill', 'restart', 'startSecondInstance'] as const),
];
const BROKER_COMMANDS = { 'broker.crash': 'killBroker', 'broker.resume': 'resumeBroker' } as const;

/** Returns the action of that control, or undefined if the step needs a dialog or a menu. @param process The step's client. */
export function toControlAction(
  { call, input }: StepAction,
  process: ProcessView | undefined,
  waiting: readonly WaitingMessage[],
): ControlAction | undefined {
  if (call === 'broker.start') return input ? { name: 'startBroker', ...input } : { name: 'startBrokers' };
  if (call === 'broker.crash' || call === 'broker.resume')
    return input ? { name: BROKER_COMMANDS[call], ...input } : undefined;
  if (call === 'topics.rollSegment') return { name: 'rollSegment', log: input };
  if (call === 'topics.cleanLog') return { name: 'cleanLog', log: input };
  if (process === undefined) return undefined;
  if (call === 'faults.release' || call === 'faults.timeOut') {
    const message = findMessage(input.message, process, waiting);
    const name = call === 'faults.timeOut' ? 'timeOut' : input.outcome === 'dropped' ? 'lose' : 'deliver';
    return message && { name, message };
  }
  if (call === 'faults.startStepping') return { name: 'startStepping', process };
  if (call === 'faults.add') {
    const { kind } = input.rule.action;
    return kind === 'loseResponse' || kind === 'loseRequest' ? { name: kind, process } : undefined;
  }
  // The button would start an instance without the step's settings.
  if (call === 'producers.startSecondInstance' && input.changes) return undefined;
  const name = CARD_COMMANDS.find((command) => call === `producers.${command}`);
  return name && { name, process };
}

function findMessage(
  { api, phase, index }: MessageRef,
  sender: ProcessView,
  waiting: readonly WaitingMessage[],
) {
  const senders = [`client:${sender.id}`, `transaction:${sender.settings.transactionalId}`];
  return waiting.filter((each) => each.api === api && each.phase === phase && senders.includes(each.from))[
    index
  ];
}
