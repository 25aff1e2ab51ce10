import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { StartUpEffect } from '#core/inspect/views/startup-messages.ts';

/** Most severe first. */
const SEVERITY_ORDER: readonly StartUpEffect[] = [
  'does-not-start',
  'set-aside',
  'truncates',
  'end-falls',
  'readers-skip',
  'readers-fail',
  'aborted-delivered',
  'committed-withheld',
  'end-uncertain',
  'seekers-miss',
  'producers-forgotten',
  'older-snapshot',
  'unnoticed',
  'rebuilt',
];

function getSeverityRank({ cleanStart }: CorruptionView): number {
  return SEVERITY_ORDER.indexOf(cleanStart);
}

/**
 * Deduplicates and sorts corruptions: those in log segments by position, then those in auxiliary files by descending
 * severity.
 */
export function sortBySeverity(found: readonly CorruptionView[]): readonly CorruptionView[] {
  const unique = new Map<string, CorruptionView>();
  for (const corruption of found) {
    const { file, kind, position, reason } = corruption;
    const key = `${file} ${kind} ${position} ${reason}`;
    // Keep the first report, whose scan also examined the data after the corruption.
    if (!unique.has(key)) unique.set(key, corruption);
  }
  const corruptions = [...unique.values()];
  const isAuxiliary = ({ kind }: CorruptionView): boolean => kind === 'side-file';
  const inLog = corruptions.filter((corruption) => !isAuxiliary(corruption));
  const auxiliary = corruptions.filter(isAuxiliary);
  return [
    ...inLog.sort((a, b) => a.segment - b.segment || a.position - b.position),
    ...auxiliary.sort((a, b) => getSeverityRank(a) - getSeverityRank(b)),
  ];
}
