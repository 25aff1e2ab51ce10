import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { APIS } from '#core/protocol/api-registry.ts';
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored, requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import type { Codec } from '#core/protocol/schema/compile.ts';
import { compileStruct, getDefaultValue } from '#core/protocol/schema/compile.ts';
import type { Field, Shape } from '#core/protocol/schema/field.ts';
import { array, string, struct } from '#core/protocol/schema/field.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import { GroupMetadataKey, GroupMetadataValue } from '#core/protocol/stored/group-metadata.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import { isPresent, shapeArbitrary, toDecodedForm } from '../support/protocol/schema-arbitrary.ts';

interface Message {
  readonly name: string;
  readonly shape: Shape;
  readonly version: number;
  readonly codec: Codec;
}

const STORED: readonly StoredDefinition[] = [
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
  GroupMetadataKey,
  GroupMetadataValue,
  OffsetCommitKey,
  OffsetCommitValue,
  TransactionLogKey,
  TransactionLogValue,
];

function listVersions([min, max]: readonly [number, number]): number[] {
  return Array.from({ length: max - min + 1 }, (_, i) => min + i);
}

/** Every message at every version. */
const MESSAGES: readonly Message[] = APIS.flatMap((api) =>
  listVersions(api.versions).flatMap((version): Message[] => [
    {
      name: `${api.name} request v${version}`,
      shape: api.request,
      version,
      codec: requestCodec(api, version) as Codec,
    },
    {
      name: `${api.name} response v${version}`,
      shape: api.response,
      version,
      codec: responseCodec(api, version) as Codec,
    },
  ]),
);

function encode(codec: Codec, value: unknown): Buffer {
  const writer = new ByteWriter();
  codec.write(writer, value);
  return writer.toBuffer();
}

describe('message codecs', () => {
  test(`round-trip all ${MESSAGES.length} (message, version) pairs`, async () => {
    for (const { name, shape, version, codec } of MESSAGES) {
      await fc.assert(
        fc.property(shapeArbitrary(shape, version), (value) => {
          const bytes = encode(codec, value);
          const reader = new ByteReader(bytes);
          const decoded = codec.read(reader);
          if (reader.remaining !== 0) throw new Error(`${name}: ${reader.remaining} bytes left`);
          const expected = toDecodedForm(shape, version, value);
          if (!isDeepStrictEqual(decoded, expected))
            expect({ name, value: decoded }).toEqual({ name, value: expected });
          if (!encode(codec, decoded).equals(bytes))
            throw new Error(`${name}: encodes differently the second time`);
        }),
        { numRuns: 15 },
      );
    }
  });

  test('round-trip stored messages with their version prefix', async () => {
    for (const definition of STORED) {
      for (const version of listVersions(definition.versions)) {
        await fc.assert(
          fc.property(shapeArbitrary(definition.shape, version), (value) => {
            const bytes = encodeStored(definition, version, value);
            expect(bytes.readInt16BE(0)).toBe(version);
            const expected = { version, value: toDecodedForm(definition.shape, version, value) };
            expect(decodeStored(definition, bytes)).toEqual(expected);
          }),
          { numRuns: 10 },
        );
      }
    }
  });

  test('return a value or throw DecodeError for random bytes', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...MESSAGES), fc.uint8Array({ maxLength: 200 }), ({ codec }, bytes) => {
        tryDecode(codec, Buffer.from(bytes));
      }),
      { numRuns: 3000 },
    );
  });

  test('return a value or throw DecodeError for corrupt or truncated messages', async () => {
    const message = fc
      .constantFrom(...MESSAGES)
      .chain((found) => shapeArbitrary(found.shape, found.version).map((value) => ({ ...found, value })));
    await fc.assert(
      fc.property(message, fc.nat(), fc.nat(255), fc.nat(), ({ codec, value }, at, byte, cut) => {
        const bytes = encode(codec, value);
        if (bytes.length === 0) return;
        bytes[at % bytes.length] = byte;
        tryDecode(codec, bytes);
        tryDecode(codec, bytes.subarray(0, cut % bytes.length));
      }),
      { numRuns: 3000 },
    );
  });
});

function tryDecode(codec: Codec, bytes: Buffer): void {
  try {
    codec.read(new ByteReader(bytes));
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
}

/** A field that is absent from a version, and its path through the enclosing arrays and structs. */
interface AbsentField {
  readonly path: readonly string[];
  readonly field: Field;
}

function findAbsentFields(shape: Shape, version: number, path: readonly string[] = []): AbsentField[] {
  return Object.entries(shape).flatMap(([name, field]): AbsentField[] => {
    const here = [...path, name];
    if (!isPresent(field.options, version)) return [{ path: here, field }];
    const inner = field.type.kind === 'array' ? field.type.of.type : field.type;
    return inner.kind === 'struct' ? findAbsentFields(inner.shape, version, here) : [];
  });
}

/** Builds a message with `value` at `path` and defaults everywhere else. */
function withValueAt(shape: Shape, path: readonly string[], value: unknown): { [name: string]: unknown } {
  const row = Object.fromEntries(
    Object.entries(shape).map(([name, field]) => [name, getDefaultValue(field)]),
  );
  for (const [name, field] of Object.entries(shape)) {
    // As in Kafka, a non-nullable field can have a null default.
    if (row[name] === null && field.options.nullable === undefined) row[name] = Buffer.alloc(0);
  }
  const [name, ...rest] = path;
  const type = shape[name as string]?.type;
  if (type === undefined) return row;
  if (rest.length === 0) row[name as string] = value;
  else if (type.kind === 'struct') row[name as string] = withValueAt(type.shape, rest, value);
  else if (type.kind === 'array' && type.of.type.kind === 'struct') {
    row[name as string] = [withValueAt(type.of.type.shape, rest, value)];
  }
  return row;
}

function createNonDefaultValue(field: Field): unknown {
  const { type } = field;
  switch (type.kind) {
    case 'bool':
      return getDefaultValue(field) !== true;
    case 'string':
      return 'something';
    case 'uuid':
      return 'AAAAAAAAAAAAAAAAAAAAAQ';
    case 'bytes':
    case 'records':
      return Buffer.from('something');
    case 'array':
      return [createNonDefaultValue(type.of)];
    case 'struct': {
      const [name, inner] = Object.entries(type.shape)[0] as [string, Field];
      return { [name]: createNonDefaultValue(inner) };
    }
    default:
      return 77;
  }
}

describe('encoding a field that the version does not support', () => {
  test('throws an error that names the field, unless the field is ignorable', () => {
    let rejected = 0;
    let dropped = 0;
    for (const { name, shape, version, codec } of MESSAGES) {
      for (const { path, field } of findAbsentFields(shape, version)) {
        const value = withValueAt(shape, path, createNonDefaultValue(field));
        if (field.options.ignorable === true) {
          dropped++;
          expect(encode(codec, value), name).toEqual(
            encode(codec, withValueAt(shape, path, getDefaultValue(field))),
          );
        } else {
          rejected++;
          expect(() => encode(codec, value), name).toThrow(`cannot carry ${path.at(-1)}`);
        }
        encode(codec, withValueAt(shape, path, getDefaultValue(field)));
      }
    }
    expect(rejected).toBeGreaterThan(50);
    expect(dropped).toBeGreaterThan(100);
  });
});

describe('default values', () => {
  test('are immutable, because decoded messages share them', () => {
    const shape = struct({ topics: array(string(), { since: 1 }) }).type;
    if (shape.kind !== 'struct') throw new Error('not a struct');
    const codec = compileStruct(shape.shape, 0, false);
    const row = codec.read(new ByteReader(Buffer.alloc(0))) as { topics: string[] };
    expect(row).toEqual({ topics: [] });
    expect(() => row.topics.push('x')).toThrow(TypeError);
  });
});
