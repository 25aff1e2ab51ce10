import { SvelteMap } from 'svelte/reactivity';
import type { OutputOf } from '#core/lab-api/contract.ts';
import {
  CHAPTER_IDS,
  CHAPTER_LESSONS,
  type ChallengeId,
  type ChapterId,
  LESSON_IDS,
  type LessonId,
  type SavedExample,
} from '#core/lab-api/course-outline.ts';
import type { ChallengeView } from '#core/lab-api/views/challenge-views.ts';
import type { CourseProgress, LessonProgress, LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { CourseText } from '#core/lab-api/views/scenario-text.ts';
import type { ClaimId, ScenariosView } from '#core/lab-api/views/scenario-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../app/connection/live-view.svelte.ts';
import { ChallengeStore } from '../challenge/challenge-store.svelte.ts';
import { LessonStore } from './lesson/lesson-store.svelte.ts';

interface CourseDependencies {
  readonly session: LabSession;
  attempt(action: () => Promise<unknown>): Promise<boolean>;
}

/** A page of a lesson. */
export interface Bookmark {
  readonly id: string;
  readonly page: number;
}

/** A lesson or a challenge. */
type CourseItem = LessonView | ChallengeView;

/** The lessons, the learner's progress, and the page of the course that is on screen. */
export class CourseStore {
  readonly lessons: LiveView<readonly LessonView[]>;
  readonly challenges: LiveView<readonly ChallengeView[]>;
  readonly progress: LiveView<CourseProgress>;
  /** The text of the claims and of the scenarios that check them. */
  readonly claimText: LiveView<CourseText | null>;
  readonly scenarios: LiveView<ScenariosView | null>;
  /** The open lesson, which covers the other pages. */
  lesson: LessonStore | null = $state.raw(null);
  /** The open challenge. Null while a lesson is open. */
  challenge: ChallengeStore | null = $state.raw(null);
  /** The page that is shown when no lesson or challenge is open. */
  page: 'chapters' | 'claims' | 'ending' = $state('chapters');
  /** The claim that the table of claims lists first, because the learner searched for it. */
  foundClaim: ClaimId | undefined = $state();
  /** The folder of each example project that is known to be saved. */
  readonly savedExamples = new SvelteMap<SavedExample, string>();
  /** The folder in which the next project is saved, as the learner entered it. */
  saveFolder = $state('');
  /** Undefined until `describeComputer` has resolved. */
  computer: OutputOf<'lessons.describeComputer'> | undefined = $state.raw();
  #chapter: ChapterId | undefined = $state();
  /** Keeps the work on each challenge while the learner rereads a lesson. */
  readonly #attempts = new Map<ChallengeId, ChallengeStore>();
  readonly #labWindow: CourseDependencies;

  constructor(labWindow: CourseDependencies) {
    const { session } = labWindow;
    this.#labWindow = labWindow;
    this.lessons = new LiveView<readonly LessonView[]>([], () => session.call('lessons.list', null));
    this.challenges = new LiveView<readonly ChallengeView[]>([], () => session.call('challenges.list', null));
    this.progress = new LiveView<CourseProgress>({}, () => session.call('lessons.progress', null));
    this.progress.changesSilently = true;
    this.claimText = new LiveView<CourseText | null>(null, () => session.call('scenarios.text', null));
    this.scenarios = new LiveView<ScenariosView | null>(
      null,
      async () => (await session.call('scenarios.list', null)).value,
    );
  }

  /** The selected chapter, by default that of `nextItem`. */
  get chapter(): ChapterId {
    const next = this.nextItem;
    return this.#chapter ?? (next && 'chapter' in next ? next.chapter : findChapter(next?.id));
  }

  /** The first unfinished item from the one last worked on, or else the first that was skipped. Undefined once all are finished. */
  get nextItem(): CourseItem | undefined {
    const all = CHAPTER_IDS.flatMap((chapter) => this.#listItems(chapter));
    const latest = Object.keys(this.progress.value).findLast((key) => all.some(({ id }) => id === key));
    const start = all.findIndex(({ id }) => id === latest);
    return (
      all.find(({ id }, index) => index >= start && !this.isFinished(id)) ??
      all.find(({ id }) => !this.isFinished(id))
    );
  }

  findLesson(id: string): LessonView | undefined {
    return this.lessons.value.find((lesson) => lesson.id === id);
  }

  /** The challenges of the selected chapter. */
  get chapterChallenges(): readonly ChallengeView[] {
    return this.challenges.value.filter(({ chapter }) => chapter === this.chapter);
  }

  /** The first unsolved challenge of the selected chapter, other than the open one. */
  get nextChallenge(): ChallengeView | undefined {
    return this.chapterChallenges.find(
      ({ id }) => id !== this.challenge?.challenge.id && !this.isFinished(id),
    );
  }

  isFinished(id: LessonId | ChallengeId): boolean {
    return this.progress.value[id]?.isFinished === true;
  }

  isChapterFinished(chapter: ChapterId): boolean {
    const items = this.#listItems(chapter);
    return items.length > 0 && items.every(({ id }) => this.isFinished(id));
  }

  /** Leaves any other page for a chapter's, and cancels a lesson that is still running. */
  showChapter(chapter = this.#chapter): void {
    this.lesson?.cancel();
    this.lesson = null;
    this.challenge = null;
    this.page = 'chapters';
    this.#chapter = chapter;
  }

  /** Opens and runs a lesson. Does nothing if this version has none with that ID. */
  async open(id: string): Promise<void> {
    await loadViews(this.lessons);
    const view = this.findLesson(id);
    if (view === undefined) return;
    this.showChapter(findChapter(view.id));
    this.lesson = new LessonStore(view, this.#labWindow.session, (change) =>
      this.#saveProgress(view.id, change),
    );
    await this.lesson.choose(view.control.initial);
  }

  /** The page of the open lesson. */
  get bookmark(): Bookmark | undefined {
    return this.lesson ? { id: this.lesson.view.id, page: this.lesson.lessonIndex } : undefined;
  }

  /** Runs the lesson that was open before the page was reloaded, and opens its page. */
  async restore({ id, page }: Bookmark): Promise<void> {
    await this.open(id);
    if (this.lesson?.view.id === id) this.lesson.goTo(page);
  }

  /** Opens a challenge where the learner left it. Does nothing if this version has none with that ID. */
  async openChallenge(id: string): Promise<void> {
    await loadViews(this.challenges, this.progress);
    const view = this.challenges.value.find((challenge) => challenge.id === id);
    if (view === undefined || !this.progress.isLoaded) return;
    this.showChapter(view.chapter);
    this.challenge =
      this.#attempts.get(view.id) ??
      new ChallengeStore(this.#labWindow.session, view, this.progress.value[view.id] ?? {}, (change) =>
        this.#saveProgress(view.id, change),
      );
    this.#attempts.set(view.id, this.challenge);
  }

  /** Closes the open page after the lab was reset. Challenges then open from the saved progress, if the reset kept it. */
  reset(): void {
    this.showChapter();
    for (const attempt of this.#attempts.values()) attempt.discardSearch();
    this.#attempts.clear();
  }

  /** Whether the open lesson is the last of its chapter. */
  get isChapterEnd(): boolean {
    return CHAPTER_LESSONS[this.chapter].at(-1) === this.lesson?.view.id;
  }

  /** Moves to the next page, the next lesson or, after a chapter's last lesson, an unsolved challenge or the next chapter. */
  advance(): void {
    const { lesson } = this;
    if (lesson === null) return;
    const next = LESSON_IDS[LESSON_IDS.indexOf(lesson.view.id) + 1];
    if (lesson.page?.kind !== 'takeaway') lesson.goTo(lesson.index + 1);
    else if (next === undefined || this.isChapterEnd) this.continueChapter();
    else void this.open(next);
  }

  /** Opens the chapter's next unsolved challenge or, if there is none, the next chapter or the last page. */
  continueChapter(): void {
    const next = CHAPTER_IDS[CHAPTER_IDS.indexOf(this.chapter) + 1];
    if (this.nextChallenge) void this.openChallenge(this.nextChallenge.id);
    else if (next) this.showChapter(next);
    else this.showEnding();
  }

  /** Leaves any other page for the table of claims. */
  showClaims(found?: ClaimId): void {
    this.showChapter();
    this.page = 'claims';
    this.foundClaim = found;
  }

  /** Leaves any other page for the last one. */
  showEnding(): void {
    this.showChapter();
    this.page = 'ending';
  }

  /** Finds out whether Java is installed and which projects are saved, and proposes the folder of the last save, or else the home folder. */
  async describeComputer(): Promise<void> {
    if (this.computer) return;
    this.computer = await this.#labWindow.session.call('lessons.describeComputer', null);
    for (const { name, directory } of this.computer.examples)
      if (!this.savedExamples.has(name)) this.savedExamples.set(name, directory);
    this.saveFolder ||=
      this.#labWindow.session.lab?.windowSettings.exampleFolder ?? this.computer.homeDirectory;
  }

  /** Saves an example project in a new folder in `parent`. */
  async saveExample(name: SavedExample, parent: string, language: 'en' | 'ko'): Promise<void> {
    const { session } = this.#labWindow;
    const directory = await session.call('lessons.saveExample', { name, parent, language });
    await session.call('lab.updateWindowSettings', { exampleFolder: parent });
    this.savedExamples.set(name, directory);
  }

  #listItems(chapter: ChapterId): readonly CourseItem[] {
    return [
      ...CHAPTER_LESSONS[chapter].flatMap((id) => this.findLesson(id) ?? []),
      ...this.challenges.value.filter((challenge) => challenge.chapter === chapter),
    ];
  }

  #saveProgress(lesson: LessonId | ChallengeId, change: LessonProgress): void {
    void this.#labWindow.attempt(async () => {
      await this.#labWindow.session.call('lessons.updateProgress', { lesson, ...change });
      await this.progress.reload();
    });
  }
}

function findChapter(lesson: LessonId | undefined): ChapterId {
  return (
    CHAPTER_IDS.find((chapter) => CHAPTER_LESSONS[chapter].some((id) => id === lesson)) ?? CHAPTER_IDS[0]
  );
}
