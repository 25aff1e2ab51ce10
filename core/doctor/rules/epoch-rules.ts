/** Findings about the ends of epochs and transactional IDs, from the coordinator's records. */
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { DiagnosisDetail } from '#core/lab-api/views/diagnosis-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { type EpochEnding, findTopicChange, isTakeover, listEpochEndings } from '../epoch-endings.ts';
import {
  type Evidence,
  type Expiry,
  listRecords,
  listTransactionalIds,
  type StateRecord,
} from '../evidence.ts';
import { formatDescribeCommand } from '../kafka-commands.ts';
import { describeDuration, type Finding, formatList, LISTED_ITEMS_MAX, toStateLink } from './rule.ts';

/** The `transactional.id.expiration.ms` of the lab's broker. An earlier tombstone can be the lab's cleanup after a run. */
const LAB_EXPIRATION_MS = 7 * 86_400_000;
const LOOP = { countMin: 3, windowMs: 600_000 };

const FENCING = { code: 'producer-fenced', severity: 'warning' } as const;
const NEW_INSTANCE = {
  ...FENCING,
  cause: 'new-instance',
  advice: diagnosisMessage('diagnosis.fenced.advice'),
} as const;
/** Healthy producers leave these records all the time, so they matter only as the cause of an error. */
const ROUTINE = { code: 'producer-error', severity: 'info', isAmbiguous: true, isHidden: true } as const;
const OWN_END = {
  ...ROUTINE,
  cause: 'ended-transaction',
  advice: diagnosisMessage('diagnosis.ended.advice'),
} as const;

const FIELDS_BY_KIND = {
  fenced: NEW_INSTANCE,
  timeout: { ...FENCING, cause: 'timeout', advice: diagnosisMessage('diagnosis.timeout.advice') },
  'abort-then-init': {
    ...NEW_INSTANCE,
    isAmbiguous: true,
    title: diagnosisMessage('diagnosis.title.abort-then-init'),
  },
  init: { ...ROUTINE, ...NEW_INSTANCE, severity: 'info' },
  commit: OWN_END,
  abort: OWN_END,
  'new-producer-id': {
    ...ROUTINE,
    cause: 'new-producer-id',
    advice: diagnosisMessage('diagnosis.new-producer-id.advice'),
  },
} as const satisfies Record<EpochEnding['kind'], Partial<Finding>>;

/** Returns a finding for each end of an epoch or a transactional ID, oldest first within each ID, and for each fencing loop. */
export function findEpochEndings(evidence: Evidence): readonly Finding[] {
  return listTransactionalIds(evidence).flatMap((transactionalId) => {
    const records = listRecords(evidence, transactionalId);
    const endings = listEpochEndings(records);
    const loop = findLoop(endings);
    const expiry = evidence.expiries.get(transactionalId);
    const command = formatDescribeCommand(evidence.target, transactionalId);
    const findings = endings.map((ending) => {
      const finding = describeEnding(transactionalId, ending, records);
      const isInLoop =
        loop !== undefined && finding.cause === 'new-instance' && ending.after.offset <= loop.last.offset;
      const isBeforeExpiry = expiry !== undefined && ending.after.offset < expiry.offset;
      return isInLoop || isBeforeExpiry ? { ...finding, isHidden: true } : finding;
    });
    const expired = expiry ? [toExpiryFinding(evidence, transactionalId, expiry)] : [];
    const isLoopOver = expiry !== undefined && (loop?.last.offset ?? 0) < expiry.offset;
    const looped = loop && !isLoopOver ? [describeLoop(transactionalId, loop)] : [];
    return [...findings, ...looped, ...expired].map((finding) => ({ ...finding, command }));
  });
}

/** The aborts of a run of takeovers in the middle of a transaction, oldest first. */
interface Loop {
  readonly aborts: readonly StateRecord[];
  readonly last: StateRecord;
}

/** Returns the latest run of takeovers that is frequent enough to count as a loop, if any. */
function findLoop(endings: readonly EpochEnding[]): Loop | undefined {
  const aborts = endings.filter(isTakeover).map(({ after }) => after);
  const isNear = (first: StateRecord | undefined, last: StateRecord) =>
    first !== undefined &&
    first.offset <= last.offset &&
    last.lastUpdateMs - first.lastUpdateMs <= LOOP.windowMs;
  const last = aborts.findLast((record, index) => isNear(aborts[index - LOOP.countMin + 1], record));
  return last && { aborts: aborts.filter((record) => isNear(record, last)), last };
}

function describeLoop(transactionalId: string, { aborts, last }: Loop): Omit<Finding, 'command'> {
  const sinceMs = (aborts[0] ?? last).lastUpdateMs;
  return {
    code: 'fencing-loop',
    severity: 'error',
    transactionalId,
    producerId: last.producerId,
    sinceMs,
    observation: diagnosisMessage('diagnosis.loop', {
      transactionalId,
      count: aborts.length,
      age: describeDuration(last.lastUpdateMs - sinceMs),
    }),
    advice: diagnosisMessage('diagnosis.loop.advice'),
    evidence: aborts.slice(-LISTED_ITEMS_MAX).map(toStateLink),
  };
}

function describeEnding(
  transactionalId: string,
  { kind, before, after }: EpochEnding,
  records: readonly StateRecord[],
): Omit<Finding, 'command'> {
  const params = {
    transactionalId,
    epoch: before.producerEpoch,
    nextEpoch: after.producerEpoch,
    producerId: before.producerId,
    nextProducerId: after.producerId,
    age: describeDuration(after.lastUpdateMs - after.startedAtMs),
    timeoutMs: after.timeoutMs,
  };
  // Only the lab can end a transaction by timeout before it is due.
  const isSkipped = kind === 'timeout' && after.lastUpdateMs - after.startedAtMs < after.timeoutMs;
  const finding = {
    ...FIELDS_BY_KIND[kind],
    transactionalId,
    producerId: before.producerId,
    producerEpoch: kind === 'new-producer-id' ? undefined : before.producerEpoch,
    sinceMs: after.lastUpdateMs,
    observation: diagnosisMessage(`diagnosis.ending.${isSkipped ? 'skipped' : kind}`, params),
    evidence: [before, after].map(toStateLink),
  };
  const change = kind === 'init' && findTopicChange(records, after);
  if (!change) return finding;
  return {
    ...finding,
    isHidden: false,
    title: diagnosisMessage('diagnosis.title.topic-change'),
    observation: diagnosisMessage('diagnosis.topicChange', {
      ...params,
      before: formatList(change.before),
      after: formatList(change.after),
    }),
  };
}

function toExpiryFinding(
  { origin, requests }: Evidence,
  transactionalId: string,
  expiry: Expiry,
): Omit<Finding, 'command'> {
  const isEarly = expiry.atMs - (expiry.records.at(-1)?.lastUpdateMs ?? expiry.atMs) < LAB_EXPIRATION_MS;
  const isLabCleanup = isEarly && requests?.hasAllClients === true;
  // Files do not record who wrote a tombstone.
  const mayBeCleanup = isLabCleanup || (isEarly && origin !== 'cluster');
  return {
    ...describeExpiry(transactionalId, expiry),
    ...(mayBeCleanup && {
      title: diagnosisMessage('diagnosis.title.removed-id'),
      observation: diagnosisMessage('diagnosis.expired.orRemoved', { transactionalId }),
    }),
    code: 'transactional-id-expired',
    severity: 'info',
    cause: 'expired',
    advice: diagnosisMessage('diagnosis.expired.advice'),
    isHidden: isLabCleanup,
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
