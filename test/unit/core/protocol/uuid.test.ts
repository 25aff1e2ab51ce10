import { expect, test } from 'vitest';
import { uuidFromBytes, uuidToBytes, ZERO_UUID } from '#core/protocol/uuid.ts';

test("converts UUIDs to and from Kafka's base64url form", () => {
  const bytes = Buffer.from('fedcba98765432100123456789abcdef', 'hex');
  expect(uuidFromBytes(bytes)).toBe('_ty6mHZUMhABI0VniavN7w');
  expect(uuidToBytes('_ty6mHZUMhABI0VniavN7w')).toEqual(bytes);
  expect(uuidToBytes(ZERO_UUID)).toEqual(Buffer.alloc(16));
  expect(uuidFromBytes(Buffer.concat([Buffer.alloc(3), bytes]), 3)).toBe('_ty6mHZUMhABI0VniavN7w');
});

test('rejects a string that does not decode to 16 bytes', () => {
  for (const text of ['', 'abc', `${ZERO_UUID}AA`]) expect(() => uuidToBytes(text)).toThrow(RangeError);
});
