import { describe, expect, test } from 'vitest';
import { StartupReporter } from '#core/cli/startup-reporter.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { formatTruncation } from '#core/host/format-truncation.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { toNativePath } from '../../../support/system/files.ts';

const truncation = { topic: 'orders', partition: 0, truncatedBytes: 77, logEndOffset: 12 };

describe('the broker startup report', () => {
  test('reports the directory, size and reason of a truncation', () => {
    const reason = 'the log ended at 3, below the log start 12';
    expect(formatTruncation({ ...truncation, reason }, '/data')).toBe(
      `${toNativePath('/data/orders-0')} was truncated by 77 bytes: ${reason}; the log end offset is 12`,
    );
  });

  test('listens until every coordinator partition has loaded or failed, and omits intact logs', () => {
    const bus = new EventBus(createNodePlatform().clock);
    const output: string[] = [];
    const shown: string[] = [];
    const report = new StartupReporter(bus, '/data', {
      print: (line) => output.push(line),
      show: (line) => shown.push(line),
    });
    const check = { number: 3, count: 12, doneBytes: 450, totalBytes: 1_000 };
    bus.publish('log.recovering', { topic: 'orders', partition: 0, ...check });
    const topicPartition = { topic: '__transaction_state', partition: 3 };
    bus.publish('log.recovered', { ...truncation, truncatedBytes: 0, reason: 'no corruption found' });
    bus.publish('coordinator.loaded', { ...topicPartition, partition: 4, records: 0 });
    report.awaitLoads([topicPartition, { ...topicPartition, partition: 4 }]);
    expect(bus.isObserved).toBe(true);
    bus.publish('coordinator.loadFailed', { ...topicPartition, message: 'cannot be read \u001b[2J' });
    expect(bus.isObserved).toBe(false);
    expect(shown).toEqual(['recovering orders-0, partition 3 of 12: 45 %']);
    expect(output).toEqual([
      '__transaction_state-3 could not be loaded: cannot be read \\x1b[2J; its transactional IDs are unavailable. Examine it with fencepost inspect',
    ]);
  });
});
