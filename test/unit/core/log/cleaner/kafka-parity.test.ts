import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, describe, expect, test } from 'vitest';
import { CLEANER_CHECKPOINT, readOffsetCheckpoint } from '#core/log/directory/checkpoint-file.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { type ConfigOverrides, LogHarness, topicConfig } from '../../../../support/log-harness.ts';
import { fixturePath } from '../../../../support/system/files.ts';

interface TopicFixture {
  readonly cleanedAtMs: number;
  readonly settings: ConfigOverrides;
}

const TOPICS = ['plain', 'plain-short', 'txn', 'txn-short', 'open'];

let harness: LogHarness | undefined;
afterEach(() => harness?.remove());

/** Reads the files of all segments except the active one, which is never cleaned. */
function readSegmentFiles(directory: string): Map<string, string> {
  const names = readdirSync(directory).filter((name) =>
    /^\d{20}\.(log|index|timeindex|txnindex)$/.test(name),
  );
  const active = names
    .filter((name) => name.endsWith('.log'))
    .sort()
    .at(-1)
    ?.slice(0, -4);
  return new Map(
    names
      .filter((name) => !name.startsWith(active ?? ''))
      .map((name) => [name, readFileSync(join(directory, name)).toString('hex')]),
  );
}

describe.each([1, 2, 3])('compaction round %i', (round) => {
  test.each(TOPICS)('produces the same bytes as Kafka 4.3.1 for topic %s', async (topic) => {
    const set = `log-cleaner/round-${round}`;
    const topics = JSON.parse(readFileSync(join(fixturePath(set), 'topics.json'), 'utf8')) as {
      [topic: string]: TopicFixture;
    };
    const { cleanedAtMs, settings } = topics[topic] as TopicFixture;
    harness = new LogHarness(cleanedAtMs).copyFixture(set);
    harness.topicConfig = () => topicConfig({ ...settings, 'min.cleanable.dirty.ratio': '0' });
    const checkpoint = readOffsetCheckpoint(harness.disk, `${harness.directory}/${CLEANER_CHECKPOINT}`);
    const manager = await harness.open();
    const log = manager.get({ topic, partition: 0 });
    log?.becomeLeader(log.leaderEpoch);
    const range = log?.cleanableRange(checkpoint.get(`${topic}-0`));
    if (range?.isDue === true) await log?.clean({ range });
    await manager.close();
    const expectedDirectory = join(fixturePath(set), 'after', `${topic}-0`);
    expect(readSegmentFiles(join(harness.directory, `${topic}-0`))).toEqual(
      readSegmentFiles(expectedDirectory),
    );
  });
});

test('the fixtures cover every kind of batch that compaction produces', () => {
  const after = join(fixturePath('log-cleaner/round-3'), 'after');
  const batches = TOPICS.flatMap((topic) =>
    readdirSync(join(after, `${topic}-0`))
      .filter((name) => name.endsWith('.log'))
      .flatMap((name) => [...iterateBatches(readFileSync(join(after, `${topic}-0`, name)))]),
  );
  const kinds = batches.map(({ isControl, hasDeleteHorizon, recordCount, lastOffsetDelta }) => {
    if (recordCount === 0) return isControl ? 'empty marker' : 'empty batch';
    if (hasDeleteHorizon) return isControl ? 'marker with a horizon' : 'tombstone with a horizon';
    return recordCount <= lastOffsetDelta ? 'batch with holes' : 'whole batch';
  });
  expect([...new Set(kinds)].sort()).toEqual([
    'batch with holes',
    'empty batch',
    'empty marker',
    'marker with a horizon',
    'tombstone with a horizon',
    'whole batch',
  ]);
});
