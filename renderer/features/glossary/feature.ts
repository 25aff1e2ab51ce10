import BookOpen from '@lucide/svelte/icons/book-open';
import GraduationCap from '@lucide/svelte/icons/graduation-cap';
import Quote from '@lucide/svelte/icons/quote';
import type { FeatureFactory } from '../../app/feature.ts';
import { findErrorId, findNamed, searchDefinitions } from './definitions.ts';
import { glossaryEn } from './en.ts';
import GlossaryDialog from './GlossaryDialog.svelte';
import { GlossaryStore, setGlossary } from './glossary-store.svelte.ts';
import { glossaryKo } from './ko.ts';
import { searchLessons, searchStatements } from './lesson-search.ts';
import { createPattern } from './text-search.ts';

/** More definitions would push the lessons out of the palette's view. */
const DEFINITIONS_MAX = 3;
const STATEMENTS_MAX = 3;
const GLOSSARY_NAMES = [glossaryEn, glossaryKo]
  .map((text) => `${text['glossary.title']} ${text['glossary.hint']}`)
  .join();

/** Registers the glossary, and the palette's search for definitions, lessons and claims. */
export const createGlossaryFeature: FeatureFactory = (labWindow, text) => {
  const glossary = setGlossary(new GlossaryStore(labWindow.session, labWindow.course, text));
  const { t } = text;

  /** Returns the entries before the lessons, or after them: a word such as “duplicate” only happens to be part of an error's name. */
  function listDefinitionEntries(query: string, place: 'before' | 'after') {
    const found = searchDefinitions(glossary.definitions, query).slice(0, DEFINITIONS_MAX);
    const isGlossary = createPattern(query).test(GLOSSARY_NAMES);
    const isBefore =
      isGlossary ||
      found[0]?.kind === 'term' ||
      findNamed(found, query).some(({ kind }) => kind !== 'protocol');
    if (place !== (isBefore ? 'before' : 'after')) return [];
    const entries = found.map(({ id, name, facts, meaning }) => ({
      id,
      title: name,
      hint: facts,
      description: meaning,
      icon: BookOpen,
      // Doctor needs the pasted text.
      run: () => glossary.open(findErrorId(query) === id ? query : name),
    }));
    const all = {
      title: t('glossary.title'),
      hint: t('glossary.hint'),
      icon: BookOpen,
      run: () => glossary.open(''),
    };
    return isGlossary ? [all, ...entries] : entries;
  }

  function listLessonEntries(query: string) {
    return searchLessons(glossary.lessons, glossary.definitions, query).map((lesson) => ({
      id: lesson.id,
      title: lesson.text[text.language].title,
      hint: lesson.text[text.language].question,
      icon: GraduationCap,
      run: () => labWindow.openLesson(lesson.id),
    }));
  }

  function listClaimEntries(query: string) {
    return searchStatements(glossary.statements, query)
      .slice(0, STATEMENTS_MAX)
      .map(
        ({
          claim,
          text: {
            [text.language]: { status = 'true', statement, note = '' },
          },
        }) => ({
          id: statement,
          title: t('glossary.statement', { claim, status }),
          description: `${status === 'true' ? statement : `“${statement}”`} ${note}`,
          icon: Quote,
          run: () => labWindow.openClaim(claim),
        }),
      );
  }

  return {
    overlays: [GlossaryDialog],
    views: [{ view: glossary.reference }],
    paletteGroups: () => [
      { title: t('glossary.definitions'), search: (query) => listDefinitionEntries(query, 'before') },
      { title: t('area.course'), search: listLessonEntries },
      { title: t('glossary.definitions'), search: (query) => listDefinitionEntries(query, 'after') },
      { title: t('glossary.claims'), search: listClaimEntries },
    ],
  };
};
