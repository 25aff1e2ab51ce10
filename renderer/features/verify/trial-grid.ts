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

/** One run with injected faults. Trials with the same row and column share a cell. */
export interface GridTrial {
  readonly id: number;
  /** The translated label of the step at which the fault is injected. */
  readonly row: string;
  /** The translated label of the fault. */
  readonly column: string;
  readonly status: (typeof STATUSES)[number];
  /** The translated name of a failed trial's anomaly. */
  readonly anomaly?: string | undefined;
}

/** Returns the trials of a cell. The first represents the cell, so that a pass never hides a failure or an untried fault. */
export function listCellTrials(
  trials: readonly GridTrial[],
  { row, column }: Pick<GridTrial, 'row' | 'column'>,
): readonly GridTrial[] {
  return trials
    .filter((trial) => trial.row === row && trial.column === column)
    .sort((a, b) => STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status));
}
