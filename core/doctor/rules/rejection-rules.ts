/** Findings about the rejected requests in a source's history, each with its cause if the evidence shows one. */
import type { Message } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage, joinSentences } from '#core/lab-api/texts/diagnosis-messages.ts';
import { findErrorHint, getErrorDescription } from '#core/protocol/errors.ts';
import { listCauses } from '../errors/causes.ts';
import { type Evidence, listRecords, type Rejection, type SequenceGap } from '../evidence.ts';
import { formatDescribeCommand } from '../kafka-commands.ts';
import { type Finding, isSameProducer, toStateLink } from './rule.ts';

/** The part of a finding that depends on why the request was rejected. */
type Explanation = Pick<Finding, 'observation'> & Partial<Finding>;

/**
 * Returns a finding for each rejection, oldest first.
 * @param endings The findings of `findEpochEndings`, among which most rejections have their cause.
 */
export function findRejections(evidence: Evidence, endings: readonly Finding[]): readonly Finding[] {
  return (evidence.requests?.rejections ?? []).map((rejection) => {
    const { error, atMs, topic, producerId, producerEpoch } = rejection;
    const transactionalId = rejection.transactionalId ?? undefined;
    const { observation, ...explanation } = explainRejection(evidence, rejection, endings);
    const rejected = describeRejection(rejection);
    const [first, second] = explanation.cause ? [observation, rejected] : [rejected, observation];
    const hasExpiredSince = atMs < (evidence.expiries.get(transactionalId ?? '')?.atMs ?? atMs);
    const code = explanation.code ?? 'producer-error';
    return {
      code,
      ...(code === 'producer-error' && { title: diagnosisMessage('diagnosis.title.rejected', { error }) }),
      severity: 'warning',
      advice: findErrorHint(error),
      evidence: [],
      topic,
      ...explanation,
      observation: joinSentences(first, second),
      ...(producerId >= 0 && { producerId, producerEpoch }),
      client: rejection.client ?? undefined,
      transactionalId,
      error,
      sinceMs: atMs,
      command: transactionalId === undefined ? null : formatDescribeCommand(evidence.target, transactionalId),
      isHidden: hasExpiredSince,
    };
  });
}

function describeRejection({ api, client, error, topic }: Rejection): Message {
  const params = { api, error, client: client || diagnosisMessage('diagnosis.unnamedClient') };
  return topic === undefined
    ? diagnosisMessage('diagnosis.rejected', params)
    : diagnosisMessage('diagnosis.rejected.topic', { ...params, topic });
}

function explainRejection(
  evidence: Evidence,
  rejection: Rejection,
  endings: readonly Finding[],
): Explanation {
  const { error, isInjected, gap } = rejection;
  if (isInjected)
    return { severity: 'info', cause: 'injected', observation: diagnosisMessage('diagnosis.injected') };
  if (gap) return explainGap(gap);
  const causes = listCauses(error);
  if (causes.includes('lost-partitions'))
    return {
      cause: 'lost-partitions',
      observation: diagnosisMessage('diagnosis.lostPartitions'),
      advice: diagnosisMessage('diagnosis.lostPartitions.advice'),
    };
  // The description of such an error is its only cause.
  if (causes.length === 0) return { observation: getErrorDescription(error) };
  const candidates = endings.filter(
    (ending) =>
      ending.transactionalId === rejection.transactionalId &&
      isSameProducer(ending, rejection) &&
      (ending.sinceMs ?? 0) <= rejection.atMs,
  );
  const ending = causes.flatMap((cause) => candidates.findLast((each) => each.cause === cause) ?? []).at(0);
  return (
    [
      explainFencing(evidence, rejection, ending),
      ending && explainByEnding(evidence, rejection, ending),
      explainLateRequest(evidence, rejection),
    ].find((each) => causes.some((cause) => cause === each?.cause)) ?? {
      observation: diagnosisMessage('diagnosis.noCauseFits'),
      evidence: listRecords(evidence, rejection.transactionalId).slice(-2).map(toStateLink),
    }
  );
}

/** Explains a rejection by a fencing that the lab observed, which is certain where the coordinator's records are ambiguous. */
function explainFencing(
  evidence: Evidence,
  { fencing, transactionalId, producerId, producerEpoch }: Rejection,
  ending: Finding | undefined,
): Explanation | undefined {
  if (fencing === undefined || transactionalId === null) return undefined;
  const { cause, by: client } = fencing;
  const recorded = ending?.cause === cause ? ending : undefined;
  const shared = { code: 'producer-fenced', cause, evidence: recorded?.evidence ?? [] } as const;
  if (cause === 'timeout')
    return {
      ...shared,
      observation:
        recorded?.observation ?? diagnosisMessage('diagnosis.timeout.observed', { transactionalId }),
      advice: diagnosisMessage('diagnosis.timeout.advice'),
    };
  const epoch = listRecords(evidence, transactionalId).find(
    (each) => each.state === 'Empty' && each.producerId === producerId && each.producerEpoch > producerEpoch,
  )?.producerEpoch;
  return {
    ...shared,
    observation:
      client === null || epoch === undefined
        ? diagnosisMessage('diagnosis.takeover.anonymous', { transactionalId })
        : diagnosisMessage('diagnosis.takeover', { client, transactionalId, epoch }),
    advice: diagnosisMessage('diagnosis.fenced.advice'),
  };
}

function explainByEnding(
  evidence: Evidence,
  { transactionalId, isCommit }: Rejection,
  { code, cause, observation, advice, evidence: links }: Finding,
): Explanation {
  const decision = listRecords(evidence, transactionalId).find(
    ({ offset }) => offset === links.at(-1)?.offset,
  );
  const isRepeated = cause === 'ended-transaction' && isCommit && decision?.state === 'PrepareCommit';
  return {
    code,
    cause,
    observation,
    advice: isRepeated ? diagnosisMessage('diagnosis.repeatedCommit') : advice,
    evidence: links,
  };
}

/** Explains a request that arrived at the current epoch, but outside any transaction. */
function explainLateRequest(evidence: Evidence, rejection: Rejection): Explanation | undefined {
  const { transactionalId, isCommit, atMs } = rejection;
  const record = listRecords(evidence, transactionalId).findLast(({ lastUpdateMs }) => lastUpdateMs <= atMs);
  if (
    transactionalId === null ||
    !record ||
    record.state === 'Ongoing' ||
    record.producerId !== rejection.producerId
  )
    return undefined;
  const { state } = record;
  const isLateAbort = isCommit === false && state.endsWith('Commit');
  const advice = state === 'Empty' ? 'diagnosis.emptyTransaction.advice' : 'diagnosis.lateRequest.advice';
  return {
    cause: 'late-request',
    observation: diagnosisMessage('diagnosis.lateRequest', { transactionalId, state }),
    advice: diagnosisMessage(isLateAbort ? 'diagnosis.lateAbort.advice' : advice),
    evidence: [toStateLink(record)],
  };
}

function explainGap({
  lastSequence,
  baseSequence,
  acknowledged,
  isFilled,
  ...location
}: SequenceGap): Explanation {
  const params = { lastSequence, baseSequence, partition: partitionName(location) };
  const observation = diagnosisMessage('diagnosis.gap', params);
  const shared = { ...location, title: diagnosisMessage('diagnosis.title.sequence-gap') };
  if (acknowledged)
    return {
      ...location,
      severity: 'error',
      cause: 'records-lost',
      title: diagnosisMessage('diagnosis.cause.records-lost'),
      observation: joinSentences(observation, diagnosisMessage('diagnosis.gap.lost', acknowledged)),
      advice: diagnosisMessage('diagnosis.gap.lost.advice'),
    };
  if (!isFilled) return { ...shared, observation, advice: diagnosisMessage('diagnosis.gap.advice') };
  return {
    ...shared,
    severity: 'info',
    cause: 'sequence-gap',
    observation,
    advice: diagnosisMessage('diagnosis.gap.filled'),
  };
}
