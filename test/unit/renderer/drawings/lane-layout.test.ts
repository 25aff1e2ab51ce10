import { describe, expect, it } from 'vitest';
import type { ConsumerView } from '#core/lab-api/views/lab-views.ts';
import { findCellForKey } from '../../../../renderer/drawings/lane/lane-cells.ts';
import { LaneColumns } from '../../../../renderer/drawings/lane/lane-columns.ts';
import { EDGE_WIDTH, fitCellWidth, getLabelWidth } from '../../../../renderer/drawings/lane/lane-geometry.ts';
import { layoutLane } from '../../../../renderer/drawings/lane/lane-layout.ts';
import {
  countOmittedOffsets,
  flattenMarks,
  getVisiblePart,
  type LaneScene,
} from '../../../../renderer/drawings/lane/lane-scene.ts';
import { groupTransactions } from '../../../../renderer/drawings/lane/lane-transactions.ts';
import type { Mark } from '../../../../renderer/drawings/marks/mark.ts';
import { measureText } from '../../../../renderer/drawings/marks/text-width.ts';
import {
  batch,
  demoLane,
  lane,
  marker,
  record,
  rejectedWrite,
  t,
  transactionalBatch,
} from './view-builders.ts';

const OPTIONS = { size: 'normal', width: 1014, t } as const;

function collectTexts(marks: readonly Mark[]): string[] {
  return marks.flatMap((mark) => (mark.kind === 'text' ? [mark.text] : []));
}

function collectMarks(scene: LaneScene): readonly Mark[] {
  return flattenMarks(getVisiblePart(scene, { from: 0, to: Number.POSITIVE_INFINITY }));
}

function createConsumerView(
  isolation: ConsumerView['isolation'],
  options: Partial<ConsumerView>,
): ConsumerView {
  return {
    isolation,
    position: 0,
    delivered: [],
    deliveredCount: 0,
    countedFrom: null,
    blockingLso: null,
    ...options,
  };
}

it('draws keys of equal length alike in every cell of a batch', () => {
  const keys = ['o-15', 'o-16', 'o-17'];
  const view = lane([batch(0, { lastOffset: 2, records: keys.map((key, offset) => record(offset, key)) })]);
  for (let width = 700; width <= 1100; width += 10) {
    const layouts = collectMarks(layoutLane(view, { ...OPTIONS, width, cellCount: 14 })).flatMap((mark) =>
      mark.kind === 'text' && keys.includes(mark.text) ? [`${mark.size} ${mark.y}`] : [],
    );
    expect(new Set(layouts).size, `at ${width} px`).toBeLessThanOrEqual(1);
  }
});

it.each(['normal', 'stage'] as const)('ends a %s lane at its own log end beside a longer one', (size) => {
  const { trackWidth, labelWidth } = layoutLane(lane([batch(0)]), { ...OPTIONS, size, cellCount: 200 });
  expect(labelWidth + trackWidth).toBe(OPTIONS.width);
});

it('draws a rejected write between the offsets where the log ended, and omits one before the lane', () => {
  const rejectedWrites = [3, 6].map((logEndOffset) => rejectedWrite({ id: logEndOffset, logEndOffset }));
  const view = lane([batch(5), batch(6), batch(7)], { fromOffset: 5, rejectedWrites });
  const { cells, rejections } = layoutLane(view, OPTIONS);
  expect(cells.map(({ key }) => key)).toEqual(['c5', 'r6', 'c6', 'c7']);
  expect(cells.filter(({ x, width }, index) => x + width > (cells[index + 1]?.x ?? Infinity))).toEqual([]);
  expect(collectTexts(rejections.flatMap(({ marks }) => marks))).toEqual([]);
  const selected = layoutLane(view, { ...OPTIONS, isSelected: ({ kind }) => kind === 'rejected' });
  expect(collectTexts(collectMarks(selected))).toContain('A’s write was rejected here');
  expect(selected.cells).toEqual(cells);
});

it('names no segment for offsets whose segment is unknown', () => {
  const view = lane([batch(0, { segment: -1 }), batch(1, { segment: 1 }), batch(2, { segment: 2 })]);
  const names = collectTexts(collectMarks(layoutLane(view, OPTIONS))).filter((text) => text.endsWith('.log'));
  expect(names).toEqual(['…001.log', '…002.log']);
});

it('brackets an offset gap with its segment, and makes room for an empty active segment', () => {
  const segments = [0, 2, 4].map((baseOffset) => ({
    baseOffset,
    nextOffset: Math.min(4, baseOffset + 2),
    sizeBytes: 0,
    isActive: baseOffset === 4,
    files: [],
  }));
  const view = { ...lane([batch(3, { segment: 2 })]), fromOffset: 0, segments };
  const scene = layoutLane(view, { ...OPTIONS, size: 'card', width: 300 });
  const names = collectTexts(collectMarks(scene)).filter((text) => text.includes('.log'));
  expect(names).toEqual(['…000.log', '…002.log', '…004.log, active']);
  expect(Math.max(...scene.rows.map(({ x, width }) => x + width))).toBeLessThanOrEqual(scene.trackWidth);
});

describe('a long log in a card', () => {
  const view = lane(Array.from({ length: 12 }, (_, offset) => batch(offset)));

  it.each([300, 317, 455])('ends with only whole records in a view of %i px', (width) => {
    const { cells, trackWidth } = layoutLane(view, { ...OPTIONS, size: 'card', width });
    const edge = trackWidth - width + EDGE_WIDTH;
    expect(cells.filter((cell) => cell.x < edge && cell.x + cell.width > edge)).toEqual([]);
  });

  it('has narrower records if all of them must fit', () => {
    expect(layoutLane(view, { ...OPTIONS, size: 'card', width: 560 }).trackWidth).toBeGreaterThan(560);
    expect(layoutLane(view, { ...OPTIONS, size: 'card', width: 560, cellCount: 12 }).trackWidth).toBe(560);
  });

  it('has narrower records in a lesson', () => {
    expect(layoutLane(view, { ...OPTIONS, size: 'card', width: 300 }).cellWidth).toBe(60);
    expect(layoutLane(view, { ...OPTIONS, size: 'lesson', width: 300 }).cellWidth).toBe(54);
  });

  it.each(['card', 'lesson'] as const)('never replaces a single offset with a count in a %s', (size) => {
    for (const rejectedWrites of [[], [rejectedWrite({ logEndOffset: 12 })]])
      for (let width = 200; width <= 1000; width++) {
        const shown = { ...view, rejectedWrites };
        const scene = layoutLane(shown, { t, size, width });
        const end = { from: scene.trackWidth - width, to: scene.trackWidth };
        expect(countOmittedOffsets(shown, scene, end).earlier, `at ${width} px`).not.toBe(1);
      }
  });
});

it('omits an offset that the left edge would clip', () => {
  const scene = layoutLane(lane([batch(13), batch(14)]), OPTIONS);
  const label = collectMarks(scene).find((mark) => mark.kind === 'text' && mark.text === '13');
  const { rows } = getVisiblePart(scene, { from: label?.kind === 'text' ? label.x + 6 : 0, to: 900 });
  expect(collectTexts(rows.flatMap(({ marks }) => marks))).toEqual(['14']);
});

it("keeps a marker's label clear of the LSO line after it", () => {
  const view = lane(
    [marker(0, 'COMMIT', { firstOffset: null }), transactionalBatch(1, { verdict: 'open' })],
    { lastStableOffset: 1 },
  );
  const gaps = [900, 950, 1000, 1050, 1100].flatMap((width) => {
    const scene = layoutLane(view, { ...OPTIONS, width, cellCount: 14 });
    const lsoX = scene.flags[0]?.x ?? 0;
    return collectMarks(scene).flatMap((mark) =>
      mark.kind === 'text' && mark.text === 'COMMIT'
        ? [lsoX - mark.x - measureText(mark.text, mark) / 2]
        : [],
    );
  });
  expect(gaps).not.toEqual([]);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(1);
});

describe('a sandbox lane', () => {
  const batches = [batch(0, { records: [{ ...record(0, null), value: 'paid' }], processId: '@pay' })];
  const member = {
    role: 'consumer',
    name: 'D',
    groupId: 'billing',
    isolation: 'read_committed',
    partition: 0,
    isAssigned: true,
    position: 0,
    blockingLso: null,
    delivered: [],
  } as const;

  it.each([
    { committedOffset: 0, lag: 1, label: 'committed offset 0, lag 1' },
    { committedOffset: null, lag: null, label: 'no committed offset' },
  ])('draws the key, value and producer of a record, and a consumer with $label', ({ label, ...offsets }) => {
    const scene = layoutLane(lane(batches, { members: [{ ...member, ...offsets }] }), OPTIONS);
    expect(collectTexts(collectMarks(scene))).toEqual(
      expect.arrayContaining(['no key', 'paid', 'from pay', label]),
    );
    expect(collectTexts(scene.label).slice(-2)).toEqual(['Consumer D', 'read_committed']);
  });

  it('has one pointer per consumer group in a card', () => {
    const reading = { ...member, committedOffset: 0, lag: 1 };
    const members = [
      { ...reading, name: 'C', isAssigned: false },
      { ...reading, blockingLso: 0 },
      { ...reading, groupId: 'audit' },
    ];
    const listPointers = (drawsLag: boolean) =>
      layoutLane(lane(batches, { members }), {
        ...OPTIONS,
        size: 'card',
        draws: () => drawsLag,
      }).pointers.map(({ text }) => text);
    expect(listPointers(true)).toEqual(['D waits at the LSO', 'audit: committed offset 0, lag 1']);
    expect(listPointers(false)).toContain('audit: committed offset 0');
  });

  it('is only as high as its content in a card', () => {
    const scenes = [lane([]), lane(batches), demoLane()].map((view) =>
      layoutLane(view, { ...OPTIONS, size: 'card' }),
    );
    expect(scenes.map(({ height }) => height)).toEqual([24, 72, 90]);
    expect(scenes.flatMap(({ label, flags }) => [...label, ...flags])).toEqual([]);
  });

  it('marks the duplicate record of a batch, and not the record that follows it', () => {
    const duplicates = { 1: { confidence: 'certain', count: 1 } } as const;
    const scene = layoutLane(
      lane([batch(0), batch(1, { keys: ['k', 'l'] })], { members: [], duplicates }),
      OPTIONS,
    );
    expect(collectTexts(collectMarks(scene))).toContain('duplicate');
    expect(scene.cells.map(({ name }) => name.endsWith(', duplicate'))).toEqual([false, true, false]);
  });

  it.each([5, 100, 120])(
    'folds its middle so that LSO %i is visible together with the log end',
    (lastStableOffset) => {
      const records = Array.from({ length: 60 }, (_, i) => record(100 + i, 'k'));
      const long = batch(100, { records, recordCount: 60, lastOffset: 159 });
      const scene = layoutLane(lane([long], { members: [], fromOffset: 100, lastStableOffset }), OPTIONS);
      expect(scene.flags[0]?.x).toBeGreaterThan(scene.trackWidth - (OPTIONS.width - scene.labelWidth));
      expect(scene.cells.filter(({ name }) => name.includes('collapsed'))).toHaveLength(1);
      expect(scene.cells.at(-1)?.name).toContain('offset 159,');
      expect(new Set(scene.blocks.map(({ key }) => key)).size).toBe(scene.blocks.length);
    },
  );
});

describe('lane dimensions', () => {
  it('has a fixed height', () => {
    expect(layoutLane(demoLane(), { ...OPTIONS, size: 'normal' }).height).toBe(129);
  });

  it('keeps the cell width between 44 and 92 pixels', () => {
    expect(fitCellWidth({ trackWidth: 886, cells: 5 })).toBe(92);
    expect(fitCellWidth({ trackWidth: 886, cells: 14 })).toBeCloseTo(62.43, 2);
    expect(fitCellWidth({ trackWidth: 886, cells: 100 })).toBe(44);
  });

  it('narrows the label column below 900 pixels', () => {
    expect([getLabelWidth(1014), getLabelWidth(899)]).toEqual([136, 128]);
  });

  it('overflows the viewport when 44 pixels per offset do not fit', () => {
    const many = lane(Array.from({ length: 60 }, (_, offset) => batch(offset)));
    const scene = layoutLane(many, OPTIONS);
    expect(scene.cellWidth).toBe(44);
    expect(scene.trackWidth).toBeGreaterThan(60 * 44);
  });
});

describe('offset columns', () => {
  it('are evenly spaced', () => {
    const { cells, cellWidth } = layoutLane(demoLane(), OPTIONS);
    const starts = cells.map((cell) => Math.round(cell.x / cellWidth));
    expect(starts).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('leave a gap of ten pixels where a segment begins', () => {
    const columns = new LaneColumns(
      [batch(0), batch(1, { segment: 1 })],
      { fromOffset: 0, logEndOffset: 2 },
      50,
    );
    expect((columns.columns[1]?.x ?? 0) - (columns.columns[0]?.x ?? 0)).toBe(60);
  });

  it('start at the loaded slice of a large batch', () => {
    const large = batch(0, {
      records: [record(900, 'a'), record(901, 'b')],
      recordCount: 902,
      lastOffset: 901,
      slice: { from: 899, to: 901, index: 900 },
    });
    const columns = new LaneColumns([large, batch(902)], { fromOffset: 899, logEndOffset: 903 }, 50);
    expect(columns.columns.map(({ first, record: shown }) => [first, shown?.key])).toEqual([
      [899, undefined],
      [900, 'a'],
      [901, 'b'],
      [902, 'k'],
    ]);
  });

  it('show each missing offset, but collapse a long gap into one column', () => {
    const few = new LaneColumns([batch(0), batch(4)], { fromOffset: 0, logEndOffset: 5 }, 50);
    expect(few.columns.map((column) => column.batch === null)).toEqual([false, true, true, true, false]);
    const many = new LaneColumns([batch(0), batch(1000)], { fromOffset: 0, logEndOffset: 1001 }, 50);
    expect(many.columns.map(({ first, last }) => [first, last])).toEqual([
      [0, 0],
      [1, 999],
      [1000, 1000],
    ]);
    expect(many.getX(1000)).toBe(104);
  });

  it('end at the log end offset', () => {
    const columns = new LaneColumns([batch(0)], { fromOffset: 0, logEndOffset: 1 }, 50);
    expect(columns.getX(2 ** 31)).toBe(columns.endX);
  });

  it('are few for offsets that are too large to increment', () => {
    const { columns } = new LaneColumns([], { fromOffset: 2 ** 53, logEndOffset: 2 ** 53 + 4 }, 50);
    expect(columns).toHaveLength(4);
  });
});

describe('accessible cell names', () => {
  it('include the partition, offset, status, key and producer', () => {
    const { cells } = layoutLane(demoLane(), OPTIONS);
    expect(cells.map((cell) => cell.name)).toEqual([
      'orders-0, offset 0, non-transactional, key o-15',
      'orders-0, offset 1, non-transactional, key o-16',
      'orders-0, offset 2, committed, key o-17, A epoch 0',
      'orders-0, offset 3, committed, key o-18, A epoch 0',
      'orders-0, offset 4, COMMIT marker, A epoch 2, coordinator epoch 0',
      'orders-0, offset 5, aborted, key o-20, A epoch 1',
      'orders-0, offset 6, aborted, key o-21, A epoch 1',
      'orders-0, offset 7, ABORT marker, A epoch 2, coordinator epoch 0',
    ]);
  });

  it('identify an external producer by its producer ID and indicate a null key', () => {
    const { cells } = layoutLane(
      lane([transactionalBatch(0, { verdict: 'open', processId: null, keys: [null] })], {
        lastStableOffset: 0,
      }),
      OPTIONS,
    );
    expect(cells[0]?.name).toBe('orders-0, offset 0, open, no key, PID 1000 epoch 1');
  });

  it('include the latest rejected write', () => {
    const { cells } = layoutLane(demoLane({ rejectedWrites: [rejectedWrite()] }), OPTIONS);
    expect(cells.at(-1)?.name).toBe(
      'orders-0, rejected with 47, not appended, 2 records, A epoch 1, epoch 4 stored for this PID',
    );
    expect(cells.at(-1)?.target?.kind).toBe('rejected');
  });

  it('compare epochs only when fencing caused the rejection', () => {
    const caption = (currentEpoch: number | null): string[] =>
      layoutLane(
        demoLane({ rejectedWrites: [{ ...rejectedWrite(), currentEpoch }] }),
        OPTIONS,
      ).rejections.flatMap(({ marks }) => marks.flatMap((mark) => (mark.kind === 'text' ? [mark.text] : [])));
    expect(caption(4)).toContain('epoch 1 < 4');
    expect(caption(null).join()).not.toContain('epoch');
  });
});

describe('keyboard navigation in a lane', () => {
  const { cells } = layoutLane(demoLane(), OPTIONS);

  it('moves between cells and stops at both ends', () => {
    expect(findCellForKey(cells, 0, 'ArrowRight')).toBe(1);
    expect(findCellForKey(cells, 7, 'ArrowRight')).toBe(7);
    expect(findCellForKey(cells, 0, 'ArrowLeft')).toBe(0);
    expect(findCellForKey(cells, 3, 'Home')).toBe(0);
    expect(findCellForKey(cells, 3, 'End')).toBe(7);
    expect(findCellForKey(cells, 3, 'x')).toBeUndefined();
  });

  it('jumps to the next marker with M and wraps around', () => {
    expect(findCellForKey(cells, 0, 'm')).toBe(4);
    expect(findCellForKey(cells, 4, 'M')).toBe(7);
    expect(findCellForKey(cells, 7, 'm')).toBe(4);
  });

  it('ignores M when there is no marker', () => {
    const plain = layoutLane(lane([batch(0), batch(1)]), OPTIONS).cells;
    expect(findCellForKey(plain, 1, 'm')).toBe(1);
  });
});

describe('transaction spans', () => {
  it('ignore emptied batches and do not need a known first offset', () => {
    const data = { verdict: 'committed', transactionFirstOffset: null, markerOffset: 3 } as const;
    const emptied = transactionalBatch(0, { verdict: 'gap', transactionFirstOffset: null });
    const batches = [
      emptied,
      transactionalBatch(1, data),
      transactionalBatch(2, data),
      marker(3, 'COMMIT', { firstOffset: null }),
    ];
    expect(groupTransactions(batches, 4)).toMatchObject([{ firstOffset: 1, closeOffset: 3 }]);
  });

  it('are closed by their own marker', () => {
    const [first, second] = groupTransactions(demoLane().batches, 8);
    expect([first?.status, first?.closeOffset]).toEqual(['committed', 4]);
    expect([second?.status, second?.closeOffset]).toEqual(['aborted', 7]);
  });

  it('stay open to the log end without a marker', () => {
    const [open] = groupTransactions([transactionalBatch(0, { verdict: 'open' })], 1);
    expect([open?.status, open?.closeOffset]).toEqual(['open', 1]);
  });

  it('are drawn for consecutive transactions only when selected', () => {
    expect(layoutLane(demoLane(), OPTIONS).spans).toEqual([]);
    const { spans } = layoutLane(demoLane(), { ...OPTIONS, isLinked: ({ baseOffset }) => baseOffset === 7 });
    expect(spans.map(({ key }) => key)).toEqual(['1000:5']);
  });

  it('are drawn for up to three interleaved transactions', () => {
    const batches = [0, 1, 2, 3].map((offset) =>
      transactionalBatch(offset, { verdict: 'open', producerId: offset }),
    );
    expect(layoutLane(lane(batches), OPTIONS).spans.map(({ key }) => key)).toEqual(['0:0', '1:1', '2:2']);
  });

  it('start at the left edge if the transaction began before the first visible offset', () => {
    const batches = [
      transactionalBatch(10, { verdict: 'committed', transactionFirstOffset: 8 }),
      marker(11, 'COMMIT', { firstOffset: 8 }),
    ];
    const [span] = layoutLane(lane(batches), { ...OPTIONS, isLinked: () => true }).spans;
    expect(span?.x).toBe(0);
  });
});

describe('LSO, HW and LEO flags', () => {
  const flagTexts = (options: Parameters<typeof demoLane>[0]) =>
    layoutLane(demoLane(options), OPTIONS).flags.flatMap((flag) => collectTexts(flag.marks));

  it('merge when the three offsets are equal', () => {
    expect(flagTexts({})).toEqual(['LSO = HW = LEO 8']);
  });

  it('show the LSO separately when it is below the high watermark', () => {
    expect(flagTexts({ lastStableOffset: 5 })).toEqual(['LSO 5', 'HW = LEO 8']);
  });

  it('are separate when all three offsets differ', () => {
    expect(flagTexts({ lastStableOffset: 5, highWatermark: 7 })).toEqual(['LSO 5', 'HW 7', 'LEO 8']);
  });

  it.each([2, 5, 6, 7])('do not overlap on a phone if the LSO is %i', (lastStableOffset) => {
    const { flags, trackWidth } = layoutLane(demoLane({ lastStableOffset }), {
      t,
      size: 'stage',
      width: 364,
    });
    const edges = flags.flatMap(({ hint }) => [hint.x, hint.x + hint.width]);
    expect([...edges, trackWidth]).toEqual([...edges, trackWidth].toSorted((a, b) => a - b));
  });

  it('point left when there is no room on the right', () => {
    const narrow = layoutLane(demoLane({ lastStableOffset: 5 }), { ...OPTIONS, width: 512 });
    const leo = narrow.flags.at(-1);
    const caption = leo?.marks.find((mark) => mark.kind === 'text');
    expect(caption?.kind === 'text' && caption.x).toBeLessThan(0);
  });
});

describe('consumer rows', () => {
  const consumers = [
    createConsumerView('read_committed', {
      position: 5,
      delivered: [0, 1, 2, 3],
      deliveredCount: 4,
      blockingLso: 5,
    }),
    createConsumerView('read_uncommitted', {
      position: 8,
      delivered: [0, 1, 2, 3, 5, 6],
      deliveredCount: 6,
    }),
  ];

  it('are under an offline label while the partition has no leader', () => {
    const label = (leader: number) =>
      layoutLane({ ...demoLane({ consumers }), replication: { leader, replicas: [1], isr: [1] } }, OPTIONS)
        .label;
    expect(collectTexts(label(-1))).toContain('offline: no leader');
    expect(collectTexts(label(1))).not.toContain('offline: no leader');
  });

  it('show the number of received records in the label column', () => {
    const scene = layoutLane(demoLane({ consumers }), OPTIONS);
    expect(collectTexts(scene.label)).toEqual([
      'orders-0',
      '642 B on disk',
      'offset',
      'read_committed',
      '4',
      'received',
      'read_uncommitted',
      '6',
      'received',
    ]);
  });

  it.each([
    [351, '351'],
    [4969, '4969'],
    [1234567, '1234567'],
    ['reading', '…'],
    ['failed', '?'],
  ] as const)('show the count %s as %s without overlapping the name', (deliveredCount, shown) => {
    const many = [createConsumerView('read_uncommitted', { position: 351, delivered: [], deliveredCount })];
    for (const width of [899, 1014]) {
      const { label } = layoutLane(demoLane({ consumers: many }), { ...OPTIONS, width });
      const [name, count] = ['read_uncommitted', shown].map((text) =>
        label.findLast((mark) => mark.kind === 'text' && mark.text === text),
      );
      if (name?.kind !== 'text' || count?.kind !== 'text') throw new Error('name or count is missing');
      const nameEnd = name.x + measureText(name.text, name);
      expect(count.x - measureText(count.text, count)).toBeGreaterThan(nameEnd + 2);
    }
  });

  it('show one waiting bar at the last stable offset', () => {
    const scene = layoutLane(demoLane({ consumers, lastStableOffset: 5 }), OPTIONS);
    const marks = scene.rows.flatMap((group) => group.marks);
    expect(collectTexts(marks)).toContain('waits at LSO 5');
    expect(marks.filter((mark) => mark.kind === 'rect' && mark.stroke === 'status-open')).toHaveLength(1);
  });

  it('label each skipped record', () => {
    const past = [
      createConsumerView('read_committed', { position: 8, delivered: [0, 1, 2, 3], deliveredCount: 4 }),
    ];
    const marks = layoutLane(demoLane({ consumers: past }), OPTIONS).rows.flatMap((group) => group.marks);
    expect(collectTexts(marks).filter((text) => text === 'skips')).toHaveLength(2);
  });
});

describe('a rejected write', () => {
  it.each([
    ['normal', 1014, ['A’s o-2 was rejected here', 'INVALID_PRODUCER_EPOCH', 'epoch 1 < 4']],
    ['card', 600, ['A’s o-2', 'was rejected here', 'INVALID_PRODUCER_EPOCH']],
  ] as const)('has a caption in a %s lane of %i px', (size, width, lines) => {
    const rejectedWrites = [rejectedWrite({ keys: ['o-2'], recordCount: 1 })];
    const { rejections } = layoutLane(demoLane({ rejectedWrites }), { t, size, width });
    expect(collectTexts(rejections.flatMap(({ marks }) => marks))).toEqual(lines);
  });

  it.each(['card', 'lesson'] as const)(
    'gives up its caption in a narrow %s, until it is selected',
    (size) => {
      const view = demoLane({ rejectedWrites: [rejectedWrite()] });
      const listTexts = (isSelected: boolean) => {
        const { rejections } = layoutLane(view, { t, size, width: 300, isSelected: () => isSelected });
        return rejections.map(({ marks }) => collectTexts(marks));
      };
      expect(listTexts(false)).toEqual([[]]);
      expect(listTexts(true)).toEqual([['A’s write was rejected here', 'INVALID_PRODUCER_EPOCH']]);
    },
  );

  it('leaves room for two offsets on a slide with controls and a scroll bar', () => {
    const rejectedWrites = [rejectedWrite({ keys: ['o-2'], recordCount: 1, logEndOffset: 2 })];
    const view = lane([batch(0), batch(1)], { rejectedWrites });
    expect(layoutLane(view, { t, size: 'lesson', width: 288 }).trackWidth).toBe(288);
  });

  it('shows the number of earlier rejections', () => {
    const scene = layoutLane(
      demoLane({ rejectedWrites: [rejectedWrite(), rejectedWrite({ ordinal: 2, atMs: 2 })] }),
      OPTIONS,
    );
    expect(collectTexts(scene.rejections.flatMap((group) => group.marks))).toContain(
      'epoch 1 < 4, 1 more rejected',
    );
  });
});

describe('drawing marks', () => {
  it('use only tokens, never colour literals', () => {
    const scene = layoutLane(demoLane({ rejectedWrites: [rejectedWrite()], lastStableOffset: 5 }), OPTIONS);
    for (const mark of collectMarks(scene)) {
      for (const paint of ['fill', 'stroke'] as const) {
        const value = paint in mark ? (mark as Record<string, unknown>)[paint] : undefined;
        if (value !== undefined) expect(value).toMatch(/^[a-z][a-z0-9-]*$/);
      }
    }
  });

  it('are omitted outside the visible range', () => {
    const many = lane(Array.from({ length: 200 }, (_, offset) => batch(offset)));
    const scene = layoutLane(many, OPTIONS);
    const part = getVisiblePart(scene, { from: 0, to: 900 });
    expect(part.blocks.length).toBeLessThan(25);
    expect(part.blocks[0]?.key).toBe('0');
  });
});

it.each([
  ['fencepost-3fa9c1-orders', '…c1-orders-0'],
  ['fencepost-3fa9c1-transfers', '…c1-transfers-0'],
  ['fencepost-3fa9c1-demo-orders', '…demo-orders-0'],
  ['fencepost-77b2e4-orders', '…e4-orders-0'],
])('labels the lane of %s on a shared cluster as %s', (topic, label) => {
  expect(collectTexts(layoutLane(demoLane({ topic }), OPTIONS).label)[0]).toBe(label);
});
