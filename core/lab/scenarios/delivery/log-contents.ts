/** Summaries of a partition's log for use in checks. */

import type { CheckLink } from '#core/lab-api/views/scenario-views.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { ScenarioContext } from '../runner/scenario-context.ts';

/** Returns the space-separated keys of the data records in partition 0, in offset order. */
export function formatStoredKeys(context: ScenarioContext, topic: string): string {
  return context
    .batches(topic, 0)
    .filter((batch) => !batch.isControl)
    .flatMap((batch) => [...readRecords(batch)].map(({ key }) => String(key)))
    .join(' ');
}

/** Returns a reference to each batch in partition 0. */
export function listBatchRefs(context: ScenarioContext, topic: string): readonly CheckLink[] {
  return context
    .batches(topic, 0)
    .map(({ baseOffset }) => ({ kind: 'batch', topic, partition: 0, baseOffset }));
}
