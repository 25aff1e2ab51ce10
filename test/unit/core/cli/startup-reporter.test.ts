import { describe, expect, test } from 'vitest';
import { formatTruncation, StartupReporter } from '#core/cli/startup-reporter.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

const truncation = { topic: 'orders', partition: 0, truncatedBytes: 77, logEndOffset: 12 };

describe('the broker startup report', () => {
  test.each([
    ['incomplete batch at position 4096', 'at byte 4096 of'],
    ['batch whose checksum does not fit at position 4096', 'at byte 4096 of'],
  ])('reports the file and byte position of a truncation: %s', (corruption, output) => {
    const line = formatTruncation({ ...truncation, reason: `segment 9: ${corruption}` }, '/data');
    expect(line).toContain(output);
    expect(line).toContain('00000000000000000009.log');
    expect(line).toContain('77 bytes were not a whole batch; log end is 12');
  });

  test('reports the reason for a truncation that has no byte position', () => {
    const reason = 'the log ended at 3, below the log start 12';
    expect(formatTruncation({ ...truncation, reason }, '/data')).toBe(
      `orders-0 was cut by 77 bytes: ${reason}; log end is 12`,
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
    bus.publish('log.recovered', { ...truncation, truncatedBytes: 0, reason: 'nothing was damaged' });
    bus.publish('coordinator.loaded', { ...topicPartition, partition: 4, records: 0 });
    report.awaitLoads([topicPartition, { ...topicPartition, partition: 4 }]);
    expect(bus.isObserved).toBe(true);
    bus.publish('coordinator.loadFailed', { ...topicPartition, message: 'cannot be read \u001b[2J' });
    expect(bus.isObserved).toBe(false);
    expect(shown).toEqual(['recovering orders-0, 3 of 12: 45 %']);
    expect(output).toEqual([
      '__transaction_state-3 could not be loaded: cannot be read \\x1b[2J; its transactional ids are refused. Look at it with fencepost inspect',
    ]);
  });
});
