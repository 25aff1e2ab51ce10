import { createHash } from 'node:crypto';
import { simulate } from './simulation.ts';

/** Runs a seed and returns the SHA-256 digest of the file that `--trace` would write. */
export async function digestTrace(seed: number): Promise<string> {
  const hash = createHash('sha256');
  await simulate(seed, (line) => hash.update(`${line}\n`));
  return hash.digest('hex');
}
