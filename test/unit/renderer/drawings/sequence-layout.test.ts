import { expect, it } from 'vitest';
import { findSpans, placeItems } from '../../../../renderer/drawings/sequence/sequence-layout.ts';
import { SequenceLab } from '../../../support/lab/sequence-lab.ts';

it('places the state that follows a marker beside it, unless another state is there', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ transactionalId: 'pay' });
  for (const value of ['A', 'B']) {
    await lab.run(producer, 'begin');
    await lab.send(producer, value);
    await lab.run(producer, 'commit');
  }
  const view = await lab.view(producer);
  const placed = placeItems(view);
  const index = placed.findIndex(({ item }) => item.kind === 'marker');
  expect(placed[index + 1]).toMatchObject({ item: { kind: 'state' }, row: placed[index]?.row });

  // After a broker restart, no response separates the prepared state from its marker.
  const items = view.items.filter(({ kind }) => kind === 'state' || kind === 'marker');
  const notes = placeItems({ ...view, items }).filter(({ shape }) => shape === 'note');
  expect(notes.filter(({ row }, i) => row < (notes[i - 1]?.endRow ?? 1))).toEqual([]);
});

it.each([1, 2] as const)(
  'lays out a killed transaction without overlaps (transaction.version %i)',
  async (version) => {
    const lab = await SequenceLab.start(version, 2);
    const producer = await lab.startProducer({ transactionalId: 'pay' });
    await lab.run(producer, 'begin');
    await lab.addFault('Produce', { kind: 'loseResponse' });
    await lab.send(producer, 'A', 'B', 'C', 'D');
    await lab.sim.settle(producer.kill());
    const view = await lab.view(producer);
    const placed = placeItems(view);
    const cells = placed.flatMap(({ shape, from, to, row, endRow }) =>
      [0, 1, 2]
        .filter((column) => column >= Math.min(from, to) && (shape === 'note' || column < Math.max(from, to)))
        .flatMap((column) => Array.from({ length: endRow - row }, (_, i) => `${row + i} ${column}`)),
    );
    expect(cells).toEqual([...new Set(cells)]);
    expect(findSpans(placed, view)).toMatchObject([
      { kind: 'transaction', lifeline: 2, endRow: null },
      { kind: 'waiting', lifeline: 0 },
      { kind: 'down', lifeline: 0, endRow: null },
    ]);
  },
);
