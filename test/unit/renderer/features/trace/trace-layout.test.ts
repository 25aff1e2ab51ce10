import { describe, expect, it } from 'vitest';
import type { TraceNode } from '#core/lab-api/views/trace-views.ts';
import {
  findRelatedNodes,
  layoutTrace,
  TRACE_COLUMNS,
} from '../../../../../renderer/features/trace/trace-layout.ts';

function createNode(id: string, overrides: Partial<TraceNode> = {}): TraceNode {
  return {
    id,
    column: 'process',
    phase: 'start',
    atMs: 0,
    lastAtMs: null,
    count: 1,
    description: { key: 'process.paused', params: { process: 'A' } },
    tone: 'normal',
    causes: [],
    bytes: [],
    process: null,
    topicPartition: null,
    ...overrides,
  };
}

const NODES = [
  createNode('call'),
  createNode('frame', { column: 'requests', phase: 'write', causes: ['call'] }),
  createNode('batch', { column: 'partition', phase: 'write', causes: ['frame'] }),
  createNode('state', { column: 'coordinator', phase: 'write', causes: ['frame'] }),
  createNode('marker', { column: 'partition', phase: 'end', causes: ['batch', 'state'] }),
  createNode('other'),
];

const STATE_TEXT =
  'The coordinator writes state Ongoing (producer ID 1, epoch 0, 2 partitions) to __transaction_state-17 at offset 5.';
const getText = ({ id }: TraceNode) => (id === 'state' ? STATE_TEXT : id);

describe('the trace layout', () => {
  it('places each node on its own row, in order', () => {
    const { boxes } = layoutTrace(NODES, 1000, getText);
    const tops = boxes.map(({ y }) => y);
    expect(tops).toEqual([...tops].sort((a, b) => a - b));
    expect(new Set(tops).size).toBe(NODES.length);
  });

  it('keeps the columns in order and within the width', () => {
    const { columns, width } = layoutTrace(NODES, 1000, getText);
    expect(columns.map(({ column }) => column)).toEqual(TRACE_COLUMNS);
    expect(width).toBeLessThanOrEqual(1000);
  });

  it('overflows a container that is too narrow', () => {
    expect(layoutTrace(NODES, 300, getText).width).toBeGreaterThan(300);
  });

  it('gives each node the lines that its text needs, without overlapping nodes', () => {
    const [wide, narrow] = [layoutTrace(NODES, 1200, getText), layoutTrace(NODES, 860, getText)];
    expect(wide.boxes.map(({ lineCount }) => lineCount)).toEqual([2, 2, 2, 5, 2, 2]);
    expect(narrow.boxes[3]?.lineCount).toBeGreaterThan(5);
    for (const { boxes } of [wide, narrow])
      for (const [i, box] of boxes.entries())
        expect(box.y).toBeGreaterThan(i === 0 ? 0 : (boxes[i - 1]?.y ?? 0) + (boxes[i - 1]?.height ?? 0));
  });

  it('draws an edge from each cause that is in the trace', () => {
    const { edges } = layoutTrace(
      [...NODES, createNode('late', { causes: ['gone', 'call'] })],
      1000,
      getText,
    );
    expect(edges.map(({ from, to }) => `${from} ${to}`)).toEqual([
      'call frame',
      'frame batch',
      'frame state',
      'batch marker',
      'state marker',
      'call late',
    ]);
  });

  it('starts each phase once', () => {
    expect(layoutTrace(NODES, 1000, getText).phases.map(({ phase }) => phase)).toEqual([
      'start',
      'write',
      'end',
    ]);
  });

  it('leaves room for the label of a phase above its first node', () => {
    const { phases, boxes } = layoutTrace(NODES, 1000, getText);
    for (const { phase, y } of phases)
      expect(boxes.find(({ node }) => node.phase === phase)?.y).toBeGreaterThanOrEqual(y + 18);
  });

  it('relates a node only to its transitive causes and effects', () => {
    expect([...findRelatedNodes(NODES, 'batch')].sort()).toEqual(['batch', 'call', 'frame', 'marker']);
    expect(findRelatedNodes(NODES, null).size).toBe(0);
  });
});
