/**
 * AlterClientQuotas (49), v0 to v1: validates changes as Kafka does. Removing a quota succeeds as a no-op. Setting one
 * returns POLICY_VIOLATION, because this broker never throttles.
 *
 * Not implemented: quotas and host name resolution for IP entities.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { AlterClientQuotas } from '#core/protocol/messages/49-alter-client-quotas.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { defineHandler } from '../handler.ts';
import type { QuotaEntity } from '../settings/client-quotas.ts';
import { validateQuotaChanges } from '../settings/client-quotas.ts';

type Entry = RequestData<typeof AlterClientQuotas>['entries'][number];
type EntryResponse = EncodableResponse<typeof AlterClientQuotas>['entries'][number];

export const alterClientQuotas = defineHandler(AlterClientQuotas, handle);

function handle({
  entries,
}: RequestData<typeof AlterClientQuotas>): EncodableResponse<typeof AlterClientQuotas> {
  const byEntity = Map.groupBy(entries, (entry) => formatEntity(toQuotaEntity(entry)));
  return { entries: [...byEntity.values()].map(toEntryResponse) };
}

function toEntryResponse(entries: readonly Entry[]): EntryResponse {
  const [entry] = entries as readonly [Entry];
  const entity = toQuotaEntity(entry);
  const keys = new Set(entry.ops.map(({ key }) => key));
  const isDuplicate = entries.length > 1 || keys.size < entry.ops.length;
  const apiError = isDuplicate
    ? ({ error: 'INVALID_REQUEST', message: `Ignoring duplicate entity ${formatEntity(entity)}` } as const)
    : validateQuotaChanges(entity, entry.ops);
  return {
    errorCode: errorCode(apiError?.error ?? 'NONE'),
    errorMessage: apiError?.message ?? null,
    entity: [...entity].map(([entityType, entityName]) => ({ entityType, entityName })),
  };
}

/** Converts an entry to its entity. If an entity type is repeated, the last name wins. */
function toQuotaEntity({ entity }: Entry): QuotaEntity {
  return new Map(entity.map(({ entityType, entityName }) => [entityType, entityName]));
}

/** Formats an entity like Java's `ClientQuotaEntity.toString`. */
function formatEntity(entity: QuotaEntity): string {
  const entries = [...entity].map(([type, name]) => `${type}=${name}`);
  return `ClientQuotaEntity(entries={${entries.join(', ')}})`;
}
