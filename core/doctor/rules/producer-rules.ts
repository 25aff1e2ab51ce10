/** Rules about the errors that producers received, or that the coordinator's records imply. */
import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import { formatDescribeCommand } from '#core/lab-api/kafka-commands.ts';
import type { DiagnosisDetail, SkippedChecks } from '#core/lab-api/views/diagnosis-views.ts';
import { kafkaMessage } from '#core/protocol/errors.ts';
import {
  changesTopics,
  describeExpiry,
  describeFencing,
  describeRestart,
  listFencings,
  listRestarts,
} from '../epoch-endings.ts';
import { findConfirmedCause } from '../errors/explain-error.ts';
import type { Evidence, Expiry, Rejection } from '../evidence.ts';
import { findFencingBurst } from './coordinator-rules.ts';
import { RECENT_MS, type Rule } from './rule.ts';

type Finding = ReturnType<Rule>[number];

const FENCING_CAUSES = ['new-instance', 'timeout'];
/** The `transactional.id.expiration.ms` of the lab's broker. An earlier tombstone is the lab's cleanup after a run. */
const LAB_EXPIRATION_MS = 7 * 86_400_000;

function isBeforeLabExpiration({ atMs, records }: Expiry): boolean {
  return atMs - (records.at(-1)?.lastUpdateMs ?? atMs) < LAB_EXPIRATION_MS;
}

function rateByAge({ observedAtMs }: Evidence, atMs: number): Finding['severity'] {
  return observedAtMs - atMs < RECENT_MS ? 'warning' : 'info';
}

/** Keeps the last item of each key. */
function keepLast<T>(items: readonly T[], toKey: (item: T) => readonly unknown[]): T[] {
  return [...new Map(items.map((item) => [JSON.stringify(toKey(item)), item])).values()];
}

function describeRejection({ api, client, error, topic }: Rejection): Message {
  const params = { api, error, client: client || diagnosisMessage('diagnosis.unnamedClient') };
  return topic === undefined
    ? diagnosisMessage('diagnosis.rejected', params)
    : diagnosisMessage('diagnosis.rejected.topic', { ...params, topic });
}

function toFinding(evidence: Evidence, rejection: Rejection): Finding {
  const { error, atMs, topic, producerId, isInjected } = rejection;
  const transactionalId = rejection.transactionalId ?? undefined;
  const cause = findConfirmedCause(evidence, rejection);
  const rejected = describeRejection(rejection);
  // An idempotent producer recovers from a sequence error by itself (KIP-360).
  const isHarmless =
    isInjected || (error === 'OUT_OF_ORDER_SEQUENCE_NUMBER' && transactionalId === undefined);
  return {
    severity: isHarmless ? 'info' : rateByAge(evidence, atMs),
    transactionalId,
    producerId: producerId < 0 ? undefined : producerId,
    topic,
    error,
    cause: cause?.cause,
    sinceMs: atMs,
    observation: diagnosisMessage(
      'diagnosis.sentences',
      cause && !isInjected
        ? { first: cause.observation, second: rejected }
        : { first: rejected, second: cause?.observation ?? kafkaMessage(error, 'description') },
    ),
    advice: cause?.advice ?? kafkaMessage(error, 'hint'),
    evidence: cause?.evidence ?? [],
    command: transactionalId === undefined ? null : formatDescribeCommand(evidence.target, transactionalId),
  };
}

/** Returns a finding for the latest error of each producer and cause. Omits IDs that have been removed since. */
function explainRejections(evidence: Evidence): readonly Finding[] {
  const current = (evidence.requests?.rejections ?? []).filter(
    ({ transactionalId, atMs }) => atMs >= (evidence.expiries.get(transactionalId ?? '')?.atMs ?? atMs),
  );
  const explained = current.map((rejection) => ({ rejection, finding: toFinding(evidence, rejection) }));
  return keepLast(
    explained,
    ({ rejection: { transactionalId, client, error, topic }, finding: { cause } }) => [
      transactionalId ?? client,
      cause ?? [error, topic],
    ],
  ).map(({ finding }) => finding);
}

function listRecordedFencings(evidence: Evidence): readonly Finding[] {
  return [...evidence.histories].flatMap(([transactionalId, history]) => {
    const create = (detail: DiagnosisDetail, cause: string, severity: Finding['severity']): Finding => ({
      ...detail,
      severity,
      cause,
      advice: diagnosisMessage(cause === 'timeout' ? 'diagnosis.timeout.advice' : 'diagnosis.fenced.advice'),
      command: formatDescribeCommand(evidence.target, transactionalId),
    });
    const fencings = listFencings(history);
    const loop = findFencingBurst(fencings);
    const restart = listRestarts(history).findLast(changesTopics);
    return [
      ...(restart && !loop
        ? [create(describeRestart(transactionalId, restart), 'new-instance', 'info')]
        : []),
      ...keepLast(fencings, ({ cause }) => [cause])
        .filter(({ abort }) => abort !== loop?.last)
        .map((each) =>
          create(
            describeFencing(transactionalId, each),
            each.cause,
            rateByAge(evidence, each.abort.lastUpdateMs),
          ),
        ),
    ];
  });
}

/** Keeps the most recent finding of each ID and cause, preferring a warning, and then a recorded rejection. */
function keepLatest(findings: readonly Finding[]): Finding[] {
  const rank = ({ severity }: Finding) => Number(severity === 'warning');
  const sorted = [...findings].sort((a, b) => rank(a) - rank(b) || (a.sinceMs ?? 0) - (b.sinceMs ?? 0));
  const kept = new Set(keepLast(sorted, ({ transactionalId, cause }) => [transactionalId, cause]));
  return findings.filter((finding) => kept.has(finding));
}

/** Reports each ID's latest fencing of each cause. A fencing in a loop is reported only if it caused a recorded error. */
export const findFencedProducers: Rule = (evidence) =>
  keepLatest([
    ...listRecordedFencings(evidence),
    ...explainRejections(evidence).filter(({ cause = '' }) => FENCING_CAUSES.includes(cause)),
  ]);

/** Reports expired IDs, newest first. An expiry is a warning only if a producer then failed. */
export const findExpiredIds: Rule = (evidence) => {
  const expiries = [...evidence.expiries].filter(
    ([, expiry]) => !evidence.requests?.hasAllClients || !isBeforeLabExpiration(expiry),
  );
  const recorded = expiries.map(
    ([transactionalId, expiry]): Finding => ({
      ...describeExpiry(transactionalId, expiry),
      // Files do not record who wrote a tombstone.
      ...(evidence.origin !== 'cluster' &&
        isBeforeLabExpiration(expiry) && {
          observation: diagnosisMessage('diagnosis.expired.orRemoved', { transactionalId }),
        }),
      severity: 'info',
      cause: 'expired',
      advice: diagnosisMessage('diagnosis.expired.advice'),
      command: formatDescribeCommand(evidence.target, transactionalId),
    }),
  );
  const rejected = explainRejections(evidence).filter(({ cause }) => cause === 'expired');
  return keepLatest([...recorded, ...rejected]).sort((a, b) => (b.sinceMs ?? 0) - (a.sinceMs ?? 0));
};

/** Reports the recorded errors that neither a fencing nor an expiry explains. */
export const findProducerErrors: Rule = (evidence) =>
  explainRejections(evidence).filter(({ cause = '' }) => ![...FENCING_CAUSES, 'expired'].includes(cause));

/** Lists the producer errors that a source cannot show. */
export function listUnobservable({ requests }: Evidence): readonly SkippedChecks[] {
  const client = { codes: [], reason: diagnosisMessage('diagnosis.unobservable.client') };
  if (requests?.hasAllClients && requests.isComplete) return [client];
  const key = requests?.hasAllClients ? 'diagnosis.unobservable.evicted' : 'diagnosis.unobservable.requests';
  return [{ codes: ['producer-fenced', 'producer-error'], reason: diagnosisMessage(key) }, client];
}
