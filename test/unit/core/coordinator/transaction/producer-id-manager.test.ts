import { expect, test } from 'vitest';
import {
  PRODUCER_ID_BLOCK_SIZE,
  ProducerIdManager,
} from '#core/coordinator/transaction/producer-id-manager.ts';
import { InMemoryProducerIds } from '../../../../support/coordinator/transaction-harness.ts';

test('allocates consecutive producer IDs across blocks', () => {
  const ids = new ProducerIdManager(new InMemoryProducerIds());
  const allocated = Array.from({ length: 2 * PRODUCER_ID_BLOCK_SIZE + 1 }, () => ids.next());
  expect(allocated[0]).toBe(1000);
  expect(allocated.at(-1)).toBe(1000 + 2 * PRODUCER_ID_BLOCK_SIZE);
  expect(new Set(allocated).size).toBe(allocated.length);
});

test('never reuses a producer ID after a restart (INV-05)', () => {
  const allocator = new InMemoryProducerIds();
  const seen = new Set<number | undefined>();
  let count = 0;
  for (let run = 0; run < 5; run++) {
    const ids = new ProducerIdManager(allocator);
    for (let i = 0; i < run * 700; i++, count++) seen.add(ids.next());
  }
  expect(seen.size).toBe(count);
});

test('reserves a block on the first allocation', () => {
  const allocator = new InMemoryProducerIds();
  const ids = new ProducerIdManager(allocator);
  expect(allocator.next).toBe(1000);
  ids.next();
  expect(allocator.next).toBe(2000);
});

test('returns undefined until a block is available', () => {
  const allocator = new InMemoryProducerIds();
  allocator.isAvailable = false;
  const ids = new ProducerIdManager(allocator);
  expect(ids.next()).toBeUndefined();
  allocator.isAvailable = true;
  expect(ids.next()).toBe(1000);
});
