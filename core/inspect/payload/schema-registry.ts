/** Reads the schemas that Confluent Schema Registry and compatible registries store in Kafka. */

import * as v from 'valibot';
import type { YieldingTask } from '#core/base/task.ts';
import type { PartitionReader } from '../pages/partition-reader.ts';
import { readScannedRecords } from '../pages/scanned-records.ts';
import { DECODED_BYTES_MAX, type SchemaDecoder } from './decode-payload.ts';

/** The registry's log. */
export const SCHEMAS_PARTITION = { topic: '_schemas', partition: 0 } as const;

const SCHEMA_BYTES_MAX = 32 * 1024 * 1024;
/** Limits the time and memory that a source's schemas take to compile. Values whose schema exceeds it are shown as bytes. */
const COMPILE_BUDGET = { typesLeft: 50_000, charactersLeft: 4 * 1024 * 1024 };
const subjectVersion = { subject: v.optional(v.string()), version: v.optional(v.number()) };
const SCHEMA_RECORD = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    ...subjectVersion,
    id: v.number(),
    guid: v.nullish(v.string()),
    schema: v.string(),
    schemaType: v.nullish(v.string(), 'AVRO'),
    references: v.nullish(v.array(v.object(subjectVersion)), []),
  }),
);
type Schema = v.InferOutput<typeof SCHEMA_RECORD>;
type Reference = Schema['references'][number];

/** Reads the first 32 MiB of `_schemas`. Deleted schemas are kept, because old records still use them. */
export async function loadSchemaDecoder(reader: PartitionReader, task: YieldingTask): Promise<SchemaDecoder> {
  const schemas: Schema[] = [];
  let bytesLeft = SCHEMA_BYTES_MAX;
  for await (const batch of reader.scan(reader.logStartOffset, task).batches) {
    for (const { value } of (await readScannedRecords(batch)) ?? []) {
      bytesLeft -= value?.length ?? 0;
      if ((value?.length ?? 0) > DECODED_BYTES_MAX) continue;
      const parsed = v.safeParse(SCHEMA_RECORD, value?.toString());
      if (parsed.success) schemas.push(parsed.output);
    }
    if (bytesLeft < 0) break;
  }
  const { createAvroDecoder } = await import('./avro-decoder.ts');
  const byId = Map.groupBy(schemas, ({ id }) => id);
  const byGuid = Map.groupBy(schemas, ({ guid }) => guid);
  const byVersion = new Map(schemas.map((schema) => [toVersionKey(schema), schema]));
  const budget = { ...COMPILE_BUDGET };
  const chosen = new Map<string, Schema | undefined>();
  const decoders = new Map<Schema, (bytes: Buffer) => string | null>();
  return (id, bytes, topic) => {
    const candidates = typeof id === 'number' ? byId.get(id) : byGuid.get(id);
    const key = `${id} ${topic}`;
    if (candidates && !chosen.has(key)) chosen.set(key, chooseSchema(candidates, topic));
    const schema = chosen.get(key);
    if (schema?.schemaType === 'JSON') return bytes.toString();
    if (schema?.schemaType !== 'AVRO') return null;
    try {
      if (!decoders.has(schema)) {
        // Cache a failing decoder before compiling, so that an invalid schema is not compiled again.
        decoders.set(schema, () => null);
        decoders.set(
          schema,
          createAvroDecoder(schema.schema, listReferences(schema, byVersion, new Set()), budget),
        );
      }
      return decoders.get(schema)?.(bytes) ?? null;
    } catch {
      // avsc throws plain errors for invalid schemas and data. The caller shows the raw bytes instead.
      return null;
    }
  };
}

/**
 * Returns the schema that an ID means in a topic. Each registry context counts its IDs from 1, and a record does not name its context. So if
 * they differ, only a subject that is named after the topic can decide.
 */
function chooseSchema(candidates: readonly Schema[], topic: string): Schema | undefined {
  const findUnique = (schemas: readonly Schema[]) => {
    // Within a context, the latest record of an ID replaces the others.
    const latest = [...new Map(schemas.map((each) => [splitSubject(each).context, each])).values()];
    return latest.every(({ schema }) => schema === latest[0]?.schema) ? latest[0] : undefined;
  };
  const subjects = [`${topic}-key`, `${topic}-value`];
  return (
    findUnique(candidates) ??
    findUnique(candidates.filter((each) => subjects.includes(splitSubject(each).name)))
  );
}

/** Splits a subject such as `:.staging:orders-value`. The default context is empty. */
function splitSubject({ subject = '' }: Reference) {
  const [context = ''] = /^:\.[^:]*:/.exec(subject) ?? [];
  return { context, name: subject.slice(context.length) };
}

/** @param parentContext The context of the schema that has the reference. */
function toVersionKey(reference: Reference, parentContext = ''): string {
  const { context, name } = splitSubject(reference);
  return `${reference.version} ${context || parentContext}${name}`;
}

function listReferences(
  schema: Schema,
  byVersion: ReadonlyMap<string, Schema>,
  visited: Set<Schema>,
): readonly string[] {
  return schema.references.flatMap((reference) => {
    const found = byVersion.get(toVersionKey(reference, splitSubject(schema).context));
    if (found === undefined || visited.has(found)) return [];
    return [...listReferences(found, byVersion, visited.add(found)), found.schema];
  });
}
