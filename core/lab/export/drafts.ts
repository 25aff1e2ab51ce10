/** Stores the titles, descriptions and notes that the user writes for exports. A browser's storage would lose them with its origin. */
import * as v from 'valibot';
import { DRAFT } from '#core/lab-api/story-schema.ts';
import { type Draft, hasUnexportedNotes } from '#core/lab-api/views/story-views.ts';
import type { StateStore } from '../state-store.ts';

const STATE_KEY = 'drafts';
/** Older drafts are deleted, unless they have unexported notes. */
export const RECENT_DRAFTS_MAX = 20;

/** Returns the drafts, most recently saved first. */
export function listDrafts(state: StateStore): readonly Draft[] {
  return state.read(STATE_KEY, v.array(DRAFT)) ?? [];
}

/** Adds a draft, or replaces the one with its key. @throws The disk's error. */
export function saveDraft(state: StateStore, draft: Draft): void {
  const drafts = [draft, ...listDrafts(state).filter(({ key }) => key !== draft.key)];
  state.write(
    STATE_KEY,
    drafts.filter((each, index) => index < RECENT_DRAFTS_MAX || hasUnexportedNotes(each)),
  );
}

/** Deletes a draft, if it exists. @throws The disk's error. */
export function deleteDraft(state: StateStore, key: string): void {
  state.write(
    STATE_KEY,
    listDrafts(state).filter((draft) => draft.key !== key),
  );
}
