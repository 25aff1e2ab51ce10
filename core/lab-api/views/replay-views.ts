/** The data of a replay page: one HTML file that shows a story without Fencepost. */
import type { Narration, Scene, StoryText } from './story-views.ts';

/** A step of a story with everything that its figure draws. */
export type ReplayStep = {
  readonly seq: number;
  /** Null in the only step of a source without a story, which shows its logs. */
  readonly narration: Narration | null;
  readonly scene: Scene;
};

/** The JSON in a replay page. The page treats all of it as text, never as markup. */
export type Replay = StoryText & {
  /** At least one. */
  readonly steps: readonly ReplayStep[];
  /** The settings and code that ran, if the replay is of a challenge. */
  readonly program?: string;
  readonly writtenBy: string;
  /** Epoch ms. */
  readonly createdAtMs: number;
  readonly isRedacted: boolean;
  /** True if the story itself lacks steps. */
  readonly isPartial: boolean;
  /** The number of earlier steps that exceeded the size limit. */
  readonly omittedSteps: number;
  /** The number of selected partitions that exceeded a limit or could not be read. */
  readonly omittedPartitions: number;
};
