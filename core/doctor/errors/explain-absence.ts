/** Decides what it means that no finding shows a cause: it is ruled out only if the source would have shown it. */
import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { CauseId, CauseView, FindingCode } from '#core/lab-api/views/diagnosis-views.ts';
import { findErrorHint } from '#core/protocol/errors.ts';
import { type Evidence, listRecords, listTransactionalIds } from '../evidence.ts';
import type { ErrorSubject } from './parse-error-text.ts';

type Conclusion = Pick<CauseView, 'status' | 'observation'>;

const unknown = (observation: Message): Conclusion => ({ status: 'unknown', observation });
const ruledOut = (observation: Message): Conclusion => ({ status: 'ruled-out', observation });

/** The manual check for a cause that the source can neither show nor rule out. */
export const ADVICE_BY_CAUSE: { readonly [cause in CauseId]?: Message | undefined } = {
  'new-instance': diagnosisMessage('diagnosis.fenced.advice'),
  timeout: diagnosisMessage('diagnosis.timeout.advice'),
  'ended-transaction': diagnosisMessage('diagnosis.ended.advice'),
  'late-request': diagnosisMessage('diagnosis.lateRequest.advice'),
  expired: diagnosisMessage('diagnosis.expired.advice'),
  'new-producer-id': diagnosisMessage('diagnosis.new-producer-id.advice'),
  'records-lost': diagnosisMessage('diagnosis.gap.lost.advice'),
  'sequence-gap': diagnosisMessage('diagnosis.gap.advice'),
  'producer-state-lost': diagnosisMessage('diagnosis.producer-state-lost.advice'),
  'lost-partitions': diagnosisMessage('diagnosis.lostPartitions.advice'),
  'missing-topic': findErrorHint('UNKNOWN_TOPIC_OR_PARTITION'),
  'too-few-brokers': diagnosisMessage('diagnosis.too-few-brokers.check'),
  unreachable: diagnosisMessage('diagnosis.unreachable.advice'),
};

/** Returns the status of a cause for which the source has no finding, and the reason. */
export function explainAbsence(cause: CauseId, evidence: Evidence, subject: ErrorSubject): Conclusion {
  switch (cause) {
    case 'new-instance':
    case 'timeout':
    case 'ended-transaction':
    case 'expired':
    case 'new-producer-id':
      return checkRecordsComplete(evidence, subject);
    case 'too-few-brokers':
    case 'offline-partition':
    case 'below-min-isr':
      return evidence.origin === 'cluster'
        ? checkStateRead(evidence, cause)
        : unknown(diagnosisMessage('diagnosis.reason.needsCluster'));
    case 'corrupt-file':
    case 'stuck-in-prepare':
    case 'offset-below-log-start':
    case 'pending-offsets':
      return checkStateRead(evidence, cause);
    case 'missing-topic':
      return checkTopic(evidence, subject);
    case 'producer-state-lost':
      return unknown(diagnosisMessage('diagnosis.reason.brokerLog'));
    case 'unreachable':
      return unknown(diagnosisMessage('diagnosis.reason.clientLog'));
    default:
      return unknown(diagnosisMessage('diagnosis.reason.noRequest'));
  }
}

function findSkipReason({ skipped }: Evidence, code: FindingCode): Message | undefined {
  return skipped.find(({ codes }) => codes.includes(code))?.reason;
}

function checkStateRead(evidence: Evidence, code: FindingCode): Conclusion {
  const reason = findSkipReason(evidence, code);
  return reason ? unknown(reason) : ruledOut(diagnosisMessage('diagnosis.reason.notNow'));
}

function checkRecordsComplete(evidence: Evidence, { transactionalIds, producer }: ErrorSubject): Conclusion {
  const isNamed = transactionalIds.length > 0;
  const skipReason = isNamed ? undefined : findSkipReason(evidence, 'producer-fenced');
  if (skipReason) return unknown(skipReason);
  const ids = isNamed ? transactionalIds : listTransactionalIds(evidence);
  if (ids.length === 0) return unknown(diagnosisMessage('diagnosis.reason.noIds'));
  for (const transactionalId of ids) {
    const [first] = listRecords(evidence, transactionalId);
    if (first === undefined)
      return unknown(diagnosisMessage('diagnosis.reason.noRecords', { transactionalId }));
    // Compaction removes an ID's oldest records, so the records are contiguous from the first one that was read.
    const isComplete = producer
      ? first.producerId === producer.producerId && first.producerEpoch <= producer.producerEpoch
      : first.state === 'Empty' && first.producerEpoch === 0;
    if (!isComplete) return unknown(diagnosisMessage('diagnosis.reason.olderRecords'));
  }
  return ruledOut(diagnosisMessage('diagnosis.reason.notRecorded'));
}

function checkTopic({ topics, origin, isStale }: Evidence, { topics: [topic] }: ErrorSubject): Conclusion {
  if (topic === undefined) return unknown(diagnosisMessage('diagnosis.topic.unnamed'));
  if (topics.has(topic)) return ruledOut(diagnosisMessage('diagnosis.topic.exists', { topic }));
  // Files may hold only some of a cluster's topics.
  const status = origin === 'cluster' && !isStale ? 'confirmed' : 'possible';
  return { status, observation: diagnosisMessage('diagnosis.topic.missing', { topic }) };
}
