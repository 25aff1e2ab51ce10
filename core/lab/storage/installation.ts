import type { InputOf, OutputOf } from '#core/lab-api/contract.ts';
import type { AboutView } from '#core/lab-api/views/lab-views.ts';

/** The versions of the running application and the files that are bundled with it. */
export interface Installation {
  readonly about: AboutView;
  /** The absolute path of the sample log directory. */
  readonly sampleDirectory: string;
  /** Resolves with the third-party licence notices, or with null if the build has none. */
  readNotices(): Promise<string | null>;
  /** Resolves with the HTML page into which an export inserts a replay. */
  readReplayPage(): Promise<string>;
  /** Resolves with what the course needs to know before it offers the example projects. */
  describeComputer(exampleFolder: string | undefined): Promise<OutputOf<'lessons.describeComputer'>>;
  /** Copies an example project into a new folder in `parent`, and resolves with that folder. */
  saveExample(input: InputOf<'lessons.saveExample'>): Promise<string>;
}
