/** Rules about the state and history of transactional IDs. */

import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import { formatDescribeCommand } from '#core/lab-api/kafka-commands.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { type Fencing, listFencings } from '../epoch-endings.ts';
import type { StateRecord } from '../evidence.ts';
import { describeDuration, formatList, LISTED_ITEMS_MAX, RECENT_MS, type Rule, toStateLink } from './rule.ts';

/** The time in a Prepare state after which a transaction counts as stuck. Writing markers normally takes milliseconds. */
const PREPARE_STUCK_MS = 10_000;
const FENCING_LOOP = { countMin: 3, windowMs: 600_000 };
const INIT_LOOP = { countMin: 5, windowMs: 60_000 };

/** Reports transactions whose outcome is decided but whose markers are overdue. */
export const findStuckInPrepare: Rule = ({
  transactions,
  isStale,
  histories,
  origin,
  observedAtMs,
  target,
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
    };
  });

/** Returns the latest run of at least `countMin` records within `windowMs`. */
function findBurst(records: readonly StateRecord[], { countMin, windowMs }: typeof FENCING_LOOP) {
  const isNear = (first: StateRecord | undefined, last: StateRecord) =>
    first !== undefined && first.offset <= last.offset && last.lastUpdateMs - first.lastUpdateMs <= windowMs;
  const last = records.findLast((record, index) => isNear(records[index - countMin + 1], record));
  if (last === undefined) return undefined;
  const burst = records.filter((record) => isNear(record, last));
  return { records: burst, first: burst[0] ?? last, last };
}

/** Returns the latest fencings that form a loop, if any. */
export function findFencingBurst(fencings: readonly Fencing[]) {
  const aborts = fencings.filter(({ cause }) => cause === 'new-instance').map(({ abort }) => abort);
  return findBurst(aborts, FENCING_LOOP);
}

/** Reports IDs that are taken over repeatedly. Between transactions, this cannot be distinguished from clean restarts. */
export const findFencingLoops: Rule = ({ histories, observedAtMs, target }) =>
  [...histories].flatMap(([transactionalId, history]) => {
    const fenced = findFencingBurst(listFencings(history));
    const inits = history.filter(({ state }) => state === 'Empty');
    const burst = fenced ?? findBurst(inits, INIT_LOOP);
    if (burst === undefined) return [];
    const { records, first, last } = burst;
    return {
      severity: fenced && observedAtMs - last.lastUpdateMs < RECENT_MS ? 'error' : 'info',
      transactionalId,
      producerId: last.producerId,
      sinceMs: first.lastUpdateMs,
      observation: diagnosisMessage(fenced ? 'diagnosis.loop' : 'diagnosis.loop.idle', {
        transactionalId,
        count: records.length,
        age: describeDuration(last.lastUpdateMs - first.lastUpdateMs),
      }),
      advice: diagnosisMessage('diagnosis.loop.advice'),
      evidence: records.slice(-LISTED_ITEMS_MAX).map(toStateLink),
      command: formatDescribeCommand(target, transactionalId),
    };
  });
