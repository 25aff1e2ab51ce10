import { describe, expect, it } from 'vitest';
import { layoutStateMap } from '../../../../../renderer/features/transactions/state-map-layout.ts';
import { buildZombieRun } from '../../../../support/lab/zombie-run.ts';
import { buildTransactionViews } from '../../../../support/lab/zombie-views.ts';

const transactionsAtStep = (step: number) =>
  buildTransactionViews({ run: buildZombieRun(2), step, startedAtMs: 0 });

describe('the transaction state diagram', () => {
  it('places each transactional ID in the box for its state', () => {
    const { boxes } = layoutStateMap(transactionsAtStep(2), 900, 4);
    expect(boxes.filter((box) => box.ids.length > 0).map((box) => box.state)).toEqual(['Ongoing']);
  });

  it('shows Dead only while a transactional ID is in that state', () => {
    const dead = transactionsAtStep(2).map((transaction) => ({ ...transaction, state: 'Dead' }));
    expect(layoutStateMap(transactionsAtStep(2), 900, 4).boxes.map((box) => box.state)).not.toContain('Dead');
    expect(layoutStateMap(dead, 900, 4).boxes.map((box) => box.state)).toContain('Dead');
  });

  it("keeps every box within the diagram's bounds", () => {
    const { boxes, height } = layoutStateMap(transactionsAtStep(4), 640, 4);
    expect(boxes.every((box) => box.x + box.width <= 640 && box.y + box.height <= height)).toBe(true);
  });
});
