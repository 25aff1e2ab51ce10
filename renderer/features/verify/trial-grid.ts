import type { Phase } from '#core/lab-api/views/verify-views.ts';

/** The states of a trial, from the one that matters most to the one that matters least. */
const STATUSES = [
  'failed',
  'running',
  'restarted',
  'inconclusive',
  'notReached',
  'pending',
  'notTried',
  'passed',
  'notApplicable',
] as const;

/** One run with injected faults. Trials with the same row, column and phase share a cell. */
export interface GridTrial {
  readonly id: number;
  /** The translated label of the step at which the fault is injected. */
  readonly row: string;
  /** The translated label of the fault. */
  readonly column: string;
  /** Divides a column into two cells. */
  readonly phase?: Phase | undefined;
  readonly status: (typeof STATUSES)[number];
  /** True if another attempt at the same fault counts instead. */
  readonly isSuperseded?: boolean;
  /** The translated name of a failed trial's anomaly, or of the one that a running trial is confirming. */
  readonly anomaly?: string | undefined;
}

/** Returns the trials of a cell. The first represents the cell, so that a pass never hides a failure or an untried fault. */
export function listCellTrials(
  trials: readonly GridTrial[],
  { row, column, phase }: Pick<GridTrial, 'row' | 'column' | 'phase'>,
): readonly GridTrial[] {
  return trials
    .filter((trial) => trial.row === row && trial.column === column && trial.phase === phase)
    .sort(
      (a, b) =>
        Number(a.isSuperseded ?? false) - Number(b.isSuperseded ?? false) ||
        STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status) ||
        Number(!a.anomaly) - Number(!b.anomaly),
    );
}
