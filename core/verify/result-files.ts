import { requireNonNull } from '#core/base/assert.ts';
import type { TrialView, VerifyReport } from '#core/lab-api/views/verify-views.ts';
import type { TrialResult } from './fault-search.ts';
import { describePage, type PageOptions } from './format-report.ts';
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
    { id, schedule }: TrialView,
    { status, explanation }: Omit<TrialResult, 'snapshot'>,
  ): Promise<string | null> {
    const isKept = this.#options.keepsTrials || status === 'restarted';
    if (isKept || status === 'failed' || id === 1)
      await saveTrial(trial, this.#getPath(id), { schedule, explanation, language: this.#options.language });
    return isKept ? getSnapshotName(id) : null;
  }

  /** The page shows the first violation, or else the first forced restart, or else the first clean run. */
  async write(report: VerifyReport): Promise<void> {
    const { disk } = this.#host.platform;
    const { outDirectory, keepsTrials } = this.#options;
    const copy = (id: number, name: string) =>
      disk.replace(`${outDirectory}/${name}`, disk.readFile(this.#getPath(id)));
    const restarted = report.trialDetails.filter(({ status }) => status === 'restarted');
    this.#removeEarlierResults(report);
    for (const { snapshot, trialIds } of report.violations)
      copy(requireNonNull(trialIds[0], 'trial'), snapshot);
    if (!keepsTrials) for (const { id } of restarted) copy(id, getSnapshotName(id));
    const snapshot = this.#getPath(report.violations[0]?.trialIds[0] ?? restarted[0]?.id ?? 1);
    if (!disk.exists(snapshot)) return;
    await writeReportPage(this.#host, describePage(report, this.#options), {
      snapshot,
      path: `${outDirectory}/${REPORT_PAGE}`,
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
