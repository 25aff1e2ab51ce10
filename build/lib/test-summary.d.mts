export function formatSummary(
  results: readonly { name: string; status: string; reason?: string; error?: string }[],
): string;
