/** Turns the evidence collected from a source into a diagnosis. */
import { diagnosisMessage, joinSentences } from '#core/lab-api/texts/diagnosis-messages.ts';
import {
  compareSeverity,
  type DiagnosisView,
  FINDING_CODES,
  type FindingCode,
  type FindingView,
  type SkippedChecks,
} from '#core/lab-api/views/diagnosis-views.ts';
import type { Coverage } from './coverage.ts';
import { dropRepeated } from './drop-repeated.ts';
import { explainError } from './errors/explain-error.ts';
import type { Evidence } from './evidence.ts';
import { findStuckInPrepare } from './rules/coordinator-rules.ts';
import { findEpochEndings } from './rules/epoch-rules.ts';
import { createCopyRule, findCorruptFiles, findMissingIndexes } from './rules/file-rules.ts';
import { findUncreatableTopics } from './rules/internal-topic-rules.ts';
import {
  findBlockedLsos,
  findHangingTransactions,
  findPendingOffsets,
} from './rules/open-transaction-rules.ts';
import { findRejections } from './rules/rejection-rules.ts';
import { createReplicaRule } from './rules/replica-rules.ts';
import { FINDINGS_PER_RULE_MAX, type Finding, type Rule } from './rules/rule.ts';
import {
  findKeySkew,
  findLagWithoutRecords,
  findOffsetsBelowLogStart,
  findRedeliveredRecords,
} from './rules/traffic-rules.ts';

/** The other checks depend on each other, so `findEpochEndings` and `findRejections` run them together. */
const RULES: { readonly [code in FindingCode]?: Rule } = {
  'corrupt-file': findCorruptFiles,
  'too-few-brokers': findUncreatableTopics,
  'offline-partition': createReplicaRule('offline-partition'),
  'below-min-isr': createReplicaRule('below-min-isr'),
  'under-replicated': createReplicaRule('under-replicated'),
  'hanging-transaction': findHangingTransactions,
  'lso-blocked': findBlockedLsos,
  'stuck-in-prepare': findStuckInPrepare,
  'offset-below-log-start': findOffsetsBelowLogStart,
  redelivery: findRedeliveredRecords,
  'pending-offsets': findPendingOffsets,
  'lag-without-records': findLagWithoutRecords,
  'key-skew': findKeySkew,
  'missing-indexes': findMissingIndexes,
  'topic-id-conflict': createCopyRule('topic-id-conflict'),
  'duplicate-node-id': createCopyRule('duplicate-node-id'),
  'cluster-assumed': createCopyRule('cluster-assumed'),
  'skipped-folders': createCopyRule('skipped-folders'),
};

/** IDs expire routinely on a healthy cluster, so only the latest are listed. */
const EXPIRED_IDS_MAX = 10;

/**
 * Applies every rule to the evidence and ranks the findings.
 * @param coverage The checks that were skipped while the evidence was collected.
 * @param errorText A pasted exception or error name to explain.
 */
export function applyRules(evidence: Evidence, coverage: Coverage, errorText?: string): DiagnosisView {
  const endings = findEpochEndings(evidence);
  const all = [
    ...FINDING_CODES.flatMap(
      (code) => RULES[code]?.(evidence).map((finding) => ({ code, ...finding })) ?? [],
    ),
    ...endings,
    ...findRejections(evidence, endings),
  ];
  const explanation =
    errorText === undefined ? {} : { explanation: explainError(errorText, { evidence, findings: all }) };
  const shown = dropRepeated(all.filter(({ isHidden }) => !isHidden)).map(toView);
  const findings = FINDING_CODES.flatMap((code) => limitFindings(code, shown, coverage));
  const { skipped } = coverage;
  const { observedAtMs } = evidence;
  return {
    observedAtMs: observedAtMs < 0 ? null : observedAtMs,
    isLive: evidence.origin === 'cluster',
    hasUnverifiedFiles: skipped.some(({ reason }) => reason.key === 'diagnosis.skip.unverified'),
    findings: findings.sort(compareSeverity),
    skipped,
    unobservable: listUnobservable(evidence),
    ...explanation,
  };
}

function toView({ isAmbiguous: _, isHidden: __, title, ...finding }: Finding): FindingView {
  return { ...finding, title: title ?? diagnosisMessage(`diagnosis.title.${finding.code}`) };
}

function limitFindings(
  code: FindingCode,
  findings: readonly FindingView[],
  coverage: Coverage,
): FindingView[] {
  const all = findings.filter((finding) => finding.code === code).sort(compareSeverity);
  const count = code === 'transactional-id-expired' ? EXPIRED_IDS_MAX : FINDINGS_PER_RULE_MAX;
  if (all.length > count)
    coverage.skip([code], diagnosisMessage('diagnosis.skip.findings', { count, total: all.length }));
  return all.slice(0, count);
}

/** Lists the errors of clients that a source cannot show. */
function listUnobservable({ requests }: Evidence): readonly SkippedChecks[] {
  const unseen = diagnosisMessage('diagnosis.unobservable.client');
  const client = {
    codes: ['redelivery'],
    reason: requests?.hasUnknownReads
      ? joinSentences(unseen, diagnosisMessage('diagnosis.unobservable.reads'))
      : unseen,
  } as const;
  if (requests?.hasAllClients && requests.isComplete) return [client];
  const key = requests?.hasAllClients ? 'diagnosis.unobservable.evicted' : 'diagnosis.unobservable.requests';
  return [{ codes: ['producer-fenced', 'producer-error'], reason: diagnosisMessage(key) }, client];
}
