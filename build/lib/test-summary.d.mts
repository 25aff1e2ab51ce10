export function formatSummary(
  results: readonly { name: string; status: string; reason?: string; error?: string }[],
): string;
export function formatTimes(
  results: readonly { file?: string; durationMs?: number }[],
  phases: readonly { name: string; durationMs: number }[],
): string;
