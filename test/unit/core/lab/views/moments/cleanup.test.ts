import { expect, test } from 'vitest';
import type { LogCleanup } from '#core/events/cleanup-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { History } from '#core/history/history.ts';
import { listMoments } from '#core/lab/views/moments/list-moments.ts';
import { formatMoment } from '../../../../../../renderer/features/story/moments/format-moment.ts';
import { createTranslator } from '../../../../../../renderer/i18n/messages.svelte.ts';

const { t } = createTranslator(() => 'en');
const SKIPPED = {
  hasRun: false,
  limit: 'activeSegment',
  firstUncleanableOffset: 5,
  dirtyRatio: 1 / 3,
} as const;

/** Returns the text of all moments of a clean-up that follows the events of its effects. */
function format(limits: Partial<LogCleanup>, ...effects: { type: AnyEvent['type']; data: object }[]): string {
  const history = new History(() => null);
  const cleanup = { compaction: null, retention: null, ...limits };
  for (const [index, { type, data }] of [
    ...effects,
    { type: 'log.cleanupCompleted', data: { cleanup } },
  ].entries())
    history.add({
      seq: index + 1,
      atMs: 0,
      type,
      data: { topic: 'orders', partition: 0, ...data },
    } as AnyEvent);
  return listMoments(history)
    .map((moment) => formatMoment(moment, t))
    .flatMap(({ headline, detail }) => [headline, ...detail.map(({ text }) => text)])
    .join(' ');
}

test('gives the rule of each policy when nothing was removed', () => {
  const retention = { deletedSegments: 0, limit: 'withinRetention' } as const;
  expect(format({ compaction: { ...SKIPPED, limit: 'dirtyRatio' }, retention })).toMatch(
    /^Nothing .+ is 0\.33, .+ retention\.ms/,
  );
});

test('lists only the reasons that applied, and where compaction stopped', () => {
  const removed = { superseded: 1, aborted: 2, keyless: 0, tombstones: 0, markers: 0 };
  const compaction = { ...SKIPPED, hasRun: true, limit: 'openTransaction' } as const;
  expect(
    format(
      { compaction },
      { type: 'log.cleaned', data: { endOffset: 5, effect: { retainedTombstones: 0, removed } } },
    ),
  ).toMatch(
    /3 records from orders-0\. 1 record was replaced by a newer record with the same key\. 2 records were aborted\. Offsets .+ remain\. .+ offset 5, where an open/,
  );
});

test('does not suggest rolling a segment that retention has deleted', () => {
  const retention = { deletedSegments: 1, limit: 'logEnd' } as const;
  const text = format(
    { compaction: SKIPPED, retention },
    { type: 'log.segmentsDeleted', data: { endOffset: 9, count: 1, cause: 'time' } },
  );
  expect(text).toMatch(/^Retention deleted 1 segment .+ consumed\.$/);
});
