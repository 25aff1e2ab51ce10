/** The progress of the recipes about duplicates and loss. */
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { MomentName } from '#core/lab-api/views/moment-views.ts';
import { findPreset, holdsReplication } from '../../faults/fault-rules.ts';
import {
  command,
  makeIdle,
  miss,
  type RecipeProgress,
  type RecipeState,
  reach,
  step,
} from './recipe-progress.ts';

/** Lose the next ACK or request, and Send. @param goal The moment that is the result. */
export function followFault(
  { process, moments, rules }: RecipeState,
  fault: 'loseResponse' | 'loseRequest',
  goal: MomentName,
): RecipeProgress {
  const result = moments.find(({ name }) => name === goal);
  if (result) return reach(result.values);
  const isArmed = rules.some((rule) => findPreset(rule)?.kind === fault);
  const reason = fault === 'loseResponse' ? 'awaitAck' : 'noAck';
  const input = { match: { api: 'Produce', clientId: process.clientId }, action: { kind: fault } } as const;
  const arm = step(fault, { name: fault, process, call: 'faults.add', input });
  return makeIdle(reason, process) ?? (isArmed ? command(reason, 'send', process) : arm);
}

/** Hold replication, Send, kill the leader, release replication, and start that broker again. */
export function followFailover({ process, moments, rules, brokers, lanes }: RecipeState): RecipeProgress {
  const { replication, leaderEpoch = 0, logEndOffset = 0, highWatermark = 0 } = lanes[0] ?? {};
  const { leader = -1, isr = [], replicas = [] } = replication ?? {};
  const hold = rules.find(holdsReplication);
  const loss = moments.find(({ name }) => name === 'lostInFailover');
  const absent = brokers.find(({ state }) => state !== 'running');
  const start = absent && ({ call: 'broker.start', input: { nodeId: absent.nodeId } } as const);
  if (start && absent.state === 'paused') return step('brokerDown', { name: 'resumeBroker', ...start });
  // The followers must elect a leader before they fetch again, or they could still get the record.
  if (absent?.nodeId === leader) return step('elect');
  const reason = loss ? 'rejoin' : 'brokerDown';
  if (hold && (absent || loss))
    return step('catchUp', { name: 'releaseReplication', call: 'faults.remove', input: { id: hold.id } });
  if (absent?.state === 'starting' || absent?.state === 'stopping') return step(reason);
  if (start) return step(reason, { name: 'startBroker', ...start });
  if (hold === undefined) {
    if (leader < 0 || isr.length < replicas.length) return step(reason);
    if (loss) return reach(loss.values);
    return leaderEpoch > 0 && highWatermark > 0
      ? miss('replicated')
      : step('lag', { name: 'holdReplication', call: 'faults.add', input: HOLD_REPLICATION });
  }
  if (logEndOffset > highWatermark && process.pendingRecords === 0)
    return step('elect', { name: 'crashBroker', call: 'broker.crash', input: { nodeId: leader } });
  return makeIdle('leaderOnly', process) ?? command('leaderOnly', 'send', process);
}
