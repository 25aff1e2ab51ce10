import { Task } from '#core/base/task.ts';
import { applyRules } from '#core/doctor/apply-rules.ts';
import { Coverage } from '#core/doctor/coverage.ts';
import type { DiagnosisView } from '#core/lab-api/views/diagnosis-views.ts';
import { collectEvidence, type DiagnosisOptions } from './collect-evidence.ts';

/**
 * Runs all checks on a log source without changing it.
 * @throws {TaskCancelledError}
 * @throws {LabError} If the partitions cannot be listed. Later failures are reported as skipped checks.
 */
export async function diagnose(options: DiagnosisOptions): Promise<DiagnosisView> {
  const task = new Task(options);
  const coverage = new Coverage(task);
  const evidence = await collectEvidence({ ...options, task, coverage });
  return applyRules(evidence, coverage, options.errorText);
}
