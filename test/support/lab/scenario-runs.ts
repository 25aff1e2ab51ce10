import { expect } from 'vitest';
import { CATALOGUE } from '#core/course/scenarios/catalogue.ts';
import { type Scenario, usesKip890 } from '#core/lab/runs/scenarios/scenario.ts';
import { formatCheck, judgeClaim, judgeMisconception } from '#core/lab-api/texts/claim-messages.ts';
import type { ClaimId, ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';

/** Every variant of every scenario, with a test title. */
export const SCENARIO_RUNS = CATALOGUE.flatMap((scenario) =>
  scenario.variants.map(
    (variant) =>
      [`${scenario.id} (${variant.release}, TV${variant.transactionVersion})`, scenario, variant] as const,
  ),
);

/** Claims with an expected range for a timing. They alone may be inconclusive on a busy machine. */
const TIMED: readonly ClaimId[] = ['C08', 'C14', 'C15', 'C16', 'C25'];

/** The lower-case Kafka identifiers, client names and units that check values may contain. */
const IDENTIFIERS = /^(ms|max|min|null|compact|java|kafkajs|gzip|snappy|zstd)$/;

/** Returns the words of a check value that would need translation. Sentences are quoted from the Java client. */
function findEnglishWords(value: string): readonly string[] {
  if (value.endsWith('.')) return [];
  return value.split(/[ ,;]+/).filter((word) => /^[a-z][a-zA-Z]+$/.test(word) && !IDENTIFIERS.test(word));
}

const MEASURED = { result: 'observed', verdict: { kind: 'measured' } };
const FALSE_IN_KAFKA = { verdict: { kind: 'doesNotHold' } };

/** The outcomes that differ from "passed, holds". */
const OUTCOMES: { readonly [C in ClaimId]?: object } = {
  C02: { sources: ['measured', 'recorded'] },
  C04: { verdict: { kind: 'until', version: '2.4' } },
  C05: { verdict: { kind: 'measured' } },
  C06: { verdict: { kind: 'since', version: '2.4' } },
  C07: { ...MEASURED, sources: ['emulated-client'] },
  C08: MEASURED,
  C14: { verdict: { kind: 'until', version: '4.0' } },
  C15: MEASURED,
  C16: MEASURED,
  C25: MEASURED,
  C27: { verdict: { kind: 'since', version: '3.0.1' } },
  C41: FALSE_IN_KAFKA,
};

/** Whether the claims that are not always true hold in a variant, according to Apache Kafka. */
const HOLDS: { readonly [C in ClaimId]?: (run: ScenarioRunView) => boolean } = {
  C04: ({ release }) => release === '2.3.1',
  C14: ({ profile }) => profile !== '4.x',
  C27: ({ profile }) => profile !== '2.x',
  C40: (run) => !usesKip890(run),
  C41: () => false,
};

/**
 * Asserts that a run finished without failed checks, and has the expected results and its texts.
 */
export function expectSuccessfulRun({ claims, text }: Scenario, run: ScenarioRunView): void {
  const failed = run.steps.flatMap(({ checks }) => checks).filter(({ result }) => result === 'failed');
  expect({ state: run.state, failure: run.failure, failed }).toEqual({
    state: 'done',
    failure: null,
    failed: [],
  });
  const checks = run.steps.flatMap((step) => step.checks);
  expect(checks.filter(({ id }) => !(id in text.en.checks))).toEqual([]);
  expect(checks.flatMap(({ expected, observed }) => [expected, observed]).flatMap(findEnglishWords)).toEqual(
    [],
  );
  expect(run.charts.filter(({ id }) => text.en.charts?.[id] === undefined)).toEqual([]);
  expect(run.outcomes).toMatchObject(claims.map((claim) => ({ claim, ok: true })));
  const conclusive = run.outcomes.filter(
    ({ claim, result }) => result !== 'inconclusive' || !TIMED.includes(claim),
  );
  for (const outcome of conclusive) {
    const special = outcome.claim === 'C40' && usesKip890(run) ? FALSE_IN_KAFKA : OUTCOMES[outcome.claim];
    expect(outcome).toMatchObject({ result: 'passed', verdict: { kind: 'holds' }, ...special });
    if (run.profile !== '4.x') expect(outcome.sources).toContain('emulated-client');
    for (const language of ['en', 'ko'] as const) {
      const own = checks.filter(({ claim }) => claim === outcome.claim);
      const claimRun = { outcome, checks: own, variant: null, text: text[language], language };
      const { holds } = judgeClaim(claimRun);
      // C07 promises a gain that depends on the machine.
      if (outcome.claim === 'C07') expect(holds).toBeDefined();
      else expect(holds).toBe(HOLDS[outcome.claim]?.(run) ?? true);
      expect(own.flatMap((check) => formatCheck(check, claimRun)).join()).not.toMatch(/NONE|\[\]|[{}]/);
      for (const each of text[language].claims?.[outcome.claim]?.misconceptions ?? []) {
        const held = each.status === 'outdated' && run.profile === '2.x';
        expect(judgeMisconception(each, claimRun).holds).toBe(each.check && held);
      }
    }
  }
}
