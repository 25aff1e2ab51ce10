import { expect, it } from 'vitest';
import type { MessageOutcome, SystemLink, SystemNode } from '#core/lab-api/views/system-views.ts';
import type { Boxes } from '../../../../renderer/drawings/system/connector-layout.ts';
import { drawConnectors } from '../../../../renderer/drawings/system/connector-marks.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';

const { t } = createTranslator(() => 'en');
const BOXES: Boxes = {
  'client:a': { left: 0, right: 100, top: 100, bottom: 140 },
  'client:b': { left: 0, right: 100, top: 145, bottom: 185 },
  'broker:': { left: 195, right: 505, top: 0, bottom: 30 },
  'topic:t': { left: 200, right: 500, top: 40, bottom: 90 },
  'partition:t-0': { left: 200, right: 500, top: 100, bottom: 200 },
  'partition:t-1': { left: 200, right: 500, top: 300, bottom: 300 },
};

function write(
  client: string,
  partition: number,
  seq: number,
  outcome: MessageOutcome = 'delivered',
  atMs = seq * 1000,
): SystemLink {
  const route = { from: `client:${client}`, to: `partition:t-${partition}` } as const;
  const message = { ...route, seq, atMs, name: 'Produce', outcome, key: client, recordCount: 1 };
  return { ...route, kind: 'write', message, rate: null };
}

const draw = (...links: SystemLink[]) =>
  drawConnectors(
    links,
    BOXES,
    { selected: 'client:a', nodes: new Set<SystemNode>(['client:a', 'client:b']) },
    t,
  );

it.each([
  ['delivered', [['arrow', 200]]],
  ['rejected', [['cross', 190]]],
  ['lost', [['cross', 150]]],
  ['held', [['bar', 150]]],
  [
    'responseLost',
    [
      ['arrow', 200],
      ['cross', 150],
    ],
  ],
] as const)('ends a message that is %s where it stopped', (outcome, ends) => {
  const { lines } = draw(write('a', 0, 1, outcome));
  expect(lines.map(({ end, curve }) => [end, Math.round(curve[3].x)])).toEqual(ends);
});

it('omits another instance’s rejection after a later write', () => {
  const { lines, labels } = draw(write('b', 0, 1, 'rejected'), write('a', 0, 2));
  expect(lines.map(({ colour }) => colour)).toEqual(['text-2']);
  expect(labels.map((label) => label.lines)).toEqual([['a']]);
});

it.each([
  ['client:a', 'a'],
  ['client:b', 'b'],
  [undefined, 'b'],
] as const)(
  'under a headline about %s, draws the arrow of %s although the rejected one is selected',
  (named, key) => {
    const links = [write('a', 0, 1, 'rejected'), write('b', 0, 2)];
    const focus = { selected: 'client:a' as const, nodes: new Set(links.map(({ from }) => from)) };
    const { labels } = drawConnectors(links, BOXES, { ...focus, ...(named && { named }) }, t);
    expect(labels.map(({ lines }) => lines[0])).toEqual([key]);
  },
);

it('does not draw a rejection under a later headline', () => {
  const nodes = new Set<SystemNode>(['client:a', 'client:b']);
  const listLabels = (named: SystemNode, ...links: SystemLink[]) =>
    drawConnectors(links, BOXES, { selected: 'client:b', named, nodes }, t).labels.map(
      ({ lines }) => lines[0],
    );
  expect(listLabels('client:a', write('a', 0, 1, 'rejected'), write('b', 0, 2))).toEqual(['b']);
  expect(listLabels('client:b', write('a', 0, 1, 'rejected'))).toEqual([]);
});

it('does not replace an action that has no room with an older one', () => {
  const focus = { selected: 'client:a' as const, nodes: new Set<SystemNode>(['client:a']) };
  const links = [write('a', 0, 1), write('a', 2, 2)];
  expect(drawConnectors(links, BOXES, focus, t, [], ({ to }) => to === 'partition:t-0').lines).toEqual([]);
});

it('omits an earlier line that another client’s label would lie on', () => {
  const links = [write('a', 0, 1), write('b', 0, 2)];
  expect(draw(...links).lines).toHaveLength(1);
  const focus = { selected: undefined, nodes: new Set(links.map(({ from }) => from)), afterSeq: 1 };
  const { lines, labels } = drawConnectors(links, BOXES, focus, t);
  expect(labels.map((label) => label.lines)).toEqual([['b']]);
  expect(lines.map(({ colour }) => colour)).toEqual(['text-2']);
});

it('draws every partition of one Send, although it took two requests', () => {
  expect(draw(write('a', 0, 1), write('a', 2, 2, 'delivered', 1005)).labels).toHaveLength(2);
  expect(draw(write('a', 0, 1), write('a', 2, 2)).labels).toHaveLength(1);
});

it('moves a label off the line of another message', () => {
  const { labels } = draw(write('a', 0, 1), write('b', 0, 1));
  expect(labels.at(-1)?.y).toBeGreaterThan(145);
});

it('keeps the labels of neighbouring connectors apart', () => {
  const [upper, lower] = draw(write('a', 0, 1, 'held'), write('b', 0, 2, 'held')).labels;
  expect(lower?.y).toBeGreaterThan((upper?.y ?? Number.NaN) + (upper?.height ?? 0));
});

it('adds up the rates of partitions that are drawn as their topic, and omits one that is scrolled away', () => {
  const rate = { perSecond: 2, unit: 'records', untilMs: 0 } as const;
  const { lines, labels } = draw(
    ...[1, 2, 3].map((partition) => ({ ...write('a', partition, partition), rate })),
  );
  expect(lines).toHaveLength(1);
  expect(labels.map((label) => label.lines)).toEqual([['4 records/s']]);
});

it('draws a lost ACK above the retry that followed it', () => {
  const link = write('a', 0, 1, 'deduplicated');
  const retry: SystemLink = {
    ...link,
    message: link.message && { ...link.message, previousOutcome: 'responseLost' },
  };
  expect(draw(retry).labels.map(({ lines }) => lines)).toEqual([
    ['ACK lost'],
    ['a', 'sent again', 'deduplicated'],
  ]);
  const boxes = { ...BOXES, [link.from]: { left: 0, right: 50, top: 100, bottom: 220 } };
  const cause = { kind: 'lostAck', node: link.from, producerId: 7, sequence: 0, isResent: true } as const;
  const { labels } = drawConnectors([retry], boxes, { selected: link.from, nodes: new Set([link.from]) }, t, [
    cause,
  ]);
  expect(labels.map(({ lines }) => lines.join(': '))).toEqual([
    '1. a sent: PID 7, sequence 0',
    '2. ACK lost',
    '3. a sent again: PID 7, sequence 0',
  ]);
});

it.each([
  ['EndTxn', 'COMMIT', 0, false],
  ['InitProducerId', 'COMMIT', 0, false],
  ['InitProducerId', 'ABORT', 0, false],
  ['InitProducerId', 'ABORT', 1, true],
])(
  'after %s, draws an earlier %s marker %i times (caused by it: %s)',
  (request, marker, count, isOfTakeover) => {
    const link = (
      kind: SystemLink['kind'],
      from: SystemNode,
      to: SystemNode,
      name: string,
      seq: number,
    ): SystemLink => ({
      kind,
      from,
      to,
      message: { from, to, name, seq, atMs: seq, outcome: 'delivered', isOfTakeover },
      rate: null,
    });
    const { labels } = drawConnectors(
      [
        link('marker', 'transaction:x', 'partition:t-0', marker, 1),
        link('request', 'client:a', 'transaction:x', request, 2),
      ],
      { ...BOXES, 'transaction:x': { left: 200, right: 500, top: 32, bottom: 60 } },
      { selected: 'client:a', nodes: new Set<SystemNode>(['client:a', 'transaction:x']) },
      t,
    );
    expect(labels.filter(({ lines }) => lines.includes(marker))).toHaveLength(count);
  },
);
