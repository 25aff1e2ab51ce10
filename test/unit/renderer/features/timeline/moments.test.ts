import { describe, expect, it } from 'vitest';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { listMoments } from '../../../../../renderer/features/timeline/moments.ts';
import { drawMoments } from '../../../../../renderer/features/timeline/timeline-strip.ts';

type Mark = Extract<TimelineItem, { kind: 'append' }>['mark'];

const PRODUCER = { producerId: 1, producerEpoch: 0 };

function append(seq: number, atMs: number, mark: Mark, topic = 'orders'): TimelineItem {
  const batch = { topic, partition: seq, baseOffset: 0, lastOffset: 0 };
  return { kind: 'append', seq, atMs, mark, ...batch, ...PRODUCER };
}

function state(seq: number, atMs: number, name: string): TimelineItem {
  const transaction = { transactionalId: 'a', producerId: 1, epoch: 0 };
  return { kind: 'state', seq, atMs, state: name, ...transaction };
}

const summarise = (items: readonly TimelineItem[]) =>
  listMoments(items).map(({ kind, item, seq }) => `${kind} ${item.seq}-${seq}`);

describe('listMoments', () => {
  it('divides a fast transaction into its write and its commit', () => {
    const items = [
      state(1, 0, 'Ongoing'),
      append(2, 1, 'transactional'),
      append(3, 1, 'transactional'),
      state(4, 2, 'PrepareCommit'),
      append(5, 3, 'marker-commit'),
      append(6, 3, 'marker-commit'),
      append(7, 4, 'plain', '__transaction_state'),
      state(8, 4, 'CompleteCommit'),
    ];
    expect(summarise(items)).toEqual(['step 2-3', 'outcome 5-8']);
  });

  it('stops at PrepareCommit if the markers are late', () => {
    expect(summarise([state(1, 0, 'PrepareCommit'), append(2, 5000, 'marker-commit')])).toEqual([
      'prelude 1-1',
      'outcome 2-2',
    ]);
  });

  it('divides a continuous stream of writes', () => {
    const items = [1, 2, 3, 4, 5, 6].map((seq) => append(seq, seq * 100, 'plain'));
    expect(summarise(items)).toEqual(['step 1-3', 'step 4-6']);
  });
});

describe('drawMoments', () => {
  it('draws one path per colour, and one mark per pixel and shape', () => {
    const items: TimelineItem[] = [
      append(100, 0, 'plain'),
      append(101, 1000, 'plain'),
      {
        kind: 'fault',
        seq: 200,
        atMs: 2000,
        action: 'loseResponse',
        api: 'Produce',
        clientId: 'a',
      },
      append(300, 3000, 'marker-commit'),
    ];
    expect(drawMoments(listMoments(items), { start: 0, end: 1000, width: 100 })).toEqual([
      { colour: 'text-3', d: 'M10 14m0-3v6' },
      { colour: 'status-open', d: 'M20 14v-6l-3-5h6l-3 5' },
      { colour: 'status-committed', d: 'M30 14m0-7v14' },
    ]);
  });
});
