import type { Disk } from '#core/base/disk.ts';
import { describeError, type Message } from '#core/base/message.ts';
import type { InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  type ApplicationSettings,
  EXAMPLE_APPLICATION,
  type ResetCommand,
  type SearchTarget,
  type SearchView,
} from '#core/lab-api/verify-contract.ts';
import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
import type { TemporaryDirectory } from '../../storage/temporary-directory.ts';
import { findOption, splitArguments, toReplayOptions, toSearchOptions } from './search-arguments.ts';

/** One run of `fencepost verify`. */
export interface SearchRun {
  readonly args: readonly string[];
  /** Defaults to the lab's working directory. */
  readonly directory: string | undefined;
  /** Ends the search early, with a final report. */
  readonly signal: AbortSignal;
  readonly onReport: (report: VerifyReport) => void;
}

/** The host's support for fault searches. */
export interface SearchHost {
  /** The program and arguments that start a bundled example, except for its name. */
  readonly exampleCommand: readonly string[];
  /** Joins the words of a command for the platform's shell. */
  formatCommandLine(words: readonly string[]): string;
  createDirectory(): TemporaryDirectory;
  /** Settles when the command has exited. Rejects if it sent no final report. */
  run(run: SearchRun): Promise<void>;
}

interface Search {
  readonly target: SearchTarget;
  readonly replayArguments: string;
  readonly results: TemporaryDirectory;
  readonly abort: AbortController;
  state: SearchView['state'];
  report: VerifyReport | null;
  failure: Message | null;
  isSaved: boolean;
}

/** Runs one fault search at a time, and keeps its results until the next. The host owns it, so that it outlives a replaced lab. */
export class SearchService {
  /** The latest reset command that the user allowed. It is not stored, because a data directory can come from someone else. */
  allowedReset: ResetCommand | null = null;
  readonly #disk: Disk;
  readonly #host: SearchHost;
  #search: Search | undefined;
  #ended: Promise<void> | undefined;

  constructor(disk: Disk, host: SearchHost) {
    this.#disk = disk;
    this.#host = host;
  }

  /** Returns the latest search, or null before the first. */
  view(): Omit<SearchView, 'opened'> | null {
    if (this.#search === undefined) return null;
    const { target, replayArguments, state, report, failure, isSaved } = this.#search;
    const hasUnsavedResults = !isSaved && (report?.trials ?? 0) > 0;
    return { target, replayArguments, state, report, failure, hasUnsavedResults };
  }

  /** True if closing would delete results that are not saved. Those of a bundled example are easy to repeat, and do not count. */
  get hasOwnUnsavedResults(): boolean {
    const search = this.view();
    return typeof search?.target === 'object' && search.hasUnsavedResults;
  }

  /**
   * Returns the command line that runs the same search, and the reset command that it would run.
   * @throws {LabError} If the command or the options cannot be split into arguments.
   */
  preview(settings: ApplicationSettings): OutputOf<'verify.preview'> {
    const options = toSearchOptions(settings);
    const words = ['fencepost', 'verify', ...options, '--', ...splitArguments(settings.command)];
    const command = findOption(options, '--reset');
    return {
      commandLine: this.#host.formatCommandLine(words),
      reset: command === undefined ? null : { command, directory: settings.directory },
    };
  }

  /**
   * Starts a search and deletes the results of the previous one.
   * @throws {LabError} If a search is running, the settings are invalid, or unsaved results may not be discarded.
   */
  start({ target, language, discardsResults }: InputOf<'verify.start'>): void {
    this.#requireIdle();
    const { options, command, directory } = this.#resolve(target);
    if (this.view()?.hasUnsavedResults && !discardsResults)
      throw labError('UNSAVED_RESULTS', labMessage('lab.unsavedResults'));
    const results = this.#host.createDirectory();
    const abort = new AbortController();
    const search: Search = {
      target,
      replayArguments: this.#host.formatCommandLine([...toReplayOptions(options), '--', ...command]),
      results,
      abort,
      state: 'running',
      report: null,
      failure: null,
      isSaved: false,
    };
    this.#search?.results.remove();
    this.#search = search;
    this.#ended = this.#run(
      search,
      [`--language=${language}`, ...options, '--keep-trials', `--out=${results.path}`, '--', ...command],
      directory,
    );
  }

  /** Ends a running search, and resolves when its process has exited. */
  async stop(): Promise<void> {
    if (this.#search?.state === 'running') {
      this.#search.state = 'stopping';
      this.#search.abort.abort();
    }
    await this.#ended;
  }

  /** Returns the paths of the log snapshots that the report names, by name. */
  listSnapshots(): ReadonlyMap<string, string> {
    if (!this.#search?.report) return new Map();
    const { report, results } = this.#search;
    const names = [...report.violations, ...report.trialDetails].flatMap(({ snapshot }) => snapshot ?? []);
    return new Map(names.map((name) => [name, `${results.path}/${name}`]));
  }

  /**
   * Passes the directory of the results to `write`, and marks them as saved if it succeeds.
   * @throws {LabError} If a search is running or there are no results.
   */
  async save<T>(write: (directory: string) => Promise<T>): Promise<T> {
    this.#requireIdle();
    const search = this.#search;
    if (!search?.report) throw labError('NO_SUCH_RUN', labMessage('lab.noSearchResult'));
    const written = await write(search.results.path);
    search.isSaved = true;
    return written;
  }

  /** Ends the search and deletes its results. */
  async close(): Promise<void> {
    await this.stop();
    this.#search?.results.remove();
  }

  async #run(search: Search, args: readonly string[], directory: string | undefined): Promise<void> {
    const onReport = (report: VerifyReport): void => {
      search.report = report;
    };
    try {
      await this.#host.run({ args, directory, signal: search.abort.signal, onReport });
    } catch (error) {
      search.failure = describeError(error);
    }
    search.state = 'ended';
  }

  #resolve(target: SearchTarget) {
    if (typeof target === 'string')
      return {
        options: toSearchOptions(EXAMPLE_APPLICATION),
        command: [...this.#host.exampleCommand, target],
      };
    const { directory } = target;
    if (!this.#disk.stat(directory)?.isDirectory)
      throw labError('BAD_INPUT', labMessage('lab.noWorkingDirectory', { directory }));
    return { options: toSearchOptions(target), command: splitArguments(target.command), directory };
  }

  #requireIdle(): void {
    if (this.#search !== undefined && this.#search.state !== 'ended')
      throw labError('ILLEGAL_STATE', labMessage('lab.searchRunning'));
  }
}
