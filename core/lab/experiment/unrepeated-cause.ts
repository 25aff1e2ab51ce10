/** Tells a difference that comes from what an experiment does not repeat from one that a change has made. */
import type { Experiment, ExperimentStep, Omission, Outcome } from '#core/lab-api/experiment/experiment.ts';
import { listActors, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunChanges } from '#core/lab-api/experiment/experiment-contract.ts';
import { hasSameErrors, isUsual } from '#core/lab-api/experiment/outcome.ts';

/** The omissions that can have affected the experiment's own clients. */
const CAUSES = ['external', 'doctor', 'earlierData'] as const satisfies readonly Omission[];

/** Returns the omission that can explain a difference at a step, if any. */
export function findUnrepeatedCause(
  { steps, omissions }: Experiment,
  number: number,
  isChanged: boolean,
): (typeof CAUSES)[number] | undefined {
  const cause = CAUSES.find((each) => omissions.includes(each));
  return cause && (!isChanged || hasOtherInput(steps.slice(0, number))) ? cause : undefined;
}

/**
 * Returns true if a change of batching can explain a difference, because the sticky partitioner then switches partitions at other
 * records. If the run has other changes too, batching explains only different counts of lost, aborted or duplicated records.
 */
export function canComeFromBatches(
  { settings, transactionVersion, unticked, addedCount }: RerunChanges,
  a: Outcome,
  b: Outcome,
): boolean {
  const batching = settings.filter(({ key }) => /^(batch\.size|linger\.ms|compression\.)/.test(key));
  const hasOthers =
    batching.length < settings.length || transactionVersion !== null || unticked.length + addedCount > 0;
  // Other partitions do not explain a client that fails in only one of the runs.
  const listFailed = ({ errors, fenced }: Outcome) =>
    toSetText([...errors.map(({ process }) => process), ...fenced]);
  return batching.length > 0 && (hasOthers ? differsOnlyInCounts(a, b) : listFailed(a) === listFailed(b));
}

/** Returns true if both outcomes have losses, aborts or duplicates, and differ only in how many. */
export function differsOnlyInCounts(a: Outcome, b: Outcome): boolean {
  const listAnomalies = ({ records }: Outcome) =>
    toSetText(
      records.flatMap((row) => (row.count > 0 && !isUsual(row) ? `${row.process} ${row.status}` : [])),
    );
  return listAnomalies(a) !== '' && listAnomalies(a) === listAnomalies(b) && hasSameErrors(a, b);
}

function toSetText(items: readonly string[]): string {
  return [...new Set(items)].sort().join();
}

/** Returns true if one instance of a processor wrote more records than the experiment had put in its input. */
function hasOtherInput(steps: readonly ExperimentStep[]): boolean {
  const clients = listClients(steps);
  const byTopic = new Map<string, number>();
  const byInstance = new Map<string, number>();
  return steps.some((step, index) => {
    const launched = step.call === 'producers.restart' ? listActors(step) : step.started;
    for (const letter of launched) byInstance.delete(letter);
    for (const { process, topic, count, copies } of step.outcome.records) {
      byTopic.set(topic, (byTopic.get(topic) ?? 0) + count * Math.max(1, copies));
      byInstance.set(process, (byInstance.get(process) ?? 0) + count);
    }
    // A processor reads the input of an aborted transaction again.
    for (const { process, status, count } of step.outcome.records)
      if (status === 'aborted') byInstance.set(process, (byInstance.get(process) ?? 0) - count);
    return [...byInstance].some(([letter, count]) => {
      const client = clients.findLast((each) => each.process === letter && each.index <= index);
      const input = client?.settings.consumer?.topic;
      return input !== undefined && count > (byTopic.get(input) ?? 0);
    });
  });
}
