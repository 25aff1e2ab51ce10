/** Rules about transactions that are open in a partition. */
import { partitionName } from '#core/base/topic-partition.ts';
import { describeProducer, diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import type { Evidence } from '../evidence.ts';
import { isHanging } from '../is-hanging.ts';
import { formatDescribeProducersCommand, formatFindHangingCommand } from '../kafka-commands.ts';
import { describeDuration, type Rule, toStateLink } from './rule.ts';

/** Half the default `transaction.timeout.ms`. A younger transaction is normal. */
const LONG_OPEN_MS = 30_000;
/** The default `transaction.max.timeout.ms`, after which a coordinator outside the source would have aborted a transaction. */
const TIMEOUT_MAX_MS = 900_000;

/** Joins each open transaction with its coordinator's state, and derives the values that the rules share. */
function assessOpenTransactions(evidence: Evidence) {
  const { openTransactions, transactions, isStale, histories, origin, observedAtMs, target } = evidence;
  const owners = new Map(transactions?.map((owner) => [owner.producerId, owner]));
  // ListTransactions silently omits IDs that ACLs forbid, so trust a missing ID only if `__transaction_state` is readable too.
  const hasCoordinatorState = transactions !== null && histories.size > 0;
  return openTransactions.map((open) => {
    const { topic, partition, producerId, epoch, firstOffset, firstTimestampMs = -1 } = open;
    const owner = owners.get(producerId);
    const isUntracked = isHanging(open, owner);
    // The coordinator's time is preferred, because a record can carry an old event time.
    const startMs = owner && !isUntracked ? owner.startedAtMs : firstTimestampMs;
    const ageMs = startMs < 0 ? undefined : observedAtMs - startMs;
    const isOlderThan = (ms: number) => ageMs !== undefined && ageMs >= ms;
    // The files of a running broker are not read at one instant, so they can briefly disagree.
    const isCertain = owner
      ? origin !== 'changing-files' || isOlderThan(LONG_OPEN_MS)
      : hasCoordinatorState && isOlderThan(TIMEOUT_MAX_MS);
    const isConfirmedHanging = isUntracked && isCertain && !isStale;
    const isStuck = isConfirmedHanging || (origin === 'final-files' && open.blocksOthers);
    const isStalled = isStuck || isOlderThan(LONG_OPEN_MS);
    const isWithinTimeout = !isStuck && owner?.state === 'Ongoing' && !isOlderThan(owner.timeoutMs);
    const isDecided = !isUntracked && (owner?.state === 'PrepareCommit' || owner?.state === 'PrepareAbort');
    const transactionalId = owner?.transactionalId;
    const history = (owner && histories.get(owner.transactionalId)) ?? [];
    const params = {
      producer: describeProducer(producerId, epoch, transactionalId),
      partition: partitionName(open),
      firstOffset,
      age: describeDuration(ageMs),
    };
    const finding = {
      severity: isStalled ? 'warning' : 'info',
      topic,
      partition,
      transactionalId,
      producerId,
      openTransaction: { topic, partition, startOffset: firstOffset },
      ...(isWithinTimeout && { isWithinTimeout }),
      ...(isDecided && { isDecided }),
      sinceMs: startMs < 0 ? undefined : startMs,
      evidence: [
        { label: diagnosisMessage('diagnosis.link.firstRecord'), topic, partition, offset: firstOffset },
        ...history.slice(-1).map(toStateLink),
      ],
      command: formatDescribeProducersCommand(target, topic, partition),
    } as const;
    return { open, owner, isConfirmedHanging, isYoung: ageMs !== undefined && !isStalled, params, finding };
  });
}

/** Reports the transaction that holds back the LSO of each partition. */
export const findBlockedLsos: Rule = (evidence) =>
  assessOpenTransactions(evidence).flatMap(
    ({ open: { topic, lso, logEndOffset }, isConfirmedHanging, isYoung, params, finding }) => {
      if (lso === null || topic === CONSUMER_OFFSETS) return [];
      const liveAdvice = isYoung ? 'diagnosis.lso.young' : 'diagnosis.lso.open';
      const openAdvice = evidence.origin === 'cluster' ? liveAdvice : 'diagnosis.lso.stored';
      return {
        ...finding,
        observation: diagnosisMessage('diagnosis.lso', { ...params, lso, end: logEndOffset }),
        advice: isConfirmedHanging
          ? diagnosisMessage('diagnosis.hanging.advice')
          : diagnosisMessage(finding.isDecided ? 'diagnosis.lso.decided' : openAdvice, params),
      };
    },
  );

/** Reports open transactions that no coordinator will end. */
export const findHangingTransactions: Rule = (evidence) =>
  assessOpenTransactions(evidence)
    .filter(({ isConfirmedHanging }) => isConfirmedHanging)
    .map(({ open, owner, params, finding }) => ({
      ...finding,
      severity: owner ? 'error' : 'warning',
      observation: owner
        ? diagnosisMessage('diagnosis.hanging', { ...params, state: owner.state })
        : diagnosisMessage('diagnosis.hanging.noOwner', params),
      advice: diagnosisMessage('diagnosis.hanging.advice'),
      command: formatFindHangingCommand(evidence.target, open.topic, open.partition),
    }));

/** Reports offsets that were sent with TxnOffsetCommit in a transaction that is still open. */
export const findPendingOffsets: Rule = (evidence) =>
  assessOpenTransactions(evidence)
    .filter(({ open }) => open.topic === CONSUMER_OFFSETS)
    .map(({ open: { offsetCommit: commit }, params, finding }) => ({
      ...finding,
      groupId: commit?.group,
      observation: commit
        ? diagnosisMessage('diagnosis.pending', {
            ...params,
            groupId: commit.group,
            partition: partitionName(commit),
          })
        : diagnosisMessage('diagnosis.pending.unread', params),
      advice: diagnosisMessage('diagnosis.pending.advice'),
    }));
