const ERROR_LINES_MAX = 8;
const SLOWEST_FILES_MAX = 10;

/**
 * Formats the times of the slowest files, of each phase and of the whole run.
 *
 * @param {readonly { file?: string, durationMs?: number }[]} results
 * @param {readonly { name: string, durationMs: number }[]} phases
 */
export function formatTimes(results, phases) {
  const byFile = new Map();
  for (const { file, durationMs = 0 } of results)
    if (file !== undefined) byFile.set(file, (byFile.get(file) ?? 0) + durationMs);
  const slowest = [...byFile].sort(([, a], [, b]) => b - a).slice(0, SLOWEST_FILES_MAX);
  const totalMs = phases.reduce((sum, { durationMs }) => sum + durationMs, 0);
  const formatRow = (name, durationMs) => `${(durationMs / 1000).toFixed(1).padStart(8)} s  ${name}`;
  return [
    'Slowest files',
    ...slowest.map(([file, durationMs]) => formatRow(file, durationMs)),
    'Phases',
    ...phases.map(({ name, durationMs }) => formatRow(name, durationMs)),
    formatRow('total', totalMs),
  ].join('\n');
}

/**
 * Formats the end of a test run: one line per skip reason, each failure with the start of its error, and the totals.
 *
 * @param {readonly { name: string, status: string, reason?: string, error?: string }[]} results
 *   `status` is passed, failed or skipped.
 */
export function formatSummary(results) {
  const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map((status) =>
    results.filter((result) => result.status === status),
  );
  const skipCounts = new Map();
  for (const { name, reason = name } of skipped) skipCounts.set(reason, (skipCounts.get(reason) ?? 0) + 1);
  return [
    ...[...skipCounts].map(([reason, count]) => `Skipped (${count}): ${reason}`),
    ...failed.map(({ name, error }) =>
      [`Failed: ${name}`, ...(error?.split('\n', ERROR_LINES_MAX) ?? [])].join('\n  '),
    ),
    `${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`,
  ].join('\n');
}
