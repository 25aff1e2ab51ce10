import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';

/**
 * Returns a text that changes with everything that a saved run takes from a lab, apart from the author's text. It ignores heartbeats and
 * empty fetches, which never stop, and the changes of leaders during a shutdown, which is not part of the run.
 */
export function readRunVersion(lab: LabContext & { readonly demo: Demo }): string {
  const { metadata } = lab.cluster;
  lab.stateReporter.catchUp();
  const topics = metadata.topics();
  // A client can still write between the end of the recording and the brokers' shutdown.
  const logs = topics
    .flatMap(({ name }) => metadata.partitions(name))
    .map(({ leader, leaderEpoch, isr, ...log }) => log);
  return JSON.stringify([
    lab.journal.since(0).at(-1)?.seq,
    topics,
    logs,
    lab.recorder.read(),
    lab.rerun?.describe().end,
    lab.demo.findStory(undefined),
  ]);
}
