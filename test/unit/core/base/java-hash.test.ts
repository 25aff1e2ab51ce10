import { describe, expect, test } from 'vitest';
import {
  coordinatorPartition,
  hashSetCopyCapacity,
  javaStringHash,
  toHashMapOrder,
  toTimelineHashMapOrder,
} from '#core/base/java-hash.ts';
import { javaUuidHash } from '#core/protocol/uuid.ts';

const memberIds = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `member-${(i * 7919) % 1000}`);
const numbers = (ids: readonly string[]): number[] => ids.map((id) => Number(id.slice('member-'.length)));

/** Expected values were produced by Java 17. */
describe('Java-compatible hashing', () => {
  test('matches hashCode() for strings and UUIDs', () => {
    expect(javaStringHash('orders')).toBe(-1008770331);
    expect(javaUuidHash('AAAAAAAAAAAAAAAAAAAAAQ')).toBe(1);
    expect(javaUuidHash('vbTZMLUlQrCTVbrFq0cW8g')).toBe(813905847);
    expect(javaUuidHash('Zm9vYmFyYmF6cXV4MTIzNA')).toBe(1281248079);
  });

  test('maps a hash of Integer.MIN_VALUE to coordinator partition 0', () => {
    expect(javaStringHash('polygenelubricants')).toBe(-2147483648);
    expect(coordinatorPartition('polygenelubricants', 50)).toBe(0);
  });

  test.each([
    [3, [919, 838, 0]],
    [12, [352, 919, 595, 271, 838, 0, 514, 190, 757, 109, 433, 676]],
    [13, [352, 595, 271, 28, 190, 919, 838, 0, 514, 757, 109, 433, 676]],
  ])('matches the iteration order of a HashMap of %i strings', (count, order) => {
    expect(numbers(toHashMapOrder(memberIds(count), javaStringHash))).toEqual(order);
  });

  test.each([
    [3, [919, 0, 838]],
    [6, [595, 919, 0, 676, 757, 838]],
    [13, [433, 919, 595, 0, 28, 514, 190, 676, 109, 271, 757, 352, 838]],
  ])("matches the iteration order of Kafka's TimelineHashMap of %i strings", (count, order) => {
    expect(numbers(toTimelineHashMapOrder(memberIds(count), javaStringHash))).toEqual(order);
  });

  test('uses the larger capacity of a copy-constructed HashSet', () => {
    const partitions = Array.from({ length: 12 }, (_, i) => (i * 37) % 97);
    const order = [0, 65, 37, 5, 74, 42, 14, 79, 51, 19, 88, 28];
    expect(toHashMapOrder(partitions, (partition) => partition, hashSetCopyCapacity(12))).toEqual(order);
    expect(hashSetCopyCapacity(24)).toBe(64);
  });
});
