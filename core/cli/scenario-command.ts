/**
 * `fencepost scenario`: runs guided scenarios without a window and prints one result per claim and variant. Exits with 1 if a check
 * failed or a run did not finish. Timing never affects the exit status.
 */

import { resolve, sep } from 'node:path';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { type RunningLab, startLab } from '#core/host/start-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { CATALOGUE } from '#core/lab/scenarios/catalogue.ts';
import type { Scenario } from '#core/lab/scenarios/runner/scenario.ts';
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
import { formatCheckValues, formatClaim, formatClaimResult } from './format-claim.ts';
import { ProgressLine } from './progress-line.ts';

export interface ScenarioListArguments {
  readonly json: boolean;
  readonly language: ScenarioLanguage;
}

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

/** One line of `--json`. */
interface ClaimLine extends Omit<ClaimOutcome, 'verdict'> {
  readonly scenario: string;
  /** The reason why the run did not finish, or null. */
  readonly failure: string | null;
  readonly release: string | undefined;
  readonly verdict: string;
  readonly expected: string;
  readonly observed: string;
  readonly profile: string;
  readonly transactionVersion: number;
  readonly ms: number;
}

/** Prints every scenario with its claims. */
export function runScenarioList({ json, language }: ScenarioListArguments): number {
  for (const { id, chapter, claims, variants, text } of CATALOGUE) {
    const { title } = text[language];
    if (json) printLine(JSON.stringify({ scenario: id, chapter, title, claims, variants }));
    else printLine(`${id.padEnd(28)} ${claims.join(' ').padEnd(16)} ${title}`);
  }
  return 0;
}

/**
 * Runs the scenarios selected by scenario ID, claim ID or `--all`. Returns the exit status, which is 2 for an unknown
 * ID.
 */
export async function runScenarios(ids: readonly string[], args: ScenarioRunArguments): Promise<number> {
  const unknown = ids.find((id) => !CATALOGUE.some((scenario) => matchesId(scenario, id)));
  if (unknown !== undefined || args.all === ids.length > 0) {
    const reason =
      unknown === undefined
        ? 'specify scenario IDs or --all'
        : `there is no scenario ${JSON.stringify(unknown)}; "fencepost scenario list" shows all`;
    process.stderr.write(`scenario run: ${reason}\n`);
    return 2;
  }
  try {
    if (args.snapshots !== undefined) createSnapshotDirectory(resolve(args.snapshots));
  } catch (error) {
    const reason =
      error instanceof UnsafeOutputPathError
        ? `--snapshots ${args.snapshots}: ${error.message}; choose another folder`
        : formatStartFailure(error, { data: args.snapshots });
    process.stderr.write(`scenario run: ${escapeUnprintable(reason)}\n`);
    return 1;
  }
  let running: RunningLab;
  try {
    running = await startLab({ port: 0 });
  } catch (error) {
    process.stderr.write(`scenario run: ${formatStartFailure(error, { port: 0 })}\n`);
    return 1;
  }
  const interrupt = new AbortController();
  const stop = (): void => {
    interrupt.abort();
    // Force an exit if the shutdown hangs. Exiting also kills the child processes.
    setTimeout(() => process.exit(1), STOP_WAIT_MS);
    void running.stop().then(() => process.exit(1));
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, stop);
  try {
    const selected = args.all
      ? CATALOGUE
      : CATALOGUE.filter((scenario) => ids.some((id) => matchesId(scenario, id)));
    return await runEach(running.lab, selected, { ...args, signal: interrupt.signal });
  } finally {
    await running.stop();
  }
}

/** @throws {UnsafeOutputPathError} If the directory is inside a Kafka log directory. */
function createSnapshotDirectory(folder: string): void {
  assertOutsideKafkaDirectory(createNodePlatform().disk, `${folder.replaceAll(sep, '/')}/run.fence`);
  makeDirectory(folder);
}

/** Returns true if `name` is the scenario's ID or the ID of one of its claims, such as `C39`. */
function matchesId({ id, claims }: Scenario, name: string): boolean {
  return name === id || claims.some((claim) => claim === name.toUpperCase());
}

async function runEach(lab: Lab, selected: readonly Scenario[], args: RunContext): Promise<number> {
  const progress = new ProgressLine(process.stderr);
  const runs = selected.flatMap((scenario) => scenario.variants.map((variant) => ({ scenario, variant })));
  const outcomes: ClaimOutcome[] = [];
  for (const [index, { scenario, variant }] of runs.entries()) {
    const { id } = scenario;
    progress.show(`${index + 1}/${runs.length} ${id} (${variant.profile}, TV${variant.transactionVersion})`);
    const startedMs = performance.now();
    const view = await lab.scenarios.start({ scenario: id, variant, isInteractive: false }).ended;
    progress.clear();
    if (args.signal.aborted) return 1;
    const ms = Math.round(performance.now() - startedMs);
    if (view.failure !== null) process.stderr.write(`scenario run: ${id}: ${view.failure}\n`);
    if (args.snapshots !== undefined) await saveSnapshot(lab, view, args.snapshots);
    for (const outcome of view.outcomes) {
      outcomes.push(outcome);
      printClaim(view, outcome, ms, args);
    }
  }
  const totals = SCENARIO_RESULTS.map(
    (kind) => `${outcomes.filter(({ result }) => result === kind).length} ${kind}`,
  );
  if (!args.json) printLine(totals.join(', '));
  return outcomes.every(({ ok }) => ok) ? 0 : 1;
}

/** Saves the run's logs, timeline, frames and results, for example as `FOLDER/zombie-is-fenced-4.x-tv2.fence`. */
async function saveSnapshot(lab: Lab, view: ScenarioRunView, folder: string): Promise<void> {
  if (lab.snapshots === undefined || view.state === 'cancelled') return;
  const name = `${view.scenario}-${view.profile}-tv${view.transactionVersion}`;
  const { selection, scenario } = lab.scenarios.getExport(view.run);
  // Snapshots of earlier runs are kept.
  let path = resolve(folder, `${name}.fence`);
  for (let n = 2; lab.platform.disk.exists(path); n++) path = resolve(folder, `${name}-${n}.fence`);
  await lab.snapshots.export(selection, { path, scenario });
}

/** @param ms Real elapsed time. The run may have advanced the lab's clock. */
function toClaimLine(
  view: ScenarioRunView,
  { claim, ok, result, sources, verdict }: ClaimOutcome,
  ms: number,
): ClaimLine {
  const checks = listChecks(view, claim);
  return {
    scenario: view.scenario,
    claim,
    ok,
    result,
    sources,
    failure: view.failure,
    verdict: formatClaimResult(verdict),
    expected: formatCheckValues(checks, 'expected'),
    observed: checks.length > 0 ? formatCheckValues(checks, 'observed') : (view.failure ?? ''),
    profile: view.profile,
    release: view.release,
    transactionVersion: view.transactionVersion,
    ms,
  };
}

function printClaim(
  view: ScenarioRunView,
  outcome: ClaimOutcome,
  ms: number,
  { json, language }: ScenarioRunArguments,
): void {
  const checks = listChecks(view, outcome.claim);
  const lines = json
    ? [JSON.stringify(toClaimLine(view, outcome, ms))]
    : formatClaim(outcome, { scenario: view.scenario, variant: view, checks, language });
  for (const line of lines) printLine(line);
}

function listChecks({ steps }: ScenarioRunView, claim: ClaimId): readonly ScenarioCheckView[] {
  return steps.flatMap(({ checks }) => checks).filter((check) => check.claim === claim);
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
