/** The revisions of the files of `StateStore`. No two files use the same key, so they share one format. */
import * as v from 'valibot';
import { type StoredContents, StoredFormat } from '#core/base/stored-format.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';

/** The outcomes of each scenario run, under keys such as `linger 4.x 2`. */
const SCENARIO_PROGRESS = v.record(v.string(), v.array(v.object({ ok: v.boolean() })));
/** The lesson that replaced each scenario. */
const SUCCESSORS = new Map<string | undefined, LessonId>([
  ['one-record-one-partition', 'partitions-and-offsets'],
  ['same-key-same-partition', 'record-keys'],
  ['more-partitions', 'adding-partitions'],
  ['keyless-in-turn', 'keyless-records'],
  ['batch-size-bound', 'batch-size'],
  ['linger', 'linger-time'],
  ['buffer-memory', 'full-buffer'],
  ['codecs', 'compression'],
  ['at-most-once', 'lost-records'],
  ['at-least-once', 'duplicates'],
  ['known-retry', 'idempotence'],
  ['order-kept', 'ordering'],
  ['idempotence-default', 'idempotence-settings'],
  ['once-and-again', 'producer-restart'],
  ['markers-take-offsets', 'atomic-writes'],
  ['prepare-and-complete', 'transaction-protocol'],
  ['readers-side-by-side', 'read-committed'],
  ['consume-process-produce', 'exactly-once'],
  ['killed-mid-transaction', 'crashed-producer'],
  ['zombie-is-fenced', 'zombie-producer'],
  ['acks-and-leader-failure', 'leader-failure'],
  ['below-min-isr', 'min-insync-replicas'],
]);
const FORMER_CLAIM = v.object({ workspace: v.picklist(['scenario', 'experiment']) });
/** Versions 0.4.0 to 0.6.0 kept one title and description for all visits. */
const SANDBOX_DRAFT = v.object({
  key: v.literal('sandbox'),
  title: v.string(),
  description: v.string(),
  notes: v.strictTuple([]),
});

/** The format of every `StateStore` file. */
export const STATE_FORMAT = new StoredFormat(upgradeToRevision2);

/** Converts the shapes that releases up to 0.9.0 wrote, or left in the file. */
function upgradeToRevision2(contents: StoredContents): StoredContents {
  const upgraded = { ...contents };
  const { 'scenarios.progress': scenarios, workspaces, drafts } = contents;
  if (v.is(SCENARIO_PROGRESS, scenarios))
    upgraded['course.progress'] ??= Object.fromEntries(
      Object.entries(scenarios).flatMap(([key, outcomes]) => {
        const lesson = SUCCESSORS.get(key.split(' ')[0]);
        return lesson && outcomes.some(({ ok }) => ok) ? [[lesson, { isFinished: true }]] : [];
      }),
    );
  // Scenarios and experiments ran on the lab's broker. Their leftovers are deleted with the demo's.
  if (Array.isArray(workspaces))
    upgraded['workspaces'] = workspaces.map((claim: unknown) =>
      v.is(FORMER_CLAIM, claim) ? { ...claim, workspace: 'demo' } : claim,
    );
  if (Array.isArray(drafts)) upgraded['drafts'] = drafts.map(moveTitleToNotes);
  return upgraded;
}

/** The title must not name a later visit. As notes, the texts are listed in the Export dialog until the user deletes them. */
function moveTitleToNotes(draft: unknown): unknown {
  if (!v.is(SANDBOX_DRAFT, draft)) return draft;
  const notes = [draft.title, draft.description].flatMap((text) => (text ? { text, seq: 0 } : []));
  return { ...draft, title: '', description: '', notes };
}
