/** Reads stored scenario results. A log snapshot is untrusted input, so malformed entries are skipped. */
import * as v from 'valibot';
import {
  CLAIM_IDS,
  type ClaimOutcome,
  RESULT_SOURCES,
  SCENARIO_RESULTS,
  type ScenarioCheckView,
  type ScenarioVariant,
} from './views/scenario-views.ts';
import type { SnapshotScenario } from './views/snapshot-views.ts';

/** A stored check, without its links into the lab. */
export type StoredCheck = Omit<ScenarioCheckView, 'claim' | 'refs'> & { readonly step: string };

/** A stored outcome with its checks. */
export type StoredClaimOutcome = ClaimOutcome & { readonly checks: readonly StoredCheck[] };

const COERCED_STRING = v.pipe(v.union([v.string(), v.number()]), v.transform(String));

/** Ignores the sources that only other versions of Fencepost have. */
const SOURCES = v.pipe(
  v.array(v.string()),
  v.transform((stored) => RESULT_SOURCES.filter((source) => stored.includes(source))),
);

/** The schema of a stored `ClaimOutcome`. */
export const CLAIM_OUTCOME = v.object({
  claim: v.picklist(CLAIM_IDS),
  ok: v.boolean(),
  result: v.picklist(SCENARIO_RESULTS),
  sources: v.optional(SOURCES, []),
  verdict: v.variant('kind', [
    v.object({ kind: v.picklist(['holds', 'doesNotHold', 'inconclusive']) }),
    v.object({ kind: v.picklist(['since', 'until']), version: COERCED_STRING }),
    v.object({ kind: v.literal('measured'), value: COERCED_STRING }),
  ]),
});

/** Older snapshots store only `ok`, without `result` and `sources`. */
const OUTCOME = v.object({
  ...v.partial(CLAIM_OUTCOME, ['result']).entries,
  checks: v.fallback(v.array(v.unknown()), []),
});
const CHECK = v.object({
  ...v.pick(OUTCOME, ['ok', 'result', 'sources']).entries,
  step: COERCED_STRING,
  id: COERCED_STRING,
  expected: COERCED_STRING,
  observed: COERCED_STRING,
  supportsClaim: v.exactOptional(v.boolean()),
  supportsMisconception: v.exactOptional(v.boolean()),
});
const VARIANT = v.object({
  profile: v.picklist(['2.x', '3.x', '4.x']),
  transactionVersion: v.picklist([0, 1, 2]),
  release: v.exactOptional(v.string()),
});

/** Returns the outcome of each claim of a snapshot's run. */
export function parseStoredOutcomes({ verdicts }: SnapshotScenario): readonly StoredClaimOutcome[] {
  return parseEach(OUTCOME, verdicts).map(({ result, ...stored }): StoredClaimOutcome => {
    const outcome = { ...stored, checks: parseEach(CHECK, stored.checks).map(toCheck) };
    if (result !== undefined) return { ...outcome, result };
    if (outcome.ok)
      return { ...outcome, result: outcome.verdict.kind === 'measured' ? 'observed' : 'passed' };
    if (outcome.checks.some((check) => check.result === 'failed')) return { ...outcome, result: 'failed' };
    // Older versions stored an unfinished run as `doesNotHold`.
    return { ...outcome, result: 'inconclusive', verdict: { kind: 'inconclusive' } };
  });
}

/** Returns the client and transaction version of a snapshot's run, or null if they were not stored. */
export function parseStoredVariant({ definition }: SnapshotScenario): ScenarioVariant | null {
  return parseEach(VARIANT, [definition])[0] ?? null;
}

function toCheck({ ok, result, ...check }: v.InferOutput<typeof CHECK>): StoredCheck {
  if (result !== undefined) return { ...check, result };
  // Older versions marked an observation with this placeholder.
  if (check.expected === 'measured') return { ...check, expected: '', result: 'observed' };
  return { ...check, result: ok ? 'passed' : 'failed' };
}

function parseEach<S extends v.GenericSchema>(schema: S, values: readonly unknown[]): v.InferOutput<S>[] {
  return values.flatMap((value) => {
    const parsed = v.safeParse(schema, value);
    return parsed.success ? [parsed.output] : [];
  });
}
