import { collectCourseText, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { CourseText } from '#core/lab-api/views/scenario-text.ts';
import { CHAPTERS } from '#core/lab-api/views/scenario-views.ts';
import * as scenarios from './all-scenarios.ts';

/** All scenarios in course order: by chapter, then by first claim. The scenario that defines a claim precedes the others. */
export const CATALOGUE: readonly Scenario[] = Object.values(scenarios).sort(
  (a, b) =>
    CHAPTERS.indexOf(a.chapter) - CHAPTERS.indexOf(b.chapter) ||
    (a.claims[0] ?? '').localeCompare(b.claims[0] ?? '') ||
    Number('claims' in b.text.en) - Number('claims' in a.text.en) ||
    a.id.localeCompare(b.id),
);

/** The text of every scenario in the catalogue and of its claims. */
export const COURSE_TEXT: CourseText = collectCourseText(CATALOGUE);
