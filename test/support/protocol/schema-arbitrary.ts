/** fast-check generators for any wire schema, and the values expected after decoding. */
import * as fc from 'fast-check';
import { getDefaultValue } from '#core/protocol/schema/compile.ts';
import type { Field, FieldOptions, Shape } from '#core/protocol/schema/field.ts';

type Row = { [name: string]: unknown };

/** Returns whether a field exists in a version. */
export function isPresent({ since, until }: FieldOptions, version: number): boolean {
  return version >= (since ?? 0) && version <= (until ?? Number.POSITIVE_INFINITY);
}

/** Returns whether a field may be null in a version. */
export function isNullable({ nullable }: FieldOptions, version: number): boolean {
  return nullable === true || (nullable !== undefined && version >= nullable);
}

const INTEGERS = {
  int8: fc.integer({ min: -128, max: 127 }),
  int16: fc.integer({ min: -32768, max: 32767 }),
  uint16: fc.integer({ min: 0, max: 65535 }),
  int32: fc.integer(),
  exactInt64: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  int64: fc.oneof(fc.maxSafeInteger(), fc.constantFrom(Infinity, -Infinity)),
} as const;

function typeArbitrary(field: Field, version: number): fc.Arbitrary<unknown> {
  const { type } = field;
  switch (type.kind) {
    case 'bool':
      return fc.boolean();
    case 'float64':
      return fc.double();
    case 'uuid':
      return fc
        .uint8Array({ minLength: 16, maxLength: 16 })
        .map((bytes) => Buffer.from(bytes).toString('base64url'));
    case 'string':
      return fc.string({ unit: 'grapheme', maxLength: 20 });
    case 'bytes':
    case 'records':
      return fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes));
    case 'array':
      return fc.array(fieldArbitrary(type.of, version), { maxLength: 3 });
    case 'struct':
      return shapeArbitrary(type.shape, version);
    default:
      return INTEGERS[type.kind];
  }
}

function fieldArbitrary(field: Field, version: number): fc.Arbitrary<unknown> {
  const value = typeArbitrary(field, version);
  return isNullable(field.options, version) ? fc.option(value) : value;
}

/** Generates any value that this version of the message can encode. */
export function shapeArbitrary(shape: Shape, version: number): fc.Arbitrary<Row> {
  const fields: { [name: string]: fc.Arbitrary<unknown> } = {};
  for (const [name, field] of Object.entries(shape)) {
    if (isPresent(field.options, version)) fields[name] = fieldArbitrary(field, version);
  }
  return fc.record(fields);
}

/** Returns the expected result of decoding a value. Fields absent from the version take their defaults. */
export function toDecodedForm(shape: Shape, version: number, value: Row): Row {
  const row: Row = {};
  for (const [name, field] of Object.entries(shape)) {
    row[name] = isPresent(field.options, version)
      ? toDecodedField(field, version, value[name])
      : getDefaultValue(field);
  }
  return row;
}

function toDecodedField(field: Field, version: number, value: unknown): unknown {
  const { type } = field;
  if (value === null) return null;
  if (type.kind === 'array')
    return (value as unknown[]).map((inner) => toDecodedField(type.of, version, inner));
  if (type.kind === 'struct') return toDecodedForm(type.shape, version, value as Row);
  return value;
}
