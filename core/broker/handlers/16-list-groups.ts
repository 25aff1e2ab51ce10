/**
 * ListGroups (16), v0 to v5: lists groups, optionally filtered by state (v4) and type (v5). Filters are
 * case-insensitive.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { ListGroups } from '#core/protocol/messages/16-list-groups.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const listGroups = defineHandler(ListGroups, handle);

function handle(
  { statesFilter, typesFilter }: RequestData<typeof ListGroups>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof ListGroups>> {
  const { error, groups } = services.groups.list();
  if (error !== 'NONE') return toErrorResponse(error);
  const response: EncodableResponse<typeof ListGroups> = {
    errorCode: 0,
    groups: groups
      .filter(({ state, type }) => matchesFilter(statesFilter, state) && matchesFilter(typesFilter, type))
      .map(({ groupId, protocolType, state, type }) => ({
        groupId,
        protocolType,
        groupState: state,
        groupType: type,
      })),
  };
  return services.groups.whenDescribable(null, response, toErrorResponse);
}

function toErrorResponse(error: ErrorName): EncodableResponse<typeof ListGroups> {
  return { errorCode: errorCode(error), groups: [] };
}

function matchesFilter(filter: readonly string[], value: string): boolean {
  return (
    filter.length === 0 || filter.some((candidate) => candidate.trim().toLowerCase() === value.toLowerCase())
  );
}
