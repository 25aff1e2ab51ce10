/** Stops the export of a changed run whose logs have records that the user never sent. They cannot be left out of it. */
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';

/** Returns the topics that get such records, or undefined for a run that is not a changed one or its copy. */
export function getUnsentTopics(view: ExperimentView | undefined): readonly string[] | undefined {
  return (view && 'experiment' in view ? view.experiment : view)?.unsentTopics;
}

/** Returns true if a run sends such records to any of these topics. */
export function sendsUnsentRecords(view: ExperimentView | undefined, topics: readonly string[]): boolean {
  return getUnsentTopics(view)?.some((topic) => topics.includes(topic)) === true;
}

/** @throws {LabError} UNSENT_RECORDS if `sendsUnsentRecords` is true. */
export function rejectUnsentRecords(view: ExperimentView | undefined, topics: readonly string[]): void {
  if (sendsUnsentRecords(view, topics)) throw labError('UNSENT_RECORDS', labMessage('lab.unsentRecords'));
}
