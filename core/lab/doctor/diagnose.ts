import { Task } from '#core/base/task.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import {
  compareSeverity,
  type DiagnosisView,
  FINDING_CODES,
  type FindingCode,
  type FindingView,
  SEVERITIES,
} from '#core/lab-api/views/diagnosis-views.ts';
import { collectEvidence, type DiagnosisOptions } from './collect-evidence.ts';
import { Coverage } from './coverage.ts';
import { findFencedProducers, findFencingLoops, findStuckInPrepare } from './rules/coordinator-rules.ts';
import { findCorruptFiles } from './rules/file-rules.ts';
import {
  findBlockedLsos,
  findHangingTransactions,
  findPendingOffsets,
} from './rules/open-transaction-rules.ts';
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
  'pending-offsets': findPendingOffsets,
  'lag-without-records': findLagWithoutRecords,
  'key-skew': findKeySkew,
  'tiny-batches': findTinyBatches,
};

const FINDINGS_PER_RULE_MAX = 200;
const FENCING_PAST_MS = 30_000;

/**
 * Runs all checks on a log source without changing it.
 * @throws {TaskCancelledError}
 * @throws {LabError} If the partitions cannot be listed. Later failures are reported as skipped checks.
 */
export async function diagnose(options: DiagnosisOptions): Promise<DiagnosisView> {
  const task = new Task(options);
  const coverage = new Coverage(task);
  const evidence = await collectEvidence({ ...options, task, coverage });
  const findings = FINDING_CODES.flatMap((code) => {
    const all = RULES[code](evidence).map((finding) => ({ code, ...finding }));
    const listed = all.sort(compareSeverity).slice(0, FINDINGS_PER_RULE_MAX);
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
  };
}

/**
 * Returns a finding's sort rank. An old fencing ranks as `info`, so that it is listed after current problems such as a
 * blocked LSO.
 */
function rankFinding({ code, severity, sinceMs }: FindingView, observedAtMs: number): number {
  const isPast = code === 'producer-fenced' && observedAtMs - (sinceMs ?? observedAtMs) >= FENCING_PAST_MS;
  return SEVERITIES.indexOf(isPast ? 'info' : severity);
}
