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
    schema: v.string(),
    schemaType: v.nullish(v.string(), 'AVRO'),
    references: v.nullish(v.array(v.object(subjectVersion)), []),
  }),
);
type Schema = v.InferOutput<typeof SCHEMA_RECORD>;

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
  const byId = new Map(schemas.map((schema) => [schema.id, schema]));
  const byVersion = new Map(schemas.map((schema) => [toVersionKey(schema), schema]));
  const budget = { ...COMPILE_BUDGET };
  const decoders = new Map<number, (bytes: Buffer) => string | null>();
  return (id, bytes) => {
    const schema = byId.get(id);
    if (schema?.schemaType === 'JSON') return bytes.toString();
    if (schema?.schemaType !== 'AVRO') return null;
    try {
      if (!decoders.has(id)) {
        // Cache a failing decoder before compiling, so that an invalid schema is not compiled again.
        decoders.set(id, () => null);
        decoders.set(
          id,
          createAvroDecoder(schema.schema, listReferences(schema, byVersion, new Set()), budget),
        );
      }
      return decoders.get(id)?.(bytes) ?? null;
    } catch {
      // avsc throws plain errors for invalid schemas and data. The caller shows the raw bytes instead.
      return null;
    }
  };
}

function toVersionKey({ subject, version }: Schema['references'][number]): string {
  return `${version} ${subject}`;
}

function listReferences(
  { references }: Schema,
  byVersion: ReadonlyMap<string, Schema>,
  visited: Set<number>,
): readonly string[] {
  return references.flatMap((reference) => {
    const found = byVersion.get(toVersionKey(reference));
    if (found === undefined || visited.has(found.id)) return [];
    return [...listReferences(found, byVersion, visited.add(found.id)), found.schema];
  });
}
