/** Learns from runs without faults what an application must write, and compares other runs with that. */
import { checkDelivery, type DeliveryFinding, isForbidden } from '#core/checks/check-delivery.ts';
import type { Guarantee } from '#core/lab-api/views/verify-views.ts';
import { isRow, type Observation, type OutputRecord } from './observation.ts';
import { findInputIds } from './workload.ts';

type Output = readonly OutputRecord[];

/** The output that an application must produce. */
export interface Expectation {
  /** `id`: by the input ID in each record. `content`: as a multiset. `total`: by the last number of each key. */
  readonly matching: 'id' | 'content' | 'total';
  /** Returns the anomalies in a run, or null if its output differs in a way that proves nothing. */
  check(run: Observation, guarantee: Guarantee): DeliveryFinding[] | null;
}

/** Returns the expectation that counts input IDs, if the outputs of all clean runs agree on it. It is exact. */
export function learnIdExpectation(runs: readonly Observation[]): Expectation | undefined {
  return learn(runs, (clean) => expectIds(clean, true)) ?? learn(runs, (clean) => expectIds(clean, false));
}

/**
 * Returns the comparisons without IDs on which all clean runs agree, strictest first. Each is a guess about the meaning of the output,
 * so use one only if `noticesRepetition`.
 */
export function guessExpectations(runs: readonly Observation[]): Expectation[] {
  if (new Set(runs.map(({ inputs }) => inputs.length)).size > 1) return [];
  return [expectContents, expectTotals].flatMap((create) => learn(runs, create) ?? []);
}

/** Returns whether an expectation finds a duplicate in a control run, in which one input was written twice. */
export function noticesRepetition(expectation: Expectation, control: Observation): boolean {
  return expectation.check(control, 'exactly-once')?.some(({ anomaly }) => anomaly === 'duplicate') ?? false;
}

/** Returns whether each input of a run has as much output, in each topic, as some input of a model run. */
export function hasFamiliarOutput(run: Observation, model: Observation): boolean {
  const listShapes = ({ inputs, output, deadLetters }: Observation) => {
    const byId = Map.groupBy(attribute([...output, ...deadLetters]), ({ id }) => id);
    return inputs.map(({ id }) =>
      (byId.get(id) ?? [])
        .map(({ topic }) => topic)
        .sort()
        .join(),
    );
  };
  const known = new Set(listShapes(model));
  return listShapes(run).every((shape) => known.has(shape));
}

function learn(
  runs: readonly Observation[],
  create: (clean: Observation) => Expectation | undefined,
): Expectation | undefined {
  // Only a run with a backlog shows the output for those records.
  const countRecords = ({ inputs }: Observation) => inputs.filter(({ record }) => record).length;
  const recordsMax = Math.max(...runs.map(countRecords));
  const expectations = runs.filter((run) => countRecords(run) === recordsMax).map(create);
  const agree = expectations.every((each) =>
    runs.every((run) => each?.check(run, 'exactly-once')?.length === 0),
  );
  return agree ? expectations[0] : undefined;
}

function expectIds(clean: Observation, isOrdered: boolean): Expectation | undefined {
  const byId = Map.groupBy(attribute(clean.output), ({ id }) => id);
  const accepted = clean.inputs.filter(({ outcome }) => outcome === 'accepted');
  // An aggregate can name some inputs, or name them again, depending on when it is emitted.
  const skipsUpdates =
    byId.size < accepted.length &&
    listUpdates(clean.output).some((updates) => new Set(updates.flatMap(findInputIds)).size > 1);
  const accumulates =
    clean.output.some((record) => findInputIds(record).length > 1) &&
    [...byId.values()].some(({ length }) => length > 1);
  if (byId.size === 0 || skipsUpdates || accumulates) return undefined;
  // A command submits other IDs in each run, so all of them must cause the same output.
  const modelId = accepted.find(({ record }) => record === undefined)?.id;
  const countExpected = (id: string) => countByTopic(byId.get(modelId ?? id) ?? []);
  const rejectedIds = new Set(clean.deadLetters.flatMap(findInputIds));
  return {
    matching: 'id',
    check({ inputs, output, deadLetters }, guarantee) {
      const attributed = attribute(output);
      const seenIds = new Set(attributed.map(({ id }) => id));
      const deadIds = new Set(deadLetters.flatMap(findInputIds));
      // An indeterminate input that has any output did take effect.
      const effective = inputs.filter(({ id, outcome }) => outcome !== 'indeterminate' || seenIds.has(id));
      const delivery = effective.map(({ id, outcome, record }) => ({
        id,
        isAborted: outcome === 'aborted',
        expected: countExpected(id),
        // An application may process different keys concurrently.
        orderKey: isOrdered && record?.key ? `${record.topic} ${record.key.toString('latin1')}` : undefined,
      }));
      const lostDeadLetters = effective
        .filter(({ id }) => rejectedIds.has(id) && !seenIds.has(id) && isForbidden('lost', guarantee))
        .map(({ id }): DeliveryFinding => ({ anomaly: 'lost', id, outputs: [], isMissing: true }));
      const findings = [...checkDelivery(delivery, attributed, guarantee), ...lostDeadLetters]
        .filter(({ id, isMissing }) => !(isMissing && deadIds.has(id ?? '')))
        // A database returns its rows in any order.
        .filter(({ anomaly, outputs }) => !(anomaly === 'reordered' && outputs.some(isRow)));
      // A record in another topic than without faults can be a second copy, or only the report of an error.
      const hasUnexpected = attributed.some(({ id, topic }) => !countExpected(id).has(topic));
      return findings.length === 0 && hasUnexpected && isForbidden('duplicate', guarantee) ? null : findings;
    },
  };
}

function attribute(output: Output): (OutputRecord & { readonly id: string })[] {
  return output.flatMap((record) => findInputIds(record).map((id) => ({ ...record, id })));
}

/** Applies to counts and sums. They only grow, so a total that is too high has counted an input twice. */
function expectTotals(clean: Observation): Expectation | undefined {
  const series = listUpdates(clean.output).map((updates) => updates.map(({ value }) => parseTotal(value)));
  const grows = series.every((totals) => totals.every((total, index) => total > (totals[index - 1] ?? 0)));
  if (!grows || clean.output.some(({ key }) => key === null)) return undefined;
  return compareGroups('total', clean, toTopicKey, (records) => parseTotal(records.at(-1)?.value ?? '0'));
}

function expectContents(clean: Observation): Expectation | undefined {
  // Fewer updates than inputs can be an aggregation whose intermediate values depend on timing.
  if (clean.output.length < clean.inputs.length && hasUpdatedKey(clean.output)) return undefined;
  return compareGroups(
    'content',
    clean,
    (record) => JSON.stringify([toTopicKey(record), record.value]),
    ({ length }) => length,
  );
}

/** Returns an expectation that compares one number for each group of output records. */
function compareGroups(
  matching: Expectation['matching'],
  clean: Observation,
  getGroup: (record: OutputRecord) => string,
  measure: (records: Output) => number,
): Expectation {
  const expected = Map.groupBy(clean.output, getGroup);
  return {
    matching,
    check({ inputs, output, deadLetters }, guarantee) {
      const actual = Map.groupBy(output, getGroup);
      const hasAborted = inputs.some(({ outcome }) => outcome === 'aborted');
      const findings: DeliveryFinding[] = [];
      for (const group of new Set([...expected.keys(), ...actual.keys()])) {
        const outputs = actual.get(group) ?? [];
        const surplus = measure(outputs) - measure(expected.get(group) ?? []);
        if (Number.isNaN(surplus) || !(expected.has(group) || hasAborted)) return null;
        // Without IDs, nothing shows whether a new dead letter is the missing record.
        if (surplus < 0 && deadLetters.length > clean.deadLetters.length) return null;
        const excess = hasAborted ? 'aborted-read' : 'duplicate';
        if (surplus !== 0)
          findings.push({
            anomaly: surplus < 0 ? 'lost' : excess,
            id: null,
            outputs,
            isMissing: surplus < 0,
          });
      }
      // A surplus beside a shortfall can be the same records with other contents.
      if (new Set(findings.map(({ isMissing }) => isMissing)).size > 1) return null;
      return findings.filter(({ anomaly }) => isForbidden(anomaly, guarantee));
    },
  };
}

/** Returns a big-endian 32-bit or 64-bit integer, or the only number in a text; otherwise NaN. */
function parseTotal(value: string): number {
  if (value.startsWith('\0') && (value.length === 4 || value.length === 8))
    return Number(`0x${Buffer.from(value, 'latin1').toString('hex')}`);
  const numbers = value.match(/-?\b\d+(\.\d+)?\b/g);
  return numbers?.length === 1 ? Number(numbers[0]) : Number.NaN;
}

/** Returns the records of each key. */
function listUpdates(output: Output): Output[] {
  return [
    ...Map.groupBy(
      output.filter(({ key }) => key !== null),
      toTopicKey,
    ).values(),
  ];
}

function hasUpdatedKey(output: Output): boolean {
  return listUpdates(output).some(({ length }) => length > 1);
}

function toTopicKey({ topic, key }: OutputRecord): string {
  return JSON.stringify([topic, key]);
}

function countByTopic(records: Output): Map<string, number> {
  return new Map(
    [...Map.groupBy(records, ({ topic }) => topic)].map(([topic, { length }]) => [topic, length]),
  );
}
