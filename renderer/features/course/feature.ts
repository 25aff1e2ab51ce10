import GraduationCap from '@lucide/svelte/icons/graduation-cap';
import { hasReset } from '../../app/connection/event-batch.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import CourseScreen from './CourseScreen.svelte';
import { searchLessons } from './course-search.ts';

/** Registers the Course area. */
export const createCourseFeature: FeatureFactory = (labWindow, text) => {
  const { course, source, savedView } = labWindow;
  const stepKeys = createStepKeys({
    description: 'keys.lesson',
    isActive: () => labWindow.isLessonShown,
    // Holding the key must not skip the question or leave the lesson.
    next: ({ repeat }) => repeat || course.advance(),
    back: () => course.lesson?.goTo(course.lesson.index - 1),
  });
  const predict = (option: number) => () => course.lesson?.predict(option);
  const restore = async (): Promise<void> => {
    if (savedView?.lesson === undefined || !source.isBuiltIn) return;
    await course.open(savedView.lesson.id);
    course.lesson?.goTo(savedView.lesson.page);
  };
  return {
    area: {
      id: 'course',
      icon: GraduationCap,
      screen: { component: CourseScreen },
      whyUnavailable: () => (source.isBuiltIn ? undefined : text.t('source.needsLab')),
    },
    views: [
      { view: course.lessons },
      { view: course.claimText },
      { view: course.progress, invalidatedBy: ['lab'] },
      { view: course.scenarios, invalidatedBy: ['scenario'] },
    ],
    onLoaded: (isFirstLoad) => void (isFirstLoad ? restore() : course.lesson?.choose(course.lesson.choice)),
    onEvents(batch) {
      if (hasReset(batch)) course.showChapter();
    },
    shortcuts: [
      stepKeys.shortcut,
      {
        description: 'keys.predict',
        keys: { A: predict(0), B: predict(1), C: predict(2) },
        when: () => labWindow.isQuestionShown,
      },
    ],
    interceptInput(event) {
      stepKeys.trackInput(event);
      return false;
    },
    paletteGroups: () => [
      {
        title: text.t('area.course'),
        search: (query) =>
          searchLessons(course.lessons.value, query).map((lesson) => ({
            id: lesson.id,
            title: lesson.text[text.language].title,
            hint: lesson.text[text.language].question,
            icon: GraduationCap,
            run: () => labWindow.openLesson(lesson.id),
          })),
      },
    ],
  };
};
