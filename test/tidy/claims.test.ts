import fs from 'node:fs';
import { expect, test } from 'vitest';
import { CLAIMS_PAGE, renderClaims } from '../../build/lib/claims.ts';

test('docs/claims.md matches the scenarios (update it with npm run docs)', () => {
  expect(fs.readFileSync(CLAIMS_PAGE, 'utf8')).toBe(renderClaims());
});
