import Flag from '@lucide/svelte/icons/flag';
import GraduationCap from '@lucide/svelte/icons/graduation-cap';
import { hasReset } from '../../app/connection/event-batch.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { findMatches } from '../../app/palette/palette-search.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import CourseScreen from './CourseScreen.svelte';

/** Registers the Course area. */
export const createCourseFeature: FeatureFactory = (labWindow, text) => {
  const { course, source, savedView } = labWindow;
  const stepKeys = createStepKeys({
    description: 'keys.lesson',
    isActive: () => labWindow.isLessonShown,
    isPresenting: () => labWindow.isPresenting,
    next: () => (labWindow.isPresenting ? course.lesson?.moveSlide(1) : course.advance()),
    back: () =>
      labWindow.isPresenting ? course.lesson?.moveSlide(-1) : course.lesson?.goTo(course.lesson.index - 1),
  });
  const predict = (option: number) => () => course.lesson?.predict(option);
  const restore = async (): Promise<void> => {
    if (savedView?.challenge !== undefined) await course.openChallenge(savedView.challenge);
    if (savedView?.lesson === undefined || !source.capabilities.isBuiltIn) return;
    await course.restore(savedView.lesson);
  };
  return {
    area: {
      id: 'course',
      icon: GraduationCap,
      screen: { component: CourseScreen },
    },
    views: [
      { view: course.lessons },
      { view: course.challenges },
      { view: course.claimText },
      { view: course.progress, invalidatedBy: ['lab'] },
      { view: course.scenarios, invalidatedBy: ['scenario'] },
    ],
    onLoaded: (isFirstLoad) => void (isFirstLoad ? restore() : course.lesson?.choose(course.lesson.choice)),
    onEvents(batch) {
      if (hasReset(batch)) course.reset();
    },
    shortcuts: [
      stepKeys,
      {
        description: 'keys.predict',
        keys: { A: predict(0), B: predict(1), C: predict(2) },
        when: () => labWindow.isQuestionShown,
      },
    ],
    paletteGroups: () => [
      { title: text.t('challenge.name'), search: (query) => searchChallenges(labWindow, text, query) },
    ],
  };
};

function searchChallenges(labWindow: LabWindow, text: Translator, query: string) {
  const entries = labWindow.course.challenges.value.map((challenge) => ({
    title: `${text.t('challenge.name')}: ${challenge.text[text.language].title}`,
    name: challenge.text[text.language].title,
    hint: text.t(`chapter.${challenge.chapter}`),
    icon: Flag,
    run: () => labWindow.openChallenge(challenge.id),
  }));
  return query === '' ? [] : findMatches(query, entries);
}
