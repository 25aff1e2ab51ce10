/**
 * Compares the message schemas with Kafka's JSON definitions. `npm run test:kafka` extracts them from Kafka's jars
 * and passes their directory in KAFKA_MESSAGE_DEFINITIONS.
 */
import { describe, expect, test } from 'vitest';
import { APIS } from '#core/protocol/api-registry.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { isFlexible } from '#core/protocol/schema/codec.ts';
import { getDefaultValue } from '#core/protocol/schema/compile.ts';
import type { Field, Shape } from '#core/protocol/schema/field.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import { GroupMetadataKey, GroupMetadataValue } from '#core/protocol/stored/group-metadata.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import {
  includesVersion,
  type KafkaField,
  type KafkaMessage,
  parseVersionRange,
  readDefinitions,
} from '../../../support/protocol/kafka-definitions.ts';
import { isNullable, isPresent } from '../../../support/protocol/schema-arbitrary.ts';

const directory = process.env['KAFKA_MESSAGE_DEFINITIONS'];
const definitions = directory === undefined ? new Map<string, KafkaMessage>() : readDefinitions(directory);

/** A field's wire properties in one message version. */
interface Row {
  readonly path: string;
  readonly type: string;
  readonly nullable: boolean;
  readonly tag: number | null;
  readonly default: string;
  readonly ignorable: boolean;
}

/** Orders fields as on the wire: untagged fields in declaration order, then tagged fields by tag. */
function sortByWireOrder(rows: readonly (readonly Row[])[]): Row[] {
  const tagOf = (group: readonly Row[]) => group[0]?.tag ?? null;
  const plain = rows.filter((group) => tagOf(group) === null);
  const tagged = rows.filter((group) => tagOf(group) !== null);
  tagged.sort((a, b) => Number(tagOf(a)) - Number(tagOf(b)));
  return [...plain, ...tagged].flat();
}

function listSchemaRows(shape: Shape, version: number, prefix = ''): Row[] {
  return sortByWireOrder(
    Object.entries(shape)
      .filter(([, field]) => isPresent(field.options, version))
      .map(([name, field]) => {
        const path = `${prefix}${name}`;
        const inner = field.type.kind === 'array' ? field.type.of.type : field.type;
        const kind = inner.kind === 'exactInt64' ? 'int64' : inner.kind;
        const row: Row = {
          path,
          type: field.type.kind === 'array' ? `[]${kind}` : kind,
          nullable: isNullable(field.options, version),
          tag: field.options.tag ?? null,
          default: formatSchemaDefault(field),
          ignorable: field.options.ignorable === true,
        };
        return inner.kind === 'struct' ? [row, ...listSchemaRows(inner.shape, version, `${path}.`)] : [row];
      }),
  );
}

function formatSchemaDefault(field: Field): string {
  const value = getDefaultValue(field);
  if (value === Infinity) return '9223372036854775807';
  if (value === null) return 'null';
  return typeof value === 'object' || field.type.kind === 'uuid' ? '' : String(value);
}

const ZEROS: { readonly [type: string]: string } = {
  bool: 'false',
  string: '',
  bytes: '',
  uuid: '',
  records: 'null',
};

function formatKafkaDefault(field: KafkaField, isPrimitive: boolean): string {
  if (field.default !== undefined) {
    const text = String(field.default);
    return /^0x/.test(text) ? String(Number(text)) : text;
  }
  if (!isPrimitive) return '';
  return ZEROS[field.type] ?? '0';
}

const PRIMITIVE = /^(bool|u?int\d+|float64|string|uuid|bytes|records)$/;

function listKafkaRows(message: KafkaMessage, version: number, fields = message.fields, prefix = ''): Row[] {
  return sortByWireOrder(
    fields
      .filter((field) => includesVersion(parseVersionRange(field.versions ?? field.taggedVersions), version))
      .map((field) => {
        const path = `${prefix}${lowerCamel(field.name)}`;
        const isArray = field.type.startsWith('[]');
        const inner = isArray ? field.type.slice(2) : field.type;
        const isPrimitive = PRIMITIVE.test(inner);
        const kind = isPrimitive ? inner : 'struct';
        const isTagged = includesVersion(parseVersionRange(field.taggedVersions), version);
        const row: Row = {
          path,
          type: isArray ? `[]${kind}` : kind,
          nullable: includesVersion(parseVersionRange(field.nullableVersions), version),
          tag: isTagged ? (field.tag ?? null) : null,
          default: formatKafkaDefault(field, isPrimitive && !isArray),
          ignorable: field.ignorable === true,
        };
        if (isPrimitive) return [row];
        const shared = message.commonStructs?.find(({ name }) => name === inner);
        return [row, ...listKafkaRows(message, version, field.fields ?? shared?.fields ?? [], `${path}.`)];
      }),
  );
}

function lowerCamel(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

function listVersions([min, max]: readonly [number, number]): number[] {
  return Array.from({ length: max - min + 1 }, (_, i) => min + i);
}

function getDefinition(name: string): KafkaMessage {
  const message = definitions.get(name);
  if (message === undefined) throw new Error(`no definition of ${name} in ${directory}`);
  return message;
}

const MESSAGES = APIS.flatMap((api) => [
  { name: `${api.name}Request`, api, shape: api.request },
  { name: `${api.name}Response`, api, shape: api.response },
]);

const STORED: readonly StoredDefinition[] = [
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
  GroupMetadataValue,
  OffsetCommitValue,
  TransactionLogValue,
];

/** Coordinator record keys. Since Kafka 4.1 their prefix is a record type, and each type has its own definition. */
const KEYS: readonly { readonly key: StoredDefinition; readonly names: readonly string[] }[] = [
  { key: GroupMetadataKey, names: ['GroupMetadataKey'] },
  { key: OffsetCommitKey, names: ['LegacyOffsetCommitKey', 'OffsetCommitKey'] },
  { key: TransactionLogKey, names: ['TransactionLogKey'] },
];

if (directory === undefined) {
  test("matches Kafka's message definitions", ({ skip }) =>
    skip("needs Kafka's message definitions; run npm run test:kafka"));
} else {
  describe("schemas compared with Kafka's definitions", () => {
    test.each(MESSAGES)('$name has the same API key, versions and fields', ({ name, api, shape }) => {
      const message = getDefinition(name);
      expect(message.apiKey).toBe(api.key);
      const [min, max] = api.versions;
      expect({ min, max }).toEqual(parseVersionRange(message.validVersions));
      for (const version of listVersions(api.versions)) {
        expect({ version, flexible: isFlexible(api, version), rows: listSchemaRows(shape, version) }).toEqual(
          {
            version,
            flexible: includesVersion(parseVersionRange(message.flexibleVersions), version),
            rows: listKafkaRows(message, version),
          },
        );
      }
    });

    test.each(STORED)(
      '$name has the same versions and fields',
      ({ name, versions, shape, flexibleSince }) => {
        const message = getDefinition(name);
        expect({ min: versions[0], max: versions[1] }).toEqual(parseVersionRange(message.validVersions));
        for (const version of listVersions(versions)) {
          expect({
            version,
            flexible: isFlexible({ flexibleSince }, version),
            rows: listSchemaRows(shape, version),
          }).toEqual({
            version,
            flexible: includesVersion(parseVersionRange(message.flexibleVersions), version),
            rows: listKafkaRows(message, version),
          });
        }
      },
    );

    test.each(KEYS)('$key.name has the same record types and fields', ({ key, names }) => {
      const messages = names.map(getDefinition);
      expect(listVersions(key.versions)).toEqual(messages.map(({ apiKey }) => apiKey));
      for (const message of messages) {
        expect(message.validVersions).toBe('0');
        expect(listSchemaRows(key.shape, message.apiKey ?? -1)).toEqual(listKafkaRows(message, 0));
      }
    });
  });
}
