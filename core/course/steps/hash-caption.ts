import { murmur2 } from '#core/client/producer/partitioning/partitioner.ts';
import type { Bilingual } from '#core/lab-api/views/scenario-text.ts';

/** Returns the Java partitioner's calculation for a key, as the title of a figure's panel. */
export function describeKeyHash(key: string, partitionCount: number): Bilingual<string> {
  const hash = murmur2(Buffer.from(key)) & 0x7fffffff;
  const division = `${hash.toLocaleString('en-US')} ÷ ${partitionCount}`;
  const remainder = hash % partitionCount;
  return {
    en: `${key} → hash ${division} → remainder ${remainder}`,
    ko: `${key} → 해시 ${division} → 나머지 ${remainder}`,
  };
}
