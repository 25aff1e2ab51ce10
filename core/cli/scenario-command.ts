/**
 * `fencepost scenario`: runs guided scenarios without a window and prints one result per claim and variant. Exits with 1 if a check
 * failed or a run did not finish. Timing never affects the exit status.
 */

import { resolve } from 'node:path';
import { formatMessage } from '#core/base/format-message.ts';
import { CATALOGUE } from '#core/course/scenarios/catalogue.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { CLAIM_MESSAGES } from '#core/lab-api/texts/claim-messages.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import {
  type ClaimId,
  type ClaimOutcome,
  SCENARIO_RESULTS,
  type ScenarioCheckView,
  type ScenarioRunView,
} from '#core/lab-api/views/scenario-views.ts';
import { makeDirectory } from '#core/platform/node/make-directory.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { assertOutsideKafkaDirectory, UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_OK,
  printError,
  printLine,
  resolvePath,
  UsageError,
} from './command.ts';
import { formatCheckValues, formatClaim, formatJsonVerdict, formatScenarioHeading } from './format-claim.ts';
import { ProgressLine } from './progress-line.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Options of `fencepost scenario list`. */
export interface ScenarioListArguments {
  readonly json: boolean;
  readonly language: ScenarioLanguage;
}

/** Options of `fencepost scenario run`. */
export interface ScenarioRunArguments extends ScenarioListArguments {
  readonly all: boolean;
  /** Directory in which to save a log snapshot of each run. */
  readonly snapshots?: string | undefined;
}

interface RunContext extends ScenarioRunArguments {
  /** Aborted on SIGINT or SIGTERM. */
  readonly signal: AbortSignal;
}

/** Ensures that the process exits within a second of an interrupt. */
const STOP_WAIT_MS = 900;

/** Prints every scenario with its claims. */
export function runScenarioList({ json, language }: ScenarioListArguments): number {
  for (const { id, chapter, claims, variants, text } of CATALOGUE) {
    const { title } = text[language];
    if (json) printLine(JSON.stringify({ scenario: id, chapter, title, claims, variants }));
    else printLine(`${id.padEnd(28)} ${claims.join(' ').padEnd(16)} ${title}`);
  }
  return EXIT_OK;
}

/**
 * Runs the scenarios selected by scenario ID, claim ID or `--all`. Returns the exit status.
 * @throws {UsageError} If an ID is unknown.
 */
export async function runScenarios(ids: readonly string[], args: ScenarioRunArguments): Promise<number> {
  const unknownId = ids.find((id) => !CATALOGUE.some((scenario) => matchesId(scenario, id)));
  if (unknownId !== undefined || args.all === ids.length > 0) {
    const reason =
      unknownId === undefined
        ? 'specify scenario IDs or --all'
        : `there is no scenario ${JSON.stringify(unknownId)}; "fencepost scenario list" shows all`;
    throw new UsageError(reason);
  }
  try {
    if (args.snapshots !== undefined) createSnapshotDirectory(resolve(args.snapshots));
  } catch (error) {
    const reason =
      error instanceof UnsafeOutputPathError
        ? `--snapshots ${args.snapshots}: ${error.message}; choose another folder`
        : formatStartFailure(error, { data: args.snapshots });
    throw new CommandError(reason);
  }
  const selected = CATALOGUE.filter((scenario) => args.all || ids.some((id) => matchesId(scenario, id)));
  return withTemporaryLab(({ lab, stop }, signal) => {
    signal.addEventListener('abort', () => {
      // Force an exit if the shutdown hangs. Exiting also kills the child processes.
      setTimeout(() => process.exit(EXIT_FAILED), STOP_WAIT_MS);
      void stop().then(() => process.exit(EXIT_FAILED));
    });
    return runAllVariants(lab, selected, { ...args, signal });
  });
}

/** @throws {UnsafeOutputPathError} If the directory is inside a Kafka log directory. */
function createSnapshotDirectory(folder: string): void {
  assertOutsideKafkaDirectory(createNodePlatform().disk, `${resolvePath(folder)}/run.fence`);
  makeDirectory(folder);
}

/** Returns true if `name` is the scenario's ID or the ID of one of its claims, such as `C39`. */
function matchesId({ id, claims }: Scenario, name: string): boolean {
  return name === id || claims.some((claim) => claim === name.toUpperCase());
}

async function runAllVariants(lab: Lab, selected: readonly Scenario[], args: RunContext): Promise<number> {
  const progress = new ProgressLine(process.stderr);
  const runs = selected.flatMap((scenario) => scenario.variants.map((variant) => ({ scenario, variant })));
  const outcomes: ClaimOutcome[] = [];
  for (const [index, { scenario, variant }] of runs.entries()) {
    const { id } = scenario;
    progress.show(`${index + 1}/${runs.length} ${id} (${variant.profile}, TV${variant.transactionVersion})`);
    const startedMs = performance.now();
    const view = await lab.scenarios.start({ scenario: id, variant }).ended;
    progress.clear();
    if (args.signal.aborted) return EXIT_FAILED;
    const elapsedMs = Math.round(performance.now() - startedMs);
    if (view.failure !== null) printError('scenario run', `${id}: ${view.failure}`);
    if (args.snapshots !== undefined) await saveSnapshot(lab, view, args.snapshots);
    if (!args.json && variant === scenario.variants[0]) printLine(formatScenarioHeading(id, args.language));
    for (const outcome of view.outcomes) {
      outcomes.push(outcome);
      printClaim(view, outcome, elapsedMs, args);
    }
  }
  const totals = Object.fromEntries(
    SCENARIO_RESULTS.map((kind) => [kind, outcomes.filter(({ result }) => result === kind).length]),
  );
  if (!args.json) printLine(formatMessage(CLAIM_MESSAGES[args.language].totals, totals));
  return outcomes.every(({ ok }) => ok) ? EXIT_OK : EXIT_FAILED;
}

/** Saves the run's logs, timeline, requests and results, for example as `FOLDER/zombie-is-fenced-4.x-tv2.fence`. */
async function saveSnapshot(lab: Lab, view: ScenarioRunView, folder: string): Promise<void> {
  if (lab.snapshots === undefined || view.state === 'cancelled') return;
  const name = `${view.scenario}-${view.profile}-tv${view.transactionVersion}`;
  const { selection, scenario } = lab.scenarios.getExport(view.runId);
  // Choose an unused file name, so that log snapshots of earlier runs are not overwritten.
  let path = resolve(folder, `${name}.fence`);
  for (let n = 2; lab.platform.disk.exists(path); n++) path = resolve(folder, `${name}-${n}.fence`);
  await lab.snapshots.export(selection, { path, scenario, source: selection.source });
}

/** Returns a claim's `--json` object. `elapsedMs` is real time, because the run may have advanced the lab's clock. */
function toClaimJson(
  view: ScenarioRunView,
  { claim, ok, result, sources, verdict }: ClaimOutcome,
  elapsedMs: number,
): object {
  const checks = listChecks(view, claim);
  return {
    scenario: view.scenario,
    claim,
    ok,
    result,
    sources,
    failure: view.failure,
    verdict: formatJsonVerdict(verdict),
    expected: formatCheckValues(checks, 'expected'),
    observed: checks.length > 0 ? formatCheckValues(checks, 'observed') : (view.failure ?? ''),
    profile: view.profile,
    release: view.release,
    transactionVersion: view.transactionVersion,
    ms: elapsedMs,
  };
}

function printClaim(
  view: ScenarioRunView,
  outcome: ClaimOutcome,
  elapsedMs: number,
  { json, language }: ScenarioRunArguments,
): void {
  const checks = listChecks(view, outcome.claim);
  const lines = json
    ? [JSON.stringify(toClaimJson(view, outcome, elapsedMs))]
    : formatClaim(outcome, { scenario: view.scenario, variant: view, checks, language });
  for (const line of lines) printLine(line);
}

function listChecks({ steps }: ScenarioRunView, claim: ClaimId): readonly ScenarioCheckView[] {
  return steps.flatMap(({ checks }) => checks).filter((check) => check.claim === claim);
}
