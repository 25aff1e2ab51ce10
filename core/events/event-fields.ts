/**
 * The field types of event payloads. Each is a valibot schema, which validates events read from a log snapshot, with a
 * rule for exporting the field. A payload accepts only these types, so every string must be declared either as a
 * `name` or as one of the types that can hold record contents: `preview` and `freeText`.
 */
import * as v from 'valibot';
import { ERRORS } from '#core/protocol/errors.ts';

/** The limit of a string in the Kafka protocol. */
const STRING_LENGTH_MAX = 32_767;
const LIST_ITEMS_MAX = 10_000;
const NAMED_VALUES_MAX = 32;
const DATE_MS_MAX = 8_640_000_000_000_000;

/** The replacement of a text that may quote a record. */
const REDACTED_TEXT = '[redacted]';

/** Replaces record contents so that equal ones stay equal. */
export interface EventRedactor {
  redactPreview(preview: string): string;
  redactChecksum(checksum: number): number;
}

/** The context in which a field is exported. */
export interface ExportScope {
  /** Returns true if the export may contain a topic's record contents. Undefined stands for any topic. */
  readonly allowsContents: (topic: string | undefined) => boolean;
  /** Set if the record contents that are allowed must be replaced. */
  readonly redactor?: EventRedactor | undefined;
  /** The `topic` field of the nearest enclosing object that has one. */
  readonly topic?: string | undefined;
}

/** A schema with its export rule. */
export type Field<T = unknown> = v.GenericSchema<unknown, T> & {
  /** Returns a copy that has only declared fields, and record contents only if the scope allows them. */
  toExported(value: T, scope: ExportScope): T;
};

/** The fields of an object, by name. */
export type Fields = { readonly [name: string]: Field };

/** The type of an object with these fields. */
export type Struct<F extends Fields> = Readonly<v.InferOutput<v.ObjectSchema<F, undefined>>>;

/** Declares a field that never holds record contents and is always exported unchanged. */
export function metadata<T>(schema: v.GenericSchema<unknown, T>): Field<T> {
  return { ...schema, toExported: (value) => value };
}

const boundedString = v.pipe(v.string(), v.maxLength(STRING_LENGTH_MAX));

export const flag = metadata(v.boolean());
export const integer = metadata(v.pipe(v.number(), v.integer()));
export const decimal = metadata(v.pipe(v.number(), v.finite()));
/** Epoch ms within the range of `Date`. */
export const time = metadata(v.pipe(v.number(), v.minValue(-DATE_MS_MAX), v.maxValue(DATE_MS_MAX)));
/** An identifier, such as a topic, a client ID, a state or an error name. Always exported. */
export const name = metadata(boundedString);

/** Declares a record's key, value or header, or its start. It is exported as null without record contents. */
export function contentOf(lengthMax: number): Field<string | null> {
  return {
    ...v.nullable(v.pipe(v.string(), v.maxLength(lengthMax))),
    toExported(value, scope) {
      if (value === null || !scope.allowsContents(scope.topic)) return null;
      return scope.redactor?.redactPreview(value) ?? value;
    },
  };
}

/** Declares a text that may quote a record. It is exported as an empty string without record contents. */
export function textOf(lengthMax: number): Field<string> {
  return {
    ...v.pipe(v.string(), v.maxLength(lengthMax)),
    toExported(value, scope) {
      if (value === '' || !scope.allowsContents(scope.topic)) return '';
      return scope.redactor === undefined ? value.slice(0, lengthMax) : REDACTED_TEXT;
    },
  };
}

/** The start of a record's key, value or header. */
export const preview = contentOf(STRING_LENGTH_MAX);
/** A message or process output. */
export const freeText = textOf(STRING_LENGTH_MAX);

/** A checksum of records. Redaction replaces it, because short contents could be found from it by trying candidates. */
export const checksum: Field<number> = {
  ...integer,
  toExported: (value, scope) => scope.redactor?.redactChecksum(value) ?? value,
};

/** Declares an optional field that is derived from record contents, and is omitted from an export without them. */
export function ofContents<T>(field: Field<T>): ReturnType<typeof optional<T>> {
  const present = optional(field);
  return {
    ...present,
    toExported: (value, scope) =>
      scope.allowsContents(scope.topic) ? present.toExported(value, scope) : undefined,
  };
}

/** Declares a field with a fixed set of values. */
export function oneOf<const T extends string>(...options: readonly T[]): Field<T> {
  return metadata(v.picklist(options));
}

export function nullable<T>(field: Field<T>): Field<T | null> {
  return {
    ...v.nullable(field),
    toExported: (value, scope) => (value === null ? null : field.toExported(value, scope)),
  };
}

/** Declares a field that may be absent. A field that is added to an existing event must be, so that older snapshots stay valid. */
export function optional<T>(field: Field<T>): v.OptionalSchema<Field<T>, undefined> & Field<T | undefined> {
  return {
    ...v.optional(field),
    toExported: (value, scope) => (value === undefined ? undefined : field.toExported(value, scope)),
  };
}

/** Declares an array. An export keeps its first `itemsMax` items. */
export function list<T>(item: Field<T>, itemsMax = LIST_ITEMS_MAX): Field<readonly T[]> {
  return {
    ...v.pipe(v.array(item), v.maxLength(itemsMax)),
    toExported: (values, scope) => values.slice(0, itemsMax).map((value) => item.toExported(value, scope)),
  };
}

/** Declares an object. Undeclared fields are dropped, both when it is read and when it is exported. */
export function struct<const F extends Fields>(fields: F): Field<Struct<F>> {
  return {
    ...v.object(fields),
    toExported(value, outer) {
      const values: { readonly [name: string]: unknown } = value;
      const scope = typeof values['topic'] === 'string' ? { ...outer, topic: values['topic'] } : outer;
      const entries = Object.entries(fields)
        .filter(([key]) => values[key] !== undefined)
        .map(([key, field]) => [key, field.toExported(values[key], scope)]);
      return Object.fromEntries(entries) as Struct<F>;
    },
  };
}

/** Declares a dictionary of numbers and strings. A string is treated like a `preview` unless it is the name of a Kafka error or its key is among `names`. */
export function namedValues(declared: {
  readonly names: readonly string[];
  readonly checksums: readonly string[];
}): Field<{ readonly [name: string]: string | number | null | undefined }> {
  return {
    ...v.pipe(
      v.record(boundedString, v.nullish(v.union([boundedString, decimal]))),
      v.maxEntries(NAMED_VALUES_MAX),
    ),
    toExported: (values, scope) =>
      Object.fromEntries(
        Object.entries(values).map(([key, value]) => {
          if (typeof value === 'string' && !declared.names.includes(key) && !Object.hasOwn(ERRORS, value))
            return [key, preview.toExported(value, scope)];
          const isChecksum = typeof value === 'number' && declared.checksums.includes(key);
          return [key, isChecksum ? checksum.toExported(value, scope) : value];
        }),
      ),
  };
}
