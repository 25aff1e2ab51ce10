/** Validates the checks in a manifest, which may come from another version or from an attacker. */
import * as v from 'valibot';
import type { SnapshotCheck, SnapshotCheckName } from '#core/lab-api/views/snapshot-views.ts';

/** The window lists every check. */
const CHECKS_MAX = 5_000;
const TEXT_LENGTH_MAX = 32_767;
const PARAMS_MAX = 16;

const text = v.pipe(v.string(), v.maxLength(TEXT_LENGTH_MAX));
const number = v.pipe(v.number(), v.finite());

/** The parameters without which the message of a check cannot be formatted. */
const REQUIRED_PARAMS: { readonly [name in SnapshotCheckName]: v.ObjectEntries } = {
  oneTurn: { partitions: number },
  fetched: {},
  fetchedAtomically: {},
  fetchIncomplete: { partition: text, offset: number, highWatermark: number },
  partitionsOffline: { count: number, first: text },
  topicUnreadable: { topic: text },
  topicTooLarge: { topic: text },
  logOmitted: { topic: text },
  closedInOrder: {},
  notClosedInOrder: {},
  openTransactions: { count: number },
  decidedTransactions: { count: number, ids: text },
  unknownTransactionalId: { transactionalId: text },
  unknownTopic: { topic: text },
  damagedFile: { file: text, reason: text },
  damage: { file: text, position: number, found: text },
  damageNotListed: { partition: text, count: number },
  topicIdMade: { topic: text },
  cutTail: { file: text, bytes: number, reason: text },
  segmentsLeftOut: { partition: text, segments: number },
  recordsEnd: { file: text, position: number, reason: text },
  leftOut: { file: text, reason: text },
  framesForgotten: { count: number },
  unfilteredRequests: { count: number, topic: text },
  mixedRequestsOmitted: { count: number },
  sensitiveRequestsOmitted: { count: number },
  timelineForgotten: {},
  onlyLogs: {},
  notesOmitted: { count: number },
  questionsOmitted: { count: number },
  internalTopicsRewritten: {},
  internalTopicsUnfiltered: {},
  selectedByName: { count: number },
  deletedTopicsOmitted: { count: number },
  unsentRecordsOmitted: { count: number },
  unsentPatternsOmitted: { count: number },
  deletedRecordsOmitted: { count: number },
  deletedRequestsOmitted: { count: number },
  notFilterable: { file: text, bytes: number },
  redacted: {},
  notRedactable: { file: text, bytes: number },
  filesOmitted: { count: number },
  foldersOmitted: { count: number },
  noSteps: {},
  partitionsOmitted: { count: number },
  indexesMissing: {},
  checksumsAgree: { files: number },
  entriesSkipped: { count: number, names: text },
  itemsSkipped: { file: text, count: number },
};

const CHECK = v.pipe(
  v.object({
    check: v.picklist(Object.keys(REQUIRED_PARAMS) as SnapshotCheckName[]),
    outcome: v.picklist(['good', 'note', 'bad']),
    params: v.pipe(v.record(text, v.union([text, number])), v.maxEntries(PARAMS_MAX)),
  }),
  v.check(({ check, params }) => v.is(v.object(REQUIRED_PARAMS[check]), params)),
);

/** Returns the valid checks among those stored in `file`, followed by a check that counts any others. */
export function parseStoredChecks(file: string, stored: readonly unknown[]): readonly SnapshotCheck[] {
  const checks = stored.slice(0, CHECKS_MAX).flatMap((value) => {
    const parsed = v.safeParse(CHECK, value, { abortEarly: true });
    return parsed.success ? [parsed.output] : [];
  });
  return [...checks, ...checkSkipped(file, stored.length - checks.length)];
}

/** Returns a check that reports the skipped items of an entry, or none if `count` is 0. */
export function checkSkipped(file: string, count: number): readonly SnapshotCheck[] {
  return count === 0 ? [] : [{ check: 'itemsSkipped', outcome: 'note', params: { file, count } }];
}
