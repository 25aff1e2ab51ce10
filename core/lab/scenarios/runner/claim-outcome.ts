import {
  type ClaimConclusion,
  type ClaimId,
  type ClaimOutcome,
  RESULT_SOURCES,
  type ScenarioCheckView,
} from '#core/lab-api/views/scenario-views.ts';

/** The part of an ended run that concerns one claim. */
interface ClaimChecks {
  readonly checks: readonly ScenarioCheckView[];
  /** The scenario's conclusion, which applies only if the checks support it. */
  readonly verdict: ClaimConclusion;
  /** False if the run crashed, timed out or was cancelled. */
  readonly isComplete: boolean;
}

const INCONCLUSIVE = { result: 'inconclusive', verdict: { kind: 'inconclusive' } } as const;

/** Combines a claim's checks into its outcome. Only a failed deterministic check in a complete run refutes a claim. */
export function decideOutcome(claim: ClaimId, { checks, verdict, isComplete }: ClaimChecks): ClaimOutcome {
  const used = new Set(checks.flatMap((check) => check.sources));
  // No older client runs in the lab, so every version boundary rests on the emulation.
  if ('version' in verdict) used.add('emulated-client');
  const common = { claim, sources: RESULT_SOURCES.filter((source) => used.has(source)) };
  const results = new Set(checks.map(({ result }) => result));
  if (!isComplete || checks.length === 0) return { ...common, ok: false, ...INCONCLUSIVE };
  if (results.has('failed'))
    return { ...common, ok: false, result: 'failed', verdict: { kind: 'doesNotHold' } };
  if (results.has('inconclusive')) return { ...common, ok: true, ...INCONCLUSIVE };
  const restsOnTiming = results.has('observed') && (verdict.kind === 'measured' || !results.has('passed'));
  return { ...common, ok: true, result: restsOnTiming ? 'observed' : 'passed', verdict };
}
