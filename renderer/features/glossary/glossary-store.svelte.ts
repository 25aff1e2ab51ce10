import { createContext } from 'svelte';
import type { ReferenceView } from '#core/lab-api/views/config-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import type { CourseStore } from '../course/course-store.svelte.ts';
import { type Definition, listDefinitions } from './definitions.ts';
import { type IndexedLesson, type IndexedStatement, indexLesson, indexStatements } from './lesson-search.ts';

/** The search's index, and the state of the dialog that lists the definitions. */
export class GlossaryStore {
  /** Loaded from the lab, which keeps the config tables and schemas out of the window's bundle. */
  readonly reference: LiveView<ReferenceView>;
  readonly definitions: readonly Definition[];
  readonly statements: readonly IndexedStatement[];
  readonly lessons: readonly IndexedLesson[];
  isOpen = $state(false);
  query = $state('');

  constructor(session: LabSession, { claimText, lessons }: CourseStore, text: Translator) {
    this.reference = new LiveView<ReferenceView>({ settings: [], apis: [], states: [] }, () =>
      session.call('config.reference', null),
    );
    this.definitions = $derived(listDefinitions(this.reference.value, text));
    this.statements = $derived(claimText.value ? indexStatements(claimText.value) : []);
    this.lessons = $derived(lessons.value.map((lesson) => indexLesson(lesson, this.statements)));
  }

  /** Opens the dialog on the results of a query, or on all terms if it is empty. */
  open(query: string): void {
    this.query = query;
    this.isOpen = true;
  }
}

/** Gets and sets the `GlossaryStore` in the Svelte context. */
export const [useGlossary, setGlossary] = createContext<GlossaryStore>();
