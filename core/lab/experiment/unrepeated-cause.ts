/** Tells a difference that comes from what an experiment does not repeat from one that a change has made. */
import type { Experiment, ExperimentStep, Omission, Outcome } from '#core/lab-api/experiment/experiment.ts';
import { listActors, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunChanges } from '#core/lab-api/experiment/experiment-contract.ts';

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

/** Returns true if every change is one of the batches, whose sizes decide when records without a key go to the next partition. */
export function changesOnlyBatches({
  settings,
  transactionVersion,
  unticked,
  addedCount,
}: RerunChanges): boolean {
  return (
    settings.length > 0 &&
    settings.every(({ key }) => /^(batch\.size|linger\.ms|compression\.)/.test(key)) &&
    transactionVersion === null &&
    unticked.length + addedCount === 0
  );
}

/** Returns false if only one of two outcomes has a client fail, which the partitions of its records do not explain. */
export function hasSameFailures(a: Outcome, b: Outcome): boolean {
  const listFailed = ({ errors, fenced }: Outcome) =>
    [...new Set([...errors.map(({ process }) => process), ...fenced])].sort().join();
  return listFailed(a) === listFailed(b);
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
