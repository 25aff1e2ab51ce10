/** `npm run docs`: writes docs/claims.md. */
import fs from 'node:fs';
import { CLAIMS_PAGE, renderClaims } from './lib/claims.ts';

fs.writeFileSync(CLAIMS_PAGE, renderClaims());
