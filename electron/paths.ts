import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The bundle's folder, dist/. */
const here = dirname(fileURLToPath(import.meta.url));

/** Where the preload script lies: a single CommonJS file, as a sandboxed window needs it. */
export const PRELOAD = join(here, 'preload.cjs');
