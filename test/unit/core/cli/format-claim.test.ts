import { expect, test } from 'vitest';
import { formatClaim } from '#core/cli/format-claim.ts';

test.each([
  ['passed', 'PASSED C40 not true of Kafka'],
  ['failed', 'FAILED C40 does not hold'],
] as const)('prints a false claim whose checks %s as "%s"', (result, expected) => {
  const [line] = formatClaim(
    { claim: 'C40', ok: result === 'passed', result, sources: [], verdict: { kind: 'doesNotHold' } },
    { scenario: 'epochs-of-a-session', variant: null, checks: [], language: 'en' },
  );
  expect(line).toContain(expected);
});
