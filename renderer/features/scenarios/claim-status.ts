import type { ClaimOutcome } from '#core/lab-api/views/scenario-views.ts';

/** The overall results that a claim can have, in display order. */
export const CLAIM_STATUSES = [
  'holds',
  'depends',
  'contradicted',
  'observed',
  'fails',
  'inconclusive',
  'notRun',
] as const;
export type ClaimStatus = (typeof CLAIM_STATUSES)[number];

/** Combines the outcomes of a claim's runs. An inconclusive run counts only if there is no other. */
export function combineOutcomes(outcomes: readonly Pick<ClaimOutcome, 'result' | 'verdict'>[]): ClaimStatus {
  if (outcomes.length === 0) return 'notRun';
  const conclusive = outcomes.filter(({ result }) => result !== 'inconclusive');
  if (conclusive.length === 0) return 'inconclusive';
  if (conclusive.some(({ result }) => result === 'failed')) return 'fails';
  if (conclusive.every(({ result }) => result === 'observed')) return 'observed';
  const kinds = conclusive.map(({ verdict }) => verdict.kind);
  if (kinds.every((kind) => kind === 'holds' || kind === 'measured')) return 'holds';
  return kinds.every((kind) => kind === 'doesNotHold') ? 'contradicted' : 'depends';
}
