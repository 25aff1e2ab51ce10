import { expect, test } from 'vitest';
import { formatClaim } from '#core/cli/format-claim.ts';
import { COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';

test.each([
  ['passed', 'PASSED C40 course differs from Kafka'],
  ['failed', 'FAILED C40'],
] as const)('prints a false claim whose checks %s as "%s"', (result, expected) => {
  const [line] = formatClaim(
    { claim: 'C40', ok: result === 'passed', result, sources: [], verdict: { kind: 'doesNotHold' } },
    { scenario: 'epochs-of-a-session', variant: null, checks: [], language: 'en' },
  );
  expect(line).toBe(`${expected} ${COURSE_TEXT.en.claims['C40']?.statement}`);
});
