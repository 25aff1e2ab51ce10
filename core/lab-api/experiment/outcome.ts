/** Adds up and compares outcomes. They are changes, so those of consecutive steps add up to that of both. */
import {
  type Experiment,
  OUTCOME_LABELS_MAX,
  type Outcome,
  type RecordChange,
  STEP_ITEMS_MAX,
} from './experiment.ts';

/** The outcome of a step that changed nothing. */
export const NO_OUTCOME: Outcome = { records: [], errors: [], fenced: [], received: [] };

const toRowKey = ({ process, topic, status, copies, isUncounted = false }: RecordChange): string =>
  [process, topic, status, copies, isUncounted].join(' ');
const toReceiptKey = ({ group, topic, isUncounted = false }: Outcome['received'][number]): string =>
  [topic, isUncounted, group].join(' ');
/** Kafka's error names are in capitals. */
const isException = (name: string): boolean => /[a-z]/.test(name);

/**
 * Returns the outcome of two consecutive periods. Records that entered a status and left it again cancel out, but others that left it
 * keep a row of their own. A client's exception is left out if it also got a broker's error, which the exception reports.
 */
export function addOutcomes(a: Outcome, b: Partial<Outcome>): Outcome {
  const toKey = (row: RecordChange, hasEntered: boolean) => `${toRowKey(row)} ${hasEntered}`;
  const rows = new Map(a.records.map((row) => [toKey(row, row.count > 0), row]));
  for (const row of b.records ?? []) {
    const entered = rows.get(toKey(row, true));
    const isAmongEntered =
      entered !== undefined &&
      entered.count >= -row.count &&
      (entered.count > entered.labels.length || row.labels.every((each) => entered.labels.includes(each)));
    const key = toKey(row, row.count > 0 || isAmongEntered);
    const { count = 0, labels = [] } = rows.get(key) ?? {};
    const kept =
      row.count < 0 && isAmongEntered
        ? labels.filter((each) => !row.labels.includes(each))
        : [...labels, ...row.labels];
    rows.set(key, { ...row, count: count + row.count, labels: kept.slice(0, OUTCOME_LABELS_MAX) });
  }
  const received = new Map(a.received.map((row) => [toReceiptKey(row), row]));
  for (const row of b.received ?? [])
    received.set(toReceiptKey(row), {
      ...row,
      count: row.count + (received.get(toReceiptKey(row))?.count ?? 0),
    });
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
    received: [...received.values()].slice(0, STEP_ITEMS_MAX),
  };
}

/** Returns the outcome of consecutive steps. */
export function sumOutcomes(outcomes: readonly Outcome[]): Outcome {
  return outcomes.reduce(addOutcomes, NO_OUTCOME);
}

/** Returns what is compared of an outcome, as one text for each fact. */
export function listFacts({ records, errors, fenced, received }: Outcome): readonly string[] {
  const counts = new Map<string, number>();
  for (const row of records)
    if (!row.isUncounted) counts.set(toRowKey(row), (counts.get(toRowKey(row)) ?? 0) + row.count);
  return [
    ...[...counts].flatMap(([key, count]) => (count === 0 ? [] : `${key} ${count}`)),
    ...received.flatMap((row) => (row.isUncounted ? [] : `${toReceiptKey(row)} ${row.count}`)),
    ...errors.map(({ process, name }) => `${process} ${name}`),
    ...fenced,
  ].sort();
}

/** Returns true if two outcomes agree, apart from their labels and an auto-send's records. */
export function isSameOutcome(a: Outcome, b: Outcome): boolean {
  return listFacts(a).join('\n') === listFacts(b).join('\n');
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

/** Returns the part of an outcome that the outcomes of an experiment can have. */
export function toRecorded(outcome: Outcome, { countsReceived }: Experiment): Outcome {
  return countsReceived ? outcome : { ...outcome, received: [] };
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
    received: outcome.received ?? [],
  };
}
