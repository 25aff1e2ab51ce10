import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { CATALOGUE, COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';
import { CHAPTERS, CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';

/** The location of the generated page. */
export const CLAIMS_PAGE = new URL('../../docs/claims.md', import.meta.url);

const INTRODUCTION = `# Course claims

<!-- Generated from core/course by \`npm run docs\`. Do not edit. -->

A claim is a statement from a Kafka course; C08 and C24 go beyond the course. A row without an ID is a wrong version of the claim above it.
${CATALOGUE.length} [scenarios](../core/course/scenarios) test ${CLAIM_IDS.length} claims on Fencepost's own brokers and client, which also emulates older Java clients.
Run one under "Go deeper" at the end of its lesson, or with \`fencepost scenario run C17\`. \`fencepost scenario list\` shows the scenarios of each claim.

The course's topics and claims follow two Korean study notes, which we paraphrase: "Kafka 입문3" by junsu (July 2026, CC BY 4.0), and an
unsigned note on at-most-once, at-least-once and exactly-once delivery. We thank both authors.
`;

/** Returns the contents of docs/claims.md. */
export function renderClaims(): string {
  const sections = CHAPTERS.map((chapter) => {
    const claims = CATALOGUE.flatMap((scenario) => (scenario.chapter === chapter ? scenario.claims : []));
    return [
      `## ${chapter.charAt(0).toUpperCase()}${chapter.slice(1)}\n`,
      '| ID | Claim | Status | Notes | Lesson |',
      '| --- | --- | --- | --- | --- |',
      ...CLAIM_IDS.filter((claim) => claims.includes(claim)).flatMap(renderRows),
      '',
    ].join('\n');
  });
  return [INTRODUCTION, ...sections].join('\n');
}

function renderRows(claim: ClaimId): string[] {
  const text = COURSE_TEXT.en.claims[claim];
  const lessons = LESSONS.filter(({ claims }) => claims.includes(claim)).map(
    (lesson) => lesson.text.en.title,
  );
  return [
    [claim, text?.statement, text?.status ?? 'true', text?.note, lessons.join('; ')],
    ...(text?.misconceptions ?? []).map(({ statement, status, note }) => ['', statement, status, note, '']),
  ].map((cells) => `| ${cells.join(' | ')} |`);
}
