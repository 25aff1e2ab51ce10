import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { StartUpEffect } from '#core/inspect/views/startup-messages.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';

interface Observation {
  readonly changed: readonly string[];
  readonly afterCrash: { readonly logEndOffset: number; readonly logBytes: number };
  readonly afterOrderlyStop: {
    readonly starts: boolean;
    readonly logEndOffset: number | null;
    readonly readUncommitted: readonly number[] | null;
    readonly readCommitted: readonly number[] | null;
    readonly readersFail: boolean;
  };
}

const LOG_END = 29;
const UNCOMMITTED = [0, 1, 3, 5, 6, 7, 8, 9, 10, 11, 12, 15, 16, 17, 18, 19, 20, 23, 24, 25, 26, 27, 28];
const COMMITTED = [0, 1, 5, 6, 7, 8, 9, 11, 15, 16, 17, 19, 23, 24, 25, 26, 27, 28];
/**
 * Effects that a consumer reading from the log start cannot observe, such as lost producer state or a rebuilt index.
 */
const UNOBSERVABLE_EFFECTS: ReadonlySet<StartUpEffect> = new Set([
  'unnoticed',
  'rebuilt',
  'older-snapshot',
  'producers-forgotten',
  'seekers-miss',
]);

const OBSERVATIONS = JSON.parse(fs.readFileSync(fixturePath('corrupt/seen.json'), 'utf8')) as {
  readonly [variant: string]: Observation;
};

let folder: string;
let directory: string;

beforeEach(() => {
  folder = createTestDirectory();
  directory = path.join(folder, 'base-0');
  copyRecursively(fixturePath('intact/orders-0'), directory);
});
afterEach(() => removeRecursively(folder));

/** Replaces each changed file with the variant's corrupt copy, or deletes it if the variant has none. */
function applyCorruption(variant: string, { changed }: Observation): void {
  for (const name of changed) {
    const changedFile = path.join(fixturePath('corrupt'), variant, 'data', `${variant}-0`, name);
    removeRecursively(path.join(directory, name));
    if (fs.existsSync(changedFile)) fs.copyFileSync(changedFile, path.join(directory, name));
  }
}

async function findCorruptions(): Promise<readonly CorruptionView[]> {
  const { clock, disk } = createNodePlatform();
  const request = { path: directory, topic: null, partition: 0, depth: 'contents' } as const;
  const { partitions } = await computeOffsetSummary({ disk, clock }, request, new Task({ clock }));
  return partitions[0]?.corruptions ?? [];
}

function sumLogBytes(): number {
  const logs = fs.readdirSync(directory).filter((name) => name.endsWith('.log'));
  return logs.reduce((sum, name) => sum + fs.statSync(path.join(directory, name)).size, 0);
}

/** Derives startup effects from the offsets and consumer results observed after a clean shutdown. */
function deriveCleanStartEffects({ afterOrderlyStop: observed }: Observation): readonly StartUpEffect[] {
  if (!observed.starts) return ['does-not-start'];
  const { logEndOffset, readUncommitted, readCommitted } = observed;
  const effects: StartUpEffect[] = [];
  if ((logEndOffset ?? 0) < LOG_END) effects.push('end-falls');
  const isMissed = (offset: number) => readUncommitted?.includes(offset) === false;
  if (observed.readersFail) effects.push('readers-fail');
  // If the log end offset rose, the record was not skipped: it has a different offset.
  else if (logEndOffset === LOG_END && UNCOMMITTED.some(isMissed)) effects.push('readers-skip');
  const isAborted = (offset: number) => UNCOMMITTED.includes(offset) && !COMMITTED.includes(offset);
  if (readCommitted?.some(isAborted)) effects.push('aborted-delivered');
  return effects;
}

describe('predicted effects of corruption on broker startup', () => {
  test.each(Object.entries(OBSERVATIONS))(
    'matches the observed behaviour of Apache Kafka for %s',
    async (variant, observed) => {
      applyCorruption(variant, observed);
      const found = await findCorruptions();
      expect(found).not.toEqual([]);
      const listPredicted = (startKind: 'cleanStart' | 'uncleanStart') => [
        ...new Set(
          found
            .map((corruption) => corruption[startKind])
            .filter((effect) => !UNOBSERVABLE_EFFECTS.has(effect)),
        ),
      ];
      expect(listPredicted('cleanStart').sort()).toEqual([...deriveCleanStartEffects(observed)].sort());
      const isTruncated = observed.afterCrash.logBytes < sumLogBytes();
      expect(listPredicted('uncleanStart').includes('truncates')).toBe(isTruncated);
    },
  );
});
