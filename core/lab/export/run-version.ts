import type { AnyEvent } from '#core/events/event-bus.ts';
import { isPeriodic } from '../recording/frames/frame-outcome.ts';
import type { FrameStore } from '../recording/frames/frame-store.ts';
import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';

/** The parts of `Lab` that determine a run's version. */
export type VersionedLab = LabContext & { readonly demo: Demo; readonly frames: FrameStore };

/**
 * Returns a text that changes with everything that a saved run takes from a lab, apart from the author's text. It ignores periodic
 * requests, which never stop, and the changes of leaders during a shutdown, which is not part of the run.
 */
export function readRunVersion(lab: VersionedLab): string {
  const { metadata } = lab.cluster;
  lab.stateReporter.catchUp();
  const topics = metadata.topics();
  // A client can still write between the end of the recording and the brokers' shutdown.
  const logs = topics
    .flatMap(({ name }) => metadata.partitions(name))
    .map(({ leader, leaderEpoch, isr, ...log }) => log);
  const isChange = ({ type, data }: AnyEvent) => {
    const frame = type === 'frame.exchanged' && lab.frames.get(data.frame);
    return !(frame && isPeriodic(frame));
  };
  return JSON.stringify([
    lab.journal.since(0).findLast(isChange)?.seq,
    topics,
    logs,
    lab.recorder.read(),
    lab.rerun?.describe().end,
    lab.demo.findStory(undefined),
  ]);
}
