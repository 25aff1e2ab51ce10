import { CATALOGUE, COURSE_TEXT } from '#core/lab/scenarios/catalogue.ts';
import { CHAPTERS, CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';

/** The location of the generated page. */
export const CLAIMS_PAGE = new URL('../../docs/claims.md', import.meta.url);

const INTRODUCTION = `# Course claims

<!-- Generated from core/lab/scenarios by \`npm run docs\`. Do not edit. -->

A claim is a statement from a Kafka course; C08 and C24 go beyond the course. Some claims are outdated or wrong, as the notes explain.
${CATALOGUE.length} scenarios test ${CLAIM_IDS.length} claims on Fencepost's own broker and client, which emulate older Java clients and additional brokers.
Run one in the Scenarios area, or with \`fencepost scenario run C17\`.
`;

const UNTESTED = `## Claims without a scenario

| ID | Claim | Reason |
| --- | --- | --- |
| C44 | If the leader fails, an acknowledged record can be lost with acks=1 but not with acks=all. | The lab has one broker and no replication. |
`;

/** Returns the contents of docs/claims.md. */
export function renderClaims(): string {
  const sections = CHAPTERS.map((chapter) => {
    const claims = CATALOGUE.flatMap((scenario) => (scenario.chapter === chapter ? scenario.claims : []));
    return [
      `## ${chapter.charAt(0).toUpperCase()}${chapter.slice(1)}\n`,
      '| ID | Claim | Notes | Scenarios |',
      '| --- | --- | --- | --- |',
      ...CLAIM_IDS.filter((claim) => claims.includes(claim)).map(renderRow),
      '',
    ].join('\n');
  });
  return [INTRODUCTION, ...sections, UNTESTED].join('\n');
}

function renderRow(claim: ClaimId): string {
  const text = COURSE_TEXT.en.claims[claim];
  const links = CATALOGUE.filter(({ claims }) => claims.includes(claim)).map(
    ({ id, chapter }) => `[${id}](../core/lab/scenarios/${chapter}/${id}/scenario.ts)`,
  );
  return `| ${[claim, text?.statement, text?.note, links.join(', ')].join(' | ')} |`;
}
