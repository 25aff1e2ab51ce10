import { requireNonNull } from '#core/base/assert.ts';
import { findBlockingTrial, isUnjudged } from '#core/lab-api/trial-attempts.ts';
import type { TrialView, VerifyReport } from '#core/lab-api/views/verify-views.ts';
import { describePage, type PageOptions } from './format-report.ts';
import type { TrialVerdict } from './run-schedule.ts';
import type { Trial } from './trial/trial.ts';
import { saveTrial, writeReportPage } from './trial-snapshot.ts';
import type { VerifyHost } from './verify-host.ts';

/** The name of the replay page in the output directory. */
export const REPORT_PAGE = 'report.html';

interface ResultOptions extends PageOptions {
  readonly outDirectory: string;
  readonly keepsTrials: boolean;
}

/** Writes the log snapshots and the report page of a search. Earlier results stay in the output directory until it ends. */
export class ResultFiles {
  readonly #host: VerifyHost;
  readonly #options: ResultOptions;
  readonly #trialDirectory: string;

  constructor(host: VerifyHost, options: ResultOptions) {
    this.#host = host;
    this.#options = options;
    this.#trialDirectory = options.keepsTrials ? options.outDirectory : host.createDirectory().path;
  }

  /** Saves a trial if the results may need it. Returns its name if it will be in the output directory. */
  async saveTrial(
    trial: Trial,
    { id, purpose, schedule }: TrialView,
    { status, explanation, isWithoutFault }: TrialVerdict,
  ): Promise<string | null> {
    const { keepsTrials, language } = this.#options;
    const isKept = keepsTrials || status === 'restarted' || isUnjudged({ status, purpose });
    if (!isKept && status !== 'failed' && id !== 1) return null;
    try {
      await saveTrial(trial, this.#getPath(id), {
        schedule: isWithoutFault ? [] : schedule,
        explanation,
        language,
      });
    } catch (error) {
      // A trial can be inconclusive because its cluster failed, which must not end the search.
      if (status === 'inconclusive') return null;
      throw error;
    }
    return isKept ? getSnapshotName(id) : null;
  }

  /** Replaces the earlier results in the output directory with the log snapshots that a report names. */
  writeSnapshots(report: VerifyReport): void {
    const { disk } = this.#host.platform;
    const { outDirectory, keepsTrials } = this.#options;
    const copy = (id: number, name: string) =>
      disk.replace(`${outDirectory}/${name}`, disk.readFile(this.#getPath(id)));
    this.#removeEarlierResults(report);
    for (const { snapshot, trialIds } of report.violations)
      copy(requireNonNull(trialIds[0], 'trial'), snapshot);
    if (keepsTrials) return;
    for (const { id, snapshot } of report.trialDetails) if (snapshot !== null) copy(id, snapshot);
  }

  /** Writes the page, which shows the first violation, or else the trial that prevents a pass, or else the first clean run. */
  async writePage(report: VerifyReport): Promise<void> {
    const { violations, trialDetails } = report;
    const snapshot = [violations[0]?.trialIds[0] ?? findBlockingTrial(trialDetails)?.id ?? 1, 1]
      .map((id) => this.#getPath(id))
      .find((path) => this.#host.platform.disk.exists(path));
    if (snapshot === undefined) return;
    await writeReportPage(this.#host, describePage(report, this.#options), {
      snapshot,
      path: `${this.#options.outDirectory}/${REPORT_PAGE}`,
    });
  }

  /** Removes files that would look like this search's. An inconclusive search, as after a mistyped command, keeps the failures. */
  #removeEarlierResults({ result, trialDetails }: VerifyReport): void {
    const { disk } = this.#host.platform;
    const { outDirectory } = this.#options;
    const current = new Set(trialDetails.map(({ snapshot }) => snapshot));
    const pattern = result === 'inconclusive' ? /^trial-\d+\.fence$/ : /^(failure|trial)-\d+\.fence$/;
    for (const { name } of disk.list(outDirectory))
      if (name === REPORT_PAGE || (pattern.test(name) && !current.has(name)))
        disk.remove(`${outDirectory}/${name}`);
  }

  #getPath(id: number): string {
    return `${this.#trialDirectory}/${getSnapshotName(id)}`;
  }
}

function getSnapshotName(id: number): string {
  return `trial-${id}.fence`;
}
