import * as v from 'valibot';
import { STORY_LIMITS, type StoryText } from '#core/lab-api/views/story-views.ts';
import type { LabSession } from '../../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../../sources/source-store.svelte.ts';
import { getPinKey, type NotePin, putNote } from './note-pin.ts';

/** Each draft is an item of its own, so that two windows cannot overwrite each other's drafts of different sources. */
const KEY_PREFIX = 'fencepost.draft ';
/** How long a draft is kept if it has no unexported notes. */
const RETENTION_MS = 30 * 24 * 60 * 60 * 1000;
const NO_TEXT: StoryText = { title: '', description: '', notes: [] };

const STORED_DRAFT = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    title: v.string(),
    description: v.string(),
    notes: v.array(
      v.union([
        v.object({ text: v.string(), seq: v.number() }),
        v.object({ text: v.string(), topic: v.string(), partition: v.number(), offset: v.number() }),
      ]),
    ),
    editedAtMs: v.number(),
    isExported: v.boolean(),
  }),
);

/** The author's text for one source. */
interface Draft extends StoryText {
  readonly editedAtMs: number;
  /** Whether a file holds all of it. */
  readonly isExported: boolean;
}

function hasUnexportedNotes({ notes, isExported }: Draft): boolean {
  return !isExported && notes.length > 0;
}

function loadDrafts(): ReadonlyMap<string, Draft> {
  try {
    const items = Object.entries(localStorage).filter(([key]) => key.startsWith(KEY_PREFIX));
    return new Map(
      items.flatMap(([key, item]) => {
        const result = v.safeParse(STORED_DRAFT, item);
        return result.success ? [[key, result.output]] : [];
      }),
    );
  } catch {
    // localStorage is disabled.
    return new Map();
  }
}

/**
 * The title, description and notes that the user writes for each source, in localStorage. A draft outlives its source, so that a
 * reset of the lab or a new run of a lesson does not discard notes that were never exported.
 */
export class DraftStore {
  /** The text that an opened log snapshot contains, from which its draft starts. */
  readonly original: LiveView<StoryText>;
  /** The note that the note dialog edits, or null while it is closed. */
  editedPin: NotePin | null = $state.raw(null);
  /** True if the last change could not be stored, and would be lost in a reload. */
  isUnsaved = $state(false);
  #drafts = $state.raw(loadDrafts());
  readonly #session: LabSession;
  readonly #source: SourceStore;

  constructor(session: LabSession, source: SourceStore) {
    this.#session = session;
    this.#source = source;
    this.original = new LiveView(NO_TEXT, async () => {
      const story =
        source.openedId === undefined ? null : await session.call('story.read', { source: source.id });
      return story ?? NO_TEXT;
    });
    for (const [key, draft] of this.#drafts)
      if (!hasUnexportedNotes(draft) && Date.now() - draft.editedAtMs > RETENTION_MS) this.discard(key);
    addEventListener('storage', () => (this.#drafts = loadDrafts()));
  }

  /** The key of the selected source. Positions are valid for one run of the lab, whereas files can be opened again. */
  get key(): string {
    const { view, kind, id } = this.#source;
    if (view?.archive) return `${KEY_PREFIX}${view.archive.createdAtMs} ${view.archive.sizeBytes}`;
    return `${KEY_PREFIX}${view?.path ?? `${kind} ${this.#session.lab?.startedAtMs} ${id ?? ''}`}`;
  }

  /** The text of the selected source. A note that is being edited can be blank. */
  get text(): StoryText {
    const { title, description, notes } = this.#drafts.get(this.key) ?? this.original.value;
    return { title, description, notes };
  }

  /** The drafts of other sources that have notes which were never exported, by key. */
  get unexported(): readonly (readonly [string, Draft])[] {
    return [...this.#drafts].filter(([key, draft]) => key !== this.key && hasUnexportedNotes(draft));
  }

  /** Whether a note can be added. Before a snapshot's own notes are loaded, a new draft would hide them. */
  get canAddNote(): boolean {
    return this.original.isLoaded && this.text.notes.length < STORY_LIMITS.notes;
  }

  /** Whether a note can be added to the position on screen. */
  get canPinPosition(): boolean {
    return this.canAddNote && Boolean(this.#source.state.value?.range);
  }

  /** Returns the text of the note with this pin, if there is one. */
  findNote(pin: NotePin): string | undefined {
    return this.text.notes.find((note) => getPinKey(note) === getPinKey(pin))?.text;
  }

  update(changes: Partial<StoryText>): void {
    this.#store(this.key, { ...this.text, ...changes, editedAtMs: Date.now(), isExported: false });
  }

  setNote(pin: NotePin, text: string): void {
    this.update({ notes: putNote(this.text.notes, { ...pin, text }) });
  }

  deleteNote(pin: NotePin): void {
    this.update({ notes: this.text.notes.filter((note) => getPinKey(note) !== getPinKey(pin)) });
  }

  /** Opens the note dialog for the position on screen. @throws {LabError} If the position cannot be read. */
  async editNoteAtPosition(): Promise<void> {
    const { source, at } = this.#source.ref;
    const seq = at ?? (await this.#session.call('source.describe', { source })).range?.last;
    if (seq !== undefined) this.editedPin = { seq };
  }

  /** Ends the editing of notes, and deletes those that were left blank. */
  finishEditing(): void {
    this.editedPin = null;
    const notes = this.text.notes.filter(({ text }) => text.trim() !== '');
    if (notes.length < this.text.notes.length) this.update({ notes });
  }

  /** Records that a file holds a source's text, unless the text has been edited since. */
  markExported(key: string, { notes }: StoryText): void {
    const draft = this.#drafts.get(key);
    if (draft?.notes === notes) this.#store(key, { ...draft, isExported: true });
  }

  discard(key: string): void {
    this.#store(key, undefined);
  }

  #store(key: string, draft: Draft | undefined): void {
    const drafts = new Map(this.#drafts);
    if (draft === undefined) drafts.delete(key);
    else drafts.set(key, draft);
    this.#drafts = drafts;
    try {
      if (draft === undefined) localStorage.removeItem(key);
      else localStorage.setItem(key, JSON.stringify(draft));
      this.isUnsaved = false;
    } catch {
      this.isUnsaved = true;
    }
  }
}
