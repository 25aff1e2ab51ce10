import avro from 'avsc';

/**
 * Limits on what one record decodes to. They grow with its size, because a null, an empty record and a field name take no bytes
 * in the data, and avsc trusts the item counts in it.
 */
const VALUES = { base: 1_000, perByte: 8, max: 200_000 };
const JSON_LENGTH = { base: 16_384, perByte: 256, max: 16 * 1024 * 1024 };
/** Compiling a schema cannot yield. */
const NESTED_TYPES_MAX = 10_000;

/** A larger decimal is shown as bytes. */
const DECIMAL_MAX = { bytes: 64, scale: 200 };
/** The parts of a name that avsc rejects. Registries still serve such schemas, with Korean field names or a hyphen in a namespace. */
const INVALID_IN_NAME = /[^\w.]|(?<=^|\.)\d/g;
const ESCAPED_IN_NAME = /__u([0-9a-f]{1,4})__/g;

let valuesLeft = 0;

const getLimit = ({ base, perByte, max }: typeof VALUES, bytes: Buffer): number =>
  Math.min(max, base + perByte * bytes.length);

function spendValues(count: number): void {
  valuesLeft -= count;
  if (!(valuesLeft >= 0)) throw new RangeError('too many Avro values');
}

/** Counts a value towards `VALUES`. It wraps the value in a one-field record, which has the same Avro encoding. */
class CountedValue extends avro.types.LogicalType {
  override _fromValue({ value }: { readonly value: unknown }): unknown {
    spendValues(1);
    return Buffer.isBuffer(value) ? `0x${value.toString('hex')}` : value;
  }
}

/** A decimal as text, because a number would round it. */
class Decimal extends avro.types.LogicalType {
  readonly #scale: number;

  constructor(schema: avro.Schema, options: object) {
    super(schema, options);
    this.#scale = Object(schema).scale ?? 0;
  }

  override _fromValue(bytes: unknown): unknown {
    const scale = this.#scale;
    if (
      !Buffer.isBuffer(bytes) ||
      bytes.length > DECIMAL_MAX.bytes ||
      !(scale >= 0 && scale <= DECIMAL_MAX.scale)
    )
      return bytes;
    const value = BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString('hex')}`));
    const digits = String(value < 0 ? -value : value).padStart(scale + 1, '0');
    return `${value < 0 ? '-' : ''}${scale > 0 ? `${digits.slice(0, -scale)}.${digits.slice(-scale)}` : digits}`;
  }
}

/** The read position that avsc passes to its types. */
interface Tap {
  pos: number;
  readLong(): number;
}

/** avsc does not declare the method that reads a type. */
const ArrayType = avro.types.ArrayType as unknown as new (
  schema: unknown,
  options: unknown,
) => avro.Type & { _read(tap: Tap): unknown };

/** Counts the first block of an array in advance, because avsc allocates it before reading any item. */
class CountedArray extends ArrayType {
  override _read(tap: Tap): unknown {
    const start = tap.pos;
    const count = Math.abs(tap.readLong());
    tap.pos = start;
    spendValues(count);
    return super._read(tap);
  }
}

const wrapCounted = (type: unknown) => ({
  type: 'record',
  logicalType: 'counted',
  fields: [{ name: 'value', type }],
});

/** Wraps every nested type in `CountedValue`, and drops defaults, which only schema evolution needs. */
function reviveSchema(key: string, value: unknown): unknown {
  if (key === 'items' || key === 'values') return wrapCounted(escapeNames(value));
  if (key === 'name' || key === 'namespace' || key === 'type') return escapeNames(value);
  if (key !== 'fields' || !Array.isArray(value)) return value;
  return value.map(({ name, type }) => ({ name, type: wrapCounted(type) }));
}

/** Escapes a name, or those in a union. */
function escapeNames(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(escapeNames);
  return typeof value === 'string'
    ? value.replace(INVALID_IN_NAME, (unit) => `__u${unit.charCodeAt(0).toString(16)}__`)
    : value;
}

/** Restores the names in a record or a union's branch. The keys of a map, which is a plain object, are data. */
function restoreNames(value: unknown): unknown {
  if (!(value instanceof Object) || Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype)
    return value;
  if (!Object.keys(value).some((key) => key.includes('__u'))) return value;
  const restore = (key: string) =>
    key.replace(ESCAPED_IN_NAME, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [restore(key), item]));
}

const unsupported = (): never => {
  throw new Error('Avro values are only decoded');
};

/** An Avro long that decodes to a string if a number would lose precision. */
const EXACT_LONG = avro.types.LongType.__with({
  fromBuffer(bytes: Buffer) {
    const value = bytes.readBigInt64LE();
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  },
  toBuffer: unsupported,
  fromJSON: unsupported,
  toJSON: unsupported,
  isValid: unsupported,
  compare: unsupported,
});

function substituteType(schema: unknown, options: unknown): avro.Type | undefined {
  const { type } = Object(schema);
  if (schema === 'long' || type === 'long') return EXACT_LONG;
  return type === 'array' ? new CountedArray(schema, options) : undefined;
}

/** Like `JSON.stringify`, but throws if the keys and strings exceed `lengthMax` characters. */
function stringifyBounded(decoded: unknown, lengthMax: number): string {
  let length = 0;
  return JSON.stringify(decoded, (key, value: unknown) => {
    length += key.length + (typeof value === 'string' ? value.length : 0);
    if (length > lengthMax) throw new RangeError('the Avro value is too long as JSON');
    return restoreNames(value);
  });
}

/**
 * Compiles an Avro schema to a function that returns a value as JSON, or throws if it does not match or is too large.
 * @param references The schemas that define the named types it uses, dependencies first.
 * @param budget The nested types and schema text that may still be compiled. It is reduced by those of this schema.
 * @throws If a schema is invalid or too large.
 */
export function createAvroDecoder(
  schema: string,
  references: readonly string[],
  budget = { typesLeft: NESTED_TYPES_MAX, charactersLeft: Infinity },
): (bytes: Buffer) => string {
  let typeCount = 0;
  const revive = (key: string, value: unknown): unknown => {
    if (key === 'type' || key === 'items' || key === 'values') {
      if (++typeCount > NESTED_TYPES_MAX || --budget.typesLeft < 0)
        throw new RangeError('too many Avro types');
    }
    return reviveSchema(key, value);
  };
  const options = {
    registry: {},
    logicalTypes: { counted: CountedValue, decimal: Decimal },
    typeHook: substituteType,
  };
  const compile = (text: string) => {
    budget.charactersLeft -= text.length;
    if (budget.charactersLeft < 0) throw new RangeError('too much Avro schema text');
    return avro.Type.forSchema(JSON.parse(text, revive), options);
  };
  for (const reference of references) compile(reference);
  const type = compile(schema);
  return (bytes) => {
    valuesLeft = getLimit(VALUES, bytes);
    return stringifyBounded(type.fromBuffer(bytes), getLimit(JSON_LENGTH, bytes));
  };
}
