import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import type { SnapshotScenario, SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { ScenarioOutline } from './scenario-outline.ts';

/** The topics, time range, definition and results of a scenario run, for inclusion in a log snapshot. */
export interface ScenarioExport {
  readonly selection: SnapshotSelection;
  readonly scenario: SnapshotScenario;
}

/** Returns the input for exporting a run as a log snapshot. */
export function toScenarioExport(
  { id, chapter, claims, steps, question }: ScenarioOutline,
  run: ScenarioRunView,
): ScenarioExport {
  const { profile, transactionVersion, release, outcomes } = run;
  const checks = run.steps.flatMap((step) =>
    step.checks.map((check) => ({ step: step.id, ...check, ok: check.result !== 'failed' })),
  );
  return {
    selection: {
      topics: run.topics,
      transactionalIds: [],
      fromMs: run.startedAtMs,
      toMs: run.endedAtMs,
    },
    scenario: {
      id,
      definition: {
        chapter,
        claims,
        steps,
        question: question ?? null,
        profile,
        transactionVersion,
        ...(release === undefined ? {} : { release }),
      },
      verdicts: outcomes.map((outcome) => ({
        ...outcome,
        checks: checks.filter(({ claim }) => claim === outcome.claim),
      })),
    },
  };
}
