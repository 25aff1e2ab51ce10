/** AlterConfigs (33), v0 to v2: replaces all dynamic configs of a topic, broker or group. */
import { AlterConfigs } from '#core/protocol/messages/33-alter-configs.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import type { ConfigChange } from '../settings/config-resources.ts';
import { ConfigChanges, toResourceResponse, validateUniqueKeys } from '../settings/config-resources.ts';

type AlterRequest = RequestData<typeof AlterConfigs>;

export const alterConfigs = defineHandler(AlterConfigs, handle);

function handle(
  { resources, validateOnly }: AlterRequest,
  { services }: RequestContext,
): EncodableResponse<typeof AlterConfigs> {
  const changes = new ConfigChanges(services);
  const responses = resources.map((resource) =>
    toResourceResponse(resource, changes.add(resource, createReplacement(resource.configs))),
  );
  if (!validateOnly) changes.apply();
  return { responses };
}

function createReplacement(configs: AlterRequest['resources'][number]['configs']): ConfigChange {
  return () => {
    const duplicateError = validateUniqueKeys(configs);
    if (duplicateError !== undefined) return { problem: duplicateError };
    const entries: [key: string, value: string][] = [];
    for (const { name, value } of configs) {
      if (value === null) {
        const message = `Null value not supported for : ${name}`;
        return { problem: { error: 'INVALID_REQUEST', message } };
      }
      entries.push([name, value]);
    }
    return { configs: Object.fromEntries(entries) };
  };
}
