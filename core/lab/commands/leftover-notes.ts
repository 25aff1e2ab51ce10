/** Finds the notes that belong to nothing the user still has. Only those are offered for deletion. */
import { type Draft, hasUnexportedNotes, toArchiveDraftKey } from '#core/lab-api/views/story-views.ts';
import { tryReadClusterState } from '#core/snapshot/source/directory-files.ts';
import { digestNote } from '../export/run-files.ts';
import type { Lab } from '../lab.ts';
import { listDrafts, listNoteTopics, TOPIC_KEY_PREFIX } from '../notes/drafts.ts';

/** Matches `toVisitDraftKey` for a cluster, and captures the start of the visit. */
const VISIT_KEY = /^(?:lab|remote) ([\d.]+) /;

/**
 * Returns the drafts with notes that were never exported, without those of the current visit, of a topic of either broker count, and of a
 * saved run. It compares the contents, so the notes of a run become leftovers when that run is deleted.
 */
export async function listLeftovers(lab: Lab): Promise<readonly Draft[]> {
  const { local, platform, state } = lab;
  const runs = (await local.savedRuns?.listContents()) ?? [];
  const { files } = local.savedRuns ?? {};
  const saved = new Set([
    ...runs.flatMap(({ noteDigests = [] }) => noteDigests),
    ...(files?.listUnfinished() ?? []).flatMap(({ text }) => text?.notes.map(digestNote) ?? []),
  ]);
  const ownKeys = new Set([
    ...runs.map(({ savedAtMs, sizeBytes }) => toArchiveDraftKey(savedAtMs, sizeBytes)),
    ...[lab, local].flatMap(listNoteTopics).map(({ key }) => key),
    ...(files?.directories ?? [])
      .flatMap((directory) => tryReadClusterState(platform.disk, directory)?.topics ?? [])
      .map(({ id }) => TOPIC_KEY_PREFIX + id),
  ]);
  return listDrafts(state)
    .filter(({ key }) => !ownKeys.has(key) && Number(VISIT_KEY.exec(key)?.[1] ?? -1) < local.startedAtMs)
    .map((draft) => ({ ...draft, notes: draft.notes.filter((note) => !saved.has(digestNote(note))) }))
    .filter(hasUnexportedNotes);
}
