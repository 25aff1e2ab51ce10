/** Finds the events that ended a producer's epoch in the records of `__transaction_state`. */
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type { DiagnosisDetail } from '#core/lab-api/views/diagnosis-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Expiry, StateRecord } from './evidence.ts';
import { describeDuration, formatList, toStateLink } from './rules/rule.ts';

/**
 * The longest expected delay between a fencing abort and the new producer's InitProducerId retry: twice the default
 * `retry.backoff.max.ms`.
 */
const INIT_RETRY_MS = 2_000;

/** An abort that the producer did not request. */
export interface Fencing {
  readonly cause: 'new-instance' | 'timeout';
  /** True if the producer's own abort, followed at once by a restart, would have left the same records. */
  readonly isInferred: boolean;
  readonly ongoing: StateRecord;
  readonly abort: StateRecord;
}

/**
 * Finds the fencings in an ID's history. Under transaction.version 1, only a fencing bumps the epoch in PrepareAbort.
 * Under version 2 every abort does (KIP-890), so a new instance is recognised by the InitProducerId that follows.
 */
export function listFencings(history: readonly StateRecord[]): readonly Fencing[] {
  return history.flatMap((ongoing, index): Fencing | [] => {
    const [abort, complete, next] = history.slice(index + 1, index + 4);
    if (ongoing.state !== 'Ongoing' || abort?.state !== 'PrepareAbort') return [];
    if (abort.producerEpoch === ongoing.producerEpoch) return [];
    const fencing = { ongoing, abort, isInferred: false };
    if (abort.epochCause === 'fence') return { ...fencing, cause: 'new-instance' };
    if (abort.epochCause === 'timeout') return { ...fencing, cause: 'timeout' };
    if (abort.epochCause !== undefined) return [];
    if (abort.lastUpdateMs - abort.startedAtMs > abort.timeoutMs) return { ...fencing, cause: 'timeout' };
    if (complete === undefined || next?.state !== 'Empty') return [];
    const isInferred = ongoing.clientTransactionVersion >= 2;
    if (isInferred && next.lastUpdateMs - complete.lastUpdateMs > INIT_RETRY_MS) return [];
    return { ...fencing, cause: 'new-instance', isInferred };
  });
}

/** Describes a fencing, with links to its records. */
export function describeFencing(
  transactionalId: string,
  { cause, isInferred, ongoing, abort }: Fencing,
): DiagnosisDetail {
  const { producerId, lastUpdateMs, startedAtMs, timeoutMs } = abort;
  const age = describeDuration(lastUpdateMs - startedAtMs);
  const params = { transactionalId, epoch: ongoing.producerEpoch, age, timeoutMs };
  const key = cause === 'timeout' ? 'diagnosis.timeout' : 'diagnosis.fenced';
  return {
    transactionalId,
    producerId,
    sinceMs: lastUpdateMs,
    observation: diagnosisMessage(isInferred ? 'diagnosis.fenced.inferred' : key, params),
    evidence: [ongoing, abort].map(toStateLink),
  };
}

/** An InitProducerId between transactions. A clean restart and the fencing of an idle producer leave the same records. */
export interface Restart {
  readonly previous: StateRecord;
  readonly init: StateRecord;
  /** The topics that the instances before and after it wrote to. */
  readonly topicsBefore: readonly string[];
  readonly topicsAfter: readonly string[];
}

/** Finds the restarts in an ID's history, excluding those that `listFencings` reports. */
export function listRestarts(history: readonly StateRecord[]): readonly Restart[] {
  const aborts = new Set(listFencings(history).map(({ abort }) => abort));
  const instances: StateRecord[][] = [];
  for (const record of history) {
    if (record.state === 'Empty' || instances.length === 0) instances.push([]);
    instances.at(-1)?.push(record);
  }
  const listTopics = (records: readonly StateRecord[]) =>
    [...new Set(records.flatMap(({ topics }) => topics))].filter((topic) => topic !== CONSUMER_OFFSETS);
  return instances.flatMap((after, index) => {
    const before = instances[index - 1] ?? [];
    const [init, previous] = [after[0], before.at(-1)];
    if (!init || !previous || before.slice(-2).some((record) => aborts.has(record))) return [];
    return { previous, init, topicsBefore: listTopics(before), topicsAfter: listTopics(after) };
  });
}

/** Returns true if the instances wrote to unrelated topics, which suggests that two applications share the ID. */
export function changesTopics({ topicsBefore, topicsAfter }: Restart): boolean {
  const before = new Set(topicsBefore);
  return before.size > 0 && topicsAfter.length > 0 && !topicsAfter.some((topic) => before.has(topic));
}

/** Describes a restart, with links to its records. */
export function describeRestart(transactionalId: string, restart: Restart): DiagnosisDetail {
  const { previous, init, topicsBefore, topicsAfter } = restart;
  return {
    transactionalId,
    producerId: init.producerId,
    sinceMs: init.lastUpdateMs,
    observation: diagnosisMessage(changesTopics(restart) ? 'diagnosis.restart.topics' : 'diagnosis.restart', {
      transactionalId,
      epoch: init.producerEpoch,
      before: formatList(topicsBefore),
      after: formatList(topicsAfter),
    }),
    evidence: [previous, init].map(toStateLink),
  };
}

/** Describes the expiry of an ID, with links to its last state and its tombstone. */
export function describeExpiry(
  transactionalId: string,
  { partition, offset, atMs, records }: Expiry,
): DiagnosisDetail {
  const last = records.at(-1);
  const label = diagnosisMessage('diagnosis.link.tombstone');
  return {
    transactionalId,
    producerId: last?.producerId,
    sinceMs: atMs,
    observation: last
      ? diagnosisMessage('diagnosis.expired.idle', {
          transactionalId,
          age: describeDuration(atMs - last.lastUpdateMs),
        })
      : diagnosisMessage('diagnosis.expired', { transactionalId }),
    evidence: [...(last ? [toStateLink(last)] : []), { label, topic: TRANSACTION_STATE, partition, offset }],
  };
}
