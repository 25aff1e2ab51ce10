import type { Seq } from '#core/history/timeline.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';
import type { LabState } from '../recording/lab-state.ts';
import type { Recording } from '../recording/recording.ts';
import type { LaneViews } from './lane-views.ts';

/** The parts of a source from which its views are computed. */
export interface DrawnSource {
  /** The position at which it is read. */
  readonly at: Seq;
  readonly logs: LogSource;
  /** The state of its lab, or of the lab that a log snapshot recorded, at the position. */
  readonly state?: LabState;
  /** Draws the partitions of `state`. */
  readonly lanes?: LaneViews;
  /** True for a lesson's run, live or reopened. */
  readonly isLesson?: boolean;
  /** Returns the recorded events and requests, or null if there are only logs. */
  readRecording(): Promise<Recording | null>;
}
