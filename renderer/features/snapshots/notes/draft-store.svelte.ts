import { SvelteSet } from 'svelte/reactivity';
import {
  type Draft,
  hasUnexportedNotes,
  STORY_LIMITS,
  type StoryText,
} from '#core/lab-api/views/story-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { LabSession } from '../../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { SettingsStore } from '../../../app/settings-store.svelte.ts';
import type { CourseStore } from '../../course/course-store.svelte.ts';
import type { DemoStore } from '../../demo/demo-store.svelte.ts';
import type { SourceStore } from '../../sources/source-store.svelte.ts';
import { getPinKey, type NotePin, putNote } from './note-pin.ts';

const NO_TEXT: StoryText = { title: '', description: '', notes: [] };

/** The parts of the window that decide to which draft a note belongs. */
export interface DraftDependencies {
  readonly session: LabSession;
  readonly source: SourceStore;
  readonly course: CourseStore;
  readonly settings: SettingsStore;
  readonly demo: DemoStore;
  readonly workspace: Workspace | null;
}

/**
 * The title, description and notes that the user writes for each source, which the lab stores. A draft outlives its source, so that a
 * reset of the lab or a new run does not discard notes that were never exported.
 */
export class DraftStore {
  /** The drafts of all sources. An edit appears here at once. */
  readonly all: LiveView<readonly Draft[]>;
  /** The text that an opened log snapshot contains, from which its draft starts. */
  readonly original: LiveView<StoryText>;
  /** The note that the note dialog edits, or null while it is closed. */
  editedPin: NotePin | null = $state.raw(null);
  /** The keys of the drafts whose last change could not be stored. */
  readonly #unsavedKeys = new SvelteSet<string>();
  readonly #dependencies: DraftDependencies;

  constructor(dependencies: DraftDependencies) {
    const { session, source } = dependencies;
    this.#dependencies = dependencies;
    this.all = new LiveView<readonly Draft[]>([], async () => {
      const unsaved = this.all.value.filter(({ key }) => this.#unsavedKeys.has(key));
      await Promise.all(unsaved.map((draft) => this.#save(draft)));
      return this.isUnsaved ? this.all.value : session.call('snapshots.listDrafts', null);
    });
    this.original = new LiveView(NO_TEXT, async () => {
      const story =
        source.openedId === undefined ? null : await session.call('story.read', { source: source.id });
      return story ?? NO_TEXT;
    });
    // Another window may have edited them.
    addEventListener('focus', () => session.isOpen && this.all.reload());
  }

  /** True if a change would be lost in a reload. */
  get isUnsaved(): boolean {
    return this.#unsavedKeys.size > 0;
  }

  /** The text of the selected source. A note that is being edited can be blank. */
  get text(): StoryText {
    const { title, description, notes } = this.#read(this.#sourceKey);
    return { title, description, notes: [...notes, ...this.#read(this.#demoKey).notes] };
  }

  /** The drafts that make up `text`. */
  get current(): readonly Draft[] {
    return this.all.value.filter(({ key }) => key === this.#sourceKey || key === this.#demoKey);
  }

  /** The drafts of other sources and earlier runs that have notes which were never exported. */
  get unexported(): readonly Draft[] {
    const { current } = this;
    return this.all.value.filter((draft) => !current.includes(draft) && hasUnexportedNotes(draft));
  }

  /** Whether a note can be added. Before the existing notes are loaded, a new draft would hide them. */
  get canAddNote(): boolean {
    return this.all.isLoaded && this.original.isLoaded && this.text.notes.length < STORY_LIMITS.notes;
  }

  /** Whether a note can be added to the position on screen. */
  get canPinPosition(): boolean {
    return this.canAddNote && Boolean(this.#dependencies.source.state.value?.range);
  }

  /** Returns the text of the note with this pin, if there is one. */
  findNote(pin: NotePin): string | undefined {
    return this.text.notes.find((note) => getPinKey(note) === getPinKey(pin))?.text;
  }

  /** Changes a draft, by default the selected source's. */
  update(changes: Partial<StoryText>, key = this.#sourceKey): void {
    const { title, description, notes } = { ...this.#read(key), ...changes };
    this.#store({ key, title, description, notes, editedAtMs: Date.now(), isExported: false });
  }

  setNote(pin: NotePin, text: string): void {
    const key = this.#chooseKey(pin);
    this.update({ notes: putNote(this.#read(key).notes, { ...pin, text }) }, key);
  }

  deleteNote(pin: NotePin): void {
    const key = this.#chooseKey(pin);
    this.update({ notes: this.#read(key).notes.filter((note) => getPinKey(note) !== getPinKey(pin)) }, key);
  }

  /** Opens the note dialog for the position on screen. @throws {LabError} If the position cannot be read. */
  async editNoteAtPosition(): Promise<void> {
    const { source, at } = this.#dependencies.source.ref;
    const seq = at ?? (await this.#dependencies.session.call('source.describe', { source })).range?.last;
    if (seq !== undefined) this.editedPin = { seq };
  }

  /** Ends the editing of notes, and deletes those that were left blank. */
  finishEditing(): void {
    this.editedPin = null;
    for (const note of this.text.notes) if (note.text.trim() === '') this.deleteNote(note);
  }

  /** Records that a file holds these drafts, except those that have been edited since. */
  markExported(drafts: readonly Draft[]): void {
    for (const draft of drafts)
      if (this.#find(draft.key)?.editedAtMs === draft.editedAtMs) this.#store({ ...draft, isExported: true });
  }

  /** Deletes a draft. A log snapshot then has its own text again. */
  async discard(key: string): Promise<void> {
    await this.#dependencies.session.call('snapshots.deleteDraft', { key });
    this.#unsavedKeys.delete(key);
    await this.all.reload();
  }

  /** Positions are valid for one run of the lab, whereas files can be opened again. */
  get #sourceKey(): string {
    const { view, kind, id } = this.#dependencies.source;
    if (view?.archive) return `${view.archive.createdAtMs} ${view.archive.sizeBytes}`;
    return view?.path ?? `${kind} ${this.#dependencies.session.lab?.startedAtMs} ${id ?? ''}`;
  }

  /** Each run of the demo has its own notes, because the next run reuses its topic name and offsets. */
  get #demoKey(): string {
    return `${this.#sourceKey} demo ${this.#dependencies.demo.live.value?.startedAtMs}`;
  }

  /** Returns the key of the draft that has a note, or else of the one to which it is added. */
  #chooseKey(pin: NotePin): string {
    const { demo, source, workspace } = this.#dependencies;
    const owner = this.current.find(({ notes }) => notes.some((note) => getPinKey(note) === getPinKey(pin)));
    const isOfDemo =
      'seq' in pin
        ? workspace === 'demo' || (workspace === null && demo.hasStarted)
        : pin.topic === demo.live.value?.values.topic;
    return owner?.key ?? (source.capabilities.hasBrokerControl && isOfDemo ? this.#demoKey : this.#sourceKey);
  }

  #find(key: string): Draft | undefined {
    return this.all.value.find((draft) => draft.key === key);
  }

  #read(key: string): StoryText {
    return this.#find(key) ?? (key === this.#sourceKey ? this.#initialText : NO_TEXT);
  }

  /** A lesson's draft starts with its title and its question. */
  get #initialText(): StoryText {
    const { course, settings, source } = this.#dependencies;
    const lesson = source.capabilities.isScripted ? course.lesson?.view.text[settings.language] : undefined;
    return lesson ? { title: lesson.title, description: lesson.question, notes: [] } : this.original.value;
  }

  #store(draft: Draft): void {
    const others = this.all.value.filter(({ key }) => key !== draft.key);
    this.all.replace({ status: 'fulfilled', value: [draft, ...others] });
    void this.#save(draft);
  }

  async #save(draft: Draft): Promise<void> {
    await this.#dependencies.session.call('snapshots.saveDraft', draft).then(
      () => this.#unsavedKeys.delete(draft.key),
      () => this.#unsavedKeys.add(draft.key),
    );
  }
}
