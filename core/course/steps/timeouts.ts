/** Makes the broker's timeouts expire at once, through the code that would run after the wait. */

import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { requireCapability } from '#core/lab/sources/cluster.ts';
import { formatStates, listStateRecords } from './transaction-helpers.ts';

/** Removes a client from its groups, as session.timeout.ms would. */
export function expireSession({ lab: { cluster } }: ScriptContext, clientId: string): void {
  for (const { groupId, members } of cluster.metadata.groups())
    for (const { memberId } of members.filter((member) => member.clientId === clientId))
      requireCapability(cluster, 'control').skipToSessionTimeout(groupId, memberId);
}

/** Aborts an open transaction, as transaction.timeout.ms would, and waits until its markers are written. */
export async function expireTransaction(context: ScriptContext, transactionalId: string): Promise<void> {
  requireCapability(context.lab.cluster, 'control').skipToTimeout(transactionalId);
  await context.eventually(
    () => formatStates(listStateRecords(context, transactionalId)).endsWith('CompleteAbort'),
    `The transaction of ${transactionalId} was not aborted.`,
  );
}
