/** How far an auto-send gets in its list depends on the pace of the steps. These checks find where two runs have parted for that reason. */
import type { ExperimentStep, Outcome } from '#core/lab-api/experiment/experiment.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';

type Clients = ReadonlyMap<string, LabProcess>;

/** Returns true if an auto-send is about to stop at the end of its list, although it went on in one of the original's later steps. */
export function isEndingEarly(
  clients: Clients,
  later: readonly { readonly step: ExperimentStep }[],
): boolean {
  return [...clients].some(
    ([letter, client]) =>
      client.settings.transactionsPerSecond > 0 &&
      client.isAtListEnd &&
      !client.isAtListCut &&
      later.some(({ step }) => step.outcome.records.some((row) => row.process === letter && row.isUncounted)),
  );
}

/** Returns the clients whose auto-send is on, although it had finished its list before this step in the original. */
export function listUnfinished(clients: Clients, { finishedAuto = [] }: ExperimentStep): LabProcess[] {
  return finishedAuto
    .flatMap((letter) => clients.get(letter) ?? [])
    .filter(({ state, settings }) => state === 'running' && settings.transactionsPerSecond > 0);
}

/** Returns true if a Send stored another number of records than in the original, and met the end of its list in one of the runs. */
export function hasMetOtherEnd(
  clients: Clients,
  { call, input, outcome }: ExperimentStep,
  observed: Outcome,
): boolean {
  if (call !== 'producers.send' && call !== 'producers.killInTransaction') return false;
  const client = clients.get(input.process);
  if (client?.settings.list === undefined || outcome.errors.length + observed.errors.length > 0) return false;
  const count = ({ records }: Outcome) =>
    records.reduce(
      (sum, row) => sum + (row.process === input.process && !row.isUncounted ? row.count : 0),
      0,
    );
  const [was, is] = [count(outcome), count(observed)];
  return is < was ? client.isAtListEnd : is > was && was > 0;
}
