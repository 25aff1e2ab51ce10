/** Finds the patterns and the records that the steps of an experiment send. By default, an export has no others. */
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import { findStepList } from '#core/lab-api/experiment/experiment-clients.ts';
import { hasOwnRecords, toPatternKey } from '#core/lab-api/record-template.ts';
import { createRecordTest } from '#core/lab-api/records/compare-lists.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import type { ExportedList } from '../archive/list-file.ts';
import { type TracedRecords, traceClients } from './trace-clients.ts';

/** An experiment with its lists by ID. */
interface Run {
  readonly experiment: Experiment;
  readonly lists: ReadonlyMap<string, ExportedList['records']>;
}

/** A pattern or a list that a run has sent from. */
export interface SentRecords extends TracedRecords {
  /** The positions in its list between which records were sent. `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  /** The records at those positions, including any that were skipped. */
  readonly records: readonly ListRecord[];
}

/** Returns the patterns and lists that a run has sent from, each pattern as `toSentPattern` returns it. */
export function listSent({ experiment, lists }: Run): readonly SentRecords[] {
  return traceClients(experiment.steps).flatMap(({ step, given }) =>
    [...given.values()].flatMap((each) => {
      // A second instance is given what an earlier step has set.
      if (each.sends.size === 0 || step.call === 'producers.startSecondInstance') return [];
      const { sentFrom: from = 0, sentCount: to = 0 } = step;
      const records = lists.get(findStepList(step)?.id ?? '')?.slice(from, to) ?? [];
      const template = toSentPattern(each);
      return { ...each, template, from, to, records: records.filter((record) => record !== null) };
    }),
  );
}

/** Returns as much of a pattern as was sent. A tombstone has only its key. */
export function toSentPattern({ template, sends }: TracedRecords): RecordTemplate | undefined {
  if (template === undefined || sends.size === 0) return undefined;
  return sends.size === 1 && sends.has('producers.sendTombstone') ? toTombstone(template) : template;
}

/** Returns true if a step before the last gives a producer a pattern that is not sent whole. */
export function hasUnsentPattern({ steps }: Experiment): boolean {
  return traceClients(steps)
    .slice(0, -1)
    .some(({ given }) =>
      given.values().some((each) => hasOwnRecords(each) && toSentPattern(each) !== each.template),
    );
}

/** Returns a pattern or a record with only its key and its destination. */
export function toTombstone<Sent extends RecordTemplate | ListRecord>(record: Sent): Sent {
  return { ...record, value: null, headers: [] };
}

/** Returns the topics to which a run has sent what its original did not. */
export function findUnsentTopics(original: Run, played: Run): readonly string[] {
  const sent = listSent(original);
  const patterns = new Set(
    sent.flatMap(({ template }) => (template ? [template, toTombstone(template)] : [])).map(toPatternKey),
  );
  // The user sent the records before `from` in an earlier visit.
  const wasSent = createRecordTest(
    sent.flatMap(({ list, from, records }) => [
      ...(original.lists.get(list?.id ?? '') ?? [])
        .slice(0, from)
        .flatMap((record) => (record && !record.skipped ? record : [])),
      ...records,
    ]),
  );
  return listSent(played)
    .filter(
      ({ template, records }) =>
        (hasOwnRecords({ template }) && !patterns.has(toPatternKey(template))) || !records.every(wasSent),
    )
    .flatMap(({ holders }) => [...holders].flatMap(({ topics }) => topics.map(({ name }) => name)));
}
