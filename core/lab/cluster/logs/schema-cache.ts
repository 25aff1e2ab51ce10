import type { Clock } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import type { SchemaDecoder } from '#core/inspect/payload/decode-payload.ts';
import { loadSchemaDecoder, SCHEMAS_PARTITION } from '#core/inspect/payload/schema-registry.ts';
import type { LogSource } from './log-source.ts';

/** The time after which newly registered schemas are picked up. */
const MAX_AGE_MS = 30_000;

/** Returns a schema loader that caches the decoder of the most recently used source. */
export function createSchemaCache(clock: Clock): (source: LogSource) => Promise<SchemaDecoder | undefined> {
  let cached: { path: string; expiresAtMs: number; decoder: Promise<SchemaDecoder> } | undefined;
  return async (source) => {
    const { path, signal } = source;
    try {
      if (cached?.path !== path || clock.monotonicMs() > cached.expiresAtMs) {
        const decoder = loadSchemaDecoder(
          await source.openPartition(SCHEMAS_PARTITION),
          new Task({ clock, signal }),
        );
        cached = { path, expiresAtMs: clock.monotonicMs() + MAX_AGE_MS, decoder };
      }
      return await cached.decoder;
    } catch {
      // `_schemas` is usually missing or restricted. Records then show only their schema ID.
      return undefined;
    }
  };
}
