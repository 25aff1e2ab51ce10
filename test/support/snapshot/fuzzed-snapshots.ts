/** The inputs of the snapshot fuzz tests. `SNAPSHOT_SEEDS=7` replays one seed, and `SNAPSHOT_SEEDS=1-1000` runs a range. */
import type { Random } from '#core/base/random.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { fixturePath } from '../system/files.ts';
import { type Entries, readEntries } from './edit-archive.ts';

/** Three lesson runs that a release without entry schemas exported, a demo with a baseline, a consumer group and three brokers. */
export const ORIGINALS = [
  'zombie-is-fenced',
  'consume-process-produce',
  'failover-retry',
  'fencing-replay',
  'group-offsets',
  'zombie-after-failover',
].map((name) => fixturePath(`snapshots/${name}.fence`));

/** Returns the seeds in `SNAPSHOT_SEEDS`, or by default in a range such as `1-6`. */
export function listSeeds(defaultRange: string): readonly number[] {
  const [first = 1, last = first] = (process.env['SNAPSHOT_SEEDS'] ?? defaultRange).split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** Returns the entries of one of the originals after a mutation. The seed determines both. */
export async function createFuzzedEntries(
  seed: number,
  mutate: (random: Random, original: Entries) => Entries,
): Promise<Entries> {
  // Spreads the seed, because the first outputs of xorshift are similar for small seeds.
  const random = new SeededRandom(Math.imul(seed, 0x9e3779b1));
  return mutate(random, await readEntries(ORIGINALS[seed % ORIGINALS.length] ?? ''));
}
