import { describe, expect, it } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { createExportScope, formatTimelineLine, toTimelineLine } from '#core/snapshot/archive/timeline.ts';

const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
const ENVELOPE = { seq: 1, atMs: 1000 };
const HIDDEN = { key: null, value: null };

function createProduceEvent(records: { readonly [topic: string]: object }) {
  const batch = { partition: 0, baseSequence: 0, lastSequence: 0, recordCount: 1, crc: 7 };
  const data = {
    frame: 1,
    connection: 1,
    clientId: 'p1',
    api: 'Produce',
    transactionalId: null,
    groupId: null,
    producerId: -1,
    producerEpoch: -1,
    partitions: ['orders-0', 'other-0'],
    batches: Object.entries(records).map(([topic, record]) => ({ ...batch, topic, records: [record] })),
  };
  return { ...ENVELOPE, type: 'frame.received', data };
}

function exportEvent(event: object, selection: Partial<SnapshotSelection>): unknown {
  const scope = createExportScope({ ...EVERYTHING, ...selection });
  const lookups = { findProcessId: () => null, findPackets: () => undefined };
  return JSON.parse(formatTimelineLine(event as AnyEvent, scope, lookups));
}

describe('an exported event', () => {
  const orders = { key: 'o-1', value: '40' };
  const produce = createProduceEvent({ orders, other: { key: 'x', value: 'y' } });
  const output = { ...ENVELOPE, type: 'process.output', data: { process: 'p1', text: 'sent o-1' } };

  it('keeps its record contents in a full export', () => {
    for (const event of [produce, output]) expect(exportEvent(event, {})).toEqual(event);
  });

  it('keeps only its structure without logs and requests, and stays valid', () => {
    const exported = exportEvent(produce, { parts: ['timeline'] });
    expect(toTimelineLine(exported)).toEqual(createProduceEvent({ orders: HIDDEN, other: HIDDEN }));
  });

  it('keeps only the contents that belong to a selected topic', () => {
    expect(exportEvent(produce, { topics: ['orders'] })).toEqual(
      createProduceEvent({ orders, other: HIDDEN }),
    );
    expect(exportEvent(output, { topics: ['orders'] })).toMatchObject({ data: { text: '' } });
  });

  it('applies the same rule to the event of a separate broker', () => {
    const wrap = ({ type, data }: typeof produce) => ({
      ...ENVELOPE,
      type: 'scenario.brokerReported',
      data: { type, data },
    });
    expect(toTimelineLine(exportEvent(wrap(produce), { parts: ['timeline'] }))).toEqual(
      wrap(createProduceEvent({ orders: HIDDEN, other: HIDDEN })),
    );
  });

  it('has no undeclared fields', () => {
    expect(exportEvent({ ...output, extra: 1, data: { ...output.data, extra: 1 } }, {})).toEqual(output);
  });
});

describe('a stored event', () => {
  const event = { ...ENVELOPE, type: 'topic.deleted', data: { topic: 'orders' } };

  it('loses its unknown fields', () => {
    expect(toTimelineLine({ ...event, extra: 1, data: { ...event.data, extra: 1 } })).toEqual(event);
  });

  it.each([
    ['an unknown type', { type: 'topic.renamed' }],
    ['the name of an object property as its type', { type: 'constructor' }],
    ['a missing field', { data: {} }],
    ['a field of the wrong type', { data: { topic: null } }],
    ['an oversized string', { data: { topic: 'x'.repeat(32_768) } }],
    ['a time outside the range of Date', { atMs: 1e300 }],
  ])('is invalid with %s', (_, change) => {
    expect(toTimelineLine({ ...event, ...change })).toBeUndefined();
  });
});

it('stores the state of a paused process as "frozen"', () => {
  const data = { process: 'p1', state: 'paused', exitCode: null, signal: null };
  const event = { ...ENVELOPE, type: 'process.stateChanged', data };
  const stored = exportEvent(event, {});
  expect(stored).toMatchObject({ data: { state: 'frozen' } });
  expect(toTimelineLine(stored)).toEqual(event);
});
