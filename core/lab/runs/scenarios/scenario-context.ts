import { requireNonNull } from '#core/base/assert.ts';
import type {
  CheckLink,
  ClaimConclusion,
  ClaimId,
  ResultSource,
  ScenarioChart,
  ScenarioCheckView,
  ScenarioVariant,
} from '#core/lab-api/views/scenario-views.ts';
import type { LabProcess } from '../../clients/producers/lab-process.ts';
import type { Run } from '../runner.ts';
import type { ScenarioOutline, ScenarioRun } from './scenario-run.ts';
import { ScriptContext } from './script-context.ts';

/** An expected or observed value: Kafka identifiers and numbers only, as it is not translated. A missing value is shown as `null`. */
type CheckValue = string | number | null | undefined | readonly (string | number)[];

/** Captured exchanges. Undefined entries are skipped. */
type Frames = readonly ({ readonly frame: number } | undefined)[];

/** The data that supports a check. A log snapshot stores the links with the result. */
interface CheckLinks {
  readonly process?: LabProcess;
  readonly transactionalId?: string | null;
  readonly requests?: Frames;
  readonly responses?: Frames;
  readonly refs?: readonly CheckLink[];
}

/** The fields that checks and observations share. */
interface CheckFields extends CheckLinks, Pick<ScenarioCheckView, 'supportsClaim' | 'supportsMisconception'> {
  /** Defaults to the scenario's first claim. */
  readonly claim?: ClaimId;
  /** Defaults to the scenario's `resultSources`. */
  readonly sources?: readonly ResultSource[];
  readonly observed: CheckValue;
}

interface ScenarioContextOptions {
  readonly run: Run;
  readonly scenario: ScenarioOutline;
  readonly variant: ScenarioVariant;
  readonly scenarioRun: ScenarioRun;
}

/** A script's context with the steps and checks of a scenario. */
export class ScenarioContext extends ScriptContext {
  readonly #options: ScenarioContextOptions;

  constructor(options: ScenarioContextOptions) {
    const { id, claims, brokerCount } = options.scenario;
    super(options.run, {
      variant: options.variant,
      brokerCount,
      prefix: `${(claims[0] ?? id).toLowerCase()}-`,
    });
    this.#options = options;
  }

  /**
   * Runs one step.
   * @throws {TaskCancelledError} If the run was cancelled.
   */
  step<T>(id: string, action: () => Promise<T> | T): Promise<T> {
    return this.#options.scenarioRun.step(id, action);
  }

  /** Runs a benchmark, which starts a cluster of its own. */
  measure<O, R>(benchmark: (run: Run, options: O) => Promise<R>, options: NoInfer<O>): Promise<R> {
    return benchmark(this.#options.run, options);
  }

  /** Adds a bar chart to the run's results. */
  addChart(id: string, bars: ScenarioChart['bars']): void {
    this.#options.scenarioRun.charts.push({ id, bars });
  }

  /** Records a comparison whose result does not depend on the machine's speed. `ok` defaults to equality of the two values. */
  check(id: string, fields: CheckFields & { readonly expected: CheckValue; readonly ok?: boolean }): void {
    const expected = formatValue(fields.expected);
    const ok = fields.ok ?? expected === formatValue(fields.observed);
    this.#record({ id, expected, result: ok ? 'passed' : 'failed' }, fields);
  }

  /** Records a measurement that depends on timing. It cannot fail; outside its expected range it is inconclusive. */
  observe(
    id: string,
    fields: CheckFields & { readonly expected?: string; readonly isInRange?: boolean },
  ): void {
    const { expected = '', isInRange = true } = fields;
    this.#record({ id, expected, result: isInRange ? 'observed' : 'inconclusive' }, fields);
  }

  #record(check: Pick<ScenarioCheckView, 'id' | 'expected' | 'result'>, fields: CheckFields): void {
    const { scenario } = this.#options;
    const { supportsClaim, supportsMisconception } = fields;
    const sources = new Set(fields.sources ?? scenario.resultSources);
    if (this.variant.profile !== '4.x') sources.add('emulated-client');
    this.#options.scenarioRun.check({
      claim: requireNonNull(fields.claim ?? scenario.claims[0], 'a claim'),
      ...check,
      observed: formatValue(fields.observed),
      ...(supportsClaim === undefined ? {} : { supportsClaim }),
      ...(supportsMisconception === undefined ? {} : { supportsMisconception }),
      refs: toLinks(fields),
      sources: sources.size > 0 ? [...sources] : ['measured'],
    });
  }

  /** Adds a version or a measurement to the conclusion about a claim whose checks pass. */
  setConclusion(claim: ClaimId, conclusion: ClaimConclusion): void {
    this.#options.scenarioRun.setConclusion(claim, conclusion);
  }
}

/** Formats a check value. List items are separated by spaces, and an empty list is `[]`. */
export function formatValue(value: CheckValue): string {
  return Array.isArray(value) ? value.join(' ') || '[]' : String(value ?? null);
}

function toLinks({ process, transactionalId, requests, responses, refs = [] }: CheckLinks): CheckLink[] {
  const links = [...refs];
  if (process) links.push({ kind: 'process', process: process.id });
  if (transactionalId) links.push({ kind: 'transaction', transactionalId });
  for (const sent of requests ?? [])
    if (sent) links.push({ kind: 'frame', frame: sent.frame, side: 'request' });
  for (const sent of responses ?? [])
    if (sent) links.push({ kind: 'frame', frame: sent.frame, side: 'response' });
  return links;
}
