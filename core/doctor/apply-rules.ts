/** Turns the evidence collected from a source into a diagnosis. */
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import {
  compareSeverity,
  type DiagnosisView,
  FINDING_CODES,
  type FindingCode,
  type FindingView,
  SEVERITIES,
} from '#core/lab-api/views/diagnosis-views.ts';
import type { Coverage } from './coverage.ts';
import { explainError } from './errors/explain-error.ts';
import type { Evidence } from './evidence.ts';
import { findFencingLoops, findStuckInPrepare } from './rules/coordinator-rules.ts';
import { findCorruptFiles, findMissingIndexes } from './rules/file-rules.ts';
import {
  findBlockedLsos,
  findHangingTransactions,
  findPendingOffsets,
} from './rules/open-transaction-rules.ts';
import {
  findExpiredIds,
  findFencedProducers,
  findProducerErrors,
  listUnobservable,
} from './rules/producer-rules.ts';
import { createReplicaRule } from './rules/replica-rules.ts';
import type { Rule } from './rules/rule.ts';
import { findKeySkew, findLagWithoutRecords, findTinyBatches } from './rules/traffic-rules.ts';

const RULES: Record<FindingCode, Rule> = {
  'corrupt-file': findCorruptFiles,
  'offline-partition': createReplicaRule('offline-partition'),
  'below-min-isr': createReplicaRule('below-min-isr'),
  'under-replicated': createReplicaRule('under-replicated'),
  'hanging-transaction': findHangingTransactions,
  'lso-blocked': findBlockedLsos,
  'stuck-in-prepare': findStuckInPrepare,
  'fencing-loop': findFencingLoops,
  'producer-fenced': findFencedProducers,
  'transactional-id-expired': findExpiredIds,
  'producer-error': findProducerErrors,
  'pending-offsets': findPendingOffsets,
  'lag-without-records': findLagWithoutRecords,
  'key-skew': findKeySkew,
  'tiny-batches': findTinyBatches,
  'missing-indexes': findMissingIndexes,
};

const FINDINGS_PER_RULE_MAX = 200;
/** IDs expire routinely on a healthy cluster, so only the latest are listed. */
const EXPIRED_IDS_MAX = 10;
/** The findings that report an event, not a state. */
const EVENT_CODES: readonly FindingCode[] = ['producer-fenced', 'transactional-id-expired', 'producer-error'];
const EVENT_PAST_MS = 30_000;

/**
 * Applies every rule to the evidence and ranks the findings.
 * @param coverage The checks that were skipped while the evidence was collected.
 * @param errorText A pasted exception or error name to explain.
 */
export function applyRules(evidence: Evidence, coverage: Coverage, errorText?: string): DiagnosisView {
  const explanation = errorText === undefined ? {} : { explanation: explainError(errorText, evidence) };
  const findings = FINDING_CODES.flatMap((code) => {
    const all = RULES[code](evidence).map((finding) => ({ code, ...finding }));
    const countMax = code === 'transactional-id-expired' ? EXPIRED_IDS_MAX : FINDINGS_PER_RULE_MAX;
    const listed = all.sort(compareSeverity).slice(0, countMax);
    if (listed.length < all.length)
      coverage.skip(
        [code],
        diagnosisMessage('diagnosis.skip.findings', { count: listed.length, total: all.length }),
      );
    return listed;
  });
  const { skipped } = coverage;
  const { observedAtMs } = evidence;
  return {
    observedAtMs: observedAtMs < 0 ? null : observedAtMs,
    isLive: evidence.origin === 'cluster',
    hasUnverifiedFiles: skipped.some(({ reason }) => reason.key === 'diagnosis.skip.unverified'),
    findings: findings.sort((a, b) => rankFinding(a, observedAtMs) - rankFinding(b, observedAtMs)),
    skipped,
    unobservable: listUnobservable(evidence),
    ...explanation,
  };
}

/**
 * Returns a finding's sort rank. An old fencing or rejection ranks as `info`, so that it is listed after current problems such as a
 * blocked LSO.
 */
function rankFinding({ code, severity, sinceMs }: FindingView, observedAtMs: number): number {
  const isPast = EVENT_CODES.includes(code) && observedAtMs - (sinceMs ?? observedAtMs) >= EVENT_PAST_MS;
  return SEVERITIES.indexOf(isPast ? 'info' : severity);
}
