import type { ProcessView } from '#core/lab-api/views/lab-views.ts';

/** Returns the status of a consumer or processor, as the suffix of a `member.status.*` message key. */
export function classifyMember(
  { state, consumption, openTransaction, availableCommands, fencing }: ProcessView,
  isBrokerRunning: boolean,
) {
  if (state === 'dead') return openTransaction === null ? 'dead' : 'deadInTransaction';
  if (state === 'fenced') return 'failed';
  if (state === 'paused') return 'paused';
  if (fencing !== undefined) return 'oldEpoch';
  if (!isBrokerRunning) return 'brokerDown';
  if (consumption?.partitions.length === 0) return 'noTopic';
  if (!consumption?.hasJoined) return 'joining';
  const assigned = consumption.partitions.filter(({ isAssigned }) => isAssigned);
  if (assigned.length === 0) return 'unassigned';
  if (assigned.some(({ position }) => position === null)) return 'findingOffsets';
  if (!availableCommands.includes('commit')) return 'polling';
  return openTransaction === null ? 'uncommitted' : 'inTransaction';
}
