import { describe, expect, it } from 'vitest';
import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import {
  computeTicks,
  fitView,
  formatTick,
  panView,
  throttleIdleClock,
  zoomView,
} from '../../../../../renderer/features/timeline/timeline-axis.ts';
import { filterItems } from '../../../../../renderer/features/timeline/timeline-filter.ts';
import { formatTimelineItem } from '../../../../../renderer/features/timeline/timeline-labels.ts';
import { findHit, layoutTimeline } from '../../../../../renderer/features/timeline/timeline-layout.ts';
import { buildTimelineRows, fitRows } from '../../../../../renderer/features/timeline/timeline-rows.ts';
import { t } from '../../drawings/view-builders.ts';

let seq = 0;

function frameItem(atMs: number, options: Partial<FrameView> = {}): TimelineItem {
  const number = ++seq;
  const view: FrameView = {
    frame: number,
    atMs,
    tookMs: 1.25,
    connection: 1,
    clientId: 'order-service-A',
    process: 'A',
    apiKey: 0,
    api: 'Produce',
    version: 12,
    correlationId: number,
    requestSize: 100,
    responseSize: 60,
    errorCode: 0,
    transactionalId: 'order-service-1',
    producerId: 1000,
    producerEpoch: 0,
    partitions: ['orders-0'],
    ...options,
  };
  return { kind: 'frame', id: `f${number}`, frame: view, atMs, seq: number };
}

function stateItem(atMs: number, name: string, epoch = 0): TimelineItem {
  const number = ++seq;
  return {
    kind: 'state',
    id: `s${number}`,
    transactionalId: 'order-service-1',
    state: name,
    epoch,
    producerId: 1000,
    cause: '',
    atMs,
    seq: number,
  };
}

type AppendOptions = Partial<Extract<TimelineItem, { kind: 'append' }>>;

function appendItem(atMs: number, mark: AppendOptions['mark'], options: AppendOptions = {}): TimelineItem {
  const number = ++seq;
  return {
    kind: 'append',
    id: `a${number}`,
    topic: 'orders',
    partition: 0,
    baseOffset: number,
    lastOffset: number,
    producerId: 1000,
    producerEpoch: 0,
    mark: mark ?? 'plain',
    atMs,
    seq: number,
    ...options,
  };
}

function processItem(atMs: number, id: string, name: 'running' | 'paused' | 'fenced'): TimelineItem {
  const number = ++seq;
  return { kind: 'process', id: `p${number}`, process: id, state: name, atMs, seq: number };
}

const OPTIONS = {
  width: 1134,
  height: 137,
  view: { from: 0, to: 10_000 },
  startedAtMs: 0,
  nowMs: 9000,
  selected: undefined,
  isExpanded: false,
  t,
} as const;

describe('timeline rows', () => {
  it('has one row for requests and one per process, transactional ID and partition', () => {
    const rows = buildTimelineRows(
      [
        processItem(1, 'A', 'running'),
        frameItem(2),
        stateItem(3, 'Ongoing'),
        appendItem(4, 'plain', { partition: 10 }),
        appendItem(5, 'plain', { partition: 9 }),
        appendItem(6, 'plain', { topic: '__transaction_state' }),
      ],
      [
        { id: 'A', workspace: 'demo' },
        { id: 'B', workspace: null },
      ],
    );
    expect(rows.map((row) => row.key)).toEqual([
      'process A',
      'process B',
      'frames',
      'id order-service-1',
      'partition orders-9',
      'partition orders-10',
      'partition __transaction_state-0',
    ]);
  });

  it('ends each state at the next one and leaves the last open', () => {
    const [, states] = buildTimelineRows([stateItem(10, 'Empty'), stateItem(30, 'Ongoing')], []);
    expect(states?.kind === 'states' && states.spans.map(({ fromMs, toMs }) => [fromMs, toMs])).toEqual([
      [10, 30],
      [30, null],
    ]);
  });

  it('resolves the status of records at the next marker with their producer ID', () => {
    const rows = buildTimelineRows(
      [
        appendItem(1, 'transactional'),
        appendItem(2, 'transactional', { producerId: 2000 }),
        appendItem(3, 'marker-abort'),
        appendItem(4, 'transactional'),
        appendItem(5, 'plain', { producerId: -1 }),
      ],
      [],
    );
    const appends = rows.find((row) => row.kind === 'appends');
    expect(appends?.kind === 'appends' && appends.appends.map(({ status }) => status)).toEqual([
      'aborted',
      'open',
      'marker-abort',
      'open',
      'plain',
    ]);
  });

  it('collapses overflowing rows into a count and keeps the selected row', () => {
    const selected = appendItem(5, 'plain', { partition: 7 });
    const items = [
      ...Array.from({ length: 9 }, (_, partition) => appendItem(partition, 'plain', { partition })),
      selected,
    ];
    const { rows, hiddenCount } = fitRows(buildTimelineRows(items, []), { count: 4, selected });
    expect(rows[0]?.key).toBe('partition orders-7');
    expect([rows.length, hiddenCount]).toEqual([3, 7]);
  });
});

describe('the time axis', () => {
  it('grows in rounded steps to fit the run', () => {
    expect(fitView(5000, 12_000)).toEqual({ from: 0, to: 12_000 });
    expect(fitView(11_900, 12_000)).toEqual({ from: 0, to: 15_000 });
    expect(fitView(75_000, 12_000)).toEqual({ from: 0, to: 78_000 });
    expect(fitView(7_000_000, 12_000)).toEqual({ from: 0, to: 9_000_000 });
  });

  it('follows the clock after an event, then advances in steps while idle', () => {
    const times = [1100, 5900, 6000, 6100, 10_900, 11_000];
    expect(
      times.map((nowMs) =>
        throttleIdleClock({ presentMs: nowMs, coarseNowMs: nowMs - (nowMs % 1000) }, 1000),
      ),
    ).toEqual([1100, 5900, 6000, 6000, 6000, 11_000]);
  });

  it('keeps the anchor time fixed when zooming', () => {
    const view = zoomView({ from: 0, to: 10_000 }, 0.5, 4000);
    expect(view).toEqual({ from: 2000, to: 7000 });
    expect((4000 - view.from) / (view.to - view.from)).toBeCloseTo(0.4);
  });

  it('limits zooming in and does not pan before the start', () => {
    expect(zoomView({ from: 0, to: 30 }, 0.1, 10).to).toBeGreaterThanOrEqual(20);
    expect(panView({ from: 100, to: 300 }, -500)).toEqual({ from: 0, to: 200 });
  });

  it('places tick labels at least 64 pixels apart', () => {
    const ticks = computeTicks({ from: 0, to: 10_000 }, 1000);
    expect(ticks.map(formatTick)).toEqual(['0', '1', '2', '3', '4', '5', '6', '7', '8', '9', '10']);
    expect(computeTicks({ from: 0, to: 10_000 }, 200).map(({ atMs }) => atMs)).toEqual([0, 5000, 10_000]);
    expect(formatTick({ atMs: 6500, digits: 1 })).toBe('6.5');
    expect(formatTick({ atMs: 125_000, digits: 0 })).toBe('2:05');
  });
});

describe('timeline filters', () => {
  const own = frameItem(1);
  const other = frameItem(2, {
    process: 'B',
    transactionalId: 'other',
    producerId: 2000,
    connection: 2,
    partitions: [],
  });
  const items = [
    processItem(0, 'A', 'running'),
    processItem(0, 'B', 'running'),
    own,
    other,
    stateItem(3, 'Ongoing'),
    appendItem(4, 'transactional'),
    appendItem(5, 'transactional', { producerId: 2000, partition: 1 }),
  ];
  const filterIds = (filter: Parameters<typeof filterItems>[1]) =>
    filterItems(items, filter).map((item) => item.id);
  const ids = items.map((item) => item.id);

  it('keeps all items when unfiltered', () => {
    expect(filterIds({ kind: 'everything' })).toEqual(ids);
  });

  it.each([
    [{ kind: 'transactionalId', transactionalId: 'order-service-1' } as const, [0, 2, 4, 5]],
    [{ kind: 'producerId', producerId: 2000 } as const, [1, 3, 6]],
    [{ kind: 'connection', connection: 2 } as const, [1, 3, 6]],
    [{ kind: 'process', process: 'A' } as const, [0, 2, 4, 5]],
    [{ kind: 'partition', partition: 'orders-0' } as const, [0, 2, 4, 5]],
  ])('keeps the items related to %j', (filter, expected) => {
    expect(filterIds(filter)).toEqual(expected.map((index) => ids[index]));
  });
});

describe('the timeline layout', () => {
  it('positions an event by its time', () => {
    const scene = layoutTimeline(buildTimelineRows([frameItem(5000)], []), OPTIONS);
    expect(scene.bodyWidth).toBe(1000);
    expect(scene.hits[0]?.x).toBe(497);
  });

  it('labels how long a process was paused', () => {
    const rows = buildTimelineRows(
      [processItem(0, 'A', 'running'), processItem(1000, 'A', 'paused'), processItem(7500, 'A', 'running')],
      [{ id: 'A', workspace: 'sandbox' }],
    );
    const marks = layoutTimeline(rows, OPTIONS).body;
    expect(marks.some((mark) => mark.kind === 'text' && mark.text === 'paused 6.5 s')).toBe(true);
  });

  it('keeps adjacent error codes from overlapping', () => {
    const rows = buildTimelineRows(
      [frameItem(5000, { errorCode: 47 }), frameItem(5080, { errorCode: 90 })],
      [],
    );
    const codes = layoutTimeline(rows, OPTIONS).body.flatMap((mark) =>
      mark.kind === 'text' ? [[mark.text, Math.round(mark.x)]] : [],
    );
    expect(codes).toEqual([
      ['47', 482],
      ['90', 513],
    ]);
  });

  it('merges neighbours above 2,000 events in view, with a count', () => {
    const items = Array.from({ length: 2500 }, (_, index) => frameItem(index * 3));
    const scene = layoutTimeline(buildTimelineRows(items, []), OPTIONS);
    expect(scene.body.length).toBeLessThan(200);
    const counts = scene.body.flatMap((mark) => (mark.kind === 'text' ? [Number(mark.text)] : []));
    expect(counts.reduce((sum, count) => sum + count, 0)).toBeGreaterThan(2300);
  });

  it('draws only visible events', () => {
    const items = Array.from({ length: 1000 }, (_, index) => frameItem(index * 100));
    const scene = layoutTimeline(buildTimelineRows(items, []), {
      ...OPTIONS,
      view: { from: 50_000, to: 51_000 },
    });
    expect(scene.hits).toHaveLength(11);
  });

  it('finds the event under the pointer', () => {
    const rows = buildTimelineRows([frameItem(5000), stateItem(0, 'Ongoing')], []);
    const scene = layoutTimeline(rows, OPTIONS);
    const tick = scene.hits.find((hit) => hit.item.kind === 'frame');
    expect(tick && findHit(scene.hits, tick.x + 4, tick.y + 5)?.item.kind).toBe('frame');
    expect(findHit(scene.hits, 100, tick?.y ?? 0)).toBeUndefined();
  });
});

describe('text alternatives for timeline items', () => {
  it.each([
    [frameItem(1, { errorCode: 47 }), 'Produce v12 from A returned 47 INVALID_PRODUCER_EPOCH, 1.3 ms'],
    [frameItem(1), 'Produce v12 from A, 1.3 ms'],
    [stateItem(1, 'PrepareAbort', 2), 'PrepareAbort, PID 1000, epoch 2'],
    [processItem(1, 'A', 'paused'), 'A paused'],
    [
      appendItem(1, 'transactional', { baseOffset: 5, lastOffset: 6, producerEpoch: 1 }),
      'transactional records at offsets 5..6, PID 1000, epoch 1',
    ],
    [appendItem(1, 'rejected', { baseOffset: -1, producerEpoch: 1 }), 'rejected, PID 1000, epoch 1'],
    [
      appendItem(1, 'plain', { baseOffset: 3, lastOffset: 3, producerId: -1 }),
      'non-transactional at offset 3',
    ],
  ])('formats item %#', (item, expected) => {
    expect(formatTimelineItem(item, t)).toBe(expected);
  });
});
