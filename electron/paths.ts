import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The bundle's folder, dist/. */
const bundleDirectory = dirname(fileURLToPath(import.meta.url));

/** Path of the preload script. A sandboxed renderer requires a single CommonJS file. */
export const PRELOAD_PATH = join(bundleDirectory, 'preload.cjs');
