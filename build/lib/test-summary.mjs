const ERROR_LINES_MAX = 8;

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
