/** Finds the events that ended a producer's epoch in the records of `__transaction_state`. */
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import type { StateRecord } from './evidence.ts';

/**
 * The longest expected delay between a fencing abort and the new producer's InitProducerId retry: twice the default
 * `retry.backoff.max.ms`.
 */
const INIT_RETRY_MS = 2_000;

/** Two consecutive records of a transactional ID that differ in PID or epoch. */
export interface EpochEnding {
  /**
   * - `fenced`, `timeout`: the coordinator aborted the open transaction.
   * - `abort-then-init`: a fencing, or the producer's own abort followed at once by a restart.
   * - `init`: an InitProducerId between transactions, which is a clean restart or the fencing of an idle producer.
   * - `commit`, `abort`: under transaction.version 2, the end of every transaction bumps the epoch (KIP-890).
   */
  readonly kind: 'fenced' | 'timeout' | 'abort-then-init' | 'init' | 'commit' | 'abort' | 'new-producer-id';
  readonly before: StateRecord;
  readonly after: StateRecord;
}

/** Lists the endings of the epochs that producers held, oldest first. */
export function listEpochEndings(records: readonly StateRecord[]): readonly EpochEnding[] {
  const endings: EpochEnding[] = [];
  for (const [index, before] of records.entries()) {
    const [after, complete, next] = records.slice(index + 1, index + 4);
    if (after === undefined) break;
    if (after.producerId !== before.producerId) endings.push({ kind: 'new-producer-id', before, after });
    else if (after.producerEpoch === before.producerEpoch) continue;
    else if (after.state.endsWith('Commit')) endings.push({ kind: 'commit', before, after });
    else if (after.state.endsWith('Abort'))
      endings.push({ kind: classifyAbort(before, after, complete, next), before, after });
    else if (after.state === 'Empty' && !isAbortEpoch(before, endings.at(-1)))
      endings.push({ kind: 'init', before, after });
  }
  return endings;
}

/** Returns true if a new instance aborted the open transaction, or left the same records as one that did. */
export function isTakeover({ kind }: EpochEnding): boolean {
  return kind === 'fenced' || kind === 'abort-then-init';
}

/** Returns true if the coordinator used a record's epoch only to abort a transaction, so that no producer held it. */
function isAbortEpoch({ producerEpoch }: StateRecord, latest: EpochEnding | undefined): boolean {
  return latest?.after.producerEpoch === producerEpoch && (isTakeover(latest) || latest.kind === 'timeout');
}

/** Under transaction.version 2 every abort bumps the epoch, so a new instance is recognised by the InitProducerId that follows. */
function classifyAbort(
  ongoing: StateRecord,
  abort: StateRecord,
  complete: StateRecord | undefined,
  next: StateRecord | undefined,
): EpochEnding['kind'] {
  if (abort.epochCause === 'fence') return 'fenced';
  if (abort.epochCause === 'timeout') return 'timeout';
  if (abort.epochCause !== undefined || ongoing.state !== 'Ongoing') return 'abort';
  if (abort.lastUpdateMs - abort.startedAtMs > abort.timeoutMs) return 'timeout';
  if (complete === undefined || next?.state !== 'Empty') return 'abort';
  if (ongoing.clientTransactionVersion < 2) return 'fenced';
  return next.lastUpdateMs - complete.lastUpdateMs > INIT_RETRY_MS ? 'abort' : 'abort-then-init';
}

/** Returns the topics that the instances before and after an InitProducerId wrote to, if they have none in common. */
export function findTopicChange(records: readonly StateRecord[], init: StateRecord) {
  const index = records.indexOf(init);
  const listTopics = (instance: readonly StateRecord[]) => {
    const end = instance.findIndex(({ state }) => state === 'Empty');
    const topics = instance.slice(0, end < 0 ? undefined : end).flatMap((record) => record.topics);
    return [...new Set(topics)].filter((topic) => topic !== CONSUMER_OFFSETS).sort();
  };
  const before = listTopics(records.slice(0, index).reverse());
  const after = listTopics(records.slice(index + 1));
  const isDisjoint = before.length > 0 && after.length > 0 && !after.some((topic) => before.includes(topic));
  return isDisjoint ? { before, after } : undefined;
}
