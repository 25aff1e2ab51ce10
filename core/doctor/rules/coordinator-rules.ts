/** The rule about the present state of transactional IDs. */

import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { formatDescribeCommand } from '../kafka-commands.ts';
import { describeDuration, formatList, type Rule, toStateLink } from './rule.ts';

/** The time in a Prepare state after which a transaction counts as stuck. Writing markers normally takes milliseconds. */
const PREPARE_STUCK_MS = 10_000;

/** Reports transactions whose outcome is decided but whose markers are overdue. */
export const findStuckInPrepare: Rule = ({
  transactions,
  isStale,
  histories,
  origin,
  observedAtMs,
  target,
  requests,
}) =>
  (transactions ?? []).flatMap((transaction) => {
    const { transactionalId, producerId, state, startedAtMs, lastUpdateMs, timeoutMs } = transaction;
    if (isStale || (state !== 'PrepareCommit' && state !== 'PrepareAbort')) return [];
    const record = histories.get(transactionalId)?.at(-1);
    const prepared = record?.state === state && record.startedAtMs === startedAtMs ? record : undefined;
    // DescribeTransactions does not return when the Prepare state began. If no record shows it, measure from the
    // transaction's timeout.
    const sinceMs = lastUpdateMs >= 0 ? lastUpdateMs : prepared?.lastUpdateMs;
    if (sinceMs === undefined && startedAtMs < 0) return [];
    const ageMs = observedAtMs - (sinceMs ?? startedAtMs + timeoutMs + PREPARE_STUCK_MS);
    if (ageMs < PREPARE_STUCK_MS && origin !== 'final-files') return [];
    return {
      severity: ageMs < PREPARE_STUCK_MS ? 'info' : 'error',
      transactionalId,
      producerId,
      sinceMs,
      observation: diagnosisMessage('diagnosis.prepare', {
        transactionalId,
        state,
        age: describeDuration(ageMs),
      }),
      advice: diagnosisMessage('diagnosis.prepare.advice', {
        partitions: formatList(transaction.partitions.map(partitionName)) || TRANSACTION_STATE,
      }),
      evidence: prepared ? [toStateLink(prepared)] : [],
      command: formatDescribeCommand(target, transactionalId),
      ...(requests?.heldMarkers.includes(producerId) && {
        severity: 'info',
        title: diagnosisMessage('diagnosis.title.held-markers'),
        advice: diagnosisMessage('diagnosis.prepare.held'),
      }),
    };
  });
