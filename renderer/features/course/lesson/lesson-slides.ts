import type { LessonPage } from '#core/lab-api/texts/lesson-pages.ts';
import type { Excerpt, LessonView } from '#core/lab-api/views/lesson-views.ts';

/** The one part of a page that a slide shows below the text. */
export type LessonSlide = 'figure' | 'table' | Excerpt;

/** Divides a page into slides. A step's code gets its own slide unless it has marked lines, which are shown below the figure. */
export function listLessonSlides({ code, text }: LessonView, page: LessonPage): readonly LessonSlide[] {
  if (page.kind !== 'takeaway')
    return page.code && !page.code.marked?.length ? ['figure', page.code] : ['figure'];
  const slides: LessonSlide[] = text.en.table ? ['table', ...code] : [...code];
  return slides.length > 0 ? slides : ['figure'];
}
