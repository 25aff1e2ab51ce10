import { expect, onTestFinished, test } from 'vitest';
import { LeaderEpochCache } from '#core/log/leader-epoch-cache.ts';
import { LogHarness } from '../../../support/log-harness.ts';

test('stores a truncation to exactly the start of an epoch', () => {
  const harness = new LogHarness();
  onTestFinished(() => harness.remove());
  const cache = new LeaderEpochCache(harness.disk, harness.directory);
  cache.assign(0, 0);
  cache.assign(1, 5);
  cache.store();
  cache.truncateFromStart(5);
  cache.store();
  expect(new LeaderEpochCache(harness.disk, harness.directory).entries).toEqual([
    { epoch: 1, startOffset: 5 },
  ]);
});
