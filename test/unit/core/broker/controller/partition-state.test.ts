import { describe, expect, test } from 'vitest';
import {
  changePartition,
  createPartitionState,
  type ElectionRules,
  type PartitionChange,
  type PartitionState,
} from '#core/broker/controller/partition-state.ts';
import { placeReplicas } from '#core/broker/controller/replica-placement.ts';

const NEW = createPartitionState([1, 2, 3], () => true);

/** Applies a change while only the `active` brokers are unfenced. */
function change(
  state: PartitionState,
  active: readonly number[],
  options: PartitionChange & Partial<ElectionRules> = {},
): PartitionState {
  const rules = { minIsr: 2, isElrEnabled: true, allowsUncleanElection: false, ...options };
  return changePartition(state, options, { ...rules, isActive: (id) => active.includes(id) });
}

describe('a partition change', () => {
  test('returns the same state if nothing changes', () => {
    expect(change(NEW, [1, 2, 3])).toBe(NEW);
  });

  test('raises the leader epoch only if the leader changes', () => {
    expect(change(NEW, [1, 2])).toMatchObject({ leader: 1, isr: [1, 2], leaderEpoch: 0, partitionEpoch: 1 });
    expect(change(NEW, [2, 3])).toMatchObject({ leader: 2, isr: [2, 3], elr: [], leaderEpoch: 1 });
  });

  test('elects a replica that left while the ISR was below its minimum, and no other', () => {
    const offline = change(change(change(NEW, [1, 2]), [1]), []);
    expect(offline).toMatchObject({ leader: -1, isr: [], elr: [2, 1] });
    expect(change(offline, [3]).leader).toBe(-1);
    expect(change(offline, [2, 3])).toMatchObject({ leader: 2, isr: [2], elr: [1] });
  });

  test('after unclean shutdowns, waits for the remaining eligible replica and then elects the last leader', () => {
    const offline = change(change(change(NEW, [1, 2]), [1]), []);
    const waiting = change(offline, [1, 3], { uncleanBroker: 1 });
    expect(waiting).toMatchObject({ leader: -1, elr: [2] });
    expect(change(waiting, [1, 2, 3], { uncleanBroker: 2 })).toMatchObject({ leader: 1, isr: [1], elr: [] });
  });

  test.each<Parameters<typeof change>[2]>([{ election: 'unclean' }, { allowsUncleanElection: true }])(
    'elects an out-of-sync replica with %j',
    (options) => {
      const offline = change(change(NEW, [1, 2]), []);
      expect(change(offline, [3], options)).toMatchObject({ leader: 3, isr: [3], elr: [] });
    },
  );

  test('keeps the last member in the ISR if eligible leader replicas are disabled', () => {
    const options = { isElrEnabled: false };
    expect(change(change(NEW, [1], options), [], options)).toMatchObject({ leader: -1, isr: [1], elr: [] });
  });

  test('elects the preferred replica only on request and from the ISR', () => {
    const moved = change(NEW, [2, 3]);
    expect(change(moved, [1, 2, 3], { election: 'preferred' }).leader).toBe(2);
    const rejoined = change(moved, [1, 2, 3], { isr: [2, 3, 1] });
    expect([rejoined.leader, change(rejoined, [1, 2, 3], { election: 'preferred' }).leader]).toEqual([2, 1]);
  });
});

test('placement spreads leaders and first followers evenly, and puts fenced brokers last', () => {
  const placed = [0, 1, 2, 3, 4, 5].map((i) =>
    placeReplicas(i, 3, { active: [1, 2, 3], fenced: [] }).join(''),
  );
  expect(placed).toEqual(['123', '231', '312', '132', '213', '321']);
  expect(placeReplicas(1, 3, { active: [2, 3], fenced: [1] })).toEqual([3, 2, 1]);
});
