/** Adds up and compares outcomes. They are changes, so those of consecutive steps add up to that of both. */
import { OUTCOME_LABELS_MAX, type Outcome, type RecordChange, STEP_ITEMS_MAX } from './experiment.ts';

/** The outcome of a step that changed nothing. */
export const NO_OUTCOME: Outcome = { records: [], errors: [], fenced: [] };

const toRowKey = ({ process, topic, status, copies, isUncounted = false }: RecordChange): string =>
  [process, topic, status, copies, isUncounted].join(' ');
/** Kafka's error names are in capitals. */
const isException = (name: string): boolean => /[a-z]/.test(name);

/** Returns the sum of two outcomes. A client's exception is left out if it also got a broker's error, which the exception reports. */
export function addOutcomes(a: Outcome, b: Partial<Outcome>): Outcome {
  const rows = new Map(a.records.map((row) => [toRowKey(row), row]));
  for (const row of b.records ?? []) {
    const { count = 0, labels = [] } = rows.get(toRowKey(row)) ?? {};
    const kept =
      row.count > 0 ? [...labels, ...row.labels] : labels.filter((each) => !row.labels.includes(each));
    rows.set(toRowKey(row), { ...row, count: count + row.count, labels: kept.slice(0, OUTCOME_LABELS_MAX) });
  }
  const errors = [
    ...new Map(
      [...a.errors, ...(b.errors ?? [])].map((each) => [`${each.process} ${each.name}`, each]),
    ).values(),
  ];
  const hasBrokerError = (process: string) =>
    errors.some((each) => each.process === process && !isException(each.name));
  return {
    records: [...rows.values()].filter(({ count }) => count !== 0).slice(0, STEP_ITEMS_MAX),
    errors: errors
      .filter(({ process, name }) => !(isException(name) && hasBrokerError(process)))
      .slice(0, STEP_ITEMS_MAX),
    fenced: [...new Set([...a.fenced, ...(b.fenced ?? [])])].slice(0, STEP_ITEMS_MAX),
  };
}

/** Returns false for records that were lost, aborted or duplicated. */
export function isUsual({ status, copies }: RecordChange): boolean {
  return copies === 1 && status !== 'aborted';
}

/** Returns what is compared of an outcome, as one text for each fact. */
function listFacts({ records, errors, fenced }: Outcome): readonly string[] {
  return [
    ...records.flatMap((row) => (row.isUncounted ? [] : `${toRowKey(row)} ${row.count}`)),
    ...errors.map(({ process, name }) => `${process} ${name}`),
    ...fenced,
  ].sort();
}

/** Returns true if two outcomes agree, apart from their labels and an auto-send's records. */
export function isSameOutcome(a: Outcome, b: Outcome): boolean {
  return listFacts(a).join('\n') === listFacts(b).join('\n');
}

/** Returns true if two outcomes have the same errors and the same fenced clients. */
export function hasSameErrors(a: Outcome, b: Outcome): boolean {
  return isSameOutcome({ ...a, records: [] }, { ...b, records: [] });
}

/** Returns true if an outcome has all that an expected one has, and any record of each auto-send that stored some. */
export function hasReached(outcome: Outcome, expected: Outcome): boolean {
  const facts = listFacts(outcome);
  return (
    listFacts(expected).every((fact) => facts.includes(fact)) &&
    expected.records.every(
      (row) =>
        !row.isUncounted || row.count < 0 || outcome.records.some(({ process }) => process === row.process),
    )
  );
}

/** Returns an outcome with other letters, and without the clients that get none. */
export function renameClients(
  outcome: Partial<Outcome>,
  rename: (letter: string) => string | undefined,
): Outcome {
  const renameRow = <Row extends { readonly process: string }>(row: Row): Row[] => {
    const process = rename(row.process);
    return process === undefined ? [] : [{ ...row, process }];
  };
  return {
    records: outcome.records?.flatMap(renameRow) ?? [],
    errors: outcome.errors?.flatMap(renameRow) ?? [],
    fenced: outcome.fenced?.flatMap((letter) => rename(letter) ?? []) ?? [],
  };
}
