/** Learns from runs without faults what an application must write, and compares other runs with that. */
import { groupBy } from '#core/base/group-by.ts';
import { checkDelivery, type DeliveryFinding, isForbidden } from '#core/checks/check-delivery.ts';
import type { StoredRecord } from '#core/checks/stored-records.ts';
import type { Guarantee } from '#core/lab-api/views/verify-views.ts';
import { findInputIds, type InputRecord } from './workload.ts';

type Output = readonly StoredRecord[];

/** The output that an application must produce. */
export interface Expectation {
  /** `id`: by the input ID in each record. `content`: as a multiset. `total`: by the last number of each key. */
  readonly matching: 'id' | 'content' | 'total';
  /** False if every input causes the same number of records in each topic, which rules out output that is written once per batch. */
  readonly mayDependOnBatching: boolean;
  /**
   * Returns the anomalies in a committed output, or null if it differs in a way that proves nothing.
   * @param inputs The records that were written, including any aborted ones.
   */
  check(inputs: readonly InputRecord[], output: Output, guarantee: Guarantee): DeliveryFinding[] | null;
}

/** Returns the most precise expectation on which the committed outputs of all clean runs agree, if there is one. */
export function learnExpectation(
  inputs: readonly InputRecord[],
  runs: readonly Output[],
): Expectation | undefined {
  const agrees = (create: (clean: Output) => Expectation | undefined) =>
    runs.every((clean) =>
      runs.every((other) => create(clean)?.check(inputs, other, 'exactly-once')?.length === 0),
    );
  const candidates = [
    (clean: Output) => expectIds(inputs, clean, true),
    (clean: Output) => expectIds(inputs, clean, false),
    // A cache, as in Kafka Streams, can reduce a run to its final totals, so one run with updates is enough.
    ...(runs.some(hasUpdatedKey) ? [expectTotals] : []),
    (clean: Output) => expectContents(inputs, clean),
  ];
  return candidates.find(agrees)?.(runs[0] ?? []);
}

function expectIds(
  cleanInputs: readonly InputRecord[],
  clean: Output,
  isOrdered: boolean,
): Expectation | undefined {
  const attribute = (output: Output) =>
    output.flatMap((record) => findInputIds(record).map((id) => ({ ...record, id })));
  const byId = groupBy(attribute(clean), ({ id }) => id);
  // An aggregate can name some inputs, or name them again, depending on when it is emitted.
  const skipsUpdates =
    byId.size < cleanInputs.length &&
    listUpdates(clean).some((updates) => new Set(updates.flatMap(findInputIds)).size > 1);
  const accumulates =
    clean.some((record) => findInputIds(record).length > 1) &&
    [...byId.values()].some(({ length }) => length > 1);
  if (byId.size === 0 || skipsUpdates || accumulates) return undefined;
  const countExpected = (id: string) => countByTopic(byId.get(id) ?? []);
  return {
    matching: 'id',
    mayDependOnBatching: new Set(cleanInputs.map(({ id }) => [...countExpected(id)].sort().join())).size > 1,
    check(inputs, output, guarantee) {
      const attributed = attribute(output);
      const findings = checkDelivery(
        inputs.map(({ id, key, isAborted }) => ({
          id,
          isAborted,
          expected: countExpected(id),
          // An application may process different keys concurrently.
          orderKey: isOrdered ? key?.toString('latin1') : undefined,
        })),
        attributed,
        guarantee,
      );
      // A record in another topic than without faults can be a second copy, or only the report of an error.
      const hasUnexpected = attributed.some(({ id, topic }) => !countExpected(id).has(topic));
      return findings.length === 0 && hasUnexpected && isForbidden('duplicate', guarantee) ? null : findings;
    },
  };
}

/** Applies to counts and sums. They only grow, so a total that is too high has counted an input twice. */
function expectTotals(clean: Output): Expectation | undefined {
  const series = listUpdates(clean).map((updates) => updates.map(({ value }) => parseTotal(value)));
  const grows = series.every((totals) => totals.every((total, index) => total > (totals[index - 1] ?? 0)));
  if (!grows) return undefined;
  return compareGroups('total', clean, toTopicKey, (records) => parseTotal(records.at(-1)?.value ?? '0'));
}

function expectContents(inputs: readonly InputRecord[], clean: Output): Expectation | undefined {
  // Fewer updates than inputs can be an aggregation whose intermediate values depend on timing.
  if (clean.length < inputs.length && hasUpdatedKey(clean)) return undefined;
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
  clean: Output,
  getGroup: (record: StoredRecord) => string,
  measure: (records: Output) => number,
): Expectation {
  const expected = groupBy(clean, getGroup);
  return {
    matching,
    mayDependOnBatching: true,
    check(inputs, output, guarantee) {
      const actual = groupBy(output, getGroup);
      const hasAborted = inputs.some(({ isAborted }) => isAborted);
      const findings: DeliveryFinding[] = [];
      for (const group of new Set([...expected.keys(), ...actual.keys()])) {
        const outputs = actual.get(group) ?? [];
        const surplus = measure(outputs) - measure(expected.get(group) ?? []);
        if (Number.isNaN(surplus) || !(expected.has(group) || hasAborted)) return null;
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
    ...groupBy(
      output.filter(({ key }) => key !== null),
      toTopicKey,
    ).values(),
  ];
}

function hasUpdatedKey(output: Output): boolean {
  return listUpdates(output).some(({ length }) => length > 1);
}

function toTopicKey({ topic, key }: StoredRecord): string {
  return `${topic} ${key}`;
}

function countByTopic(records: Output): Map<string, number> {
  return new Map([...groupBy(records, ({ topic }) => topic)].map(([topic, { length }]) => [topic, length]));
}
