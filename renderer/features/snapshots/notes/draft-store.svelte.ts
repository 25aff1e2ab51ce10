import { SvelteMap } from 'svelte/reactivity';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import {
  type Draft,
  getPinKey,
  listTopicNotes,
  type Note,
  type NotePin,
  type NoteTopic,
  type StoryText,
  toArchiveDraftKey,
  toRunDraftKey,
  toVisitDraftKey,
} from '#core/lab-api/views/story-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { LabSession } from '../../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../../app/connection/live-view.svelte.ts';
import type { SettingsStore } from '../../../app/settings-store.svelte.ts';
import type { CourseStore } from '../../course/course-store.svelte.ts';
import type { DemoStore } from '../../demo/demo-store.svelte.ts';
import type { SourceStore } from '../../sources/source-store.svelte.ts';
import type { TimelineStore } from '../../timeline/timeline-store.svelte.ts';

type TextField = 'title' | 'description';

/** What the user has typed for the next file. */
interface TypedText {
  /** The key of the draft that has it now. */
  readonly key: string;
  /** The text that this draft had before, for each field in which the user has typed. */
  readonly earlier: Map<TextField, string>;
}

/** The pause before a draft that could not be stored is sent again, as on a full disk. */
const RETRY_DELAY_MS = 2_000;
const NO_TEXT: StoryText = { title: '', description: '', notes: [] };

/** The parts of the window that drafts and exports depend on. */
export interface DraftDependencies {
  readonly session: LabSession;
  readonly source: SourceStore;
  readonly course: CourseStore;
  readonly settings: SettingsStore;
  readonly demo: DemoStore;
  readonly timeline: TimelineStore;
  readonly workspace: Workspace | null;
  readonly storyRun: RecordedRun | undefined;
  readonly runStartMs: number;
  attempt(action: () => Promise<unknown>): Promise<boolean>;
}

/**
 * The title, description and notes that the user writes for each source, which the lab stores. A draft outlives its source, so that a
 * reset of the lab or a new run does not discard notes that were never exported.
 *
 * A file has one draft. A cluster's text is divided by what it lasts for: a note on a record follows the topic ID, a note on a
 * position belongs to the visit, and a title belongs to the visit or to one run. The lab decides which notes a file has.
 */
export class DraftStore {
  /** The drafts of all sources. An edit appears here at once. */
  readonly all: LiveView<readonly Draft[]>;
  /** The text that an opened log snapshot contains, from which its draft starts. */
  readonly original: LiveView<StoryText>;
  readonly topics: LiveView<readonly NoteTopic[]>;
  /** See `unexported`. */
  readonly leftovers: LiveView<readonly Draft[]>;
  /** The note that the note dialog edits, or null while it is closed. */
  editedPin: NotePin | null = $state.raw(null);
  /** The run whose title and description `text` has, or undefined for those of the whole source. */
  #run: RecordedRun | undefined = $state.raw();
  /** The run that `follow` was last given. */
  #followed: RecordedRun | undefined;
  #typed: TypedText | undefined;
  /** The notes that the files of this window contain. The notes of one draft can be in several files. */
  readonly #exportedNotes = new Set<string>();
  /** The drafts whose last change could not be stored, by key. */
  readonly #unsaved = new SvelteMap<string, Draft>();
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #dependencies: DraftDependencies;

  constructor(dependencies: DraftDependencies) {
    const { session, source } = dependencies;
    this.#dependencies = dependencies;
    this.topics = new LiveView<readonly NoteTopic[]>([], () =>
      session.call('snapshots.listNoteTopics', null),
    );
    this.all = new LiveView<readonly Draft[]>([], async () => {
      await this.retrySaving();
      const stored = await session.call('snapshots.listDrafts', null);
      return [...this.#unsaved.values(), ...stored.filter(({ key }) => !this.#unsaved.has(key))];
    });
    this.leftovers = new LiveView<readonly Draft[]>([], () => session.call('snapshots.listLeftovers', null));
    this.original = new LiveView(NO_TEXT, async () => {
      const story =
        source.openedId === undefined ? null : await session.call('story.read', { source: source.id });
      return story?.hasDefaultTitle ? { ...story, title: '' } : (story ?? NO_TEXT);
    });
    // Another window may have edited them.
    addEventListener('focus', () => session.isOpen && this.all.reload());
  }

  /** The views from which `text` is read. */
  get views(): readonly LiveView<unknown>[] {
    const { source, demo } = this.#dependencies;
    return source.isLive ? [this.all, this.topics, demo.run] : [this.all, this.original];
  }

  /** Stores the changes that could not be stored before. Never rejects. */
  async retrySaving(): Promise<void> {
    await Promise.all(Array.from(this.#unsaved.values(), (draft) => this.#save(draft)));
  }

  /** True if a change would be lost in a reload. */
  get isUnsaved(): boolean {
    return this.#unsaved.size > 0;
  }

  /** The text of the selected source. A note that is being edited can be blank. */
  get text(): StoryText {
    const { title, description } = this.#read(this.#titleKey);
    const { questions } = this.#read(this.#sourceKey);
    return { title, description, notes: this.#noteKeys.flatMap((key) => this.#read(key).notes), questions };
  }

  /** The drafts that make up `text`. */
  get current(): readonly Draft[] {
    const keys = [this.#titleKey, ...this.#noteKeys];
    return this.all.value.filter(({ key }) => keys.includes(key));
  }

  /** The notes of other sources and earlier runs that no export, saved run or lab has. */
  get unexported(): readonly Draft[] {
    return this.leftovers.value.filter(({ key }) => !this.#noteKeys.includes(key));
  }

  /** Whether `text` is known. Until then it must not be edited, because a new draft would replace the stored one. */
  get isLoaded(): boolean {
    // Read every view, so that they load at the same time.
    return !this.views.map(({ isLoaded }) => isLoaded).includes(false);
  }

  get canAddNote(): boolean {
    return this.isLoaded && this.text.notes.length < STORY_LIMITS.notes;
  }

  /** Whether a note can be added to the position on screen. */
  get canPinPosition(): boolean {
    return this.canAddNote && Boolean(this.#dependencies.source.state.value?.range);
  }

  /** Returns the text of the note with this pin, if there is one. */
  findNote(pin: NotePin): string | undefined {
    return this.text.notes.find((note) => getPinKey(note) === getPinKey(pin))?.text;
  }

  /** Shows the title and the description of a run, or by default of the whole source, for a new file. */
  start(run?: RecordedRun): void {
    // Text that was left in a run's draft is that run's own. Text for the whole source still waits for its file.
    if (this.#typed?.key !== this.#sourceKey) this.#typed = undefined;
    this.#run = run;
    this.#followed = run;
  }

  /**
   * Shows the text of the run that the file now holds. What the user has typed is meant for that file, so it moves along, unless it
   * corrects a run's own text. If it would replace other text, the present draft stays instead.
   */
  follow(run: RecordedRun | undefined): void {
    const key = this.#toTitleKey(run);
    if (key === this.#toTitleKey(this.#followed)) return;
    this.#followed = run;
    const { text } = this;
    const typed = [...this.#shownTyped.earlier].filter(([field]) => text[field] !== '');
    const isCorrection = this.#run !== undefined && typed.some(([, earlier]) => earlier !== '');
    const moved = isCorrection ? [] : typed;
    if (moved.some(([field]) => this.#read(key)[field] !== '')) return;
    for (const [field, earlier] of moved) this.#update({ [field]: earlier }, this.#titleKey);
    this.#run = run;
    for (const [field] of moved) this.setText(field, text[field]);
  }

  get #shownTyped(): TypedText {
    const key = this.#titleKey;
    return this.#typed?.key === key ? this.#typed : { key, earlier: new Map() };
  }

  setText(field: TextField, text: string): void {
    this.#typed = this.#shownTyped;
    if (!this.#typed.earlier.has(field)) this.#typed.earlier.set(field, this.text[field]);
    this.#update({ [field]: text }, this.#titleKey);
  }

  /** Does nothing unless `isLoaded`. */
  #update(changes: Partial<StoryText>, key: string): void {
    if (!this.isLoaded) return;
    const { title, description, notes, questions } = { ...this.#read(key), ...changes };
    this.#store({ key, title, description, notes, questions, editedAtMs: Date.now(), isExported: false });
  }

  setQuestions(questions: StoryText['questions']): void {
    this.#update({ questions }, this.#sourceKey);
  }

  setNote(pin: NotePin, text: string): void {
    const key = this.#chooseKey(pin);
    const { notes } = this.#read(key);
    const index = notes.findIndex((note) => getPinKey(note) === getPinKey(pin));
    this.#update({ notes: notes.toSpliced(index < 0 ? notes.length : index, 1, { ...pin, text }) }, key);
  }

  deleteNote(pin: NotePin): void {
    const key = this.#chooseKey(pin);
    this.#update({ notes: this.#read(key).notes.filter((note) => getPinKey(note) !== getPinKey(pin)) }, key);
  }

  /** Returns the notes of another draft that name a topic of the cluster, and a record that has no note. */
  listAttachable({ notes }: Draft): readonly Note[] {
    return notes.filter(
      (note) => this.#findTopicKey(note) !== undefined && this.findNote(note) === undefined,
    );
  }

  /** Moves those notes to the cluster's records. Only the user can tell that they are the same, as in the drafts of version 0.2. */
  attach(draft: Draft): void {
    const moved = this.listAttachable(draft).slice(0, STORY_LIMITS.notes - this.text.notes.length);
    for (const note of moved) this.setNote(note, note.text);
    this.#update({ notes: draft.notes.filter((note) => !moved.includes(note)) }, draft.key);
    void this.leftovers.reload();
  }

  /** Opens the note dialog for the position on screen. @throws {LabError} If the position cannot be read. */
  async editNoteAtPosition(): Promise<void> {
    await loadViews(...this.views);
    const seq = await this.#findShownPosition();
    if (seq !== undefined) this.editedPin = { seq };
  }

  /** The demo and the sandbox can show a step that another client's work has since followed, so the latest position would not do. */
  async #findShownPosition(): Promise<number | undefined> {
    const { session, source, workspace, storyRun, demo } = this.#dependencies;
    const { ref } = source;
    const at = ref.at ?? (await session.call('source.describe', { source: ref.source })).range?.last;
    if (workspace === 'sandbox') {
      const { moment } = await session.call('story.headline', {
        ...ref,
        isLive: ref.at === undefined,
        run: storyRun,
      });
      return moment?.startSeq ?? at;
    }
    if (workspace !== 'demo' || demo.currentRun === undefined || at === undefined) return at;
    const sinceSeq = demo.currentRun.sinceSeq + 1;
    const { value } = await session.call('story.moments', { sinceSeq });
    const shown = value.findLast(
      ({ isOfDemo, startSeq }) => isOfDemo && sinceSeq <= startSeq && startSeq <= at,
    );
    return Math.min(at, shown?.seq ?? sinceSeq);
  }

  /** Ends the editing of notes, and deletes those that were left blank. */
  finishEditing(): void {
    this.editedPin = null;
    for (const note of this.text.notes) if (note.text.trim() === '') this.deleteNote(note);
  }

  /** Records that a file holds these notes and the title of these drafts. A draft that has been edited since is not marked. */
  async markExported(drafts: readonly Draft[], notes: readonly Note[]): Promise<void> {
    if (this.#typed?.key === this.#titleKey) this.#typed = undefined;
    const identify = (note: Note) => `${getPinKey(note)} ${note.text}`;
    for (const note of notes) this.#exportedNotes.add(identify(note));
    await loadViews(this.all);
    for (const draft of drafts) {
      const isWhole = this.#read(draft.key).notes.every((note) => this.#exportedNotes.has(identify(note)));
      if (isWhole && this.#find(draft.key)?.editedAtMs === draft.editedAtMs)
        this.#store({ ...draft, isExported: true });
    }
  }

  /** Deletes a draft of `unexported`. A log snapshot then has its own text again. */
  async discard(key: string): Promise<void> {
    await this.#dependencies.session.call('snapshots.deleteDraft', { key });
    this.#unsaved.delete(key);
    await Promise.all([this.all.reload(), this.leftovers.reload()]);
  }

  /** Positions are valid for one start of the lab, whereas files can be opened again. */
  get #sourceKey(): string {
    const { view, kind, id } = this.#dependencies.source;
    if (view?.archive) return toArchiveDraftKey(view.archive.createdAtMs, view.archive.sizeBytes);
    return view?.path ?? toVisitDraftKey(kind, this.#dependencies.session.lab?.startedAtMs, id);
  }

  get #titleKey(): string {
    return this.#toTitleKey(this.#run);
  }

  #toTitleKey(run: RecordedRun | undefined): string {
    return run ? toRunDraftKey(this.#sourceKey, run) : this.#sourceKey;
  }

  get #noteKeys(): readonly string[] {
    return [this.#sourceKey, ...this.#noteTopics.map(({ key }) => key)];
  }

  get #noteTopics(): readonly NoteTopic[] {
    return this.#dependencies.source.isLive ? this.topics.value : [];
  }

  #findTopicKey(pin: NotePin): string | undefined {
    return 'seq' in pin
      ? undefined
      : this.#noteTopics.find(({ topic, endSeq }) => topic === pin.topic && endSeq === pin.endSeq)?.key;
  }

  /** Returns the key of the draft that has a note, or else of the one to which it is added. */
  #chooseKey(pin: NotePin): string {
    const owner = this.#noteKeys.find((key) =>
      this.#read(key).notes.some((note) => getPinKey(note) === getPinKey(pin)),
    );
    return owner ?? this.#findTopicKey(pin) ?? this.#sourceKey;
  }

  #find(key: string): Draft | undefined {
    return this.all.value.find((draft) => draft.key === key);
  }

  #read(key: string): StoryText {
    const topic = this.#noteTopics.find((each) => each.key === key);
    if (topic) return { ...NO_TEXT, notes: listTopicNotes(this.all.value, topic) };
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
    // A retry must not send the earlier text after this one.
    if (this.#unsaved.has(draft.key)) this.#unsaved.set(draft.key, draft);
    void this.#save(draft);
  }

  async #save(draft: Draft): Promise<void> {
    await this.#dependencies.session.call('snapshots.saveDraft', draft).then(
      () => this.#unsaved.delete(draft.key),
      () => {
        this.#unsaved.set(draft.key, draft);
        clearTimeout(this.#retryTimer);
        this.#retryTimer = setTimeout(() => void this.retrySaving(), RETRY_DELAY_MS);
      },
    );
  }
}
