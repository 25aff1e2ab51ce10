import type { GroupState, SilentMember } from '#core/events/cluster-fields.ts';
import type { History } from '#core/history/history.ts';
import type { ObservedLab } from './lab-state.ts';

/** Kafka recommends a heartbeat interval of at most a third of the session timeout. */
const SILENT_SESSION_SHARE = 0.4;
/** The usual heartbeat intervals, 3 s and an idle KafkaJS's 5 s, stay the same when a program shortens its session timeout. */
const CONNECTED_GRACE_MS_MIN = 6_000;
/** After a broker has started, a running client reconnects and sends a heartbeat within this time. */
const RECONNECT_MS = 6_000;

/** Returns the members of a group whose heartbeats have stopped, and the time (epoch ms) at which another can be among them. */
export function findSilentMembers(
  { clock, cluster, history }: ObservedLab,
  { groupId, members }: GroupState,
): { readonly members: readonly SilentMember[]; readonly dueMs: number } {
  const silent: SilentMember[] = [];
  let dueMs = Infinity;
  for (const member of members) {
    const { memberId } = member;
    const timeout = cluster.control?.findSession(groupId, memberId);
    // A timeout of 0 is being skipped.
    if (!timeout?.timeoutMs) continue;
    const { timeoutMs, expiresAtMs, isRebalanceTimeout, session = timeout } = timeout;
    const graceMs = getGraceMs(history, history.externalClients.findMember(member), session.timeoutMs);
    // The next session of a member that awaits a response begins in the future.
    const silentFromMs = graceMs === 0 ? 0 : session.expiresAtMs - session.timeoutMs + graceMs;
    const isUnchanged = history.rebalances.silent
      .get(groupId)
      ?.some((each) => each.memberId === memberId && each.expiresAtMs === session.expiresAtMs);
    if (isUnchanged || silentFromMs <= clock.nowMs())
      silent.push({ memberId, timeoutMs, expiresAtMs, ...(isRebalanceTimeout && { isRebalanceTimeout }) });
    else dueMs = Math.min(dueMs, silentFromMs);
  }
  return { members: silent, dueMs };
}

/** Returns how long a client may go without a heartbeat before it counts as silent. */
function getGraceMs({ clients, externalClients, processes }: History, id: string, timeoutMs: number): number {
  const [own, external] = [processes.find(id), externalClients.find(id)];
  if (external?.hasLeft || clients.hasEnded(id, Infinity) || own?.change?.state === 'paused') return 0;
  const graceMs = timeoutMs * SILENT_SESSION_SHARE;
  return own || external?.isConnected
    ? Math.max(graceMs, CONNECTED_GRACE_MS_MIN)
    : Math.min(graceMs, RECONNECT_MS);
}
