/** The data of a replay page: one HTML file that shows a story without Fencepost. */

import type { RecordedRun } from '../recorded-run.ts';
import type { RunName } from '../run-name.ts';
import type { Bilingual } from './scenario-text.ts';
import type { Narration, Scene, StoryText } from './story-views.ts';

/** A step of a story with everything that its figure draws. */
export type ReplayStep = {
  readonly seq: number;
  /** Null in the only step of a source without a story, which shows its logs. */
  readonly narration: Narration | null;
  readonly scene: Scene;
  readonly recipe?: RecordedRun | undefined;
};

/** A part of a report: paragraphs, a list, a shell command, lines that a process printed, or a list that is shown on request. */
export type ReportSection = {
  readonly heading: string;
  readonly kind: 'text' | 'list' | 'command' | 'log' | 'details';
  readonly lines: readonly string[];
};

/** The result of a fault search, and the language in which its page opens. */
export type ReplayReport = Bilingual<{
  readonly title: string;
  readonly sections: readonly ReportSection[];
}> & {
  readonly language: 'en' | 'ko';
};

/** The JSON in a replay page. The page treats all of it as text, never as markup. */
export type Replay = StoryText & {
  /** Gives a run without an author's title its name in the reader's language. */
  readonly name?: RunName;
  /** At least one. */
  readonly steps: readonly ReplayStep[];
  /** The settings and code that ran, if the replay is of a challenge. */
  readonly program?: string;
  /** Replaces the title and the description, if the replay is of a fault search. */
  readonly report?: ReplayReport | undefined;
  readonly writtenBy: string;
  /** Epoch ms. */
  readonly createdAtMs: number;
  readonly isRedacted: boolean;
  /** True only if the steps are known to have run on Fencepost's own broker. */
  readonly isFromBuiltInBroker: boolean;
  /** True if the story itself lacks steps. */
  readonly isPartial: boolean;
  /** The number of selected partitions that exceeded a limit or could not be read. */
  readonly omittedPartitions: number;
};
